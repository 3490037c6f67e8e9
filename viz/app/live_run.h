/* live_run.h -- These functions advance a live run (one that is simulated while the user watches), set its speed, and
 * replace it with another. The live screen and labs share them. */
#ifndef APP_LIVE_RUN_H
#define APP_LIVE_RUN_H

#include "viz/app/app.h"
#include "viz/screens/live/lab.h"

/* Simulates towards `until`, but does only as much work as fits into one pass of the window's event loop. */
void live_run_towards(Source *source, SimTime until);
void live_show_present(App *app); /* makes the view show the latest simulated moment */
/* Advances the run by `wall_ms`, and shows its latest moment. Virtual time is fast-forwarded up to `waits_until` and
 * during a typed `sleep`. It is slowed while a typed command moves slots, and in a lab also for failovers and ASK. */
LivePace live_run_for(App *app, uint32_t wall_ms, SimTime waits_until);
/* Undoes the last action on the live screen. On failure, returns false with the reason in app->ui.message. */
bool live_undo(App *app);
/* Closes the run of the App, and takes over another one with its model and index. */
void live_replace_run(App *app, const Source *source, const Model *model, const RunIndex *index);

#endif
