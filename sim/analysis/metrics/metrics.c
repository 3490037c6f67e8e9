/* metrics.c -- from the records of a trace to counts (metrics.h). */
#include "sim/analysis/metrics/metrics_internal.h"

#include "sim/analysis/facts/outline.h"
#include "sim/analysis/metrics/metrics_peers.h"
#include "sim/base/bitset.h"
#include "sim/base/keyslot.h"
#include "sim/trace/record.h"
#include "sim/trace/file/trace_spill.h"

#include <stdio.h>
#include <string.h>

/* --- life --- */

static void init(Metrics *measure, bool has_only_totals)
{
    *measure =
        (Metrics){.lags = lags_create(NULL), .first = SIM_TIME_NEVER, .down_since = SIM_TIME_NEVER};
    measure->since = measure->workload_since = SIM_TIME_NEVER;
    measure->real_outage_at = SIM_TIME_NEVER;
    run_facts_init(&measure->facts);
    tally_init(&measure->by_machine, TALLY_SUM);
    tally_init(&measure->by_slot, TALLY_SUM);
    tally_init(&measure->slot_times, TALLY_SUM);
    tally_init(&measure->lag, TALLY_PEAK);
    if (has_only_totals) measure->totals = mem_alloc(NULL, WHAT_END * sizeof(*measure->totals));
}

static void deinit(Metrics *measure)
{
    for (uint32_t i = 0; i < measure->machines.count; i++)
        array_deinit(NULL, &measure->machines.items[i].vain);
    for (uint32_t i = 0; measure->slots && i < SLOT_COUNT; i++)
        array_deinit(NULL, &measure->slots[i]);
    mem_free(NULL, measure->slots, SLOT_COUNT * sizeof(*measure->slots));
    mem_free(NULL, measure->slot_since, SLOT_COUNT * sizeof(*measure->slot_since));
    programs_deinit(measure);
    request_log_destroy(measure->requests);
    array_deinit(NULL, &measure->pending);
    array_deinit(NULL, &measure->slow);
    array_deinit(NULL, &measure->machines);
    array_deinit(NULL, &measure->vain);
    array_deinit(NULL, &measure->down);
    array_deinit(NULL, &measure->calls);
    run_facts_deinit(&measure->facts);
    array_deinit(NULL, &measure->marks);
    array_deinit(NULL, &measure->open_marks);
    tally_deinit(&measure->by_machine);
    tally_deinit(&measure->by_slot);
    tally_deinit(&measure->slot_times);
    tally_deinit(&measure->lag);
    lags_destroy(measure->lags);
    mem_free(NULL, measure->totals, WHAT_END * sizeof(*measure->totals));
}

Metrics *metrics_create(void)
{
    Metrics *measure = mem_alloc(NULL, sizeof(*measure));
    init(measure, false);
    return measure;
}

Metrics *metrics_create_totals(void)
{
    Metrics *measure = mem_alloc(NULL, sizeof(*measure));
    init(measure, true);
    return measure;
}

void metrics_destroy(Metrics *measure)
{
    if (!measure) return;
    deinit(measure);
    mem_free(NULL, measure, sizeof(*measure));
}

void metrics_clear(Metrics *measure)
{
    bool has_only_totals = measure->totals != NULL;
    deinit(measure);
    init(measure, has_only_totals);
}

/* --- counting --- */

static Machine *machine_at(Metrics *measure, HostId host)
{
    while (measure->machines.count <= host)
        array_push(NULL, &measure->machines, ((Machine){.since = SIM_TIME_NEVER}));
    return &measure->machines.items[host];
}

static void count_machine(Metrics *measure, SimTime time, HostId host, uint32_t what,
                          uint64_t count)
{
    if (host == HOST_NONE) return;
    uint32_t number = host | (machine_at(measure, host)->is_client ? OF_CLIENT : 0);
    if (!measure->totals) tally_add(&measure->by_machine, time, number << WHAT_BITS | what, count);
    else if (number & OF_CLIENT || what == WHAT_bus_bytes) measure->totals[what] += count;
}

static void count_slot(Metrics *measure, SimTime time, uint32_t slot, uint32_t what, uint64_t count)
{
    if (measure->totals) return;
    if (slot >= SLOT_COUNT) return; /* a trace may come from anywhere */
    bool is_time = what < BIN_COUNT;
    if (is_time) tally_add(&measure->slot_times, time, slot << WHAT_BITS | what, count);
    tally_add(&measure->by_slot, time, slot << WHAT_BITS | (is_time ? 0 : what), count);
}

/* --- operations --- */

static What what_of(const ClientOperation *operation)
{
    if (operation->end == CLIENT_OK) return (What)bin_of(operation->took);
    if (operation->end == CLIENT_REDIRECT) return operation->is_ask ? WHAT_asked : WHAT_moved;
    if (operation->end == CLIENT_ERROR) return WHAT_denied;
    return operation->is_read || !operation->is_workload ? WHAT_unanswered : WHAT_unknown;
}

static void note_slot(Metrics *measure, const TraceRecord *record, uint32_t slot,
                      const ClientOperation *operation, uint32_t weight)
{
    count_slot(measure, record->time, slot, what_of(operation), weight);
    if (measure->totals || !operation_is_affected(operation)) return;
    if (!measure->slots) measure->slots = mem_alloc(NULL, SLOT_COUNT * sizeof(*measure->slots));
    stretches_add(&measure->slots[slot], clock_since(record->time, operation->took), record->time);
}

/* Several keys in one slot are one request for it. */
static void note_key(Metrics *measure, const TraceRecord *record, TraceText key,
                     const ClientOperation *operation, uint32_t weight)
{
    uint16_t slot = keyslot_of(key.chars, key.size);
    for (uint32_t i = 0; i < measure->seen_count; i++)
        if (measure->seen[i] == slot) return;
    if (measure->seen_count < ARRAY_LENGTH(measure->seen))
        measure->seen[measure->seen_count++] = slot;
    note_slot(measure, record, slot, operation, weight);
}

/* The others of its keys are called as a workload calls them: "user:7", then "user:7:2", "user:7:3". */
static void note_keys_read(Metrics *measure, const TraceRecord *record,
                           const ClientOperation *operation, uint32_t weight)
{
    char key[128];
    const TraceREAD_ENDED *read = &record->u.READ_ENDED;
    note_key(measure, record, read->key, operation, weight);
    if (read->key.size + 8 > sizeof(key)) return;
    for (uint32_t i = 2; i <= read->more + 1u; i++) {
        int size = snprintf(key, sizeof(key), "%.*s:%u", (int)read->key.size, read->key.chars, i);
        note_key(measure, record, (TraceText){key, (uint32_t)size}, operation, weight);
    }
}

static void note_keys(Metrics *measure, const TraceRecord *record, const ClientOperation *operation,
                      uint32_t weight)
{
    if (record->type == TRACE_READ_ENDED) note_keys_read(measure, record, operation, weight);
    if (record->type == TRACE_WRITE_ENDED)
        note_key(measure, record, record->u.WRITE_ENDED.key, operation, weight);
}

static SimTime recovered_at(const Metrics *measure, HostId host)
{
    if (host >= measure->machines.count) return 0;
    const Stretches *gaps = &measure->machines.items[host].vain;
    return gaps->count > 0 ? gaps->items[gaps->count - 1].to : 0;
}

/* A client knows a node by what it says. So a node gets each request that it answered, the client the
 * operation as a whole, and a slot each request for it. */
static void take_operation(Metrics *measure, const TraceRecord *record)
{
    ClientOperation operation;
    bool is_whole = client_operation_ended(&measure->parts, record, &operation);
    if (record->type == TRACE_REQUEST_ENDED) operation.took = pending_end_call(measure, record);
    bool is_part = record->type == TRACE_WRITES_ENDED;
    if (operation.is_workload) {
        if (measure->first == SIM_TIME_NEVER) measure->first = record->time;
        measure->last = record->time;
    }
    Machine *client = machine_at(measure, record->host);
    uint32_t weight = client->weight > 0 ? client->weight : 1;
    if (is_whole || is_part)
        count_machine(measure, record->time, operation.to, what_of(&operation), weight);
    if (is_whole || is_part) measure->seen_count = 0;
    if (record->type == TRACE_READ_ENDED) measure->has_reads = true;
    if (!measure->totals) note_keys(measure, record, &operation, weight);
    if (!is_whole) return;
    count_machine(measure, record->time, record->host, what_of(&operation), weight);
    outages_take_operation(&measure->facts.outages, &measure->facts.outline, record, &operation);
    SimTime since = clock_since(record->time, operation.took);
    request_log_add(measure->requests, record->host, (Stretch){since, record->time},
                    what_of(&operation), weight, recovered_at(measure, operation.to));
    if (operation.is_workload) {
        Rhythm *rhythm = &machine_at(measure, record->host)->rhythm;
        pending_follow_workload(rhythm, since, record->time);
        rhythm->has_written = rhythm->has_written || !operation.is_read;
    }
    if (!operation_is_affected(&operation)) return;
    if (!measure->totals && operation.is_workload && operation.took > OVERDUE)
        array_push(NULL, &measure->slow, ((SlowOperation){since + OVERDUE, record->time, weight}));
    stretches_add(&machine_at(measure, record->host)->vain, since, record->time);
    stretches_add(&measure->vain, since, record->time);
}

/* The first release recorded neither of the two, so a silent workload may have been stopped there. */
static void take_rest(Metrics *measure, const TraceRecord *record)
{
    Rhythm *rhythm = &machine_at(measure, record->host)->rhythm;
    rhythm->records_rests = true;
    if (record->type != TRACE_WORKLOAD_RESTS) return;
    rhythm->rests = record->u.WORKLOAD_RESTS.rests;
    rhythm->has_begun = false;
}

/* --- nodes --- */

/* Ends or begins a period without service, whose start is *since. None begins before the first service. */
static void track_service(Stretches *gaps, SimTime *since, bool *has_served, bool serves,
                          SimTime time)
{
    *has_served = *has_served || serves;
    if (serves && *since != SIM_TIME_NEVER) {
        stretches_add(gaps, *since, time);
        *since = SIM_TIME_NEVER;
    }
    if (!serves && *has_served && *since == SIM_TIME_NEVER) *since = time;
}

static void take_process(Metrics *measure, const TraceRecord *record)
{
    Machine *node = machine_at(measure, record->host);
    if (record->host >= measure->facts.outline.hosts.count) return;
    const HostState *host = &measure->facts.outline.hosts.items[record->host];
    measure->running -= node->runs;
    measure->running_ok -= node->runs && node->is_ok;
    membership_take(&node->membership, record);
    node->is_ok = host->state == STATE_OK;
    node->runs = node->membership.has_joined &&
                 (host->status == PROCESS_RUNNING || host->status == PROCESS_IS_FROZEN);
    measure->running += node->runs;
    measure->running_ok += node->runs && node->is_ok;
    bool is_whole = measure->running > 0 && measure->running_ok == measure->running;
    track_service(&measure->down, &measure->down_since, &measure->was_whole, is_whole,
                  record->time);
    bool serves = host->status == PROCESS_RUNNING && node->is_ok;
    track_service(&node->vain, &node->since, &node->was_ok, serves, record->time);
}

static void take_message(Metrics *measure, const TraceRecord *record)
{
    const TraceMSG_SENT *sent = &record->u.MSG_SENT;
    if (!msg_is_of_bus(sent->kind)) return;
    count_machine(measure, record->time, record->host, WHAT_bus_bytes, sent->bytes);
}

static void count_lag(Metrics *measure, SimTime time, HostId host, SimSpan lag)
{
    tally_add(&measure->lag, time, measure->totals ? 0 : host, lag);
}

/* Who was behind since it was looked last, in the tick that ends with `time`. */
static void note_lags(Metrics *measure, SimTime time)
{
    SimSpan lag;
    for (HostId host = lags_next(measure->lags, 0, time, &lag); host != HOST_NONE;
         host = lags_next(measure->lags, host + 1, time, &lag))
        count_lag(measure, time, host, lag);
}

/* Once in each tick: a replica that is cut off gets nothing that would tell. */
static void look_for_lag(Metrics *measure, const TraceRecord *record)
{
    if (record->time < measure->lag_until || measure->level < 2) return;
    if (measure->lag_until > 0) note_lags(measure, measure->lag_until - 1);
    measure->lag_until = (record->time / measure->lag.tick + 1) * measure->lag.tick;
}

/* What the world has seen by itself, up to the last whole second. */
static void take_lag(Metrics *measure, const TraceRecord *record)
{
    SimTime second = record->time / SIM_SEC * SIM_SEC;
    measure->has_lag = true;
    if (measure->level < 2) /* else offsets tell more */
        count_lag(measure, second > 0 ? second - 1 : 0, record->host, record->u.REPLICA_BEHIND.lag);
}

/* --- records --- */

static void take_connection(Metrics *measure, const TraceRecord *record)
{
    HangupReason reason = record->u.CONN_ENDED.reason;
    if (reason == HANGUP_CLIENT || reason == HANGUP_TIMED_OUT) return;
    uint32_t what = reason == HANGUP_REFUSED ? WHAT_refused : WHAT_closed;
    count_machine(measure, record->time, record->host, what, 1);
    count_machine(measure, record->time, record->u.CONN_ENDED.to, what, 1);
}

static void take_redirection(Metrics *measure, const TraceRecord *record)
{
    uint32_t what = record->u.REDIRECTED.ask ? WHAT_asked : WHAT_moved;
    count_machine(measure, record->time, record->host, what, 1);
    count_machine(measure, record->time, record->u.REDIRECTED.by, what, 1);
    count_slot(measure, record->time, record->u.REDIRECTED.slot, what, 1);
}

/* Names are known of all. */
static bool counts(const Metrics *measure, const TraceRecord *record)
{
    if (!measure->is_limited || record->host == HOST_NONE) return true;
    if (record_is_definition(record)) return true;
    return bitset_has(measure->only, record->host);
}

static void take(Metrics *measure, const Trace *trace, const TraceRecord *record)
{
    if (!counts(measure, record)) return;
    bool is_rare = trace_type_level((TraceType)record->type) < 2;
    if (record->type == TRACE_SERVER_CONDITION)
        request_log_take_condition(measure->requests, &measure->facts.outline, record);
    if (is_rare) run_facts_take(&measure->facts, trace, record);
    look_for_lag(measure, record);
    switch (record->type) {
    case TRACE_READ_ENDED:
    case TRACE_WRITE_ENDED:
    case TRACE_WRITES_ENDED:
    case TRACE_REQUEST_ENDED: take_operation(measure, record); break;
    case TRACE_REAL_REPLIES:
    case TRACE_REAL_ERRORS:
    case TRACE_REAL_OUTAGE: programs_take(measure, record); break;
    case TRACE_REQUEST_SENT: pending_begin_call(measure, record); break;
    case TRACE_CLIENT_MAP:
    case TRACE_WORKLOAD_RESTS: take_rest(measure, record); break;
    case TRACE_REDIRECTED: take_redirection(measure, record); break;
    case TRACE_CONN_ENDED: take_connection(measure, record); break;
    case TRACE_MSG_SENT: take_message(measure, record); break;
    case TRACE_HOST_ADDED: machine_at(measure, record->host); break;
    case TRACE_CLIENT_ADDED:

        machine_at(measure, record->host)->is_client = true;
        measure->has_clients = true;
        break;
    case TRACE_WORKLOAD_WEIGHT:
        if (record->host != HOST_NONE) /* a file may say that */
            machine_at(measure, record->host)->weight = record->u.WORKLOAD_WEIGHT.weight;
        break;
    case TRACE_PEER_ADDED:
    case TRACE_PEER_REMOVED:
        membership_take(&machine_at(measure, record->host)->membership, record);
        break;
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED:
    case TRACE_SELF_STATE: take_process(measure, record); break;
    case TRACE_PROCESS_EXITED:
        take_process(measure, record);
        lags_take(measure->lags, record);
        break;
    case TRACE_NODE_DEFINED:
    case TRACE_NODE_ADOPTED:
    case TRACE_SELF_REPL:
    case TRACE_SELF_OFFSET: lags_take(measure->lags, record); break;
    case TRACE_REPLICA_BEHIND: take_lag(measure, record); break;
    default: break; /* a number of a row, not an enum: the others are about something else */
    }
    if (!measure->totals && is_rare) marks_take(measure, record);
}

/* Before the first record: the counts go where the old records go. */
static void share_spill(Metrics *measure, const Trace *trace)
{
    tally_set_spill(&measure->by_machine, trace_spill(trace));
    tally_set_spill(&measure->by_slot, trace_spill(trace));
    tally_set_spill(&measure->slot_times, trace_spill(trace));
    tally_set_spill(&measure->lag, trace_spill(trace));
    request_log_set_pager(measure->requests, trace_pager(trace));
}

void metrics_take(Metrics *measure, const Trace *trace, const TraceRecord *record)
{
    SIM_ASSERT(record->seq == measure->seq + 1);
    if (measure->seq == 0) share_spill(measure, trace);
    measure->seq = record->seq;
    measure->level = trace_header(trace)->level;
    take(measure, trace, record);
}

void metrics_take_peers(Metrics *measure, const PeerRun *run)
{
    SIM_ASSERT(run->first == measure->seq + 1);
    measure->seq = run->last;
    if (!measure->is_limited || bitset_has(measure->only, run->host))
        machine_at(measure, run->host)->membership.peers += run->added_count;
}

/* Everything before this time has been taken. */
static SimTime end_of_taken(const Metrics *measure, const Trace *trace)
{
    TraceRecord next;
    if (measure->seq >= trace_count(trace)) return trace_end(trace);
    trace_get(trace, measure->seq + 1, &next);
    return next.time;
}

void metrics_settle(Metrics *measure, const Trace *trace)
{
    SimTime end = end_of_taken(measure, trace);
    bool has_grown = measure->seq > measure->pending_seq || end != measure->end;
    measure->level = trace_header(trace)->level;
    measure->has_discards = trace_has_observations(trace);
    measure->has_lost_keys = trace_has_reasons(trace);
    measure->end = end;
    measure->pending_seq = measure->seq;
    if (has_grown) pending_read(measure, trace);
    unserved_settle(&measure->facts.unserved, &measure->facts.outline);
    /* Later records complete the lag of the last tick. */
    if (measure->level >= 2 && measure->lag_until > 0 && measure->seq == trace_count(trace))
        note_lags(measure, end < measure->lag_until ? end : measure->lag_until - 1);
    tally_settle(&measure->by_machine);
    tally_settle(&measure->by_slot);
    tally_settle(&measure->slot_times);
    tally_settle(&measure->lag);
}

void metrics_read(Metrics *measure, const Trace *trace)
{
    if (trace_count(trace) < measure->seq) metrics_clear(measure);
    while (measure->seq < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, measure->seq + 1, &record);
        metrics_take(measure, trace, &record);
    }
    metrics_settle(measure, trace);
}

void metrics_limit(Metrics *measure, const uint64_t *hosts)
{
    measure->is_limited = hosts != NULL;
    if (hosts) memcpy(measure->only, hosts, sizeof(measure->only));
}

SimSpan metrics_tick(const Metrics *measure)
{
    return measure->by_machine.tick;
}

const char *metrics_name(const Metrics *measure, HostId host)
{
    SIM_ASSERT(host < measure->machines.count);
    return host < measure->facts.outline.hosts.count ? measure->facts.outline.hosts.items[host].name
                                                     : "";
}

static bool is_of(const Machine *machine, MetricKind kind)
{
    return machine->is_client == (kind == METRIC_CLIENT);
}

HostId metrics_find(const Metrics *measure, MetricKind kind, const char *name)
{
    for (uint32_t i = 0; i < measure->machines.count; i++) {
        const Machine *machine = &measure->machines.items[i];
        if (is_of(machine, kind) && strcmp(metrics_name(measure, (HostId)i), name) == 0)
            return (HostId)i;
    }
    return HOST_NONE;
}

void metrics_list_names(const Metrics *measure, MetricKind kind, Text *out)
{
    enum { SHOWN = 8 };
    uint32_t all = 0, at = 0;
    for (uint32_t i = 0; i < measure->machines.count; i++)
        all += is_of(&measure->machines.items[i], kind);
    for (uint32_t i = 0; i < measure->machines.count && at < SHOWN; i++) {
        if (!is_of(&measure->machines.items[i], kind)) continue;
        text_append(out, "%s%s",
                    at == 0         ? ""
                    : at + 1 == all ? " and "
                                    : ", ",
                    metrics_name(measure, (HostId)i));
        at++;
    }
    if (all > SHOWN) text_append(out, " and %u more", all - SHOWN);
}

const Annotation *metrics_annotations(const Metrics *measure, uint32_t *count)
{
    *count = measure->marks.count;
    return measure->marks.items;
}

const RunFacts *metrics_facts(const Metrics *measure)
{
    return &measure->facts;
}

bool metrics_has_discards(const Metrics *measure)
{
    return measure->has_discards;
}

bool metrics_has_clients(const Metrics *measure)
{
    return measure->has_clients;
}

bool metrics_active(const Metrics *measure, SimTime *from, SimTime *to)
{
    SimTime since = measure->workload_since;
    *from = since < measure->first ? since : measure->first;
    *to = since == SIM_TIME_NEVER ? measure->last : measure->end;
    return *from != SIM_TIME_NEVER;
}

void metrics_expect_reads(Metrics *measure, bool reads)
{
    measure->expects_reads = reads;
}

bool metrics_has_operations(const Metrics *measure)
{
    return measure->level >= 1;
}

bool metrics_has_traffic(const Metrics *measure)
{
    return measure->level >= 2;
}

bool metrics_has_lag(const Metrics *measure)
{
    return measure->level >= 2 || measure->has_lag;
}

bool metrics_lacks_reads(const Metrics *measure)
{
    return measure->level >= 1 && measure->expects_reads && !measure->has_reads;
}

void metrics_missing(const Metrics *measure, Text *lines)
{
    if (measure->level < 1) {
        text_append(lines, "A trace of level 0 has no operations or errors; --level 1 records "
                           "them, and --level 2 also replication lag and bus traffic.\n");
    } else if (measure->level < 2 && measure->has_lag) {
        text_append(lines, "A trace of level 1 has no bus traffic; --level 2 records it.\n");
    } else if (measure->level < 2) {
        text_append(
            lines,
            "A trace of level 1 has no replication lag or bus traffic; --level 2 records them.\n");
    }
    if (!measure->lists_pending && measure->workload_since != SIM_TIME_NEVER) {
        text_append(lines, "This old trace does not list pending operations: only one is counted "
                           "for each blocked client. Run the scenario again to count them all.\n");
    }
    if (measure->level >= 1 && !measure->has_discards && measure->has_clients)
        text_append(lines, "This old trace does not record discarded writes. Run the scenario "
                           "again to count them.\n");
    if (metrics_lacks_reads(measure)) text_append(lines, METRICS_NO_READS "\n");
}
