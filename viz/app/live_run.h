/* live_run.h -- These functions advance, pace and replace a live run. The live screen and the player of a lab share
 * them. */
#ifndef APP_LIVE_RUN_H
#define APP_LIVE_RUN_H

#include "viz/app/app.h"
#include "viz/screens/live/lab.h"

/* Simulates towards `until`, but does only as much work as fits into one turn of the event loop. */
void live_run_towards(Source *source, SimTime until);
void live_show_present(App *app); /* moves the model to the end of the run */
/* Advances the run by `wall_ms`, and shows its end. Time passes faster during a `sleep` in the terminal and up to
 * `waits_until`, and slower while a typed command moves slots. A lab also shows failovers and ASK in slow motion. */
LivePace live_run_for(App *app, uint32_t wall_ms, SimTime waits_until);
/* Undoes the last action on the live screen. On failure, returns false with the reason in app->ui.message. */
bool live_undo(App *app);
/* Closes the run of the App, and takes over another one with its model and index. */
void live_replace_run(App *app, const Source *source, const Model *model, const RunIndex *index);

#endif
