/* trial.h -- These functions test whether an edited scenario fails in the same way as the original. `slotscope shrink`
 * calls them for each of its candidates. */
#ifndef CLI_TRIAL_H
#define CLI_TRIAL_H

#include "viz/cli/origin.h"

/* How a run has failed. */
typedef struct Failure {
    bool is_there;
    RunStatus end; /* why the run stopped; for an error or a limit, trial_play sets *err */
    Text what;     /* the message of the failed expect, or the condition of --when */
    Text kind;     /* `what` without its numbers; equal for runs that fail in the same way */
    bool is_rule;  /* a named invariant failed, rather than an ordinary expectation */
    SimTime at;
    uint32_t standing; /* the number of injected faults that were still active at the failure */
} Failure;

/* The evidence that a failure has a cause in the scenario: a control run that passes. An expect can also fail for other
 * reasons, for example because shrinking has removed the cluster. */
typedef enum Proof {
    PROOF_NONE,
    PROOF_RULES, /* it passes without the server profile */
    PROOF_CALM,  /* it passes without any of the faults and the server profile */
    PROOF_ONE, /* it passes without one of the faults; this suits an expectation that needs a failover */
    PROOF_ACTION, /* it passes without one statement, such as a manual failover or a CONFIG SET */
} Proof;

typedef struct Trial {
    const Origin *origin;  /* the original scenario, for its settings and path */
    const char *condition; /* the value of --when; NULL to look for a failed expect or invariant */
    Failure wanted;
    RunGoal goal; /* how far each candidate scenario is run */
    Proof proof;
} Trial;

/* Plays the scenario `text` up to its first failure of the kind `wanted` (any kind if NULL), or to its end. The caller
 * destroys the script. Returns NULL and sets *err if the scenario does not compile. */
Script *trial_play(const Trial *trial, const Text *text, uint64_t seed, const Failure *wanted,
                   Failure *failure, Error *err);
/* Returns a control run of this kind that passes, or NULL if there is none. The caller destroys it. */
Script *trial_find_control(const Trial *trial, Proof proof, const Text *text, uint64_t seed);
/* Plays the scenario without any fault, and returns whether it fails in the same way. */
bool trial_fails_without_faults(const Trial *trial, const Text *text, uint64_t seed);
/* Returns the strongest evidence that this scenario fails because of what it does, by rerunning it without. */
Proof trial_find_proof(const Trial *trial, const Text *text, uint64_t seed);
/* Returns whether the edited scenario `text` still fails as the original did, and still has its proof. */
bool trial_fails(const Trial *trial, const Text *text, uint64_t seed);
void trial_forget(Failure *failure);

#endif
