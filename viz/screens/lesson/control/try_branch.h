/* try_branch.h -- This module simulates each of the learner's tries in its own branch of the lesson, a little at a
 * time, so that the window stays responsive.
 *
 * While the learner thinks, a spare branch already runs up to the turn, so a try costs only its own simulation. The
 * last finished try stays visible until the next one finishes. */
#ifndef APP_TRY_BRANCH_H
#define APP_TRY_BRANCH_H

#include "lua/host/try.h"
#include "viz/model/model.h"
#include "viz/scene/run_index.h"

typedef struct TryBranches {
    const Script *lesson; /* NULL if no try is possible */
    SimTime time;         /* the virtual time of the learner's task (the turn) */
    ScriptTry wanted; /* the requested try; wanted.turn identifies the task, and never changes */
    bool is_wanted;   /* the try `wanted` is requested, but its simulation has not begun */
    Script *next;     /* the branch being simulated: a try, or one prepared for the next try */
    bool is_trying;

    Script *shown; /* the last finished try, or NULL */
    Model model;
    RunIndex index;
} TryBranches;

typedef enum TryProgress { TRY_PENDING, TRY_ENDED, TRY_FAILED } TryProgress;

/* Prepares for tries at one task of the lesson. `turn` is the task's number in the run, counted from 1. */
void try_branches_open(TryBranches *branches, const Script *lesson, uint32_t turn, SimTime time);
void try_branches_close(TryBranches *branches);
/* Requests a try with this value. It replaces an earlier request that has not begun. */
void try_branches_request(TryBranches *branches, const char *value);
bool try_branches_has_request(const TryBranches *branches);
bool try_branches_is_busy(const TryBranches *branches);
/* Simulates for a few ms. After TRY_ENDED, `shown` is the new try; after TRY_FAILED, *err has the reason. */
TryProgress try_branches_work(TryBranches *branches, Error *err);

#endif
