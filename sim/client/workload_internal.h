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
#include "sim/client/workload.h"

typedef enum OpKind { OP_SET, OP_GET, OP_MSET, OP_MGET, OP_DEL, OP_CALL } OpKind;

typedef struct Op { /* an operation that the application asks of the library */
    OpKind kind;
    bool failed;        /* one of its requests has failed */
    WriteEnd write_end; /* the worst outcome of its requests so far */
    ReadEnd read_end;   /* the combined outcome of its requests; READ_NOTHING at first */
    uint32_t requests;  /* how many of its requests have not ended */
    uint32_t batch;
    uint64_t key, value; /* the first key and value, if there are several */
    uint64_t token;      /* the caller's token, for OP_CALL and for probes */
    bool is_messenger;   /* a probe for a light request, which the world counts instead */
    bool maybe;          /* one of its writes may have been executed */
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
    uint32_t serial; /* distinguishes its timers from those of earlier requests in this place */
    uint32_t op;
    uint32_t keys; /* a bit for each key of the operation that this request covers */
    uint16_t slot; /* of its keys */
    bool is_read, ask;
    bool maybe;         /* an attempt got no answer: it may have been executed */
    bool anywhere;      /* may be sent to any primary */
    bool is_redirected; /* the next send does not count as a new attempt */
    bool is_detached;   /* sent on a stalled connection of a pool, so it can only time out */
    bool is_dialing;    /* that connection was never established */
    uint8_t dials;      /* failed connects in this attempt */
    uint8_t map;        /* REQUEST_PAUSED: the HabitMap to apply after the pause */
    bool answered;      /* the last attempt got a reply, though no result */
    uint16_t to;        /* the node to send it to; NODE_UNKNOWN to use the map */
    uint16_t sent_to;
    SimTime due; /* SENT, QUEUED: its timeout; PAUSED: the time of the retry */
    uint32_t sends, attempts, redirects, rounds;
    uint8_t troubles[TROUBLE_COUNT]; /* how often each kind of error has occurred in this round */
    Text bytes;
    Text error; /* the last error reply; kept for OP_CALL */
} Request;

typedef struct Queued {
    uint32_t place, serial; /* of a request, which may have ended since */
} Queued;

typedef struct KnownNode {
    NodeAddress address;
    bool is_open;      /* there is a connection to it */
    bool is_refresher; /* this connection is used only to request the map */
    bool is_readonly;  /* READONLY has been sent on the connection */
    bool is_primary;   /* according to the map */
    bool is_listed;    /* listed in the last complete map */
    bool is_up;        /* the connection is established */
    bool is_offline;   /* the library reconnects in the background, and sends nothing there */
    uint32_t failures; /* failed connects since the last success */
    SimTime due; /* if is_open, the connect timeout; otherwise the time of the next reconnect */
    SimTime avoided_until;   /* reads avoid the node until then */
    ARRAY_OF(Queued) queued; /* the requests that wait while it is offline, oldest first */
    Text input;              /* received bytes that do not form a complete reply yet */
    Text output;             /* requests of a pipeline that leave together */
    /* The requests that await a reply, oldest first. An entry is 0 if the reply is to be ignored, a WAITS_FOR_ value
     * for a request of a refresh, and otherwise the request's place + 1. */
    ARRAY_OF(uint32_t) waiting;
} KnownNode;

#define WAITS_FOR_MAP       UINT32_MAX       /* CLUSTER SLOTS */
#define WAITS_FOR_HANDSHAKE (UINT32_MAX - 1) /* ASKS_ALL: is the node reachable? */
#define WAITS_FOR_VIEW      (UINT32_MAX - 2) /* ASKS_ALL: a CLUSTER NODES whose reply is not used */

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
    uint32_t first, count; /* a range of Workload.members */
    uint32_t turn;         /* selects the node for the next read in turn */
} Shard;

typedef struct MapRange { /* of a reply to CLUSTER SLOTS */
    uint16_t first, last, node, shard;
} MapRange;
typedef ARRAY_OF(MapRange) MapRanges;

typedef struct Question {     /* the state of a refresh of the slot map */
    uint16_t node;            /* the node being asked, or NODE_UNKNOWN */
    ARRAY_OF(uint16_t) order; /* the nodes to ask, until one answers */
    uint32_t tried;           /* how many nodes of `order` have been asked */
    uint32_t handshakes;      /* ASKS_ALL: connection attempts that have not ended */
    SimTime due;              /* the timeout of the current step */
    SimTime asked_at;         /* the start of the last refresh; 0 if there was none */
    SimTime triggered_at; /* the refresh from which Policy.apart_ms counts; 0 if there was none */
    SimTime loaded_at;    /* when the last map arrived */
    bool is_deferred;     /* a PLACE_DEFERRED timer is running */
    NodeAddress last;
} Question;

typedef struct OpsBegun { /* the unfinished operations that began at one instant */
    SimTime time;
    uint32_t count;
} OpsBegun;

typedef struct RecentOps {       /* the operations that are too young to count as waiting */
    ARRAY_OF(OpsBegun) instants; /* by time; those before `first` are obsolete */
    uint32_t first, count;       /* `count` is the number of operations */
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
    uint32_t seed_count;      /* the first seed_count of `nodes` are the seed nodes */
    uint16_t map[SLOT_COUNT]; /* by slot: an index in `nodes`, or NODE_UNKNOWN */
    /* By slot: an index in `shards`, or NO_SHARD; used only for reads from replicas. */
    uint16_t shard[SLOT_COUNT];
    ARRAY_OF(Shard) shards;
    ARRAY_OF(Text) names; /* the host names that nodes have announced (workload_name) */
    ARRAY_OF(uint16_t) members;
    MapRanges ranges; /* the source of `map` and `shard`; empty if they have changed since */
    Question question;
    ARRAY_OF(uint32_t) awaiting; /* requests that wait for a new map */
    uint32_t moved;              /* MOVED replies, counted for Policy.moves */
    ARRAY_OF(Op) ops;
    ARRAY_OF(Request) requests;
    IdPool op_ids, request_ids;
    ARRAY_OF(uint32_t) batches; /* by closed loop: its operations that have not ended */
    uint32_t serials, under_way;
    RecentOps recent; /* the youngest of the operations in progress */
    uint64_t next_key;
    uint64_t turns; /* with a weight: operations so far, full and light */
    /* With a weight: by key, its slot + 1, or 0 if not computed yet; NULL if there are too many keys. */
    uint16_t *slots;
    uint64_t *bins; /* histogram of the latency of successful operations (bins.h) */
    Text scratch;
    WorkloadCounts counts;
    LastError last_errors[LAST_ERROR_KINDS];
};

#define NO_SHARD UINT16_MAX

/* A timer normally names the place of a request. These values name the other timers. */
#define PLACE_MAP      0xFFFFFFu /* the request for the map times out */
#define PLACE_NEXT     0xFFFFFEu /* the next operations of a fixed rate begin */
#define PLACE_AGAIN    0xFFFFFDu /* closed loop number `serial` continues */
#define PLACE_TIMER    0xFFFFFCu /* the periodic refresh of the map is due */
#define PLACE_DEFERRED 0xFFFFFBu /* a postponed refresh is due */
#define PLACE_NODE     0xFFFFFAu /* KnownNode.due of node `serial` is reached */
#define PLACE_DROP     0xFFFFF9u /* close node `serial` if the map still omits it */
void workload_wake(Workload *workload, uint32_t place, uint32_t serial, SimTime time);

/* answers.c */
void workload_count_error(Workload *workload, LastErrorKind kind, Slice text);
void workload_open(Workload *workload, uint16_t node);
void workload_send(Workload *workload, uint16_t node, Slice bytes,
                   uint32_t waits); /* opens a connection when there is none */
void workload_send_words(Workload *workload, uint16_t node, const char *first, const char *second,
                         uint32_t waits);
void workload_hang_up(Workload *workload, uint16_t node);
void workload_give_up_connecting(Workload *workload, uint16_t node);
void workload_flush(Workload *workload); /* sends the requests gathered for a pipeline */

/* reconnect.c */
void workload_on_opening(Workload *workload, uint16_t node);
void workload_on_connected(Workload *workload, uint16_t node);
void workload_on_disconnected(Workload *workload, uint16_t node, bool was_up);
void workload_node_due(Workload *workload, uint16_t node);
/* Handles a request whose node is offline. */
void workload_send_offline(Workload *workload, uint32_t place);
/* Handles a request whose connection has ended, or was never established. */
void workload_request_lost(Workload *workload, uint32_t place, bool was_up);

/* request.c */
void workload_transmit(Workload *workload, uint32_t place); /* sends it to Request.sent_to */
void workload_pause_request(Workload *workload, uint32_t place, SimSpan wait, HabitMap map);
void workload_try(Workload *workload, uint32_t place);
void workload_in_trouble(Workload *workload, uint32_t place, Trouble trouble, uint16_t named);
void workload_fail(Workload *workload, uint32_t place);
void workload_line_lost(Workload *workload);
void workload_request_due(Workload *workload, uint32_t place, uint32_t serial);

/* words.c: creates the requests of an operation and returns their number, or 0 if the library refuses it. */
uint32_t workload_say(Workload *workload, uint32_t op, uint32_t places[WORKLOAD_SEVERAL]);
uint32_t workload_key_count(const Workload *workload, const Op *op);
uint64_t workload_value(const Op *op, uint32_t key); /* the value to write to this key */
void workload_key(const Workload *workload, const Op *op, uint32_t key, Text *out);

/* workload.c */
uint32_t workload_new_request(Workload *workload, uint32_t op, uint16_t slot);
void workload_request_ended(Workload *workload, uint32_t place, uint16_t by, Slice reply);

/* ended.c: records the outcome of a request, which its operation must still count as unfinished. `by` is the node that
 * gave the result, or NODE_UNKNOWN if the request has failed. */
void workload_note_end(Workload *workload, const Request *request, uint16_t by, Slice reply);
/* Records an operation that the library refuses to send. */
void workload_note_refusal(Workload *workload, const Op *op);
/* workload.c: returns true if no further operation will begin by itself. */
bool workload_is_over(const Workload *workload);

/* pending.c: these count an operation that begins or ends now. Calls and probes are not counted. */
void workload_count_begin(Workload *workload);
void workload_count_end(Workload *workload, SimTime begun);

/* light.c */
void workload_light_init(Workload *workload);
void workload_count_well(Workload *workload, bool is_read, SimSpan took);

void workload_put_text(Workload *workload, WorkloadEffect effect, Slice text);

/* refresh.c */
void workload_begin_map(Workload *workload);
/* Refreshes the map after an error, unless the last refresh was too recent. */
void workload_ask_map(Workload *workload);
void workload_renew_map(Workload *workload); /* the periodic refresh */
void workload_check_map_age(Workload *workload);
bool workload_is_refreshing(const Workload *workload);
/* Makes a request wait for a new map, and then retries it. Without WorkloadConfig.refresh, the retry may be at once. */
void workload_await_map(Workload *workload, uint32_t place);
/* Handles the reply to a request of a refresh. `values` is NULL if the connection has ended. */
void workload_on_refresh_reply(Workload *workload, uint16_t from, uint32_t waits,
                               const RespValues *values);
void workload_map_is_late(Workload *workload);
void workload_drop_unlisted(Workload *workload, uint16_t node);

/* map.c */
uint16_t workload_know(Workload *workload, NodeAddress address); /* finds or adds a node */
uint16_t workload_refresher_of(Workload *workload, uint16_t node);
uint16_t workload_next_in_turn(Workload *workload);
/* Updates the map after a MOVED. */
void workload_learn(Workload *workload, uint16_t from, uint16_t slot, uint16_t owner);
/* Maps all slots to one node, for a library without a map. */
void workload_stay(Workload *workload, uint16_t from, uint16_t node);
void workload_read_map(Workload *workload, uint16_t from, const RespValues *values);
typedef enum AnyRole { ANY_PRIMARY, ANY_REPLICA } AnyRole;
/* Returns a random node with this role, or any known node if none has it. */
uint16_t workload_any_node(Workload *workload, AnyRole role);
uint16_t workload_reader(Workload *workload, uint16_t slot); /* the node that a read goes to */
/* Parses a redirection such as "MOVED 3999 10.0.0.2:6379". Sets *slot and returns the node, or NODE_UNKNOWN if the text
 * is malformed. */
uint16_t workload_redirection(Workload *workload, Slice text, uint16_t from, uint16_t *slot);

/* keys.c */
bool keys_read(Slice text, KeyPattern *keys, Error *err);
#define KEY_TEXT_SIZE (2 * WORKLOAD_KEY_SIZE + 24)
uint32_t keys_text(const KeyPattern *keys, uint64_t number, char text[KEY_TEXT_SIZE]);
uint64_t keys_draw(Workload *workload);
uint16_t keys_slot(const KeyPattern *keys, uint64_t number);

#endif
