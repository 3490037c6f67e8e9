/* bins.c -- see bins.h. */
#include "sim/base/bins.h"

/* The number of the highest bit that is set. */
static uint32_t highest_bit(uint64_t value)
{
    uint32_t bit = 0;
    for (uint32_t step = 32; step > 0; step /= 2) {
        if (value >> step == 0) continue;
        value >>= step;
        bit += step;
    }
    return bit;
}

uint32_t bin_of(SimSpan span)
{
    if (span >> BIN_LOW_BITS == 0) return 0;
    if (span >> BIN_HIGH_BITS != 0) return BIN_COUNT - 1;
    uint32_t high = highest_bit(span);
    uint32_t fine = (uint32_t)(span >> (high - BIN_FINE_BITS)) & ((1u << BIN_FINE_BITS) - 1);
    return 1 + ((high - BIN_LOW_BITS) << BIN_FINE_BITS) + fine;
}

SimSpan bin_middle(uint32_t bin)
{
    SIM_ASSERT(bin < BIN_COUNT);
    if (bin == 0) return (SimSpan)1 << (BIN_LOW_BITS - 1);
    uint32_t high = BIN_LOW_BITS + ((bin - 1) >> BIN_FINE_BITS);
    SimSpan fine = (bin - 1) & ((1u << BIN_FINE_BITS) - 1);
    SimSpan width = (SimSpan)1 << (high - BIN_FINE_BITS);
    return ((SimSpan)1 << high) + fine * width + width / 2;
}
