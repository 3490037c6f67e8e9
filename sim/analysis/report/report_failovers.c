/* report_failovers.c -- finds the manual ones among the failovers of a report (client_report.h).
 *
 * No record says so, and the command of a real client is not in the trace. But an automatic failover needs votes, and
 * a primary that its replica has marked as FAIL. */
#include "sim/analysis/report/client_report.h"

#include "sim/trace/record.h"
#include "sim/trace/state.h"

#include <stdio.h>

#define MANUAL_TIMEOUT (5 * SIM_SEC) /* CLUSTER_MF_TIMEOUT */

typedef struct Candidate {
    SimTime requested, won; /* the last CLUSTER FAILOVER, and the last election; 0: none */
    bool was_delayed;
} Candidate;

static bool is_request(TraceText line)
{
    static const char words[] = "cluster failover";
    return line.size >= sizeof(words) - 1 &&
           slice_is((Slice){line.chars, sizeof(words) - 1}, words);
}

/* The pause of the clients begins with the request, so the event does. The list stays sorted. */
static void begin_earlier(ClientReport *report, uint32_t at, SimTime from)
{
    Annotation event = report->events[at];
    HostId replaced = report->replaced[at];
    for (; at > 0 && report->events[at - 1].from > from; at--) {
        report->events[at] = report->events[at - 1];
        report->faults[at] = report->faults[at - 1];
        report->replaced[at] = report->replaced[at - 1];
    }
    event.from = from;
    report->events[at] = event;
    report->faults[at] = NULL;
    report->replaced[at] = replaced;
}

static void mark(ClientReport *report, const TraceRecord *promotion, HostId replaced, SimTime from)
{
    uint32_t at;
    array_search(at, 0, report->event_count, report->events[at].from < promotion->time);
    for (; at < report->event_count; at++) {
        Annotation *event = &report->events[at];
        if (event->kind != ANNOTATION_FAILOVER || event->host != promotion->host) continue;
        snprintf(event->text, sizeof(event->text), "manual failover from %s to %s",
                 sim_host_name(report->sim, replaced), sim_host_name(report->sim, event->host));
        report->replaced[at] = replaced;
        begin_earlier(report, at, from);
        return;
    }
}

/* `state` is that before the record. */
static void take_promotion(ClientReport *report, const TraceState *state, const TraceRecord *record,
                           const Candidate *candidate)
{
    NodeId self = state->hosts.items[record->host].node;
    NodeId primary = self == NODE_NONE ? self : state_belief(state, record->host, self)->primary;
    HostId replaced = primary == NODE_NONE ? HOST_NONE : sim_node_host(report->sim, primary);
    if (replaced == HOST_NONE) return;
    bool has_failed = state_belief(state, record->host, primary)->flags & FLAG_FAIL;
    bool was_requested =
        candidate->requested > 0 && record->time - candidate->requested <= MANUAL_TIMEOUT;
    bool was_forced = was_requested && !candidate->was_delayed;
    if (has_failed && candidate->won == record->time && !was_forced) return;
    mark(report, record, replaced, was_requested ? candidate->requested : record->time);
}

static void take(ClientReport *report, const TraceState *state, const TraceRecord *record,
                 Candidate *candidates)
{
    if (record->type == TRACE_CALL_SENT && is_request(record->u.CALL_SENT.command))
        candidates[record->host].requested = record->time;
    if (record->type == TRACE_REQUEST_SENT && is_request(record->u.REQUEST_SENT.command))
        candidates[record->u.REQUEST_SENT.to].requested = record->time;
    if (record->type == TRACE_ELECTION_DELAYED)
        candidates[record->host].was_delayed = record->u.ELECTION_DELAYED.delay > 0;
    if (record->type == TRACE_ELECTION_WON) candidates[record->host].won = record->time;
    if (record->type == TRACE_ROLE_CHANGED && record->u.ROLE_CHANGED.reason == ROLE_PROMOTED)
        take_promotion(report, state, record, &candidates[record->host]);
}

void report_find_manual_failovers(ClientReport *report)
{
    const Trace *trace = sim_trace(report->sim);
    size_t size = sim_host_count(report->sim) * sizeof(Candidate);
    Candidate *candidates = mem_alloc(NULL, size);
    TraceState state;
    Error err;
    state_init(&state, NULL);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        take(report, &state, &record, candidates);
        bool is_applied = state_apply(&state, &record, &err);
        SIM_ASSERT(is_applied); /* this run has written the trace */
    }
    state_deinit(&state);
    mem_free(NULL, candidates, size);
}
