/* hll.h -- HyperLogLog: how many different elements were added, estimated from a string of at most 12 KB;
 * cmd_hll.c calls it.
 *
 * The hash of an element chooses one of 16,384 registers, and proposes a number for it: which of the other bits is the
 * first that is set. A register keeps the largest number. Large numbers are rare: they tell of many elements.
 *
 * The string is that of redis-server 7.0 (hyperloglog.c), byte for byte: 16 bytes of header with the last estimate,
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
    HLL_CORRUPT /* the runs do not reach the register */
} HllChange;

bool hll_is(Slice bytes); /* by its header */
bool hll_is_dense(Slice bytes);
Blob hll_create(Mem *mem);
HllChange hll_add(Blob *hll, Slice element, Mem *mem);
/* The register becomes `number`, unless it is larger. */
HllChange hll_raise(Blob *hll, uint32_t index, uint8_t number, Mem *mem);
/* False: it is corrupt. */
bool hll_make_dense(Blob *hll, Mem *mem);

/* Raises the registers to those of the string. False: it is corrupt. */
bool hll_merge(Slice bytes, HllRegisters *registers);
uint64_t hll_estimate(const HllRegisters *registers);

/* The runs of a sparse string: "Z:12 v:3,2 z:4" are 12 registers of 0, two of 3, and 4 of 0. */
void hll_append_runs(Slice bytes, Text *out);

/* The last estimate, which the header keeps until a register changes. */
bool hll_kept(Slice bytes, uint64_t *estimate);
void hll_keep(Blob *hll, uint64_t estimate);
void hll_forget(Blob *hll);

#endif
