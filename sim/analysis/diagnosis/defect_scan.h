/* defect_scan.h -- the inside of defects.h: what a pass over a trace remembers.
 *
 *   defects.c        the pass, and the defects that follow a failover
 *   defect_claims.c  those in which a claim takes slots from their owner */
#ifndef DIAGNOSIS_DEFECT_SCAN_H
#define DIAGNOSIS_DEFECT_SCAN_H

#include "sim/analysis/diagnosis/defects.h"
#include "sim/analysis/diagnosis/findings.h"
#include "sim/trace/record.h"

typedef struct WonElection {
    uint64_t first_seq, last_seq, epoch;
    NodeId replaced;
    bool is_examined;
    uint64_t
        stale_slots[SLOT_WORDS]; /* claimed, although a voter knew an owner with a higher epoch */
} WonElection;

typedef struct DefectHost {
    NodeId node, primary, former_primary;
    NodeId changed_peer; /* the other node whose slots have changed last in its table */
    uint64_t epoch;      /* its own config epoch */
    SlotsId slots, former_slots;
    TraceSLOTS_MOVED claim; /* the last that it has accepted */
    SimTime claim_time;
    uint64_t claim_seq;   /* this and the other record numbers are 0 if there is none */
    uint64_t release_seq; /* the change of its own slots by that claim */
    uint64_t election_seq, promotion_seq, full_sync_seq;
    WonElection won;                /* its last one */
    bool is_bumped_by_fix;          /* the running `fix` has sent it BUMPEPOCH */
    uint64_t inherited[SLOT_WORDS]; /* own slots from an outdated claim of its former primary */
    bool has_dropped_keys;          /* since its last synchronization, ... */
    NodeId dropped_for;             /* ... for a claim of this node */
    bool awaits_sync;               /* with a new primary */
    SimTime manual_time; /* of its last CLUSTER FAILOVER without FORCE or TAKEOVER; 0: none */
    uint64_t election_offset;
} DefectHost;

typedef struct DefectScan {
    const Trace *trace;
    TraceState last; /* for the hosts, nodes and slot sets of all records */
    DefectHost *hosts;
    uint64_t fix; /* the running operation of that name; 0: none */
    DefectEvents events;
} DefectScan;

/* Returns its text, which begins with the name of the record's host. */
Text *defect_add_event(DefectScan *scan, DefectKind defect, const TraceRecord *record,
                       uint32_t slot);
/* For PEER_SLOTS about the host itself, and for DATA_DROPPED. */
void defect_take_own_slots(DefectScan *scan, const TraceRecord *record);
void defect_check_dropped_keys(DefectScan *scan, const TraceRecord *record);

static inline HostId claimant_of(const DefectScan *scan, HostId host)
{
    return scan->last.nodes.items[scan->hosts[host].claim.peer].host;
}

static inline const char *name_of(const DefectScan *scan, HostId host)
{
    return scan->last.hosts.items[host].name;
}

#endif
