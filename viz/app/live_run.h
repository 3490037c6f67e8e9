/* live_run.h -- what the live screen and the player of a lab both do with a run. */
#ifndef APP_LIVE_RUN_H
#define APP_LIVE_RUN_H

#include "viz/app/app.h"
#include "viz/screens/live/lab.h"

/* One turn's share of the way to a time. */
void live_run_towards(Source *source, SimTime until);
void live_show_present(App *app); /* moves the model to the end of the run */
/* Lets wall time pass, and shows the present. Time passes faster during a `sleep` of the terminal, and up to
 * `waits_until`, and slower while a typed command moves slots. A lab also shows failovers and ASK in slow motion. */
LivePace live_run_for(App *app, uint32_t wall_ms, SimTime waits_until);
/* Takes back the last action on the live screen. On false, app->ui.message has the reason. */
bool live_undo(App *app);
/* Closes the run of the App, and takes over another one with its model and index. */
void live_replace_run(App *app, const Source *source, const Model *model, const RunIndex *index);

#endif
