/* run_index.c -- see run_index.h. */
#include "viz/scene/run_index.h"

#include "sim/analysis/metrics/metrics_peers.h"
#include "sim/analysis/metrics/requests.h"
#include "sim/trace/file/trace_spill.h"
#include "sim/trace/record.h"
#include "viz/scene/request.h"
#include <string.h>

#define ORDERS_BACK 64u /* commands of operators that wait for their replies at once */

void run_index_deinit(RunIndex *index)
{
    record_lists_deinit(&index->records);
    decisive_deinit(&index->decisive);
    watched_deinit(&index->watched);
    array_deinit(NULL, &index->steps);
    array_deinit(NULL, &index->reasons);
    array_deinit(NULL, &index->calls);
    array_deinit(NULL, &index->orders);
    paged_deinit(&index->clients);
    paged_deinit(&index->redirects);
    array_deinit(NULL, &index->rests);
    array_deinit(NULL, &index->paces);
    array_deinit(NULL, &index->pictures);
    paged_deinit(&index->acks);
    array_deinit(NULL, &index->acked_of);
    array_deinit(NULL, &index->moves);
    paged_deinit(&index->touches);
    array_deinit(NULL, &index->namers);
    array_deinit(NULL, &index->written.places);
    array_deinit(NULL, &index->ordered.places);
    array_deinit(NULL, &index->keys);
    metrics_destroy(index->measure);
    index->measure = NULL;
    index->facts = NULL;
    run_index_cool(index);
    run_index_drop(index);
    paged_deinit(&index->stream);
    array_deinit(NULL, &index->host_offset);
    paged_deinit(&index->traffic);
    array_deinit(NULL, &index->alone);
    array_deinit(NULL, &index->questions);
    run_index_real_clear(index);
}

void run_index_clear(RunIndex *index)
{
    decisive_deinit(&index->decisive);
    record_lists_deinit(&index->records);
    watched_deinit(&index->watched);
    array_clear(&index->steps);
    array_clear(&index->reasons);
    array_clear(&index->calls);
    array_clear(&index->orders);
    paged_deinit(&index->clients);
    paged_deinit(&index->redirects);
    array_clear(&index->rests);
    array_clear(&index->paces);
    array_clear(&index->pictures);
    paged_deinit(&index->acks);
    array_clear(&index->acked_of);
    array_clear(&index->moves);
    paged_deinit(&index->touches);
    array_clear(&index->namers);
    array_clear(&index->written.places);
    index->written.count = 0;
    array_clear(&index->ordered.places);
    index->ordered.count = 0;
    array_clear(&index->keys);
    if (index->measure) metrics_clear(index->measure);
    run_index_cool(index);
    run_index_drop(index);
    paged_deinit(&index->stream);
    array_clear(&index->host_offset);
    paged_deinit(&index->traffic);
    array_clear(&index->alone);
    array_clear(&index->questions);
    run_index_real_clear(index);
    index->seq = index->limit = 0;
    index->first_read = 0;
    index->parts = (ClientParts){0};
}

static void add_entry(IndexEntries *entries, const TraceRecord *record)
{
    IndexEntry entry = {
        .seq = record->seq, .time = record->time, .host = record->host, .to = HOST_NONE};
    array_push(NULL, entries, entry);
}

static void add_traffic(RunIndex *index, const TraceRecord *record)
{
    uint64_t bin = record->time / TRAFFIC_BIN;
    if (!msg_is_of_bus(record->u.MSG_SENT.kind)) return;
    while (index->traffic.count <= bin) paged_push(index->pager, &index->traffic, (TrafficBin){0});
    paged_note_change(&index->traffic, bin);
    index->traffic.items[bin].messages++;
    index->traffic.items[bin].bytes += record->u.MSG_SENT.bytes;
}

/* --- clients --- */

static void add_call(RunIndex *index, const TraceRecord *record)
{
    add_entry(&index->calls, record);
    IndexEntry *entry = &index->calls.items[index->calls.count - 1];
    TraceText reply = {"", 0};
    if (record->type == TRACE_CALL_SENT) entry->call = record->u.CALL_SENT.call;
    if (record->type == TRACE_CALL_REPLIED) {
        entry->call = record->u.CALL_REPLIED.call;
        reply = record->u.CALL_REPLIED.reply;
    }
    if (record->type == TRACE_REQUEST_SENT) {
        entry->call = record->u.REQUEST_SENT.call;
        entry->to = record->u.REQUEST_SENT.to;
    }
    if (record->type == TRACE_REQUEST_ENDED) {
        entry->call = record->u.REQUEST_ENDED.call;
        entry->to = record->u.REQUEST_ENDED.to;
        reply = record->u.REQUEST_ENDED.reply;
    }
    entry->is_end = record->type == TRACE_CALL_REPLIED || record->type == TRACE_REQUEST_ENDED;
    if (entry->is_end) entry->end = client_end_of_reply(reply);
}

/* The call that was added last, when an operator sent it; the reply to such a one. */
static void add_order(RunIndex *index, const TraceRecord *record)
{
    const IndexEntry *entry = &index->calls.items[index->calls.count - 1];
    bool is_order = false;
    if (record->type == TRACE_CALL_SENT) {
        TraceText name = request_word(record->u.CALL_SENT.command, 0);
        is_order = request_is_word(name, "cluster") || request_is_word(name, "migrate");
    }
    for (uint32_t i = index->orders.count, n = 0; entry->is_end && i-- > 0 && n < ORDERS_BACK; n++)
        is_order = is_order || index->orders.items[i].call == entry->call;
    if (is_order) array_push(NULL, &index->orders, *entry);
}

static void count_acked(RunIndex *index, const TraceRecord *record)
{
    WriteEnd end = record->u.WRITE_ENDED.end;
    if (end != WRITE_ACKED && end != WRITE_REPEATED) return;
    while (index->acked_of.count <= record->host) array_push(NULL, &index->acked_of, 0);
    ClientAck ack = {record->seq, record->host, ++index->acked_of.items[record->host]};
    paged_push(index->pager, &index->acks, ack);
}

uint32_t run_index_acked(const RunIndex *index, uint64_t seq, HostId client)
{
    uint32_t count = array_until(&index->acks, seq);
    while (count > 0 && index->acks.items[count - 1].client != client) count--;
    return count > 0 ? index->acks.items[count - 1].number : 0;
}

static void add_client(RunIndex *index, const TraceRecord *record)
{
    ClientEvent event = {.seq = record->seq, .time = record->time, .client = record->host};
    if (record->type == TRACE_READ_ENDED && !index->first_read) index->first_read = record->seq;
    if (client_operation_ended(&index->parts, record, &event.operation))
        paged_push(index->pager, &index->clients, event);
}

uint32_t run_index_clients(const RunIndex *index, uint64_t seq, SimTime from, uint32_t *end)
{
    uint32_t at;
    *end = array_until(&index->clients, seq);
    array_search(at, 0, *end,
                 index->clients.items[at].time < from); /* 50,000 may come in a second */
    return at;
}

static void add_redirect(RunIndex *index, const TraceRecord *record)
{
    Redirect redirect = {.seq = record->seq,
                         .time = record->time,
                         .client = record->host,
                         .by = record->u.REDIRECTED.by,
                         .ask = record->u.REDIRECTED.ask,
                         .to = record->u.REDIRECTED.to,
                         .slot = record->u.REDIRECTED.slot};
    paged_push(index->pager, &index->redirects, redirect);
}

uint32_t run_index_redirects(const RunIndex *index, uint64_t seq, SimTime from, uint32_t *end)
{
    uint32_t low = array_until(&index->redirects, seq);
    *end = low;
    while (low > 0 && index->redirects.items[low - 1].time >= from) low--;
    return low;
}

/* --- the replication stream --- */

static void add_stream(RunIndex *index, const TraceRecord *record)
{
    uint64_t offset = record->u.SELF_OFFSET.offset;
    while (index->host_offset.count <= record->host) array_push(NULL, &index->host_offset, 0);
    uint64_t before = index->host_offset.items[record->host];
    uint64_t grown = offset > before ? offset - before : 0;
    index->host_offset.items[record->host] = offset;
    StreamMark mark = {.seq = record->seq,
                       .cause = record->cause,
                       .offset = offset,
                       .time = record->time,
                       .grown = grown > UINT32_MAX ? UINT32_MAX : (uint32_t)grown,
                       .host = record->host};
    paged_push(index->pager, &index->stream, mark);
}

/* What people ask "why?" about: decisions, and what happens to processes. */
static bool is_reason(const TraceRecord *record)
{
    switch (record->type) {
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_SUSPECTED:
    case TRACE_FAILED:
    case TRACE_FAIL_HEARD:
    case TRACE_CLEARED:
    case TRACE_ELECTION_DELAYED:
    case TRACE_ELECTION_STARTED:
    case TRACE_ELECTION_EXPIRED:
    case TRACE_ELECTION_WON:
    case TRACE_VOTE_GRANTED:
    case TRACE_VOTE_REFUSED:
    case TRACE_ROLE_CHANGED:
    case TRACE_SLOTS_MOVED:
    case TRACE_SELF_STATE:
    case TRACE_UPDATE_WANTED:
    case TRACE_EPOCH_COLLISION:
    case TRACE_EPOCH_BUMPED:
    case TRACE_REPL_SYNCED: return true;
    case TRACE_ELECTION_REFUSED: /* that it waits is no news */
        return record->u.ELECTION_REFUSED.reason == ELECT_DATA_AGE ||
               record->u.ELECTION_REFUSED.reason == ELECT_NO_FAILOVER;
    default: return false;
    }
}

static void tell_question(IndexQuestion *question, const TraceRecord *record)
{
    question->told = record->seq;
    question->told_at = record->time;
}

static void look_at_outcome(RunIndex *index, const TraceRecord *record)
{
    const TraceOUTCOME *outcome = &record->u.OUTCOME;
    for (uint32_t i = index->questions.count; i-- > 0;) {
        IndexQuestion *question = &index->questions.items[i];
        if (question->seq != outcome->question) continue;
        question->is_held = true;
        if (!outcome->known || question->told) return;
        question->answer = outcome->answer;
        tell_question(question, record);
        return;
    }
}

static void look_at_questions(RunIndex *index, const TraceRecord *record)
{
    if (record->type == TRACE_PREDICT) {
        IndexQuestion question = {.seq = record->seq, .time = record->time};
        question.answer = record->u.PREDICT.answer;
        question.is_judged = question.answer == 0;
        array_push(NULL, &index->questions, question);
    }
    if (record->type == TRACE_OUTCOME) look_at_outcome(index, record);
    if (index->questions.count == 0) return;
    IndexQuestion *last = &index->questions.items[index->questions.count - 1];
    /* A step of the same moment only opens what the question is about. */
    if (record->type == TRACE_STEP && record->time > last->time && !last->told && !last->is_held)
        tell_question(last, record);
    if (record->type == TRACE_EXPECT && !record->u.EXPECT.held && !last->missed)
        last->missed = record->seq;
}

static void look_at(RunIndex *index, const TraceRecord *record)
{
    switch (record->type) {
    case TRACE_HOST_ADDED:
        if (record->u.HOST_ADDED.node_timeout_ms == 0)
            array_push(NULL, &index->alone, record->host);
        break;
    case TRACE_STEP: add_entry(&index->steps, record); break;
    case TRACE_PICTURE: add_entry(&index->pictures, record); break;
    case TRACE_PACE: add_entry(&index->paces, record); break;
    case TRACE_COMMAND: add_call(index, record); break;
    case TRACE_CALL_REPLIED:
        add_call(index, record);
        add_order(index, record);
        break;
    case TRACE_SELF_OFFSET: add_stream(index, record); break;
    case TRACE_CALL_SENT:
        add_call(index, record);
        add_order(index, record);
        run_index_touch(index, record);
        break;
    case TRACE_REQUEST_SENT:
        add_call(index, record);
        run_index_touch(index, record);
        break;
    case TRACE_REQUEST_ENDED:
        add_call(index, record);
        add_client(index, record);
        break;
    case TRACE_WRITES_ENDED: add_client(index, record); break;
    case TRACE_WRITE_ENDED:
    case TRACE_READ_ENDED:
        if (record->type == TRACE_WRITE_ENDED) count_acked(index, record);
        add_client(index, record);
        run_index_touch(index, record);
        break;
    case TRACE_OPERATION_MOVED:
        array_push(NULL, &index->moves,
                   ((KeysMoved){record->seq, record->time, record->u.OPERATION_MOVED.keys,
                                record->u.OPERATION_MOVED.from, record->u.OPERATION_MOVED.to}));
        break;
    case TRACE_REDIRECTED: add_redirect(index, record); break;
    case TRACE_WORKLOAD_RESTS:
        add_entry(&index->rests, record);
        index->rests.items[index->rests.count - 1].is_end = record->u.WORKLOAD_RESTS.rests;
        break;
    case TRACE_MSG_SENT: add_traffic(index, record); break;
    case TRACE_REAL_CLIENTS: run_index_real(index, record); break;
    default: break;
    }
    if (is_reason(record)) add_entry(&index->reasons, record);
    look_at_questions(index, record);
}

void run_index_update(RunIndex *index, const Trace *trace)
{
    TraceRecord record;
    if (trace_count(trace) < index->seq) run_index_clear(index);
    if (!index->measure) index->measure = metrics_create();
    index->pager = trace_pager(trace);
    requests_enable(index->measure);
    index->facts = metrics_facts(index->measure);
    run_index_warm(index);
    run_index_keep(index);
    while (index->seq < trace_count(trace) && (index->limit == 0 || index->seq < index->limit)) {
        const PeerRun *run = trace_peer_run_after(trace, index->seq);
        if (run) {
            metrics_take_peers(index->measure, run);
            index->seq = run->last;
            continue;
        }
        trace_get(trace, ++index->seq, &record);
        metrics_take(index->measure, trace, &record);
        look_at(index, &record);
        record_lists_add(&index->records, trace, &record);
        decisive_add(&index->decisive, trace, &index->facts->outline, &record);
        watched_add(&index->watched, trace, &record);
    }
    metrics_settle(index->measure, trace);
}

const IndexEntry *run_index_last(const IndexEntries *entries, uint64_t seq, HostId host)
{
    for (uint32_t i = entries->count; i-- > 0;) {
        const IndexEntry *entry = &entries->items[i];
        if (entry->seq <= seq && (host == HOST_NONE || entry->host == host)) return entry;
    }
    return NULL;
}

const IndexQuestion *run_index_question(const RunIndex *index, uint64_t seq)
{
    const IndexQuestion *found = NULL;
    uint64_t last = 0;
    for (uint32_t i = 0; i < index->questions.count; i++) {
        const IndexQuestion *question = &index->questions.items[i];
        if (question->seq > seq) break;
        uint64_t shown = question->told && question->told <= seq ? question->told : question->seq;
        if (shown >= last) found = question;
        if (shown >= last) last = shown;
    }
    if (!found || last == found->seq) return found;
    for (uint32_t i = array_until(&index->steps, seq); i-- > 0;) {
        const IndexEntry *step = &index->steps.items[i];
        if (step->seq <= last) break;
        if (step->time > found->told_at) return NULL;
    }
    return found;
}
