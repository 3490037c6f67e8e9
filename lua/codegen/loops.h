/* loops.h -- This module folds statements that repeat, exactly or for a series of slots, into equivalent `for` loops.
 * That keeps the scenario of a reshard short. */
#ifndef CODEGEN_LOOPS_H
#define CODEGEN_LOOPS_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

typedef struct LoopLine {
    uint32_t at, size; /* the statement's range in Loops.text, with its slot number cut out */
    uint32_t slot_at;  /* the offset of the slot number in the line; 0 if it has none */
    int slot;
} LoopLine;

typedef struct Loops {
    Text text;
    ARRAY_OF(LoopLine) lines;
} Loops;

/* Adds a statement, which must declare no local variable. Its slot number begins at `slot_at`, unless that is 0. */
void loops_add(Loops *loops, Slice statement, uint32_t slot_at);
/* Appends the collected statements to *out, as loops where possible, and frees them. */
void loops_flush(Loops *loops, Text *out);

#endif
