/* walkthrough.h -- This module plays a run that has no beats as a sequence of episodes with captions, so that any run
 * can be presented like a lesson (docs/internals/view.md).
 *
 * Between frames, the run is simulated and read a little further ahead of the moment that is shown. A change by the
 * user therefore replays the run up to that moment first. */
#ifndef APP_WALKTHROUGH_H
#define APP_WALKTHROUGH_H

#include "viz/app/live.h"
#include "viz/app/play.h"
#include "viz/screens/walkthrough/screen.h"

#define WALK_SEEK_RECORDS 50000U /* the records that the model applies per turn while it seeks */

/* The moment that a drag or a replayed step has asked for, while the model is still seeking it. */
typedef struct SeekTarget {
    bool is_set;
    uint32_t step;
    Moment moment;
} SeekTarget;

typedef struct Walkthrough {
    WalkScreen screen;
    bool is_open;   /* the walkthrough is on the screen, or behind the dashboard or free play */
    Moment read;    /* the episodes are known up to here */
    bool has_ended; /* `read` is the end of the run */
    SimSpan slice;  /* the virtual time that the next slice simulates; adapted to the load */

    uint32_t wanted;      /* the step to show as soon as it is known, counted from 1; 0 if none */
    bool wants_final;     /* `wanted` refers to the final list of steps, at the end of the run */
    bool is_seeking;      /* the wanted step is known, and the model is seeking it */
    uint32_t held_ms;     /* how long the current moment has been shown during playback */
    uint32_t event_ms;    /* how long the message about the user's action has been shown */
    bool has_jumped;      /* the next frame has no transition */
    bool wants_dashboard; /* the dashboard opens as soon as the work that it needs is done */
    SeekTarget target;
    bool is_dragging;
    /* The terminal was opened because the script uses it; that happens only once. */
    bool has_opened_terminal;
    Moment resume; /* the moment to return to after following a slot */

    LiveCommand pending; /* the user's command that waits for the replay */
    SimTime pending_at;
    uint32_t replayed; /* the number of earlier user actions that have been replayed */
    SimTime run_until; /* simulate at least up to here, so that the effects of a change are seen */
    bool is_held_up;   /* playback has caught up with the simulation, and must wait */
} Walkthrough;

/* Opens the walkthrough at the model's moment. Returns false if the run is a lesson or free play. */
bool walkthrough_open(App *app);
bool walkthrough_is_shown(const App *app);
/* A window may open the dashboard in a later turn; a second call before that cancels it. */
void walkthrough_toggle_dashboard(App *app);
void walkthrough_frame(App *app);
/* Returns the two-line caption for the card of the dashboard, or NULL in a lesson. Valid until the next frame. */
const char *walkthrough_caption(App *app);

/* Shows the slide of a step, or of the last step if there are fewer, and pauses. A step that is far away or not known
 * yet is shown in a later turn. Episodes merge as a run proceeds, so for a step number from outside, set `is_final` to
 * wait for the end of the run. */
void walkthrough_go_to(App *app, uint32_t step, bool is_final);
uint32_t walkthrough_step(const App *app);           /* the step that is shown or being sought */
void walkthrough_play_step(App *app, uint32_t step); /* plays the step from its beginning */
void walkthrough_seek(App *app, SimTime time); /* jumps to `time`, or as far as the run is known */
/* Like walkthrough_seek, but spread over turns if it is far. */
void walkthrough_scrub(App *app, SimTime time);
void walkthrough_follow(App *app, uint16_t slot);
void walkthrough_stop_following(App *app);
/* Advances playback by `wall_ms`, then simulates ahead for as long as `wall` allows, or one slice if `wall` is NULL. */
void walkthrough_pass_time(App *app, uint32_t wall_ms, const Wall *wall);
bool walkthrough_is_busy(const App *app);

/* walkthrough_run.c */
void walkthrough_forget_run(App *app);
void walkthrough_read_to(App *app, Moment moment); /* reads episodes up to a simulated moment */
void walkthrough_complete(App *app);               /* runs and reads to the end */
/* Whether records of time 0 are still unread. A formed cluster of 2,000 nodes has millions. */
bool walkthrough_has_long_start(const App *app);
/* Simulates and reads time 0, or sets `is_loading` and leaves that to later turns. */
void walkthrough_begin_run(App *app);
bool walkthrough_has_work(const App *app);
void walkthrough_work(App *app, const Wall *wall);
/* Carries out a command, or WALK_UNDO, at the moment that is shown. That may take several turns. */
void walkthrough_command(App *app, LiveCommand command);

/* walkthrough_input.c: the first two return false for input that they leave to the handlers of lesson mode. */
bool walkthrough_activate(App *app, Hit hit);
bool walkthrough_input(App *app, const Input *input);
void walkthrough_click_figure(App *app, Point in_window); /* zooms in, or follows a slot */

#endif
