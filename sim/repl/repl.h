/* repl.h -- replication as far as elections need it: who follows whom, how far, since when
 * (§10.1-10.3).
 *
 * A Repl is the data side of one process, a pure state machine like Node: input -> new state +
 * wishes. Records go to env->out (effect_note) in order; links and messages are wishes of its own,
 * to be taken with repl_next at the end of the turn and carried out then. The stream has offsets
 * and sizes; commands of clients are carried as they are, what is only fed (repl_feed) is a length.
 *
 * Caller's duties:
 *   1. one Repl per process, created with it and destroyed with it;
 *   2. repl_on_cron each 100 ms tick, after node_step;
 *   3. after any other call in a turn: repl_next until false;
 *   4. for REPL_WISH_OPEN: repl_link_opened at once;
 *   5. a link of ours that is up, refused, timed out or closed: repl_on_link_up/down.
 *
 * An inbound link needs no announcement: its first message makes it known. */
#ifndef REPL_H
#define REPL_H

#include "sim/base/slice.h"
#include "sim/cluster/effect.h"
#include "sim/config/config.h"
#include "sim/store/keyspace.h"
#include "sim/trace/state/state.h"

/* A replication ID: 160 random bits, printed as 40 hex digits; all zero is "none". */
typedef struct ReplHistory {
    uint32_t words[5];
} ReplHistory;

/* A moment of a history: what an RDB keeps of it (rdbPopulateSaveInfo). */
typedef struct ReplPoint {
    bool is_known;
    ReplHistory history;
    uint64_t offset;
    uint32_t database; /* that the stream has selected there (repl-stream-db) */
} ReplPoint;

typedef enum ReplMsgKind {
    REPLMSG_PING,     /* replica -> primary: first word of the handshake */
    REPLMSG_PONG,     /* primary -> replica */
    REPLMSG_CONF,     /* replica -> primary: listening port and capabilities (addr) */
    REPLMSG_CONF_OK,  /* primary -> replica */
    REPLMSG_PSYNC,    /* replica -> primary: history, offset = next byte wanted; no history: full */
    REPLMSG_CONTINUE, /* primary -> replica: history; the missing stream follows */
    REPLMSG_FULLRESYNC, /* primary -> replica: history, offset; the RDB follows */
    REPLMSG_NOLINK,     /* -NOMASTERLINK: it is itself a replica without a primary */
    REPLMSG_NEWLINE,    /* primary -> replica: patience, the RDB is not ready */
    REPLMSG_RDB,    /* primary -> replica: a piece of the data set; `stream` more pieces follow */
    REPLMSG_STREAM, /* primary -> replica: stream bytes, `offset` is the offset after them */
    REPLMSG_ACK,    /* replica -> primary: offset processed */
    REPLMSG_NOAUTH, /* primary -> replica: the password is missing, wrong, or one too many */
    REPLMSG_USE_CHANNEL, /* primary -> replica: ask for the RDB on a second connection */
    REPLMSG_KIND_COUNT
} ReplMsgKind;

/* The protocols for a full synchronization over two connections; they are not compatible. */
typedef enum ReplChannel { CHANNEL_NONE, CHANNEL_VALKEY, CHANNEL_REDIS } ReplChannel;

/* Unread bytes that the kernels of both machines hold for a connection. Measured with Linux 6 on
 * loopback: a stopped replica took 3.9 MB. */
#define REPL_SOCKET_BYTES ((uint64_t)3900000)

typedef struct ReplMsg {
    ReplMsgKind kind;
    uint32_t bytes; /* on the wire */
    ReplHistory history;
    uint64_t offset;
    uint64_t stream;   /* STREAM: how many bytes of stream; RDB: pieces still to come */
    uint64_t data;     /* RDB, STREAM: size of the data set then */
    Lineage lineage;   /* RDB, STREAM: of the data set then */
    AddrId addr;       /* PING, CONF: where the replica listens */
    AddrId announced;  /* CONF: where it says that it does */
    uint32_t database; /* FULLRESYNC: as ReplPoint.database */
    uint32_t client;   /* USE_CHANNEL, FULLRESYNC: ID of this connection; PSYNC: of the other one */
    ReplChannel channel; /* CONF, USE_CHANNEL */
    bool is_rdb_channel; /* CONF: this connection is for the RDB alone */
    uint64_t fsynced;    /* ACK: the offset that the append-only file has on disk; 0: none */
    uint8_t version;     /* of the RDB format. CONF: the replica's own; FULLRESYNC: of the copy */
    Blob
        content; /* STREAM: pieces, repl_stream.c; last RDB: the keyspace, image.h; CONF: password */
} ReplMsg;

/* Messages under way, by number (LIFO reuse). Each is delivered to one receiver and then freed. */
typedef uint32_t ReplMsgId;
typedef struct ReplPool ReplPool; /* opaque; sim/repl/repl_msg.c */

ReplPool *replpool_create(Mem *mem);
ReplMsgId replmsg_new(ReplPool *pool, const ReplMsg *msg); /* takes over msg->content */
/* Valid until the next replmsg_new. */
const ReplMsg *replmsg_at(const ReplPool *pool, ReplMsgId id);
void replmsg_free(ReplPool *pool, ReplMsgId id);
/* Appends, on the plain heap, the lineage of each message. */
void replpool_list_copies(const ReplPool *pool, Lineages *copies);

/* For INFO. Answers to PSYNC: a copy of everything, going on, and a wish to go on that failed. */
typedef struct ReplStats {
    uint64_t full, partial_ok, partial_err;
    uint64_t accepted;       /* connections */
    uint64_t sent, received; /* bytes of copies and of the stream */
} ReplStats;

typedef enum ReplWishKind {
    REPL_WISH_OPEN,  /* open a connection to addr, then repl_link_opened */
    REPL_WISH_CLOSE, /* close `link` */
    REPL_WISH_SEND   /* send msg (replmsg_new, msg.bytes) on `link` */
} ReplWishKind;

typedef struct ReplWish {
    ReplWishKind kind;
    AddrId addr;
    LinkId link;
    ReplMsg msg;
} ReplWish;

typedef struct DataDisk DataDisk; /* disk.h */
typedef struct DiskRdb DiskRdb;   /* disk.h */
typedef struct Repl Repl;         /* opaque; sim/repl/repl.c */

/* The data side of a new process: a primary without data, without replicas, with a new replication
 * ID (drawn from env->rng). `keys` is borrowed for the life of the Repl; NULL: only offsets and
 * sizes matter (tests). */
Repl *repl_create(const NodeConfig *config, HostId host, AddrId addr, Keyspace *keys, NodeEnv *env);
void repl_destroy(Repl *repl, Mem *mem);
/* What an RDB written now says; nothing in a server that is in no chain of replication. */
ReplPoint repl_point(const Repl *repl);
/* Where the history before the present one ended (master_replid2); not known if there is none. */
ReplPoint repl_previous_point(const Repl *repl);
/* The process has loaded its RDB (loadDataFromDisk): a replica may go on from that moment; to a
 * primary its history is the one before the present one (ID2). */
void repl_restore(Repl *repl, const ReplPoint *point, uint64_t data, bool is_primary, NodeEnv *env);
/* The disk that a full synchronisation writes to; borrowed for the life of the Repl. */
void repl_set_disk(Repl *repl, DataDisk *disk);
/* One child at a time: the server has one now (BGSAVE, BGREWRITEAOF), or not any more. */
void repl_set_child(Repl *repl, bool has_child);
/* A child of this side sends an RDB to replicas (repl-diskless-sync yes): the server starts none.
 */
bool repl_has_child(const Repl *repl);
/* repl-diskless-sync no: replicas wait for a BGSAVE, which the server is to start now. When it has
 * begun, repl_save_began; when the child is done, repl_save_done with what it has written, or NULL
 * when it was stopped. */
bool repl_wants_save(const Repl *repl);
void repl_save_began(Repl *repl, NodeEnv *env);
void repl_save_done(Repl *repl, const DiskRdb *rdb, NodeEnv *env);
/* The copy of a full synchronisation that has come and waits to be loaded; false: there is none. */
bool repl_copy(const Repl *repl, Slice *image, uint64_t *data);
void repl_load_copy(Repl *repl, NodeEnv *env); /* nothing happens if it was given up meanwhile */
/* repl-diskless-load, in the order of its words. */
typedef enum ReplLoad {
    REPL_LOAD_FILE,
    REPL_LOAD_WHEN_EMPTY,
    REPL_LOAD_ASIDE,
    REPL_LOAD_FLUSH
} ReplLoad;
void repl_set_load(Repl *repl, ReplLoad load);
/* A copy that is loaded as it comes: clients get -LOADING, or read the old data. */
typedef enum ReplLoading { REPL_LOADS_NOTHING, REPL_LOADS, REPL_LOADS_ASIDE } ReplLoading;
ReplLoading repl_loading(const Repl *repl);
void repl_set_save_delay(Repl *repl, uint32_t delay_us); /* rdb-key-save-delay */
/* dual-channel-replication-enabled or repl-rdb-channel, and replica-full-sync-buffer-limit (0: the
 * hard output limit for replicas). */
void repl_set_channel(Repl *repl, bool is_enabled, uint64_t buffer_limit);
/* Whether this replica buffers what arrives on the link; it reads the link also while it loads. */
bool repl_buffers_link(const Repl *repl, LinkId link);
uint64_t repl_buffer_size(const Repl *repl);
/* Bytes that have arrived on the link and that the replica does not read: its buffer is full. */
uint64_t repl_unread(const Repl *repl, LinkId link);
bool repl_loaded_from_file(const Repl *repl); /* in its last full synchronization */
/* True once after a full synchronisation has replaced the data. */
bool repl_take_replaced(Repl *repl);
void repl_set_config(Repl *repl, const NodeConfig *config, const NodeEnv *env);
ReplStats repl_stats(const Repl *repl);
void repl_reset_stats(Repl *repl); /* CONFIG RESETSTAT */
/* `own`: what replicas must give (requirepass); `primary`: what is given to the primary
 * (masterauth). Empty: none. */
void repl_set_passwords(Repl *repl, Slice own, Slice primary, Mem *mem);

/* EFFECT_REPLICATE: follow this primary (replicationSetMaster): the old link is closed, a primary
 * remembers its own history to try a partial resync, and a connection is opened at once. */
void repl_follow(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env);
/* The address that it gives its primary in the next handshake: replica-announce-ip and -port. ADDR_NONE: its own. */
void repl_announce(Repl *repl, AddrId addr);
/* The same for a primary of another shard: the history is not kept, so the offset is 0 until a full synchronization.
 * Like Valkey, a replica that is disconnected already keeps it. */
void repl_follow_anew(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env);
/* EFFECT_PROMOTED and EFFECT_REPL_STOP: follow nobody (replicationUnsetMaster): new ID, the old one
 * becomes ID2 valid up to the present offset, replicas are disconnected. Nothing happens to a
 * primary. */
void repl_promote(Repl *repl, NodeEnv *env);
/* DEBUG CHANGE-REPL-ID: nobody can continue from here. */
void repl_change_id(Repl *repl, NodeEnv *env);
/* `replica` has followed `primary` for a long time over the link whose ends these are: both have
 * the same history and offset, and a backlog. Neither holds data yet. The changes are noted at the
 * replica alone: env is its own. */
void repl_adopt(Repl *primary, LinkId primary_end, Repl *replica, LinkId replica_end,
                NodeId identity, AddrId primary_addr, NodeEnv *env);
/* EFFECT_FLUSH: all keys are dropped; EFFECT_DROP_KEYS: those of `dropped` of `owned` slots, in
 * proportion. Simplified: keys are not kept by slot, so the data set shrinks evenly. */
void repl_flush(Repl *repl);
void repl_drop_keys(Repl *repl, uint32_t dropped, uint32_t owned);
/* EFFECT_PAUSE_WRITES: until_ms on the node clock, 0 ends it. Meanwhile what is fed waits, and no
 * stream PING is sent, so that the offset stands still (§7). */
void repl_pause_writes(Repl *repl, NodeMs until_ms, NodeEnv *env);
/* Clients' writes that make `bytes` of stream and as much data. Ignored by a replica; held back
 * while paused. */
void repl_feed(Repl *repl, uint64_t bytes, NodeEnv *env);
/* The same for writes to keys that exist: the stream grows, the data does not. */
void repl_feed_again(Repl *repl, uint64_t bytes, NodeEnv *env);

/* Commands that a primary propagates: the stream grows by these bytes (replicationFeedSlaves).
 * They name their databases as select.h says. Nothing happens without a backlog, and on a replica. */
void repl_append(Repl *repl, Slice commands, NodeEnv *env);
/* What a replica has received and its server must apply, in order: whole commands. False when there
 * is nothing more. The bytes are good until the next call of any of these functions. */
bool repl_next_apply(Repl *repl, Slice *commands);
/* The database that the stream has selected. A replica's server updates it as it applies SELECT. */
uint32_t *repl_stream_database(Repl *repl);
/* WAIT: how many replicas acknowledged this offset. */
uint32_t repl_acked_by(const Repl *repl, uint64_t offset);
/* WAITAOF: how many replicas have this offset in their append-only files on disk, and whether this
 * server has. The server reports its own file with repl_set_fsynced, which returns true on a change. */
uint32_t repl_fsynced_by(const Repl *repl, uint64_t offset);
bool repl_has_fsynced(const Repl *repl, uint64_t offset);
bool repl_set_fsynced(Repl *repl, bool has_aof, uint64_t offset);
/* Without a backlog, the offset of a primary counts the commands of its append-only file. */
void repl_count_unreplicated(Repl *repl, uint32_t commands, NodeEnv *env);
/* How many online replicas have said that they are Valkey (REPLCONF VERSION). */
uint32_t repl_valkey_replicas(const Repl *repl);
/* All servers of the run have got other rules: so its replicas have this version of the RDB format now. */
void repl_assume_version(Repl *repl, uint8_t version);
/* Every attached replica has acknowledged all of the stream (isReadyToShutdown). */
bool repl_all_acked(const Repl *repl);
/* Asks all replicas to acknowledge now (REPLCONF GETACK). */
void repl_want_acks(Repl *repl, NodeEnv *env);
/* REPLCONF GETACK came with the stream and is applied: acknowledges all but the `left` bytes that
 * were received with it and are not applied yet. */
void repl_ack_now(Repl *repl, uint64_t left, NodeEnv *env);

void repl_link_opened(Repl *repl, LinkId link); /* the REPL_WISH_OPEN just taken got this link */
void repl_on_link_up(Repl *repl, LinkId link, NodeEnv *env);
/* Closed, refused or timed out; either role. */
void repl_on_link_down(Repl *repl, LinkId link, NodeEnv *env);
void repl_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env);
/* A tick in which repl_on_cron would do nothing but count: counts. False: call repl_on_cron. */
bool repl_skip_tick(Repl *repl);
void repl_on_cron(Repl *repl, NodeEnv *env); /* each 100 ms; every tenth is replicationCron */
/* Has the stream grown since it was last sent? It is sent once in a turn (handleClientsWithPendingWrites). */
bool repl_has_unsent(const Repl *repl);
bool repl_has_burst(const Repl *repl); /* ... by the hard output limit for replicas, or more? */
void repl_send_stream(Repl *repl, NodeEnv *env);
/* The next wish, in order; false when there is none. */
bool repl_next(Repl *repl, ReplWish *wish);

void repl_facts(const Repl *repl, NodeFacts *facts);
bool repl_is_in_handshake(const Repl *repl); /* the primary has accepted the connection */
ReplState repl_state(const Repl *repl);      /* what SELF_REPL says; REPL_NONE for a primary */
NodeId repl_primary(const Repl *repl);       /* NODE_NONE for a primary */
AddrId repl_primary_addr(const Repl *repl);  /* where it connects to */
uint64_t repl_offset(const Repl *repl);      /* what SELF_OFFSET says */
uint64_t repl_data_size(const Repl *repl);
/* Appends, on the plain heap, the lineage of all that it has yet to send or to apply. */
void repl_list_copies(const Repl *repl, Lineages *copies);
uint64_t repl_backlog_used(const Repl *repl); /* bytes in it */

/* Replicas that are no nodes of the run: repl_outside.c. The server says after each change how many there are, and how
 * much of the stream all of them have got. */
#define REPL_ID_SIZE 40 /* letters */
void repl_set_outside(Repl *repl, uint32_t count, uint64_t sent, NodeEnv *env);
bool repl_take_outside_dropped(Repl *repl); /* true once when all replicas are disconnected */
void repl_outside_synced(Repl *repl);       /* one of them gets a copy of everything */
/* May one go on with this byte of this history? It is counted for INFO. */
bool repl_outside_continues(Repl *repl, Slice id, uint64_t offset);
void repl_append_id(const Repl *repl, Text *out);
/* The stream after this offset, as a real server would send it. False: it is not all there any more. */
bool repl_append_stream(const Repl *repl, uint64_t from, Text *out);

/* An attached replica, as INFO replication and ROLE show it. */
typedef struct ReplReplica {
    AddrId addr, listens; /* as it announces it; the true one */
    LinkId link;
    uint64_t acked; /* offset it last acknowledged */
    uint32_t ack_s; /* when, node clock in seconds */
    bool online;
} ReplReplica;
uint32_t repl_replica_count(const Repl *repl);
/* client-output-buffer-limit: is too much waiting for this replica? `unread` bytes were sent and
 * wait in the output buffer; what waits for the end of an RDB counts, too. Ask once in a turn. */
bool repl_is_over_limit(Repl *repl, uint32_t index, uint64_t unread, NodeMs now_ms);
void repl_drop_replica(Repl *repl, LinkId link, NodeEnv *env);
void repl_drop_primary(Repl *repl, NodeEnv *env); /* the connection; a new one is made at once */
ReplReplica repl_replica(const Repl *repl, uint32_t index);
/* How many online replicas had acknowledged within min-replicas-max-lag when they were last
 * counted: each second, and when one comes online or leaves (§10.4). */
uint32_t repl_good_replicas(const Repl *repl);
/* min-replicas-to-write forbids writes now. */
bool repl_lacks_replicas(const Repl *repl);
/* A connection of replication as the client that it is in redis-server (repl_clients.c). */
typedef struct ReplClient {
    uint32_t id;
    LinkId link;
    AddrId addr;                 /* where the other server listens */
    bool is_primary, is_replica; /* neither: a replica that has not got an answer to PSYNC yet */
    bool is_rdb_channel;         /* of Redis: flag C */
    bool waits;                  /* for the end of a pause */
    ReplMsgKind last;            /* what a replica said last */
    uint32_t age_s, idle_s;
} ReplClient;
/* Clients are numbered in the order in which they come, those of the server too: CLIENT ID. */
uint32_t repl_next_client_id(Repl *repl);
/* The first one with a higher number than `id`; false when there is none. */
bool repl_client_after(const Repl *repl, uint32_t id, const NodeEnv *env, ReplClient *client);
void repl_close_client(Repl *repl, uint32_t id, NodeEnv *env); /* CLIENT KILL */
/* CLIENT PAUSE holds the handshakes of replicas, as they are plain clients until PSYNC is answered.
 * The end of it answers those that wait. */
void repl_hold_handshakes(Repl *repl, bool hold, NodeEnv *env);
/* The section "# Replication" of INFO, lines end CRLF. `others` count as connected replicas, too. */
void repl_info_text(const Repl *repl, uint32_t others, const AddrState *addrs, const NodeEnv *env,
                    Text *out);

#endif
