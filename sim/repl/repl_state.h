/* repl_state.h -- the inside of a Repl, shared by the files of sim/repl only.
 *
 *   repl.c          life, time, facts, wishes    repl_primary.c  attached replicas, PSYNC, stream
 *   repl_slow.c     sending a copy slowly        repl_aside.c    loading a copy as it comes
 *   repl_replica.c  following a primary          repl_sync.c     giving replicas a whole copy
 *   repl_stream.c   contents of the stream       repl_msg.c      messages
 *   repl_text.c     INFO                            repl_outside.c  replicas that are no nodes
 *   repl_clients.c  what CLIENT shows and closes   repl_log.c  lines of the server log
 *   repl_lineage.c  which writes its copies of the data contain
 *   channel_primary.c, channel_replica.c  a full synchronization over two connections
 *
 * Always holds: a primary has state REPL_NONE, primary NODE_NONE and no link. A replica that is
 * REPL_CONNECTED has processed exactly `offset` bytes of its primary's history. Words of Redis: id
 * = replid, id2 = replid2, id2_end = second_replid_offset, offset = master_repl_offset, cached =
 * cached_master. */
#ifndef REPL_STATE_H
#define REPL_STATE_H

#include "sim/base/bytes.h"
#include "sim/repl/repl.h"
#include "sim/repl/repl_pause.h"

#define REPL_PING_BYTES 14 /* of stream: *1 $4 PING, §10.1 */

/* How far an inbound replication link has come. */
typedef enum AttachPhase {
    ATTACH_HANDSHAKE,    /* not yet a replica */
    ATTACH_WAIT_CHANNEL, /* Redis: a main connection before the fork for its RDB channel */
    ATTACH_WAIT_START,   /* asked for a full sync; the RDB is not begun (WAIT_BGSAVE_START) */
    ATTACH_SAVING,       /* a child writes the RDB to the disk first (WAIT_BGSAVE_END) */
    ATTACH_SENDING,      /* a child sends the RDB; the stream waits for the first ACK */
    ATTACH_SENDING_FILE, /* the same from the disk: no child is needed (SEND_BULK) */
    ATTACH_BUFFERING,    /* gets the stream while the RDB goes over its RDB channel */
    ATTACH_ONLINE
} AttachPhase;

/* A copy that is sent in pieces over some time. */
typedef struct SlowCopy {
    Blob image;
    uint64_t data, bytes; /* as ReplMsg.data; still to be sent */
    Lineage lineage;
    uint32_t pieces; /* still to be sent; 0: there is none */
    NodeMs due_ms, step_ms;
} SlowCopy;

typedef struct Attached {
    LinkId link;
    AddrId addr, listens; /* as the replica announces it; the true one */
    AttachPhase phase;
    uint8_t version; /* of the RDB format, as it said in the handshake */
    uint64_t sent;   /* stream offset up to which it was served */
    uint64_t acked, fsynced;
    ReplChannel channel;       /* that it offered in the handshake */
    bool is_rdb_channel;       /* this connection gets the RDB alone, ... */
    uint32_t main_client;      /* ... for this main connection, ... */
    bool is_claimed;           /* ... which gets the stream now */
    bool fits_socket;          /* SENDING: the kernel has taken the whole RDB, ... */
    bool is_child_done;        /* ... so the child has ended without an ACK */
    uint32_t since_s;          /* of the phase; ONLINE: of the last ACK */
    uint32_t client, opened_s; /* for CLIENT LIST */
    ReplMsgKind last;          /* what it said last */
    bool is_held;              /* CLIENT PAUSE: `held` waits to be answered */
    ReplMsg held;
    OutputExcess excess;
    SlowCopy slow;
} Attached;

/* Steps of REPL_CONNECTING. */
typedef enum FollowStep {
    FOLLOW_CONNECT,
    FOLLOW_PONG,
    FOLLOW_CONF,
    FOLLOW_PSYNC,
    FOLLOW_CHANNEL
} FollowStep;

/* A replica's full synchronization over two connections. */
typedef struct RdbChannel {
    ReplChannel kind; /* CHANNEL_NONE: there is none */
    LinkId link;      /* LINK_NONE before repl_link_opened, and after the RDB */
    uint32_t main_client;
    bool has_stream;          /* the primary sends it on the main connection */
    bool is_main_closed;      /* and the replica has not noticed it yet */
    ARRAY_OF(ReplMsg) buffer; /* of the stream, including what is unread (repl_unread) */
    uint64_t bytes;           /* of stream in it */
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
    uint64_t
        unsent; /* the offset before the last piece that was added when all others had been sent ... */
    size_t unsent_at; /* ... and its place in `pieces`: the next message usually begins there */
} StreamBlock;

/* The place before a piece. */
typedef struct StreamCursor {
    uint32_t block;
    size_t at;
    uint64_t offset;
} StreamCursor;

struct Repl {
    uint32_t ticks, cron_loops;
    NodeMs paused_until_ms; /* writes; 0 not paused */
    NodeId primary;
    bool has_backlog;
    bool has_unsent; /* the stream has grown in this turn */
    ARRAY_OF(Attached) attached;
    uint32_t outside;             /* replicas that are no nodes (repl_outside.c) */
    bool outside_dropped;         /* ... have to go */
    uint64_t outside_sent;        /* they all have the stream up to here */
    Keyspace *keys;               /* NULL in tests */
    DataDisk *disk;               /* NULL in tests */
    bool write_failed;            /* the last copy from a primary did not fit on it */
    bool is_replaced;             /* repl_take_replaced */
    ARRAY_OF(StreamBlock) blocks; /* of the backlog, oldest first; the first may begin before it */
    Text apply;                   /* commands received and not yet taken by the server */
    Text applied;                 /* what repl_next_apply gave last */
    HostId host;
    AddrId addr, announced; /* where it listens; repl_announce */
    ReplHistory id, id2;
    uint64_t id2_end;
    uint64_t offset;
    uint64_t data;          /* size of the data set */
    uint64_t backlog_start; /* offset of its first byte; it ends at `offset` */
    uint32_t no_replicas_since_s;
    uint64_t held;          /* fed while paused */
    bool has_child;         /* the server saves or rewrites: no full synchronisation starts */
    bool wants_save;        /* a full synchronisation by way of the disk is to start */
    bool is_selected;       /* the stream has said which database it is about (slaveseldb) */
    uint32_t database;      /* repl_stream_database */
    uint32_t good_replicas; /* as last counted: repl_good_replicas */
    ReplStats stats;

    AddrId primary_addr;
    ReplState state;
    FollowStep step;
    LinkId link; /* to the primary; LINK_NONE also between the wish and repl_link_opened */
    /* Of the history that the primary sends; `id`, unless that was changed. */
    ReplHistory source_id;
    bool cached; /* cached_id, cached_offset: what can be continued */
    ReplHistory cached_id;
    uint64_t cached_offset;
    ReplHistory sync_id; /* of the full sync in progress */
    uint64_t sync_offset;
    uint32_t sync_database;
    uint8_t sync_version;
    bool is_copy_waiting;  /* all of it is on the disk, and the cron has not noticed that yet */
    bool was_copy_refused; /* the last one had a version that cannot be read */
    bool has_copy;         /* all of it is there, and it is not loaded yet */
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
    uint64_t fsynced;                  /* repl_set_fsynced */
    uint64_t attempts, attempts_total; /* to connect: since the link was last up; ever */
    uint32_t up_since_s;
    uint32_t save_delay_us;
    uint32_t last_io_s, down_since_s;

    uint32_t client_ids;                             /* given so far */
    uint32_t primary_client, primary_client_since_s; /* it lives as long as the history goes on */
    bool holds_handshakes;
    StreamPause stream_pause;
    ARRAY_OF(ReplMsg) paused_stream; /* what has come from the primary during that pause */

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
/* Fills in msg.bytes if that is 0. */
void repl_send(Repl *repl, LinkId link, ReplMsg msg, NodeEnv *env);
void repl_close(Repl *repl, LinkId link, NodeEnv *env);
/* Notes what has changed since the last time: SELF_REPL, SELF_OFFSET. Every entry point ends with
 * it. */
void repl_note_changes(Repl *repl, NodeEnv *env);

/* repl_primary.c */
uint32_t primary_replica_count(const Repl *repl); /* attached, handshakes not counted */
void primary_create_backlog(Repl *repl);
void primary_begin_history(Repl *repl, NodeEnv *env); /* with a backlog from scratch */
void primary_drop_backlog(Repl *repl);
/* masterTryPartialResynchronization: §10.3. `offset` is the first byte wanted. */
bool primary_can_continue(const Repl *repl, const ReplHistory *id, uint64_t offset);
void primary_disconnect(Repl *repl, uint32_t index, NodeEnv *env); /* one of `attached` */
void primary_disconnect_all(Repl *repl, NodeEnv *env);             /* disconnectSlaves */
void primary_count_good(Repl *repl, const NodeEnv *env);           /* refreshGoodSlavesCount */
/* The stream grows: backlog, replicas. Does nothing without a backlog (§10.1). */
void primary_append(Repl *repl, uint64_t bytes, Slice commands, NodeEnv *env);
bool primary_on_message(Repl *repl, LinkId link, const ReplMsg *msg, NodeEnv *env);
void primary_on_link_down(Repl *repl, LinkId link, NodeEnv *env);
void primary_cron(Repl *repl, NodeEnv *env);

/* A replica that has been online for long; the first one makes the backlog. */
void primary_adopt(Repl *repl, LinkId link, const Repl *replica, NodeEnv *env);

/* repl_sync.c */
#define RDB_PIECE_BYTES ((uint64_t)1 << 20)
/* PSYNC could not go on: the replica waits for a copy, which may start at once. */
void sync_ask(Repl *repl, Attached *attached, NodeEnv *env);
void sync_need_backlog(Repl *repl, NodeEnv *env); /* for the first replica */
void sync_start_if_due(Repl *repl, NodeEnv *env); /* replicationStartPendingFork */
void sync_end_child_if_due(Repl *repl, const NodeEnv *env);
/* The offset from which on replicas still have to get the stream: those that are getting a copy, and
 * all others in a turn that writes more than the backlog holds. UINT64_MAX: there are none. */
uint64_t sync_first_unsent(const Repl *repl);

/* channel_primary.c */
/* Whether both sides want two connections; if so, channel_offer answers a PSYNC that cannot continue. */
bool channel_is_agreed(const Repl *repl, const Attached *attached, const NodeEnv *env);
void channel_offer(Repl *repl, Attached *attached, NodeEnv *env);
void channel_on_request(Repl *repl, Attached *channel, const ReplMsg *msg,
                        NodeEnv *env); /* PSYNC */
void channel_on_fork(Repl *repl, Attached *channel, NodeEnv *env);
/* A main connection continues from the file of the channel with this ID; false: there is none. */
bool channel_claim(Repl *repl, uint32_t client);
bool channel_is_open_for(const Repl *repl, const Attached *main_link);
uint32_t channel_unclaimed_count(const Repl *repl);

/* channel_replica.c */
ReplChannel channel_kind(const Repl *repl, const NodeEnv *env);   /* that this server speaks */
void channel_begin(Repl *repl, const ReplMsg *msg, NodeEnv *env); /* after USE_CHANNEL */
void channel_on_link_up(Repl *repl, NodeEnv *env);
void channel_on_link_down(Repl *repl, NodeEnv *env);
void channel_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void channel_on_main_down(Repl *repl, NodeEnv *env);
void channel_on_main_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
bool channel_awaits_stream(const Repl *repl); /* the main connection has no CONTINUE yet */
/* The file is loaded: applies the buffer. False: the main connection has ended meanwhile. */
bool channel_finish(Repl *repl, NodeEnv *env);
void channel_stop(Repl *repl, NodeEnv *env); /* closes the channel, and drops the buffer */
void channel_free(Repl *repl, Mem *mem);

/* repl_aside.c: the copy begins to come. */
void aside_begin(Repl *repl, NodeEnv *env);

/* repl_slow.c */
void slow_begin(Repl *repl, Attached *attached, SlowCopy copy, uint64_t keys, NodeEnv *env);
void slow_go_on(Repl *repl, NodeEnv *env); /* each tick */
void slow_drop(Attached *attached, Mem *mem);

/* repl_stream.c */
void stream_add(Repl *repl, uint64_t size, Slice commands, NodeEnv *env); /* the offset has grown */
void stream_trim(Repl *repl); /* drops blocks that lie before the backlog */
void stream_clear(Repl *repl);
/* Before the first piece that ends after `from`; behind the last block if there is none. */
StreamCursor stream_seek(const Repl *repl, uint64_t from);
/* Reads a piece and moves behind it. Returns false at the end. */
bool stream_next(const Repl *repl, StreamCursor *cursor, StreamPiece *piece);
/* The pieces after `from`, as the content of a message. */
Blob stream_pack(const Repl *repl, uint64_t from, NodeEnv *env);
bool stream_has_commands(Blob content); /* a PING is a piece without any */
/* Takes such content: pieces into the own backlog, commands to be applied. */
void stream_unpack(Repl *repl, Blob content, NodeEnv *env);

/* repl_replica.c */
void follow_drop_copy(Repl *repl, Mem *mem);
void follow_attach_anew(Repl *repl, NodeEnv *env); /* replicationAttachToNewMaster */
void follow_connect(Repl *repl, NodeEnv *env);     /* connectWithMaster */
void follow_stop(Repl *repl, NodeEnv *env);    /* closes the link; keeps what can be continued */
void follow_give_up(Repl *repl, NodeEnv *env); /* the next attempt is made in the next second */
ReplMsg follow_conf(const Repl *repl, const NodeEnv *env);
void follow_on_fullresync(Repl *repl, const ReplMsg *msg);
void follow_on_rdb(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void follow_open_if_due(Repl *repl, NodeEnv *env); /* a copy that has arrived */
void follow_on_stream(Repl *repl, const ReplMsg *msg, NodeEnv *env);
void follow_on_link_up(Repl *repl, NodeEnv *env);
void follow_on_link_down(Repl *repl, NodeEnv *env);
void follow_on_message(Repl *repl, const ReplMsg *msg, NodeEnv *env);
bool follow_asks_again(const Repl *repl); /* for a copy, in each tick */
void follow_cron(Repl *repl, NodeEnv *env);

/* repl_clients.c */
void repl_new_primary_client(Repl *repl, const NodeEnv *env); /* replicationCreateMasterClient */
void repl_hold_message(Attached *attached, const ReplMsg *msg, Mem *mem);

/* repl_log.c */
typedef struct HistoryText {
    char chars[REPL_ID_SIZE + 1];
} HistoryText;
HistoryText repl_history_text(const ReplHistory *id);
void repl_log_refusal(const Repl *repl, const Attached *attached, const ReplMsg *psync,
                      const NodeEnv *env); /* why it cannot continue */
void repl_log_lost_replica(const Attached *attached, const NodeEnv *env);
void repl_log_timeout(const Repl *repl, const NodeEnv *env);   /* of the link to the primary */
void repl_log_link_down(const Repl *repl, const NodeEnv *env); /* before it was established */
void repl_log_role(const Repl *repl, const NodeEnv *env);      /* the letter in each line */

/* repl_msg.c */
uint32_t replmsg_wire_bytes(const ReplMsg *msg);

/* repl_lineage.c: that of its keys, if it has any. */
Lineage repl_lineage(const Repl *repl);
void repl_set_lineage(Repl *repl, Lineage lineage);
uint32_t replmsg_clamp(uint64_t bytes); /* at most 4 GB count on the wire */

#endif
