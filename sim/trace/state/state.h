/* state.h -- A TraceState is the state of the cluster at one moment of a trace. It results from applying (folding) the
 * records up to that moment, and is all that a view may know.
 *
 * A TraceState is made in three ways that must agree: by the simulator from its own data
 * (sim/world/observe/keyframe.c), by decoding a keyframe, and by folding records onto an earlier state. Fields that the
 * trace's level omits (pings, pongs and offsets at level 1) are zero in all three. Tables are indexed by HostId and
 * NodeId, and beliefs are a dense host-by-node matrix. Slot sets are ids in the state's pool `slots`, numbered in the
 * order of the trace's SLOTS_DEFINED records. */
#ifndef TRACE_STATE_H
#define TRACE_STATE_H

#include "sim/base/array.h"
#include "sim/base/bitpool.h"
#include "sim/base/ids.h"
#include "sim/trace/address.h"
#include "sim/trace/state/belief_pool.h"
#include "sim/trace/state/clientmap.h"
#include "sim/trace/state/flights.h"
#include "sim/trace/netrule.h"
#include "sim/trace/observed.h"
#include "sim/trace/state/reports.h"
#include "sim/trace/trace.h"

/* Size limits of the tables, in addition to HOSTS_MAX and NODES_MAX. state_apply and the keyframe reader refuse more. A
 * run never exceeds them, because it ends or refuses a command first. Messages in flight have no limit: a partition of
 * a thousand nodes has millions. */
#define ADDRS_MAX      ((uint32_t)1 << 20)
#define SLOT_SETS_MAX  ((uint32_t)1 << 20)
#define NET_RULES_MAX  ((uint32_t)1 << 16)
#define HANDSHAKES_MAX ADDRS_MAX
#define OPEN_SLOTS_MAX (2u * SLOT_COUNT)

/* The flags of an entry in a node's table of peers (protocol.md §2.2). */
#define FLAG_PRIMARY    1
#define FLAG_REPLICA    2
#define FLAG_PFAIL      4
#define FLAG_FAIL       8
#define FLAG_MYSELF     16
#define FLAG_HANDSHAKE  32
#define FLAG_NOADDR     64
#define FLAG_MEET       128
#define FLAG_MIGRATE_TO 256
#define FLAG_NOFAILOVER 512

typedef enum ProcessStatus {
    PROCESS_ABSENT,
    PROCESS_RUNNING,
    PROCESS_IS_FROZEN,
    PROCESS_DEAD,
    PROCESS_NEVER /* a client machine: no redis-server ever runs on it */
} ProcessStatus;

typedef struct NodeState { /* a node, that is, one identity in the protocol */
    char id[NODE_ID_SIZE];
    HostId host; /* the host that created the node ID, or later started with it */
    NodeOrigin origin;
} NodeState;

typedef struct HandshakeState {
    uint32_t handshake; /* a number that identifies the handshake within the host's process */
    AddrId addr;
    char id[NODE_ID_SIZE]; /* the temporary node ID */
} HandshakeState;

typedef struct OpenSlotState { /* a slot that this process migrates to `peer`, or imports from it */
    uint16_t slot;
    NodeId peer;
    bool importing;
    uint32_t keys; /* the number of keys that this process holds in the slot */
} OpenSlotState;
typedef ARRAY_OF(OpenSlotState) OpenSlotStates;

/* A host, its process, and what that process believes about itself; the contents of its disk are not included. Unless
 * the process is running or frozen, the fields from `state` to `open_slots` are zero (repl_primary is NODE_NONE). A new
 * HostState has node NODE_NONE and slow_permille 1000; a slowdown persists when the process ends. */
typedef struct HostState {
    char name[24];
    char zone[24];
    AddrId addr;
    uint32_t node_timeout_ms; /* 0: a redis-server without cluster mode */
    ProcessStatus status;
    NodeId node; /* identity of the present or last process; NODE_NONE before the first */
    uint32_t slow_permille; /* the slowdown of the host's process, in thousandths; 1000: normal */
    int32_t clock_ms;       /* how far the host's wall clock, and so its node's clock, is ahead */
    uint32_t disk_factor;   /* disk operations take this many times as long; 0: normal */
    bool disk_full;
    SimTime since; /* when status last changed */
    Observed observed;

    ClusterState state; /* cluster_state of CLUSTER INFO */
    uint16_t size;      /* the number of primaries with slots (cluster_size) */
    uint64_t current_epoch, last_vote_epoch;
    uint64_t auth_ms; /* when the replica may request votes, by its own clock; 0: no election */
    uint64_t auth_epoch;
    uint16_t votes, rank;
    bool auth_sent;
    ReplState repl;
    NodeId repl_primary;
    uint64_t repl_offset; /* the replication offset; only at trace level 2 */
    ReportMatrix reports;
    ARRAY_OF(HandshakeState) handshakes; /* sorted by their field `handshake` */
    OpenSlotStates open_slots;           /* sorted by slot, migrating before importing */
    ClientMap client_map;                /* on a client host: its slot map */
} HostState;

struct TraceState {
    Mem *mem;
    uint64_t seq; /* the number of records applied to this state so far */
    SimTime time; /* the time of the last record applied */
    uint64_t title_seq, step_seq, say_seq, predict_seq,
        predicted_seq; /* each is the seq of the latest record of the type in its name; or 0 */
    uint32_t expect_held, expect_failed;
    ARRAY_OF(AddrState) addrs; /* indexed by AddrId; element 0 stands for ADDR_NONE */
    ARRAY_OF(NodeState) nodes;
    ARRAY_OF(HostState) hosts;
    ARRAY_OF(NetRuleState) rules; /* the active network faults, in the order added */
    Flights flights;              /* the messages in flight, in the order sent */
    BitPool *slots;
    BeliefPool belief_pool;
    BeliefCell *beliefs; /* a matrix of host_stride rows (hosts) by node_stride columns (nodes) */
    uint32_t host_stride, node_stride;
    /* the unused rows and columns of the matrix of beliefs are blank, so new hosts and nodes need not clear them */
    bool is_spare_blank;
};

void state_init(TraceState *state, Mem *mem); /* creates the empty state before the first record */
void state_deinit(TraceState *state);
void state_reset(TraceState *state); /* empties the state, but keeps its memory */
void state_copy(TraceState *to, const TraceState *from); /* `to` must be initialised */
/* Compares everything except spare capacity. If the states differ, *why (may be NULL) names the first difference. */
bool state_equal(const TraceState *a, const TraceState *b, Text *why);

/* Applies the record that follows state->seq. For an impossible record, it returns false, sets *err and leaves the
 * state unchanged. Examples are undefined ids, beliefs of a process that does not run, and changes to an unknown peer
 * (docs/reference/trace.md §4). */
[[nodiscard]] bool state_apply(TraceState *state, const TraceRecord *record, Error *err);

/* The following functions build a state, for state_apply and for the simulator's keyframes. Tables grow as needed, so a
 * returned row is valid only until the next such call. To reset a belief, assign belief_blank(). */
/* Grows the matrix of beliefs to this many hosts and nodes in one step, and keeps its contents. */
void state_cover(TraceState *state, uint32_t host_count, uint32_t node_count);
HostState *state_need_host(TraceState *state, HostId host);
NodeState *state_need_node(TraceState *state, NodeId node);
AddrState *state_need_addr(TraceState *state, AddrId addr);
/* Returns what `host` believes about `node`, as an unshared, writable entry. state_set_belief needs less memory. */
Belief *state_need_belief(TraceState *state, HostId host, NodeId node);
/* Sets what `host` believes about `node`. Both must exist, and `belief` must not point into the state. */
void state_set_belief(TraceState *state, HostId host, NodeId node, const Belief *belief);
void state_blank_beliefs(TraceState *state, HostId host);

/* Returns whether the host is a redis-server with cluster mode enabled. */
static inline bool state_in_cluster(const HostState *host)
{
    return host->node_timeout_ms > 0;
}

/* Returns whether the host has a running (not frozen) process in cluster mode. */
static inline bool state_runs_node(const HostState *host)
{
    return host->status == PROCESS_RUNNING && state_in_cluster(host);
}

static inline const BeliefCell *state_belief_cells(const TraceState *state, HostId host)
{
    return state->beliefs + (size_t)host * state->node_stride;
}

/* Returns what the process of `host` believes about `node`. The pointer is valid until the state changes. */
static inline const Belief *state_belief(const TraceState *state, HostId host, NodeId node)
{
    return belief_pool_entry(&state->belief_pool, state_belief_cells(state, host)[node]);
}

/* Returns what the process of a host believes of its own node, or a blank Belief if the host has no node. */
static inline const Belief *state_own_entry(const TraceState *state, HostId host)
{
    static const Belief none = {.primary = NODE_NONE};
    NodeId node = state->hosts.items[host].node;
    return node < state->nodes.count ? state_belief(state, host, node) : &none;
}

/* Returns the host of a node, or HOST_NONE if there is no such node. */
static inline HostId state_host_of(const TraceState *state, NodeId node)
{
    return node < state->nodes.count ? state->nodes.items[node].host : HOST_NONE;
}

/* Returns whether a packet can go from a to b: no rule cuts the path, and no firewall closes the port that they need.
 * That is the client port if one of them is a client, otherwise the cluster bus. */
bool state_reachable(const TraceState *state, HostId a, HostId b);

static inline bool state_reachable_both_ways(const TraceState *state, HostId a, HostId b)
{
    return state_reachable(state, a, b) && state_reachable(state, b, a);
}

#endif
