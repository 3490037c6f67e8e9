/* calls.c -- command lines that scripts, tests and people send to servers over clients'
 * connections; their replies, in order.
 *
 * A connection comes from a client machine, or from a redis-cli on the server's own machine: that
 * one reaches its server whatever is cut between the machines, and outlives its death. */
#include "sim/world/workload/calls.h"

#include "sim/base/text/scan.h"
#include "sim/server/idempotence.h"
#include "sim/server/server.h"
#include "sim/trace/record.h"
#include "sim/world/carry.h"
#include "sim/world/routes.h"

#include <string.h>

#define REPLY_SHOWN 400 /* bytes of a reply that the trace keeps */
#define ROW_SHOWN   8   /* numbers in a row that are written one by one */

static Call *call_at(Sim *sim, uint32_t call)
{
    SIM_ASSERT(call > 0 && call < sim->call_place.count);
    return &sim->calls.items[sim->call_place.items[call]];
}

static uint32_t take_record(Sim *sim, const Call *call)
{
    uint32_t place = idpool_take(&sim->call_ids);
    array_reserve(sim->mem, &sim->calls, place + 1);
    if (place >= sim->calls.count) sim->calls.count = place + 1;
    sim->calls.items[place] = *call;
    array_push(sim->mem, &sim->call_place, place);
    return sim->call_place.count - 1;
}

void sim_forget_call(Sim *sim, uint32_t number)
{
    Call *call = call_at(sim, number);
    if (call->status == CALL_PENDING || call->status == CALL_UNKNOWN) return;
    blob_free(sim->mem, &call->line);
    text_deinit(&call->reply);
    text_deinit(&call->resp);
    idpool_give(&sim->call_ids, sim->call_place.items[number], sim->mem);
    sim->call_place.items[number] = 0;
}

static AddrId resolve(void *sim, const AddrState *addr)
{
    return world_addr(sim, *addr);
}

static uint32_t look_up(void *sim, HostId host, Slice text, uint16_t port)
{
    return routes_look_up(sim, host, text, port);
}

static void claim_name(void *sim, HostId host, Slice name)
{
    routes_claim_name(sim, world_host(sim, host), name);
}

static NodeId listener(void *state, AddrId addr)
{
    Sim *sim = state;
    HostId host = sim->addr_places.items[addr].bus;
    return host == HOST_NONE ? NODE_NONE : world_host(sim, host)->identity;
}

static AddrId listen_at(void *sim, HostId host, uint16_t port)
{
    return world_listen(sim, host, port);
}

static const AddrState *table(void *sim)
{
    return ((const Sim *)sim)->addrs.items;
}

static void set_labels(void *sim, HostId host, const Slice *values)
{
    world_set_labels(sim, world_host(sim, host), values);
}

static NodeId identify(void *state, HostId host)
{
    Sim *sim = state;
    NodeId identity = world_new_identity(sim, host);
    world_host(sim, host)->identity = identity;
    return identity;
}

AdminResolver call_resolver(Sim *sim)
{
    return (AdminResolver){.state = sim,
                           .identify = identify,
                           .resolve = resolve,
                           .look_up = look_up,
                           .claim_name = claim_name,
                           .listener = listener,
                           .set_labels = set_labels,
                           .listen = listen_at,
                           .table = table,
                           .unix_base_ms = trace_header(sim->trace)->unix_base_ms};
}

/* --- ends of calls --- */

static void note_reply(Sim *sim, uint32_t number, const char *text)
{
    const Call *call = call_at(sim, number);
    HostId from = call->from;
    size_t size = strlen(text);
    TraceText shown = {text, size < REPLY_SHOWN ? (uint32_t)size : REPLY_SHOWN};
    TraceRecord record = {.type = TRACE_CALL_REPLIED, .host = call->host, .cause = call->cause};
    if (from == call->host) {
        record.u.CALL_REPLIED.call = number;
        record.u.CALL_REPLIED.reply = shown;
    } else {
        record.type = TRACE_REQUEST_ENDED;
        record.host = from;
        record.u.REQUEST_ENDED.call = number;
        record.u.REQUEST_ENDED.to = call->host;
        record.u.REQUEST_ENDED.reply = shown;
    }
    world_record(sim, &record, 1);
}

static void finish(Sim *sim, uint32_t number, CallStatus status, const char *text)
{
    call_at(sim, number)->status = status;
    note_reply(sim, number, text);
}

/* Without an answer. */
static void fail(Sim *sim, uint32_t number, CallStatus outcome)
{
    if (call_at(sim, number)->status != CALL_PENDING) return;
    finish(sim, number, outcome,
           outcome == CALL_REFUSED ? "connection refused" : "connection closed");
}

static void fail_waiting(Sim *sim, uint32_t conn, CallStatus outcome)
{
    for (uint32_t i = 0; i < conns_at(sim, conn)->waiting.count; i++)
        fail(sim, conns_at(sim, conn)->waiting.items[i], outcome);
    array_clear(&conns_at(sim, conn)->waiting);
}

/* --- connections --- */

static uint32_t open_from(Sim *sim, HostId from, HostId host)
{
    uint32_t conn = conns_open(sim, from, host, CONN_OF_SCRIPT);
    if (world_host(sim, from)->powered) return conn;
    conns_close(sim, conn, sim->now); /* redis-cli does not run either */
    conns_at(sim, conn)->outcome = CALL_REFUSED;
    return conn;
}

/* A redis-cli on the server's own machine. */
uint32_t command_connect(Sim *sim, const Command *command)
{
    uint32_t conn = open_from(sim, command->host, command->host);
    conns_at(sim, conn)->trusted = slice_is(command->text, CALL_TRUSTED);
    conns_at(sim, conn)->uses_other_port = slice_is(command->text, CALL_OTHER_PORT);
    return conn;
}

/* Who connects is a client and whom it connects to a node. */
bool allow_connect_from(Sim *sim, const Command *command, Error *err)
{
    const Host *client = world_host(sim, command->host);
    if (!client->is_client) return error_set(err, "%s is not a client", client->name);
    if (command->u.number >= sim->hosts.count) {
        return error_set(err, "host number %u does not exist; there are %u", command->u.number,
                         sim->hosts.count);
    }
    const Host *to = world_host(sim, (HostId)command->u.number);
    return !to->is_client || error_set(err, "%s is a client and accepts no connections", to->name);
}

uint32_t command_connect_from(Sim *sim, const Command *command)
{
    return open_from(sim, command->host, (HostId)command->u.number);
}

/* Its opener has not closed it. */
static bool is_open(Sim *sim, uint32_t conn)
{
    if (conn == 0 || conn > sim->conn_count) return false;
    return conns_at(sim, conn)->open && conns_at(sim, conn)->owner == CONN_OF_SCRIPT;
}

static void hang_up(Sim *sim, uint32_t conn)
{
    if (!is_open(sim, conn)) return;
    fail_waiting(sim, conn, CALL_LOST);
    conns_close(sim, conn, sim->now);
    conns_at(sim, conn)->open = false;
    array_deinit(sim->mem, &conns_at(sim, conn)->waiting);
    text_deinit(&conns_at(sim, conn)->messages.unread);
    conns_at(sim, conn)->messages = (Messages){0};
    conns_forget(sim, conn);
}

uint32_t command_disconnect(Sim *sim, const Command *command)
{
    hang_up(sim, command->u.number);
    return 0;
}

/* --- calls --- */

static void send_line(Sim *sim, uint32_t conn, const Call *call)
{
    Slices words = {0};
    Text scratch = {.mem = sim->mem}, request = {.mem = sim->mem};
    if (resp_split_line(blob_slice(call->line), &words, &scratch, sim->mem) && words.count > 0) {
        resp_request(&request, words.items, words.count);
    } else { /* the server says what is wrong with it */
        text_append_bytes(&request, call->line.chars, call->line.size);
        text_append(&request, "\r\n");
    }
    sim->cause = call->cause;
    conns_send(sim, conn, (Slice){text_chars(&request), request.size}, sim->now);
    array_deinit(sim->mem, &words);
    text_deinit(&scratch);
    text_deinit(&request);
}

/* Behind the word that begins at `at`, and the blank after it. */
static uint32_t next_word(Slice line, uint32_t at)
{
    const char *blank = at < line.size ? memchr(line.chars + at, ' ', line.size - at) : NULL;
    return blank ? (uint32_t)(blank - line.chars) + 1 : line.size;
}

/* A row of numbers, each one more than the one before: where its last word begins, and how many
 * there are. */
static uint32_t last_of_row(Slice line, uint32_t at, uint32_t *count)
{
    uint64_t before = 0;
    uint32_t last = at;
    for (*count = 0; at < line.size; ++*count) {
        uint64_t number;
        uint32_t end = at;
        bool is_number = scan_number(line, &end, UINT64_MAX, &number) && end - at <= 9 &&
                         (end == line.size || line.chars[end] == ' ');
        if (!is_number || (*count > 0 && number != before + 1)) break;
        before = number;
        last = at;
        at = next_word(line, at);
    }
    return last;
}

static uint32_t count_numbers(Slice line)
{
    uint32_t count = 0;
    for (uint32_t at = 0; at < line.size; at = next_word(line, at))
        count += line.chars[at] >= '0' && line.chars[at] <= '9';
    return count;
}

/* A command as people read it: of a long row of numbers, as CLUSTER ADDSLOTS has it, only the first
 * and the last. */
static void append_shown(Text *out, Slice line)
{
    for (uint32_t at = 0; at < line.size;) {
        uint32_t count, next = next_word(line, at), last = last_of_row(line, at, &count);
        text_append_bytes(out, line.chars + at, next - at);
        at = next;
        if (count < ROW_SHOWN) continue;
        text_append(out, "... ");
        at = last;
        next = next_word(line, at);
        text_append_bytes(out, line.chars + at, next - at);
        at = next;
    }
}

/* The next call's record. */
static void note_sent(Sim *sim, HostId from, HostId to, Slice words)
{
    Text shown = {.mem = sim->mem};
    Slice line = words;
    if (words.size == 0 || count_numbers(words) >= ROW_SHOWN) {
        append_shown(&shown, words);
        line = (Slice){text_chars(&shown), shown.size};
    }
    TraceRecord record = {.type = TRACE_CALL_SENT};
    if (from == to) {
        record.u.CALL_SENT.call = sim->call_place.count;
        record.u.CALL_SENT.command = (TraceText){line.chars, line.size};
    } else {
        record.type = TRACE_REQUEST_SENT;
        record.u.REQUEST_SENT.call = sim->call_place.count;
        record.u.REQUEST_SENT.to = to;
        record.u.REQUEST_SENT.command = (TraceText){line.chars, line.size};
    }
    world_note(sim, from, &record);
    text_deinit(&shown);
}

uint32_t calls_begin(Sim *sim, HostId from, HostId to, Slice line)
{
    Call call = {.host = to, .from = from, .status = CALL_PENDING};
    call.line = blob_copy(sim->mem, line);
    call.reply.mem = call.resp.mem = sim->mem;
    note_sent(sim, from, to, line);
    call.cause = trace_count(sim->trace);
    return take_record(sim, &call);
}

static uint32_t send_call(Sim *sim, uint32_t conn, Slice line)
{
    Conn *on = conns_at(sim, conn);
    uint32_t number = calls_begin(sim, on->from, on->to, line);
    call_at(sim, number)->conn = conn;
    if (on->near == LINK_NONE) {
        fail(sim, number, on->outcome);
        if (on->one_shot) hang_up(sim, conn);
        return number;
    }
    array_push(sim->mem, &on->waiting, number);
    send_line(sim, conn, call_at(sim, number));
    return number;
}

bool allow_call(Sim *sim, const Command *command, Error *err)
{
    (void)command;
    return sim->call_place.count <= CALLS_MAX ||
           error_set(err, "more than %d calls in one run", CALLS_MAX);
}

uint32_t command_call(Sim *sim, const Command *command)
{
    uint32_t conn = open_from(sim, command->host, command->host);
    conns_at(sim, conn)->trusted = slice_is(command->text2, CALL_TRUSTED);
    conns_at(sim, conn)->one_shot = true;
    return send_call(sim, conn, command->text);
}

bool allow_call_on(Sim *sim, const Command *command, Error *err)
{
    uint32_t conn = command->u.number;
    if (!is_open(sim, conn)) return error_set(err, "connection %u is not open", conn);
    return allow_call(sim, command, err);
}

uint32_t command_call_on(Sim *sim, const Command *command)
{
    return send_call(sim, command->u.number, command->text);
}

static void answer(Sim *sim, uint32_t number, const RespValues *values, Slice bytes)
{
    observe_ack_reply(sim, 1, false);
    Call *call = call_at(sim, number);
    resp_plain_text(values, &call->reply);
    text_append_bytes(&call->resp, bytes.chars, bytes.size);
    finish(sim, number, CALL_DONE, text_chars(&call->reply));
}

void calls_end(Sim *sim, uint32_t number, HostId host, Slice reply)
{
    RespValues values = {0};
    Error err;
    uint32_t used;
    call_at(sim, number)->host = host;
    if (reply.size > 0 && resp_read(reply, &values, &used, &err, sim->mem) == RESP_DONE)
        answer(sim, number, &values, reply);
    else fail(sim, number, CALL_LOST);
    array_deinit(sim->mem, &values);
}

/* The writes of a server-side script are not known here, so every script that may write counts. */
static bool is_unsafe_to_repeat(const CommandRow *row, const Slices *words)
{
    RequestEffect effect = {0};
    if (!row || !command_arity_ok(row, words->count)) return false;
    idempotence_note_change(&effect, row, words->items, words->count);
    return effect.is_cumulative || command_is(row, COMMAND_EVAL) ||
           command_is(row, COMMAND_EVALSHA) || command_is(row, COMMAND_FCALL);
}

void calls_note_repeat(Sim *sim, uint32_t number)
{
    Slices words = {0};
    Text scratch = {.mem = sim->mem};
    Slice line = blob_slice(call_at(sim, number)->line);
    bool has_name = resp_split_line(line, &words, &scratch, sim->mem) && words.count > 0;
    const CommandRow *row = has_name ? command_find_any(words.items[0]) : NULL;
    if (is_unsafe_to_repeat(row, &words) && sim->repeated_calls.count++ == 0) {
        sim->repeated_calls.first = row->name;
        sim->repeated_calls.first_end = sim->now;
    }
    array_deinit(sim->mem, &words);
    text_deinit(&scratch);
}

RepeatedCalls sim_repeated_calls(const Sim *sim)
{
    return sim->repeated_calls;
}

/* Whole replies in what has come answer the oldest calls. Pub/Sub messages are kept for the script
 * (messages.h); other output that no call waits for, such as that of MONITOR, is dropped. */
static void take_replies(Sim *sim, uint32_t number)
{
    RespValues values = {0};
    Slice bytes;
    const char *confirmed = NULL;
    while (conns_at(sim, number)->open && conns_next_reply(sim, number, &values, &bytes)) {
        Conn *conn = conns_at(sim, number);
        Slice command = {0};
        if (conn->waiting.count > 0)
            command = blob_slice(call_at(sim, conn->waiting.items[0])->line);
        bool is_reply = conn->one_shot ||
                        !messages_take(sim, &conn->messages, &values, bytes, command, &confirmed);
        if (is_reply && conn->waiting.count > 0) {
            uint32_t answered = conn->waiting.items[0];
            array_remove(&conn->waiting, 0);
            answer(sim, answered, &values, bytes);
        }
        conns_drop(sim, number, bytes.size);
        if (conns_at(sim, number)->one_shot) hang_up(sim, number);
    }
    array_deinit(sim->mem, &values);
}

void calls_on_news(Sim *sim, uint32_t conn, ConnNews news)
{
    if (news == CONN_UP) return;
    if (news == CONN_BYTES) {
        take_replies(sim, conn);
        return;
    }
    CallStatus outcome = news == CONN_REFUSED ? CALL_REFUSED : CALL_LOST;
    conns_at(sim, conn)->outcome = outcome;
    fail_waiting(sim, conn, outcome);
    if (conns_at(sim, conn)->one_shot) hang_up(sim, conn);
}

uint32_t command_cancel_call(Sim *sim, const Command *command)
{
    uint32_t number = command->u.number;
    if (sim_call_status(sim, number, NULL) == CALL_PENDING)
        hang_up(sim, call_at(sim, number)->conn);
    return 0;
}

CallStatus sim_call_status(const Sim *sim, uint32_t number, const char **reply)
{
    if (number == 0 || number >= sim->call_place.count) return CALL_UNKNOWN;
    const Call *call = &sim->calls.items[sim->call_place.items[number]];
    if (reply) *reply = call->status == CALL_DONE ? text_chars(&call->reply) : "";
    return call->status;
}

Slice sim_call_resp(const Sim *sim, uint32_t number)
{
    SIM_ASSERT(number > 0 && number < sim->call_place.count);
    const Call *call = &sim->calls.items[sim->call_place.items[number]];
    return (Slice){text_chars(&call->resp), call->resp.size};
}
