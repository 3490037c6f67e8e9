/* tally.h -- counts of many things over time, in a bounded place.
 *
 * Time is cut into ticks of an eighth of a second. What is counted has a number (its key), and a tick
 * keeps only the counts that are not 0, by key. When there are too many of them, or too many ticks,
 * ticks become twice as long and their counts are joined: nothing is lost but the exact time.
 * Joined counts are added up, or the highest one stays. */
#ifndef ANALYSIS_METRICS_TALLY_H
#define ANALYSIS_METRICS_TALLY_H

#include "sim/analysis/metrics/tally_store.h"
#include "sim/base/array.h"
#include "sim/base/time.h"

#include <stdbool.h>

#define TALLY_TICK     (SIM_SEC / 8)
#define TALLY_KEY_BITS 28
#define TALLY_PLACES   1024u

typedef enum TallyJoin { TALLY_SUM, TALLY_PEAK } TallyJoin;

typedef struct Tally {
    TallyJoin join;
    SimSpan tick;            /* grows */
    SimTime end;             /* of the last tick */
    uint32_t counts_max;     /* then ticks become longer */
    ARRAY_OF(uint32_t) ends; /* of each tick in `store` */
    TallyStore store;
    TallyCounts fresh;             /* of the last tick, not sorted yet */
    uint32_t fresh_max;            /* then they are sorted */
    TallyCounts spare;             /* to sort in */
    uint32_t places[TALLY_PLACES]; /* where in `fresh` a key may be already */
} Tally;

#define TALLY_COUNTS_MAX (6u << 20) /* 72 MiB, in memory or in the spill */
#define TALLY_TICKS_MAX  (1u << 16) /* two hours and a quarter */

void tally_init(Tally *tally, TallyJoin join);
void tally_deinit(Tally *tally);
/* Before the first count: older ticks go there (NULL: nowhere) instead of staying in memory. */
void tally_set_spill(Tally *tally, Spill *spill);
/* Times must not decrease. */
void tally_add(Tally *tally, SimTime time, uint32_t key, uint64_t count);
/* Puts in order what was added since; to be called before anything is read. */
void tally_settle(Tally *tally);

/* Appends the counts whose keys are at or after `first` and before `end`, of the ticks that begin at or
 * after `from` and before `to`; both are rounded down to whole ticks. A key may come several times,
 * and equal keys of *out may be joined. */
void tally_take(const Tally *tally, SimTime from, SimTime to, uint32_t first, uint32_t end,
                TallyCounts *out);
/* Sorts by key and joins equal keys; `spare` is room to do it in. */
void tally_join(TallyCounts *counts, TallyJoin join, TallyCounts *spare);

#endif
