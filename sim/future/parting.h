/* parting.h -- two futures of one past, side by side: the numbers of each, and which of them differ. */
#ifndef FUTURE_PARTING_H
#define FUTURE_PARTING_H

#include "sim/sweep/numbers.h"
#include "sim/world/sim.h"

typedef struct PartingRow {
    const char *name;
    const RunNumber *first, *second; /* NULL: that run has none */
    bool differs;
} PartingRow;

typedef struct Parting {
    RunNumbers first, second;
    ARRAY_OF(PartingRow) rows; /* reports before measures; both in the order of the first run */
} Parting;

/* Two runs that stand at the same time. */
void parting_read(Parting *parting, const Sim *first, const Sim *second);
/* The same in steps, since each takes a while in a large run: *parting is all zero, ending_numbers fills
 * `first` and `second`, and this makes the rows. */
void parting_compare(Parting *parting);
void parting_deinit(Parting *parting);

#endif
