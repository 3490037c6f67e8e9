/* diff.h -- A BranchDiff compares two branches of one run: it lists the named results of both, such as the outage, side
 * by side, and marks those that differ. */
#ifndef ANALYSIS_BRANCH_DIFF_H
#define ANALYSIS_BRANCH_DIFF_H

#include "sim/analysis/sweep/numbers.h"
#include "sim/world/sim.h"

typedef struct BranchDiffRow {
    const char *name;
    const RunNumber *first, *second; /* one result in each branch; NULL if a branch lacks it */
    bool differs;
} BranchDiffRow;

typedef struct BranchDiff {
    RunNumbers first, second;
    /* First the outage, failed operations and discarded writes; then the script's own results; then all others. */
    ARRAY_OF(BranchDiffRow) rows;
} BranchDiff;

/* Compares two simulators that have run to the same time. */
void diff_read(BranchDiff *diff, const Sim *first, const Sim *second);
/* Builds diff->rows from diff->first and diff->second, which the caller has filled with ending_numbers after zeroing
 * *diff. It lets a caller do the work of diff_read in parts, since each takes a while in a large run. */
void diff_compare(BranchDiff *diff);
void diff_deinit(BranchDiff *diff);

#endif
