/* message.c -- see message.h.
 *
 * What a message says follows from its record and from the decision that caused it; the header of a
 * ping also from what its sender believes of itself now, as long as it flies. */
#include "viz/scene/message.h"

#include "sim/trace/record.h"
#include "viz/scene/panel.h"

#define LOOKED_AT    20000u /* records after the sending, for its end */
#define HEADER_BYTES 2256u  /* protocol.md §3.3 */
#define GOSSIP_BYTES 104u

static bool ends(const TraceRecord *record, uint64_t msg, MessageView *view)
{
    bool arrived = record->type == TRACE_MSG_RECEIVED && record->u.MSG_RECEIVED.msg == msg;
    bool lost = record->type == TRACE_MSG_LOST && record->u.MSG_LOST.msg == msg;
    if (!arrived && !lost) return false;
    view->outcome = arrived ? MESSAGE_ARRIVED : MESSAGE_LOST;
    view->ended = record->time;
    return true;
}

static void find_fate(const Model *model, uint64_t msg, MessageView *view)
{
    uint64_t now = model->state.seq, last = view->seq + LOOKED_AT;
    const FlightState *flight = flights_find(&model->state.flights, msg);
    view->outcome = view->seq > now ? MESSAGE_AHEAD
                    : !flight       ? MESSAGE_ARRIVED
                    : flight->due   ? MESSAGE_FLYING
                                    : MESSAGE_STOPPED;
    if (view->outcome != MESSAGE_ARRIVED) return;
    for (uint64_t seq = view->seq + 1; seq <= now && seq <= last; seq++) {
        TraceRecord record;
        trace_get(model->trace, seq, &record);
        if (ends(&record, msg, view)) return;
    }
}

bool message_view(const Model *model, uint64_t seq, MessageView *view)
{
    TraceRecord record;
    if (seq == 0 || seq > trace_count(model->trace)) return false;
    trace_get(model->trace, seq, &record);
    if (record.type != TRACE_MSG_SENT || (unsigned)record.u.MSG_SENT.kind >= MSG_COUNT)
        return false;
    const TraceMSG_SENT *sent = &record.u.MSG_SENT;
    *view = (MessageView){.seq = seq,
                          .kind = sent->kind,
                          .from = record.host,
                          .to = sent->to,
                          .bytes = sent->bytes,
                          .epoch = sent->epoch,
                          .sent = record.time,
                          .due = sent->due};
    find_fate(model, sent->msg, view);
    return true;
}

bool message_chosen(const Model *model, const UiState *ui, MessageView *view)
{
    uint64_t key = ui->chosen_message;
    const LoggedHeartbeat *logged = key & MESSAGE_LOGGED ? message_contents(ui->bus, key, 0) : NULL;
    if (!logged) return message_view(model, key, view);
    *view = (MessageView){key,
                          (MsgKind)logged->kind,
                          logged->from,
                          logged->to,
                          logged->bytes,
                          logged->current_epoch,
                          logged->sent,
                          logged->due,
                          MESSAGE_FLYING,
                          0};
    if (logged->sent > model->time) view->outcome = MESSAGE_AHEAD;
    else if (logged->due == 0) view->outcome = MESSAGE_STOPPED;
    return true;
}

const LoggedHeartbeat *message_contents(const BusLog *log, uint64_t key, SimTime sent)
{
    if (!log || key & MESSAGE_LOGGED) return bus_log_at(log, key & ~MESSAGE_LOGGED);
    for (uint64_t number = bus_log_find(log, sent);; number++) {
        const LoggedHeartbeat *logged = bus_log_at(log, number);
        if (!logged || logged->sent != sent) return NULL;
        if (logged->seq == key) return logged;
    }
}

bool message_fault(const Trace *trace, uint64_t seq, SimSpan *delay)
{
    TraceRecord record;
    if (seq >= trace_count(trace)) return false;
    trace_get(trace, seq + 1, &record);
    if (record.type != TRACE_MSG_FAULT || record.cause != seq) return false;
    *delay = record.u.MSG_FAULT.delay;
    return true;
}

void message_title(const Model *model, const MessageView *view, Text *out)
{
    text_append(out, "%s  %s → %s", msg_word(view->kind), panel_host(model, view->from),
                panel_host(model, view->to));
}

/* --- what it says --- */

TraceRecord message_cause(const Trace *trace, const TraceRecord *record)
{
    TraceRecord cause = {.type = TRACE_TYPE_COUNT};
    if (record->cause > 0 && record->cause < record->seq) trace_get(trace, record->cause, &cause);
    return cause;
}

static TraceRecord cause_of(const Model *model, const MessageView *view)
{
    TraceRecord sent;
    trace_get(model->trace, view->seq, &sent);
    return message_cause(model->trace, &sent);
}

static void name_node(const Model *model, NodeId node, Text *out)
{
    text_append(out, "*");
    trace_node_name(&model->state, node, out);
    text_append(out, "*");
}

/* Who the sender is, as its header has it; and how many others it tells of. */
static void say_heartbeat(const Model *model, const MessageView *view, Text *out)
{
    const char *from = panel_host(model, view->from), *to = panel_host(model, view->to);
    uint32_t others = view->bytes > HEADER_BYTES ? (view->bytes - HEADER_BYTES) / GOSSIP_BYTES : 0;
    bool is_known = view->from < model->hosts.count && view->outcome != MESSAGE_AHEAD;
    const HostModel *host = is_known ? &model->hosts.items[view->from] : NULL;
    if (view->kind == MSG_MEET) {
        text_append(out, "*%s* asks *%s* to add it to its cluster. ", from, to);
    } else {
        text_append(out, "*%s* is alive", from);
        if (host && host->is_primary)
            text_append(out, ": a primary of %u slots", (unsigned)host->slot_count);
        else if (host) text_append(out, ": a replica");
        text_append(out, ". ");
    }
    if (others > 0)
        text_append(out, "The message carries gossip about %u other node%s. ", others,
                    others == 1 ? "" : "s");
    if (view->kind != MSG_PONG) text_append(out, "*%s* replies with a PONG.", to);
}

static void say_request(const Model *model, const MessageView *view, Text *out)
{
    NodeId primary = view->from < model->state.hosts.count
                         ? model->state.hosts.items[view->from].repl_primary
                         : NODE_NONE;
    text_append(out, "*%s* requests a vote in epoch %llu to become the primary",
                panel_host(model, view->from), (unsigned long long)view->epoch);
    if (primary != NODE_NONE) {
        text_append(out, " in place of ");
        name_node(model, primary, out);
    }
    text_append(out, ".");
}

static void say_update(const Model *model, const MessageView *view, Text *out)
{
    TraceRecord cause = cause_of(model, view);
    text_append(out, "*%s* claims slots with a stale epoch. ", panel_host(model, view->to));
    if (cause.type != TRACE_UPDATE_WANTED) return;
    name_node(model, cause.u.UPDATE_WANTED.subject, out);
    text_append(out, " owns them, with epoch %llu.",
                (unsigned long long)cause.u.UPDATE_WANTED.epoch);
}

static void say_fail(const Model *model, const MessageView *view, Text *out)
{
    TraceRecord cause = cause_of(model, view);
    if (cause.type == TRACE_FAILED) name_node(model, cause.u.FAILED.peer, out);
    else text_append(out, "A node");
    text_append(
        out, " is unreachable for a majority of the primaries. Every receiver marks it as FAIL.");
}

/* The stream goes to the replica; what comes back tells how much of it is there. */
static void say_stream(const Model *model, const MessageView *view, Text *out)
{
    const TraceState *state = &model->state;
    const char *from = panel_host(model, view->from);
    bool is_known = view->from < state->hosts.count && view->to < state->hosts.count;
    if (is_known &&
        state->hosts.items[view->from].repl_primary == state->hosts.items[view->to].node) {
        text_append(out, "*%s* acknowledges its replication offset to its primary.", from);
        return;
    }
    TraceRecord cause = cause_of(model, view);
    text_append(out, "%u bytes of the replication stream of *%s*", view->bytes, from);
    if (cause.type == TRACE_CALL_SENT) {
        TraceText command = cause.u.CALL_SENT.command;
        text_append(out, ", from `%.*s`", command.size > 60 ? 60 : (int)command.size,
                    command.chars);
    }
    text_append(out, ".");
}

void message_says(const Model *model, const MessageView *view, Text *out)
{
    const char *from = panel_host(model, view->from), *to = panel_host(model, view->to);
    switch (view->kind) {
    case MSG_PING:
    case MSG_PONG:
    case MSG_MEET: say_heartbeat(model, view, out); return;
    case MSG_FAIL: say_fail(model, view, out); return;
    case MSG_AUTH_REQUEST: say_request(model, view, out); return;
    case MSG_AUTH_ACK:
        text_append(out, "*%s* votes for *%s* in epoch %llu.", from, to,
                    (unsigned long long)view->epoch);
        return;
    case MSG_AUTH_NACK: text_append(out, "*%s* refuses to vote for *%s*.", from, to); return;
    case MSG_UPDATE: say_update(model, view, out); return;
    case MSG_MFSTART:
        text_append(out, "*%s* starts a manual failover and asks *%s* to pause writes.", from, to);
        return;
    case MSG_REPL: say_stream(model, view, out); return;
    case MSG_PUBLISH:
    case MSG_PUBLISHSHARD: text_append(out, "A Pub/Sub message."); return;
    case MSG_MODULE: text_append(out, "A module message."); return;
    case MSG_CALL: text_append(out, "A command from *%s*.", from); return;
    case MSG_REPLY: text_append(out, "A reply to *%s*.", to); return;
    case MSG_COUNT: return;
    }
}
