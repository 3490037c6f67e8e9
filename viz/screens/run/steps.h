/* steps.h -- WalkSteps take the place of a lesson's beats in a run without narration: there is one step for each
 * episode. A migration has several: its plan, each step of one slot, and the remaining slots. One that resumes
 * another does not show a slot again. */
#ifndef WALKTHROUGH_STEPS_H
#define WALKTHROUGH_STEPS_H

#include "sim/analysis/episodes/episodes.h"
#include "viz/figures/migration/walk.h"

typedef struct WalkStep {
    uint32_t episode; /* an index in the list of episodes */
    Moment begin, shown, end;
    bool is_result; /* the step shows the cluster after a migration */
    bool is_rest;   /* the step shows the slots that move after the example */
    SlotWalk slot;  /* the slot whose migration this step shows; slot.count is 0 if none */
} WalkStep;

typedef ARRAY_OF(WalkStep) WalkSteps;

/* A step that is too short to be played is one still picture. */
static inline bool walk_step_is_instant(const WalkStep *step)
{
    return step->end.time - step->begin.time < SIM_MS;
}

/* A live run, such as free play, shows each episode as it happens. */
typedef enum StepsMode { STEPS_RECORDED, STEPS_LIVE } StepsMode;

/* Replaces the contents of *steps by the steps of these episodes, in order. There is at least one. */
void walk_steps_read(WalkSteps *steps, const Episodes *episodes, const RunIndex *index,
                     StepsMode mode);
/* Returns the index of the step that contains a moment. On the boundary of two steps, the step `preferred` wins. */
uint32_t walk_steps_find(const WalkSteps *steps, Moment moment, uint32_t preferred);

#endif
