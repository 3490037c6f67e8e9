/* decisive.c -- see decisive.h. */
#include "viz/scene/decisive.h"

#include "sim/trace/file/trace_spill.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"
#include "viz/scene/message.h"

#include <string.h>

#define TYPICAL_SPAN ((SimSpan)200 * SIM_US)
#define CONNECT_SPAN ((SimSpan)50 * SIM_MS)
#define PHASE_SPAN                                                                                 \
    ((SimSpan)3 * SIM_SEC) /* waves with one purpose within this time are one phase */
#define FEW_HOSTS 26U /* with more hosts, only one wave of a phase slows playback, instead of two */
#define CAUSES_MAX 4U

Transit transit_of(const TraceRecord *sent)
{
    return (Transit){.seq = sent->seq,
                     .sent = sent->time,
                     .due = sent->u.MSG_SENT.due,
                     .from = sent->host,
                     .to = sent->u.MSG_SENT.to,
                     .subject = NODE_NONE,
                     .kind = (uint8_t)sent->u.MSG_SENT.kind};
}

Stretch transit_flight(const Transit *transit, SimTime now)
{
    SimTime from =
        transit->retried > 0 && now >= transit->retried ? transit->retried : transit->sent;
    return (Stretch){from, transit->due > from ? transit->due : from + TYPICAL_SPAN};
}

const Transit *decisive_find(const DecisiveIndex *index, uint64_t seq)
{
    uint32_t count = array_until(&index->messages, seq);
    return count > 0 && index->messages.items[count - 1].seq == seq
               ? &index->messages.items[count - 1]
               : NULL;
}

/* --- reading --- */

/* The message's latest flight begins a wave, unless it joins one, or its phase has `most` already. Returns false in
 * that last case. */
static bool add_to_wave(DecisiveIndex *index, const Transit *message, uint32_t most)
{
    uint32_t earlier = 0;
    Stretch flight = transit_flight(message, SIM_TIME_MAX);
    for (uint32_t i = index->waves.count; i-- > 0;) {
        Wave *wave = &index->waves.items[i];
        if (wave->from + PHASE_SPAN < flight.from) break;
        if (wave->purpose != message->purpose) continue;
        earlier++;
        if (flight.from < wave->from || flight.from > wave->to) continue;
        if (flight.to > wave->to) wave->to = flight.to;
        return true;
    }
    if (earlier < most)
        array_push(NULL, &index->waves,
                   ((Wave){flight.from, flight.to, (Purpose)message->purpose}));
    return earlier < most;
}

static uint32_t waves_of_phase(const Transit *message, uint32_t hosts)
{
    return hosts <= FEW_HOSTS && message->purpose != PURPOSE_ALIVE ? 2 : 1;
}

/* A message without a time of arrival has arrived: it has waited for its connection to open, or for a cut to heal. */
static void note_arrival(Transit *message, SimTime time)
{
    if (message->due > 0) return;
    if (time <= message->sent + CONNECT_SPAN) message->due = time;
    else message->retried = time - TYPICAL_SPAN;
}

static void add_message(DecisiveIndex *index, Transit message, uint32_t hosts)
{
    uint32_t at = array_until(&index->messages, message.seq);
    if (decisive_find(index, message.seq)) return;
    array_push(NULL, &index->messages, message);
    Transit *place = &index->messages.items[at];
    memmove(place + 1, place, (index->messages.count - 1 - at) * sizeof(*place));
    *place = message;
    place->is_in_wave = add_to_wave(index, &message, waves_of_phase(&message, hosts));
}

/* Returns a sent message with the purpose that its type, or the decision that has caused it, gives it. */
static Transit classify(const Trace *trace, const TraceRecord *sent)
{
    static const Purpose purposes[MSG_COUNT] = {
        [MSG_FAIL] = PURPOSE_FAIL,     [MSG_AUTH_REQUEST] = PURPOSE_REQUEST,
        [MSG_AUTH_ACK] = PURPOSE_VOTE, [MSG_UPDATE] = PURPOSE_UPDATE,
        [MSG_MEET] = PURPOSE_MEET,     [MSG_MFSTART] = PURPOSE_HANDOVER};
    Transit message = transit_of(sent);
    if (message.kind >= MSG_COUNT) return message;
    message.purpose = (uint8_t)purposes[message.kind];
    if (message.kind != MSG_FAIL && (message.kind != MSG_PONG || !sent->u.MSG_SENT.rare))
        return message;
    TraceRecord cause = message_cause(trace, sent);
    if (message.kind == MSG_FAIL && cause.type == TRACE_FAILED)
        message.subject = cause.u.FAILED.peer;
    bool is_promotion =
        cause.type == TRACE_ELECTION_WON ||
        (cause.type == TRACE_ROLE_CHANGED && cause.u.ROLE_CHANGED.primary == NODE_NONE);
    if (message.kind == MSG_PONG && is_promotion) message.purpose = PURPOSE_OWNER;
    return message;
}

/* Finds the heartbeat whose arrival has led to this record, at the same host and time. */
static bool find_heartbeat(const Trace *trace, const TraceRecord *effect, Transit *message)
{
    TraceRecord record = *effect;
    for (uint32_t i = 0; i < CAUSES_MAX && record.type != TRACE_MSG_RECEIVED; i++) {
        record = message_cause(trace, &record);
        if (record.host != effect->host || record.time != effect->time) return false;
    }
    if (record.type != TRACE_MSG_RECEIVED) return false;
    record = message_cause(trace, &record);
    if (record.type != TRACE_MSG_SENT) return false;
    *message = transit_of(&record);
    note_arrival(message, effect->time);
    return message->kind == MSG_PING || message->kind == MSG_PONG;
}

/* Returns what the message that has caused this record does, and sets *subject to the node that it reports. */
static Purpose purpose_of_effect(const TraceState *outline, const TraceRecord *record,
                                 NodeId *subject)
{
    ReportChange change;
    Report report = REPORT_START;
    switch ((int)record->type) {
    case TRACE_FAILED: *subject = record->u.FAILED.peer; return PURPOSE_REPORT;
    case TRACE_CLEARED:
        return record->u.CLEARED.reason == CLEAR_PFAIL ? PURPOSE_ROUTINE : PURPOSE_ALIVE;
    case TRACE_ROLE_CHANGED: return PURPOSE_OWNER;
    case TRACE_REPORT_ADDED:
    case TRACE_REPORTS_CHANGED:
        if (record->host >= outline->hosts.count ||
            state_own_entry(outline, record->host)->slots == SLOTS_EMPTY ||
            !report_change_read(record, outline->nodes.count, &change) || !change.added ||
            !report_change_next(&change, &report))
            return PURPOSE_ROUTINE;
        *subject = report.peer;
        return PURPOSE_REPORT;
    default: return PURPOSE_ROUTINE;
    }
}

void decisive_add(DecisiveIndex *index, const Trace *trace, const TraceState *outline,
                  const TraceRecord *record)
{
    Transit message;
    NodeId subject = NODE_NONE;
    if (record->type == TRACE_MSG_SENT) {
        message = classify(trace, record);
        if (message.purpose != PURPOSE_ROUTINE) add_message(index, message, outline->hosts.count);
        else if (message.kind == MSG_PING || message.kind == MSG_PONG)
            paged_push(trace_pager(trace), &index->heartbeats, record->seq);
        return;
    }
    const Transit *known =
        record->type == TRACE_MSG_RECEIVED ? decisive_find(index, record->cause) : NULL;
    if (known && known->due == 0) {
        note_arrival(&index->messages.items[known - index->messages.items], record->time);
        add_to_wave(index, known, waves_of_phase(known, outline->hosts.count));
    }
    if (record->cause == 0 || trace_header(trace)->level < 2) return;
    Purpose purpose = purpose_of_effect(outline, record, &subject);
    /* A report changes nothing once its subject has been marked FAIL. */
    if (purpose == PURPOSE_REPORT && (subject >= NODES_MAX || bitset_has(index->failed, subject)))
        return;
    if (record->type == TRACE_FAILED) bitset_add(index->failed, subject);
    if (record->type == TRACE_CLEARED && purpose == PURPOSE_ALIVE &&
        record->u.CLEARED.peer < NODES_MAX)
        bitset_remove(index->failed, record->u.CLEARED.peer);
    if (purpose == PURPOSE_ROUTINE || !find_heartbeat(trace, record, &message)) return;
    message.purpose = (uint8_t)purpose;
    message.subject = subject;
    add_message(index, message, outline->hosts.count);
    /* The heartbeat that completes a quorum is shown even after the other reports of its phase. */
    if (record->type == TRACE_FAILED && outline->hosts.count <= FEW_HOSTS)
        add_to_wave(index, &message, UINT32_MAX);
}

void decisive_deinit(DecisiveIndex *index)
{
    array_deinit(NULL, &index->messages);
    array_deinit(NULL, &index->waves);
    paged_deinit(&index->heartbeats);
    memset(index->failed, 0, sizeof(index->failed));
}

/* --- playback --- */

SimSpan decisive_slow(const DecisiveIndex *index, SimTime now, SimSpan span, uint32_t wall_ms,
                      bool is_hidden)
{
    for (uint32_t i = 0; i < index->waves.count; i++) {
        const Wave *wave = &index->waves.items[i];
        SimSpan most =
            wave->from > now ? wave->from - now : (wave->to - wave->from) * wall_ms / WAVE_MS + 1;
        if (is_hidden && wave->from < now) continue;
        if (wave->to > now && most < span) span = most;
    }
    return span;
}

bool decisive_is_in_wave(const DecisiveIndex *index, SimTime now)
{
    for (uint32_t i = 0; i < index->waves.count; i++) {
        if (index->waves.items[i].from <= now && now < index->waves.items[i].to) return true;
    }
    return false;
}
