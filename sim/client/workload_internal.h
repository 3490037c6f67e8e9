/* workload_internal.h -- This header defines the state of a Workload, and the functions that the files of sim/client
 * share. Other code uses workload.h.
 *
 * An *operation* is what the application wants; it becomes one *request*, or one for each slot of its keys. A request's
 * *place* is its index in Workload.requests. */
#ifndef CLIENT_WORKLOAD_INTERNAL_H
#define CLIENT_WORKLOAD_INTERNAL_H

#include "sim/base/idpool.h"
#include "sim/base/ids.h"
#include "sim/base/keyslot.h"
#include "sim/base/resp/resp.h"
#include "sim/client/last_error.h"
#include "sim/client/replica_read.h"
#include "sim/client/workload.h"

typedef enum OpKind { OP_SET, OP_GET, OP_MSET, OP_MGET, OP_DEL, OP_CALL } OpKind;

typedef struct Op { /* an operation that the application asks of the library */
    OpKind kind;
    bool failed;        /* one of the operation's requests has failed */
    WriteEnd write_end; /* the worst outcome of the operation's requests so far */
    ReadEnd read_end;   /* the combined outcome of a read's requests; READ_NOTHING at first */
    uint32_t requests;  /* how many requests of this operation have not ended */
    uint32_t batch;
    uint64_t key, value; /* the numbers of the operation's first key and of its value */
    uint64_t token;      /* the caller's token from workload_call or workload_send_messenger */
    bool is_messenger;   /* sent only to learn the outcome of other requests; not counted */
    bool maybe;          /* one of the operation's writes may have been executed without a reply */
    Met met;
    SimTime begun;
} Op;

typedef enum RequestState {
    REQUEST_FREE,
    REQUEST_PAUSED,
    REQUEST_SENT,
    REQUEST_QUEUED, /* waits until the node `sent_to` is connected again */
    REQUEST_AWAITS
} RequestState;

typedef struct Request { /* one command, sent until it has a result or fails */
    RequestState state;
    uint32_t serial; /* tells this request from earlier ones that used the same array entry */
    uint32_t op;
    uint32_t keys; /* a bit for each key of the operation that this request covers */
    uint16_t slot; /* the hash slot of the request's keys */
    bool is_read, ask;
    bool anywhere;      /* send to a random primary, or a random replica for replica reads */
    bool is_redirected; /* the next send does not count as a new attempt */
    bool is_detached;   /* the request's pooled connection has stalled, so it can only time out */
    bool is_dialing;    /* if is_detached: the request's stalled connection was never established */
    uint8_t dials;      /* failed connects in this attempt */
    HabitMap map;       /* whether to refresh the slot map after the wait for a retry */
    bool answered;      /* the last attempt got an error or a redirection as its reply */
    uint16_t to;        /* the node for the next attempt; NODE_UNKNOWN to use the slot map */
    uint16_t sent_to;
    ShardPair unlisted; /* from workload_call_read; else zero */
    SimTime due;        /* when the request times out or, if it is paused, when it is retried */
    uint32_t sends, attempts, redirects, rounds;
    uint32_t unanswered;             /* sends that may have been executed without a reply */
    uint8_t troubles[TROUBLE_COUNT]; /* errors by kind; reset if the command starts over */
    Text bytes;
    Text error; /* the last error reply, kept only for a command of workload_call */
} Request;

typedef struct Queued {
    uint32_t place, serial; /* a request's index and serial number; it can have ended since */
} Queued;

typedef struct KnownNode {
    NodeAddress address;
    bool is_open;      /* a connection to the node exists or is being established */
    bool is_refresher; /* this connection is used only to request the slot map */
    bool is_readonly;  /* READONLY has been sent on the connection */
    bool is_primary;   /* the node is a primary according to the client's slot map */
    bool is_listed;    /* the last complete slot map lists the node */
    bool is_up;        /* the connection is established */
    bool is_offline;   /* the library reconnects in the background, and sends nothing there */
    uint32_t failures; /* failed connects since the last success */
    SimTime due; /* if is_open, the connect timeout; otherwise the time of the next reconnect */
    SimTime avoided_until;   /* reads avoid the node until then */
    ARRAY_OF(Queued) queued; /* requests that wait for a reconnect to the node, oldest first */
    Text input;              /* received bytes that do not form a complete reply yet */
    Text output;             /* requests of a pipeline that leave together */
    /* The requests that await a reply from this node, oldest first. An entry is 0 if the reply is to be ignored, a
     * WAITS_FOR_ value for a refresh of the slot map, and otherwise 1 + an index in Workload.requests. */
    ARRAY_OF(uint32_t) waiting;
} KnownNode;

#define WAITS_FOR_MAP       UINT32_MAX       /* marks an awaited reply to CLUSTER SLOTS */
#define WAITS_FOR_HANDSHAKE (UINT32_MAX - 1) /* a PING that tests if the node is reachable */
#define WAITS_FOR_VIEW      (UINT32_MAX - 2) /* a CLUSTER NODES whose reply is ignored */

static inline bool is_for_refresh(uint32_t waits)
{
    return waits >= WAITS_FOR_VIEW;
}

typedef struct KeyPattern { /* a key is `before`, a number, and `after` */
    char before[WORKLOAD_KEY_SIZE], after[WORKLOAD_KEY_SIZE];
    bool has_number;
    uint64_t low, high;
} KeyPattern;

typedef struct Shard {     /* the nodes of a range of slots, the primary first */
    uint32_t first, count; /* the shard's nodes, as a range of Workload.members */
    uint32_t turn;         /* counts reads, to spread them round-robin over the nodes */
} Shard;

typedef struct MapRange { /* one slot range in a reply to CLUSTER SLOTS */
    uint16_t first, last, node, shard;
} MapRange;
typedef ARRAY_OF(MapRange) MapRanges;

typedef struct Question {     /* the state of a refresh of the slot map */
    uint16_t node;            /* the node being asked for the slot map, or NODE_UNKNOWN */
    ARRAY_OF(uint16_t) order; /* the nodes to ask for the slot map, until one answers */
    uint32_t tried;           /* how many nodes have been asked for the slot map so far */
    uint32_t handshakes;      /* unfinished connects, if the library asks all nodes (ASKS_ALL) */
    SimTime due;              /* when the current connects or slot map request time out */
    SimTime asked_at;         /* when the last slot map refresh began; 0 if there was none */
    SimTime triggered_at;     /* start of the last rate-limited slot map refresh; 0 if none */
    SimTime loaded_at;        /* when the last slot map arrived */
    bool is_deferred;         /* a timer is set for a postponed refresh of the slot map */
    NodeAddress last;
} Question;

typedef struct OpsBegun { /* the unfinished operations that began at one instant */
    SimTime time;
    uint32_t count;
} OpsBegun;

typedef struct RecentOps {       /* unfinished operations that are younger than WAITING_MIN */
    ARRAY_OF(OpsBegun) instants; /* by start time; the first RecentOps.first are obsolete */
    uint32_t first, count; /* how many oldest entries are obsolete; operations in the others */
} RecentOps;

struct Workload {
    Mem *mem;
    SimTime now; /* the time of the latest input */
    WorkloadEffects effects;
    WorkloadConfig config;
    const Policy *policy;
    KeyPattern keys;
    uint32_t number;
    bool running;
    uint32_t starts; /* how often the workload has been started */
    Rng rng;
    ARRAY_OF(KnownNode) nodes;
    uint32_t seed_count;      /* the seed nodes, which come first in Workload.nodes */
    uint16_t map[SLOT_COUNT]; /* by slot: an index in Workload.nodes, or NODE_UNKNOWN */
    /* By slot: an index in `shards`, or NO_SHARD; used only for reads from replicas. */
    uint16_t shard[SLOT_COUNT];
    ARRAY_OF(Shard) shards;
    ARRAY_OF(Text) names; /* the host names that nodes have announced (workload_name) */
    ARRAY_OF(uint16_t) members;
    MapRanges ranges; /* the last CLUSTER SLOTS reply; empty if the slot map has changed since */
    Question question;
    ARRAY_OF(uint32_t) awaiting; /* requests that wait for a new slot map */
    uint32_t moved;              /* MOVED replies so far; some libraries refresh after every n-th */
    ARRAY_OF(Op) ops;
    ARRAY_OF(Request) requests;
    IdPool op_ids, request_ids;
    ARRAY_OF(uint32_t) batches; /* unfinished operations of each of the concurrent loops */
    uint32_t serials, under_way;
    RecentOps recent; /* the unfinished operations that are younger than WAITING_MIN */
    uint64_t next_key;
    uint64_t turns; /* operations so far; every n-th is simulated in full (n: the weight) */
    /* Caches each key's slot + 1 (0: not computed), by the number in its name. NULL if the workload simulates all
     * operations in full, or has too many keys. */
    uint16_t *slots;
    uint64_t *bins; /* histogram of the latency of successful operations (bins.h) */
    Text scratch;
    WorkloadCounts counts;
    LastError last_errors[LAST_ERROR_KINDS];
};

#define NO_SHARD UINT16_MAX

/* A timer's token normally holds the index of the request that it is for. The PLACE_ values mark all other timers. */
#define PLACE_MAP      0xFFFFFFu /* timer: the request for the slot map times out */
#define PLACE_NEXT     0xFFFFFEu /* timer: the next operations at a fixed rate begin */
#define PLACE_AGAIN    0xFFFFFDu /* timer: loop number `serial` begins its next operation */
#define PLACE_TIMER    0xFFFFFCu /* timer: the periodic refresh of the slot map is due */
#define PLACE_DEFERRED 0xFFFFFBu /* timer: a postponed refresh of the slot map is due */
#define PLACE_NODE     0xFFFFFAu /* timer: node `serial`'s connect times out, or reconnect is due */
#define PLACE_DROP 0xFFFFF9u /* timer: disconnect node `serial` if the slot map still omits it */
void workload_wake(Workload *workload, uint32_t place, uint32_t serial, SimTime time);

/* --- answers.c: connections and replies --- */
void workload_count_error(Workload *workload, LastErrorKind kind, Slice text);
void workload_open(Workload *workload, uint16_t node);
void workload_send(Workload *workload, uint16_t node, Slice bytes,
                   uint32_t waits); /* opens a connection to the node if there is none */
void workload_send_words(Workload *workload, uint16_t node, const char *first, const char *second,
                         uint32_t waits);
void workload_hang_up(Workload *workload, uint16_t node);
void workload_give_up_connecting(Workload *workload, uint16_t node);
void workload_flush(Workload *workload); /* sends the requests gathered for a pipeline */

/* --- reconnect.c: nodes without a connection --- */
void workload_on_opening(Workload *workload, uint16_t node);
void workload_on_connected(Workload *workload, uint16_t node);
void workload_on_disconnected(Workload *workload, uint16_t node, bool was_up);
void workload_node_due(Workload *workload, uint16_t node);
/* Queues or fails request number `place`, because the library is reconnecting to its node in the background. */
void workload_send_offline(Workload *workload, uint32_t place);
/* Handles a request whose connection has ended, or was never established. */
void workload_request_lost(Workload *workload, uint32_t place, bool was_up);

/* --- request.c: sending and retrying one request --- */
void workload_transmit(Workload *workload, uint32_t place); /* sends a request to its chosen node */
void workload_pause_request(Workload *workload, uint32_t place, SimSpan wait, HabitMap map);
void workload_try(Workload *workload, uint32_t place);
void workload_in_trouble(Workload *workload, uint32_t place, Trouble trouble, uint16_t named);
void workload_fail(Workload *workload, uint32_t place);
void workload_line_lost(Workload *workload);
void workload_request_due(Workload *workload, uint32_t place, uint32_t serial);

/* Turns operation number `op` into one request, or one for each slot of its keys, and stores their indexes in `places`.
 * Returns how many; 0 if the client library rejects keys of different slots. */
uint32_t workload_say(Workload *workload, uint32_t op, uint32_t places[WORKLOAD_SEVERAL]);
uint32_t workload_key_count(const Workload *workload, const Op *op);
uint64_t workload_value(const Op *op, uint32_t key); /* the value for the operation's n-th key */
void workload_key(const Workload *workload, const Op *op, uint32_t key, Text *out);

/* --- workload.c, ended.c: the beginning and end of requests --- */
uint32_t workload_new_request(Workload *workload, uint32_t op, uint16_t slot);
void workload_request_ended(Workload *workload, uint32_t place, uint16_t by, Slice reply);

/* Records the outcome of a request in its operation, whose Op.requests must still include it. `by` is the node that
 * gave the result, or NODE_UNKNOWN if the request has failed. */
void workload_note_end(Workload *workload, const Request *request, uint16_t by, Slice reply);
/* Records an operation that the library refuses to send. */
void workload_note_refusal(Workload *workload, const Op *op);
/* Returns true if the workload will begin no further operation by itself. */
bool workload_is_over(const Workload *workload);

/* These count an operation that begins or ends now, except those of workload_call and workload_send_messenger. */
void workload_count_begin(Workload *workload);
void workload_count_end(Workload *workload, SimTime begun);

/* --- light.c: aggregated requests, and latencies --- */
void workload_light_init(Workload *workload);
void workload_count_well(Workload *workload, bool is_read, SimSpan took);

/* Reports a state of the request's latest attempt, if it is that of a workload_call. */
void workload_note_attempt(Workload *workload, uint32_t place, AttemptState state, Slice reply);
void workload_put_text(Workload *workload, WorkloadEffect effect, Slice text);

/* --- refresh.c: requesting the slot map --- */
void workload_begin_map(Workload *workload);
/* Refreshes the slot map after an error, unless the last refresh was too recent. */
void workload_ask_map(Workload *workload);
void workload_renew_map(Workload *workload); /* the periodic refresh of the slot map */
void workload_check_map_age(Workload *workload);
bool workload_is_refreshing(const Workload *workload);
/* Makes request number `place` wait for a new slot map and then retry. With refreshes off, it can retry at once. */
void workload_await_map(Workload *workload, uint32_t place);
/* Handles the reply to a command that was sent to refresh the slot map. `values` is NULL if the connection ended. */
void workload_on_refresh_reply(Workload *workload, uint16_t from, uint32_t waits,
                               const RespValues *values);
void workload_map_is_late(Workload *workload);
void workload_drop_unlisted(Workload *workload, uint16_t node);

/* --- map.c: the slot map and the known nodes --- */
uint16_t workload_know(Workload *workload, NodeAddress address); /* finds or adds a node */
uint16_t workload_refresher_of(Workload *workload, uint16_t node);
uint16_t workload_next_in_turn(Workload *workload);
/* Updates the slot map after the node `from` has replied that `slot` has MOVED to `owner`. */
void workload_learn(Workload *workload, uint16_t from, uint16_t slot, uint16_t owner);
/* Maps all slots to `node`, for a client such as redis-cli, which keeps no slot map and stays where it was sent. */
void workload_stay(Workload *workload, uint16_t from, uint16_t node);
void workload_read_map(Workload *workload, uint16_t from, const RespValues *values);
typedef enum AnyRole { ANY_PRIMARY, ANY_REPLICA } AnyRole;
/* Returns a random node with this role, or any known node if none has it. */
uint16_t workload_any_node(Workload *workload, AnyRole role);
uint16_t workload_reader(Workload *workload, uint16_t slot); /* the node that a read goes to */
/* Parses a redirection such as "MOVED 3999 10.0.0.2:6379". Sets *slot and returns the node, or NODE_UNKNOWN if the text
 * is malformed. */
uint16_t workload_redirection(Workload *workload, Slice text, uint16_t from, uint16_t *slot);

/* --- keys.c: key patterns such as "order:{1..500}" --- */
[[nodiscard]] bool keys_read(Slice text, KeyPattern *keys, Error *err);
#define KEY_TEXT_SIZE (2 * WORKLOAD_KEY_SIZE + 24)
uint32_t keys_text(const KeyPattern *keys, uint64_t number, char text[KEY_TEXT_SIZE]);
uint64_t keys_draw(Workload *workload);
uint16_t keys_slot(const KeyPattern *keys, uint64_t number);

#endif
