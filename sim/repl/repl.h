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
    REPLMSG_PONG,     /* primary -> replica: the reply to the PING of the handshake */
    REPLMSG_CONF,     /* replica -> primary: REPLCONF with address, capabilities and password */
    REPLMSG_CONF_OK,  /* primary -> replica: +OK in reply to REPLCONF */
    REPLMSG_PSYNC,    /* replica -> primary: replication ID (0: full sync) and next offset wanted */
    REPLMSG_CONTINUE, /* primary -> replica: accepts a partial resync; the stream follows */
    REPLMSG_FULLRESYNC, /* primary -> replica: replication ID and offset; the RDB follows */
    REPLMSG_NOLINK,     /* -NOMASTERLINK: the primary is itself a disconnected replica */
    REPLMSG_NEWLINE,    /* primary -> replica: a keepalive while the RDB is not ready */
    REPLMSG_RDB,        /* primary -> replica: one chunk of the RDB file */
    REPLMSG_STREAM,     /* primary -> replica: stream bytes, `offset` is the offset after them */
    REPLMSG_ACK,        /* replica -> primary: REPLCONF ACK with the offset that it has processed */
    REPLMSG_NOAUTH,     /* primary -> replica: the password is missing, wrong, or not expected */
    REPLMSG_USE_CHANNEL, /* primary -> replica: ask for the RDB on a second connection */
    REPLMSG_KIND_COUNT
} ReplMsgKind;

/* The protocols for a full synchronization over two connections; they are not compatible. */
typedef enum ReplChannel { CHANNEL_NONE, CHANNEL_VALKEY, CHANNEL_REDIS } ReplChannel;

/* The unread bytes that the kernels of both machines can buffer for one connection. Measured with Linux 6 on loopback:
 * the sockets to a stopped replica accepted 3.9 MB. */
#define REPL_SOCKET_BYTES ((uint64_t)3900000)

typedef struct ReplMsg {
    ReplMsgKind kind;
    uint32_t bytes; /* the size of the message on the network */
    ReplHistory history;
    uint64_t offset;
    uint64_t stream;   /* the replication stream bytes carried; for an RDB, the chunks to follow */
    uint64_t data;     /* the sender's total of filler data, which is simulated without keys */
    Lineage lineage;   /* identifies the writes that the replica's data has after this message */
    AddrId addr;       /* in PING and REPLCONF: the address at which the replica listens */
    AddrId announced;  /* in REPLCONF: the address from replica-announce-ip and -port */
    uint32_t database; /* in FULLRESYNC: the database that the replication stream has selected */
    /* Pairs dual-channel links: USE_CHANNEL and FULLRESYNC give this link's client ID; PSYNC gives the other link's. */
    uint32_t client;
    ReplChannel channel; /* the dual-channel protocol that a replica offers or a primary accepts */
    bool is_rdb_channel; /* in REPLCONF: this connection is to carry only the RDB */
    uint64_t fsynced;    /* in an ACK: the offset up to which the replica's AOF is fsynced, or 0 */
    bool is_valkey;  /* in REPLCONF: the replica sends REPLCONF VERSION, as Valkey does since 8.0 */
    uint8_t version; /* an RDB version: in REPLCONF the replica's, in FULLRESYNC the snapshot's */
    /* The payload: stream data, the serialized keyspace (in the last RDB message), or the password (in REPLCONF). */
    Blob content;
} ReplMsg;

/* Identifies a replication message in flight. The message is freed on delivery, and its number is then reused. */
typedef uint32_t ReplMsgId;
typedef struct ReplPool ReplPool; /* the replication messages in flight */

ReplPool *replpool_create(Mem *mem);
ReplMsgId replmsg_new(ReplPool *pool, const ReplMsg *msg); /* takes ownership of msg->content */
/* Returns a message. The pointer is valid until the next replmsg_new. */
const ReplMsg *replmsg_at(const ReplPool *pool, ReplMsgId id);
void replmsg_free(ReplPool *pool, ReplMsgId id);
/* For finding lost writes: appends to `copies` (C heap) an ID of the writes that each message in flight contains. */
void replpool_list_copies(const ReplPool *pool, Lineages *copies);
/* For finding lost keys: the snapshots (sim/rdb/image.h) and the commands that replication carries. The lists are on
 * the C heap, and their items are borrowed. */
typedef struct ReplContents {
    ARRAY_OF(Slice) images, commands;
} ReplContents;
void replmsg_list_contents(const ReplMsg *msg, ReplContents *contents);

/* Replication counters for INFO, such as sync_full, sync_partial_ok and sync_partial_err. */
typedef struct ReplStats {
    uint64_t full, partial_ok, partial_err;
    uint64_t accepted;       /* the connections accepted from replicas */
    uint64_t sent, received; /* bytes of RDB transfers and of the stream */
} ReplStats;

typedef enum ReplWishKind {
    REPL_WISH_OPEN,  /* open a connection to `addr`, and report its link with repl_link_opened */
    REPL_WISH_CLOSE, /* close `link` */
    REPL_WISH_SEND   /* send `msg` on `link` */
} ReplWishKind;

typedef struct ReplWish {
    ReplWishKind kind;
    AddrId addr;
    LinkId link;
    ReplMsg msg;
} ReplWish;

typedef struct DataDisk DataDisk; /* the data files of a host (disk.h) */
typedef struct DiskRdb DiskRdb;   /* a simulated dump.rdb (disk.h) */
typedef struct Repl Repl;         /* the replication state of one process */

/* Creates the replication state of a new process: a primary without data or replicas, with a random replication ID.
 * `keys` must outlive the Repl. Tests may pass NULL; then only offsets and sizes are simulated. */
Repl *repl_create(const NodeConfig *config, HostId host, AddrId addr, Keyspace *keys, NodeEnv *env);
void repl_destroy(Repl *repl, Mem *mem);
/* Returns the replication ID and offset that an RDB written now would store. They are marked unknown on a primary
 * without a backlog, and on a disconnected replica that cannot try a partial resynchronization. */
ReplPoint repl_point(const Repl *repl);
/* Returns the previous replication ID (master_replid2) and the offset at which it ended; is_known is false if none. */
ReplPoint repl_previous_point(const Repl *repl);
/* Restores the replication ID and offset from a loaded RDB (Redis: loadDataFromDisk). A replica can then try a partial
 * resynchronization from them; a primary keeps them as its previous ID (replid2). */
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
/* Whether the next tick, or this message, is likely to start a diskless synchronization, which saves the keys. */
bool repl_tick_will_save(const Repl *repl, const NodeEnv *env);
bool repl_message_will_save(const Repl *repl, const ReplMsg *msg);
void repl_save_began(Repl *repl, NodeEnv *env);
void repl_save_done(Repl *repl, const DiskRdb *rdb, NodeEnv *env);
/* Gets the snapshot that a full sync has delivered to this replica. Returns false if none waits to be loaded. */
bool repl_copy(const Repl *repl, Slice *image, uint64_t *data);
/* Loads the snapshot that a full sync has delivered. Does nothing if the sync was abandoned meanwhile. */
void repl_load_copy(Repl *repl, NodeEnv *env);
/* The values of repl-diskless-load, in the order in which the directive lists them. */
typedef enum ReplLoad {
    REPL_LOAD_FILE,
    REPL_LOAD_WHEN_EMPTY,
    REPL_LOAD_ASIDE,
    REPL_LOAD_FLUSH
} ReplLoad;
void repl_set_load(Repl *repl, ReplLoad load);
/* Whether a replica is loading an RDB directly from the socket (repl-diskless-load). Its clients then get -LOADING or,
 * in the state REPL_LOADS_ASIDE (async loading with swapdb), still read the old data. */
typedef enum ReplLoading { REPL_LOADS_NOTHING, REPL_LOADS, REPL_LOADS_ASIDE } ReplLoading;
ReplLoading repl_loading(const Repl *repl);
void repl_set_save_delay(Repl *repl, uint32_t delay_us); /* sets rdb-key-save-delay */
/* Configures the full sync over two connections: `is_enabled` is dual-channel-replication-enabled or repl-rdb-channel.
 * `buffer_limit` is replica-full-sync-buffer-limit; 0 means the hard output limit for replicas. */
void repl_set_channel(Repl *repl, bool is_enabled, uint64_t buffer_limit);
/* Returns a replica's link to its primary once it is synchronized; otherwise LINK_NONE. */
LinkId repl_stream_link(const Repl *repl);
/* Returns true if `link` carries the stream of a dual-channel sync, which the replica buffers even while it loads. */
bool repl_buffers_link(const Repl *repl, LinkId link);
uint64_t repl_buffer_size(const Repl *repl);
/* Returns the bytes that have arrived on the link, but that the replica does not read because its buffer is full. */
uint64_t repl_unread(const Repl *repl, LinkId link);
bool repl_loaded_from_file(const Repl *repl); /* the last full sync was not a diskless load */
/* Returns true if a full synchronization has replaced the data since the last call. */
bool repl_take_replaced(Repl *repl);
bool repl_is_replaced(const Repl *repl); /* the same, but does not reset it */
void repl_set_config(Repl *repl, const NodeConfig *config, const NodeEnv *env);
ReplStats repl_stats(const Repl *repl);
void repl_reset_stats(Repl *repl);
/* Sets the password that replicas must send (`own`, requirepass) and the one that is sent to the primary (`primary`,
 * masterauth). An empty password means none. */
void repl_set_passwords(Repl *repl, Slice own, Slice primary, Mem *mem);

/* Starts replicating from this primary (Redis: replicationSetMaster). Closes the old link, and opens a new one at once.
 * A former primary keeps its replication ID and offset, to try a partial resynchronization. */
void repl_follow(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env);
/* Sets the address to announce in the next handshake (replica-announce-ip and -port); ADDR_NONE for the real one. */
void repl_announce(Repl *repl, AddrId addr);
/* Starts replicating from a primary of another shard. The replication position is discarded, so the offset is 0 until a
 * full synchronization. As in Valkey, a replica that is already disconnected keeps its position. */
void repl_follow_anew(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env);
/* Follows a primary without any history, like a replica that has never synchronised. */
void repl_follow_unsynced(Repl *repl, NodeId primary, AddrId addr, NodeEnv *env);
/* Turns a replica into a primary (Redis: replicationUnsetMaster). It gets a new replication ID, keeps the old one as
 * replid2 up to the present offset, and disconnects its replicas. Does nothing on a primary. */
void repl_promote(Repl *repl, NodeEnv *env);
/* DEBUG CHANGE-REPL-ID: sets a random replication ID and clears replid2, so that no partial resync can succeed. */
void repl_change_id(Repl *repl, NodeEnv *env);
/* Makes `replica` a synchronized replica of `primary` at once, over the link with these two ends. Both must be empty,
 * and get the same replication ID and offset, and a backlog. `env` is the replica's; only its changes are traced. */
void repl_adopt(Repl *primary, LinkId primary_end, Repl *replica, LinkId replica_end,
                NodeId identity, AddrId primary_addr, NodeEnv *env);
/* repl_flush deletes all data. repl_drop_keys shrinks the filler data, which has a size but no keys, when the node
 * loses `dropped` of its `owned` slots. Simplified: filler data counts as spread evenly over the slots. */
void repl_flush(Repl *repl);
void repl_drop_keys(Repl *repl, uint32_t dropped, uint32_t owned);
/* Pauses writes until `until_ms` on the node's clock, as in a manual failover (§7); 0 ends the pause. Meanwhile
 * neither repl_feed nor a PING adds to the replication stream, so that the offset stands still. */
void repl_pause_writes(Repl *repl, NodeMs until_ms, NodeEnv *env);
/* Simulates writes of filler data, which has a size but no keys: the replication stream and the data set each grow by
 * `bytes`. Ignored on a replica, and postponed while writes are paused. */
void repl_feed(Repl *repl, uint64_t bytes, NodeEnv *env);
/* Simulates overwrites: the replication stream grows by `bytes`, the data does not. Ignored during a write pause. */
void repl_feed_again(Repl *repl, uint64_t bytes, NodeEnv *env);

/* Appends a primary's commands to the replication stream (Redis: replicationFeedSlaves). They must begin and end in
 * database 0 (sim/store/select.h). Does nothing on a replica, or without a backlog. */
void repl_append(Repl *repl, Slice commands, NodeEnv *env);
/* Gets the next complete commands that a replica has received and its server must apply. Returns false if there are
 * none. The bytes are valid until the next call of any function of this header. */
bool repl_next_apply(Repl *repl, Slice *commands);
/* The database that the stream has selected. A replica's server updates it as it applies SELECT. */
uint32_t *repl_stream_database(Repl *repl);
/* WAIT: how many replicas acknowledged this offset. */
uint32_t repl_acked_by(const Repl *repl, uint64_t offset);
/* For WAITAOF: repl_fsynced_by counts the replicas that have fsynced their AOF up to `offset`, and repl_has_fsynced
 * tells whether this server has. repl_set_fsynced stores this server's progress, and returns true on a change. */
uint32_t repl_fsynced_by(const Repl *repl, uint64_t offset);
bool repl_has_fsynced(const Repl *repl, uint64_t offset);
bool repl_set_fsynced(Repl *repl, bool has_aof, uint64_t offset);
/* For WAITAOF on a primary without a backlog: advances the offset by one for each command written to the AOF. */
void repl_count_unreplicated(Repl *repl, uint64_t commands, NodeEnv *env);
/* Returns how many online replicas have identified themselves as Valkey, with at least this RDB version. */
uint32_t repl_valkey_replicas(const Repl *repl, uint8_t version_min);
/* Changes the release that a primary assumes for its replicas, when the rules of all servers have been changed. */
void repl_assume_version(Repl *repl, const Rules *rules);
/* Returns true if every attached replica has acknowledged all of the stream (isReadyToShutdown). */
bool repl_all_acked(const Repl *repl);
/* Asks all replicas to acknowledge now (REPLCONF GETACK). */
void repl_want_acks(Repl *repl, NodeEnv *env);
/* Answers REPLCONF GETACK: acknowledges all received bytes except the last `left`, which are not applied yet. */
void repl_ack_now(Repl *repl, uint64_t left, NodeEnv *env);

/* Passes in the ID of the connection to the primary. Call it right after opening that connection (REPL_WISH_OPEN). */
void repl_link_opened(Repl *repl, LinkId link);
void repl_on_link_up(Repl *repl, LinkId link, NodeEnv *env);
/* Handles a link that was closed, refused or has timed out, on a primary or a replica. */
void repl_on_link_down(Repl *repl, LinkId link, NodeEnv *env);
void repl_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env);
/* Skips a 100 ms cron tick and returns true if replication has no work in it. Otherwise call repl_on_cron. */
bool repl_skip_tick(Repl *repl);
void repl_on_cron(Repl *repl, NodeEnv *env); /* each 100 ms; every tenth is replicationCron */
/* Returns true if the replication stream has unsent bytes. They go once per turn (handleClientsWithPendingWrites). */
bool repl_has_unsent(const Repl *repl);
/* Returns true if the unsent stream of an online or buffering replica has reached the hard output buffer limit. */
bool repl_has_burst(const Repl *repl);
void repl_send_stream(Repl *repl, NodeEnv *env);
/* Takes the oldest queued request to open, close or send on a connection. Returns false if there is none. */
bool repl_next(Repl *repl, ReplWish *wish);

void repl_facts(const Repl *repl, NodeFacts *facts);
bool repl_is_in_handshake(const Repl *repl); /* connected to the primary, but not syncing yet */
ReplState repl_state(const Repl *repl);     /* of the link to the primary; REPL_NONE on a primary */
NodeId repl_primary(const Repl *repl);      /* NODE_NONE for a primary */
AddrId repl_primary_addr(const Repl *repl); /* the address at which a replica dials its primary */
uint64_t repl_offset(const Repl *repl);     /* this server's replication offset, as traced */
uint64_t repl_data_size(const Repl *repl);
/* For finding lost writes: appends to `copies` (C heap) an ID of the writes in all data yet to be sent or applied. */
void repl_list_copies(const Repl *repl, Lineages *copies);
/* For finding lost keys: appends what a replica has received, but has not loaded or executed yet. */
void repl_list_received(const Repl *repl, ReplContents *contents);
uint64_t repl_backlog_used(const Repl *repl); /* bytes in the backlog */

/* The functions below serve external replicas: real programs that send SYNC or PSYNC, and are not simulated nodes.
 * repl_set_outside stores how many there are, and the offset up to which all have been sent the stream. */
#define REPL_ID_SIZE 40 /* the length of a replication ID, in hexadecimal digits */
void repl_set_outside(Repl *repl, uint32_t count, uint64_t sent, NodeEnv *env);
/* Returns true once after all simulated replicas were disconnected; the server must then disconnect real ones too. */
bool repl_take_outside_dropped(Repl *repl);
void repl_outside_synced(Repl *repl); /* counts a full sync for a real (not simulated) replica */
/* Returns true if a real (not simulated) replica can resync partially from this ID and offset; counts that in INFO. */
bool repl_outside_continues(Repl *repl, Slice id, uint64_t offset);
void repl_append_id(const Repl *repl, Text *out);
/* Appends the replication stream after offset `from`, in RESP. Returns false if the backlog lacks part of it. */
bool repl_append_stream(const Repl *repl, uint64_t from, Text *out);

/* An attached replica, as INFO replication and ROLE show it. */
typedef struct ReplReplica {
    AddrId addr, listens; /* the announced address, and the real one */
    LinkId link;
    uint64_t acked; /* the replication offset that the replica acknowledged last */
    uint32_t ack_s; /* when the replica's last ACK arrived, in seconds of the node's clock */
    bool online;
} ReplReplica;
uint32_t repl_replica_count(const Repl *repl);
/* Returns true if this replica exceeds client-output-buffer-limit. `unread` is the sent bytes that wait in the output
 * buffer; the stream that waits for the end of an RDB counts, too. Call it once per turn. */
bool repl_is_over_limit(Repl *repl, const Rules *rules, uint32_t index, uint64_t unread,
                        NodeMs now_ms);
void repl_drop_replica(Repl *repl, LinkId link, NodeEnv *env);
/* Closes the connection to the primary, and opens a new one at once. Does nothing unless REPL_CONNECTED. */
void repl_drop_primary(Repl *repl, NodeEnv *env);
ReplReplica repl_replica(const Repl *repl, uint32_t index);
/* Returns the number of good replicas for min-replicas-to-write (§10.4): online, and within min-replicas-max-lag. They
 * are recounted each second, and when a replica comes online or leaves. */
uint32_t repl_good_replicas(const Repl *repl);
/* Returns true if min-replicas-to-write forbids writes now. */
bool repl_lacks_replicas(const Repl *repl);
/* A replication connection as CLIENT LIST shows it. */
typedef struct ReplClient {
    uint32_t id;
    LinkId link;
    AddrId addr;                 /* where the other server listens */
    bool is_primary, is_replica; /* both false for a replica whose PSYNC is not answered yet */
    bool is_rdb_channel; /* the connection carries only an RDB; Redis shows it with the flag C */
    bool waits;          /* the replica's handshake waits for the end of a CLIENT PAUSE */
    ReplMsgKind last;    /* the kind of the last message received from a replica */
    uint32_t age_s, idle_s;
} ReplClient;
/* Returns the next CLIENT ID. Replication links and the server's other clients share one sequence. */
uint32_t repl_next_client_id(Repl *repl);
/* Gets the first replication client with an ID above `id`. Returns false if there is none. */
bool repl_client_after(const Repl *repl, uint32_t id, const NodeEnv *env, ReplClient *client);
void repl_close_client(Repl *repl, uint32_t id, NodeEnv *env); /* for CLIENT KILL */
/* Holds or resumes the handshakes of replicas. CLIENT PAUSE applies to them, because they are plain clients until PSYNC
 * is answered. Resuming answers the held messages. */
void repl_hold_handshakes(Repl *repl, bool hold, NodeEnv *env);
/* Appends INFO's "# Replication", with CRLF line ends. `others` (slot migration links) count as extra replicas. */
void repl_info_text(const Repl *repl, uint32_t others, const AddrState *addrs, const NodeEnv *env,
                    Text *out);

#endif
