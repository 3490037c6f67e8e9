/* trial.h -- does a text fail in the same way as a run that is known? `slotscope shrink` asks that of thousands. */
#ifndef CLI_TRIAL_H
#define CLI_TRIAL_H

#include "viz/cli/origin.h"

/* How a run has failed. */
typedef struct Failure {
    bool is_there;
    RunStatus end; /* after an error or a limit, *err says so */
    Text what;     /* the sentence of the expect; or the condition */
    Text kind; /* the same without its numbers: two runs that fail in the same way have the same */
    bool is_rule; /* an invariant: it needs no cluster in order to be true */
    SimTime at;
    uint32_t standing; /* faults that were not healed by then */
} Failure;

/* What shows that a failure comes from faults. An expect may fail for other reasons: there is no cluster any more. */
typedef enum Proof {
    PROOF_NONE,
    PROOF_CALM, /* without any fault, and with the rules of Redis, it holds */
    PROOF_ONE /* it holds without one of its faults: "another node takes over" needs a fault in order to hold */
} Proof;

typedef struct Trial {
    const Origin *origin;  /* settings, path */
    const char *condition; /* --when; NULL: an expect or an invariant */
    Failure wanted;
    RunGoal goal; /* no run goes further */
    Proof proof;
} Trial;

/* Plays the text up to its first failure of this kind, or to the end. The script is for the caller to destroy. NULL and
 * *err for a mistake in it. `wanted` NULL: any failure. */
Script *trial_play(const Trial *trial, const Text *text, uint64_t seed, const Failure *wanted,
                   Failure *failure, Error *err);
/* The strictest one that this text can give. */
Proof trial_find_proof(const Trial *trial, const Text *text, uint64_t seed);
/* Does it fail in the same way, and because of its faults? */
bool trial_fails(const Trial *trial, const Text *text, uint64_t seed);
void trial_forget(Failure *failure);

#endif
