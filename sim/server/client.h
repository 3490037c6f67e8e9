/* client.h -- A Client is the state that a server keeps for one client connection, including unexecuted input and
 * unsent replies. All of it is lost when the process ends: READONLY, ASKING, MULTI, WATCH and subscriptions
 * (protocol.md §2.8). */
#ifndef SERVER_CLIENT_H
#define SERVER_CLIENT_H

#include "sim/base/resp/resp.h"
#include "sim/cluster/effect.h"
#include "sim/server/pending.h"
#include "sim/server/receipts.h"
#include "sim/server/pubsub/tracking.h"
#include "sim/trace/state/state.h"

/* Identifies a connection. sim/world assigns the numbers, which are unique within a run. */
typedef uint32_t ClientId;
#define CLIENT_NONE 0

typedef ARRAY_OF(Blob) Blobs;

typedef struct Watched {
    Blob name;
    Keyspace *keys;   /* the database that contains the watched key */
    uint32_t watch;   /* the handle that keyspace_watch returned */
    bool was_expired; /* the key had already expired at WATCH, so its deletion is not a change */
} Watched;

typedef enum BlockKind {
    BLOCK_NONE,
    BLOCK_KEYS,  /* BLPOP and the other commands that wait for keys */
    BLOCK_WAIT,  /* WAIT or WAITAOF: waits until enough replicas have acknowledged */
    BLOCK_PAUSE, /* postponed by a pause (manual failover, CLIENT PAUSE); runs when the pause ends */
    BLOCK_SETSLOT, /* CLUSTER SETSLOT: runs when all replicas have acknowledged the command */
    BLOCK_SHUTDOWN
} BlockKind;

/* The first unexecuted request of a client, cached so that it is parsed only once. Its arguments point into the
 * client's input buffer, so the cache is discarded whenever that buffer moves. */
typedef struct NextRequest {
    bool is_read;
    RespStatus status;
    Slices words;
    Text scratch;
    uint32_t used;
    RespProgress progress; /* how far an incomplete request has been parsed */
    Error err;
} NextRequest;

typedef enum ReplySkip { SKIP_NONE, SKIP_NEXT, SKIP_THIS } ReplySkip; /* for CLIENT REPLY SKIP */

/* A client that receives the replication stream after SYNC or PSYNC, but is not a simulated node (follower.c). */
typedef struct Follower {
    bool is_on;
    bool wants_file; /* REPLCONF rdb-only: the client gets the RDB file, but no stream */
    bool no_keys;    /* the client wants an RDB without keys (REPLCONF rdb-filter-only functions) */
    bool acknowledges; /* the client sent PSYNC rather than SYNC, so it is expected to send ACKs */
    uint64_t sent;     /* the replication offset up to which the stream has been sent */
    uint64_t began;    /* the replication offset at which the stream to this client began */
} Follower;

typedef struct ClientTotals { /* counters since the client connected, for CLIENT LIST */
    uint64_t bytes_in, bytes_out, commands;
    uint64_t data_commands; /* the number of the client's commands that read or write keys */
    uint64_t in_scripts;    /* how many of the client's commands on keys its scripts issued */
    uint64_t last_write;    /* the client's count of commands on keys, as of its last write */
} ClientTotals;

typedef struct RequestUsage { /* the slot statistics of the client's latest request (slotusage.h) */
    bool has_slot;
    uint16_t slot;
    uint32_t bytes_in;
    uint32_t reply_start; /* the offset of the request's reply in Client.reply */
} RequestUsage;

typedef struct Client {
    ClientId id;     /* CLIENT_NONE if the client disconnected while its script is still running */
    ClientId number; /* identifies the connection, even after the client has disconnected */
    uint32_t shown_id; /* the ID that CLIENT ID reports; each process counts its own */
    uint32_t place;    /* the index in Server.clients */
    bool is_heard;     /* the client is in Server.heard, the list of those with unexecuted input */
    AddrState addr;    /* the client's address, for CLIENT LIST */
    ClientSide side;
    uint8_t protocol; /* the RESP version, 2 or 3, as set by HELLO */
    bool asking;      /* ASKING: valid for the next command (§9.4), or for a whole transaction */
    bool readonly;
    bool authenticated;         /* the client has logged in, or needs no password (auth.c) */
    const struct AclUser *user; /* the ACL user; NULL grants every permission */
    OutputExcess excess;        /* tracks this client's violation of client-output-buffer-limit */
    uint64_t backlog;       /* bytes of replies that a real client has not read yet (backlog.c) */
    bool backlog_is_stream; /* this client's unread replies count as a replica's output buffer */
    /* multi_failed: queueing a command failed, so EXEC answers EXECABORT. */
    bool in_multi, multi_failed;
    bool close_after_reply;
    bool replies_off; /* the client has sent CLIENT REPLY OFF */
    ReplySkip reply_skip;
    bool is_monitor; /* the client has sent MONITOR */
    Follower follower;
    bool imports; /* the client is the source of an atomic slot migration to this server */
    /* This entry stands for the server's own connection to the target of a Valkey atomic slot migration. */
    bool exports;
    bool is_internal;  /* the client has logged in as another node, with the cluster's secret */
    NodeId stands_for; /* the node that this client claims to be, in a Redis slot migration */
    bool no_evict;     /* set by CLIENT NO-EVICT; its only effect is a flag in CLIENT LIST */
    uint32_t db;       /* the database chosen by SELECT */
    const CommandRow *last; /* the client's last command, or NULL */
    TrackingClient tracking;
    char name[64];
    Blob lib_name, lib_version; /* the client library's name and version, from CLIENT SETINFO */
    bool no_touch; /* CLIENT NO-TOUCH: the client's commands do not update LRU or LFU data */
    bool follows_redirects; /* CLIENT CAPA redirect, which has no effect in cluster mode */
    ClientTotals totals;
    RequestUsage usage;
    ReceiptState receipt;
    struct AllowList *allow_list; /* NULL unless this is a real client (allow_list.h) */
    HostId server_host;           /* the host for which allow_list counts the client's commands */
    ARRAY_OF(Pending) queued;
    ARRAY_OF(Watched) watched;
    Blobs channels, patterns, shard_channels;
    BlockKind block;
    uint64_t block_until_ms; /* when the blocked command times out, in Unix ms; 0 for never */
    uint64_t block_order;    /* a sequence number: the client that blocked first has the lowest */
    /* For a command that blocks on keys, such as BLPOP: the index of its first key argument, and the key count. */
    uint32_t block_first, block_keys;
    /* For a blocked WAIT, WAITAOF or CLUSTER SETSLOT: the replication offset that replicas must acknowledge. */
    uint64_t block_offset;
    /* For a blocked WAIT, WAITAOF or CLUSTER SETSLOT: the number of replicas that must acknowledge. */
    uint32_t block_count;
    SimSpan block_cost;    /* the CPU time that the blocked command has used so far */
    Pending blocked;       /* a copy of the blocked command */
    uint64_t write_offset; /* the replication offset after the client's last command, for WAIT */
    uint64_t created_ms, last_ms; /* when the client connected and was last active, in Unix ms */
    Text input;                   /* received bytes that have not been executed yet */
    NextRequest next;
    Reply reply; /* replies that have not been sent yet */
} Client;

void client_init(Client *client, ClientId id, AddrState addr, uint64_t now_ms, Mem *mem);
void client_deinit(Client *client, Mem *mem);
/* Ends a transaction: clears the queued commands, the MULTI flags and the watches (Redis: discardTransaction). */
void client_discard(Client *client, Mem *mem);
void client_unwatch(Client *client, Mem *mem);
bool client_is_subscriber(const Client *client);

#endif
