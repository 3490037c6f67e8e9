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

#define WALK_SEEK_RECORDS 50000U /* the records that a seek applies to the model per frame */

/* The target of a seek that takes several frames, after a drag on the time bar or a request to play a step. */
typedef struct SeekTarget {
    bool is_set;
    uint32_t step;
    Moment moment;
} SeekTarget;

typedef struct Walkthrough {
    WalkScreen screen;
    bool is_open;   /* the walkthrough is on the screen, or behind the dashboard or free play */
    Moment read;    /* the trace has been divided into episodes up to this moment */
    bool has_ended; /* the episodes have been read up to the end of the run */
    SimSpan slice; /* the virtual time to simulate in the next slice of work; adapted to the load */

    uint32_t wanted;      /* the walkthrough step to show once it is simulated, from 1; 0 if none */
    bool wants_final;     /* show the requested step only once the whole run is simulated */
    bool is_seeking;      /* the requested step is simulated, and the model is seeking to it */
    uint32_t held_ms;     /* how long the current moment has been shown during playback */
    uint32_t event_ms;    /* how long the message about the user's action has been shown */
    bool has_jumped;      /* the view has jumped, so the next frame is not animated */
    bool wants_dashboard; /* open the dashboard once the run is simulated and indexed far enough */
    SeekTarget target;
    bool is_dragging;
    /* The terminal was opened because the script uses it; that happens only once. */
    bool has_opened_terminal;
    Moment resume; /* where to return after showing the migration of one slot */

    LiveCommand pending; /* a user's command, held until the run is replayed up to its time */
    SimTime pending_at;
    uint32_t replayed; /* the number of earlier user actions that have been replayed */
    SimTime run_until; /* simulate at least up to here, so that the effects of a change are seen */
    bool is_held_up;   /* playback has caught up with the simulation, and must wait */
} Walkthrough;

/* Opens the walkthrough at the model's moment. Returns false if the run is a lesson or free play. */
bool walkthrough_open(App *app);
bool walkthrough_is_shown(const App *app);
/* Switches between walkthrough and dashboard. The dashboard may take some frames to open; a second call cancels. */
void walkthrough_toggle_dashboard(App *app);
void walkthrough_frame(App *app);
/* Returns the current episode's two-line caption for the dashboard; NULL in a lesson. Valid until the next frame. */
const char *walkthrough_caption(App *app);

/* Shows the still picture of a step (the last one if there are fewer), and pauses. A step that is far away or not yet
 * simulated is shown in a later frame. Episodes merge as a run proceeds, which renumbers the steps; so for a number
 * that the user gave, set `is_final` to wait for the end of the run. */
void walkthrough_go_to(App *app, uint32_t step, bool is_final);
uint32_t walkthrough_step(const App *app);           /* the step that is shown or being sought */
void walkthrough_play_step(App *app, uint32_t step); /* plays the step from its beginning */
void walkthrough_seek(App *app, SimTime time); /* jumps to `time`, or as far as the run is known */
/* Jumps to `time` for a drag on the time bar. A long seek is spread over several frames. */
void walkthrough_scrub(App *app, SimTime time);
void walkthrough_follow(App *app, uint16_t slot);
void walkthrough_stop_following(App *app);
/* Advances playback by `wall_ms`, then simulates ahead in the spare time of `wall`; if `wall` is NULL, only briefly. */
void walkthrough_pass_time(App *app, uint32_t wall_ms, const Wall *wall);
bool walkthrough_is_busy(const App *app);

/* Simulating the run and dividing it into episodes, in walkthrough_run.c. */
void walkthrough_forget_run(App *app);
void walkthrough_read_to(App *app, Moment moment); /* finds the episodes up to `moment` */
void walkthrough_complete(App *app); /* simulates to the end, and finds all episodes */
/* Whether the trace has more records at time 0 than have been read. A ready cluster of 2,000 nodes has millions. */
bool walkthrough_has_long_start(const App *app);
/* Simulates the start of the run (time 0). If that is too much work, sets `is_loading` and continues later. */
void walkthrough_begin_run(App *app);
bool walkthrough_has_work(const App *app);
void walkthrough_work(App *app, const Wall *wall);
/* Carries out a user's command, or WALK_UNDO, at the shown moment. The replay up to there may take many frames. */
void walkthrough_command(App *app, LiveCommand command);

/* Input, in walkthrough_input.c. The functions that return bool return false to leave the input to lesson mode. */
bool walkthrough_activate(App *app, Hit hit);
bool walkthrough_input(App *app, const Input *input);
void walkthrough_click_figure(App *app, Point in_window); /* zooms in, or shows a slot's move */

#endif
