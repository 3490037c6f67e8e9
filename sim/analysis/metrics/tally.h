/* tally.h -- A Tally counts many things over time in bounded memory; the metrics are stored in tallies.
 *
 * Time is divided into ticks of an eighth of a second. Each counter has a numeric key, and a tick stores only its
 * nonzero counts, sorted by key. When there are too many counts or ticks, the tick length doubles and neighbouring
 * ticks are merged, so only time resolution is lost. Merging adds the counts (TALLY_SUM) or keeps the highest
 * (TALLY_PEAK). */
#ifndef ANALYSIS_METRICS_TALLY_H
#define ANALYSIS_METRICS_TALLY_H

#include "sim/analysis/metrics/tally_store.h"
#include "sim/base/array.h"
#include "sim/base/time.h"

#define TALLY_TICK     (SIM_SEC / 8)
#define TALLY_KEY_BITS 28
#define TALLY_PLACES   1024u

typedef enum TallyJoin { TALLY_SUM, TALLY_PEAK } TallyJoin;

typedef struct Tally {
    TallyJoin join;
    SimSpan tick;            /* the current length of a time bucket; merging doubles it */
    SimTime end;             /* when the latest time bucket ends */
    uint32_t counts_max;     /* with more stored counts, neighbouring time buckets are merged */
    ARRAY_OF(uint32_t) ends; /* by time bucket: where its counts end in Tally.store */
    TallyStore store;
    TallyCounts fresh;             /* the counts of the latest time bucket, not sorted yet */
    uint32_t fresh_max;            /* the unsorted counts are sorted when there are this many */
    TallyCounts spare;             /* scratch space for sorting */
    uint32_t places[TALLY_PLACES]; /* by key hash: a guess of the key's index in Tally.fresh */
} Tally;

#define TALLY_COUNTS_MAX (6u << 20) /* default limit on stored counts: 72 MiB with those on disk */
#define TALLY_TICKS_MAX  (1u << 16) /* limit on time buckets: 2 1/4 hours at their initial length */

void tally_init(Tally *tally, TallyJoin join);
void tally_deinit(Tally *tally);
/* Makes the tally move older counts to the temporary file `spill` (NULL: never). Call it before adding any count. */
void tally_set_spill(Tally *tally, Spill *spill);
/* Records `count` for a key at `time`, which must not be earlier than in the previous call. */
void tally_add(Tally *tally, SimTime time, uint32_t key, uint64_t count);
/* Sorts the counts that were added since the last call. Call it before reading the tally. */
void tally_settle(Tally *tally);

/* Appends to *out the counters whose keys are in [first, end), for the period [from, to). Both times are rounded down
 * to multiples of tally->tick. A key can appear several times in *out, so the caller must merge equal keys. */
void tally_take(const Tally *tally, SimTime from, SimTime to, uint32_t first, uint32_t end,
                TallyCounts *out);
/* Sorts the counts by key and merges equal keys. `spare` is scratch space. */
void tally_join(TallyCounts *counts, TallyJoin join, TallyCounts *spare);

#endif
