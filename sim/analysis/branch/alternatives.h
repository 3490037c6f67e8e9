/* alternatives.h -- An Alternative is the result of a run that was played again with the same seed and one change. It
 * shows what would have helped (docs/howto/explain.md). lua/run/trials.h chooses and plays the changes; `explain` and
 * the end card show them. */
#ifndef ANALYSIS_BRANCH_ALTERNATIVES_H
#define ANALYSIS_BRANCH_ALTERNATIVES_H

#include "sim/analysis/metrics/impact.h"
#include "sim/analysis/metrics/requests.h"

#define ALTERNATIVES_MAX   8U
#define ALTERNATIVES_SHOWN 4U
#define ALTERNATIVE_BINS   64U

typedef struct Alternative {
    char title[64];   /* "n5 keeps running", "Any replica may take over" */
    char clause[64];  /* the title as a part of a sentence */
    char change[160]; /* "no shutdown of n5 at 3.0 s", or a line of redis.conf */
    bool is_directive;
    SimTime time; /* the moment whose faults are omitted; 0 for a directive */
    uint64_t stopped[BITSET_WORDS_HOSTS]; /* the hosts that exit because of those faults */
    SimTime expires; /* a later restart of these hosts is unrelated; 0 if there is none */
    /* False if the script failed early with this change, or did not end. The remaining fields are then zero. */
    bool is_measured;
    bool is_shown;
    ClientImpact impact;
    RequestBin bins[ALTERNATIVE_BINS]; /* the requests over the duration of the original run */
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
    uint32_t count, tried;
} Alternatives;

/* Sets is_shown for the changes that reduce a harm. If there are too many, those that reduce most remain. */
void alternatives_select(Alternatives *self);
/* Returns the shown change with this index, or NULL after the last. */
const Alternative *alternatives_shown(const Alternatives *self, uint32_t index);
/* Appends a sentence that says why no change is shown. Appends nothing if one is shown, or none is needed. */
void alternatives_append_note(const Alternatives *self, Text *out);

#endif
