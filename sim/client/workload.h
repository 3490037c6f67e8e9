/* workload.h -- clients that work: a stream of commands from a client machine, sent by a client
 * library that follows the cluster (protocol.md §12.1) with the habits of one of the real ones
 * (policy.h).
 *
 * The library keeps a map from slots to nodes, made from CLUSTER SLOTS of a node it knows. MOVED and
 * ASK send a request on; after other trouble it is tried again, as the policy says, or fails. A
 * write that is sent twice may be executed twice, with the same value. Requests to one node share
 * one connection, one behind the other.
 *
 * Every write has a value of its own, so that what became of it can be judged afterwards
 * (sim/analysis/check/ledger.h): each ends in one record WRITE_ENDED. A read ends in one READ_ENDED.
 *
 * With a weight only one of so many operations is sent in full. The others are *light*: each has its
 * key, its node and its place in the queue there, but no bytes. The world carries them
 * (sim/world/workload/light.c) and tells how they ended. A light one that would be redirected or get no answer
 * is sent in full after all, as its *messenger*; others that meet the same trouble follow it.
 *
 * A workload never calls the world. It is told what has happened: news of a connection, a time that
 * has come. What it wishes stands in its effects afterwards; the world carries them out in order. */
#ifndef CLIENT_WORKLOAD_H
#define CLIENT_WORKLOAD_H

#include "sim/base/array.h"
#include "sim/base/conn.h"
#include "sim/base/error.h"
#include "sim/base/rng.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/base/time.h"
#include "sim/client/policy.h"
#include "sim/trace/enums.h"

#define WORKLOAD_RATE_MAX   1000000
#define WORKLOAD_LOOPS_MAX  10000
#define WORKLOAD_OPS_MAX    100000 /* under way at once */
#define WORKLOAD_KEY_SIZE   64
#define WORKLOAD_SEVERAL    16 /* keys of one MGET, MSET or DEL */
#define WORKLOAD_PIPELINE   1000
#define WORKLOAD_VALUE_MAX  (1u << 20)
#define WORKLOAD_WEIGHT_MAX 100000

typedef struct WorkloadConfig {
    uint32_t rate;  /* operations begun a second; 0: one begins when another ends */
    uint32_t loops; /* so many under way at once when the rate is 0; 0: none begins by itself */
    uint64_t limit; /* no more than so many operations; 0 no limit */
    uint32_t sets, gets; /* weights */
    bool in_order;       /* keys one after the other; else drawn */
    bool refresh;        /* false: it asks for the map once, and learns slot by slot */
    SimSpan timeout;     /* of one attempt; 0: as the policy has it */
    SimSpan pause;       /* instead of the policy's waits; 0: these */
    uint32_t attempts;   /* of one command at most, without redirections; 0: as the policy has it */

    PolicyId policy;
    SimSpan refresh_every;            /* a new map after this time, whatever happens; 0: no */
    bool reads_replicas;              /* reads go to replicas, too */
    uint32_t msets, mgets, dels;      /* weights */
    uint32_t several;                 /* keys of each of these: "user:7", "user:7:2", "user:7:3" */
    uint32_t pipeline;                /* so many operations leave together; 0 as 1 */
    uint32_t value_least, value_most; /* bytes; 0: as long as its number */
    uint32_t hot_keys, hot_ppm; /* the first keys, and the share of the operations that they get */
    uint32_t weight;            /* one of so many operations is sent in full; 0 as 1 */
} WorkloadConfig;

WorkloadConfig workload_config_default(void); /* 100 a second, time-out 1 s, pause 100 ms */

/* What it counts. */
/* clang-format off */
#define WORKLOAD_COUNTS(V) \
    V(begun)       /* operations */ \
    V(acked)       /* writes acknowledged */ \
    V(answered)    /* reads answered */ \
    V(failed)      /* operations given up or refused */ \
    V(unknown)     /* of them writes that may have been executed */ \
    V(moved) V(asked) V(refreshes) \
    V(errors)      /* attempts that ended in trouble: the sum of those below */ \
    V(timeouts) V(refused) V(closed) V(clusterdown) V(tryagain) V(other_errors) \
    V(took_us)     /* of all that ended well together */ \
    V(slowest_us) \
    V(well)        /* operations that ended well */
/* clang-format on */
typedef struct WorkloadCounts {
#define COUNT(name) uint64_t name;
    WORKLOAD_COUNTS(COUNT)
#undef COUNT
} WorkloadCounts;

/* A node by the address that clients use. A workload numbers those it knows, and has at most one
 * connection to each: the number stands for that, too. */
typedef struct NodeAddress {
    uint32_t ip;
    uint16_t port;
} NodeAddress;

typedef enum WorkloadEffectKind {
    WORKLOAD_CONN,  /* wish, node; OPEN: address; SEND: text */
    WORKLOAD_WAKE,  /* workload_on_wake(token) at `time` */
    WORKLOAD_WROTE, /* a write has ended: end, value, took; text: key; node: who took it, or none */
    WORKLOAD_WROTE_SEVERAL, /* a part of an MSET or DEL: its `keys` come as WROTE; end, took; `open` */
    WORKLOAD_READ, /* a read has ended: read_end, took, `keys`; text: first key, value; node: who answered */
    WORKLOAD_REDIRECTED, /* by `node`, for a slot, to another node or none; `ask`: with ASK */
    WORKLOAD_LEARNED,    /* from `node`, where slots are: `changes`; `whole`: all of a new map */
    WORKLOAD_REPLIED,    /* call `token` has ended: `text` is the reply of `node`, or of none why */
    WORKLOAD_NEXT,       /* with a weight: loop `token` wants its next operation at `time` */
    WORKLOAD_STREAM, /* the same for one with a rate: they begin at `time`; `token`: its number */
    WORKLOAD_ARRIVED /* messenger `token` has ended as `light`; what it met is in `met` */
} WorkloadEffectKind;

typedef enum LightEnd { LIGHT_WELL, LIGHT_FAILED, LIGHT_UNKNOWN } LightEnd;

/* What an operation met on its way: whoever follows it has met the same. */
typedef struct Met {
    uint32_t moved, asked, clusterdown, tryagain, other_errors;
} Met;

#define NODE_UNKNOWN UINT16_MAX

typedef struct WorkloadEffect {
    WorkloadEffectKind kind;
    ConnWish wish;
    WriteEnd end;
    ReadEnd read_end;
    uint8_t keys, open; /* open: parts of the same operation that have not ended */
    uint16_t node, to, slot;
    bool ask, whole;
    NodeAddress address;
    uint32_t text, text_size;       /* in the texts of the effects */
    uint32_t key_size;              /* READ: so much of it is the key, the rest is the value */
    uint32_t changes, change_count; /* in the changes of the effects */
    uint64_t token, value;
    SimTime time;
    SimSpan took;
    LightEnd light;
    Met met;
} WorkloadEffect;

typedef struct MapChange {      /* slots that it looks for at another node from now on */
    uint16_t first, last, node; /* NODE_UNKNOWN: it does not know where */
} MapChange;

typedef struct WorkloadEffects {
    ARRAY_OF(WorkloadEffect) items;
    ARRAY_OF(MapChange) changes;
    Text texts;
} WorkloadEffects;

typedef struct Workload Workload;

/* Can it work so? */
bool workload_check(const WorkloadConfig *config, Slice keys, Error *err);
/* `keys` as "order:{1..500}"; `number` is part of every value it writes; `known` (at least one) are
 * the nodes it may ask first. It begins at once. */
Workload *workload_create(const WorkloadConfig *config, Slice keys, uint32_t number, Rng rng,
                          const NodeAddress *known, uint32_t known_count, SimTime now, Mem *mem);
void workload_reseed(Workload *workload, Rng rng);          /* it draws other numbers from now on */
void workload_go(Workload *workload, bool go, SimTime now); /* begins operations, or no more */
/* One command beside the stream: its bytes as RESP, and the slot of its keys (one without keys goes
 * to the primary of any slot). WORKLOAD_REPLIED follows. */
void workload_call(Workload *workload, Slice request, uint16_t slot, bool is_read, uint64_t token,
                   SimTime now);
void workload_on_news(Workload *workload, uint16_t node, ConnNews news, Slice bytes, SimTime now);
void workload_on_wake(Workload *workload, uint64_t token, SimTime now);

/* Of operations that ended well, so many thousandths took no longer; within 0.4%. 0: none ended. */
SimSpan workload_percentile(const Workload *workload, uint32_t permille);

/* --- with a weight (light.c): the world asks for each next operation --- */

typedef enum WorkloadTurn { TURN_NONE, TURN_FULL, TURN_LIGHT } WorkloadTurn;

typedef struct LightRequest {
    uint64_t key; /* number */
    uint16_t slot;
    uint16_t node; /* where it goes; NODE_UNKNOWN: the client has no connection there */
    bool is_read;
} LightRequest;

uint32_t workload_weight(const Workload *workload);
SimSpan workload_pause(const Workload *workload);               /* before it tries again */
SimSpan workload_patience(const Workload *workload);            /* for one answer; 0: without end */
bool workload_is_open(const Workload *workload, uint16_t node); /* it has a connection there, */
bool workload_is_readonly(const Workload *workload, uint16_t node); /* on which READONLY was said */
/* What comes next in this loop, if anything does. LIGHT: it has begun. */
WorkloadTurn workload_next(Workload *workload, uint32_t loop, SimTime now, LightRequest *light);
void workload_begin(Workload *workload, uint32_t loop, SimTime now); /* FULL */
/* When the n-th operation of a stream begins, counted from its first. */
SimSpan workload_offset(const Workload *workload, uint64_t n);
/* Is `stream` the one that runs now? */
bool workload_streams(const Workload *workload, uint64_t stream);
/* Sends a light request in full. WORKLOAD_ARRIVED follows. */
void workload_send_messenger(Workload *workload, const LightRequest *light, uint64_t token,
                             SimTime now);
void workload_met(Workload *workload, const Met *met); /* by one that followed */
/* Counts it. Returns when its loop goes on; NEVER: it has none. */
SimTime workload_light_ended(Workload *workload, const LightRequest *light, uint32_t loop,
                             LightEnd end, SimSpan took, SimTime now);

WorkloadEffects *workload_effects(Workload *workload); /* to carry out, and then to clear */
/* Where it looks for a slot: its number of the node, or NODE_UNKNOWN; and the address of a node. */
uint16_t workload_node_of(const Workload *workload, uint16_t slot);
NodeAddress workload_address(const Workload *workload, uint16_t node);
/* The name that stands for such an IP, because a node has sent the client to a name
 * (cluster-preferred-endpoint-type): whoever opens the connection looks it up. Empty: it is an IP. */
Slice workload_name(const Workload *workload, uint32_t ip);
/* The known nodes at this IP are those that replies call by this text. */
void workload_name_ip(Workload *workload, uint32_t ip, Slice name);
const WorkloadCounts *workload_counts(const Workload *workload);
uint32_t workload_under_way(const Workload *workload); /* operations not ended */
/* It was stopped or has reached its limit, and all that it sent has ended. */
bool workload_rests(const Workload *workload);
uint32_t workload_loops(const Workload *workload); /* 0 at a fixed rate, or when it is over */

#endif
