/* answers.c -- a workload's connections: requests on them, the answers, and their end. */
#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/client/workload_internal.h"

#include <string.h>

/* --- connections --- */

static void add_effect(Workload *workload, WorkloadEffect effect)
{
    effect.kind = WORKLOAD_CONN;
    array_push(workload->mem, &workload->effects.items, effect);
}

static void send_now(Workload *workload, uint16_t node, Slice bytes)
{
    Text *texts = &workload->effects.texts;
    uint32_t first = texts->size;
    text_append_bytes(texts, bytes.chars, bytes.size);
    add_effect(
        workload,
        (WorkloadEffect){.wish = CONN_SEND, .node = node, .text = first, .text_size = bytes.size});
}

void workload_open(Workload *workload, uint16_t node)
{
    KnownNode *to = &workload->nodes.items[node];
    add_effect(workload, (WorkloadEffect){.wish = CONN_OPEN, .node = node, .address = to->address});
    to->is_open = true;
    workload_on_opening(workload, node);
}

void workload_send(Workload *workload, uint16_t node, Slice bytes, uint32_t waits)
{
    KnownNode *to = &workload->nodes.items[node];
    if (!to->is_open) workload_open(workload, node);
    if (workload->config.pipeline > 1) text_append_bytes(&to->output, bytes.chars, bytes.size);
    else send_now(workload, node, bytes);
    array_push(workload->mem, &to->waiting, waits);
}

void workload_send_words(Workload *workload, uint16_t node, const char *first, const char *second,
                         uint32_t waits)
{
    Text bytes = {.mem = workload->mem};
    Slice words[] = {slice_of(first), slice_of(second ? second : "")};
    resp_request(&bytes, words, second ? 2 : 1);
    workload_send(workload, node, (Slice){text_chars(&bytes), bytes.size}, waits);
    text_deinit(&bytes);
}

void workload_flush(Workload *workload)
{
    if (workload->config.pipeline <= 1) return;
    for (uint32_t i = 0; i < workload->nodes.count; i++) {
        Text *output = &workload->nodes.items[i].output;
        if (output->size == 0) continue;
        send_now(workload, (uint16_t)i, (Slice){text_chars(output), output->size});
        text_clear(output);
    }
}

typedef enum LineEnd { END_REFUSED, END_UNREACHED, END_BY_SERVER, END_BY_CLIENT } LineEnd;

/* A library with a pool closes only the connection of the command that is late. The others stay on theirs, which
 * are stalled too. Simplified: they get no reply, even if the node resumes before their own time-outs. */
static void lose_request(Workload *workload, uint32_t place, LineEnd end, bool was_up)
{
    Request *request = &workload->requests.items[place];
    bool is_plain = workload->config.policy == POLICY_PLAIN;
    if (end >= END_BY_SERVER && (was_up || is_plain)) request->unanswered++;
    if (end == END_BY_CLIENT && workload->policy->late == LATE_POOLED &&
        request->due > workload->now) {
        request->is_detached = true;
        request->is_dialing = !was_up;
        return;
    }
    workload_note_attempt(workload, place,
                          end == END_REFUSED     ? ATTEMPT_REFUSED
                          : end == END_BY_SERVER ? ATTEMPT_CLOSED
                                                 : ATTEMPT_TIMED_OUT,
                          (Slice){0});
    workload_request_lost(workload, place, was_up);
}

/* The connection is gone, and with it what waited on it. */
static void lose_line(Workload *workload, uint16_t node, LineEnd end)
{
    KnownNode *from = &workload->nodes.items[node];
    KnownNode last = *from;
    from->is_open = from->is_up = from->is_readonly = false;
    from->input = (Text){.mem = workload->mem};
    text_clear(&from->output);
    memset(&from->waiting, 0, sizeof(from->waiting));
    workload_on_disconnected(workload, node, last.is_up);
    for (uint32_t i = 0; i < last.waiting.count; i++) {
        uint32_t waits = last.waiting.items[i];
        if (waits == 0 || is_for_refresh(waits)) continue;
        const Request *request = &workload->requests.items[waits - 1];
        SIM_ASSERT(request->state == REQUEST_SENT && request->sent_to == node);
        lose_request(workload, waits - 1, end, last.is_up);
    }
    for (uint32_t i = 0; i < last.waiting.count; i++) {
        uint32_t waits = last.waiting.items[i];
        if (is_for_refresh(waits)) workload_on_refresh_reply(workload, node, waits, NULL);
    }
    text_deinit(&last.input);
    array_deinit(workload->mem, &last.waiting);
}

void workload_hang_up(Workload *workload, uint16_t node)
{
    add_effect(workload, (WorkloadEffect){.wish = CONN_CLOSE, .node = node});
    lose_line(workload, node, END_BY_CLIENT);
}

void workload_give_up_connecting(Workload *workload, uint16_t node)
{
    add_effect(workload, (WorkloadEffect){.wish = CONN_CLOSE, .node = node});
    workload_on_news(workload, node, CONN_TIMED_OUT, (Slice){0}, workload->now);
}

/* --- what comes back --- */

void workload_count_error(Workload *workload, LastErrorKind kind, Slice text)
{
    LastError *last = &workload->last_errors[kind];
    uint32_t size = text.size < sizeof(last->text) ? text.size : sizeof(last->text) - 1;
    workload->counts.errors++;
    last->time = workload->now;
    memcpy(last->text, text.chars, size);
    last->text[size] = '\0';
}

const LastError *workload_last_error(const Workload *workload, LastErrorKind kind)
{
    return &workload->last_errors[kind];
}

/* MOVED and ASK: to another node at once. */
static void follow(Workload *workload, uint32_t place, Slice text, uint16_t from)
{
    uint16_t slot = 0;
    uint32_t most = workload->policy->redirects;
    Request *request = &workload->requests.items[place];
    uint16_t to = workload_redirection(workload, text, from, &slot);
    bool moved = scan_starts(text, "MOVED");
    Met *met = &workload->ops.items[request->op].met;
    workload->counts.moved += moved;
    workload->counts.asked += !moved;
    met->moved += moved;
    met->asked += !moved;
    array_push(
        workload->mem, &workload->effects.items,
        ((WorkloadEffect){
            .kind = WORKLOAD_REDIRECTED, .node = from, .to = to, .slot = slot, .ask = !moved}));
    if (to == NODE_UNKNOWN || (++request->redirects > most && most > 0)) {
        workload_in_trouble(workload, place, TROUBLE_LOOP, NODE_UNKNOWN);
        return;
    }
    if (workload->policy->map == MAP_NONE) workload_stay(workload, from, to);
    else if (moved && (!workload->policy->ignores_moved || !workload->config.refresh))
        workload_learn(workload, from, slot, to);
    workload_in_trouble(workload, place, moved ? TROUBLE_MOVED : TROUBLE_ASK, to);
}

/* An error reply. Those that tell of a state that may pass are worth another attempt. */
static void on_error(Workload *workload, uint32_t place, Slice text)
{
    static const char *const passing[] = {"LOADING", "MASTERDOWN", "NOREPLICAS"};
    WorkloadCounts *counts = &workload->counts;
    Met *met = &workload->ops.items[workload->requests.items[place].op].met;
    workload_count_error(workload, LAST_ERROR_REPLY, text);
    if (scan_starts(text, "CLUSTERDOWN")) {
        counts->clusterdown++;
        met->clusterdown++;
        workload_in_trouble(workload, place, TROUBLE_DOWN, NODE_UNKNOWN);
    } else if (scan_starts(text, "TRYAGAIN")) {
        counts->tryagain++;
        met->tryagain++;
        workload_in_trouble(workload, place, TROUBLE_TRYAGAIN, NODE_UNKNOWN);
    } else {
        bool passes = false;
        counts->other_errors++;
        met->other_errors++;
        for (uint32_t i = 0; i < ARRAY_LENGTH(passing); i++)
            passes = passes || scan_starts(text, passing[i]);
        if (passes) workload_in_trouble(workload, place, TROUBLE_BUSY, NODE_UNKNOWN);
        else if (scan_starts(text, "READONLY"))
            workload_in_trouble(workload, place, TROUBLE_READONLY, NODE_UNKNOWN);
        else workload_fail(workload, place);
    }
}

static void on_reply(Workload *workload, uint32_t place, const RespValues *values, Slice bytes,
                     uint16_t from)
{
    const RespValue *root = &values->items[0];
    Request *request = &workload->requests.items[place];
    workload_note_attempt(workload, place, ATTEMPT_REPLIED, bytes);
    if (root->kind != RESP_ERROR) {
        workload_request_ended(workload, place, from, bytes);
        return;
    }
    request->answered = true;
    if (workload->ops.items[request->op].kind == OP_CALL) {
        text_clear(&request->error);
        text_append_bytes(&request->error, bytes.chars, bytes.size);
    }
    if (scan_starts(root->text, "MOVED") || scan_starts(root->text, "ASK "))
        follow(workload, place, root->text, from);
    else on_error(workload, place, root->text);
}

/* All whole replies of what has come. */
static void take_replies(Workload *workload, uint16_t node)
{
    RespValues values = {0};
    Error err = {{0}};
    uint32_t used, taken = 0;
    Text input = workload->nodes.items[node].input;
    workload->nodes.items[node].input = (Text){.mem = workload->mem};
    while (workload->nodes.items[node].is_open && taken < input.size) {
        Slice rest = {input.chars + taken, input.size - taken};
        RespStatus status = resp_read(rest, &values, &used, &err, workload->mem);
        SIM_ASSERT(status != RESP_BAD); /* a server wrote it */
        if (status != RESP_DONE) break;
        KnownNode *from = &workload->nodes.items[node];
        SIM_ASSERT(from->waiting.count > 0); /* nobody sends what was not asked for */
        uint32_t waits = from->waiting.items[0];
        array_remove(&from->waiting, 0);
        rest.size = used;
        if (is_for_refresh(waits)) workload_on_refresh_reply(workload, node, waits, &values);
        else if (waits > 0) on_reply(workload, waits - 1, &values, rest, node);
        taken += used;
    }
    if (workload->nodes.items[node].is_open && taken < input.size)
        text_append_bytes(&workload->nodes.items[node].input, input.chars + taken,
                          input.size - taken);
    array_deinit(workload->mem, &values);
    text_deinit(&input);
}

void workload_on_news(Workload *workload, uint16_t node, ConnNews news, Slice bytes, SimTime now)
{
    WorkloadCounts *counts = &workload->counts;
    workload->now = now;
    if (news == CONN_UP) {
        workload_on_connected(workload, node);
        return;
    }
    if (news == CONN_BYTES) {
        text_append_bytes(&workload->nodes.items[node].input, bytes.chars, bytes.size);
        take_replies(workload, node);
    } else {
        workload_count_error(workload, LAST_ERROR_CONNECTION,
                             slice_of(news == CONN_REFUSED     ? "connection refused"
                                      : news == CONN_TIMED_OUT ? "connection timed out"
                                                               : "connection closed"));
        if (news == CONN_REFUSED) counts->refused++;
        else if (news == CONN_TIMED_OUT) counts->timeouts++;
        else counts->closed++;
        lose_line(workload, node,
                  news == CONN_CLOSED    ? END_BY_SERVER
                  : news == CONN_REFUSED ? END_REFUSED
                                         : END_UNREACHED);
        workload_line_lost(workload);
    }
    workload_flush(workload);
}
