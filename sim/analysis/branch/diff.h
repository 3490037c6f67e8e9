/* diff.h -- A BranchDiff compares two branches of one run: it lists the numbers of both side by side, and marks those
 * that differ. */
#ifndef ANALYSIS_BRANCH_DIFF_H
#define ANALYSIS_BRANCH_DIFF_H

#include "sim/analysis/sweep/numbers.h"
#include "sim/world/sim.h"

typedef struct BranchDiffRow {
    const char *name;
    const RunNumber *first, *second; /* NULL if that branch lacks the number */
    bool differs;
} BranchDiffRow;

typedef struct BranchDiff {
    RunNumbers first, second;
    ARRAY_OF(BranchDiffRow) rows; /* reports before measures; both in the order of the first run */
} BranchDiff;

/* Compares two simulators that have run to the same time. */
void diff_read(BranchDiff *diff, const Sim *first, const Sim *second);
/* Builds the rows from `first` and `second`, which the caller has filled with ending_numbers in a zero-initialized
 * BranchDiff. This splits diff_read into steps, since each takes a while in a large run. */
void diff_compare(BranchDiff *diff);
void diff_deinit(BranchDiff *diff);

#endif
