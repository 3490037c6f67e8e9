/* key_range.h -- a range of keys such as "order:{1..10000}", and the hash of each. */
#ifndef SLOTS_KEY_RANGE_H
#define SLOTS_KEY_RANGE_H

#include "sim/trace/trace.h"

#define KEY_RANGE_MAX 100000u

typedef struct KeyRange {
    TraceText before, after; /* the number; borrowed */
    uint64_t low;
    uint32_t count; /* at most KEY_RANGE_MAX: later keys are left out */
} KeyRange;

/* False if the text is a single key. */
bool key_range_read(KeyRange *range, TraceText text);
/* The CRC16 of a key, or of its hash tag if it has one. */
uint16_t key_crc16(TraceText key);
/* Writes those of the first `count` keys. */
void key_range_hashes(const KeyRange *range, uint16_t *hashes, uint32_t count);

#endif
