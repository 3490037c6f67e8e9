/* play.h -- These functions control playback in the dashboard: they convert wall time to virtual time, and pause, step
 * and jump. The "director" slows playback down automatically, so that rare events can be seen. */
#ifndef APP_PLAY_H
#define APP_PLAY_H

#include "sim/base/time.h"

#include <stdbool.h>

typedef struct App App;

void play_jump(App *app, SimTime time);         /* shows `time`, or the last simulated one */
void play_go_to_record(App *app, uint64_t seq); /* shows the state just after this record */
void play_advance(App *app, uint64_t wall_ms);  /* advances playback by this much wall time */
#define PLAY_RECORDS_MAX 30000u                 /* the most records that one frame plays */
/* Advances playback by `wall_ms`. If it was stopped (`stood`) by a pause or a question, the time counts only as time
 * that the user had for reading the narration. */
void play_passed(App *app, uint64_t wall_ms, bool stood);
/* Call with the wall time that playback took in a frame: adapts the virtual time per frame, to keep the frame rate. */
void play_took(App *app, uint64_t wall_ms);
typedef struct Wall { /* the wall clock of the window or web page that shows the run */
    uint64_t (*milliseconds)(void *state);
    void *state;
    uint64_t last;     /* the clock's value at the last play_turn, in ms */
    bool stood;        /* playback was stopped at the last play_turn, by a pause or a question */
    uint32_t spare_ms; /* the wall time for background work that does not delay the next frame */
} Wall;
void wall_start(Wall *wall, const App *app); /* starts measuring wall time from now */
/* Call between two frames: advances the current screen by the wall time since the last call. */
void play_turn(App *app, Wall *wall);
void play_pause(App *app);               /* toggles between pause and playback */
void play_step(App *app, int direction); /* steps one record forward or back */
void play_interesting(App *app, int direction);
void play_next_step(App *app); /* jumps to the next step of the lesson, or to its question */
void play_last_step(App *app);
void play_speed(App *app, int direction);
/* Call after the shown time has changed: updates the open question, the timeline's range and the index of records. */
void play_settle(App *app);

/* Has the current narration been on the screen long enough to be read? */
bool play_is_read(const App *app);
#define LETTER_WALL_MS 40 /* the reading time per character of narration */

/* The "director", which slows playback down for rare events, in director.c. */
/* Have so many nodes failed that playback should no longer slow down to show single messages? */
bool director_is_overrun(const App *app);
/* Does playback slow down while a rare message of this kind is in flight? */
bool director_cares(const App *app, uint8_t kind);
/* Call after the shown time has changed: finds the periods of the run that are played in slow motion. */
void director_look(App *app);
void director_set_pace(App *app); /* sets the speed of playback, including slow motion */
/* Returns the start of the first known slow-motion moment after `after`, or SIM_TIME_NEVER. */
SimTime director_stop(const App *app, SimTime after);

#endif
