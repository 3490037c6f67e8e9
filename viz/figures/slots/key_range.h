/* key_range.h -- A KeyRange is a pattern such as "order:{1..10000}". It lets a figure hash thousands of keys that the
 * run never stores. */
#ifndef SLOTS_KEY_RANGE_H
#define SLOTS_KEY_RANGE_H

#include "sim/trace/trace.h"

#define KEY_RANGE_MAX 100000u

typedef struct KeyRange {
    TraceText before, after; /* the text around the number; borrowed */
    uint64_t low;
    uint32_t count; /* at most KEY_RANGE_MAX: later keys are left out */
} KeyRange;

/* Parses a pattern into *range. Returns false if the text is a single key. */
bool key_range_read(KeyRange *range, TraceText text);
/* The CRC16 of a key, or of its hash tag if it has one. */
uint16_t key_crc16(TraceText key);
/* Writes the CRC16 of each of the range's first `count` keys to `hashes`. */
void key_range_hashes(const KeyRange *range, uint16_t *hashes, uint32_t count);

#endif
