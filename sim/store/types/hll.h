/* hll.h -- This module implements HyperLogLog for cmd_hll.c. It estimates the number of distinct elements from a string
 * of at most 12 KB.
 *
 * The hash of an element selects one of 16,384 registers, and the position of the first set bit in the rest of the hash
 * is a candidate value for it. A register keeps its largest value. Large values are rare, so they indicate many
 * elements.
 *
 * The string equals that of redis-server 7.0 (hyperloglog.c), byte for byte: a 16-byte header with the cached estimate,
 * then the registers, either sparse (runs of equal registers) or dense (6 bits each). */
#ifndef STORE_HLL_H
#define STORE_HLL_H

#include "sim/store/value.h"

#define HLL_REGISTERS 16384

typedef struct HllRegisters {
    uint8_t of[HLL_REGISTERS];
} HllRegisters;

typedef enum HllChange {
    HLL_SAME,
    HLL_CHANGED,
    HLL_CORRUPT /* a sparse encoding covers too few registers */
} HllChange;

bool hll_is(Slice bytes); /* does the string have a valid HyperLogLog header? */
bool hll_is_dense(Slice bytes);
Blob hll_create(Mem *mem);
HllChange hll_add(Blob *hll, Slice element, Mem *mem);
/* Sets the register at `index` to `number`, unless its value is already larger. */
HllChange hll_raise(Blob *hll, uint32_t index, uint8_t number, Mem *mem);
/* Converts the string to the dense encoding. Returns false if it is corrupt. */
bool hll_make_dense(Blob *hll, Mem *mem);

/* Merges a HyperLogLog string into `registers`, keeping the maximum of each. Returns false if the string is corrupt. */
bool hll_merge(Slice bytes, HllRegisters *registers);
uint64_t hll_estimate(const HllRegisters *registers);

/* Appends a sparse HyperLogLog as text: "Z:12 v:3,2 z:4" means 12 registers of 0, two of 3, and 4 of 0. */
void hll_append_runs(Slice bytes, Text *out);

/* These read, store and invalidate the estimate that the header caches. hll_kept returns false if it is invalid. */
bool hll_kept(Slice bytes, uint64_t *estimate);
void hll_keep(Blob *hll, uint64_t estimate);
void hll_forget(Blob *hll);

#endif
