/* live_run.h -- These functions advance a live run (one that is simulated while the user watches), set its speed, and
 * replace it with another. Free play and labs share them. */
#ifndef APP_LIVE_RUN_H
#define APP_LIVE_RUN_H

#include "viz/app/app.h"
#include "viz/screens/run/lab.h"

/* Simulates towards `until`, but does only as much work as fits into one pass of the window's event loop. */
void live_run_towards(Source *source, SimTime until);
void live_show_present(App *app); /* makes the view show the latest simulated moment */
/* Advances the run by `wall_ms`, and shows its latest moment. At the speed Auto, virtual time is fast-forwarded up to
 * `waits_until` and during a typed `sleep`. It is slowed while a typed command moves slots, and in a lab also for
 * failovers and ASK. If `wall` is not NULL, a large cluster is simulated for all of its spare time. */
LivePace live_run_for(App *app, uint32_t wall_ms, SimTime waits_until, const Wall *wall);
/* Closes the run of the App, and takes over another one with its model and index. */
void live_replace_run(App *app, const Source *source, const Model *model, const RunIndex *index);

#endif
