/* details.h -- the part of the truth that a TraceState does not hold, for the diagnosis. Nothing
 * here changes the run. */
#ifndef WORLD_DETAILS_H
#define WORLD_DETAILS_H

#include "sim/cluster/effect.h"
#include "sim/repl/repl.h"
#include "sim/server/condition.h"
#include "sim/world/sim.h"

typedef struct HostDetails {
    NodeConfig config; /* of its process, or of the next one */
    Rules rules;
    AddrState announced;
    bool is_starting; /* it boots, or loads its data */
    SimSpan starts_in;
    bool has_no_power;
    bool ended_badly; /* its process has exited with an error, or refused to start */

    /* Of a process: */
    ServerCondition server;
    SimSpan busy_for;         /* until the command that it executes is done */
    NodeFacts replication;    /* only the fields about the link to its primary */
    AddrId primary_addr;      /* where it connects for replication; ADDR_NONE: not known */
    NodeMs minority_ms;       /* when it last missed the majority; 0: never */
    uint32_t keys;            /* in all databases */
    ReplPoint point;          /* how far its data has followed a replication stream */
    ReplPoint previous_point; /* the same for the stream before its promotion or restart */
    /* Its keys, if its primary has restarted empty since it last synchronized. */
    uint32_t unique_keys;
} HostDetails;

/* What decides when a node suspects another one, and when it clears FAIL (protocol.md §5). By the
 * clock of the observer; 0: none. */
typedef struct PeerTimes {
    NodeMs ping_ms, pong_ms, data_ms, fail_ms;
} PeerTimes;

bool sim_has_slot(const Sim *sim, SlotsId slots, uint16_t slot);
/* sim_truth without failure reports, messages under way and slot sets: its SlotsIds refer to
 * sim_slot_sets. */
void sim_truth_in_brief(const Sim *sim, TraceState *state);
const BitPool *sim_slot_sets(const Sim *sim);
void sim_host_details(const Sim *sim, HostDetails *details); /* one for each host */
/* Appends the marks that a replica has copied from its primary (protocol.md §13.5), unsorted and
 * without their keys. `marks` is on the plain heap. */
void sim_copied_marks(const Sim *sim, HostId replica, OpenSlotStates *marks);
PeerTimes sim_peer_times(const Sim *sim, HostId observer, NodeId node);

#endif
