/* defect_scan.h -- the inside of defects.h: what a pass over a trace remembers.
 *
 *   defects.c        the pass, and the defects that follow a failover
 *   defect_claims.c  those in which a claim takes slots from their owner
 *   defect_roles.c   those that leave a wrong role in a table */
#ifndef DIAGNOSIS_DEFECT_SCAN_H
#define DIAGNOSIS_DEFECT_SCAN_H

#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/trace/record.h"

typedef struct WonElection {
    uint64_t first_seq, last_seq, epoch;
    NodeId replaced;
    bool is_examined;
    uint64_t
        stale_slots[SLOT_WORDS]; /* claimed, although a voter knew an owner with a higher epoch */
} WonElection;

/* The last atomic migration of a primary, if that has moved slots away. */
typedef struct LastExport {
    uint64_t seq; /* of its end; 0: none */
    SlotsId slots;
    uint64_t returned[SLOT_WORDS]; /* those in which it has keys again */
} LastExport;

typedef struct DefectHost {
    NodeId node, primary, former_primary;
    NodeId changed_peer; /* the other node whose slots have changed last in its table */
    uint64_t epoch;      /* its own config epoch */
    SlotsId slots, former_slots;
    TraceSLOTS_MOVED claim; /* the last that it has accepted */
    SimTime claim_time;
    uint64_t claim_seq;   /* this and the other record numbers are 0 if there is none */
    uint64_t release_seq; /* the change of its own slots by that claim */
    uint64_t election_seq, promotion_seq, full_sync_seq, exit_seq;
    WonElection won;                /* its last one */
    bool is_bumped_by_fix;          /* the running `fix` has sent it BUMPEPOCH */
    uint64_t inherited[SLOT_WORDS]; /* own slots from an outdated claim of its former primary */
    uint64_t overtaken[SLOT_WORDS]; /* own slots that another node has imported from that primary */
    bool has_dropped_keys;          /* since its last synchronization, ... */
    NodeId dropped_for;             /* ... for a claim of this node */
    bool awaits_sync;               /* with a new primary */
    SimTime manual_time; /* of its last CLUSTER FAILOVER without FORCE or TAKEOVER; 0: none */
    uint64_t election_offset;
    uint64_t role_seq; /* its start, or its last change of role */
    bool is_replica;
    uint64_t owners[BITSET_WORDS(NODES_MAX)]; /* the other nodes with slots in its table */
    LastExport exported;
} DefectHost;

typedef struct DefectScan {
    const Trace *trace;
    TraceState last; /* for the hosts, nodes and slot sets of all records */
    DefectHost *hosts;
    uint64_t fix; /* the running operation of that name; 0: none */
    DefectEvents events;
    ARRAY_OF(TraceRecord) demotions; /* PEER_PRIMARY, of replicas that still have slots there */
} DefectScan;

/* Returns its text, which begins with the name of the record's host. */
Text *defect_add_event(DefectScan *scan, DefectKind defect, const TraceRecord *record,
                       uint32_t slot);
/* For PEER_SLOTS about the host itself, for DATA_DROPPED, and for the end of an atomic import. */
void defect_take_own_slots(DefectScan *scan, const TraceRecord *record);
void defect_check_dropped_keys(DefectScan *scan, const TraceRecord *record);
void defect_take_import(DefectScan *scan, const TraceRecord *record);

/* defect_roles.c: for ROLE_CHANGED, the host's own PEER_FLAGS, records about other nodes, and the end of the pass. */
void defect_check_stale_role(DefectScan *scan, const TraceRecord *record);
void defect_take_own_flags(DefectScan *scan, const TraceRecord *record);
void defect_take_peer_primary(DefectScan *scan, const TraceRecord *record);
void defect_take_peer_slots(DefectScan *scan, const TraceRecord *record);
void defect_finish_demotions(DefectScan *scan);

static inline HostId host_of_node(const DefectScan *scan, NodeId node)
{
    return node < scan->last.nodes.count ? scan->last.nodes.items[node].host : HOST_NONE;
}

static inline HostId claimant_of(const DefectScan *scan, HostId host)
{
    return scan->last.nodes.items[scan->hosts[host].claim.peer].host;
}

static inline const char *name_of(const DefectScan *scan, HostId host)
{
    return scan->last.hosts.items[host].name;
}

#endif
