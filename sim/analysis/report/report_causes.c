/* report_causes.c -- This file finds the fault behind an error, an outage or a lost write (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/base/bitset.h"
#include "sim/trace/record.h"

#include <stdio.h>

#define AFTERMATH (10 * SIM_SEC) /* a fault or failover may cause errors this long after its end */
#define HANDOVER  SIM_SEC        /* the nodes learn of a failover within this time */

/* How a fault, failover or operation is related to the node and the time at which a client had a problem. */
typedef enum Relation {
    UNRELATED,
    AUTOMATIC_FAILOVER, /* less likely a cause, since it is itself the result of a fault */
    AFTERMATH_ELSEWHERE,
    ACTIVE_ELSEWHERE,
    DISRUPTS_CLUSTER, /* the event has left slots unserved, which can affect every node */
    AFTERMATH_HERE,
    DEGRADES_HERE,
    STOPS_HERE,
    RELATION_COUNT
} Relation;

/* The ways in which an event can relate to a node (Relation), from the least to the most likely cause of a symptom. */
typedef Relation Ranking[RELATION_COUNT];
static const Ranking FOR_SILENCE = {UNRELATED,        AUTOMATIC_FAILOVER, AFTERMATH_ELSEWHERE,
                                    ACTIVE_ELSEWHERE, DISRUPTS_CLUSTER,   AFTERMATH_HERE,
                                    DEGRADES_HERE,    STOPS_HERE};
static const Ranking FOR_CLUSTERDOWN = {UNRELATED,        AUTOMATIC_FAILOVER, AFTERMATH_ELSEWHERE,
                                        ACTIVE_ELSEWHERE, AFTERMATH_HERE,     DEGRADES_HERE,
                                        DISRUPTS_CLUSTER, STOPS_HERE};
/* Ranks the possible causes of NOREPLICAS and TRYAGAIN. These errors depend on other nodes (replicas, or the other side
 * of a migration), so a current event elsewhere ranks higher than a past one at this node. */
static const Ranking FOR_DEPENDENCY = {UNRELATED,      AUTOMATIC_FAILOVER, AFTERMATH_ELSEWHERE,
                                       AFTERMATH_HERE, DISRUPTS_CLUSTER,   ACTIVE_ELSEWHERE,
                                       DEGRADES_HERE,  STOPS_HERE};

/* --- events --- */

typedef ARRAY_OF(Annotation) Annotations;

/* Lists each lost reply as a fault for the report, because the trace records only the resulting error. */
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
        uint32_t at = list->count; /* insertion index: errors are not recorded in order of time */
        /* The reads and the writes of a pipeline have separate records, which become one event. */
        if (at > 0 && list->items[at - 1].from == time && list->items[at - 1].host == record.host)
            continue;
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

static uint32_t count_nodes(const Sim *sim, const uint64_t *hosts)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        count += bitset_has(hosts, i) && !sim_host_is_client(sim, (HostId)i);
    return count;
}

/* Returns whether a fault that involves the node stops it from serving. A partition does not stop its larger side. */
static bool stops(const Sim *sim, const Fault *fault, HostId node)
{
    if (!fault_is_cut(fault)) return fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE;
    const NetRuleState *rule = fault->rule;
    bool is_target = bitset_has(rule->to, node);
    if (rule->port != PORT_ANY) return is_target;
    uint32_t others = count_nodes(sim, is_target ? rule->from : rule->to);
    return others == 0 || count_nodes(sim, is_target ? rule->to : rule->from) <= others;
}

/* Classifies fault or failover number `index` as a possible cause of the node's problem during `span`. That event must
 * not begin after the end of the span. */
static Relation relation_of(const ClientReport *report, uint32_t index, HostId node, Stretch span)
{
    const Annotation *event = &report->events[index];
    const Fault *fault = report->faults[index];
    HostId replaced = report->replaced[index];
    SimTime until = report->disrupts_until[index], end = event->to;
    if (!fault && event->kind == ANNOTATION_FAULT)
        return UNRELATED; /* a lost reply causes no other error */
    bool is_here = fault ? concerns(fault, node)
                         : replaced != HOST_NONE && (node == replaced || node == event->host);
    if (fault && is_here && end >= span.from && stops(report->sim, fault, node)) return STOPS_HERE;
    if (until > 0 && until + HANDOVER >= span.from && (!is_here || end >= span.from))
        return DISRUPTS_CLUSTER;
    if (is_here && !fault) end += HANDOVER; /* until all nodes know of the manual failover */
    if (end < span.from && span.from - end > AFTERMATH && until < span.from) return UNRELATED;
    if (event->kind == ANNOTATION_FAILOVER && replaced == HOST_NONE) return AUTOMATIC_FAILOVER;
    if (end >= span.from) return is_here ? DEGRADES_HERE : ACTIVE_ELSEWHERE;
    return is_here ? AFTERMATH_HERE : AFTERMATH_ELSEWHERE;
}

/* Returns the most likely cause of what happened to the node in this span, or NULL. Of equally likely events, the
 * latest wins. */
static const Annotation *find_cause(const ClientReport *report, HostId node, Stretch span,
                                    const Ranking ranking)
{
    const Annotation *latest[RELATION_COUNT] = {0};
    for (uint32_t i = 0; i < report->event_count && report->events[i].from <= span.to; i++)
        latest[relation_of(report, i, node, span)] = &report->events[i];
    for (uint32_t rank = RELATION_COUNT - 1; rank > 0; rank--)
        if (latest[ranking[rank]]) return latest[ranking[rank]];
    return NULL;
}

const Annotation *report_cause_of_denial(const ClientReport *report, HostId node, SimTime time,
                                         TraceText kind)
{
    static const struct {
        const char *kind;
        const Relation *ranking;
    } rows[] = {{"CLUSTERDOWN", FOR_CLUSTERDOWN},
                {"MASTERDOWN", FOR_CLUSTERDOWN},
                {"NOREPLICAS", FOR_DEPENDENCY},
                {"TRYAGAIN", FOR_DEPENDENCY}};
    const Relation *ranking = FOR_SILENCE;
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        if (trace_text_equal(kind, trace_text(rows[i].kind))) ranking = rows[i].ranking;
    return find_cause(report, node, (Stretch){time, time}, ranking);
}

const Annotation *report_cause_of_outage(const ClientReport *report, HostId node, Stretch span)
{
    return find_cause(report, node, span, FOR_SILENCE);
}

const Annotation *report_cause_of_loss(const ClientReport *report, const AuditLoss *write,
                                       const LostWrite *step)
{
    SimTime now = sim_now(report->sim);
    if (!step)
        return find_cause(report, write->owner == HOST_NONE ? write->by : write->owner,
                          (Stretch){now, now}, FOR_CLUSTERDOWN);
    if (step->window == LOSS_FINDING) /* the way in which the write was lost is unknown */
        return find_cause(report, write->by, (Stretch){write->last, step->step}, FOR_SILENCE);
    SimTime before = step->step > AFTERMATH ? step->step - AFTERMATH : 0;
    return find_cause(report, step->from,
                      (Stretch){before > step->acked ? before : step->acked, step->step},
                      FOR_SILENCE);
}

const Annotation *report_cause_of_lag(const ClientReport *report, const LossGroup *group)
{
    const LostWrite *step = group->step;
    if (step->window != LOSS_ASYNC || step->to == HOST_NONE) return NULL;
    for (uint32_t i = 0; i < report->event_count && report->events[i].from <= group->last; i++) {
        const Fault *fault = report->faults[i];
        if (fault && fault->rule && fault->to > group->last &&
            rule_cuts_path(fault->rule, step->from, step->to))
            return &report->events[i];
    }
    return NULL;
}
