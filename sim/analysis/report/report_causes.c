/* report_causes.c -- the fault behind an error or a lost write (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/base/bitset.h"
#include "sim/trace/record.h"

#include <stdio.h>

#define AFTERMATH (10 * SIM_SEC) /* so long after its end an event may still cause errors */
#define HANDOVER  SIM_SEC        /* the old primary learns of a manual failover within this time */

/* Higher is more likely. */
typedef enum Suspicion {
    UNRELATED,
    AFTERMATH_ELSEWHERE,
    AFTERMATH_HERE,
    ACTIVE_ELSEWHERE,
    DEGRADES_HERE,
    STOPS_HERE
} Suspicion;

/* --- events --- */

typedef ARRAY_OF(Annotation) Annotations;

/* The trace has no fault for a dropped reply, only the error that follows. */
static void list_lost_replies(const Sim *sim, Annotations *list)
{
    const Trace *trace = sim_trace(sim);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        const TraceREAL_ERRORS *errors = &record.u.REAL_ERRORS;
        if (record.type != TRACE_REAL_ERRORS ||
            !trace_text_equal(errors->kind, trace_text(REAL_LOST_REPLY)))
            continue;
        SimTime time = record.time - errors->first_ago;
        Annotation event = {
            .from = time, .to = time, .kind = ANNOTATION_FAULT, .host = record.host};
        snprintf(event.text, sizeof(event.text), "%s loses a reply",
                 sim_host_name(sim, record.host));
        uint32_t at = list->count; /* the records of one tick are not in order */
        array_push(NULL, list, event);
        for (; at > 0 && list->items[at - 1].from > time; at--)
            list->items[at] = list->items[at - 1];
        list->items[at] = event;
    }
}

void report_list_events(ClientReport *report)
{
    uint32_t count, next = 0, next_reply = 0;
    const Annotation *marks = metrics_annotations(report->metrics, &count);
    const Fault *fault = metrics_facts(report->metrics)->faults.all.items;
    Annotations replies = {0};
    list_lost_replies(report->sim, &replies);
    report->event_count = count + replies.count;
    report->events = mem_alloc(NULL, report->event_count * sizeof(*report->events));
    report->faults = mem_alloc(NULL, report->event_count * sizeof(const Fault *));
    report->replaced = mem_alloc(NULL, report->event_count * sizeof(*report->replaced));
    for (uint32_t i = 0; i < report->event_count; i++) {
        report->replaced[i] = HOST_NONE;
        bool is_reply = next_reply < replies.count &&
                        (next == count || replies.items[next_reply].from < marks[next].from);
        report->events[i] = is_reply ? replies.items[next_reply++] : marks[next++];
        if (!is_reply && report->events[i].kind == ANNOTATION_FAULT) report->faults[i] = fault++;
    }
    array_deinit(NULL, &replies);
}

const Annotation *report_lost_reply(const ClientReport *report, HostId node, SimTime time)
{
    uint32_t at;
    array_search(at, 0, report->event_count, report->events[at].from < time);
    for (; at < report->event_count && report->events[at].from == time; at++)
        if (report->events[at].host == node && report->events[at].kind == ANNOTATION_FAULT &&
            !report->faults[at])
            return &report->events[at];
    return NULL;
}

/* --- causes --- */

static bool concerns(const Fault *fault, HostId node)
{
    if (!fault->rule) return fault->host == node;
    return bitset_has(fault->rule->from, node) || bitset_has(fault->rule->to, node);
}

static bool stops_service(const Fault *fault)
{
    return fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE || fault_is_cut(fault);
}

/* `fault` is NULL for a failover or an operation. The event began no later than `span` ends. */
static Suspicion suspicion_of(const Annotation *event, const Fault *fault, HostId node,
                              Stretch span)
{
    bool is_here = fault && concerns(fault, node);
    if (event->to >= span.from && event->kind != ANNOTATION_FAILOVER)
        return !is_here ? ACTIVE_ELSEWHERE : stops_service(fault) ? STOPS_HERE : DEGRADES_HERE;
    if (event->to < span.from && span.from - event->to > AFTERMATH) return UNRELATED;
    return is_here ? AFTERMATH_HERE : AFTERMATH_ELSEWHERE;
}

/* A manual failover is not the result of a fault: it disturbs the clients of its two nodes by itself. */
static Suspicion suspicion_of_manual(const Annotation *event, Stretch span)
{
    if (event->to + HANDOVER >= span.from) return DEGRADES_HERE;
    return span.from - event->to > AFTERMATH ? UNRELATED : AFTERMATH_HERE;
}

/* The latest of the most likely events for what happened to the node in this span. */
static const Annotation *find_cause(const ClientReport *report, HostId node, Stretch span)
{
    const Annotation *cause = NULL;
    Suspicion highest = AFTERMATH_ELSEWHERE;
    for (uint32_t i = 0; i < report->event_count && report->events[i].from <= span.to; i++) {
        const Annotation *event = &report->events[i];
        const Fault *fault = report->faults[i];
        if (!fault && event->kind == ANNOTATION_FAULT)
            continue; /* a lost reply explains only itself */
        HostId replaced = report->replaced[i];
        bool is_manual = replaced != HOST_NONE && (node == replaced || node == event->host);
        Suspicion suspicion =
            is_manual ? suspicion_of_manual(event, span) : suspicion_of(event, fault, node, span);
        if (suspicion < highest) continue;
        highest = suspicion;
        cause = event;
    }
    return cause;
}

const Annotation *report_cause_of_failure(const ClientReport *report, HostId node, SimTime time)
{
    return find_cause(report, node, (Stretch){time, time});
}

const Annotation *report_cause_of_outage(const ClientReport *report, HostId node, Stretch span)
{
    return find_cause(report, node, span);
}

const Annotation *report_cause_of_loss(const ClientReport *report, const AuditLoss *write,
                                       const LostWrite *step)
{
    SimTime now = sim_now(report->sim);
    if (!step)
        return find_cause(report, write->owner == HOST_NONE ? write->by : write->owner,
                          (Stretch){now, now});
    if (step->window == LOSS_FINDING) /* its step is not known */
        return find_cause(report, write->by, (Stretch){write->last, step->step});
    SimTime before = step->step > AFTERMATH ? step->step - AFTERMATH : 0;
    return find_cause(report, step->from,
                      (Stretch){before > step->acked ? before : step->acked, step->step});
}
