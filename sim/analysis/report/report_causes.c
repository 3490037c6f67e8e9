/* report_causes.c -- the fault behind an error or a lost write (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/base/bitset.h"
#include "sim/trace/fault.h"

#define AFTERMATH (10 * SIM_SEC) /* so long after its end an event may still cause errors */

/* Higher is more likely. */
typedef enum Suspicion {
    UNRELATED,
    AFTERMATH_ELSEWHERE,
    AFTERMATH_HERE,
    ACTIVE_ELSEWHERE,
    DEGRADES_HERE,
    STOPS_HERE
} Suspicion;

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

/* The latest of the most likely events for what happened to the node in this span. */
static const Annotation *find_cause(const ClientReport *report, HostId node, Stretch span)
{
    const Fault *faults = metrics_faults(report->metrics)->all.items;
    const Annotation *cause = NULL;
    Suspicion highest = AFTERMATH_ELSEWHERE;
    for (uint32_t i = 0, fault_count = 0;
         i < report->event_count && report->events[i].from <= span.to; i++) {
        const Annotation *event = &report->events[i];
        const Fault *fault = event->kind == ANNOTATION_FAULT ? &faults[fault_count++] : NULL;
        Suspicion suspicion = suspicion_of(event, fault, node, span);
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
