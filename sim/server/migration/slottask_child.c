/* slottask_child.c -- the child process that sends the snapshot in Redis's atomic slot migration (slottask.h). */
#include "sim/rdb/rdb_version.h"
#include "sim/repl/stop_points.h"
#include "sim/server/scripting/scripting_internal.h"
#include "sim/server/server_internal.h"

#define RESTORE_MAX 512 /* the most elements in one RESTORE; larger values go by RPUSH etc. */
/* If the destination stops reading, the snapshot's child fails after this many times repl-timeout. Measured on Linux:
 * the first two writes that block still transfer some bytes, so only the third fails. */
#define BLOCKED_WRITES 3

void slottask_append_word(Text *out, const char *word)
{
    Slice words[] = {slice_of("CLUSTER"), slice_of("SYNCSLOTS"), slice_of(word)};
    resp_request(out, words, 3);
}

/* Sends up to `count` chunks of the snapshot. All but the last end with a request for an acknowledgement. */
static void send_pieces(Server *server, SlotTask *task, uint32_t count, const NodeEnv *env)
{
    SlotPiece piece;
    Client *client = server_client(server, task->rdb_client);
    for (; client && count > 0 && slotkeys_next(&task->copy, env->now, &piece); count--) {
        Text bytes = {.mem = server->mem};
        text_append_bytes(&bytes, piece.bytes.chars, piece.bytes.size);
        slottask_append_word(&bytes, piece.is_last ? "SNAPSHOT-EOF" : "ACK");
        server_push_later(server, client, (Slice){text_chars(&bytes), bytes.size}, piece.delay);
        text_deinit(&bytes);
    }
    if (client && server->slottasks.has_child && server->slottasks.child_until == 0 &&
        !slotkeys_child_stops(&task->copy).is_blocked)
        server->slottasks.child_until = slotkeys_child_ends(&task->copy, env->now);
}

/* Appends a FUNCTION RESTORE that gives the destination the source's libraries, replacing those with the same names. */
static void append_functions(const Server *server, Text *out)
{
    ByteWriter payload = {.mem = server->mem};
    if (keyspace_library_count(server->parts.keys) == 0) return;
    function_payload_write(server->parts.keys, RDB_VERSION, &payload);
    Slice words[] = {slice_of("FUNCTION"),
                     slice_of("RESTORE"),
                     {(const char *)payload.bytes, (uint32_t)payload.size},
                     slice_of("REPLACE")};
    resp_request(out, words, ARRAY_LENGTH(words));
    bytes_deinit(&payload);
}

/* Forks the child that sends the snapshot. If another child is running, does nothing; a later tick tries again. */
void slottask_start_child(Server *server, SlotTask *task, NodeEnv *env)
{
    Client *client = server_client(server, task->rdb_client);
    if (persist_has_child(server) || !client) return;
    if (slottask_fails_at(server, POINT_MIGRATE_RDB, task->state)) {
        slottask_disconnect(server, &task->rdb_client, env);
        task->rdb_state = TASK_COMPLETED;
        return;
    }
    server->slottasks.has_child = true;
    server->slottasks.child_until = 0;
    task->rdb_state = TASK_RDBCHANNEL_TRANSFER;
    task->snapshot_ms = slottask_now_ms(server, env);
    task->caught_up_ms = 0;
    slottask_enter(server, task, TASK_SEND_BULK_AND_STREAM, env);
    Text start = {.mem = server->mem};
    text_append(&start, "+SLOTSSNAPSHOT\r\n");
    append_functions(server, &start);
    server_push(server, client, (Slice){text_chars(&start), start.size}, env);
    text_deinit(&start);
    task->copy.restore_max = RESTORE_MAX;
    slotkeys_begin(server, &task->copy, task->slots, env->now);
    stop_points_reach(server->parts.repl, STOP_AFTER_FORK, env);
    task->has_child_failed = slottask_fails_at(server, POINT_MIGRATE_RDB, task->state);
    if (task->has_child_failed) server->slottasks.child_until = env->now;
    else send_pieces(server, task, SLOTKEYS_AHEAD, env);
}

void slottask_on_piece_read(Server *server, SlotTask *task, const NodeEnv *env)
{
    if (task->copy.read < task->copy.sent)
        send_pieces(server, task, slotkeys_on_read(&task->copy, env->now), env);
}

/* If the destination stops reading, the child continues until it has written everything or a write times out. */
static void check_progress(Server *server, SlotTask *task, SimTime now)
{
    ChildStop stop = slotkeys_child_stops(&task->copy);
    SimSpan timeout = (SimSpan)server->parts.node->cfg.repl_timeout_s * SIM_SEC;
    if (now < stop.time + (stop.is_blocked ? BLOCKED_WRITES * timeout : 0)) return;
    task->has_child_failed = stop.is_blocked;
    server->slottasks.has_child = false;
}

void slottask_cron_child(Server *server, SlotTask *task, NodeEnv *env)
{
    const SlotTasks *tasks = &server->slottasks;
    if (task->state == TASK_WAIT_BGSAVE_START) slottask_start_child(server, task, env);
    if (task->state != TASK_SEND_BULK_AND_STREAM) return;
    if (tasks->has_child && tasks->child_until == 0) check_progress(server, task, env->now);
    if (tasks->has_child) return;
    if (task->has_child_failed) {
        slottask_fail(server, task, env, "RDB channel - Failed to send slots snapshot");
        return;
    }
    task->rdb_state = TASK_COMPLETED;
    task->heard_ms = tasks->clock_ms;
    slottask_enter(server, task, TASK_SEND_STREAM, env);
}

/* Schedules the exit of the snapshot's child after its connection was closed: it notices that at its next write. */
void slottask_stop_child(Server *server, const SlotTask *task, const NodeEnv *env)
{
    SlotTasks *tasks = &server->slottasks;
    SimSpan delay = task->copy.key_delay;
    if (!tasks->has_child || (delay == 0 && tasks->child_until > 0)) return;
    SimTime next_write = env->now + (delay > 0 ? delay - (env->now - task->copy.began) % delay : 0);
    if (tasks->child_until == 0 || next_write < tasks->child_until) tasks->child_until = next_write;
}
