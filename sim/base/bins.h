/* bins.h -- a time as the number of a bin, so that any number of them takes a bounded place.
 *
 * Bins grow with what they hold: each is 1/128 of its lower end wide, so that a time read off its bin
 * is wrong by less than 0.4%. They cover 1 us to 18 minutes; what lies outside falls into the first
 * bin or the last one. Integers only. */
#ifndef BASE_BINS_H
#define BASE_BINS_H

#include "sim/base/time.h"

#define BIN_FINE_BITS 7  /* 128 bins for each doubling */
#define BIN_LOW_BITS  10 /* the first bin ends at 2^10 ns */
#define BIN_HIGH_BITS 40 /* the last one begins below 2^40 ns */
#define BIN_COUNT     (((BIN_HIGH_BITS - BIN_LOW_BITS) << BIN_FINE_BITS) + 1)

uint32_t bin_of(SimSpan span);
SimSpan bin_middle(uint32_t bin);

#endif
