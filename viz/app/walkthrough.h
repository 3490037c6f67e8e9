/* walkthrough.h -- plays a run without beats episode by episode (docs/internals/view.md).
 *
 * The run is simulated and read ahead of the moment that is shown, a little between two frames. A change by the user
 * therefore replays it up to that moment first. */
#ifndef APP_WALKTHROUGH_H
#define APP_WALKTHROUGH_H

#include "viz/app/live.h"
#include "viz/app/play.h"
#include "viz/screens/walkthrough/screen.h"

#define WALK_SEEK_RECORDS 50000U /* that a turn folds on the way to a wanted step */

/* Where a drag or a replay leads, while the model is on the way. */
typedef struct SeekTarget {
    bool is_set;
    uint32_t step;
    Moment moment;
} SeekTarget;

typedef struct Walkthrough {
    WalkScreen screen;
    bool is_open;   /* on the screen, or behind the dashboard or free play */
    Moment read;    /* the episodes are known up to here */
    bool has_ended; /* and that is the end of the run */
    SimSpan slice;  /* of the simulation */

    uint32_t wanted;      /* the step to show as soon as it is known, from 1; 0: none */
    bool wants_final;     /* its number is that of the final list */
    bool is_seeking;      /* it is known, and the model is on the way */
    uint32_t held_ms;     /* for which this moment has been shown while playing */
    uint32_t event_ms;    /* and the text about the user's action */
    bool has_jumped;      /* the next frame has no transition */
    bool wants_dashboard; /* it opens when the work that it needs is done */
    SeekTarget target;
    bool is_dragging;
    bool has_opened_terminal; /* because the script uses it; that happens once */
    Moment resume;            /* where a click on a slot has left the run */

    LiveCommand pending; /* waits for the replay */
    SimTime pending_at;
    uint32_t replayed; /* of the user's earlier commands */
    SimTime run_until; /* at least, so that the effects of a change are seen */
    bool is_held_up;   /* playback has caught up with the work ahead */
} Walkthrough;

/* Opens it at the moment of the model, unless the run is a lesson or free play. */
bool walkthrough_open(App *app);
bool walkthrough_is_shown(const App *app);
/* A window may open the dashboard in a later turn; a second call before that cancels it. */
void walkthrough_toggle_dashboard(App *app);
void walkthrough_frame(App *app);
/* The two lines for the card of the dashboard; NULL in a lesson. Valid until the next frame. */
const char *walkthrough_caption(App *app);

/* Shows the slide of a step, or of the last one if there are fewer, and pauses. A step that is far away or not
 * known yet follows in a later turn. Episodes merge as a run proceeds, so a number from outside `is_final`, and waits
 * for its end. */
void walkthrough_go_to(App *app, uint32_t step, bool is_final);
uint32_t walkthrough_step(const App *app);           /* the one that is shown, or is being sought */
void walkthrough_play_step(App *app, uint32_t step); /* from its beginning */
void walkthrough_seek(App *app, SimTime time);       /* as far as the run is known */
void walkthrough_scrub(App *app, SimTime time);      /* the same, over several turns if it is far */
void walkthrough_follow(App *app, uint16_t slot);
void walkthrough_stop_following(App *app);
/* `wall` limits the work ahead; with NULL it is one slice. */
void walkthrough_pass_time(App *app, uint32_t wall_ms, const Wall *wall);
bool walkthrough_is_busy(const App *app);

/* walkthrough_run.c */
void walkthrough_forget_run(App *app);
void walkthrough_read_to(App *app, Moment moment); /* which exists */
void walkthrough_complete(App *app);               /* runs and reads to the end */
/* Whether records of time 0 are still unread. A formed cluster of 2,000 nodes has millions. */
bool walkthrough_has_long_start(const App *app);
/* Simulates and reads time 0, or sets `is_loading` and leaves that to later turns. */
void walkthrough_begin_run(App *app);
bool walkthrough_has_work(const App *app);
void walkthrough_work(App *app, const Wall *wall);
/* Carries out a command, or WALK_UNDO, at the moment that is shown. That may take several turns. */
void walkthrough_command(App *app, LiveCommand command);

/* walkthrough_input.c: the first two return false for what lesson mode handles in the same way. */
bool walkthrough_activate(App *app, Hit hit);
bool walkthrough_input(App *app, const Input *input);
void walkthrough_click_figure(App *app, Point in_window); /* zooms in, or follows a slot */

#endif
