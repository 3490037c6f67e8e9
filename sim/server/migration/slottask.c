/* slottask.c -- the tasks of a node, how one ends, and the work of both sides in each turn (slottask.h). */
#include "sim/base/assert.h"
#include "sim/cluster/log/serverlog.h"
#include "sim/server/server_internal.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

const char *const slottask_words[] = {
    [TASK_NONE] = "none",
    [TASK_CONNECTING] = "connecting",
    [TASK_AUTH_REPLY] = "auth-reply",
    [TASK_HANDSHAKE_REPLY] = "handshake-reply",
    [TASK_SEND_SYNCSLOTS] = "send-syncslots",
    [TASK_SYNCSLOTS_REPLY] = "syncslots-reply",
    [TASK_INIT_RDBCHANNEL] = "init-rdbchannel",
    [TASK_ACCUMULATE_BUFFER] = "accumulate-buffer",
    [TASK_READY_TO_STREAM] = "ready-to-stream",
    [TASK_STREAMING_BUFFER] = "streaming-buffer",
    [TASK_WAIT_STREAM_EOF] = "wait-stream-eof",
    [TASK_TAKEOVER] = "takeover",
    [TASK_WAIT_RDBCHANNEL] = "wait-rdbchannel",
    [TASK_WAIT_BGSAVE_START] = "wait-bgsave-start",
    [TASK_SEND_BULK_AND_STREAM] = "send-bulk-and-stream",
    [TASK_SEND_STREAM] = "send-stream",
    [TASK_HANDOFF_PREP] = "handoff-prep",
    [TASK_HANDOFF] = "handoff",
    [TASK_STREAM_EOF] = "stream-eof",
    [TASK_RDBCHANNEL_REPLY] = "rdbchannel-reply",
    [TASK_RDBCHANNEL_TRANSFER] = "rdbchannel-transfer",
    [TASK_FAILED] = "failed",
    [TASK_COMPLETED] = "completed",
    [TASK_CANCELED] = "canceled",
};
static_assert(ARRAY_LENGTH(slottask_words) == TASK_STATE_COUNT, "one word a state");

uint64_t slottask_now_ms(const Server *server, const NodeEnv *env)
{
    return server_unix_ms(server->parts.unix_base_ms, env->now);
}

/* --- the tasks --- */

static void free_task(Server *server, SlotTask *task)
{
    Text *texts[] = {&task->ranges, &task->error, &task->main.input, &task->rdb.input};
    for (uint32_t i = 0; i < ARRAY_LENGTH(texts); i++) text_deinit(texts[i]);
    slotkeys_deinit(&task->copy, server->mem);
    mem_free(server->mem, task, sizeof(*task));
}

static void forget_told(Server *server)
{
    ToldTask **told = &server->slottasks.told;
    if (*told) mem_free(server->mem, *told, sizeof(**told));
    *told = NULL;
}

void slottask_deinit(Server *server)
{
    SlotTasks *tasks = &server->slottasks;
    if (tasks->active) free_task(server, tasks->active);
    tasks->active = NULL;
    for (uint32_t i = 0; i < tasks->past.count; i++) free_task(server, tasks->past.items[i]);
    array_deinit(server->mem, &tasks->past);
    forget_told(server);
}

SlotTask *slottask_create(Server *server, bool is_import, const uint64_t *slots, NodeEnv *env)
{
    SIM_ASSERT(!server->slottasks.active);
    Mem *mem = server->mem;
    SlotTask *task = mem_alloc(mem, sizeof(*task));
    *task = (SlotTask){.is_import = is_import,
                       .source = NODE_NONE,
                       .dest = NODE_NONE,
                       .ranges.mem = mem,
                       .error.mem = mem,
                       .news.step = ATOMIC_COUNT,
                       .main.input.mem = mem,
                       .rdb.input.mem = mem,
                       .created_ms = slottask_now_ms(server, env)};
    memcpy(task->slots, slots, sizeof(task->slots));
    slotkeys_append_ranges(slots, &task->ranges);
    slotkeys_init(&task->copy, mem);
    server->slottasks.active = task;
    server->slottasks.clock_ms = task->created_ms;
    server->slottasks.ticks = (task->created_ms - server->started_ms) / 100;
    return task;
}

void slottask_enter(Server *server, SlotTask *task, SlotTaskState state, NodeEnv *env)
{
    Text peer = {.mem = server->mem};
    NodeId other = task->is_import ? task->source : task->dest;
    task->state = state;
    slotnews_of_task(server, task, env);
    if (other != NODE_NONE && server->parts.node->peers[other].used) /* FORGET */
        server_endpoint(server, other, (ClientSide){0}, &peer);
    bool explains = state >= TASK_FAILED && task->error.size > 0;
    server_log(server, "Slot migration %s %s, slots %.100s: %s%s%s",
               task->is_import ? "from" : "to", peer.size > 0 ? text_chars(&peer) : "another node",
               text_chars(&task->ranges), slottask_words[state], explains ? ": " : "",
               explains ? text_chars(&task->error) : "");
    SERVER_LOG(env, state == TASK_FAILED ? LL_WARNING : LL_NOTICE,
               "%s task %.*s, slots %.100s: %s%s%s", task->is_import ? "Import" : "Migrate",
               NODE_ID_SIZE, task->id, text_chars(&task->ranges), slottask_words[state],
               explains ? ": " : "", explains ? text_chars(&task->error) : "");
    text_deinit(&peer);
}

/* --- the end --- */

static SlotTaskState rdb_state_of(const SlotTask *task)
{
    return task->is_import ? task->rdb.state : task->rdb_state;
}

static void let_go(Server *server, SlotTask *task, NodeEnv *env)
{
    if (task->is_import) slottask_close_import(server, task);
    else slottask_close_migrate(server, task, env);
}

void slottask_fail(Server *server, SlotTask *task, NodeEnv *env, const char *format, ...)
{
    char reason[500];
    va_list args;
    va_start(args, format);
    vsnprintf(reason, sizeof(reason), format, args);
    va_end(args);
    text_clear(&task->error);
    text_append(&task->error, "%s (state: %s, rdb_channel_state: %s)", reason,
                slottask_words[task->state], slottask_words[rdb_state_of(task)]);
    if (task->state == TASK_FAILED) return;
    let_go(server, task, env);
    slottask_enter(server, task, TASK_FAILED, env);
    slottask_tell(server, task, env);
    if (!task->is_import || server_is_replica(server)) return;
    slottrim_add(server, task->slots); /* what has come is nobody's */
    slotkeys_hide(server);
}

/* The newest comes last. */
static void archive(Server *server, SlotTask *task, NodeEnv *env)
{
    task->ended_ms = slottask_now_ms(server, env);
    server->slottasks.active = NULL;
    array_push(server->mem, &server->slottasks.past, task);
}

/* redis-server does it only while there is a task under way. */
static void forget_oldest(Server *server)
{
    SlotTasks *tasks = &server->slottasks;
    uint64_t most = configure_number(server, "cluster-slot-migration-max-archived-tasks", 32);
    while (tasks->past.count > most) {
        free_task(server, tasks->past.items[0]);
        array_remove(&tasks->past, 0);
    }
}

void slottask_cancel(Server *server, SlotTask *task, const char *reason, NodeEnv *env)
{
    slottask_fail(server, task, env, "Cancelled due to %s", reason);
    slottask_enter(server, task, TASK_CANCELED, env);
    archive(server, task, env);
    slotkeys_hide(server);
}

void slottask_complete(Server *server, SlotTask *task, NodeEnv *env)
{
    text_clear(&task->error);
    let_go(server, task, env);
    slottask_enter(server, task, TASK_COMPLETED, env);
    slottask_tell(server, task, env);
    archive(server, task, env);
    if (!task->is_import) slottrim_add(server, task->slots);
    slotkeys_hide(server);
}

void slottask_stop(Server *server, const char *reason, NodeEnv *env)
{
    if (server->slottasks.active) slottask_cancel(server, server->slottasks.active, reason, env);
}

void slottask_on_demotion(Server *server, NodeEnv *env)
{
    /* A source is demoted because it has lost its slots, and that ends its task first. */
    bool is_source = server->slottasks.active && !server->slottasks.active->is_import;
    slottask_stop(server, is_source ? "slots configuration updated" : "switching to replica", env);
    slottrim_cancel_pending(server); /* its primary says what to delete */
    slotkeys_hide(server);
}

/* --- what replicas know --- */

/* CLUSTER SYNCSLOTS CONF ASM-TASK id:source:destination:operation:state:ranges */
void slottask_tell(Server *server, const SlotTask *task, NodeEnv *env)
{
    Text words = {.mem = server->mem}, stream = {.mem = server->mem};
    const NodeEntry *entries = env->directory->nodes.items;
    /* A demoted source still propagates the end of its task, so it needs a full synchronization. */
    if (task->is_import && server_is_replica(server)) return;
    /* A manual failover waits for an offset that stands still (§7). */
    if (server->pauses[PAUSE_BY_FAILOVER].kind != PAUSE_OFF) return;
    text_append(&words, "%.*s:%.*s:%.*s:%s:%s:%s", NODE_ID_SIZE, task->id, NODE_ID_SIZE,
                entries[task->source].id, NODE_ID_SIZE, entries[task->dest].id,
                task->is_import ? "import" : "migrate", slottask_words[task->state],
                text_chars(&task->ranges));
    Slice command[] = {slice_of("CLUSTER"),
                       slice_of("SYNCSLOTS"),
                       slice_of("CONF"),
                       slice_of("ASM-TASK"),
                       {text_chars(&words), words.size}};
    resp_request(&stream, command, ARRAY_LENGTH(command));
    repl_append(server->parts.repl, (Slice){text_chars(&stream), stream.size}, env);
    text_deinit(&words);
    text_deinit(&stream);
}

static void track(Server *server, bool is_import, SlotTaskState state, Slice ranges)
{
    forget_told(server);
    ToldTask *told = mem_alloc(server->mem, sizeof(*told));
    told->is_import = is_import;
    told->state = state;
    slotkeys_add_ranges(ranges, told->slots);
    server->slottasks.told = told;
    slotkeys_hide(server);
}

void slottask_track_import(Server *server, Slice ranges)
{
    track(server, true, TASK_ACCUMULATE_BUFFER, ranges);
}

void slottask_take_told(Server *server, Slice words)
{
    Slice parts[6] = {0};
    uint32_t count = 0, first = 0;
    for (uint32_t i = 0; i <= words.size && count < ARRAY_LENGTH(parts); i++) {
        if (i < words.size && words.chars[i] != ':') continue;
        parts[count++] = (Slice){words.chars + first, i - first};
        first = i + 1;
    }
    SIM_ASSERT(count == ARRAY_LENGTH(parts)); /* slottask_tell wrote it */
    SlotTaskState state = TASK_NONE;
    for (SlotTaskState each = 0; each < TASK_STATE_COUNT; each++)
        if (slice_is(parts[4], slottask_words[each])) state = each;
    track(server, slice_is(parts[3], "import"), state, parts[5]);
}

/* Its primary has died, or given way: what is left of the task is for this node to clean up. */
static void finish_told(Server *server, const NodeEnv *env)
{
    const ToldTask *told = server->slottasks.told;
    bool has_failed = told->state == TASK_FAILED;
    if (told->is_import ? told->state != TASK_COMPLETED : !has_failed)
        slottrim_add_strangers(server, told->slots, env);
    forget_told(server);
    slotkeys_hide(server);
}

/* --- what others ask --- */

bool slottask_migrates(const Server *server)
{
    const SlotTask *task = server->slottasks.active;
    return task && !task->is_import && task->state != TASK_FAILED;
}

bool slottask_has_child(const Server *server)
{
    return server->slottasks.has_child;
}

TaskClient slottask_client_kind(const Server *server, const Client *client)
{
    const SlotTask *task = server->slottasks.active;
    if (!task || !client->is_internal) return TASK_CLIENT_NONE;
    if (client->id == task->rdb_client) return TASK_CLIENT_RDB;
    return client->id == task->main_client ? TASK_CLIENT_MAIN : TASK_CLIENT_NONE;
}

uint32_t slottask_client_count(const Server *server)
{
    uint32_t count = 0;
    for (uint32_t i = 0; server->slottasks.active && i < server->clients.count; i++)
        count += slottask_client_kind(server, server->clients.items[i]) != TASK_CLIENT_NONE;
    return count;
}

void slottask_add_hidden(const Server *server, uint64_t *hidden)
{
    const SlotTask *task = server->slottasks.active;
    bool hides = task && task->is_import && task->state != TASK_NONE && task->state != TASK_FAILED;
    for (uint32_t k = 0; hides && k < BITSET_WORDS(SLOT_COUNT); k++) hidden[k] |= task->slots[k];
    const ToldTask *told = server->slottasks.told;
    hides = told && told->is_import && told->state < TASK_FAILED;
    for (uint32_t k = 0; hides && k < BITSET_WORDS(SLOT_COUNT); k++) hidden[k] |= told->slots[k];
    slottrim_add_hidden(server, hidden);
}

bool slottask_is_quiet(const Server *server)
{
    const SlotTasks *tasks = &server->slottasks;
    return !tasks->active && !tasks->has_child && !tasks->told && slottrim_is_quiet(server);
}

bool slottask_fails_at(const Server *server, TaskPoint channel, SlotTaskState state)
{
    const SlotTasks *tasks = &server->slottasks;
    return tasks->fail_channel == channel && tasks->fail_state == state;
}

/* --- time --- */

bool slottask_has_timed_out(const Server *server, const SlotTask *task)
{
    uint64_t silence_s = clock_since(server->slottasks.clock_ms / 1000, task->heard_ms / 1000);
    return silence_s > server->parts.node->cfg.repl_timeout_s;
}

void slottask_on_cron(Server *server, NodeEnv *env)
{
    SlotTasks *tasks = &server->slottasks;
    if (tasks->child_until > 0 && tasks->child_until <= env->now) {
        tasks->has_child = false;
        tasks->child_until = 0;
    }
    bool is_busy = tasks->active != NULL;
    tasks->ticks++;
    tasks->clock_ms = slottask_now_ms(server, env);
    if (tasks->active && tasks->active->is_import) slottask_cron_import(server, tasks->active, env);
    else if (tasks->active) slottask_cron_migrate(server, tasks->active, env);
    if (is_busy) forget_oldest(server);
    slottrim_on_cron(server, env);
}

void slottask_before_sleep(Server *server, NodeEnv *env)
{
    SlotTask *task = server->slottasks.active;
    server->slottasks.abandoned = NULL;
    if (server->slottasks.told && !server_is_replica(server)) finish_told(server, env);
    if (server->slottasks.ended_channel != CLIENT_NONE &&
        repl_state(server->parts.repl) == REPL_CONNECTED)
        slottask_disconnect(server, &server->slottasks.ended_channel, env);
    if (task && task->is_import) slottask_step_import(server, task, env);
    else if (task) slottask_step_migrate(server, task, env);
    if (server->slottasks.active) slotnews_of_task(server, server->slottasks.active, env);
    slottrim_before_sleep(server, env);
}

/* --- CLUSTER INFO, CLUSTER MIGRATION STATUS --- */

/* Its last lines. */
void slottask_append_info(const Server *server, Text *out)
{
    const SlotTask *task = server->slottasks.active;
    bool counts = task && (task->is_import || task->state != TASK_FAILED);
    text_append(out, "cluster_slot_migration_active_tasks:%d\r\n", counts);
    slottrim_append_info(server, out);
}

static void reply_words(Reply *reply, const char *label, Slice words)
{
    reply_bulk_text(reply, label);
    reply_bulk(reply, words);
}

static void reply_time(Reply *reply, const char *label, uint64_t ms)
{
    reply_bulk_text(reply, label);
    reply_integer(reply, ms > 0 ? (int64_t)ms : -1);
}

static void reply_task(const Request *request, const SlotTask *task)
{
    Reply *reply = &request->client->reply;
    const NodeEntry *entries = request->env->directory->nodes.items;
    bool has_paused = !task->is_import && task->state == TASK_COMPLETED;
    reply_map(reply, 12);
    reply_words(reply, "id", (Slice){task->id, NODE_ID_SIZE});
    reply_words(reply, "slots", (Slice){text_chars(&task->ranges), task->ranges.size});
    reply_words(reply, "source", (Slice){entries[task->source].id, NODE_ID_SIZE});
    reply_words(reply, "dest", (Slice){entries[task->dest].id, NODE_ID_SIZE});
    reply_words(reply, "operation", slice_of(task->is_import ? "import" : "migrate"));
    reply_words(reply, "state", slice_of(slottask_words[task->state]));
    reply_words(reply, "last_error", (Slice){text_chars(&task->error), task->error.size});
    reply_bulk_text(reply, "retries");
    reply_integer(reply, task->retries);
    reply_time(reply, "create_time", task->created_ms);
    reply_time(reply, "start_time", task->started_ms);
    reply_time(reply, "end_time", task->ended_ms);
    reply_bulk_text(reply, "write_pause_ms");
    reply_integer(reply, has_paused ? (int64_t)(task->ended_ms - task->paused_ms) : 0);
}

bool slottask_is_named(const SlotTask *task, Slice id)
{
    return !id.chars || slice_equal((Slice){task->id, NODE_ID_SIZE}, id);
}

/* The one with this ID, or all (no characters): that under way first, then the newest. */
void slottask_reply_status(const Request *request, Slice id)
{
    const SlotTasks *tasks = &request->server->slottasks;
    Reply *reply = &request->client->reply;
    uint32_t mark = reply_mark(reply), count = 0;
    for (uint32_t i = tasks->past.count + 1; i-- > 0;) {
        const SlotTask *task = i == tasks->past.count ? tasks->active : tasks->past.items[i];
        if (!task || !slottask_is_named(task, id)) continue;
        reply_task(request, task);
        count++;
    }
    reply_array_at(reply, mark, count);
}
