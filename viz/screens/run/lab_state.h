/* lab_state.h -- A LabState is the progress of a lab, derived only from the LAB records of its trace
 * (docs/reference/trace.md). The screens read it instead of asking the script. */
#ifndef LIVE_LAB_STATE_H
#define LIVE_LAB_STATE_H

#include "viz/scene/record_lists.h"

#define LAB_GOALS_MAX 8u

typedef enum LabPhase { LAB_PREPARING, LAB_WORKING, LAB_FAILED, LAB_MET, LAB_ENDED } LabPhase;

typedef struct LabState { /* all zero before the first record */
    const Trace *trace;
    LabPhase phase;
    uint32_t goal, goal_count; /* the current goal's index, and the number of goals */
    SimTime met_at[LAB_GOALS_MAX];
    SimTime waits_until; /* the time that the learner must wait for to meet the goal; 0 if none */

    /* The current LAB record of each kind, or 0. `verdict` is the goal's feedback, failure or final explanation. */
    uint64_t begin, start, task, hints, verdict;
    uint64_t last;
} LabState;

/* Reads the records that have been added since the last call. */
void lab_state_update(LabState *state, const RecordLists *records);
/* Returns the value of the `index`th row called `name` in a LAB record; empty if there is none, or if `record` is 0. */
TraceText lab_state_row(const LabState *state, uint64_t record, const char *name, uint32_t index);
uint32_t lab_state_row_count(const LabState *state, uint64_t record, const char *name);
bool lab_state_wants_evidence(const LabState *state);
bool lab_state_is_concealed(const LabState *state);

#endif
