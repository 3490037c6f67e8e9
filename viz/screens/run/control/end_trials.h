/* end_trials.h -- This module plays the changes of the end card between frames (lua/run/trials.h), and opens one
 * as a branch. */
#ifndef APP_END_TRIALS_H
#define APP_END_TRIALS_H

#include "viz/app/play.h"

bool end_trials_have_work(const App *app);
/* Works for a part of a frame, or to the end if `wall` is NULL. */
void end_trials_work(App *app, const Wall *wall);
/* Opens the shown change with this number, from 1. If the run is costly, begins to try the changes instead. */
void end_trials_choose(App *app, uint32_t number);
void end_trials_forget(App *app); /* call when the run changes */

#endif
