/* slottask_import.c -- the destination of a slot migration: it connects to the source, carries out what comes, and
 * takes the slots over (slottask.h).
 *
 * The RDB channel brings the keys as they were at one moment, the main channel the changes since. These wait until all
 * keys are there. */
#include "sim/base/assert.h"
#include "sim/cluster/log/serverlog.h"
#include "sim/config/rule.h"
#include "sim/server/server_internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char MAIN_FAILED[] = "Main channel - Failed to sync with source node: %.*s",
                  RDB_FAILED[] = "RDB channel - cannot get the snapshot from the source: %.*s";

static Slice all_of(const Text *text)
{
    return (Slice){text_chars(text), text->size};
}

static void drop_front(Text *text, uint32_t size)
{
    memmove(text->chars, text->chars + size, text->size - size);
    text->size -= size;
    text->chars[text->size] = '\0';
}

/* --- speaking to the source --- */

static void send_words(Server *server, OutboundId conn, const Slice *words, uint32_t count)
{
    Text bytes = {.mem = server->mem};
    resp_request(&bytes, words, count);
    outbound_send(server, conn, all_of(&bytes));
    text_deinit(&bytes);
}

/* CLUSTER SYNCSLOTS word [a [b]]; an empty one is left out. */
static void say(Server *server, OutboundId conn, const char *word, Slice a, Slice b)
{
    Slice words[] = {slice_of("CLUSTER"), slice_of("SYNCSLOTS"), slice_of(word), a, b};
    uint32_t count = b.size > 0 ? 5 : a.size > 0 ? 4 : 3;
    send_words(server, conn, words, count);
}

static void log_in(Server *server, OutboundId conn)
{
    Text secret = {.mem = server->mem};
    auth_append_secret(server, &secret);
    Slice words[] = {slice_of("AUTH"), slice_of(AUTH_INTERNAL_USER), all_of(&secret)};
    send_words(server, conn, words, 3);
    text_deinit(&secret);
}

static void ask_for_slots(Server *server, const SlotTask *task)
{
    Text digits = {.mem = server->mem};
    Slices words = {0};
    const Slice start[] = {{"CLUSTER", 7}, {"SYNCSLOTS", 9}, {"SYNC", 4}, {task->id, NODE_ID_SIZE}};
    for (uint32_t i = 0; i < ARRAY_LENGTH(start); i++) array_push(server->mem, &words, start[i]);
    text_append(&digits, "%s", text_chars(&task->ranges));
    for (char *at = digits.chars; *at;) { /* "0-99 200-200": each number is a word */
        uint32_t size = (uint32_t)strspn(at, "0123456789");
        array_push(server->mem, &words, ((Slice){at, size}));
        at += size + (at[size] != '\0');
    }
    send_words(server, task->main.conn, words.items, words.count);
    array_deinit(server->mem, &words);
    text_deinit(&digits);
}

void slottask_acknowledge(Server *server, const SlotTask *task)
{
    char digits[24];
    int size = snprintf(digits, sizeof(digits), "%" PRIu64, task->applied);
    say(server, task->main.conn, "ACK", slice_of(slottask_words[task->state]),
        (Slice){digits, (uint32_t)size});
}

/* --- carrying out --- */

static void take_over(Server *server, SlotTask *task, NodeEnv *env)
{
    slottask_enter(server, task, TASK_TAKEOVER, env);
    slotkeys_take_over(server, task->slots, env);
    server->parts.node->before_sleep |= SLEEP_TELL;
    slottask_complete(server, task, env);
}

static void end_rdb_channel(Server *server, SlotTask *task, NodeEnv *env)
{
    if (slottask_fails_at(server, POINT_IMPORT_RDB, TASK_RDBCHANNEL_TRANSFER)) {
        slottask_fail(server, task, env, "RDB channel - closed by the source");
        return;
    }
    outbound_close(server, task->rdb.conn);
    task->rdb.conn = 0;
    task->rdb.state = TASK_COMPLETED;
    slottask_enter(server, task, TASK_READY_TO_STREAM, env);
}

void slottask_on_word(Server *server, SlotTask *task, Slice word, NodeEnv *env)
{
    if (slice_is(word, "snapshot-eof")) end_rdb_channel(server, task, env);
    else if (slice_is(word, "stream-eof")) take_over(server, task, env);
    else say(server, task->rdb.conn, "ACK", (Slice){0}, (Slice){0}); /* a piece was read */
}

/* --- the handshakes --- */

static void connect_channel(Server *server, const SlotTask *task, TaskChannel *channel,
                            OutboundListener *listener)
{
    channel->state = TASK_CONNECTING;
    channel->conn = address_connect(server, task->source, listener);
}

static void on_rdb_news(Server *server, const OutboundNews *news, NodeEnv *env);

static void on_main_reply(Server *server, SlotTask *task, Slice line, NodeEnv *env)
{
    static const char *const requests[TASK_STATE_COUNT] = {
        [TASK_AUTH_REPLY] = "AUTH",
        [TASK_HANDSHAKE_REPLY] = "CLUSTER SYNCSLOTS CONF",
        [TASK_SYNCSLOTS_REPLY] = "CLUSTER SYNCSLOTS SYNC",
    };
    const NodeEntry *entries = env->directory->nodes.items;
    if (task->state == TASK_SYNCSLOTS_REPLY && strncmp(line.chars, "-NOTREADY", 9) == 0) {
        SERVER_LOG(env, LL_NOTICE,
                   "Source node replied to SYNCSLOTS SYNC with -NOTREADY, will retry later");
        slottask_enter(server, task, TASK_SEND_SYNCSLOTS, env);
    } else if (line.size == 0 || line.chars[0] != '+') {
        slottask_fail(server, task, env,
                      "Main channel - Failed to sync with source node: Error reply to %s from the "
                      "source: %.*s",
                      requests[task->state], (int)line.size, line.chars);
    } else if (task->state == TASK_AUTH_REPLY) {
        Slice id = {entries[task->dest].id, NODE_ID_SIZE};
        say(server, task->main.conn, "CONF", slice_of("NODE-ID"), id);
        slottask_enter(server, task, TASK_HANDSHAKE_REPLY, env);
    } else if (task->state == TASK_HANDSHAKE_REPLY) {
        ask_for_slots(server, task);
        slottask_enter(server, task, TASK_SYNCSLOTS_REPLY, env);
    } else {
        slottask_enter(server, task, TASK_INIT_RDBCHANNEL, env);
        connect_channel(server, task, &task->rdb, on_rdb_news);
    }
}

static void on_rdb_reply(Server *server, SlotTask *task, Slice line, NodeEnv *env)
{
    bool asks = task->rdb.state == TASK_RDBCHANNEL_REPLY;
    if (line.size == 0 || line.chars[0] != '+') {
        slottask_fail(server, task, env,
                      "RDB channel - cannot get the snapshot: error reply to %s from "
                      "%ssource: %.*s",
                      asks ? "CLUSTER SYNCSLOTS RDBCHANNEL" : "AUTH", asks ? "the " : "",
                      (int)line.size, line.chars);
    } else if (!asks) {
        say(server, task->rdb.conn, "RDBCHANNEL", (Slice){task->id, NODE_ID_SIZE}, (Slice){0});
        task->rdb.state = TASK_RDBCHANNEL_REPLY;
    } else {
        task->rdb.state = TASK_RDBCHANNEL_TRANSFER;
        slottask_enter(server, task, TASK_ACCUMULATE_BUFFER, env);
    }
}

/* One line of the handshake, if it is there. */
static bool take_line(Server *server, SlotTask *task, TaskChannel *channel, NodeEnv *env)
{
    Text line = {.mem = server->mem};
    uint32_t size = (uint32_t)strcspn(text_chars(&channel->input), "\n");
    if (size == channel->input.size) return false;
    text_append_bytes(&line, channel->input.chars, size > 0 ? size - 1 : 0); /* "\r\n" */
    drop_front(&channel->input, size + 1);
    if (channel == &task->main) on_main_reply(server, task, all_of(&line), env);
    else on_rdb_reply(server, task, all_of(&line), env);
    text_deinit(&line);
    return true;
}

/* --- what comes --- */

static bool has_ended(const SlotTask *task, const OutboundNews *news)
{
    return !task || !task->is_import || news->kind == CONN_LATE;
}

static Slice reason_of(const OutboundNews *news)
{
    if (news->kind == CONN_REFUSED) return slice_of("Connection refused");
    return slice_of(news->kind == CONN_TIMED_OUT ? "Connection timed out"
                                                 : "Connection reset by peer");
}

static void read_main(Server *server, SlotTask *task, NodeEnv *env)
{
    bool goes_on = true;
    while (goes_on && server->slottasks.active == task && task->state >= TASK_AUTH_REPLY &&
           task->state <= TASK_SYNCSLOTS_REPLY)
        goes_on = take_line(server, task, &task->main, env);
    if (server->slottasks.active == task && task->state == TASK_WAIT_STREAM_EOF)
        slottask_apply(server, task, &task->main, env);
}

static void on_main_news(Server *server, const OutboundNews *news, NodeEnv *env)
{
    SlotTask *task = server->slottasks.active;
    if (has_ended(task, news) || task->main.conn != news->id) return;
    bool fails = slottask_fails_at(server, POINT_IMPORT_MAIN, task->state);
    /* During the snapshot, the timeout is that of the RDB channel. */
    if (task->state != TASK_ACCUMULATE_BUFFER) task->heard_ms = server->slottasks.clock_ms;
    if (!fails && news->kind == CONN_UP) {
        log_in(server, news->id);
        slottask_enter(server, task, TASK_AUTH_REPLY, env);
    } else if (!fails && news->kind == CONN_BYTES) {
        text_append_bytes(&task->main.input, news->bytes.chars, news->bytes.size);
        slottask_on_buffered(server, task, env);
        read_main(server, task, env);
    } else if (task->state >= TASK_STREAMING_BUFFER) {
        slottask_fail(server, task, env, SLOTTASK_MAIN_CLOSED);
    } else if (task->state >= TASK_ACCUMULATE_BUFFER) {
        slottask_fail(server, task, env, "Main channel - cannot read from the source: %s",
                      reason_of(news).chars);
    } else {
        Slice why = reason_of(news);
        slottask_fail(server, task, env, MAIN_FAILED, (int)why.size, why.chars);
    }
}

static void on_rdb_news(Server *server, const OutboundNews *news, NodeEnv *env)
{
    SlotTask *task = server->slottasks.active;
    if (has_ended(task, news) || task->rdb.conn != news->id) return;
    bool transfers = task->rdb.state == TASK_RDBCHANNEL_TRANSFER;
    bool fails = !transfers && slottask_fails_at(server, POINT_IMPORT_RDB, task->rdb.state);
    task->heard_ms = server->slottasks.clock_ms;
    if (!fails && news->kind == CONN_UP) {
        log_in(server, news->id);
        task->rdb.state = TASK_AUTH_REPLY;
    } else if (!fails && news->kind == CONN_BYTES) {
        text_append_bytes(&task->rdb.input, news->bytes.chars, news->bytes.size);
        bool goes_on = true;
        while (goes_on && server->slottasks.active == task && task->rdb.conn == news->id &&
               task->rdb.state != TASK_RDBCHANNEL_TRANSFER)
            goes_on = take_line(server, task, &task->rdb, env);
        if (goes_on && server->slottasks.active == task && task->rdb.conn == news->id)
            slottask_apply(server, task, &task->rdb, env);
    } else if (transfers) {
        slottask_fail(server, task, env, "RDB channel - closed by the source");
    } else {
        Slice why = reason_of(news);
        slottask_fail(server, task, env, RDB_FAILED, (int)why.size, why.chars);
    }
}

/* --- in each turn --- */

/* Not while something else must end first: then the next turn tries again. */
void slottask_start_import(Server *server, SlotTask *task, NodeEnv *env)
{
    Text why = {.mem = server->mem};
    slottrim_add_strangers(server, task->slots, env);
    bool trims = slottrim_has(server, task->slots);
    bool waits = trims || pause_now(server, slottask_now_ms(server, env)) != PAUSE_OFF;
    if (waits && !task->has_logged_wait)
        SERVER_LOG(env, LL_WARNING, "Can not start import task %.*s: %s", NODE_ID_SIZE, task->id,
                   trims ? "trim in progress for some of the slots" : "writes are paused");
    task->has_logged_wait = waits;
    if (waits) return;
    NodeId source = slottask_check(server, task->slots, task, &why);
    if (source == server->parts.node->self)
        text_append(&why, "this node has become the owner of the slots");
    if (why.size > 0) {
        slottask_cancel(server, task, text_chars(&why), env);
    } else {
        task->source = source;
        task->seen = server->parts.node->peers[source].slots;
        task->started_ms = slottask_now_ms(server, env);
        task->heard_ms = server->slottasks.clock_ms;
        slottask_enter(server, task, TASK_CONNECTING, env);
        slottask_tell(server, task, env);
        connect_channel(server, task, &task->main, on_main_news);
        task->main.state = TASK_NONE; /* the task's own state tells how far it is */
        slotkeys_hide(server);
        if (server->parts.node->peers[source].flags & FLAG_NOADDR)
            slottask_fail(server, task, env, "the source node has no address");
    }
    text_deinit(&why);
}

void slottask_close_import(Server *server, SlotTask *task)
{
    TaskChannel *channels[] = {&task->main, &task->rdb};
    for (uint32_t i = 0; i < ARRAY_LENGTH(channels); i++) {
        if (channels[i]->conn > 0) outbound_close(server, channels[i]->conn);
        channels[i]->conn = 0;
        channels[i]->consumed = 0;
        text_deinit(&channels[i]->input);
    }
}

/* A slot was given up here (DELSLOTS), or is this node's own already. That the source has failed over changes
 * nothing: it will not answer, and the next try finds the new owner. */
static bool has_no_owner(const Node *node, SlotTask *task)
{
    SlotsId slots = node->peers[task->source].slots;
    uint32_t slot = bitset_next(task->slots, SLOT_COUNT, 0);
    if (slots == task->seen) return false;
    task->seen = slots;
    for (; slot < SLOT_COUNT; slot = bitset_next(task->slots, SLOT_COUNT, slot + 1))
        if (node->owner[slot] == NODE_NONE || node->owner[slot] == node->self) return true;
    return false;
}

void slottask_step_import(Server *server, SlotTask *task, NodeEnv *env)
{
    if (!server->parts.node->peers[task->source].used) {
        slottask_cancel(server, task, "node deleted", env);
    } else if (task->state == TASK_NONE) {
        slottask_start_import(server, task, env);
    } else if (task->state != TASK_FAILED && has_no_owner(server->parts.node, task)) {
        slottask_cancel(server, task, "slots configuration updated", env);
    } else if (task->state == TASK_READY_TO_STREAM || task->state == TASK_STREAMING_BUFFER) {
        slottask_stream_buffer(server, task, env);
    }
}

void slottask_cron_import(Server *server, SlotTask *task, NodeEnv *env)
{
    bool is_late = slottask_has_timed_out(server, task);
    bool may_retry = server->slottasks.ticks % 10 == 0; /* once a second */
    task->is_batch_due = true;                          /* also if the server is never idle */
    bool would_fail =
        rule_on(env->rules, RULE_REJECTION_FAILS_IMPORT) && repl_lacks_replicas(server->parts.repl);
    if (task->state == TASK_FAILED && may_retry && !would_fail) {
        task->state = TASK_NONE;
        task->rdb.state = TASK_NONE;
        task->applied = 0;
        task->has_logged_limit = false;
        task->retries++;
        slottask_start_import(server, task, env);
    } else if (task->state == TASK_SEND_SYNCSLOTS && may_retry) {
        ask_for_slots(server, task);
        slottask_enter(server, task, TASK_SYNCSLOTS_REPLY, env);
    } else if (task->state == TASK_WAIT_STREAM_EOF) {
        slottask_acknowledge(server, task);
        if (is_late) slottask_fail(server, task, env, SLOTTASK_MAIN_TIMEOUT);
    } else if (task->state == TASK_ACCUMULATE_BUFFER && is_late) {
        slottask_fail(server, task, env, "RDB channel - Connection timeout");
    }
}
