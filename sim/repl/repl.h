/* repl.h -- A Repl is the replication state of one process: which primary it follows, its offset, its backlog and its
 * replicas (protocol.md §10.1-10.3). Elections depend on these values.
 *
 * Like Node, it is a pure state machine. Trace records go to env->out (effect_note) in order. Requests to open, close
 * and send are effects of its own (ReplWish), which the caller takes with repl_next and carries out at the end of the
 * turn. The stream carries the commands of clients verbatim; data from repl_feed has only a length.
 *
 * The caller must:
 *   1. create one Repl with each process, and destroy it with the process;
 *   2. call repl_on_cron in each 100 ms tick, after node_step;
 *   3. after any other call in a turn, call repl_next until it returns false;
 *   4. answer REPL_WISH_OPEN with repl_link_opened at once;
 *   5. call repl_on_link_up or repl_on_link_down when a link is established, refused, timed out or closed.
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

/* A position in a replication history, as an RDB file stores it (rdbPopulateSaveInfo). */
typedef struct ReplPoint {
    bool is_known;
    ReplHistory history;
    uint64_t offset;
    uint32_t database; /* the database that the stream has selected (repl-stream-db) */
} ReplPoint;

typedef enum ReplMsgKind {
    REPLMSG_PING,     /* replica -> primary: the first message of the handshake */
    REPLMSG_PONG,     /* primary -> replica */
    REPLMSG_CONF,     /* replica -> primary: listening port and capabilities (addr) */
    REPLMSG_CONF_OK,  /* primary -> replica */
    REPLMSG_PSYNC,    /* replica -> primary: history, offset = next byte wanted; no history: full */
    REPLMSG_CONTINUE, /* primary -> replica: history; the missing stream follows */
    REPLMSG_FULLRESYNC, /* primary -> replica: history, offset; the RDB follows */
    REPLMSG_NOLINK,     /* -NOMASTERLINK: the primary is itself a disconnected replica */
    REPLMSG_NEWLINE,    /* primary -> replica: a keepalive while the RDB is not ready */
    REPLMSG_RDB,    /* primary -> replica: a piece of the data set; `stream` more pieces follow */
    REPLMSG_STREAM, /* primary -> replica: stream bytes, `offset` is the offset after them */
    REPLMSG_ACK,    /* replica -> primary: offset processed */
    REPLMSG_NOAUTH, /* primary -> replica: the password is missing, wrong, or not expected */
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
    uint64_t data;     /* RDB, STREAM: the size of the data set after this message */
    Lineage lineage;   /* RDB, STREAM: the lineage of the data set after this message */
    AddrId addr;       /* PING, CONF: where the replica listens */
    AddrId announced;  /* CONF: the address that the replica announces */
    uint32_t database; /* FULLRESYNC: as ReplPoint.database */
    /* USE_CHANNEL, FULLRESYNC: the client ID of this connection; PSYNC: that of the replica's other connection. */
    uint32_t client;
    ReplChannel channel; /* CONF, USE_CHANNEL */
    bool is_rdb_channel; /* CONF: this connection is for the RDB alone */
    uint64_t fsynced;    /* ACK: the offset that the append-only file has on disk; 0: none */
    uint8_t version;     /* of the RDB format. CONF: the replica's own; FULLRESYNC: of the copy */
    /* STREAM: the pieces (repl_stream.c); the last RDB message: the keyspace (image.h); CONF: the password. */
    Blob content;
} ReplMsg;

/* The number of a message in flight (LIFO reuse). Each message is delivered to one receiver and then freed. */
typedef uint32_t ReplMsgId;
typedef struct ReplPool ReplPool; /* opaque; sim/repl/repl_msg.c */

ReplPool *replpool_create(Mem *mem);
ReplMsgId replmsg_new(ReplPool *pool, const ReplMsg *msg); /* takes over msg->content */
/* Returns a message. The pointer is valid until the next replmsg_new. */
const ReplMsg *replmsg_at(const ReplPool *pool, ReplMsgId id);
void replmsg_free(ReplPool *pool, ReplMsgId id);
/* Appends the lineage of each STREAM and RDB message to `copies`, which is allocated on the C heap. */
void replpool_list_copies(const ReplPool *pool, Lineages *copies);

/* The counters for INFO. The first three count answers to PSYNC: full, partial, and refused partial
 * synchronizations. */
typedef struct ReplStats {
    uint64_t full, partial_ok, partial_err;
    uint64_t accepted;       /* connections */
    uint64_t sent, received; /* bytes of RDB transfers and of the stream */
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

/* Creates the Repl of a new process: a primary without data or replicas, with a new replication
 * ID (drawn from env->rng). `keys` is borrowed for the life of the Repl; NULL: only offsets and
 * sizes matter (tests). */
Repl *repl_create(const NodeConfig *config, HostId host, AddrId addr, Keyspace *keys, NodeEnv *env);
void repl_destroy(Repl *repl, Mem *mem);
/* Returns the position that an RDB written now would store. It is unknown on a primary without a backlog, and on a
 * disconnected replica that has no cached history. */
ReplPoint repl_point(const Repl *repl);
/* Where the history before the present one ended (master_replid2); not known if there is none. */
ReplPoint repl_previous_point(const Repl *repl);
/* Restores the position from a loaded RDB (loadDataFromDisk). A replica may continue from it; a primary keeps it as its
 * previous history (ID2). */
void repl_restore(Repl *repl, const ReplPoint *point, uint64_t data, bool is_primary, NodeEnv *env);
/* Sets the disk that a full synchronization writes to. It is borrowed for the life of the Repl. */
void repl_set_disk(Repl *repl, DataDisk *disk);
/* Sets whether the server has a child process (BGSAVE, BGREWRITEAOF). Only one child may run at a time. */
void repl_set_child(Repl *repl, bool has_child);
/* Returns true while a child sends an RDB to replicas (repl-diskless-sync yes). The server must not start another. */
bool repl_has_child(const Repl *repl);
/* With repl-diskless-sync no: returns true if replicas wait for a BGSAVE, which the server must start now. The server
 * then calls repl_save_began, and at the end repl_save_done with the file, or with NULL if the child was stopped. */
bool repl_wants_save(const Repl *repl);
void repl_save_began(Repl *repl, NodeEnv *env);
void repl_save_done(Repl *repl, const DiskRdb *rdb, NodeEnv *env);
/* Gets the data of a full synchronization that has arrived and waits to be loaded. Returns false if there is none. */
bool repl_copy(const Repl *repl, Slice *image, uint64_t *data);
/* Loads that data. Does nothing if the synchronization was abandoned meanwhile. */
void repl_load_copy(Repl *repl, NodeEnv *env);
/* The values of repl-diskless-load, in the order in which the directive lists them. */
typedef enum ReplLoad {
    REPL_LOAD_FILE,
    REPL_LOAD_WHEN_EMPTY,
    REPL_LOAD_ASIDE,
    REPL_LOAD_FLUSH
} ReplLoad;
void repl_set_load(Repl *repl, ReplLoad load);
/* Whether a replica loads an RDB while it arrives. Clients then get -LOADING, or read the old data
 * (REPL_LOADS_ASIDE). */
typedef enum ReplLoading { REPL_LOADS_NOTHING, REPL_LOADS, REPL_LOADS_ASIDE } ReplLoading;
ReplLoading repl_loading(const Repl *repl);
void repl_set_save_delay(Repl *repl, uint32_t delay_us); /* rdb-key-save-delay */
/* dual-channel-replication-enabled or repl-rdb-channel, and replica-full-sync-buffer-limit (0: the
 * hard output limit for replicas). */
void repl_set_channel(Repl *repl, bool is_enabled, uint64_t buffer_limit);
/* Whether this replica buffers what arrives on the link; it reads the link also while it loads. */
bool repl_buffers_link(const Repl *repl, LinkId link);
uint64_t repl_buffer_size(const Repl *repl);
/* Returns the bytes that have arrived on the link, but that the replica does not read because its buffer is full. */
uint64_t repl_unread(const Repl *repl, LinkId link);
bool repl_loaded_from_file(const Repl *repl); /* in its last full synchronization */
/* Returns true once after a full synchronization has replaced the data. */
bool repl_take_replaced(Repl *repl);
void repl_set_config(Repl *repl, const NodeConfig *config, const NodeEnv *env);
ReplStats repl_stats(const Repl *repl);
void repl_reset_stats(Repl *repl); /* CONFIG RESETSTAT */
/* Sets the password that replicas must send (`own`, requirepass) and the one that is sent to the primary (`primary`,
 * masterauth). An empty password means none. */
void repl_set_passwords(Repl *repl, Slice own, Slice primary, Mem *mem);

/* EFFECT_REPLICATE: follow this primary (replicationSetMaster): the old link is closed, a primary
 * remembers its own history to try a partial resync, and a connection is opened at once. */
void repl_follow(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env);
/* Sets the address to announce in the next handshake (replica-announce-ip and -port); ADDR_NONE for the real one. */
void repl_announce(Repl *repl, AddrId addr);
/* Like repl_follow, for a primary of another shard: the history is discarded, so the offset is 0 until a full
 * synchronization. As in Valkey, a replica that is already disconnected keeps its history. */
void repl_follow_anew(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env);
/* Stops replicating, for EFFECT_PROMOTED and EFFECT_REPL_STOP (replicationUnsetMaster). The server gets a new ID, keeps
 * the old one as ID2 up to the present offset, and disconnects its replicas. Does nothing on a primary. */
void repl_promote(Repl *repl, NodeEnv *env);
/* DEBUG CHANGE-REPL-ID: draws a new ID and clears ID2, so that no replica can resynchronize partially. */
void repl_change_id(Repl *repl, NodeEnv *env);
/* Sets up `replica` as if it had followed `primary` for a long time over the link with these ends: both get the same
 * history and offset, and a backlog. Neither may hold data yet. `env` is the replica's, and only its changes are
 * recorded. */
void repl_adopt(Repl *primary, LinkId primary_end, Repl *replica, LinkId replica_end,
                NodeId identity, AddrId primary_addr, NodeEnv *env);
/* repl_flush empties the data set (EFFECT_FLUSH). repl_drop_keys shrinks it by the fraction dropped / owned of the
 * slots (EFFECT_DROP_KEYS). Simplified: its size is not kept by slot. */
void repl_flush(Repl *repl);
void repl_drop_keys(Repl *repl, uint32_t dropped, uint32_t owned);
/* EFFECT_PAUSE_WRITES: pauses until `until_ms` on the node clock; 0 ends the pause. Meanwhile repl_feed is held back
 * and the stream gets no PING, so that the offset stands still (§7). */
void repl_pause_writes(Repl *repl, NodeMs until_ms, NodeEnv *env);
/* Simulates writes without contents: the stream and the data set each grow by `bytes`. Ignored on a replica, and held
 * back during a pause. */
void repl_feed(Repl *repl, uint64_t bytes, NodeEnv *env);
/* Like repl_feed, for writes to existing keys: only the stream grows. During a pause they are dropped, not held. */
void repl_feed_again(Repl *repl, uint64_t bytes, NodeEnv *env);

/* Commands that a primary propagates: the stream grows by these bytes (replicationFeedSlaves).
 * They name their databases as select.h says. Nothing happens without a backlog, and on a replica. */
void repl_append(Repl *repl, Slice commands, NodeEnv *env);
/* Gets the next complete commands that a replica has received and its server must apply. Returns false if there are
 * none. The bytes are valid until the next call of any function of this header. */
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
/* Returns how many online replicas have identified themselves as Valkey (REPLCONF VERSION). */
uint32_t repl_valkey_replicas(const Repl *repl);
/* Sets the RDB version of all attached replicas, after the rules of every server in the run have changed. */
void repl_assume_version(Repl *repl, uint8_t version);
/* Returns true if every attached replica has acknowledged all of the stream (isReadyToShutdown). */
bool repl_all_acked(const Repl *repl);
/* Asks all replicas to acknowledge now (REPLCONF GETACK). */
void repl_want_acks(Repl *repl, NodeEnv *env);
/* Answers a REPLCONF GETACK of the stream: acknowledges all received bytes except the last `left`, which are not
 * applied yet. */
void repl_ack_now(Repl *repl, uint64_t left, NodeEnv *env);

/* Reports the link that was opened for the REPL_WISH_OPEN just taken. */
void repl_link_opened(Repl *repl, LinkId link);
void repl_on_link_up(Repl *repl, LinkId link, NodeEnv *env);
/* Handles a link that was closed, refused or has timed out, on a primary or a replica. */
void repl_on_link_down(Repl *repl, LinkId link, NodeEnv *env);
void repl_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env);
/* If repl_on_cron would only count this tick, counts it and returns true. Otherwise the caller must call
 * repl_on_cron. */
bool repl_skip_tick(Repl *repl);
void repl_on_cron(Repl *repl, NodeEnv *env); /* each 100 ms; every tenth is replicationCron */
/* Returns true if the stream has grown since it was sent. It is sent once per turn (handleClientsWithPendingWrites). */
bool repl_has_unsent(const Repl *repl);
/* Returns true if the unsent stream of an online or buffering replica has reached the hard output limit. */
bool repl_has_burst(const Repl *repl);
void repl_send_stream(Repl *repl, NodeEnv *env);
/* Takes the next effect (ReplWish), in order. Returns false if there is none. */
bool repl_next(Repl *repl, ReplWish *wish);

void repl_facts(const Repl *repl, NodeFacts *facts);
bool repl_is_in_handshake(const Repl *repl); /* the primary has accepted the connection */
ReplState repl_state(const Repl *repl);      /* what SELF_REPL says; REPL_NONE for a primary */
NodeId repl_primary(const Repl *repl);       /* NODE_NONE for a primary */
AddrId repl_primary_addr(const Repl *repl);  /* the address that it connects to */
uint64_t repl_offset(const Repl *repl);      /* what SELF_OFFSET says */
uint64_t repl_data_size(const Repl *repl);
/* Appends the lineage of all data that is yet to be sent or applied to `copies`, which is allocated on the C heap. */
void repl_list_copies(const Repl *repl, Lineages *copies);
uint64_t repl_backlog_used(const Repl *repl); /* bytes in the backlog */

/* External replicas, which are not nodes of the run (repl_outside.c). After each change, the server reports how many
 * there are, and the offset up to which all of them have the stream. */
#define REPL_ID_SIZE 40 /* hexadecimal digits */
void repl_set_outside(Repl *repl, uint32_t count, uint64_t sent, NodeEnv *env);
/* Returns true once after all replicas were disconnected, so that the server closes the external ones. */
bool repl_take_outside_dropped(Repl *repl);
void repl_outside_synced(Repl *repl); /* counts a full sync of an external replica */
/* Returns true if an external replica can resynchronize partially from this ID and offset. Counts the result for
 * INFO. */
bool repl_outside_continues(Repl *repl, Slice id, uint64_t offset);
void repl_append_id(const Repl *repl, Text *out);
/* Appends the stream after the offset `from`, as a real server would send it. Returns false if part of it is gone. */
bool repl_append_stream(const Repl *repl, uint64_t from, Text *out);

/* An attached replica, as INFO replication and ROLE show it. */
typedef struct ReplReplica {
    AddrId addr, listens; /* the announced address, and the real one */
    LinkId link;
    uint64_t acked; /* offset it last acknowledged */
    uint32_t ack_s; /* the time of that ACK, in seconds of the node clock */
    bool online;
} ReplReplica;
uint32_t repl_replica_count(const Repl *repl);
/* Returns true if this replica exceeds client-output-buffer-limit. `unread` is the sent bytes that wait in the output
 * buffer; the stream that waits for the end of an RDB counts, too. Call it once per turn. */
bool repl_is_over_limit(Repl *repl, uint32_t index, uint64_t unread, NodeMs now_ms);
void repl_drop_replica(Repl *repl, LinkId link, NodeEnv *env);
/* Closes the connection to the primary, and opens a new one at once. Does nothing unless REPL_CONNECTED. */
void repl_drop_primary(Repl *repl, NodeEnv *env);
ReplReplica repl_replica(const Repl *repl, uint32_t index);
/* How many online replicas had acknowledged within min-replicas-max-lag when they were last
 * counted: each second, and when one comes online or leaves (§10.4). */
uint32_t repl_good_replicas(const Repl *repl);
/* Returns true if min-replicas-to-write forbids writes now. */
bool repl_lacks_replicas(const Repl *repl);
/* A replication connection, as the client that redis-server would list for it (repl_clients.c). */
typedef struct ReplClient {
    uint32_t id;
    LinkId link;
    AddrId addr;                 /* where the other server listens */
    bool is_primary, is_replica; /* both false for a replica whose PSYNC is not answered yet */
    bool is_rdb_channel;         /* an RDB channel of Redis, shown with the flag C */
    bool waits;                  /* its handshake waits for the end of a CLIENT PAUSE */
    ReplMsgKind last;            /* the last message of a replica */
    uint32_t age_s, idle_s;
} ReplClient;
/* Returns the next CLIENT ID. Replication links and the server's other clients share one sequence. */
uint32_t repl_next_client_id(Repl *repl);
/* Gets the first replication client with an ID above `id`. Returns false if there is none. */
bool repl_client_after(const Repl *repl, uint32_t id, const NodeEnv *env, ReplClient *client);
void repl_close_client(Repl *repl, uint32_t id, NodeEnv *env); /* CLIENT KILL */
/* Holds or resumes the handshakes of replicas. CLIENT PAUSE applies to them, because they are plain clients until PSYNC
 * is answered. Resuming answers the held messages. */
void repl_hold_handshakes(Repl *repl, bool hold, NodeEnv *env);
/* The section "# Replication" of INFO, lines end CRLF. `others` count as connected replicas, too. */
void repl_info_text(const Repl *repl, uint32_t others, const AddrState *addrs, const NodeEnv *env,
                    Text *out);

#endif
