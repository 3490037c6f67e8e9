/* picture.h -- the rows of a PICTURE: what a script shows beside its words, as whoever draws or prints
 * it reads them.
 *
 * Rows are lines, cells are separated by tabs (lua/api/picture.lua writes them):
 *
 *   key       part            how far the way from key to owner is shown, a PicturePart
 *             key             one row each
 *   bars      title unit name ...        names of the columns, when there is more than one
 *             label value ...            one row each
 *   boxes     before after low high rule filled       keys are before, a number, after; a BoxRule
 *             name ...                   of all servers; keys lie on the first `filled`
 *   receipts  client before lost     number of its host; acknowledged writes before the
 *                                      receipt begins; once compared, ranges of those lost: "12-81 90"
 *   maps      client                   number of its host, or, when the script plays it:
 *             name words map           as in CLIENT_MAP: "0-5460=0 5462=2"
 *
 * A trace may come from anywhere, so a row can lack cells, and a number can be none. */
#ifndef TRACE_PICTURE_H
#define TRACE_PICTURE_H

#include "sim/trace/trace.h"

#define PICTURE_CELLS_MAX 8u

typedef enum PicturePart {
    PART_KEY,    /* its letters */
    PART_NUMBER, /* its CRC16 */
    PART_BITS,   /* the last 14 of 16 */
    PART_SLOT,
    PART_OWNER
} PicturePart;

typedef enum BoxRule {
    BOX_REMAINDER, /* of the hash by the number of servers */
    BOX_MISSES,    /* the same; keys that are looked up elsewhere now are marked */
    BOX_SLOTS      /* the owner of its slot has a key */
} BoxRule;

typedef struct PictureRow {
    uint32_t count;
    TraceText cells[PICTURE_CELLS_MAX];
} PictureRow;

/* Row `index` of the text; false when there is none. */
bool picture_row(TraceText rows, uint32_t index, PictureRow *row);
/* A cell as a whole number of at most `most`; 0 when it is missing or something else. */
uint64_t picture_number(const PictureRow *row, uint32_t cell, uint64_t most);
/* Is the write of that number among the ranges? */
bool picture_has(TraceText ranges, uint32_t number);

#endif
