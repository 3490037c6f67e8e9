/* packed.h -- A Packed iterates over a block in which redis-server stores a small value: a listpack, ziplist, zipmap or
 * intset. RDB files and DUMP payloads contain such blocks unchanged.
 *
 *   Packed packed = packed_open(PACKED_LISTPACK, bytes);
 *   while (packed_next(&packed, &word)) ...
 *   if (packed.in.failed) ... the block is invalid */
#ifndef RDB_PACKED_H
#define RDB_PACKED_H

#include "sim/base/bytes.h"
#include "sim/base/slice.h"

typedef enum PackedForm {
    PACKED_LISTPACK, /* used since Redis 7.0, and in streams since Redis 5.0 */
    PACKED_ZIPLIST,  /* used before Redis 7.0 */
    PACKED_ZIPMAP,   /* used for hashes before Redis 2.6 */
    PACKED_INTSET    /* sets of integers */
} PackedForm;

typedef struct Packed {
    ByteReader in;
    PackedForm form;
    uint32_t width;     /* intset: the bytes per integer */
    uint32_t left;      /* intset: the number of integers left to read */
    uint32_t unused;    /* zipmap: the padding after the next value */
    bool is_value;      /* zipmap: the next element is a value, not a field name */
    char digits[2][24]; /* buffers in which the last two integer elements are returned as text */
    uint32_t numbers;
} Packed;

Packed packed_open(PackedForm form, Slice bytes);
/* Reads the next element; *word stays valid through one more call. Returns false at the end or on invalid input. */
bool packed_next(Packed *packed, Slice *word);
/* Reads the next element as an integer. Any other element marks the input as invalid. */
bool packed_next_integer(Packed *packed, int64_t *value);

#endif
