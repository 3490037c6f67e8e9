/* slottask_migrate.c -- the source of a slot migration: CLUSTER SYNCSLOTS, in which the destination speaks to it, the
 * changes of the keys, and the pause before the slots change hands (slottask.h). */
#include "sim/base/assert.h"
#include "sim/server/server_internal.h"
#include "sim/server/migration/slotmove_words.h"

#include <string.h>

#define NEVER_MS UINT64_MAX

static bool refuse(const Request *request, const char *why)
{
    reply_error(&request->client->reply, "ERR %s", why);
    return false;
}

static void fail_disconnected(Server *server, SlotTask *task, NodeEnv *env)
{
    slottask_fail(server, task, env, "Main and RDB channel clients are disconnected.");
}

/* --- changes --- */

static bool streams(const SlotTask *task)
{
    return task && !task->is_import && task->state >= TASK_SEND_BULK_AND_STREAM &&
           task->state <= TASK_HANDOFF_PREP;
}

bool slottask_is_fed(const Server *server)
{
    return server->slottasks.active && !server_is_replica(server);
}

void slottask_feed(Server *server, const SlotChange *change, NodeEnv *env)
{
    SlotTask *task = server->slottasks.active;
    if (!slottask_is_fed(server)) return;
    if (change->flush) slottask_cancel(server, task, change->flush, env);
    else if (streams(task) && change->slot < SLOT_COUNT && bitset_has(task->slots, change->slot))
        slotkeys_add_change(&task->copy, change);
}

/* Transactions need no MULTI: nobody sees the keys before the slots have changed hands. */
void slottask_end_feed(Server *server, NodeEnv *env)
{
    SlotTask *task = server->slottasks.active;
    if (!task || task->copy.changes.size == 0) return;
    Text *batch = &task->copy.changes;
    Client *client = server_client(server, task->main_client);
    if (client) server_push(server, client, (Slice){text_chars(batch), batch->size}, env);
    task->streamed += batch->size;
    if (task->unsent == 0) task->heard_ms = server->slottasks.clock_ms; /* its socket takes them */
    text_clear(batch);
    if (slottask_fails_at(server, POINT_MIGRATE_MAIN, task->state))
        fail_disconnected(server, task, env);
}

void slottask_set_unsent(Server *server, ClientId client, uint64_t bytes)
{
    SlotTask *task = server->slottasks.active;
    if (!task || task->main_client != client) return;
    if (bytes < task->unsent) task->heard_ms = server->slottasks.clock_ms;
    task->unsent = bytes;
}

/* --- CLUSTER SYNCSLOTS --- */

/* CONF NODE-ID id */
static void take_name(Request *request)
{
    Slice id = request->argv[4];
    NodeId node = slotmove_find_node(request->server, id, request->env);
    if (id.size != NODE_ID_SIZE)
        reply_error(&request->client->reply, "ERR a node ID has 40 characters, not %u", id.size);
    else if (node == NODE_NONE)
        reply_error(&request->client->reply, "ERR Node %.*s not found in cluster", (int)id.size,
                    id.chars);
    else reply_status(&request->client->reply, "OK");
    request->client->stands_for = node;
}

static bool is_same(const SlotTask *task, const Request *request, const uint64_t *slots)
{
    return !task->is_import && memcmp(task->id, request->argv[3].chars, NODE_ID_SIZE) == 0 &&
           memcmp(task->slots, slots, sizeof(task->slots)) == 0 &&
           task->dest == request->client->stands_for;
}

static bool is_primary(const Node *node, NodeId id)
{
    return id != NODE_NONE && node->peers[id].used && (node->peers[id].flags & FLAG_PRIMARY) != 0;
}

static bool check_sync(const Request *request, const uint64_t *slots)
{
    const Server *server = request->server;
    const Node *node = server->parts.node;
    Text why = {.mem = server->mem};
    NodeId dest = request->client->stands_for, source = slottask_check(server, slots, NULL, &why);
    const SlotTask *task = server->slottasks.active;
    if (source != NODE_NONE && source != node->self)
        text_append(&why, "another node owns these slots");
    else if (source != NODE_NONE && !is_primary(node, dest))
        text_append(&why, "Destination node %.40s is not a master",
                    dest == NODE_NONE ? "" : request->env->directory->nodes.items[dest].id);
    else if (source != NODE_NONE && slottrim_has(server, slots))
        text_append(&why, "Trim job in progress for the slots");
    else if (source != NODE_NONE && task && task->state != TASK_FAILED)
        text_append(&why, "Another ASM task is already in progress");
    bool fits = why.size == 0 || refuse(request, text_chars(&why));
    text_deinit(&why);
    return fits;
}

/* SYNC id a b [a b ...]: the destination begins, or comes again. */
static void begin(Request *request)
{
    Server *server = request->server;
    NodeEnv *env = request->env;
    SlotTask *task = server->slottasks.active;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
    if (!slottask_read_slots(request, 4, slots) || !check_sync(request, slots)) return;
    if (slottask_fails_at(server, POINT_MIGRATE_MAIN, TASK_NONE)) {
        reply_error(&request->client->reply, "NOTREADY this node cannot start a migration now");
        return;
    }
    if (task && is_same(task, request, slots)) {
        task->retries++;
        slotkeys_deinit(&task->copy, server->mem);
        slotkeys_init(&task->copy, server->mem);
        task->streamed = task->applied = 0;
        task->rdb_state = TASK_NONE;
    } else {
        if (task) slottask_cancel(server, task, "new migration requested", env);
        task = slottask_create(server, false, slots, env);
        task->started_ms = task->created_ms;
        memcpy(task->id, request->argv[3].chars, NODE_ID_SIZE);
        task->source = server->parts.node->self;
        task->dest = request->client->stands_for;
    }
    task->seen = server->parts.node->peers[task->source].slots;
    task->heard_ms = server->slottasks.clock_ms;
    task->main_client = request->client->id;
    slottask_enter(server, task, TASK_WAIT_RDBCHANNEL, env);
    slottask_tell(server, task, env);
    server_push(server, request->client, slice_of("+RDBCHANNELSYNCSLOTS\r\n"), env);
}

/* RDBCHANNEL id: the connection for the keys. */
static void open_rdb_channel(Request *request)
{
    Server *server = request->server;
    SlotTask *task = server->slottasks.active;
    Slice id = request->argv[3];
    if (!task) {
        refuse(request, "this node is not migrating slots");
    } else if (task->is_import || task->state != TASK_WAIT_RDBCHANNEL ||
               !slice_equal(id, (Slice){task->id, NODE_ID_SIZE})) {
        refuse(request, "this node is migrating other slots");
    } else if (slottask_fails_at(server, POINT_MIGRATE_MAIN, task->state)) {
        fail_disconnected(server, task, request->env);
        refuse(request, "the main channel is closed");
    } else {
        task->rdb_client = request->client->id;
        task->rdb_state = TASK_WAIT_BGSAVE_START;
        slottask_enter(server, task, TASK_WAIT_BGSAVE_START, request->env);
        slottask_start_child(server, task, request->env);
    }
}

/* No write is executed from here until the new owner is known. */
static void hand_off(Server *server, SlotTask *task, NodeEnv *env)
{
    task->paused_ms = slottask_now_ms(server, env);
    slottask_enter(server, task, TASK_HANDOFF_PREP, env);
    pause_begin(server, PAUSE_BY_SLOTS, (Pause){PAUSE_WRITES, NEVER_MS}, task->paused_ms);
    slottask_enter(server, task, TASK_HANDOFF, env);
}

/* ACK state offset, by the main channel: it has carried out so many bytes of changes. Without them, by the other one:
 * it has read a piece. */
static void on_ack(Request *request)
{
    Server *server = request->server;
    SlotTask *task = server->slottasks.active;
    ClientId id = request->client->id;
    int64_t offset;
    if (!task || task->is_import) return;
    bool sends = task->state == TASK_SEND_BULK_AND_STREAM || task->state == TASK_SEND_STREAM;
    if (id == task->rdb_client && sends) {
        slottask_on_piece_read(server, task, request->env);
        return;
    }
    if (id != task->main_client || request->argc != 5 || !slice_integer(request->argv[4], &offset))
        return;
    uint64_t lag =
        configure_number(server, "cluster-slot-migration-handoff-max-lag-bytes", 1 << 20);
    task->applied = (uint64_t)offset;
    task->heard_ms = server->slottasks.clock_ms;
    if (task->applied + REPL_SOCKET_BYTES >= task->streamed) task->unsent = 0;
    if (task->caught_up_ms == 0 && slice_is(request->argv[3], slottask_words[TASK_WAIT_STREAM_EOF]))
        task->caught_up_ms = request->now_ms;
    if (!sends || task->applied + lag < task->streamed) return;
    if (!slottask_fails_at(server, POINT_MIGRATE_MAIN, TASK_HANDOFF_PREP))
        hand_off(server, task, request->env);
}

void slottask_hear(Request *request)
{
    Slice word = request->argv[2];
    Client *client = request->client;
    if (client == request->server->primary) {
        if (request->argc == 5 && slice_is(request->argv[3], "asm-task"))
            slottask_take_told(request->server, request->argv[4]);
    } else if (!client->is_internal) {
        refuse(request, "CLUSTER SYNCSLOTS subcommands are only allowed for internal clients");
        client->close_after_reply = true;
    } else if (server_is_replica(request->server)) {
        refuse(request, "CLUSTER SYNCSLOTS subcommands are only allowed for master");
        client->close_after_reply = true;
    } else if (slice_is(word, "sync") && request->argc >= 6 && request->argc % 2 == 0) {
        begin(request);
    } else if (slice_is(word, "rdbchannel") && request->argc == 4) {
        open_rdb_channel(request);
    } else if (slice_is(word, "conf") && request->argc == 5) {
        take_name(request);
    } else if (slice_is(word, "ack")) {
        on_ack(request);
    } else {
        refuse(request, "syntax error");
    }
}

/* --- in each turn --- */

void slottask_disconnect(Server *server, ClientId *id, NodeEnv *env)
{
    Client *client = server_client(server, *id);
    *id = CLIENT_NONE;
    if (!client) return;
    client->close_after_reply = true;
    server_flush(server, client, env);
}

void slottask_close_migrate(Server *server, SlotTask *task, NodeEnv *env)
{
    slottask_disconnect(server, &task->main_client, env);
    slottask_disconnect(server, &task->rdb_client, env);
    slottask_stop_child(server, task, env);
    task->unsent = 0;
    if (task->state == TASK_HANDOFF || task->state == TASK_STREAM_EOF) slotkeys_unpause(server);
}

typedef enum Owners { AS_BEFORE, DEST_HAS_ALL, CHANGED } Owners;

static Owners look_at_owners(const Node *node, SlotTask *task)
{
    SlotsId mine = node->peers[node->self].slots;
    uint32_t here = 0, there = 0, elsewhere = 0;
    if (mine == task->seen) return AS_BEFORE;
    task->seen = mine;
    uint32_t slot = bitset_next(task->slots, SLOT_COUNT, 0);
    for (; slot < SLOT_COUNT; slot = bitset_next(task->slots, SLOT_COUNT, slot + 1)) {
        NodeId owner = node->owner[slot];
        if (owner == task->dest) there++;
        else if (owner == node->self) here++;
        else elsewhere++;
    }
    if (there + elsewhere == 0) return AS_BEFORE;
    return here + elsewhere == 0 ? DEST_HAS_ALL : CHANGED;
}

bool slottask_keeps_lost_keys(const Server *server, const uint64_t *lost)
{
    const SlotTask *task = server->slottasks.abandoned;
    const Node *node = server->parts.node;
    if (!task) return slottrim_has_all(server, lost);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        bool is_of_task = bitset_has(task->slots, slot);
        if (is_of_task ? node->owner[slot] == node->self : bitset_has(lost, slot)) return false;
    }
    return true;
}

static void check_pause(Server *server, SlotTask *task, NodeEnv *env)
{
    uint64_t limit_ms =
        configure_number(server, "cluster-slot-migration-write-pause-timeout", 10000);
    if (clock_since(slottask_now_ms(server, env), task->paused_ms) >= limit_ms)
        slottask_fail(server, task, env, "Server paused timeout");
}

/* STREAM-EOF follows when the sockets have taken the last change. */
static void end_stream(Server *server, SlotTask *task, Client *client, NodeEnv *env)
{
    check_pause(server, task, env);
    if (task->state != TASK_HANDOFF || task->unsent > 0) return;
    if (slottask_fails_at(server, POINT_MIGRATE_MAIN, task->state)) {
        slottask_fail(server, task, env, "Main channel - cannot send STREAM-EOF");
        return;
    }
    Text bytes = {.mem = server->mem};
    slottask_append_word(&bytes, "STREAM-EOF");
    server_push(server, client, (Slice){text_chars(&bytes), bytes.size}, env);
    slottask_enter(server, task, TASK_STREAM_EOF, env);
    server->slottasks.ended_channel = task->main_client;
    task->main_client = CLIENT_NONE; /* it outlives the task */
    text_deinit(&bytes);
}

void slottask_step_migrate(Server *server, SlotTask *task, NodeEnv *env)
{
    Owners owners = look_at_owners(server->parts.node, task);
    Client *client = server_client(server, task->main_client);
    if (!server->parts.node->peers[task->dest].used) {
        slottask_cancel(server, task, "node deleted", env);
    } else if (owners == DEST_HAS_ALL && task->state == TASK_STREAM_EOF) {
        slottask_complete(server, task, env);
    } else if (owners != AS_BEFORE) {
        if (task->state == TASK_FAILED) server->slottasks.abandoned = task;
        slottask_cancel(server, task, "slots configuration updated", env);
    } else if (task->state == TASK_HANDOFF && client) {
        end_stream(server, task, client, env);
    } else if (!client && task->state != TASK_FAILED && task->state != TASK_STREAM_EOF) {
        fail_disconnected(server, task, env);
    }
}

/* The destination never comes near enough: clients write more than it can carry out. */
static bool lags_for_ever(const Server *server, const SlotTask *task, uint64_t now_ms)
{
    uint64_t limit_ms =
        configure_number(server, "cluster-slot-migration-sync-buffer-drain-timeout", 60000);
    uint64_t copied_ms = task->caught_up_ms - task->snapshot_ms;
    if (2 * copied_ms > limit_ms) limit_ms = 2 * copied_ms;
    return task->caught_up_ms > 0 && clock_since(now_ms, task->caught_up_ms) > limit_ms;
}

void slottask_cron_migrate(Server *server, SlotTask *task, NodeEnv *env)
{
    slottask_cron_child(server, task, env);
    if (task->state == TASK_HANDOFF || task->state == TASK_STREAM_EOF)
        check_pause(server, task, env);
    if (task->state != TASK_SEND_STREAM) return;
    if (slottask_has_timed_out(server, task))
        slottask_fail(server, task, env, SLOTTASK_MAIN_TIMEOUT);
    else if (lags_for_ever(server, task, slottask_now_ms(server, env)))
        slottask_fail(server, task, env, "Sync buffer drain timeout");
}
