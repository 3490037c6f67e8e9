/* next_step.h -- This module finds the next safe step after an interrupted migration, which RunScreen.next_step offers:
 * the least harmful repair that has worked on a copy of the run, and then the resumption. */
#ifndef RUN_NEXT_STEP_H
#define RUN_NEXT_STEP_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "viz/app/app.h"

constexpr int64_t OFFERED_REPAIR = -1; /* as the argument of RUN_REPAIR */

void next_step_bind(App *app); /* for the moment that is shown */
bool next_step_has_work(const App *app);
void next_step_work(App *app, const Wall *wall);
/* Returns the offered repair, or nullptr. No step is offered while it is being carried out. */
const Repair *next_step_take_repair(App *app);
/* Appends the Lua call and the shell command that resume the migration, to be started at node `entry`. */
void next_step_append_resume(const App *app, HostId entry, Text *lua, Text *shell);
void next_step_forget(App *app); /* call it before the trace is replaced */

#endif
