/* losses.h -- This module finds the acknowledged writes that a run has lost so far. It gives a Ledger the values that
 * the simulator's nodes hold now, and covers both workloads and real clients. */
#ifndef ANALYSIS_BRANCH_LOSSES_H
#define ANALYSIS_BRANCH_LOSSES_H

#include "sim/analysis/check/ledger.h"
#include "sim/world/audit/audit.h"

#define LOSSES_MARGIN (50 * SIM_MS) /* the margin for ledger_create if no network path is slow */

/* Reads the whole run into the ledger, and judges it by the values that the owners of the slots hold now. The bit set
 * `hosts` selects one of several clusters (NULL: all hosts). ledger_limit may be called first. */
void losses_judge(Ledger *ledger, const Sim *sim, const uint64_t *hosts);
/* Sets *lost to the number of lost writes. Returns false if they cannot be counted: no client has written, or a client
 * has a weight, so that one request stands for many. */
bool losses_count(const Sim *sim, uint64_t *lost);

/* The acknowledged writes of real clients that are lost or undecided, with the step at which each lost one was lost. */
typedef struct RealLosses {
    AuditLosses writes;
    ARRAY_OF(LostWrite) steps; /* several writes can share a step */
    /* By write: its index in `steps`; only for AUDIT_LOST and AUDIT_OBSOLETE. */
    ARRAY_OF(uint32_t) step_of;
} RealLosses;

/* Fills *losses, which must be zero-initialized. The result is valid until the simulator advances. */
void losses_judge_real(RealLosses *losses, const Sim *sim, const uint64_t *hosts, SimSpan margin);
void losses_deinit_real(RealLosses *losses);
/* Returns the step at which a write was lost, or NULL while the write is undecided. */
const LostWrite *losses_step(const RealLosses *losses, uint32_t write);
/* Returns whether scenarios count the write as lost. As with workloads, that includes a write whose key no node
 * serves. */
bool losses_is_missing(const AuditLoss *write);

#endif
