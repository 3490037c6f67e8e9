/* slottask.h -- atomic slot migration of Redis: CLUSTER MIGRATION IMPORT, STATUS, CANCEL (protocol.md §13.4; Redis
 * 8.4).
 *
 * The command goes to the destination. It gets a task, and fetches the slots with all their keys from the source, which
 * has a task with the same ID:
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
 * A task of the destination that has failed begins again each second, also with another source if the slots have a new
 * owner. One of the source waits until the destination comes again, or another one. Only a cancelled task is over.
 * A node has one task at a time.
 *
 *   slottask.c         the tasks of a node, their end, STATUS      slottask_cmd.c     what people ask for
 *   slottask_import.c  the destination                           slottask_migrate.c  the source: CLUSTER SYNCSLOTS
 *   slottask_apply.c   it applies keys and buffered changes      slottask_child.c    its child process sends the keys
 *   slottrim.c         keys of slots that are elsewhere now      slottrim_cmd.c      TRIMSLOTS */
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
    TASK_SEND_SYNCSLOTS, /* again, because the source was not ready */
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
    TASK_FAILED, /* and tries again, or waits for another try */
    TASK_COMPLETED,
    TASK_CANCELED,
    TASK_STATE_COUNT
} SlotTaskState;

/* Reasons in last_error that several files give. */
#define SLOTTASK_MAIN_TIMEOUT "Main channel - Connection timeout"
#define SLOTTASK_MAIN_CLOSED  "Main channel - Connection is closed"

/* A connection of the destination to the source. */
typedef struct TaskChannel {
    SlotTaskState state;
    OutboundId conn; /* 0: none */
    Text input;
    uint32_t consumed; /* bytes at the start of `input` that are applied */
} TaskChannel;

typedef struct SlotTask {
    bool is_import;
    SlotTaskState state;
    char id[NODE_ID_SIZE];
    NodeId source, dest;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    Text ranges, error; /* "0-99 200-200" */
    SlotNews news;
    SlotsId seen; /* this node's slots when ownership was last looked at */
    uint32_t retries;
    uint64_t created_ms, started_ms, ended_ms, paused_ms; /* Unix time; 0: not yet */
    uint64_t heard_ms;
    uint64_t applied; /* bytes of changes that the destination has carried out */

    /* The destination's. */
    TaskChannel main, rdb;
    uint64_t accumulated; /* bytes of changes that had arrived at the end of the snapshot */
    bool is_batch_due;    /* of these changes: other clients have been served since the last one */
    bool has_logged_wait, has_logged_limit;

    /* The source's. */
    ClientId main_client, rdb_client;
    SlotTaskState rdb_state;
    SlotCopy copy;
    uint64_t snapshot_ms;  /* when the copy began */
    uint64_t caught_up_ms; /* when the destination had carried out the first changes */
    uint64_t streamed;     /* bytes of changes */
    uint64_t unsent;       /* those that the sockets have not taken: the output buffer */
    bool has_child_failed;
} SlotTask;

/* What a replica knows of the last task of its primary: it may have to clean up after it. */
typedef struct ToldTask {
    bool is_import;
    SlotTaskState state;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} ToldTask;

/* DEBUG ASM-FAILPOINT: where a task fails. */
typedef enum TaskPoint {
    POINT_NONE,
    POINT_IMPORT_MAIN,
    POINT_IMPORT_RDB,
    POINT_MIGRATE_MAIN,
    POINT_MIGRATE_RDB
} TaskPoint;

/* Part of a Server. */
typedef struct SlotTasks {
    SlotTask *active; /* NULL: none */
    const SlotTask *
        abandoned; /* a failed migration that this turn has cancelled, because its slots are gone */
    ARRAY_OF(SlotTask *) past; /* completed or cancelled, the oldest first */
    bool has_child;            /* it sends keys, or its end is not noticed yet */
    SimTime child_until;       /* 0: it is not known yet */
    ToldTask *told;            /* NULL: nothing */
    /* As long as there is a task: ticks, and the Unix time of the last one. With every tenth a failed import begins
     * again; redis-server looks at the clock no more often to see that somebody is silent. */
    uint64_t ticks, clock_ms;
    uint64_t buffer_peak; /* of all imports, in bytes */
    /* The main channel after STREAM-EOF. It counts as a replica, so a demoted source closes it when it synchronizes. */
    ClientId ended_channel;
    TaskPoint fail_channel;
    SlotTaskState fail_state;
} SlotTasks;

/* For the server. */
void slottask_on_cron(Server *server, NodeEnv *env);
void slottask_before_sleep(Server *server, NodeEnv *env);
void slottask_deinit(Server *server);
bool slottask_is_fed(const Server *server);
void slottask_feed(Server *server, const SlotChange *change, NodeEnv *env);
void slottask_end_feed(Server *server, NodeEnv *env);
void slottask_add_hidden(const Server *server, uint64_t *hidden);
bool slottask_has_child(const Server *server);
bool slottask_migrates(const Server *server); /* slots are on their way from here */
bool slottask_is_quiet(const Server *server);
/* The connections of a destination are shown among those of replicas. */
typedef enum TaskClient { TASK_CLIENT_NONE, TASK_CLIENT_MAIN, TASK_CLIENT_RDB } TaskClient;
TaskClient slottask_client_kind(const Server *server, const Client *client);
uint32_t slottask_client_count(const Server *server);
/* The task under way is cancelled, if there is one. */
void slottask_stop(Server *server, const char *reason, NodeEnv *env);
/* The node is a replica now. */
void slottask_on_demotion(Server *server, NodeEnv *env);

void slottask_append_memory(const Server *server, Text *out); /* INFO memory */
/* A destination applies its buffer in batches, and needs a turn for each. */
bool slottask_has_batches(const Server *server);

/* For the world. */
void slottask_on_idle(Server *server); /* no input waits in this turn */
/* Bytes that have arrived on this connection and that a destination with a full buffer does not read. */
uint64_t slottask_unread(const Server *server, OutboundId conn);
/* So many bytes for this client do not fit into the sockets. */
void slottask_set_unsent(Server *server, ClientId client, uint64_t bytes);

/* For its own files. */
SlotTask *slottask_create(Server *server, bool is_import, const uint64_t *slots, NodeEnv *env);
void slottask_enter(Server *server, SlotTask *task, SlotTaskState state, NodeEnv *env);
/* The try is over; the format gives the reason, to which the states are added. */
void slottask_fail(Server *server, SlotTask *task, NodeEnv *env, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* ... and there is no other one. */
void slottask_cancel(Server *server, SlotTask *task, const char *reason, NodeEnv *env);
void slottask_complete(Server *server, SlotTask *task, NodeEnv *env);
/* Replicas hear how far the task is. */
void slottask_tell(Server *server, const SlotTask *task, NodeEnv *env);
/* CLUSTER SYNCSLOTS CONF ASM-TASK: a replica hears it. */
void slottask_take_told(Server *server, Slice words);
/* True if this node has just lost all slots of a failed migration, and `lost` has no others.
 * Redis then leaves their keys to the task, which is only cancelled: the keys stay, hidden.
 * Also true if a trim will delete them. */
bool slottask_keeps_lost_keys(const Server *server, const uint64_t *lost);
/* A replica has synchronized with a primary that imports these slots. */
void slottask_track_import(Server *server, Slice ranges);
/* CLUSTER SYNCSLOTS; from the words of a request on. */
void slottask_hear(Request *request);
bool slottask_read_slots(const Request *request, uint32_t first,
                         uint64_t *slots); /* false after an error reply */
void slottask_append_info(const Server *server, Text *out);
void slottask_reply_status(const Request *request, Slice id);
bool slottask_is_named(const SlotTask *task, Slice id); /* no characters: all are */
extern const char *const slottask_words[];              /* by state */
/* The common owner of these slots; NODE_NONE: *why says why they cannot go (as an error without its prefix). */
NodeId slottask_check(const Server *server, const uint64_t *slots, const SlotTask *own, Text *why);
bool slottask_fails_at(const Server *server, TaskPoint channel, SlotTaskState state);
bool slottask_has_timed_out(const Server *server, const SlotTask *task); /* repl-timeout */
uint64_t slottask_now_ms(const Server *server, const NodeEnv *env);

void slottask_start_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_step_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_cron_import(Server *server, SlotTask *task, NodeEnv *env);
void slottask_close_import(Server *server, SlotTask *task);
void slottask_acknowledge(Server *server, const SlotTask *task);
/* CLUSTER SYNCSLOTS word, between the commands of the source. */
void slottask_on_word(Server *server, SlotTask *task, Slice word, NodeEnv *env);

/* Executes the complete commands that have arrived, until the task or the channel ends. */
void slottask_apply(Server *server, SlotTask *task, TaskChannel *channel, NodeEnv *env);
void slottask_on_buffered(Server *server, SlotTask *task, const NodeEnv *env);
void slottask_stream_buffer(Server *server, SlotTask *task, NodeEnv *env);

void slottask_append_word(Text *out, const char *word); /* CLUSTER SYNCSLOTS word */
void slottask_disconnect(Server *server, ClientId *id, NodeEnv *env);
void slottask_start_child(Server *server, SlotTask *task, NodeEnv *env);
void slottask_on_piece_read(Server *server, SlotTask *task, const NodeEnv *env);
void slottask_cron_child(Server *server, SlotTask *task, NodeEnv *env);
void slottask_stop_child(Server *server, const SlotTask *task, const NodeEnv *env);

void slottask_step_migrate(Server *server, SlotTask *task, NodeEnv *env);
void slottask_cron_migrate(Server *server, SlotTask *task, NodeEnv *env);
void slottask_close_migrate(Server *server, SlotTask *task, NodeEnv *env);

#endif
