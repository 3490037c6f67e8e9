/* report_unserved.c -- the periods in which a client may have failed unobserved (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/analysis/facts/unserved.h"
#include "sim/base/bitset.h"

static void insert(ClientReport *report, Unserved period)
{
    uint32_t at = report->unserved.count;
    array_push(NULL, &report->unserved, period);
    for (; at > 0 && report->unserved.items[at - 1].from > period.from; at--)
        report->unserved.items[at] = report->unserved.items[at - 1];
    report->unserved.items[at] = period;
}

/* The first exit of a process in this period, or else one that precedes it and still lasts. */
static const Annotation *find_exit(const ClientReport *report, SimTime from, SimTime to)
{
    const Annotation *earlier = NULL;
    for (uint32_t i = 0; i < report->event_count && report->events[i].from < to; i++) {
        const Annotation *event = &report->events[i];
        if (!report->faults[i] || report->faults[i]->kind != FAULT_EXIT) continue;
        if (event->from >= from) return event;
        if (event->to > from) earlier = event;
    }
    return earlier;
}

/* Adjacent outages of the cluster are one period. */
static void list_slots(ClientReport *report)
{
    UnservedSlots outages = {0};
    unserved_read(&outages, sim_trace(report->sim));
    for (uint32_t i = 0; i < outages.list.count;) {
        Unserved period = {.from = outages.list.items[i].from,
                           .to = outages.list.items[i].from,
                           .slots = SLOT_COUNT};
        for (; i < outages.list.count && outages.list.items[i].from == period.to; i++) {
            period.to = outages.list.items[i].to;
            uint32_t count = bitset_count(outages.list.items[i].slots, UNSERVED_WORDS);
            if (count < period.slots) period.slots = count;
        }
        period.cause = find_exit(report, period.from, period.to);
        if (period.cause) insert(report, period);
    }
    unserved_deinit(&outages);
}

static bool has_client(const Sim *sim, const uint64_t *hosts)
{
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (bitset_has(hosts, i) && sim_host_is_client(sim, (HostId)i)) return true;
    return false;
}

/* The outages of the cluster do not show these faults. */
static bool blocks_clients(const Sim *sim, const Fault *fault)
{
    const NetRuleState *rule = fault->rule;
    if (!rule)
        return fault->kind == FAULT_EXIT && !sim_host_config(sim, fault->host)->cluster_enabled;
    if (rule->port == PORT_CLIENTS) return rule_is_for_all(rule) || has_client(sim, rule->from);
    return rule_cuts(rule) && (has_client(sim, rule->from) || has_client(sim, rule->to));
}

void report_list_unserved(ClientReport *report)
{
    SimTime now = sim_now(report->sim);
    list_slots(report);
    for (uint32_t i = 0; i < report->event_count; i++) {
        const Annotation *event = &report->events[i];
        if (report->faults[i] && blocks_clients(report->sim, report->faults[i]))
            insert(report, (Unserved){.from = event->from,
                                      .to = event->to < now ? event->to : now,
                                      .cause = event});
    }
}
