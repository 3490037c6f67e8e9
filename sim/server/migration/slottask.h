/* slottask.h -- This module implements Redis's atomic slot migration: CLUSTER MIGRATION IMPORT, STATUS and CANCEL
 * (protocol.md §13.4; Redis 8.4). A SlotTask is one side of such a migration.
 *
 * The operator sends the command to the destination, which creates a task and fetches the slots with all their keys.
 * The source creates a task with the same ID. The states are:
 *
 *   destination                                                  source
 *   none, connecting, auth-reply, handshake-reply  --SYNC-->     wait-rdbchannel
 *   syncslots-reply, init-rdbchannel         --RDBCHANNEL-->     wait-bgsave-start
 *   accumulate-buffer           <--keys, by the RDB channel--    send-bulk-and-stream, send-stream
 *                           <--changes, by the main channel--
 *   streaming-buffer, wait-stream-eof  --ACK, each 100 ms-->     handoff-prep, handoff: no write is executed
 *   takeover, completed: a new epoch        <--STREAM-EOF--      stream-eof
 *                                                                completed, when it hears of the new owner
 *
 * A failed task of the destination is retried every second, with another source if the slots have a new owner. A failed
 * task of the source waits until this or another destination connects. Retries end only when the task completes or is
 * cancelled. A node has one task at a time. */
#ifndef SERVER_SLOTTASK_H
#define SERVER_SLOTTASK_H

#include "sim/server/client.h"
#include "sim/server/migration/outbound.h"
#include "sim/server/migration/slotkeys.h"
#include "sim/server/migration/slotnews.h"

typedef enum SlotTaskState {
    TASK_NONE,
    TASK_CONNECTING,
    TASK_AUTH_REPLY,
    TASK_HANDSHAKE_REPLY,
    TASK_SEND_SYNCSLOTS, /* SYNCSLOTS is to be sent again, because the source was not ready */
    TASK_SYNCSLOTS_REPLY,
    TASK_INIT_RDBCHANNEL,
    TASK_ACCUMULATE_BUFFER,
    TASK_READY_TO_STREAM,
    TASK_STREAMING_BUFFER,
    TASK_WAIT_STREAM_EOF,
    TASK_TAKEOVER,
    TASK_WAIT_RDBCHANNEL,
    TASK_WAIT_BGSAVE_START,
    TASK_SEND_BULK_AND_STREAM,
    TASK_SEND_STREAM,
    TASK_HANDOFF_PREP,
    TASK_HANDOFF,
    TASK_STREAM_EOF,
    TASK_RDBCHANNEL_REPLY,
    TASK_RDBCHANNEL_TRANSFER,
    TASK_FAILED, /* not final: the destination retries, and the source waits for a retry */
    TASK_COMPLETED,
    TASK_CANCELED,
    TASK_STATE_COUNT
} SlotTaskState;

/* Error messages of a migration task (last_error in CLUSTER MIGRATION STATUS) that several files use. */
#define SLOTTASK_MAIN_TIMEOUT "Main channel - Connection timeout"
#define SLOTTASK_MAIN_CLOSED  "Main channel - Connection is closed"

/* One of the two connections that the destination of a slot migration opens to the source. */
typedef struct TaskChannel {
    SlotTaskState state;
    OutboundId conn; /* 0 if there is no connection */
    Text input;
    uint32_t consumed; /* the bytes at the start of `input` whose commands have been executed */
} TaskChannel;

typedef struct SlotTask {
    bool is_import;
    SlotTaskState state;
    char id[NODE_ID_SIZE];
    NodeId source, dest;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    Text ranges, error; /* `ranges` lists the slots, as in "0-99 200-200" */
    SlotNews news;
    SlotsId seen; /* the source's slots at the last check, to detect a change of owner */
    uint32_t retries;
    uint64_t created_ms, started_ms, ended_ms, paused_ms; /* Unix time; 0 until the event occurs */
    uint64_t heard_ms;
    uint64_t applied; /* bytes of the writes made since the snapshot that the destination applied */

    /* The destination's connections to the source: `main` for new writes, and `rdb` for the snapshot. */
    TaskChannel main, rdb;
    uint64_t accumulated; /* bytes of writes buffered at the destination when the snapshot ended */
    /* The destination has served its clients, so it now applies more of the writes buffered during the snapshot. */
    bool is_batch_due;
    bool has_logged_wait, has_logged_limit;

    /* On the source: the client IDs of the destination's connections for new writes and for the snapshot. */
    ClientId main_client, rdb_client;
    SlotTaskState rdb_state;
    SlotCopy copy;
    uint64_t snapshot_ms;  /* when the snapshot began */
    uint64_t caught_up_ms; /* when the destination reported having applied its buffered writes */
    uint64_t streamed; /* bytes of the writes made since the snapshot that the source has sent */
    uint64_t unsent;   /* bytes of forwarded writes that wait in the source's output buffer */
    bool has_child_failed;
} SlotTask;

/* What a replica knows of its primary's last slot migration, because it may have to delete the keys left behind. */
typedef struct ToldTask {
    bool is_import;
    SlotTaskState state;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} ToldTask;

/* The side and connection of a slot migration at which DEBUG ASM-FAILPOINT injects a failure. */
typedef enum TaskPoint {
    POINT_NONE,
    POINT_IMPORT_MAIN,
    POINT_IMPORT_RDB,
    POINT_MIGRATE_MAIN,
    POINT_MIGRATE_RDB
} TaskPoint;

/* The Redis slot migration tasks of one Server. */
typedef struct SlotTasks {
    SlotTask *active; /* the unfinished migration of this node, or NULL */
    /* A failed outgoing migration that was cancelled in this turn because the node has lost its slots; or NULL. */
    const SlotTask *abandoned;
    ARRAY_OF(SlotTask *) past; /* the completed and cancelled migrations, the oldest first */
    bool has_child;      /* a child process is sending keys, or its exit has not been noticed yet */
    SimTime child_until; /* when the child that sends the snapshot exits; 0 if not known yet */
    ToldTask *told;      /* on a replica: the migration that its primary has reported, or NULL */
    /* The number of cron ticks and the Unix time of the last one, valid while a migration exists. Every tenth tick
     * retries a failed import. Timeouts use this time, because redis-server reads its clock only once per tick. */
    uint64_t ticks, clock_ms;
    uint64_t buffer_peak; /* the largest input buffer of any import, in bytes */
    /* The destination's main link after STREAM-EOF. It counts as a replica: a demoted source closes it once synced. */
    ClientId ended_channel;
    TaskPoint fail_channel;
    SlotTaskState fail_state;
} SlotTasks;

void slottask_on_cron(Server *server, NodeEnv *env);
void slottask_before_sleep(Server *server, NodeEnv *env);
void slottask_deinit(Server *server);
bool slottask_is_fed(const Server *server);
void slottask_feed(Server *server, const SlotChange *change, NodeEnv *env);
void slottask_end_feed(Server *server, NodeEnv *env);
void slottask_add_hidden(const Server *server, uint64_t *hidden);
bool slottask_has_child(const Server *server);
bool slottask_migrates(const Server *server); /* is it the source of a running migration? */
bool slottask_is_quiet(const Server *server);
/* Which connection of a migration's destination a client is, if any. The source lists them among its replicas. */
typedef enum TaskClient { TASK_CLIENT_NONE, TASK_CLIENT_MAIN, TASK_CLIENT_RDB } TaskClient;
TaskClient slottask_client_kind(const Server *server, const Client *client);
uint32_t slottask_client_count(const Server *server);
/* Cancels this node's unfinished slot migration, if there is one. */
void slottask_stop(Server *server, const char *reason, NodeEnv *env);
/* Called when the node becomes a replica: cancels its slot migration, and key deletions that have not started. */
void slottask_on_demotion(Server *server, NodeEnv *env);

void slottask_append_memory(const Server *server, Text *out); /* appends fields to INFO memory */
/* Is this destination applying the writes that it buffered during the snapshot? Each batch of them needs a turn. */
bool slottask_has_batches(const Server *server);

void slottask_on_idle(Server *server); /* lets an import apply more of its buffered writes */
/* Returns how many received bytes a destination leaves unread on this connection because its buffer is full. */
uint64_t slottask_unread(const Server *server, OutboundId conn);
/* Records how many bytes of output for this client do not fit into the socket buffers. */
void slottask_set_unsent(Server *server, ClientId client, uint64_t bytes);

/* Creates one side of a slot migration. This and the following functions are for the slottask*.c files only. */
SlotTask *slottask_create(Server *server, bool is_import, const uint64_t *slots, NodeEnv *env);
void slottask_enter(Server *server, SlotTask *task, SlotTaskState state, NodeEnv *env);
/* Fails the current attempt of a migration, and stores the formatted reason for CLUSTER MIGRATION STATUS. */
void slottask_fail(Server *server, SlotTask *task, NodeEnv *env, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Cancels a slot migration, and moves it to the list of past ones, so that it is not retried. */
void slottask_cancel(Server *server, SlotTask *task, const char *reason, NodeEnv *env);
void slottask_complete(Server *server, SlotTask *task, NodeEnv *env);
/* Reports the state of a task to the replicas, through the replication stream. */
void slottask_tell(Server *server, const SlotTask *task, NodeEnv *env);
/* On a replica: stores the state of a migration that its primary reports with CLUSTER SYNCSLOTS CONF ASM-TASK. */
void slottask_take_told(Server *server, Slice words);
/* Returns true if this node must not delete the keys of the slots that it has just lost. Either their deletion is
 * already scheduled, or they are exactly the slots of its failed outgoing migration, whose keys Redis keeps hidden. */
bool slottask_keeps_lost_keys(const Server *server, const uint64_t *lost);
/* Records that this replica has synchronized with a primary that is importing the slots in `ranges`. */
void slottask_track_import(Server *server, Slice ranges);
/* Executes a CLUSTER SYNCSLOTS request. */
void slottask_hear(Request *request);
/* Parses slot ranges from argument `first` on. Returns false after an error reply. */
bool slottask_read_slots(const Request *request, uint32_t first, uint64_t *slots);
void slottask_append_info(const Server *server, Text *out);
void slottask_reply_status(const Request *request, Slice id);
/* Does the task have this ID? An `id` with NULL chars matches every task. */
bool slottask_is_named(const SlotTask *task, Slice id);
extern const char *const slottask_words[]; /* the name of each SlotTaskState */
/* Returns the common owner of these slots. If they cannot be migrated, returns NODE_NONE and appends the error message,
 * without its code, to *why. */
NodeId slottask_check(const Server *server, const uint64_t *slots, const SlotTask *own, Text *why);
bool slottask_fails_at(const Server *server, TaskPoint channel, SlotTaskState state);
/* Has the other node of this slot migration been silent for longer than repl-timeout? */
bool slottask_has_timed_out(const Server *server, const SlotTask *task);
uint64_t slottask_now_ms(const Server *server, const NodeEnv *env);

void slottask_start_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_step_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_cron_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_close_import(Server *server, SlotTask *task);
void slottask_acknowledge(Server *server, const SlotTask *task);
/* On the destination: handles "CLUSTER SYNCSLOTS <word>", a control message among the commands from the source. */
void slottask_on_word(Server *server, SlotTask *task, Slice word, NodeEnv *env);

/* Executes the complete commands that the source has sent on this connection; stops if one of them closes it. */
void slottask_apply(Server *server, SlotTask *task, TaskChannel *channel, NodeEnv *env);
void slottask_on_buffered(Server *server, SlotTask *task, const NodeEnv *env);
void slottask_stream_buffer(Server *server, SlotTask *task, NodeEnv *env);

/* Appends "CLUSTER SYNCSLOTS <word>" in RESP. */
void slottask_append_word(Text *out, const char *word);
void slottask_disconnect(Server *server, ClientId *id, NodeEnv *env);
void slottask_start_child(Server *server, SlotTask *task, NodeEnv *env);
void slottask_on_piece_read(Server *server, SlotTask *task, const NodeEnv *env);
void slottask_cron_child(Server *server, SlotTask *task, NodeEnv *env);
void slottask_stop_child(Server *server, const SlotTask *task, const NodeEnv *env);

void slottask_step_migrate(Server *server, SlotTask *task, NodeEnv *env);
void slottask_cron_migrate(Server *server, SlotTask *task, NodeEnv *env);
void slottask_close_migrate(Server *server, SlotTask *task, NodeEnv *env);

#endif
