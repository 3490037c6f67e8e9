/* alternatives.h -- An Alternative is the result of a run that was played again with one change. It shows what would
 * have helped (docs/howto/explain.md). lua/run/trials.h chooses and plays the changes; `explain` and the end card show
 * them.
 *
 * Any change shifts the random delays of a run, so one better run can be chance. A change is therefore also played with
 * other seeds, and is shown only if it reduces a harm in four fifths of those that have this harm from the same cause.
 * Its figures are always those of the original's seed. */
#ifndef ANALYSIS_BRANCH_ALTERNATIVES_H
#define ANALYSIS_BRANCH_ALTERNATIVES_H

#include "sim/analysis/metrics/impact.h"
#include "sim/analysis/metrics/requests.h"

#define ALTERNATIVES_MAX      8U
#define ALTERNATIVES_SHOWN    4U
#define ALTERNATIVE_BINS      64U
#define ALTERNATIVE_SEEDS_MIN 3U /* with fewer seeds, advice is said to rest on one run */

typedef enum AlternativeHarm {
    ALTERNATIVE_OUTAGE,
    ALTERNATIVE_FAILED,
    ALTERNATIVE_LOSS, /* data that is lost, at risk or evicted */
    ALTERNATIVE_HARMS
} AlternativeHarm;

/* The seeds that count for one harm, and how often the change has reduced it. Both include the original's seed, and
 * stay 0 unless the change reduces the harm there. */
typedef struct SeedTally {
    uint32_t seeds, reduced;
} SeedTally;

/* The unchanged run of one seed. */
typedef struct Baseline {
    ClientImpact impact;
    /* It has this harm of the original, from the same cause. */
    bool is_comparable[ALTERNATIVE_HARMS];
} Baseline;

typedef struct Alternative {
    char title[64];  /* "n5 keeps running", "Any replica may take over" */
    char clause[64]; /* the title as a part of a sentence */
    /* "no shutdown of n5 at 3.0 s", or the lines of `conf` with commas between them. */
    char change[160];
    char conf[64]; /* the lines of redis.conf, an option of clients, or "" */
    bool is_directive;
    SimTime time; /* the moment whose faults are omitted; 0 for a directive */
    uint64_t stopped[BITSET_WORDS_HOSTS]; /* the hosts that exit because of those faults */
    SimTime expires; /* a later restart of these hosts is unrelated; 0 if there is none */
    /* False if the script failed early with this change, or did not end. The remaining fields are then zero. */
    bool is_measured;
    bool is_shown;
    ClientImpact impact;
    RequestBin bins[ALTERNATIVE_BINS]; /* the requests over the duration of the original run */
    SeedTally tallies[ALTERNATIVE_HARMS];
    /* Other seeds inject the omitted faults at other times, so they cannot check it. */
    bool depends_on_seed;
} Alternative;

typedef enum AlternativesStatus {
    ALTERNATIVES_NOT_NEEDED, /* the run had no harm */
    ALTERNATIVES_UNREPEATABLE,
    ALTERNATIVES_COSTLY, /* the changes are tried only on request */
    ALTERNATIVES_WORKING,
    ALTERNATIVES_DONE
} AlternativesStatus;

typedef struct Alternatives {
    AlternativesStatus status;
    ClientImpact original;
    Alternative items[ALTERNATIVES_MAX];
    uint32_t count;
    uint32_t tried;       /* the changes that have been played with the original's seed */
    uint32_t other_seeds; /* the further seeds that have been begun */
} Alternatives;

/* Returns the size of a harm, in milliseconds, requests or keys. */
uint64_t alternative_harm(const ClientImpact *impact, AlternativeHarm harm);
/* Stores the result of a change with the original's seed. */
void alternative_measure(Alternative *change, const ClientImpact *original,
                         const ClientImpact *changed);
/* Returns whether a run of the change with the seed of `baseline` could still decide if it is shown. */
bool alternative_needs(const Alternative *change, const Baseline *baseline);
/* Counts that run. `changed` is NULL if the script failed with the change, or did not end. */
void alternative_count(Alternative *change, const Baseline *baseline, const ClientImpact *changed);
bool alternative_rests_on_one_run(const Alternative *change); /* for a shown change */

/* Sets is_shown for the changes that help repeatedly. If there are too many, those that reduce most remain. */
void alternatives_select(Alternatives *self);
/* Returns the shown change with this index, or NULL after the last. */
const Alternative *alternatives_shown(const Alternatives *self, uint32_t index);

/* Appends a sentence that says why no change is shown. Appends nothing if one is shown, or none is needed. */
void alternatives_append_note(const Alternatives *self, Text *out);
/* Appends a sentence such as "It reduced the outage in 8 of 9 seeds." for a measured change. */
void alternative_append_evidence(const Alternative *change, Text *out);
/* Adds "rests_on_one_run" and the object "seeds" to the JSON object of a change. */
void alternative_add_evidence(const Alternative *change, struct cJSON *object);

#endif
