/* pending.c -- This file lists the operations that have not completed at the end of the trace (metrics.h).
 *
 * An operation is recorded when it ends, so one that hangs has no record. It is *pending* once it has waited for
 * OVERDUE: it then counts as an operation without a reply, and its client as without service since it began. The list
 * is rebuilt whenever the trace has grown, because a pending operation may still complete; then only its record
 * counts. */
#include "sim/analysis/metrics/metrics_internal.h"

#include "sim/base/bitset.h"
#include "sim/base/text/scan.h"
#include "sim/trace/pending.h"
#include "sim/trace/record.h"

#include <stdlib.h>

/* --- single commands: sent, and not ended --- */

/* A command that is meant to wait, such as BLPOP on an empty list, is no outage. */
static bool is_blocking(Slice line)
{
    Slice name = {line.chars, scan_until(line, 0, " ")};
    if (!scan_is_one_of(name, "xread xreadgroup"))
        return scan_is_one_of(
            name, "blpop brpop brpoplpush blmove blmpop bzpopmin bzpopmax bzmpop wait waitaof");
    for (uint32_t at = name.size + 1, end; at < line.size; at = end + 1) {
        end = scan_until(line, at, " ");
        if (slice_is((Slice){line.chars + at, end - at}, "block")) return true;
    }
    return false;
}

void pending_begin_call(Metrics *measure, const TraceRecord *record)
{
    const TraceREQUEST_SENT *sent = &record->u.REQUEST_SENT;
    CallUnderWay call = {.call = sent->call,
                         .sent = record->time,
                         .client = record->host,
                         .is_blocking =
                             is_blocking((Slice){sent->command.chars, sent->command.size})};
    array_push(NULL, &measure->calls, call);
}

SimSpan pending_end_call(Metrics *measure, const TraceRecord *record)
{
    uint32_t at, number = record->u.REQUEST_ENDED.call;
    array_search(at, 0, measure->calls.count, measure->calls.items[at].call < number);
    if (at == measure->calls.count || measure->calls.items[at].call != number) return 0;
    SimTime sent = measure->calls.items[at].sent;
    array_remove(&measure->calls, at);
    return record->time - sent;
}

/* --- the list --- */

static void add(Metrics *measure, Pending pending)
{
    if (pending.begun > measure->end) return;
    if (pending.client >= measure->machines.count) return; /* a trace file may be invalid */
    if (!measure->machines.items[pending.client].is_client) return;
    if (measure->is_limited && !bitset_has(measure->only, pending.client)) return;
    if (!pending.is_part)
        request_log_add(measure->requests, pending.client, (Stretch){pending.begun, SIM_TIME_NEVER},
                        pending.what, pending.weight, 0);
    if (measure->end - pending.begun >= OVERDUE) array_push(NULL, &measure->pending, pending);
}

static void add_calls(Metrics *measure)
{
    for (uint32_t i = 0; i < measure->calls.count; i++) {
        const CallUnderWay *call = &measure->calls.items[i];
        if (call->is_blocking) continue;
        add(measure, (Pending){.begun = call->sent,
                               .client = call->client,
                               .slot = SLOT_COUNT,
                               .what = WHAT_unanswered,
                               .weight = 1});
    }
}

/* Adds the requests that workloads still wait for at the end of the trace. Each has the weight 1, because the trace
 * lists every waiting request, even of a workload that otherwise records only a sample of its operations. */
static void add_workloads(Metrics *measure, const Trace *trace)
{
    PendingRequests requests = {0};
    measure->lists_pending = trace_pending(trace, &requests);
    for (uint32_t i = 0; i < requests.count; i++) {
        const PendingRequest *request = &requests.items[i];
        add(measure, (Pending){.begun = request->begun,
                               .client = request->client,
                               .slot = request->slot,
                               .what = request->is_read ? WHAT_unanswered : WHAT_unknown,
                               .weight = 1,
                               .is_workload = true,
                               .is_part = request->is_part});
    }
    array_deinit(NULL, &requests);
}

void pending_follow_workload(Rhythm *rhythm, SimTime begun, SimTime ended)
{
    if (rhythm->has_begun && begun > rhythm->begun && begun - rhythm->begun > rhythm->gap)
        rhythm->gap = begun - rhythm->begun;
    if (!rhythm->has_begun || begun > rhythm->begun) rhythm->begun = begun;
    rhythm->has_begun = true;
    rhythm->ended = ended;
}

/* Infers pending operations for an old trace that does not list them. A workload that is not idle, and has been silent
 * for longer than ever before, must be waiting for at least one operation. */
static void add_silent_workloads(Metrics *measure)
{
    for (uint32_t host = 0; host < measure->machines.count; host++) {
        const Machine *client = &measure->machines.items[host];
        const Rhythm *rhythm = &client->rhythm;
        if (!rhythm->records_rests || rhythm->rests || !rhythm->has_begun || rhythm->gap == 0)
            continue;
        SimTime next = rhythm->begun + rhythm->gap;
        add(measure, (Pending){.begun = next > rhythm->ended ? next : rhythm->ended,
                               .client = (HostId)host,
                               .slot = SLOT_COUNT,
                               .what = rhythm->has_written ? WHAT_unknown : WHAT_unanswered,
                               .weight = client->weight > 0 ? client->weight : 1,
                               .is_workload = true});
    }
}

/* --- since when clients and slots wait --- */

static void set_slot_since(Metrics *measure, uint32_t slot, SimTime since)
{
    if (slot >= SLOT_COUNT) return;
    if (!measure->slot_since) {
        measure->slot_since = mem_alloc(NULL, SLOT_COUNT * sizeof(*measure->slot_since));
        for (uint32_t i = 0; i < SLOT_COUNT; i++) measure->slot_since[i] = SIM_TIME_NEVER;
    }
    measure->slot_since[slot] = since;
}

static void forget(Metrics *measure)
{
    for (uint32_t i = 0; i < measure->pending.count; i++) {
        const Pending *pending = &measure->pending.items[i];
        measure->machines.items[pending->client].since = SIM_TIME_NEVER;
        set_slot_since(measure, pending->slot, SIM_TIME_NEVER);
    }
    array_clear(&measure->pending);
    request_log_drop_pending(measure->requests);
    measure->since = measure->workload_since = SIM_TIME_NEVER;
}

static int compare_begun(const void *first, const void *second)
{
    const Pending *a = first, *b = second;
    return (a->begun > b->begun) - (a->begun < b->begun);
}

void pending_read(Metrics *measure, const Trace *trace)
{
    forget(measure);
    if (!metrics_has_operations(measure)) return;
    add_calls(measure);
    add_workloads(measure, trace);
    if (!measure->lists_pending) add_silent_workloads(measure);
    if (measure->pending.count == 0) return;
    qsort(measure->pending.items, measure->pending.count, sizeof(Pending), compare_begun);
    /* Note since when each client and slot has been waiting. The oldest request comes last here, so its time stays. */
    for (uint32_t i = measure->pending.count; i-- > 0;) {
        const Pending *pending = &measure->pending.items[i];
        measure->since = measure->machines.items[pending->client].since = pending->begun;
        if (pending->is_workload) measure->workload_since = pending->begun;
        set_slot_since(measure, pending->slot, pending->begun);
    }
}

/* --- as counts --- */

void pending_take(const Metrics *measure, MetricKind kind, uint32_t first, uint32_t end,
                  Stretch window, TallyCounts *out)
{
    uint32_t at;
    const Pending *items = measure->pending.items;
    if (kind == METRIC_NODE) return; /* a node's metrics omit unanswered requests */
    array_search(at, 0, measure->pending.count, items[at].begun + OVERDUE < window.from);
    for (; at < measure->pending.count && items[at].begun + OVERDUE < window.to; at++) {
        const Pending *pending = &items[at];
        uint32_t number = kind == METRIC_SLOT     ? pending->slot
                          : kind == METRIC_CLIENT ? pending->client
                                                  : 0;
        if (number < first || number >= end) continue;
        if (pending->is_part && kind != METRIC_SLOT) continue;
        array_push(NULL, out, ((TallyCount){number << WHAT_BITS | pending->what, pending->weight}));
        array_push(NULL, out, ((TallyCount){number << WHAT_BITS | WHAT_pending, pending->weight}));
    }
}
