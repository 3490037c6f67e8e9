/* workload_internal.h -- the inside of a workload, shared by the files of sim/client only.
 *
 *   workload.c  operations: begun, ended, counted
 *   words.c     what an operation says: its keys and values, as one request or one for each slot
 *   request.c   a request: where it goes, and what trouble does to it
 *   answers.c   connections: what is sent, what comes back, how they end
 *   reconnect.c connections that cannot be established, and what a library does meanwhile
 *   map.c       where the slots are
 *   refresh.c   when the map is requested, and from which nodes
 *   keys.c      which keys
 *   light.c     with a weight: which operations are sent in full, and how the others end
 *   pending.c   the operations that have not ended: their list, and how many of them wait
 *   ended.c     what the world is told of operations that have ended */
#ifndef CLIENT_WORKLOAD_INTERNAL_H
#define CLIENT_WORKLOAD_INTERNAL_H

#include "sim/base/idpool.h"
#include "sim/base/ids.h"
#include "sim/base/keyslot.h"
#include "sim/base/resp/resp.h"
#include "sim/client/last_error.h"
#include "sim/client/workload.h"

typedef enum OpKind { OP_SET, OP_GET, OP_MSET, OP_MGET, OP_DEL, OP_CALL } OpKind;

typedef struct Op { /* what the user of the library wants */
    OpKind kind;
    bool failed;        /* one of its requests has */
    WriteEnd write_end; /* the worst so far */
    ReadEnd read_end;   /* of all parts so far; NOTHING to begin with */
    uint32_t requests;  /* not ended */
    uint32_t batch;
    uint64_t key, value; /* of several keys the first */
    uint64_t token;      /* CALL; a messenger */
    bool is_messenger;   /* for a light one: the world counts it */
    bool maybe;          /* one of its writes may have been executed, or was */
    Met met;
    SimTime begun;
} Op;

typedef enum RequestState {
    REQUEST_FREE,
    REQUEST_PAUSED,
    REQUEST_SENT,
    REQUEST_QUEUED, /* until `sent_to` is connected again */
    REQUEST_AWAITS
} RequestState;

typedef struct Request { /* one command, sent until it has a result or fails */
    RequestState state;
    uint32_t serial; /* tells times of an earlier request in this place */
    uint32_t op;
    uint32_t keys; /* bits: which of the operation's it has */
    uint16_t slot; /* of its keys */
    bool is_read, ask;
    bool maybe;         /* an attempt got no answer: it may have been executed */
    bool anywhere;      /* to any primary */
    bool is_redirected; /* the next send is no new attempt */
    bool is_detached;   /* SENT on a stalled connection of a pool: only its time-out follows */
    bool is_dialing;    /* that connection was never established */
    uint8_t dials;      /* that have failed in this attempt */
    uint8_t map;        /* PAUSED: the HabitMap that follows */
    bool answered;      /* the last attempt got a reply, though no result */
    uint16_t to;        /* where it must go; NODE_UNKNOWN: where the map says */
    uint16_t sent_to;
    SimTime due; /* SENT, QUEUED: its time-out; PAUSED: when it is tried again */
    uint32_t sends, attempts, redirects, rounds;
    uint8_t troubles[TROUBLE_COUNT]; /* how often each came in this round */
    Text bytes;
    Text error; /* the last one; kept for CALL */
} Request;

typedef struct Queued {
    uint32_t place, serial; /* of a request, which may have ended since */
} Queued;

typedef struct KnownNode {
    NodeAddress address;
    bool is_open;            /* there is a connection to it */
    bool is_refresher;       /* that serves questions for the map only */
    bool is_readonly;        /* READONLY has been sent on it */
    bool is_primary;         /* by the map */
    bool is_listed;          /* in the last whole map */
    bool is_up;              /* the connection is established */
    bool is_offline;         /* the library reconnects in the background, and sends nothing there */
    uint32_t failures;       /* to connect, since the last success */
    SimTime due;             /* open: the time-out of connecting; else: the next reconnect */
    SimTime avoided_until;   /* by reads */
    ARRAY_OF(Queued) queued; /* while it is offline, oldest first */
    Text input;              /* bytes that belong to no whole reply yet */
    Text output;             /* requests of a pipeline that leave together */
    /* Requests without a reply, oldest first: 0 for those whose reply nobody wants, a WAITS_FOR_ value
     * for those of a refresh, else the request's place + 1. */
    ARRAY_OF(uint32_t) waiting;
} KnownNode;

#define WAITS_FOR_MAP       UINT32_MAX       /* CLUSTER SLOTS */
#define WAITS_FOR_HANDSHAKE (UINT32_MAX - 1) /* ASKS_ALL: is the node reachable? */
#define WAITS_FOR_VIEW      (UINT32_MAX - 2) /* ASKS_ALL: a view that is not chosen */

static inline bool is_for_refresh(uint32_t waits)
{
    return waits >= WAITS_FOR_VIEW;
}

typedef struct KeyPattern { /* "before", a number, "after" */
    char before[WORKLOAD_KEY_SIZE], after[WORKLOAD_KEY_SIZE];
    bool has_number;
    uint64_t low, high;
} KeyPattern;

typedef struct Shard {     /* the nodes of a range of slots, the primary first */
    uint32_t first, count; /* in `members` */
    uint32_t turn;         /* whose turn it is to be read from */
} Shard;

typedef struct MapRange { /* of a reply to CLUSTER SLOTS */
    uint16_t first, last, node, shard;
} MapRange;
typedef ARRAY_OF(MapRange) MapRanges;

typedef struct Question {     /* for the map */
    uint16_t node;            /* that is asked; NODE_UNKNOWN: none */
    ARRAY_OF(uint16_t) order; /* the nodes to ask, until one answers */
    uint32_t tried;           /* of them */
    uint32_t handshakes;      /* ASKS_ALL: not ended */
    SimTime due;              /* its time-out */
    SimTime asked_at;         /* the last one; 0 never */
    SimTime triggered_at;     /* the last one from which the next must keep its distance; 0 none */
    SimTime loaded_at;        /* the last map */
    bool is_deferred;         /* PLACE_DEFERRED is set */
    NodeAddress last;
} Question;

typedef struct OpsBegun { /* the operations of one instant that have not ended */
    SimTime time;
    uint32_t count;
} OpsBegun;

typedef struct RecentOps {       /* too young to count as waiting */
    ARRAY_OF(OpsBegun) instants; /* by time; those before `first` are obsolete */
    uint32_t first, count;       /* count: of operations */
} RecentOps;

struct Workload {
    Mem *mem;
    SimTime now; /* of what it was told last */
    WorkloadEffects effects;
    WorkloadConfig config;
    const Policy *policy;
    KeyPattern keys;
    uint32_t number;
    bool running;
    uint32_t starts; /* how often it was set going */
    Rng rng;
    ARRAY_OF(KnownNode) nodes;
    uint32_t seed_count;      /* the first of them */
    uint16_t map[SLOT_COUNT]; /* its nodes; NODE_UNKNOWN */
    uint16_t
        shard[SLOT_COUNT]; /* in `shards`; NO_SHARD. Only of a client that reads from replicas */
    ARRAY_OF(Shard) shards;
    ARRAY_OF(Text) names; /* of hosts that nodes have named (workload_name) */
    ARRAY_OF(uint16_t) members;
    MapRanges ranges; /* that `map` and `shard` were made from; empty: they have changed since */
    Question question;
    ARRAY_OF(uint32_t) awaiting; /* requests that wait for a new map */
    uint32_t moved;              /* since the last map that was awaited */
    ARRAY_OF(Op) ops;
    ARRAY_OF(Request) requests;
    IdPool op_ids, request_ids;
    ARRAY_OF(uint32_t) batches; /* operations not ended of each closed loop */
    uint32_t serials, under_way;
    RecentOps recent; /* among those under way */
    uint64_t next_key;
    uint64_t turns;  /* with a weight: operations so far, full and light */
    uint16_t *slots; /* with a weight: by key, its slot + 1; 0: not known yet; NULL: too many */
    uint64_t *bins;  /* how long operations took that ended well (bins.h) */
    Text scratch;
    WorkloadCounts counts;
    LastError last_errors[LAST_ERROR_KINDS];
};

#define NO_SHARD UINT16_MAX

/* Times that are about no request, in the place of one. */
#define PLACE_MAP      0xFFFFFFu /* the map's question is late */
#define PLACE_NEXT     0xFFFFFEu /* the next operations begin, and others after the interval */
#define PLACE_AGAIN    0xFFFFFDu /* a closed loop goes on: `serial` is its number */
#define PLACE_TIMER    0xFFFFFCu /* it is time for a new map */
#define PLACE_DEFERRED 0xFFFFFBu /* a refresh that came too early */
#define PLACE_NODE     0xFFFFFAu /* the `due` of node `serial` */
#define PLACE_DROP     0xFFFFF9u /* node `serial` was missing from a map */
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
void workload_flush(Workload *workload); /* what was gathered for a pipeline leaves */

/* reconnect.c */
void workload_on_opening(Workload *workload, uint16_t node);
void workload_on_connected(Workload *workload, uint16_t node);
void workload_on_disconnected(Workload *workload, uint16_t node, bool was_up);
void workload_node_due(Workload *workload, uint16_t node);
void workload_send_offline(Workload *workload, uint32_t place); /* its node is offline */
/* The connection of a request has ended, or was never established. */
void workload_request_lost(Workload *workload, uint32_t place, bool was_up);

/* request.c */
void workload_transmit(Workload *workload, uint32_t place); /* to its `sent_to` */
void workload_pause_request(Workload *workload, uint32_t place, SimSpan wait, HabitMap map);
void workload_try(Workload *workload, uint32_t place);
void workload_in_trouble(Workload *workload, uint32_t place, Trouble trouble, uint16_t named);
void workload_fail(Workload *workload, uint32_t place);
void workload_line_lost(Workload *workload);
void workload_request_due(Workload *workload, uint32_t place, uint32_t serial);

/* words.c: makes the requests of an operation, and returns how many; 0: the library refuses it. */
uint32_t workload_say(Workload *workload, uint32_t op, uint32_t places[WORKLOAD_SEVERAL]);
uint32_t workload_key_count(const Workload *workload, const Op *op);
uint64_t workload_value(const Op *op, uint32_t key); /* what it writes to its keys */
void workload_key(const Workload *workload, const Op *op, uint32_t key, Text *out);

/* workload.c */
uint32_t workload_new_request(Workload *workload, uint32_t op, uint16_t slot);
void workload_request_ended(Workload *workload, uint32_t place, uint16_t by, Slice reply);

/* ended.c. A request: `by` is the node that gave the result, NODE_UNKNOWN: it has failed. Its operation
 * still counts it among the requests that have not ended. */
void workload_note_end(Workload *workload, const Request *request, uint16_t by, Slice reply);
void workload_note_refusal(Workload *workload, const Op *op); /* the library sends nothing */
bool workload_is_over(const Workload *workload); /* workload.c: no operation begins by itself */

/* pending.c: an operation begins or ends now. Calls and messengers are not counted. */
void workload_count_begin(Workload *workload);
void workload_count_end(Workload *workload, SimTime begun);

/* light.c */
void workload_light_init(Workload *workload);
void workload_count_well(Workload *workload, bool is_read, SimSpan took);

void workload_put_text(Workload *workload, WorkloadEffect effect, Slice text);

/* refresh.c */
void workload_begin_map(Workload *workload);
void workload_ask_map(Workload *workload); /* after an error, unless the last one was too recent */
void workload_renew_map(Workload *workload); /* by the clock */
void workload_check_map_age(Workload *workload);
bool workload_is_refreshing(const Workload *workload);
void workload_await_map(Workload *workload, uint32_t place); /* then it is tried */
/* The reply to a request of a refresh; NULL: its connection has ended. */
void workload_on_refresh_reply(Workload *workload, uint16_t from, uint32_t waits,
                               const RespValues *values);
void workload_map_is_late(Workload *workload);
void workload_drop_unlisted(Workload *workload, uint16_t node);

/* map.c */
uint16_t workload_know(Workload *workload, NodeAddress address); /* its number */
uint16_t workload_refresher_of(Workload *workload, uint16_t node);
uint16_t workload_next_in_turn(Workload *workload);
void workload_learn(Workload *workload, uint16_t from, uint16_t slot,
                    uint16_t owner);                                  /* by MOVED */
void workload_stay(Workload *workload, uint16_t from, uint16_t node); /* all goes to one node */
void workload_read_map(Workload *workload, uint16_t from, const RespValues *values);
typedef enum AnyRole { ANY_PRIMARY, ANY_REPLICA } AnyRole;
uint16_t workload_any_node(Workload *workload, AnyRole role); /* without one: any known node */
uint16_t workload_reader(Workload *workload, uint16_t slot);  /* the node that a read goes to */
/* "MOVED 3999 10.0.0.2:6379": the slot and the node; NODE_UNKNOWN when it cannot be read. */
uint16_t workload_redirection(Workload *workload, Slice text, uint16_t from, uint16_t *slot);

/* keys.c */
bool keys_read(Slice text, KeyPattern *keys, Error *err);
#define KEY_TEXT_SIZE (2 * WORKLOAD_KEY_SIZE + 24)
uint32_t keys_text(const KeyPattern *keys, uint64_t number, char text[KEY_TEXT_SIZE]);
uint64_t keys_draw(Workload *workload);
uint16_t keys_slot(const KeyPattern *keys, uint64_t number);

#endif
