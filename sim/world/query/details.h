/* details.h -- These functions give the diagnosis the parts of the simulator's state that a TraceState does not hold.
 * Nothing here changes the run. */
#ifndef WORLD_DETAILS_H
#define WORLD_DETAILS_H

#include "sim/cluster/effect.h"
#include "sim/repl/repl.h"
#include "sim/server/condition.h"
#include "sim/world/sim.h"

typedef struct HostDetails {
    NodeConfig config; /* the settings of the running process, or else of the next one */
    Rules rules;
    AddrState announced;
    bool is_starting; /* the host is booting, or loading its data */
    SimSpan starts_in;
    bool has_no_power;
    bool ended_badly; /* its process has exited with an error, or refused to start */
    /* The RDB version of the data file that has caused that exit; or 0. */
    uint8_t unreadable_rdb;

    /* The fields below are set only if the host has a process. */
    ServerCondition server;
    SimSpan busy_for;         /* the time until the present command is finished */
    NodeFacts replication;    /* only the fields about a replica's link to its primary are set */
    AddrId primary_addr;      /* the address of a replica's primary; ADDR_NONE if unknown */
    NodeMs minority_ms;       /* when the node last found itself in a minority; 0 if never */
    uint32_t keys;            /* the number of keys in all databases */
    ReplPoint point;          /* the replication ID and offset of the node's data */
    ReplPoint previous_point; /* the ID and offset before the node's promotion or restart */
    /* The number of keys of a replica whose primary has restarted empty since they last synchronized; otherwise 0. */
    uint32_t unique_keys;
} HostDetails;

/* The times that decide when a node suspects another one, and when it clears FAIL (protocol.md §5). They are by the
 * observer's clock, and 0 if unset. */
typedef struct PeerTimes {
    NodeMs ping_ms, pong_ms, data_ms, fail_ms;
} PeerTimes;

bool sim_has_slot(const Sim *sim, SlotsId slots, uint16_t slot);
/* Fills *state with the present state of hosts and node tables, without failure reports, messages in transit and slot
 * sets. Its SlotsIds must be looked up in sim_slot_sets. */
void sim_truth_in_brief(const Sim *sim, TraceState *state);
const BitPool *sim_slot_sets(const Sim *sim);
/* Returns true if the process of this host is about to start. */
bool sim_host_is_booting(const Sim *sim, HostId host);
uint8_t sim_host_unreadable_rdb(const Sim *sim, HostId host); /* see HostDetails */
void sim_host_details(const Sim *sim, HostDetails *details);  /* fills one element for each host */
/* Appends the MIGRATING and IMPORTING states that a replica has copied from its primary (protocol.md §13.5), unsorted
 * and without their key counts. `marks` is allocated outside the simulator's Mem. */
void sim_copied_marks(const Sim *sim, HostId replica, OpenSlotStates *marks);
PeerTimes sim_peer_times(const Sim *sim, HostId observer, NodeId node);
/* Appends each degraded link between zones to state->rules; in zone_links.c. */
void sim_add_zone_links(const Sim *sim, TraceState *state);

#endif
