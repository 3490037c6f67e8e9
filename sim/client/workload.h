/* workload.h -- A Workload is a simulated application: a stream of commands from a client machine, sent by a
 * cluster-aware client library (protocol.md §12.1) with the policy of a real one (policy.h).
 *
 * The library keeps a map from slots to nodes, built from CLUSTER SLOTS of a node that it knows. It follows MOVED and
 * ASK; after other errors it retries or fails the request, as the policy says. A write that is sent twice may be
 * executed twice, with the same value. Requests to one node share one connection, in order.
 *
 * Every write has a unique value, so that its fate can be determined afterwards (sim/analysis/check/ledger.h). Each
 * write ends in one trace record WRITE_ENDED, and each read in one READ_ENDED.
 *
 * With a weight of n, only one operation in n is simulated in full. The others are aggregated (*light*): each has a
 * key, a node and a place in that node's queue, but no bytes. The world carries them (sim/world/workload/light.c) and
 * reports how they ended. A light request that would be redirected or get no reply is sent in full as a probe
 * (*messenger*); other light requests with the same error share its outcome.
 *
 * A workload is a pure state machine, and never calls the world. Its inputs are events of connections and timers. It
 * appends what it wants done to its effects, which the world carries out in order. */
#ifndef CLIENT_WORKLOAD_H
#define CLIENT_WORKLOAD_H

#include "sim/base/array.h"
#include "sim/base/conn.h"
#include "sim/base/error.h"
#include "sim/base/rng.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/base/time.h"
#include "sim/client/attempt.h"
#include "sim/client/policy.h"
#include "sim/trace/enums.h"

#define WORKLOAD_RATE_MAX   1000000
#define WORKLOAD_LOOPS_MAX  10000
#define WORKLOAD_OPS_MAX    100000 /* the most operations in progress at once */
#define WORKLOAD_KEY_SIZE   64
#define WORKLOAD_SEVERAL    16 /* the most keys in one MGET, MSET or DEL */
#define WORKLOAD_PIPELINE   1000
#define WORKLOAD_VALUE_MAX  (1u << 20)
#define WORKLOAD_WEIGHT_MAX 100000

typedef struct WorkloadConfig {
    uint32_t rate; /* operations begun per second; if 0, each begins when another ends */
    /* If `rate` is 0: the number of loops, each running one operation after another. With 0, none begins by itself. */
    uint32_t loops;
    uint64_t limit;      /* the total number of operations; 0 for no limit */
    uint32_t sets, gets; /* relative frequencies of SET and GET */
    bool in_order;       /* use the keys in sequence instead of at random */
    bool refresh;        /* if false, the slot map is loaded once, then updated only by MOVED */
    SimSpan timeout;     /* of one attempt; 0 for the client library's default */
    SimSpan pause;       /* the wait before a retry; 0 for the client library's default */
    uint32_t attempts;   /* limit per command, redirections aside; 0 for the library's default */

    PolicyId policy;
    SimSpan refresh_every;       /* interval of periodic slot map refreshes; 0 for none */
    bool reads_replicas;         /* reads go to replicas, too */
    uint32_t msets, mgets, dels; /* relative frequencies of MSET, MGET and DEL */
    uint32_t several;  /* keys in each MSET, MGET or DEL: "user:7", "user:7:2", "user:7:3" */
    uint32_t pipeline; /* operations that are sent together; 0 means 1 */
    /* The range of the sizes of written values, in bytes; with 0, a value is just the digits of a unique number. */
    uint32_t value_least, value_most;
    /* The first hot_keys keys get hot_ppm millionths of the operations. */
    uint32_t hot_keys, hot_ppm;
    uint32_t weight; /* for speed, only 1 operation in this many is simulated in full; 0 means 1 */
} WorkloadConfig;

WorkloadConfig workload_config_default(void); /* 100 SET/s, timeout 1 s, retry after 100 ms */

/* The counters of a workload. */
/* clang-format off */
#define WORKLOAD_COUNTS(V) \
    V(begun)       /* operations begun */ \
    V(acked)       /* writes acknowledged */ \
    V(answered)    /* reads answered */ \
    V(failed)      /* operations given up or refused */ \
    V(unknown)     /* failed writes that may have been executed */ \
    V(moved) V(asked) V(refreshes) \
    V(errors)      /* failed attempts: timeouts, lost or refused connections, error replies */ \
    V(timeouts) V(refused) V(closed) V(clusterdown) V(tryagain) V(other_errors) \
    V(took_us)     /* total latency of the successful operations */ \
    V(slowest_us) \
    V(well)        /* successful operations */
/* clang-format on */
typedef struct WorkloadCounts {
#define COUNT(name) uint64_t name;
    WORKLOAD_COUNTS(COUNT)
#undef COUNT
} WorkloadCounts;

/* The address at which clients reach a node. A workload numbers the nodes that it knows. It has at most one connection
 * to each, so the number also identifies the connection. */
typedef struct NodeAddress {
    uint32_t ip;
    uint16_t port;
} NodeAddress;

typedef enum WorkloadEffectKind {
    WORKLOAD_CONN, /* open, close or send on the connection to a node, as WorkloadEffect.wish says */
    WORKLOAD_WAKE, /* call workload_on_wake(token) at `time` */
    /* A write of the key `text` has ended: see the effect's `end`, `value`, `took`, and accepting `node` (if any). */
    WORKLOAD_WROTE,
    /* One request of an MSET or DEL, which can be split into a request for each slot, has ended: see the effect's
     * `end`, `took` and `open`. A WORKLOAD_WROTE follows for each of the request's `keys`. */
    WORKLOAD_WROTE_SEVERAL,
    /* A read has ended: see the effect's `read_end`, `took`, `keys`, `node`, and `text` (the first key and value). */
    WORKLOAD_READ,
    /* The effect's `node` has redirected a request for `slot` to `to` (maybe unknown), by ASK if `ask`, else MOVED. */
    WORKLOAD_REDIRECTED,
    /* A reply of the effect's `node` has made `changes` to the client's slot map; `whole` means a complete new map. */
    WORKLOAD_LEARNED,
    /* The workload_call `token` has ended. `text` is the reply of `node`, or the error if `node` is NODE_UNKNOWN. */
    WORKLOAD_REPLIED,
    /* An attempt of the workload_call `token` at `node` has reached the state `attempt`. `text` is its reply. */
    WORKLOAD_ATTEMPTED,
    /* If only some operations are simulated in full: the world must call workload_next for loop `token` at `time`. */
    WORKLOAD_NEXT,
    /* If only some operations are simulated in full: asks the world to begin operations at the workload's fixed rate,
     * from `time` on. `token` identifies this start for workload_streams. */
    WORKLOAD_STREAM,
    /* The request `token`, sent to learn the fate of others, has ended with the result `light` and the errors `met`. */
    WORKLOAD_ARRIVED
} WorkloadEffectKind;

typedef enum LightEnd : uint8_t { LIGHT_WELL, LIGHT_FAILED, LIGHT_UNKNOWN } LightEnd;

/* The redirections and errors of one operation, to be counted also for similar ones that are not simulated in full. */
typedef struct Met {
    uint32_t moved, asked, clusterdown, tryagain, other_errors;
} Met;

#define NODE_UNKNOWN UINT16_MAX

typedef struct WorkloadEffect {
    WorkloadEffectKind kind;
    ConnAction wish;
    WriteEnd end;
    ReadEnd read_end;
    AttemptState attempt;
    uint8_t keys, open; /* number of keys; other unfinished requests of the same operation */
    uint16_t node, to, slot;
    bool ask, whole;
    NodeAddress address;
    uint32_t text, text_size; /* offset and size in WorkloadEffects.texts */
    uint32_t key_size; /* for a read: the key's size in the effect's text; the value follows */
    uint32_t changes, change_count; /* index and count in WorkloadEffects.changes */
    uint64_t token, value;
    SimTime time;
    SimSpan took;
    LightEnd light;
    Met met;
} WorkloadEffect;

typedef struct MapChange {      /* a range of slots that the client now maps to another node */
    uint16_t first, last, node; /* `node` is NODE_UNKNOWN if the slots have no known node */
} MapChange;

typedef struct WorkloadEffects {
    ARRAY_OF(WorkloadEffect) items;
    ARRAY_OF(MapChange) changes;
    Text texts;
} WorkloadEffects;

typedef struct Workload Workload;

/* Validates a configuration and a key pattern such as "order:{1..500}". Returns false and sets *err if invalid. */
[[nodiscard]] bool workload_check(const WorkloadConfig *config, Slice keys, Error *err);
/* Creates a workload, which starts at once. `keys` is a pattern such as "order:{1..500}". `number` becomes part of
 * every value that it writes. `known` lists the seed nodes, at least one. */
Workload *workload_create(const WorkloadConfig *config, Slice keys, uint32_t number, Rng rng,
                          const NodeAddress *known, uint32_t known_count, SimTime now, Mem *mem);
void workload_reseed(Workload *workload, Rng rng);
/* Starts or stops beginning new operations. */
void workload_go(Workload *workload, bool go, SimTime now);
/* Sends one extra command. `request` is its RESP bytes and `slot` the slot of its keys; a command without keys may name
 * any slot. WORKLOAD_REPLIED reports the result. */
void workload_call(Workload *workload, Slice request, uint16_t slot, bool is_read, uint64_t token,
                   SimTime now);
void workload_on_news(Workload *workload, uint16_t node, ConnNews news, Slice bytes, SimTime now);
void workload_on_wake(Workload *workload, uint64_t token, SimTime now);

/* Returns a percentile (in thousandths) of the latency of successful operations, within 0.4%; 0 if there were none. */
SimSpan workload_percentile(const Workload *workload, uint32_t permille);

/* --- with a weight (light.c): the world asks for each next operation --- */

typedef enum WorkloadTurn { TURN_NONE, TURN_FULL, TURN_LIGHT } WorkloadTurn;

typedef struct LightRequest {
    uint64_t key; /* the number in the key's name, such as 7 for "user:7" */
    uint16_t slot;
    uint16_t node; /* the node to send it to; NODE_UNKNOWN if the client is not connected to it */
    bool is_read;
} LightRequest;

uint32_t workload_weight(const Workload *workload);
SimSpan workload_pause(const Workload *workload); /* the wait after a failure; 100 ms by default */
/* Returns the timeout for one reply; 0 if there is none. */
SimSpan workload_patience(const Workload *workload);
/* Returns true if the workload has a connection to the node. */
bool workload_is_open(const Workload *workload, uint16_t node);
/* Returns true if READONLY has been sent on the connection to the node. */
bool workload_is_readonly(const Workload *workload, uint16_t node);
/* Decides on the next operation of a workload that simulates only a sample in full. TURN_FULL: it is in the sample, and
 * the caller must call workload_begin. TURN_LIGHT: it has begun in simplified form, which *light describes. */
WorkloadTurn workload_next(Workload *workload, uint32_t loop, SimTime now, LightRequest *light);
/* Begins an operation that is simulated in full, after workload_next has returned TURN_FULL. */
void workload_begin(Workload *workload, uint32_t loop, SimTime now);
/* Returns the time from the first operation to operation number n, at the workload's fixed rate. */
SimSpan workload_offset(const Workload *workload, uint64_t n);
/* Returns true if the workload has run without a stop since the start that `stream` identifies (WORKLOAD_STREAM). */
bool workload_streams(const Workload *workload, uint64_t stream);
/* Simulates in full a request that was only being approximated, to learn its outcome; WORKLOAD_ARRIVED reports that. */
void workload_send_messenger(Workload *workload, const LightRequest *light, uint64_t token,
                             SimTime now);
/* Adds the redirections and errors in `met` to the counters, for a request that was not itself simulated in full. */
void workload_met(Workload *workload, const Met *met);
/* Counts the end of a request not simulated in full. Returns when the next is due; SIM_TIME_NEVER at a fixed rate. */
SimTime workload_light_ended(Workload *workload, const LightRequest *light, uint32_t loop,
                             LightEnd end, SimSpan took, SimTime now);

/* Returns the effects, which the caller must carry out and then clear. */
WorkloadEffects *workload_effects(Workload *workload);
/* Returns the number of the node to which the client maps the slot, or NODE_UNKNOWN. */
uint16_t workload_node_of(const Workload *workload, uint16_t slot);
void workload_set_owner(Workload *workload, uint16_t slot, NodeAddress owner); /* in the slot map */
/* Writes a key of the workload's pattern that is in this slot. Returns false if it finds none. */
bool workload_find_key(const Workload *workload, uint16_t slot, char *key, size_t size);
NodeAddress workload_address(const Workload *workload, uint16_t node);
/* If `ip` stands for a host name that a node has announced (cluster-preferred-endpoint-type), returns that name, which
 * the caller must resolve before it connects. Returns an empty slice for a real IP. */
Slice workload_name(const Workload *workload, uint32_t ip);
/* Replaces `ip` by the host name `name` in the addresses of known nodes, to match what CLUSTER SLOTS and MOVED say. */
void workload_name_ip(Workload *workload, uint32_t ip, Slice name);
const WorkloadCounts *workload_counts(const Workload *workload);
uint32_t workload_under_way(const Workload *workload); /* operations begun but not ended */
/* Returns true if the workload is idle: it was stopped or has reached its limit, and all its operations have ended. */
bool workload_rests(const Workload *workload);
/* Returns how many operations the workload keeps going in closed loops; 0 if it has a fixed rate or has stopped. */
uint32_t workload_loops(const Workload *workload);

#endif
