/* losses.h -- This module finds the acknowledged writes that a run has lost so far. It gives a Ledger the values that
 * the simulator's nodes hold now, and covers both workloads and real clients. */
#ifndef ANALYSIS_BRANCH_LOSSES_H
#define ANALYSIS_BRANCH_LOSSES_H

#include "sim/analysis/check/ledger.h"
#include "sim/world/audit/audit.h"

/* The time after its acknowledgement by which a write has reached every connected replica, if no network path is
 * slow. */
#define LOSSES_MARGIN (50 * SIM_MS)

/* Finds the run's lost writes, by comparing its acknowledged writes with the values that the slots' owners hold now,
 * and leaves them in `ledger` (ledger_limit applies). `hosts` selects one of several clusters (NULL: all hosts). */
void losses_judge(Ledger *ledger, const Sim *sim, const uint64_t *hosts);
/* Sets *lost to the number of lost writes. Returns false if they cannot be counted: no client has written, or a client
 * simulates only a sample of its requests. */
bool losses_count(const Sim *sim, uint64_t *lost);

/* The acknowledged writes of real clients that are lost or may yet be lost, and when and why each lost one was lost. */
typedef struct RealLosses {
    AuditLosses writes;
    ARRAY_OF(LostWrite) steps; /* when and why writes were lost; writes can share an entry */
    /* For each entry of `writes` that is lost: the index of the entry in `steps` that says when and why. */
    ARRAY_OF(uint32_t) step_of;
} RealLosses;

/* Fills the zeroed *losses with the writes that real clients have lost. It is valid until the simulator advances. */
void losses_judge_real(RealLosses *losses, const Sim *sim, const uint64_t *hosts, SimSpan margin);
void losses_deinit_real(RealLosses *losses);
/* Returns when and why the write with this index was lost, or NULL if it may still survive. */
const LostWrite *losses_step(const RealLosses *losses, uint32_t write);
/* Returns whether scenarios count a real client's write as lost: gone but not obsolete, or its key is unserved. */
bool losses_is_missing(const AuditLoss *write);

#endif
