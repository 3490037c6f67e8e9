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
    PACKED_LISTPACK, /* since 7.0; in streams since 5.0 */
    PACKED_ZIPLIST,  /* before 7.0 */
    PACKED_ZIPMAP,   /* hashes before 2.6 */
    PACKED_INTSET    /* sets of integers */
} PackedForm;

typedef struct Packed {
    ByteReader in;
    PackedForm form;
    uint32_t width;     /* intset: the bytes per integer */
    uint32_t left;      /* intset: the number of integers left to read */
    uint32_t unused;    /* zipmap: the padding after the next value */
    bool is_value;      /* zipmap: the next element is a value, not a field name */
    char digits[2][24]; /* the text of the last two integer elements */
    uint32_t numbers;
} Packed;

Packed packed_open(PackedForm form, Slice bytes);
/* Reads the next element, which stays valid for one more call. Returns false at the end, or if the block is invalid. */
bool packed_next(Packed *packed, Slice *word);
/* Like packed_next, but the block is invalid unless the element is an integer. */
bool packed_next_integer(Packed *packed, int64_t *value);

#endif
