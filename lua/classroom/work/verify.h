/* verify.h -- This module verifies the goals that a work record claims by replaying its actions, because a student
 * could have edited the record.
 *
 * A goal is confirmed if the actions before it meet it in a new run of the lab, without the lab's own solution. The
 * learner's own Lua lines and injected faults are not replayed. */
#ifndef WORK_VERIFY_H
#define WORK_VERIFY_H

#include "lua/host/script.h"
#include "lua/classroom/work/work.h"

typedef enum ReplayTiming {
    REPLAY_EXACT, /* repeats each action of the learner at its recorded time */
    /* For work from another version of the lab or program, whose timing may differ. The replay waits for each goal, and
     * accepts changed numbers in selected output lines. If a goal is not met, it retries with other pauses. */
    REPLAY_TOLERANT
} ReplayTiming;

typedef uint32_t GoalSet;
/* Returns the set that holds only this goal, or the empty set if the number is out of range. */
GoalSet goal_set_of(uint32_t number);

/* Replays a learner's actions in a lab. Each goal is added to *confirmed as soon as it is met, so that the result
 * survives if the process is killed later. Returns false and sets *err if the lab fails. */
[[nodiscard]] bool work_replay_goals(const WorkRecord *record, const Script *lab,
                                     ReplayTiming timing, GoalSet *confirmed, Error *err);
/* Replays a learner's actions at their recorded times, and gives each claimed goal 1 point if it is met, else 0. */
[[nodiscard]] bool work_verify_goals(WorkRecord *record, const Script *lab, Error *err);

#endif
