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
    /* The slots that the election's winner claimed although a voter knew an owner with a higher epoch. */
    uint64_t stale_slots[SLOT_WORDS];
} WonElection;

/* A primary's last atomic slot migration, if the primary was its source and it has completed. */
typedef struct LastExport {
    uint64_t seq; /* the record in which the migration ended; 0 if there is none */
    SlotsId slots;
    uint64_t returned[SLOT_WORDS]; /* slots that were migrated away, but have keys here again */
} LastExport;

typedef struct DefectHost {
    NodeId node, primary, former_primary;
    NodeId changed_peer; /* the peer whose slots have changed most recently in the host's table */
    uint64_t epoch;      /* the host's own config epoch */
    SlotsId slots, former_slots;
    TraceSLOTS_MOVED claim; /* the last slot claim that the host has accepted */
    SimTime claim_time;
    uint64_t claim_seq;   /* the record in which the host last accepted a slot claim, or 0 */
    uint64_t release_seq; /* the record in which the last claim took the host's slots, or 0 */
    uint64_t election_seq, promotion_seq, full_sync_seq, exit_seq;
    WonElection won;       /* the last election that the host has won */
    bool is_bumped_by_fix; /* the running `--cluster fix` has sent the host CLUSTER BUMPEPOCH */
    uint64_t inherited[SLOT_WORDS]; /* slots taken over from a primary with an outdated claim */
    /* Slots that the host won in a failover, but that another node then imported from the replaced primary. */
    uint64_t overtaken[SLOT_WORDS];
    bool has_dropped_keys; /* the host has deleted keys of lost slots since it last synchronized */
    NodeId dropped_for;    /* the node whose slot claim made the host delete keys */
    bool awaits_sync;      /* the host has changed its role, and has not synchronized since */
    SimTime manual_time;   /* when the host last got CLUSTER FAILOVER without an option, or 0 */
    uint64_t election_offset;
    uint64_t role_seq; /* the record in which the host last started or changed its role */
    bool is_replica;
    uint64_t owners[BITSET_WORDS(NODES_MAX)]; /* the peers that have slots in the host's table */
    LastExport exported;
} DefectHost;

typedef struct DefectScan {
    const Trace *trace;
    TraceState last; /* the final state, for looking up hosts, nodes and slot sets */
    DefectHost *hosts;
    uint64_t fix; /* the record that began the running `redis-cli --cluster fix`, or 0 */
    DefectEvents events;
    /* The records in which a node marked a peer as a replica, for as long as it still lists slots for that peer. */
    ARRAY_OF(TraceRecord) demotions;
} DefectScan;

TraceState defect_state_at(const DefectScan *scan, uint64_t seq); /* the caller frees it */
/* Adds an occurrence of a defect. Returns its description, begun with the host's name, for the caller to complete. */
Text *defect_add_event(DefectScan *scan, DefectKind defect, const TraceRecord *record,
                       uint32_t slot);
/* These three detect defects in slot claims when a host's own slots change, it drops keys, or it finishes an import. */
void defect_take_own_slots(DefectScan *scan, const TraceRecord *record);
void defect_check_dropped_keys(DefectScan *scan, const TraceRecord *record);
void defect_take_import(DefectScan *scan, const TraceRecord *record);

/* These five detect defects in roles, in this order: when a host's role changes, when its own flags change, when a
 * peer's primary or slots change in its table, and at the end of the trace. */
void defect_check_stale_role(DefectScan *scan, const TraceRecord *record);
void defect_take_own_flags(DefectScan *scan, const TraceRecord *record);
void defect_take_peer_primary(DefectScan *scan, const TraceRecord *record);
void defect_take_peer_slots(DefectScan *scan, const TraceRecord *record);
void defect_finish_demotions(DefectScan *scan);

static inline HostId claimant_of(const DefectScan *scan, HostId host)
{
    return scan->last.nodes.items[scan->hosts[host].claim.peer].host;
}

static inline const char *name_of(const DefectScan *scan, HostId host)
{
    return scan->last.hosts.items[host].name;
}

#endif
