/* client.h -- what a server keeps for each connection of a client: its state, what it has sent and
 * not yet got.
 *
 * A connection belongs to one process and dies with it: READONLY, ASKING, MULTI, WATCH,
 * subscriptions, everything (protocol.md §2.8). */
#ifndef SERVER_CLIENT_H
#define SERVER_CLIENT_H

#include "sim/base/resp/resp.h"
#include "sim/cluster/effect.h"
#include "sim/server/pending.h"
#include "sim/server/receipts.h"
#include "sim/server/pubsub/tracking.h"
#include "sim/trace/state/state.h"

/* Numbers of connections, given by the world; unique in a run. */
typedef uint32_t ClientId;
#define CLIENT_NONE 0

typedef ARRAY_OF(Blob) Blobs;

typedef struct Watched {
    Blob name;
    Keyspace *keys;   /* where it is watched */
    uint32_t watch;   /* keyspace_watch */
    bool was_expired; /* at WATCH: its deletion is no change then */
} Watched;

typedef enum BlockKind {
    BLOCK_NONE,
    BLOCK_KEYS,    /* BLPOP and friends */
    BLOCK_WAIT,    /* WAIT: until so many replicas acknowledged */
    BLOCK_PAUSE,   /* a write during a pause (manual failover, CLIENT PAUSE): it runs again */
    BLOCK_SETSLOT, /* CLUSTER SETSLOT: until all replicas have it; then it runs */
    BLOCK_SHUTDOWN
} BlockKind;

/* The request at the front of the bytes, read once; its words point into them, so that it is
 * forgotten whenever they move. */
typedef struct NextRequest {
    bool is_read;
    RespStatus status;
    Slices words;
    Text scratch;
    uint32_t used;
    RespProgress progress; /* of a long one that comes in pieces */
    Error err;
} NextRequest;

typedef enum ReplySkip { SKIP_NONE, SKIP_NEXT, SKIP_THIS } ReplySkip; /* CLIENT REPLY SKIP */

typedef struct Follower { /* follower.c */
    bool is_on;
    bool wants_file;   /* REPLCONF rdb-only: no stream */
    bool no_keys;      /* REPLCONF rdb-filter-only functions */
    bool acknowledges; /* it came with PSYNC */
    uint64_t sent;     /* offset of the stream up to which it got all */
    uint64_t began;    /* the same, when it began to follow */
} Follower;

typedef struct ClientTotals { /* since it connected; CLIENT LIST */
    uint64_t bytes_in, bytes_out, commands;
    uint64_t data_commands; /* of them: those that read or write keys */
    uint64_t in_scripts;    /* of those: the commands of its scripts */
    uint64_t last_write;    /* data_commands after the last one that writes */
} ClientTotals;

typedef struct RequestUsage { /* of the request that it has sent last; slotusage.h */
    bool has_slot;
    uint16_t slot;
    uint32_t bytes_in;
    uint32_t reply_start; /* in Client.reply */
} RequestUsage;

typedef struct Client {
    ClientId id;       /* CLIENT_NONE: it has gone while its script runs on */
    ClientId number;   /* as `id` was at first */
    uint32_t shown_id; /* as CLIENT ID tells it: counted in this process */
    uint32_t place;    /* in Server.clients */
    bool is_heard;     /* it stands in Server.heard */
    AddrState addr;    /* where it comes from, for CLIENT LIST */
    ClientSide side;
    uint8_t protocol; /* 2 or 3, HELLO */
    bool asking;      /* for one command (§9.4); kept through MULTI ... EXEC */
    bool readonly;
    bool authenticated;          /* auth.c */
    const struct AclUser *user;  /* acl.h; NULL: may do everything */
    OutputExcess excess;         /* limits.c */
    uint64_t backlog;            /* backlog.c */
    bool backlog_is_stream;      /* it counts as that of a replica */
    bool in_multi, multi_failed; /* an error while queueing: EXEC answers EXECABORT */
    bool close_after_reply;
    bool replies_off; /* CLIENT REPLY OFF */
    ReplySkip reply_skip;
    bool is_monitor; /* monitor.c */
    Follower follower;
    bool imports;           /* the source of a slot migration: slotmove.h */
    bool exports;           /* the connection to the target of one */
    bool is_internal;       /* another node of the cluster: slottask.h */
    NodeId stands_for;      /* ... which one it says it is */
    bool no_evict;          /* CLIENT NO-EVICT: shown in CLIENT LIST */
    uint32_t db;            /* SELECT */
    const CommandRow *last; /* its last command; NULL */
    TrackingClient tracking;
    char name[64];
    Blob lib_name, lib_version; /* CLIENT SETINFO */
    bool no_touch;              /* CLIENT NO-TOUCH */
    bool follows_redirects;     /* CLIENT CAPA redirect, which has no effect in cluster mode */
    ClientTotals totals;
    RequestUsage usage;
    ReceiptState receipt;
    ARRAY_OF(Pending) queued;
    ARRAY_OF(Watched) watched;
    Blobs channels, patterns, shard_channels;
    BlockKind block;
    uint64_t block_until_ms;          /* Unix ms; 0 for ever */
    uint64_t block_order;             /* when it began, among all of the server */
    uint32_t block_first, block_keys; /* KEYS: arguments of the command */
    uint64_t block_offset;            /* WAIT, SETSLOT: offset to be acknowledged */
    uint32_t block_count;             /* WAIT, SETSLOT: by how many */
    SimSpan block_cost;               /* what its command has taken so far */
    Pending blocked;                  /* KEYS, PAUSE: the command that waits */
    uint64_t write_offset;            /* replication offset after its last command, for WAIT */
    uint64_t created_ms, last_ms;     /* Unix ms; CLIENT LIST */
    Text input;                       /* bytes that came and are not yet executed */
    NextRequest next;
    Reply reply; /* what it has not been sent yet */
} Client;

void client_init(Client *client, ClientId id, AddrState addr, uint64_t now_ms, Mem *mem);
void client_deinit(Client *client, Mem *mem);
/* discardTransaction: queue, flags and watches. */
void client_discard(Client *client, Mem *mem);
void client_unwatch(Client *client, Mem *mem);
bool client_is_subscriber(const Client *client);

#endif
