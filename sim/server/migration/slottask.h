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

/* Texts for last_error that several files use. */
#define SLOTTASK_MAIN_TIMEOUT "Main channel - Connection timeout"
#define SLOTTASK_MAIN_CLOSED  "Main channel - Connection is closed"

/* A connection of the destination to the source. */
typedef struct TaskChannel {
    SlotTaskState state;
    OutboundId conn; /* 0 if there is no connection */
    Text input;
    uint32_t consumed; /* bytes at the start of `input` that are applied */
} TaskChannel;

typedef struct SlotTask {
    bool is_import;
    SlotTaskState state;
    char id[NODE_ID_SIZE];
    NodeId source, dest;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    Text ranges, error; /* `ranges` lists the slots, as in "0-99 200-200" */
    SlotNews news;
    SlotsId seen; /* the source's slots at the last check of ownership */
    uint32_t retries;
    uint64_t created_ms, started_ms, ended_ms, paused_ms; /* Unix time; 0 until the event occurs */
    uint64_t heard_ms;
    uint64_t applied; /* bytes of changes that the destination has applied */

    /* Only the destination uses the following fields. */
    TaskChannel main, rdb;
    uint64_t accumulated; /* bytes of changes that had arrived at the end of the snapshot */
    /* Other clients have had their turn, so the next batch of changes may be applied. */
    bool is_batch_due;
    bool has_logged_wait, has_logged_limit;

    /* Only the source uses the following fields. */
    ClientId main_client, rdb_client;
    SlotTaskState rdb_state;
    SlotCopy copy;
    uint64_t snapshot_ms;  /* when the snapshot began */
    uint64_t caught_up_ms; /* when the destination had applied the first changes */
    uint64_t streamed;     /* bytes of changes sent */
    uint64_t unsent; /* bytes of changes in the output buffer, which the sockets have not taken */
    bool has_child_failed;
} SlotTask;

/* What a replica knows of its primary's last task. The replica may have to delete the keys that the task leaves. */
typedef struct ToldTask {
    bool is_import;
    SlotTaskState state;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} ToldTask;

/* The channel on which DEBUG ASM-FAILPOINT makes a task fail. */
typedef enum TaskPoint {
    POINT_NONE,
    POINT_IMPORT_MAIN,
    POINT_IMPORT_RDB,
    POINT_MIGRATE_MAIN,
    POINT_MIGRATE_RDB
} TaskPoint;

/* The Redis slot migration tasks of one Server. */
typedef struct SlotTasks {
    SlotTask *active; /* NULL if there is no task */
    /* A failed task of the source that this turn has cancelled, because the node has lost its slots. */
    const SlotTask *abandoned;
    ARRAY_OF(SlotTask *) past; /* completed or cancelled, the oldest first */
    bool has_child;      /* a child process is sending keys, or its exit has not been noticed yet */
    SimTime child_until; /* when the child exits; 0 if that is not known yet */
    ToldTask *told;      /* on a replica: the task that its primary has reported, or NULL */
    /* The number of cron ticks and the Unix time of the last one, valid while a task exists. Every tenth tick retries a
     * failed import. Timeouts use clock_ms, because redis-server reads the clock for them only once per tick. */
    uint64_t ticks, clock_ms;
    uint64_t buffer_peak; /* the largest input buffer of any import, in bytes */
    /* The main channel after STREAM-EOF. It counts as a replica, so a demoted source closes it when it synchronizes. */
    ClientId ended_channel;
    TaskPoint fail_channel;
    SlotTaskState fail_state;
} SlotTasks;

/* The rest of the server calls the following functions. */
void slottask_on_cron(Server *server, NodeEnv *env);
void slottask_before_sleep(Server *server, NodeEnv *env);
void slottask_deinit(Server *server);
bool slottask_is_fed(const Server *server);
void slottask_feed(Server *server, const SlotChange *change, NodeEnv *env);
void slottask_end_feed(Server *server, NodeEnv *env);
void slottask_add_hidden(const Server *server, uint64_t *hidden);
bool slottask_has_child(const Server *server);
bool slottask_migrates(const Server *server); /* is this server the source of a running task? */
bool slottask_is_quiet(const Server *server);
/* The role of a destination's connection on the source, which lists these connections among those of replicas. */
typedef enum TaskClient { TASK_CLIENT_NONE, TASK_CLIENT_MAIN, TASK_CLIENT_RDB } TaskClient;
TaskClient slottask_client_kind(const Server *server, const Client *client);
uint32_t slottask_client_count(const Server *server);
/* Cancels the active task, if there is one. */
void slottask_stop(Server *server, const char *reason, NodeEnv *env);
/* Cancels the active task and any pending trim, because the node has become a replica. */
void slottask_on_demotion(Server *server, NodeEnv *env);

void slottask_append_memory(const Server *server, Text *out); /* appends fields to INFO memory */
/* Is this destination applying its buffered changes? It does so in batches, and needs a turn for each. */
bool slottask_has_batches(const Server *server);

/* sim/world calls the following three functions. */
void slottask_on_idle(Server *server); /* no input waits in this turn, so the next batch may run */
/* Returns how many received bytes a destination leaves unread on this connection because its buffer is full. */
uint64_t slottask_unread(const Server *server, OutboundId conn);
/* Records how many bytes of output for this client do not fit into the socket buffers. */
void slottask_set_unsent(Server *server, ClientId client, uint64_t bytes);

/* The following functions are for the slottask*.c files only. */
SlotTask *slottask_create(Server *server, bool is_import, const uint64_t *slots, NodeEnv *env);
void slottask_enter(Server *server, SlotTask *task, SlotTaskState state, NodeEnv *env);
/* Fails the current attempt of a task. The formatted reason and the task's states become its last_error. */
void slottask_fail(Server *server, SlotTask *task, NodeEnv *env, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Fails a task and archives it, so that it is not retried. */
void slottask_cancel(Server *server, SlotTask *task, const char *reason, NodeEnv *env);
void slottask_complete(Server *server, SlotTask *task, NodeEnv *env);
/* Reports the state of a task to the replicas, through the replication stream. */
void slottask_tell(Server *server, const SlotTask *task, NodeEnv *env);
/* On a replica: stores the task that its primary has reported with CLUSTER SYNCSLOTS CONF ASM-TASK. */
void slottask_take_told(Server *server, Slice words);
/* True if this node has just lost all slots of a failed migration, and `lost` has no others.
 * Redis then leaves their keys to the task, which is only cancelled: the keys stay, hidden.
 * Also true if a trim will delete them. */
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
/* Has the other side been silent for longer than repl-timeout? */
bool slottask_has_timed_out(const Server *server, const SlotTask *task);
uint64_t slottask_now_ms(const Server *server, const NodeEnv *env);

void slottask_start_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_step_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_cron_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_close_import(Server *server, SlotTask *task);
void slottask_acknowledge(Server *server, const SlotTask *task);
/* On the destination: handles "CLUSTER SYNCSLOTS <word>", a control message among the commands from the source. */
void slottask_on_word(Server *server, SlotTask *task, Slice word, NodeEnv *env);

/* Executes the complete commands that have arrived, until the task or the channel ends. */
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
