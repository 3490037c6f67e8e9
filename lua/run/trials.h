/* trials.h -- This module finds what would have helped a finished run (docs/howto/explain.md). It picks changes, plays
 * the same seed again with each, and measures the results. `explain` and the end card both use it. */
#ifndef RUN_TRIALS_H
#define RUN_TRIALS_H

#include "lua/host/script.h"
#include "sim/analysis/branch/alternatives.h"

/* Repeats the original run, with the user's actions if it has any. One repetition is open at a time. */
typedef struct TrialPlayer {
    Script *(*open)(void *state, const ScriptVariation *variation); /* NULL on failure */
    /* Runs towards `until`, and sets *status. Returns false if it has stopped within a moment, as a slice may. */
    bool (*advance)(void *state, SimTime until, ScriptStatus *status);
    void (*close)(void *state);
    void *state;
} TrialPlayer;

/* The finished run. It must not change while its Trials exist. */
typedef struct TrialSubject {
    Script *script;            /* NULL if the run cannot be repeated */
    ScriptVariation variation; /* the changes that the run has already */
    const Metrics *metrics;    /* has read the whole trace */
    uint64_t obstacles;        /* the result of episodes_obstacles */
    bool outlasts_script;      /* a repetition must last as long, even if its script ends earlier */
} TrialSubject;

typedef struct Trials {
    Alternatives results;
    TrialSubject subject;
    TrialPlayer player;
    uint64_t scanned;    /* the records of the original that have been searched for `conditions` */
    uint32_t conditions; /* the CONDITION_* flags that any server has had */
    Script *script;      /* the open repetition, or NULL */
    Metrics *metrics;
    uint64_t measured; /* the records of the repetition that `metrics` has read */
    SimTime until;     /* the time towards which it is advancing */
} Trials;

/* Sets results.status, and simulates nothing. `impact` is that of the whole original run. */
void trials_init(Trials *self, const TrialSubject *subject, ClientImpact impact,
                 TrialPlayer player);
void trials_deinit(Trials *self);
void trials_request(Trials *self); /* lets the trials of a costly run begin */
bool trials_work(Trials *self);    /* does one slice of the work; false if there was none */

/* These return the two arguments of script_variation_add for a change. */
ScriptSkippedFault trials_fault(const Alternative *change);
const char *trials_directive(const Alternative *change);

/* Lists the changes to try in self->results; in trial_changes.c. */
void trials_choose_changes(Trials *self);

#endif
