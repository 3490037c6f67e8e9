/* steps.h -- the beats of a run without narration: one for each episode, and up to four for a migration. */
#ifndef WALKTHROUGH_STEPS_H
#define WALKTHROUGH_STEPS_H

#include "sim/analysis/episodes/episodes.h"
#include "viz/figures/migration/walk.h"

typedef struct WalkStep {
    uint32_t episode; /* its index */
    Moment begin, shown, end;
    SlotWalk slot; /* that it follows; count 0: none */
} WalkStep;

typedef ARRAY_OF(WalkStep) WalkSteps;

/* Replaces *steps. They are in order, and there is at least one. */
void walk_steps_read(WalkSteps *steps, const Episodes *episodes, const RunIndex *index);
/* The step of a moment. Neighbours can share one; `preferred` then decides. */
uint32_t walk_steps_find(const WalkSteps *steps, Moment moment, uint32_t preferred);

#endif
