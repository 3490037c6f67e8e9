/* state.h -- everything a view may know at one moment: the fold of the records up to there.
 *
 * A TraceState is made by three means that must agree: by the simulator from its own truth
 * (sim/world/observe/keyframe.c), by decoding a keyframe, and by folding records onto an earlier state.
 * What the trace's level leaves out (pings, pongs, offsets at level 1) is zero in all three. Rows
 * are by HostId and NodeId; beliefs are a dense matrix host x node. Slot sets are ids into `slots`,
 * a pool owned by the state (ids are those of the trace's SLOTS_DEFINED records, in order). */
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

/* Bounds of the tables beside HOSTS_MAX and NODES_MAX; the fold and the keyframe reader refuse
 * more. A run never comes to them: it ends, or refuses a command, before. Messages under way have
 * no bound: a thousand nodes that lose each other have millions. */
#define ADDRS_MAX      ((uint32_t)1 << 20)
#define SLOT_SETS_MAX  ((uint32_t)1 << 20)
#define NET_RULES_MAX  ((uint32_t)1 << 16)
#define HANDSHAKES_MAX ADDRS_MAX
#define OPEN_SLOTS_MAX (2u * SLOT_COUNT)

/* Flags of a node record, protocol.md §2.2. */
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

typedef enum NodeOrigin {
    NODE_STARTED_HERE, /* its host drew the ID, or read it as that of `myself` */
    NODE_ABSENT,       /* only a nodes.conf of its host names it; no process has had the ID */
    NODE_ADOPTED       /* it was absent, until its present host started with the ID */
} NodeOrigin;

typedef struct NodeState { /* an identity */
    char id[NODE_ID_SIZE];
    HostId host;    /* where it was born */
    uint8_t origin; /* NodeOrigin */
} NodeState;

typedef struct HandshakeState {
    uint32_t handshake; /* number, unique within the host's process */
    AddrId addr;
    char id[NODE_ID_SIZE]; /* the temporary one */
} HandshakeState;

typedef struct OpenSlotState { /* a slot that this process migrates to `peer`, or imports from it */
    uint16_t slot;
    NodeId peer;
    bool importing;
    uint32_t keys; /* that this process holds in it */
} OpenSlotState;
typedef ARRAY_OF(OpenSlotState) OpenSlotStates;

/* A host, its process and what that process believes of itself. All but the first group is zero
 * (and repl_primary NODE_NONE) unless status is RUNNING or FROZEN: a dead process believes nothing;
 * its disk is its own affair. A new row (state_need_host) has node NODE_NONE and slow_permille
 * 1000; HOST_ADDED sets `since`; slow_permille outlives the process. */
typedef struct HostState {
    char name[24];
    char zone[24];
    AddrId addr;
    uint32_t node_timeout_ms; /* 0: a redis-server without cluster mode */
    ProcessStatus status;
    NodeId node; /* identity of the present or last process; NODE_NONE before the first */
    uint32_t slow_permille; /* 1000: normal */
    int32_t clock_ms;       /* so far ahead is its clock, which the node clock follows */
    uint32_t disk_factor;   /* the disk takes so many times as long; 0: normal */
    bool disk_full;
    SimTime since; /* when status last changed */
    Observed observed;

    ClusterState state; /* cluster_state */
    uint16_t size;      /* primaries with slots */
    uint64_t current_epoch, last_vote_epoch;
    uint64_t auth_ms; /* election: when it may ask (node clock), 0 = never */
    uint64_t auth_epoch;
    uint16_t votes, rank;
    bool auth_sent;
    ReplState repl;
    NodeId repl_primary;
    uint64_t repl_offset; /* level 2 */
    ReportMatrix reports;
    ARRAY_OF(HandshakeState) handshakes; /* sorted by number */
    OpenSlotStates open_slots;           /* sorted by slot, migrating before importing */
    ClientMap client_map;                /* of a client: where it sends what */
} HostState;

struct TraceState {
    Mem *mem;
    uint64_t seq; /* records folded so far */
    SimTime time; /* of the last one */
    uint64_t title_seq, step_seq, say_seq, predict_seq,
        predicted_seq; /* last record of each, 0 none */
    uint32_t expect_held, expect_failed;
    ARRAY_OF(AddrState) addrs; /* [0] is ADDR_NONE */
    ARRAY_OF(NodeState) nodes;
    ARRAY_OF(HostState) hosts;
    ARRAY_OF(NetRuleState) rules; /* in the order added */
    Flights flights;              /* the messages under way, in the order sent */
    BitPool *slots;
    BeliefPool belief_pool;
    BeliefCell *beliefs; /* host_stride rows of node_stride */
    uint32_t host_stride, node_stride;
    bool is_spare_blank; /* the cells beyond the hosts and nodes have never been used */
};

void state_init(TraceState *state, Mem *mem); /* empty, at seq 0 */
void state_deinit(TraceState *state);
void state_reset(TraceState *state); /* empty again, at seq 0; keeps its memory */
void state_copy(TraceState *to, const TraceState *from); /* `to` is initialised */
/* Equal in everything but spare capacity; when not, *why (may be NULL) names the first difference.
 */
bool state_equal(const TraceState *a, const TraceState *b, Text *why);

/* Folds one record, the one after state->seq. A record that cannot follow (docs/reference/trace.md §4: ids
 * not yet defined, beliefs of a process that does not run, news of a peer not known, ...) is
 * refused: false and *err, and the state is as before. */
bool state_apply(TraceState *state, const TraceRecord *record, Error *err);

/* Builders, for the fold and for keyframes made from the truth. Tables grow as needed; a returned
 * row is valid until the next builder call. A belief that is reset must be blank again:
 * belief_blank(). */
/* Makes the matrix of beliefs large enough for so many, once for all; what is in use keeps its
 * place. */
void state_cover(TraceState *state, uint32_t host_count, uint32_t node_count);
HostState *state_need_host(TraceState *state, HostId host);
NodeState *state_need_node(TraceState *state, NodeId node);
AddrState *state_need_addr(TraceState *state, AddrId addr);
/* Gives the cell a private entry; state_set_belief needs less memory. */
Belief *state_need_belief(TraceState *state, HostId host, NodeId node);
/* Host and node exist, and `belief` does not point into the state. */
void state_set_belief(TraceState *state, HostId host, NodeId node, const Belief *belief);
void state_blank_beliefs(TraceState *state, HostId host);

/* Is there a redis-server with cluster mode? */
static inline bool state_in_cluster(const HostState *host)
{
    return host->node_timeout_ms > 0;
}

/* Does a node of a cluster run there? */
static inline bool state_runs_node(const HostState *host)
{
    return host->status == PROCESS_RUNNING && state_in_cluster(host);
}

static inline const BeliefCell *state_belief_cells(const TraceState *state, HostId host)
{
    return state->beliefs + (size_t)host * state->node_stride;
}

/* Valid until the state changes. */
static inline const Belief *state_belief(const TraceState *state, HostId host, NodeId node)
{
    return belief_pool_entry(&state->belief_pool, state_belief_cells(state, host)[node]);
}

/* What the process of a host believes of itself; blank if there is none. */
static inline const Belief *state_own_entry(const TraceState *state, HostId host)
{
    static const Belief none = {.primary = NODE_NONE};
    NodeId node = state->hosts.items[host].node;
    return node < state->nodes.count ? state_belief(state, host, node) : &none;
}

/* HOST_NONE if there is no such node. */
static inline HostId state_host_of(const TraceState *state, NodeId node)
{
    return node < state->nodes.count ? state->nodes.items[node].host : HOST_NONE;
}

/* Can a packet go from a to b now: no cut of the rules stands between them, and firewalls leave them a
 * connection, for two nodes on the cluster bus. */
bool state_reachable(const TraceState *state, HostId a, HostId b);

static inline bool state_reachable_both_ways(const TraceState *state, HostId a, HostId b)
{
    return state_reachable(state, a, b) && state_reachable(state, b, a);
}

#endif
