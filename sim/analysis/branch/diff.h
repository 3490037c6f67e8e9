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
/* Builds diff->rows, which compare the results of two branches side by side. The caller must zero *diff and fill
 * diff->first and diff->second with ending_numbers. Unlike diff_read, this lets it pause between those slow steps. */
void diff_compare(BranchDiff *diff);
void diff_deinit(BranchDiff *diff);

#endif
