/* slot_sizes.h -- This module turns the measurement of a primary's slots into a few ranges of even data.
 *
 * The measurement has the number of keys of each slot, and the sizes of some of them. INFO has the memory of all, so
 * it shows how much a sample has missed, such as a big key. */
#ifndef TWIN_SLOT_SIZES_H
#define TWIN_SLOT_SIZES_H

#include "sim/base/ids.h"
#include "sim/base/placeholder.h"

typedef struct KeySample {
    uint16_t slot;
    uint64_t bytes;
} KeySample;

typedef struct SlotMeasurement {
    uint64_t keys[SLOT_COUNT];
    uint64_t memory[SLOT_COUNT]; /* from the server's statistics; 0 if it has none */
    ARRAY_OF(KeySample) samples; /* those of a slot are adjacent */
} SlotMeasurement;

/* Replaces *ranges with ranges that have the memory of `size`, in the bit set `slots`. Any part of them differs from
 * the measurement by about 1% of the node's data at most. Returns the bytes whose slots remain unknown. */
uint64_t slot_sizes_estimate(const SlotMeasurement *measured, const uint64_t *slots,
                             const DataSize *size, DataRanges *ranges);

#endif
