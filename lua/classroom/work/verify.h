/* verify.h -- This module verifies the goals that a work record claims by replaying its actions, because a student
 * could have edited the record.
 *
 * A goal is confirmed if the actions before it meet it in a new run of the lab, without the lab's own solution.
 * WORK_LUA and WORK_COMMAND are left out. */
#ifndef WORK_VERIFY_H
#define WORK_VERIFY_H

#include "lua/host/script.h"
#include "lua/classroom/work/work.h"

typedef enum ReplayTiming {
    REPLAY_EXACT, /* each action and goal at its recorded time */
    /* For another edition, whose timing may differ. The replay waits for each goal, and selects evidence whose numbers
     * have changed. If a goal is still not met, it is repeated with longer and shorter pauses between the actions. */
    REPLAY_TOLERANT
} ReplayTiming;

typedef uint32_t GoalSet;
/* Returns the set that holds only this goal, or the empty set if the number is out of range. */
GoalSet goal_set_of(uint32_t number);

/* Replays the record. Each goal is added to *confirmed as soon as it is met, so that it survives if the process is
 * killed later. Returns false and sets *err if the lab fails. */
bool work_replay_goals(const WorkRecord *record, const Script *lab, ReplayTiming timing,
                       GoalSet *confirmed, Error *err);
/* Calls work_replay_goals with REPLAY_EXACT, and sets the points of each WORK_GOAL to 1 or 0. */
bool work_verify_goals(WorkRecord *record, const Script *lab, Error *err);

#endif
