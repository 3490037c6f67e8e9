/* defect_scan.h -- A DefectScan is what defect_events_find (defects.h) remembers during its pass over a trace. It is
 * shared by the files that detect the single defects. */
#ifndef DIAGNOSIS_DEFECT_SCAN_H
#define DIAGNOSIS_DEFECT_SCAN_H

#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/trace/record.h"

typedef struct WonElection {
    uint64_t first_seq, last_seq, epoch;
    NodeId replaced;
    bool is_examined;
    /* Slots claimed although a voter knew an owner with a higher epoch. */
    uint64_t stale_slots[SLOT_WORDS];
} WonElection;

/* The last atomic migration of a primary, if that has moved slots away. */
typedef struct LastExport {
    uint64_t seq; /* the record of its end; 0 if there is none */
    SlotsId slots;
    uint64_t returned[SLOT_WORDS]; /* exported slots in which the primary has keys again */
} LastExport;

typedef struct DefectHost {
    NodeId node, primary, former_primary;
    NodeId changed_peer; /* the other node whose slots have changed last in its table */
    uint64_t epoch;      /* its own config epoch */
    SlotsId slots, former_slots;
    TraceSLOTS_MOVED claim; /* the last claim that the host has accepted */
    SimTime claim_time;
    uint64_t claim_seq;   /* this and the other record numbers are 0 if there is none */
    uint64_t release_seq; /* the record in which that claim changed the host's own slots */
    uint64_t election_seq, promotion_seq, full_sync_seq, exit_seq;
    WonElection won;                /* the last election that it has won */
    bool is_bumped_by_fix;          /* the running `fix` has sent it BUMPEPOCH */
    uint64_t inherited[SLOT_WORDS]; /* own slots from an outdated claim of its former primary */
    uint64_t overtaken[SLOT_WORDS]; /* own slots that another node has imported from that primary */
    bool has_dropped_keys; /* it has deleted keys of lost slots since its last synchronization */
    NodeId dropped_for;    /* the node whose claim caused that deletion */
    bool awaits_sync;      /* it has changed its role, and has not synchronized since */
    SimTime manual_time;   /* when it last got CLUSTER FAILOVER without FORCE or TAKEOVER, or 0 */
    uint64_t election_offset;
    uint64_t role_seq; /* the record of its start, or of its last change of role */
    bool is_replica;
    uint64_t owners[BITSET_WORDS(NODES_MAX)]; /* the other nodes with slots in its table */
    LastExport exported;
} DefectHost;

typedef struct DefectScan {
    const Trace *trace;
    TraceState last; /* the final state, which defines all hosts, nodes and slot sets */
    DefectHost *hosts;
    uint64_t fix; /* the record that began the running `fix` operation, or 0 */
    DefectEvents events;
    /* PEER_PRIMARY records of replicas that are still listed with slots. */
    ARRAY_OF(TraceRecord) demotions;
} DefectScan;

/* Adds an event and returns its text, which begins with the name of the record's host. The caller completes it. */
Text *defect_add_event(DefectScan *scan, DefectKind defect, const TraceRecord *record,
                       uint32_t slot);
/* These handle, in order: a PEER_SLOTS about the host itself, a DATA_DROPPED, and the end of an atomic import. */
void defect_take_own_slots(DefectScan *scan, const TraceRecord *record);
void defect_check_dropped_keys(DefectScan *scan, const TraceRecord *record);
void defect_take_import(DefectScan *scan, const TraceRecord *record);

/* These handle, in order: a ROLE_CHANGED, the host's own PEER_FLAGS, a PEER_PRIMARY and a PEER_SLOTS about another
 * node, and the end of the pass. */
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
