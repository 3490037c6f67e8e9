/* bins.h -- These functions map a duration to a histogram bin, so that any number of latencies fits in fixed memory.
 *
 * The bins are logarithmic: each is at most 1/128 of its lower bound wide, so the middle of a bin is wrong by less than
 * 0.4%. They cover 1 us to 18 minutes; other durations fall into the first or last bin. Only integers are used. */
#ifndef BASE_BINS_H
#define BASE_BINS_H

#include "sim/base/time.h"

#define BIN_FINE_BITS 7  /* each doubling of the duration has 2^7 histogram bins */
#define BIN_LOW_BITS  10 /* the first bin ends at 2^10 ns */
#define BIN_HIGH_BITS 40 /* the last bin begins below 2^40 ns */
#define BIN_COUNT     (((BIN_HIGH_BITS - BIN_LOW_BITS) << BIN_FINE_BITS) + 1)

uint32_t bin_of(SimSpan span);
SimSpan bin_middle(uint32_t bin);

#endif
