/* packed.h -- reads the blocks in which redis-servers of all versions keep small values: listpacks, and the older
 * ziplists, zipmaps and intsets.
 *
 *     Packed packed = packed_open(PACKED_LISTPACK, bytes);
 *     while (packed_next(&packed, &word)) ...
 *     if (packed.in.failed) ... these bytes are none
 */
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
    uint32_t width;     /* of an integer of an intset */
    uint32_t left;      /* integers of it still to come */
    uint32_t unused;    /* bytes behind the next value of a zipmap */
    bool is_value;      /* of a zipmap: a value follows, not a name */
    char digits[2][24]; /* the last two numbers, as texts */
    uint32_t numbers;
} Packed;

Packed packed_open(PackedForm form, Slice bytes);
/* The next element, which lives until the second call after this one. False at the end, or when the bytes are none of
 * this form. */
bool packed_next(Packed *packed, Slice *word);
/* The same for what must be an integer. */
bool packed_next_integer(Packed *packed, int64_t *value);

#endif
