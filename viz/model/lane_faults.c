/* lane_faults.c -- the faults of a run (sim/trace/fault.h) as bars.
 *
 * Bars that overlap in time go to further rows; the last row shortens what a new bar covers. */
#include "sim/base/bitset.h"
#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/model/lanes.h"

#define ROWS_MAX 3

/* The node timeout, at its start, of the hosts that a fault silences; 0 if it silences none. */
static SimSpan timeout_of(const LaneWork *work, const Fault *fault)
{
    uint32_t host =
        fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE ? fault->host : HOST_NONE;
    if (fault_is_cut(fault) && fault->rule->port != PORT_CLIENTS)
        host = bitset_next(fault->rule->from, work->hosts, 0);
    if (host >= work->hosts) return 0;
    uint64_t timeout_ms = work->history->hosts.items[host].node_timeout_ms;
    const Marks *marks = &work->history->marks[MARK_TIMEOUT];
    for (uint32_t i = 0; i < marks->count && marks->items[i].time <= fault->from; i++) {
        if (marks->items[i].host == host) timeout_ms = marks->items[i].value;
    }
    return timeout_ms * SIM_MS;
}

static void shorten_bars(Lane *lane, SimTime time)
{
    for (uint32_t i = 0; i < lane->spans.count; i++) {
        LaneSpan *span = &lane->spans.items[i];
        if (span->mark != LANE_BAR || (!span->open && span->to <= time)) continue;
        span->to = time;
        span->open = false;
    }
}

static void add_bar(LaneWork *work, Lane *lane, const Fault *fault, SimTime to)
{
    TraceRecord record;
    Text label = {0};
    trace_get(work->history->trace, fault->seq, &record);
    fault_label(&record, &work->model->state, &label);
    lane_bar(work, lane, fault->from, to, "%s", text_chars(&label));
    text_deinit(&label);

    /* The first suspicion can come one node timeout after the silence begins. */
    SimSpan timeout = timeout_of(work, fault);
    if (timeout == 0 || to < fault->from + timeout) return;
    lane_expect(work, lane, fault->from + timeout, "node timeout (%s)",
                duration_text(timeout, DURATION_EXACT).chars);
}

void lanes_faults(LaneWork *work)
{
    const FaultList *faults = &work->history->faults;
    SimTime until[ROWS_MAX] = {0};
    uint32_t first = work->used, count = array_until(&faults->all, work->seq);
    lane_add(work, "Faults");
    for (uint32_t i = 0; i < count; i++) {
        const Fault *fault = &faults->all.items[i];
        SimTime to = fault_is_active(fault, work->seq) ? SIM_TIME_NEVER : fault->to;
        if (fault->planned != PLANNED_NONE || to < work->from || fault->from > work->now) continue;
        uint32_t row = 0;
        while (row < ROWS_MAX - 1 && until[row] > fault->from) row++;
        if (first + row == work->used) lane_add(work, "%s", "");
        Lane *lane = &work->lanes->lanes.items[first + row];
        if (row == ROWS_MAX - 1) shorten_bars(lane, fault->from);
        add_bar(work, lane, fault, to);
        until[row] = to;
    }
}
