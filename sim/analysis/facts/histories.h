/* histories.h -- This module remembers what the diagnosis needs from the past of each host, and a TraceState lacks. */
#ifndef ANALYSIS_FACTS_HISTORIES_H
#define ANALYSIS_FACTS_HISTORIES_H

#include "sim/trace/state/state.h"

/* The past of a host's present or last process. Here and in HostHistory, a time of 0 means never. */
typedef struct ProcessHistory {
    SimTime started_at;
    bool ended_badly; /* the process has exited with an error, or refused to start */
    bool is_linked;   /* its replication link is up */
    NodeId primary;
    SimTime unlinked_at;       /* when its replication link broke */
    int32_t unlinked_clock_ms; /* the offset of the host's clock at that time */
    SimTime gave_up_at;        /* when its last attempt to connect to its primary failed */
    SimTime readdressed_at;    /* when it learned a new address of its primary, unused so far */
    uint32_t unique_keys;      /* its keys, if its primary has restarted empty; else 0 */
    OpenSlotStates marks;      /* its open slots, which remain here after an exit */
} ProcessHistory;

typedef struct HostHistory {
    SimTime cut_at;                 /* when the last network fault that involves the host began */
    SimTime failed_at;              /* when a node last marked the host FAIL from failure reports */
    SimTime clock_set_at;           /* when the host's clock last jumped */
    int32_t clock_ms, old_clock_ms; /* the offset of its clock, now and before that jump */
    AddrId addr, old_addr;          /* its address, now and before its last move */
    ProcessHistory process;
} HostHistory;

typedef struct Histories {
    ARRAY_OF(HostHistory) hosts; /* by HostId */
    /* This layer cannot decode the commands of a trace. The diagnosis keeps its reader for them here; else NULL. */
    struct CommandReader *commands;
    void (*destroy_commands)(struct CommandReader *commands);
} Histories;

/* Reads the next record; PEER_ADDED may be skipped. `names` is any state that has the record's hosts and nodes. */
void histories_take(Histories *histories, const TraceState *names, const TraceRecord *record);
void histories_deinit(Histories *histories);

#endif
