/* losses.h -- which acknowledged writes a run has lost so far. */
#ifndef ANALYSIS_BRANCH_LOSSES_H
#define ANALYSIS_BRANCH_LOSSES_H

#include "sim/analysis/check/ledger.h"
#include "sim/world/sim.h"

#define LOSSES_MARGIN (50 * SIM_MS) /* of ledger_create, where no path is slow */

/* Reads the whole run and judges by what the owners of the slots hold now; `hosts` has those of one cluster of
 * several, a bit each (NULL: all). The ledger may be limited to some clients before. */
void losses_judge(Ledger *ledger, const Sim *sim, const uint64_t *hosts);
/* How many there are; false: no client of this run writes, or one request of a client stands for many. */
bool losses_count(const Sim *sim, uint64_t *lost);

#endif
