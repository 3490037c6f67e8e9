/* repl_state.h -- This header defines the state of a Repl, and the functions that the files of sim/repl share. Other
 * code uses repl.h. A *copy* is the data set that a full synchronization transfers.
 *
 * Invariants: a primary has state REPL_NONE, primary NODE_NONE and no link. A replica in REPL_CONNECTED has processed
 * exactly `offset` bytes of its primary's history.
 * Names in Redis: id = replid, id2 = replid2, id2_end = second_replid_offset, offset = master_repl_offset, cached =
 * cached_master. */
#ifndef REPL_STATE_H
#define REPL_STATE_H

#include "sim/base/bytes.h"
#include "sim/repl/repl.h"
#include "sim/repl/repl_pause.h"

#define REPL_PING_BYTES 14 /* the size of a PING in the stream (§10.1) */

/* The state of a replica's connection, as its primary sees it. */
typedef enum AttachPhase {
    ATTACH_HANDSHAKE,    /* the connection is a plain client, because PSYNC is not answered yet */
    ATTACH_WAIT_CHANNEL, /* Redis: the main link awaits the fork of a dual-channel sync */
    ATTACH_WAIT_START,   /* the replica awaits the fork for its full sync (WAIT_BGSAVE_START) */
    ATTACH_SAVING,       /* a child writes the RDB to the disk first (WAIT_BGSAVE_END) */
    ATTACH_SENDING,      /* a child sends the RDB; the command stream waits for the first ACK */
    ATTACH_SENDING_FILE, /* the RDB is sent from the disk, without a child (SEND_BULK) */
    ATTACH_BUFFERING,    /* the replica gets the stream here, and the RDB on a second link */
    ATTACH_ONLINE
} AttachPhase;

/* The RDB of a full synchronization that is sent gradually, because rdb-key-save-delay slows the child down. */
typedef struct SlowCopy {
    Blob image;
    uint64_t data, bytes; /* the size of the keyless filler data; the RDB bytes still to send */
    Lineage lineage;
    uint32_t pieces; /* the RDB messages still to be sent; 0 if no transfer is running */
    NodeMs due_ms, step_ms;
} SlowCopy;

typedef struct Attached {
    LinkId link;
    AddrId addr, listens; /* the announced address, and the real one */
    AttachPhase phase;
    uint8_t version; /* the replica's RDB version, from the handshake */
    bool is_valkey;  /* it has sent REPLCONF VERSION */
    uint64_t sent;   /* the replication offset up to which this replica has been sent data */
    uint64_t acked, fsynced;
    uint64_t represented; /* the bytes that the placeholders in its RDB represent */
    ReplChannel channel;  /* the dual-channel protocol that the replica offered in REPLCONF */
    bool is_rdb_channel;  /* this connection carries only the RDB */
    /* The client ID of the replica's connection for the command stream, if this connection carries only the RDB. */
    uint32_t main_client;
    /* This connection carries only the RDB, and the same replica now gets the command stream on a second one. */
    bool is_claimed;
    bool fits_socket;   /* the RDB is so small that the kernel has buffered all of it */
    bool is_child_done; /* the child that sent a small RDB has exited before the replica's ACK */
    uint32_t since_s;   /* in seconds: the last step of the sync or, once online, the last ACK */
    uint32_t client, opened_s; /* the client ID and the time of connecting, for CLIENT LIST */
    ReplMsgKind last;          /* the replica's last message */
    bool is_held; /* a handshake message of the replica waits for the end of a CLIENT PAUSE */
    ReplMsg held;
    OutputExcess excess;
    SlowCopy slow;
} Attached;

/* The steps of a replica's handshake, in the state REPL_CONNECTING. */
typedef enum FollowStep {
    FOLLOW_CONNECT,
    FOLLOW_PONG,
    FOLLOW_CONF,
    FOLLOW_PSYNC,
    FOLLOW_CHANNEL
} FollowStep;

/* A replica's full synchronization over two connections. */
typedef struct RdbChannel {
    ReplChannel kind; /* the protocol of the running dual-channel sync; CHANNEL_NONE if none */
    LinkId link; /* the connection for the RDB; LINK_NONE before it opens and after it closes */
    uint32_t main_client;
    bool has_stream;     /* the primary sends the stream on the main connection */
    bool is_main_closed; /* the main connection has ended, and the replica has not noticed yet */
    ARRAY_OF(ReplMsg) buffer; /* the stream that has arrived during the sync, read or not */
    uint64_t bytes;           /* the bytes of stream in `buffer` */
} RdbChannel;

/* An indivisible part of the replication stream: a command, a transaction, a PING, or data that has only a size. */
typedef struct StreamPiece {
    uint64_t size;
    Slice commands; /* in RESP; empty if only the size of this part of the stream is simulated */
} StreamPiece;

/* A block of the replication backlog. It holds consecutive commands, in the encoding of the messages to replicas. */
typedef struct StreamBlock {
    uint64_t start, end; /* the replication offsets at which the block begins and ends */
    ByteWriter pieces;
    /* The replication offset at which the latest message to the replicas begins in this block; it speeds up seeking. */
    uint64_t unsent;
    /* The byte position in this block at which the latest message to the replicas begins; it speeds up seeking. */
    size_t unsent_at;
} StreamBlock;

/* A read position in the replication backlog, at the start of a command or transaction. */
typedef struct StreamCursor {
    uint32_t block;
    size_t at;
    uint64_t offset;
} StreamCursor;

struct Repl {
    uint32_t ticks, cron_loops;
    NodeMs paused_until_ms; /* the end of the write pause; 0 if there is none */
    NodeId primary;
    bool has_backlog;
    bool has_unsent; /* the replication stream has grown since it was last sent to the replicas */
    ARRAY_OF(Attached) attached;
    uint32_t outside; /* the number of external replicas: real programs that sent SYNC or PSYNC */
    bool outside_dropped;  /* the server must disconnect the external replicas */
    uint64_t outside_sent; /* all external replicas have the stream up to this offset */
    Keyspace *keys;    /* the server's data; NULL in tests that simulate only offsets and sizes */
    DataDisk *disk;    /* the host's disk, to which a full sync writes the RDB; NULL in tests */
    bool write_failed; /* the last RDB from a primary did not fit on the disk */
    bool is_replaced;  /* a full sync has replaced the data, and the server has not been told yet */
    /* The replication backlog in blocks, oldest first. The first can also hold bytes that have left the backlog. */
    ARRAY_OF(StreamBlock) blocks;
    Text apply;   /* commands received and not yet taken by the server */
    Text applied; /* owns the commands that repl_next_apply returned last, until its next call */
    HostId host;
    AddrId addr, announced; /* the server's real address, and the one it gives its primary */
    ReplHistory id, id2;
    uint64_t id2_end;
    uint64_t offset;
    uint64_t data; /* the size of filler data, which is simulated without keys or contents */
    uint64_t backlog_start; /* the replication offset of the backlog's first byte */
    uint32_t no_replicas_since_s;
    uint64_t held;  /* bytes of size-only (keyless) writes that wait for the end of a write pause */
    bool has_child; /* a BGSAVE or BGREWRITEAOF is running, so no full sync can start */
    bool wants_save;        /* a disk-based full synchronization waits for a BGSAVE */
    bool is_selected;       /* the stream has selected a database (slaveseldb) */
    uint32_t database;      /* the database that the replication stream has selected */
    uint32_t good_replicas; /* replicas within min-replicas-max-lag when they were last counted */
    ReplStats stats;

    AddrId primary_addr;
    ReplState state;
    FollowStep step;
    LinkId link; /* the connection to the primary; LINK_NONE if there is none */
    /* The primary's replication ID. The replica's own ID equals it, unless DEBUG CHANGE-REPL-ID has changed that. */
    ReplHistory source_id;
    bool cached; /* this replica has kept a replication ID and offset for a partial resync */
    ReplHistory cached_id;
    uint64_t cached_offset;
    ReplHistory sync_id; /* the replication ID that FULLRESYNC named for the running full sync */
    uint64_t sync_offset;
    uint32_t sync_database;
    uint8_t sync_version;
    bool is_copy_waiting;  /* the whole RDB has arrived, but its loading is postponed */
    bool was_copy_refused; /* the last RDB had a version that this server cannot read */
    bool has_copy;         /* the whole RDB has arrived, and is not loaded yet */
    Blob copy;
    uint64_t copy_data;
    Lineage copy_lineage;
    ReplLoad load;
    ReplLoading loading;  /* whether the RDB of the running full sync is loaded from the socket */
    bool has_loaded_file; /* the last full sync loaded its RDB from the disk, not from the socket */
    RdbChannel channel;
    bool is_channel_enabled;
    uint64_t buffer_limit, buffer_peak;
    bool has_aof;
    uint64_t fsynced; /* the replication offset up to which this server's AOF is fsynced */
    /* Attempts to connect to the primary: since the link was last up, and in total. */
    uint64_t attempts, attempts_total;
    uint32_t up_since_s;
    uint32_t save_delay_us;
    uint32_t last_io_s, down_since_s;

    uint32_t client_ids; /* client IDs assigned so far */
    /* The ID and creation time of the primary's entry in CLIENT LIST, which survives partial resynchronizations. */
    uint32_t primary_client, primary_client_since_s;
    bool holds_handshakes;
    StreamPause stream_pause;
    ARRAY_OF(ReplMsg) paused_stream; /* stream messages that wait for the end of a CLIENT PAUSE */

    uint32_t stop_points; /* a bit for each sync step that DEBUG REPL-PAUSE has selected */
    bool wants_stop;

    Blob own_password, primary_password;

    ReplState noted_state;
    NodeId noted_primary;
    uint64_t noted_offset;
    ARRAY_OF(ReplWish) wishes;
    uint32_t wish_head;
    NodeConfig cfg;
};

uint32_t repl_now_s(const NodeEnv *env);
ReplHistory repl_draw_id(NodeEnv *env);
bool repl_same_id(const ReplHistory *a, const ReplHistory *b);
bool repl_no_id(const ReplHistory *id);
void repl_wish(Repl *repl, ReplWish item, NodeEnv *env);
/* Queues a replication message for sending. If msg.bytes is 0, computes the message's size on the network. */
void repl_send(Repl *repl, LinkId link, ReplMsg msg, NodeEnv *env);
void repl_close(Repl *repl, LinkId link, NodeEnv *env);
/* Writes a trace record if the state of the link to the primary, or the replication offset, has changed. */
void repl_note_changes(Repl *repl, NodeEnv *env);

/* The primary's side of replication (repl_primary.c). */
uint32_t primary_replica_count(const Repl *repl); /* excludes replicas still in the handshake */
void primary_create_backlog(Repl *repl);
/* Sets a random replication ID, clears replid2 and creates an empty backlog. */
void primary_begin_history(Repl *repl, NodeEnv *env);
void primary_drop_backlog(Repl *repl);
/* Can the backlog serve a PSYNC with this ID from byte `offset` on (§10.3; masterTryPartialResynchronization)? */
bool primary_can_continue(const Repl *repl, const ReplHistory *id, uint64_t offset);
void primary_disconnect(Repl *repl, uint32_t index, NodeEnv *env); /* `index` is in Repl.attached */
void primary_disconnect_all(Repl *repl, NodeEnv *env);             /* Redis: disconnectSlaves */
void primary_count_good(Repl *repl, const NodeEnv *env); /* Redis: refreshGoodSlavesCount */
/* Appends to the stream, for the backlog and the replicas. Does nothing without a backlog (§10.1). */
void primary_append(Repl *repl, uint64_t bytes, Slice commands, NodeEnv *env);
bool primary_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env);
void primary_on_link_down(Repl *repl, LinkId link, NodeEnv *env);
void primary_cron(Repl *repl, NodeEnv *env);

/* Attaches a replica as if it had been online for a long time. Creates the backlog if there is none. */
void primary_adopt(Repl *repl, LinkId link, const Repl *replica, NodeEnv *env);

/* The primary's side of a full synchronization (repl_sync.c), which sends the RDB in messages of about this size. */
#define RDB_PIECE_BYTES ((uint64_t)1 << 20)
/* Queues a replica whose PSYNC was refused for a full synchronization, which may start at once. */
void sync_ask(Repl *repl, Attached *attached, NodeEnv *env);
void sync_need_backlog(Repl *repl, NodeEnv *env); /* creates the backlog for the first replica */
bool sync_is_due(const Repl *repl, const NodeEnv *env);
void sync_start_if_due(Repl *repl, NodeEnv *env); /* Redis: replicationStartPendingFork */
void sync_end_child_if_due(Repl *repl, const NodeEnv *env);
/* Returns the lowest offset that some replica has yet to be sent, or UINT64_MAX if none needs the stream. The backlog
 * must keep the stream from there on, even beyond its size, as during a full synchronization. */
uint64_t sync_first_unsent(const Repl *repl);

/* Returns true if the primary and this replica can do a full sync over two connections, with the same protocol. */
bool channel_is_agreed(const Repl *repl, const Attached *attached, const NodeEnv *env);
void channel_offer(Repl *repl, Attached *attached, NodeEnv *env);
void channel_on_request(Repl *repl, Attached *channel, const ReplMsg *msg,
                        NodeEnv *env); /* handles PSYNC on the connection for the RDB */
void channel_on_fork(Repl *repl, Attached *channel, NodeEnv *env);
/* Records that a replica now gets the stream on its main connection, while the connection with this client ID carries
 * its RDB. Returns false if there is no such RDB connection. */
bool channel_claim(Repl *repl, uint32_t client);
bool channel_is_open_for(const Repl *repl, const Attached *main_link);
uint32_t channel_unclaimed_count(const Repl *repl);

/* Returns the protocol for a synchronization over two connections that this server supports. */
ReplChannel channel_kind(const Repl *repl, const NodeEnv *env);
void channel_begin(Repl *repl, const ReplMsg *msg, NodeEnv *env); /* opens the RDB's connection */
void channel_on_link_up(Repl *repl, NodeEnv *env);
void channel_on_link_down(Repl *repl, NodeEnv *env);
void channel_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void channel_on_main_down(Repl *repl, NodeEnv *env);
void channel_on_main_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
bool channel_awaits_stream(const Repl *repl); /* the PSYNC of a dual-channel sync is unanswered */
/* Applies the buffered stream after the RDB is loaded. Returns false if the main connection has ended meanwhile. */
bool channel_finish(Repl *repl, NodeEnv *env);
void channel_stop(Repl *repl, NodeEnv *env); /* abandons a dual-channel sync and its buffer */
void channel_free(Repl *repl, Mem *mem);

/* Called when an RDB begins to arrive. Starts loading it from the socket if repl-diskless-load allows that. */
void aside_begin(Repl *repl, NodeEnv *env);

/* Starts a gradual transfer of an RDB, which takes rdb-key-save-delay for each of its `keys`. */
void slow_begin(Repl *repl, Attached *attached, SlowCopy copy, uint64_t keys, NodeEnv *env);
void slow_go_on(Repl *repl, NodeEnv *env); /* each tick: sends the due parts of delayed RDBs */
void slow_drop(Attached *attached, Mem *mem);

/* Stores `size` bytes of the replication stream in the backlog. Repl.offset must already include them. */
void stream_add(Repl *repl, uint64_t size, Slice commands, NodeEnv *env);
void stream_trim(Repl *repl); /* frees the stream data before the backlog's first byte */
void stream_clear(Repl *repl);
/* Returns a read position in the backlog: at the first command that ends after offset `from`, or else at the end. */
StreamCursor stream_seek(const Repl *repl, uint64_t from);
/* Reads the backlog's next command or transaction into *piece, and advances the cursor. Returns false at the end. */
bool stream_next(const Repl *repl, StreamCursor *cursor, StreamPiece *piece);
/* Returns the replication stream after offset `from`, encoded as the content of a message to a replica. */
Blob stream_pack(const Repl *repl, uint64_t from, NodeEnv *env);
bool stream_has_commands(Blob content); /* does this message have commands to execute? */
/* Adds a stream message from the primary to this replica's backlog, and queues its commands for execution. */
void stream_unpack(Repl *repl, Blob content, NodeEnv *env);
/* Appends the commands of a stream message to contents->commands. */
void stream_list_commands(Blob content, ReplContents *contents);

/* The replica's side of replication (repl_replica.c). This function frees an RDB that was received but not loaded. */
void follow_drop_copy(Repl *repl, Mem *mem);
/* Before loading a full sync: drops the cached position and this server's replicas (replicationAttachToNewMaster). */
void follow_attach_anew(Repl *repl, NodeEnv *env);
void follow_connect(Repl *repl, NodeEnv *env); /* dials the primary (connectWithMaster) */
/* Closes the link to the primary, and keeps the position for a partial resynchronization. */
void follow_stop(Repl *repl, NodeEnv *env);
/* Abandons the synchronization. The next attempt is made in the next second. */
void follow_give_up(Repl *repl, NodeEnv *env);
ReplMsg follow_conf(const Repl *repl, const NodeEnv *env);
void follow_on_fullresync(Repl *repl, const ReplMsg *msg);
void follow_on_rdb(Repl *repl, const ReplMsg *msg, NodeEnv *env);
/* Starts to load a received RDB, unless it must wait for the next cron tick or for a dual-channel sync's stream. */
void follow_open_if_due(Repl *repl, NodeEnv *env);
void follow_on_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void follow_on_link_up(Repl *repl, NodeEnv *env);
void follow_on_link_down(Repl *repl, NodeEnv *env);
void follow_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
/* Returns true if the replica could not read the version of the last RDB, and therefore reconnects in each tick. */
bool follow_asks_again(const Repl *repl);
void follow_cron(Repl *repl, NodeEnv *env);

void repl_new_primary_client(Repl *repl, const NodeEnv *env); /* replicationCreateMasterClient */
void repl_hold_message(Attached *attached, const ReplMsg *msg, Mem *mem);

/* A replication ID as 40 hexadecimal digits. */
typedef struct HistoryText {
    char chars[REPL_ID_SIZE + 1];
} HistoryText;
HistoryText repl_history_text(const ReplHistory *id);
/* Logs why a partial resynchronization is refused. */
void repl_log_refusal(const Repl *repl, const Attached *attached, const ReplMsg *psync,
                      const NodeEnv *env);
void repl_log_lost_replica(const Attached *attached, const NodeEnv *env);
void repl_log_timeout(const Repl *repl, const NodeEnv *env);   /* logs a timeout of the primary */
void repl_log_link_down(const Repl *repl, const NodeEnv *env); /* logs a failed connect or sync */
/* Updates the letter (M or S) by which each line of the server's log shows its role. */
void repl_log_role(const Repl *repl, const NodeEnv *env);

uint32_t replmsg_wire_bytes(const ReplMsg *msg);

/* These get and set the keyspace's Lineage, which identifies the writes that it contains; 0 without a keyspace. */
Lineage repl_lineage(const Repl *repl);
void repl_set_lineage(Repl *repl, Lineage lineage);
uint32_t replmsg_clamp(uint64_t bytes); /* limits a size on the wire to 4 GB */

#endif
