/* lab.h -- These functions let the window drive a lab, a scenario whose goals a learner meets in the terminal
 * (docs/howto/lessons.md).
 *
 * Goals, hints and feedback are LAB records (docs/reference/trace.md). The learner's actions are expected, so they
 * never interrupt a lab or excuse its errors. */
#ifndef HOST_LAB_H
#define HOST_LAB_H

#include "lua/host/script.h"

/* The learner's actions in a lab, as Lua to pass to script_do. Each does nothing unless the lab is waiting for it. */
#define LAB_CONTINUE "lab.continue()" /* lets the lab proceed after a goal is met */
#define LAB_EVIDENCE "lab.evidence"   /* takes the full output line that the learner selected */
#define LAB_SOLVE    "lab.solve()"    /* types the solution of the present goal */

/* Returns true if the script's source calls the built-in `goal`. This is known from script_create on. */
bool script_is_lab(const Script *script);
/* Returns true for a lesson or a lab. Only these can give points. */
bool script_has_end_card(const Script *script);
/* Makes each goal wait for the learner; otherwise the lab types its own solution. Call it before the first script_run,
 * also for a replay. It has no effect on other scripts. */
void script_attach_learner(Script *script);

#endif
