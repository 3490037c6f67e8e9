/* losses.h -- which acknowledged writes a run has lost so far. */
#ifndef ANALYSIS_BRANCH_LOSSES_H
#define ANALYSIS_BRANCH_LOSSES_H

#include "sim/analysis/check/ledger.h"
#include "sim/world/audit/audit.h"

#define LOSSES_MARGIN (50 * SIM_MS) /* of ledger_create, where no path is slow */

/* Reads the whole run and judges by what the owners of the slots hold now; `hosts` has those of one cluster of
 * several, a bit each (NULL: all). The ledger may be limited to some clients before. */
void losses_judge(Ledger *ledger, const Sim *sim, const uint64_t *hosts);
/* How many there are; false: no client of this run writes, or one request of a client stands for many. */
bool losses_count(const Sim *sim, uint64_t *lost);

/* The acknowledged writes of real clients that are not safe, with the step at which each was lost. */
typedef struct RealLosses {
    AuditLosses writes;
    ARRAY_OF(LostWrite) steps;  /* many writes share one */
    ARRAY_OF(uint32_t) step_of; /* by write; only for AUDIT_LOST and AUDIT_OBSOLETE */
} RealLosses;

/* `losses` starts all zero, and is valid until the run goes on. */
void losses_judge_real(RealLosses *losses, const Sim *sim, const uint64_t *hosts, SimSpan margin);
void losses_deinit_real(RealLosses *losses);
/* NULL while the loss is undecided. */
const LostWrite *losses_step(const RealLosses *losses, uint32_t write);
/* Does it count as lost for scenarios? As for workloads, so does a write whose key no node serves. */
bool losses_is_missing(const AuditLoss *write);

#endif
