/* play.h -- how virtual time passes, and when the director slows it down. */
#ifndef APP_PLAY_H
#define APP_PLAY_H

#include "sim/base/time.h"

#include <stdbool.h>

typedef struct App App; /* viz/app/app.h */

/* play.c */
void play_jump(App *app, SimTime time);         /* to a time that is known */
void play_go_to_record(App *app, uint64_t seq); /* to the state right after it */
void play_advance(App *app, uint64_t wall_ms);  /* lets wall time pass */
#define PLAY_RECORDS_MAX 30000u                 /* that play_advance goes over at once */
/* Lets the time pass that a turn of the window's loop took. Whoever stood before (a pause, a
 * question) has had that time for reading. */
void play_passed(App *app, uint64_t wall_ms, bool stood);
void play_took(App *app, uint64_t wall_ms); /* how long that took: longer strides or shorter */
typedef struct Wall { /* the clock of whoever shows the run: a window, a page */
    uint64_t (*milliseconds)(void *state);
    void *state;
    uint64_t last;     /* turn */
    bool stood;        /* time stood then, at a pause or a question */
    uint32_t spare_ms; /* that a turn can take without delaying the next frame */
} Wall;
void wall_start(Wall *wall, const App *app); /* time begins to pass now */
/* Between two pictures: lets the time pass since the last turn. */
void play_turn(App *app, Wall *wall);
void play_pause(App *app);               /* or goes on */
void play_step(App *app, int direction); /* one record */
void play_interesting(App *app, int direction);
void play_next_step(App *app); /* on to the next step of the lesson, or its question */
void play_last_step(App *app);
void play_speed(App *app, int direction);
/* After the time has changed by other means: question, window of the timeline, index. */
void play_settle(App *app);

/* Whether what is said now has stood as long as it takes to read it. */
bool play_is_read(const App *app);
#define LETTER_WALL_MS 40 /* so long a letter of it stays */

/* director.c */
/* Have so many nodes failed that single messages are not worth watching? */
bool director_is_overrun(const App *app);
/* Does time slow down while a rare message of that kind flies? */
bool director_cares(const App *app, uint8_t kind);
void director_look(App *app);     /* after the moment has changed: when time nearly stands */
void director_set_pace(App *app); /* for the next stride */
/* The first such moment after a time, as far as is known; SIM_TIME_NEVER. */
SimTime director_stop(const App *app, SimTime after);

#endif
