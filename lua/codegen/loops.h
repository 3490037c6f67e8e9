/* loops.h -- writes statements that repeat, exactly or for a series of slots, as `for` loops with the same effect. */
#ifndef CODEGEN_LOOPS_H
#define CODEGEN_LOOPS_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

typedef struct LoopLine {
    uint32_t at, size; /* in Loops.text, which lacks the slot numbers */
    uint32_t slot_at;  /* in the line; 0: it has no slot */
    int slot;
} LoopLine;

typedef struct Loops {
    Text text;
    ARRAY_OF(LoopLine) lines;
} Loops;

/* The statement declares no local variable. Its slot number begins at `slot_at`, unless that is 0. */
void loops_add(Loops *loops, Slice statement, uint32_t slot_at);
/* Appends the statements, and frees them. */
void loops_flush(Loops *loops, Text *out);

#endif
