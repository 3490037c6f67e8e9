/* trials.h -- This module finds what would have helped a finished run (docs/howto/explain.md). It picks changes, and
 * plays the same seed again with each. It then checks those that have helped with the following seeds, each of which it
 * first plays unchanged. `explain` and the end card both use it. */
#ifndef RUN_TRIALS_H
#define RUN_TRIALS_H

#include "lua/host/script.h"
#include "sim/analysis/branch/alternatives.h"
#include "sim/analysis/episodes/episodes.h"

/* Repeats the original run, with the user's actions if it has any. One repetition is open at a time. */
typedef struct TrialPlayer {
    /* Returns NULL on failure. */
    Script *(*open)(void *state, const ScriptVariation *variation, uint64_t seed);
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
    Episodes *episodes;        /* has read it too */
    bool outlasts_script;      /* a repetition must last as long, even if its script ends earlier */
} TrialSubject;

/* One further run of the scenario. */
typedef struct Repetition {
    Script *script; /* NULL if none is open */
    Metrics *metrics;
    Episodes *episodes; /* only for an unchanged run, whose causes are needed */
    uint64_t measured;  /* the records that `metrics` has read */
    SimTime until;      /* the time towards which it is advancing */
} Repetition;

typedef struct Trials {
    Alternatives results;
    TrialSubject subject;
    TrialPlayer player;
    uint64_t scanned;     /* the records of the original that have been searched for `conditions` */
    uint32_t conditions;  /* the CONDITION_* flags that any server has had */
    VerdictCauses causes; /* of the original */
    uint32_t repetitions; /* how many have been opened */
    Repetition repetition;
    Alternative *change; /* that of the next or the open repetition; NULL for an unchanged run */
    Baseline baseline;   /* of the present seed */
    uint64_t baseline_events; /* the number of events in that run */
} Trials;

/* Sets results.status, and simulates nothing. `impact` is that of the whole original run. *self must not move. */
void trials_init(Trials *self, const TrialSubject *subject, ClientImpact impact,
                 TrialPlayer player);
void trials_deinit(Trials *self);
void trials_request(Trials *self); /* lets the trials of a costly run begin */
bool trials_work(Trials *self);    /* does one slice of the work; false if there was none */

/* Returns the fault that a change omits, for script_variation_add. */
ScriptSkippedFault trials_fault(const Alternative *change);

/* Lists the changes to try in self->results; in trial_changes.c. */
void trials_choose_changes(Trials *self);

#endif
