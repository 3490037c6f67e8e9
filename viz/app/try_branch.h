/* try_branch.h -- computes the learner's tries a little at a time, so that the window stays responsive.
 *
 * While the learner thinks, a spare branch already runs up to the turn; a try then costs only its own
 * simulation. The last try that has ended stays visible until the next one has. */
#ifndef APP_TRY_BRANCH_H
#define APP_TRY_BRANCH_H

#include "lua/host/try.h"
#include "viz/model/model.h"
#include "viz/scene/run_index.h"

typedef struct TryBranches {
    const Script *lesson; /* NULL: no try is possible */
    SimTime time;         /* of the turn */
    ScriptTry wanted;     /* its turn is that of all tries */
    bool is_wanted;       /* no branch has been given `wanted` yet */
    Script *next;         /* the spare, or the try that is being computed */
    bool is_trying;

    Script *shown; /* NULL: there is none */
    Model model;
    RunIndex index;
} TryBranches;

typedef enum TryProgress { TRY_PENDING, TRY_ENDED, TRY_FAILED } TryProgress;

/* `turn` is its number in the run, from 1. */
void try_branches_open(TryBranches *branches, const Script *lesson, uint32_t turn, SimTime time);
void try_branches_close(TryBranches *branches);
/* Replaces an earlier request that has not begun. */
void try_branches_request(TryBranches *branches, const char *value);
bool try_branches_has_request(const TryBranches *branches);
bool try_branches_is_busy(const TryBranches *branches);
/* Works for some ms. After TRY_ENDED, `shown` is the new try; after TRY_FAILED, *err has the reason. */
TryProgress try_branches_work(TryBranches *branches, Error *err);

#endif
