/* diff.h -- two futures of one past, side by side: the numbers of each, and which of them differ. */
#ifndef ANALYSIS_BRANCH_DIFF_H
#define ANALYSIS_BRANCH_DIFF_H

#include "sim/analysis/sweep/numbers.h"
#include "sim/world/sim.h"

typedef struct BranchDiffRow {
    const char *name;
    const RunNumber *first, *second; /* NULL: that run has none */
    bool differs;
} BranchDiffRow;

typedef struct BranchDiff {
    RunNumbers first, second;
    ARRAY_OF(BranchDiffRow) rows; /* reports before measures; both in the order of the first run */
} BranchDiff;

/* Two runs that stand at the same time. */
void diff_read(BranchDiff *parting, const Sim *first, const Sim *second);
/* The same in steps, since each takes a while in a large run: *parting is all zero, ending_numbers fills
 * `first` and `second`, and this makes the rows. */
void diff_compare(BranchDiff *parting);
void diff_deinit(BranchDiff *parting);

#endif
