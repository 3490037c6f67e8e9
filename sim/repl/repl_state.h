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
    ATTACH_HANDSHAKE,    /* not yet a replica */
    ATTACH_WAIT_CHANNEL, /* Redis: a main connection before the fork for its RDB channel */
    ATTACH_WAIT_START,   /* asked for a full sync; the RDB is not begun (WAIT_BGSAVE_START) */
    ATTACH_SAVING,       /* a child writes the RDB to the disk first (WAIT_BGSAVE_END) */
    ATTACH_SENDING,      /* a child sends the RDB; the stream waits for the first ACK */
    ATTACH_SENDING_FILE, /* the RDB is sent from the disk, without a child (SEND_BULK) */
    ATTACH_BUFFERING,    /* gets the stream while the RDB goes over its RDB channel */
    ATTACH_ONLINE
} AttachPhase;

/* The RDB of a full synchronization that is sent in pieces over some time. */
typedef struct SlowCopy {
    Blob image;
    uint64_t data, bytes; /* `data` as in ReplMsg; `bytes` remain to be sent */
    Lineage lineage;
    uint32_t pieces; /* still to be sent; 0 if no transfer is running */
    NodeMs due_ms, step_ms;
} SlowCopy;

typedef struct Attached {
    LinkId link;
    AddrId addr, listens; /* the announced address, and the real one */
    AttachPhase phase;
    uint8_t version; /* the replica's RDB version, from the handshake */
    uint64_t sent;   /* stream offset up to which it was served */
    uint64_t acked, fsynced;
    ReplChannel channel;       /* the protocol that the replica offered in the handshake */
    bool is_rdb_channel;       /* this connection carries only the RDB */
    uint32_t main_client;      /* for an RDB channel: the client ID of its main connection */
    bool is_claimed;           /* for an RDB channel: its main connection now gets the stream */
    bool fits_socket;          /* ATTACH_SENDING: the kernel has buffered the whole RDB */
    bool is_child_done;        /* the child has ended without an ACK, because of fits_socket */
    uint32_t since_s;          /* the start of the phase; for ATTACH_ONLINE, the last ACK */
    uint32_t client, opened_s; /* for CLIENT LIST */
    ReplMsgKind last;          /* the replica's last message */
    bool is_held;              /* CLIENT PAUSE: `held` waits to be answered */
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
    ReplChannel kind; /* CHANNEL_NONE if no such synchronization is running */
    LinkId link;      /* LINK_NONE before repl_link_opened, and after the RDB */
    uint32_t main_client;
    bool has_stream;     /* the primary sends the stream on the main connection */
    bool is_main_closed; /* the main connection has ended, and the replica has not noticed yet */
    ARRAY_OF(ReplMsg) buffer; /* of the stream, including what is unread (repl_unread) */
    uint64_t bytes;           /* the bytes of stream in `buffer` */
} RdbChannel;

/* A part of the stream that is sent and stored as one: one propagated command or transaction, a
 * PING, or a length without content (repl_feed). */
typedef struct StreamPiece {
    uint64_t size;
    Slice commands; /* empty: no content */
} StreamPiece;

/* Consecutive pieces, in the format in which a message carries them. */
typedef struct StreamBlock {
    uint64_t start, end; /* offsets before and after them */
    ByteWriter pieces;
    /* The offset of the last piece that was added when all earlier ones had been sent. */
    uint64_t unsent;
    /* The position of that piece in `pieces`, where the next message usually begins. */
    size_t unsent_at;
} StreamBlock;

/* A position in the stream, at the start of a piece. */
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
    bool has_unsent; /* the stream has grown in this turn */
    ARRAY_OF(Attached) attached;
    uint32_t outside;      /* the number of external replicas (repl_outside.c) */
    bool outside_dropped;  /* the server must disconnect the external replicas */
    uint64_t outside_sent; /* all external replicas have the stream up to this offset */
    Keyspace *keys;        /* NULL in tests */
    DataDisk *disk;        /* NULL in tests */
    bool write_failed;     /* the last RDB from a primary did not fit on the disk */
    bool is_replaced;      /* repl_take_replaced */
    /* The backlog, oldest first; the first block may begin before backlog_start. */
    ARRAY_OF(StreamBlock) blocks;
    Text apply;   /* commands received and not yet taken by the server */
    Text applied; /* what repl_next_apply gave last */
    HostId host;
    AddrId addr, announced; /* the real address, and the one set by repl_announce */
    ReplHistory id, id2;
    uint64_t id2_end;
    uint64_t offset;
    uint64_t data;          /* size of the data set */
    uint64_t backlog_start; /* the offset of the backlog's first byte; it ends at `offset` */
    uint32_t no_replicas_since_s;
    uint64_t held;          /* bytes of repl_feed that wait for the end of the write pause */
    bool has_child;         /* the server saves or rewrites: no full synchronisation starts */
    bool wants_save;        /* a disk-based full synchronization waits for a BGSAVE */
    bool is_selected;       /* the stream has selected a database (slaveseldb) */
    uint32_t database;      /* repl_stream_database */
    uint32_t good_replicas; /* as last counted: repl_good_replicas */
    ReplStats stats;

    AddrId primary_addr;
    ReplState state;
    FollowStep step;
    LinkId link; /* to the primary; LINK_NONE until repl_link_opened */
    /* The ID of the history that the primary sends. It equals `id`, unless that was changed since. */
    ReplHistory source_id;
    bool cached; /* a partial resynchronization from cached_id and cached_offset can be tried */
    ReplHistory cached_id;
    uint64_t cached_offset;
    ReplHistory sync_id; /* of the full sync in progress */
    uint64_t sync_offset;
    uint32_t sync_database;
    uint8_t sync_version;
    bool is_copy_waiting;  /* the whole RDB is on the disk, and the cron has not noticed yet */
    bool was_copy_refused; /* the last RDB had a version that this server cannot read */
    bool has_copy;         /* the whole RDB has arrived, and is not loaded yet */
    Blob copy;
    uint64_t copy_data;
    Lineage copy_lineage;
    ReplLoad load;
    ReplLoading loading;  /* in state REPL_SYNC */
    bool has_loaded_file; /* repl_loaded_from_file */
    RdbChannel channel;
    bool is_channel_enabled;
    uint64_t buffer_limit, buffer_peak;
    bool has_aof;
    uint64_t fsynced; /* repl_set_fsynced */
    /* Connection attempts since the link was last up, and in total. */
    uint64_t attempts, attempts_total;
    uint32_t up_since_s;
    uint32_t save_delay_us;
    uint32_t last_io_s, down_since_s;

    uint32_t client_ids; /* client IDs assigned so far */
    /* The client that represents the primary. It survives partial resynchronizations. */
    uint32_t primary_client, primary_client_since_s;
    bool holds_handshakes;
    StreamPause stream_pause;
    ARRAY_OF(ReplMsg) paused_stream; /* what the primary has sent during stream_pause */

    uint32_t stop_points; /* a bit for each enabled StopPoint */
    bool wants_stop;

    Blob own_password, primary_password;

    ReplState noted_state;
    NodeId noted_primary;
    uint64_t noted_offset;
    ARRAY_OF(ReplWish) wishes;
    uint32_t wish_head;
    NodeConfig cfg;
};

/* repl.c */
uint32_t repl_now_s(const NodeEnv *env);
ReplHistory repl_draw_id(NodeEnv *env);
bool repl_same_id(const ReplHistory *a, const ReplHistory *b);
bool repl_no_id(const ReplHistory *id);
void repl_wish(Repl *repl, ReplWish item, NodeEnv *env);
/* Queues a message for sending. Computes msg.bytes if that is 0. */
void repl_send(Repl *repl, LinkId link, ReplMsg msg, NodeEnv *env);
void repl_close(Repl *repl, LinkId link, NodeEnv *env);
/* Records SELF_REPL and SELF_OFFSET in the trace if they have changed. Every entry point calls it last. */
void repl_note_changes(Repl *repl, NodeEnv *env);

/* repl_primary.c */
uint32_t primary_replica_count(const Repl *repl); /* attached, handshakes not counted */
void primary_create_backlog(Repl *repl);
/* Draws a new replication ID, clears ID2 and creates an empty backlog. */
void primary_begin_history(Repl *repl, NodeEnv *env);
void primary_drop_backlog(Repl *repl);
/* masterTryPartialResynchronization: §10.3. `offset` is the first byte wanted. */
bool primary_can_continue(const Repl *repl, const ReplHistory *id, uint64_t offset);
void primary_disconnect(Repl *repl, uint32_t index, NodeEnv *env); /* `index` is in Repl.attached */
void primary_disconnect_all(Repl *repl, NodeEnv *env);             /* disconnectSlaves */
void primary_count_good(Repl *repl, const NodeEnv *env);           /* refreshGoodSlavesCount */
/* Appends to the stream, for the backlog and the replicas. Does nothing without a backlog (§10.1). */
void primary_append(Repl *repl, uint64_t bytes, Slice commands, NodeEnv *env);
bool primary_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env);
void primary_on_link_down(Repl *repl, LinkId link, NodeEnv *env);
void primary_cron(Repl *repl, NodeEnv *env);

/* Attaches a replica as if it had been online for a long time. Creates the backlog if there is none. */
void primary_adopt(Repl *repl, LinkId link, const Repl *replica, NodeEnv *env);

/* repl_sync.c */
#define RDB_PIECE_BYTES ((uint64_t)1 << 20)
/* Queues a replica whose PSYNC was refused for a full synchronization, which may start at once. */
void sync_ask(Repl *repl, Attached *attached, NodeEnv *env);
void sync_need_backlog(Repl *repl, NodeEnv *env); /* creates it for the first replica */
void sync_start_if_due(Repl *repl, NodeEnv *env); /* replicationStartPendingFork */
void sync_end_child_if_due(Repl *repl, const NodeEnv *env);
/* Returns the lowest offset that some replica has yet to get. That concerns replicas in a full synchronization, and all
 * others in a turn that writes more than the backlog holds. Returns UINT64_MAX if there is no such replica. */
uint64_t sync_first_unsent(const Repl *repl);

/* channel_primary.c */
/* Whether both sides want two connections; if so, channel_offer answers a PSYNC that cannot continue. */
bool channel_is_agreed(const Repl *repl, const Attached *attached, const NodeEnv *env);
void channel_offer(Repl *repl, Attached *attached, NodeEnv *env);
void channel_on_request(Repl *repl, Attached *channel, const ReplMsg *msg,
                        NodeEnv *env); /* PSYNC */
void channel_on_fork(Repl *repl, Attached *channel, NodeEnv *env);
/* Notes that a main connection continues from the RDB of the channel with this client ID. Returns false if there is no
 * such channel. */
bool channel_claim(Repl *repl, uint32_t client);
bool channel_is_open_for(const Repl *repl, const Attached *main_link);
uint32_t channel_unclaimed_count(const Repl *repl);

/* channel_replica.c */
/* Returns the protocol for a synchronization over two connections that this server supports. */
ReplChannel channel_kind(const Repl *repl, const NodeEnv *env);
void channel_begin(Repl *repl, const ReplMsg *msg, NodeEnv *env); /* after USE_CHANNEL */
void channel_on_link_up(Repl *repl, NodeEnv *env);
void channel_on_link_down(Repl *repl, NodeEnv *env);
void channel_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void channel_on_main_down(Repl *repl, NodeEnv *env);
void channel_on_main_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
bool channel_awaits_stream(const Repl *repl); /* the main connection has no CONTINUE yet */
/* Applies the buffered stream after the RDB is loaded. Returns false if the main connection has ended meanwhile. */
bool channel_finish(Repl *repl, NodeEnv *env);
void channel_stop(Repl *repl, NodeEnv *env); /* closes the channel, and drops the buffer */
void channel_free(Repl *repl, Mem *mem);

/* repl_aside.c: called when an RDB begins to arrive, which may be loaded as it arrives (repl-diskless-load). */
void aside_begin(Repl *repl, NodeEnv *env);

/* repl_slow.c */
void slow_begin(Repl *repl, Attached *attached, SlowCopy copy, uint64_t keys, NodeEnv *env);
void slow_go_on(Repl *repl, NodeEnv *env); /* sends the pieces that are due; called in each tick */
void slow_drop(Attached *attached, Mem *mem);

/* repl_stream.c */
/* Stores a piece of the stream. Repl.offset must already include its size. */
void stream_add(Repl *repl, uint64_t size, Slice commands, NodeEnv *env);
void stream_trim(Repl *repl); /* drops blocks that lie before the backlog */
void stream_clear(Repl *repl);
/* Returns a cursor at the first piece that ends after `from`, or past the last block if there is none. */
StreamCursor stream_seek(const Repl *repl, uint64_t from);
/* Reads a piece and moves behind it. Returns false at the end. */
bool stream_next(const Repl *repl, StreamCursor *cursor, StreamPiece *piece);
/* The pieces after `from`, as the content of a message. */
Blob stream_pack(const Repl *repl, uint64_t from, NodeEnv *env);
bool stream_has_commands(Blob content); /* false if it holds only pieces such as PING */
/* Unpacks the content of a message: adds its pieces to the backlog, and queues its commands to be applied. */
void stream_unpack(Repl *repl, Blob content, NodeEnv *env);

/* repl_replica.c */
void follow_drop_copy(Repl *repl, Mem *mem);
void follow_attach_anew(Repl *repl, NodeEnv *env); /* replicationAttachToNewMaster */
void follow_connect(Repl *repl, NodeEnv *env);     /* connectWithMaster */
/* Closes the link to the primary, and keeps the position for a partial resynchronization. */
void follow_stop(Repl *repl, NodeEnv *env);
/* Abandons the synchronization. The next attempt is made in the next second. */
void follow_give_up(Repl *repl, NodeEnv *env);
ReplMsg follow_conf(const Repl *repl, const NodeEnv *env);
void follow_on_fullresync(Repl *repl, const ReplMsg *msg);
void follow_on_rdb(Repl *repl, const ReplMsg *msg, NodeEnv *env);
/* Proceeds to load an RDB that has arrived, unless it must still wait. */
void follow_open_if_due(Repl *repl, NodeEnv *env);
void follow_on_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void follow_on_link_up(Repl *repl, NodeEnv *env);
void follow_on_link_down(Repl *repl, NodeEnv *env);
void follow_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
/* Returns true if the replica has refused an RDB, and therefore reconnects in each tick. */
bool follow_asks_again(const Repl *repl);
void follow_cron(Repl *repl, NodeEnv *env);

/* repl_clients.c */
void repl_new_primary_client(Repl *repl, const NodeEnv *env); /* replicationCreateMasterClient */
void repl_hold_message(Attached *attached, const ReplMsg *msg, Mem *mem);

/* repl_log.c */
typedef struct HistoryText {
    char chars[REPL_ID_SIZE + 1];
} HistoryText;
HistoryText repl_history_text(const ReplHistory *id);
/* Logs why a partial resynchronization is refused. */
void repl_log_refusal(const Repl *repl, const Attached *attached, const ReplMsg *psync,
                      const NodeEnv *env);
void repl_log_lost_replica(const Attached *attached, const NodeEnv *env);
void repl_log_timeout(const Repl *repl, const NodeEnv *env);   /* of the link to the primary */
void repl_log_link_down(const Repl *repl, const NodeEnv *env); /* before it was established */
/* Updates the role letter of the log lines. */
void repl_log_role(const Repl *repl, const NodeEnv *env);

/* repl_msg.c */
uint32_t replmsg_wire_bytes(const ReplMsg *msg);

/* repl_lineage.c: these get and set the lineage of the Repl's keyspace, if it has one. */
Lineage repl_lineage(const Repl *repl);
void repl_set_lineage(Repl *repl, Lineage lineage);
uint32_t replmsg_clamp(uint64_t bytes); /* limits a size on the wire to 4 GB */

#endif
