/* bus_pump.h -- A Pump is a tiny world for tests of sim/cluster: nodes, connections, network cuts and crashes.
 *
 * It is far simpler than sim/world: a turn takes no time, data is not replicated, and a cut holds packets back until it
 * ends. Every record is applied to a TraceState, so that a test can check the trace against the nodes. */
#ifndef SUPPORT_BUS_PUMP_H
#define SUPPORT_BUS_PUMP_H

#include "sim/cluster/node.h"
#include "sim/trace/record.h"

#define PUMP_NODES_MAX 64

typedef struct PumpEvent {
    SimTime time;
    uint64_t seq;
    int kind; /* PUMP_CRON, PUMP_DELIVER, PUMP_CONNECT or PUMP_CLOSED */
    HostId host;
    uint32_t process; /* the host's process when the event was posted; a later one ignores it */
    LinkId link;
    MsgId msg;
} PumpEvent;

typedef struct PumpLink { /* a connection */
    HostId host[2];       /* opener, acceptor */
    bool open[2];
    bool established;
} PumpLink;

typedef struct PumpHost {
    Node *node; /* NULL: dead */
    NodeDisk disk;
    DiskPeer written[PUMP_NODES_MAX]; /* the node's whole table at its last save, to check `disk` */
    NodeConfig config;
    Rng rng;
    NodeFacts facts;
    uint32_t process;
} PumpHost;

typedef struct Pump {
    SimTime now;
    uint64_t seq, turns;
    uint8_t level;
    Rules rules;
    Rng rng;
    Directory directory;
    MsgPool *msgs;
    BitPool *slots;
    EffectList effects;
    PumpHost hosts[PUMP_NODES_MAX];
    uint32_t host_count;
    bool cut[PUMP_NODES_MAX][PUMP_NODES_MAX]; /* from, to */
    SimSpan latency, jitter;
    bool long_way;              /* disables the fast paths (NodeEnv.long_way) */
    ARRAY_OF(PumpEvent) events; /* a heap by (time, seq) */
    ARRAY_OF(PumpLink) links;
    TraceState state; /* the result of applying all records so far */
    uint64_t hash;    /* of all effects that were carried out */
    uint64_t sent[MSG_COUNT];
    uint32_t records[TRACE_TYPE_COUNT];
    SimTime last[TRACE_TYPE_COUNT]; /* when the last record of that type was made */
    bool refused;                   /* `state` rejected a record; `error` says why */
    Error error;
} Pump;

/* Starts `count` new nodes that do not know each other. Each runs its cron at a random phase. */
Pump *pump_create(uint64_t seed, uint32_t count, uint32_t node_timeout_ms);
void pump_destroy(Pump *pump);

NodeEnv pump_env(Pump *pump, HostId host);
/* Runs node_before_sleep and carries out the pending effects. Call it after changing a node directly. */
void pump_finish_turn(Pump *pump, HostId host);
void pump_run(Pump *pump, SimSpan span);
/* Lets every node meet node 0, and runs until all know each other. Returns false if `limit` passes first. */
bool pump_join(Pump *pump, SimSpan limit);
/* Gives each of the first `primaries` nodes an equal share of the slots. Node i gets the epoch i + 1. */
void pump_share_slots(Pump *pump, uint32_t primaries);
void pump_follow(Pump *pump, HostId replica, NodeId primary);
void pump_kill(Pump *pump, HostId host);
void pump_start(Pump *pump, HostId host);
void pump_cut(Pump *pump, HostId a, HostId b, bool cut); /* both ways */

/* --- one node by hand: steps are taken without the pump running, and wishes stay in pump->effects
 * --- */

/* Makes the node of `host` know every other node as a primary without slots, with a connected link and a fresh pong.
 * No ping is outstanding. Then runs the node's first cron tick, and discards the effects. */
Node *pump_acquaint(Pump *pump, HostId host);
LinkId pump_out_link(NodeId node); /* the ID that pump_acquaint gives the link to `node` */
LinkId pump_in_link(NodeId node);  /* an ID that tests can use for a link from `node` */
/* Builds a packet without gossip, with the header that `sender` would write now. */
MsgId pump_packet(Pump *pump, HostId sender, MsgKind kind, uint16_t gossip_capacity);
/* Lets the node of `host` receive the packet on `link`, and then releases the packet. */
void pump_receive(Pump *pump, HostId host, LinkId link, bool inbound, MsgId packet);
void pump_tick(Pump *pump, HostId host);
/* These count the pending effects of this kind, and the messages of this kind that the pending effects send. */
uint32_t pump_wishes(const Pump *pump, EffectKind kind);
uint32_t pump_sendings(const Pump *pump, MsgKind kind);
/* Returns the last pending message of this kind, or NULL. *to is its receiver, or PEER_NONE for a reply on a link. */
const Msg *pump_sending(const Pump *pump, MsgKind kind, PeerRef *to);
/* Discards the pending effects. */
void pump_clear(Pump *pump);

/* Asserts that `got` equals `want`, and prints both with the name of the table row if they differ. */
void expect_eq(const char *row, const char *what, uint64_t got, uint64_t want);
#define EXPECT_EQ(row, got, want) expect_eq((row), #got, (uint64_t)(got), (uint64_t)(want))

/* Returns whether the state that follows from the records equals that of the nodes. *why names the first difference. */
bool pump_trace_is_true(Pump *pump, Error *why);

#endif
