/* verify.h -- checks the goals of a work record by replaying its actions. */
#ifndef WORK_VERIFY_H
#define WORK_VERIFY_H

#include "lua/host/script.h"
#include "lua/work/work.h"

/* Sets the points of each WORK_GOAL: 1 if the actions before it meet that goal in a new run of `lab`, without the lab's
 * own solution. WORK_LUA and WORK_COMMAND are left out. False and *err if the lab fails; its earlier goals count. */
bool work_verify_goals(WorkRecord *record, const Script *lab, Error *err);

#endif
