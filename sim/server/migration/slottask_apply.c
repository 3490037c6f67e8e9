/* slottask_apply.c -- a destination executes the commands of the source, and buffers the changes that arrive during
 * the snapshot (slottask.h).
 *
 * It applies that buffer in batches of loading-process-events-interval-bytes. After each, it acknowledges its offset
 * and serves other clients. Simplified: timers also run between two batches. */
#include "sim/cluster/log/serverlog.h"
#include "sim/config/rule.h"
#include "sim/repl/stop_points.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <string.h>

#define BLOCK_BYTES ((uint64_t)1 << 20) /* the block size of the destination's buffer of writes */

/* Executes a command from the migration's source as a hidden client. Its CPU time is charged at the end of the turn. */
static void run_command(Server *server, SlotTask *task, const Slices *words, NodeEnv *env)
{
    Client *client = server_importer(server);
    Request request = {.server = server,
                       .client = client,
                       .argv = words->items,
                       .argc = words->count,
                       .env = env,
                       .now_ms = slottask_now_ms(server, env)};
    SimSpan before = server->extra_cost;
    server->extra_cost = 0;
    request_answer(&request);
    server->cron_cost += server->extra_cost;
    server->extra_cost = before;
    const char *reply = text_chars(&client->reply.out);
    if (reply[0] == '-' && rule_on(env->rules, RULE_REJECTION_FAILS_IMPORT))
        slottask_fail(
            server, task, env, "The target has rejected the command '%s' of the source: %.*s",
            request.row ? request.row->name : "<unknown>", (int)strcspn(reply, "\r"), reply);
    text_clear(&client->reply.out);
}

/* Executes the complete commands received from the source, until at least `bytes_max` bytes have been consumed. */
static void apply_some(Server *server, SlotTask *task, TaskChannel *channel, uint64_t bytes_max,
                       NodeEnv *env)
{
    Slices words = {0};
    Text scratch = {.mem = server->mem}, input = channel->input;
    Error err;
    uint32_t used, start = channel->consumed, at = start;
    OutboundId conn = channel->conn;
    /* Take the input buffer out of the connection, because a command may close the connection and free its buffer. */
    channel->input = (Text){.mem = server->mem};
    channel->consumed = 0;
    while (at < input.size && at - start < bytes_max && channel->conn == conn) {
        Slice left = {input.chars + at, input.size - at};
        if (resp_take_request(left, &words, &scratch, &used, &err, server->mem) != RESP_DONE) break;
        bool is_word = words.count == 3 && slice_is(words.items[0], "cluster");
        if (is_word) slottask_on_word(server, task, words.items[2], env);
        else run_command(server, task, &words, env);
        if (channel == &task->main && !is_word) task->applied += used;
        at += used;
    }
    if (channel->conn == conn && at < input.size) {
        channel->input = input;
        channel->consumed = at;
    } else {
        text_deinit(&input);
    }
    array_deinit(server->mem, &words);
    text_deinit(&scratch);
}

void slottask_apply(Server *server, SlotTask *task, TaskChannel *channel, NodeEnv *env)
{
    apply_some(server, task, channel, UINT64_MAX, env);
}

/* --- the size of the buffer --- */

static uint64_t waiting_bytes(const SlotTask *task)
{
    bool buffers =
        task && task->state >= TASK_ACCUMULATE_BUFFER && task->state <= TASK_STREAMING_BUFFER;
    return buffers ? task->main.input.size - task->main.consumed : 0;
}

/* Returns the size of the destination's buffer of writes: whole blocks, up to the first that exceeds its limit. */
static uint64_t buffer_size(const Server *server)
{
    uint64_t blocks = (waiting_bytes(server->slottasks.active) + BLOCK_BYTES - 1) / BLOCK_BYTES;
    if (blocks <= 1) return blocks * BLOCK_BYTES;
    uint64_t limit = configure_number(server, "replica-full-sync-buffer-limit", 0);
    if (limit == 0) limit = server->parts.node->cfg.output[OUTPUT_REPLICA].hard;
    if (limit > 0 && blocks > limit / BLOCK_BYTES) blocks = limit / BLOCK_BYTES + 1;
    return blocks * BLOCK_BYTES;
}

uint64_t slottask_unread(const Server *server, OutboundId conn)
{
    const SlotTask *task = server->slottasks.active;
    if (!task || task->main.conn != conn) return 0;
    uint64_t waiting = waiting_bytes(task), size = buffer_size(server);
    return waiting > size ? waiting - size : 0;
}

void slottask_on_buffered(Server *server, SlotTask *task, const NodeEnv *env)
{
    uint64_t size = buffer_size(server);
    if (size > server->slottasks.buffer_peak) server->slottasks.buffer_peak = size;
    if (task->has_logged_limit || waiting_bytes(task) <= size) return;
    task->has_logged_limit = true;
    SERVER_LOG(env, LL_NOTICE,
               "Slots sync buffer limit has been reached: further changes wait at the source");
}

void slottask_append_memory(const Server *server, Text *out)
{
    const SlotTasks *tasks = &server->slottasks;
    text_append(out,
                "mem_cluster_slot_migration_output_buffer:%" PRIu64 "\r\n"
                "mem_cluster_slot_migration_input_buffer:%" PRIu64 "\r\n"
                "mem_cluster_slot_migration_input_buffer_peak:%" PRIu64 "\r\n",
                tasks->active ? tasks->active->unsent : 0, buffer_size(server), tasks->buffer_peak);
}

/* --- applying the buffer --- */

bool slottask_has_batches(const Server *server)
{
    return server->slottasks.active && server->slottasks.active->state == TASK_STREAMING_BUFFER;
}

void slottask_on_idle(Server *server)
{
    if (slottask_has_batches(server)) server->slottasks.active->is_batch_due = true;
}

/* Applies one batch of the writes buffered during the snapshot. The setting key-load-delay is charged per 16 KiB. */
static void apply_batch(Server *server, SlotTask *task, NodeEnv *env)
{
    uint64_t before = task->applied, left = task->accumulated - before;
    uint64_t batch = configure_number(server, "loading-process-events-interval-bytes", left);
    apply_some(server, task, &task->main, batch < left ? batch : left, env);
    uint64_t reads = (task->applied - before + SLOTKEYS_PIECE_BYTES - 1) / SLOTKEYS_PIECE_BYTES;
    SimSpan delay = reads * configure_number(server, "key-load-delay", 0) * SIM_US;
    server->cron_cost += delay;
    task->heard_ms = slottask_now_ms(server, env) + delay / SIM_MS;
}

void slottask_stream_buffer(Server *server, SlotTask *task, NodeEnv *env)
{
    if (task->state == TASK_READY_TO_STREAM) {
        task->accumulated = waiting_bytes(task) - slottask_unread(server, task->main.conn);
        slottask_enter(server, task, TASK_STREAMING_BUFFER, env);
    } else if (!task->is_batch_due) {
        return;
    }
    task->is_batch_due = false;
    if (task->applied < task->accumulated) {
        apply_batch(server, task, env);
        if (task->state != TASK_STREAMING_BUFFER) return;
        if (stop_points_reach(server->parts.repl, STOP_ON_STREAMING, env)) return;
    }
    if (task->applied >= task->accumulated) slottask_enter(server, task, TASK_WAIT_STREAM_EOF, env);
    if (slottask_fails_at(server, POINT_IMPORT_MAIN, task->state)) {
        slottask_fail(server, task, env, SLOTTASK_MAIN_CLOSED);
        return;
    }
    slottask_acknowledge(server, task);
    if (task->state == TASK_WAIT_STREAM_EOF) slottask_apply(server, task, &task->main, env);
}
