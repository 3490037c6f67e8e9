/* picture.h -- This module parses the rows of a PICTURE record, an illustration that a script displays with its
 * narration. The code that draws pictures and the code that prints them share it.
 *
 * Rows are lines, and cells are separated by tabs (lua/api/picture.lua writes them):
 *
 *   key       part                                how many stages from key to owner are shown, a PicturePart
 *             key                                 one row each
 *   bars      title  unit  name ...               names of the columns, when there is more than one
 *             label  value ...                    one row each
 *   boxes     before after low high rule filled   a key is `before`, a number and `after`; `rule` is a BoxRule
 *             name ...                            of all servers; keys lie on the first `filled`
 *   receipts  client  before  lost                the client's HostId; writes acknowledged before the receipt
 *                                                 begins; once compared, ranges of the lost writes: "12-81 90"
 *   maps      client                              the client's HostId, or for a client that the script imitates:
 *             name  words  map                    as in CLIENT_MAP: "0-5460=0 5462=2"
 *
 * A trace file is not trusted, so a row can lack cells, and a numeric cell can hold other text. */
#ifndef TRACE_PICTURE_H
#define TRACE_PICTURE_H

#include "sim/trace/trace.h"

#define PICTURE_CELLS_MAX 8u

typedef enum PicturePart {
    PART_KEY,    /* the picture shows only the characters of the key */
    PART_NUMBER, /* the picture also shows the CRC16 of the key */
    PART_BITS,   /* the picture also shows the low 14 bits of the key's CRC16 */
    PART_SLOT,
    PART_OWNER
} PicturePart;

typedef enum BoxRule {
    BOX_REMAINDER, /* a key is drawn on server number (its hash mod the number of servers) */
    BOX_MISSES,    /* as BOX_REMAINDER, and marks keys that now map to another server */
    BOX_SLOTS      /* a key is drawn on the server that owns its slot */
} BoxRule;

typedef struct PictureRow {
    uint32_t count;
    TraceText cells[PICTURE_CELLS_MAX];
} PictureRow;

/* Splits line `index` of the text of a PICTURE record into cells. Returns false if there is no such line. */
bool picture_row(TraceText rows, uint32_t index, PictureRow *row);
/* Parses a cell of the row as a whole number of at most `most`. Returns 0 if it is missing or not such a number. */
uint64_t picture_number(const PictureRow *row, uint32_t cell, uint64_t most);
/* Returns whether `number` lies in one of the ranges, such as "12-81 90". */
bool picture_has(TraceText ranges, uint32_t number);

#endif
