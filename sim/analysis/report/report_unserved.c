/* report_unserved.c -- This file finds periods in which real clients may have failed to connect, without any record. */
#include "sim/analysis/report/client_report.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/base/bitset.h"

static void insert(ClientReport *report, Unserved period)
{
    uint32_t at = report->unserved.count;
    array_push(NULL, &report->unserved, period);
    for (; at > 0 && report->unserved.items[at - 1].from > period.from; at--)
        report->unserved.items[at] = report->unserved.items[at - 1];
    report->unserved.items[at] = period;
}

/* When a replica took over from the node of this fault, or SIM_TIME_NEVER. */
static SimTime replaced_at(const ClientReport *report, const Fault *fault)
{
    const Failovers *failovers = &metrics_facts(report->metrics)->failovers;
    for (uint32_t i = 0; !fault->rule && i < failovers->promotions.count; i++) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->replaced == fault->host && promotion->time >= fault->from)
            return promotion->time;
    }
    return SIM_TIME_NEVER;
}

/* Returns whether the fault explains an outage, given as adjacent periods with unserved slots (`parts`). A crash or
 * freeze must happen just as a period begins. A partition acts with a delay, so it need only be active at the start. */
static bool disrupts(const Fault *fault, const UnservedPeriod *parts, uint32_t count)
{
    if (fault_is_cut(fault)) return fault->from <= parts[0].from && parts[0].from <= fault->to;
    for (uint32_t i = 0; i < count; i++)
        if (parts[i].from == fault->from)
            return fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE;
    return false;
}

/* Finds the faults behind an outage of `count` adjacent periods, and adds it to report->unserved if one is a crash. */
static void take_period(ClientReport *report, const UnservedPeriod *parts, uint32_t count)
{
    SimTime now = sim_now(report->sim), to = parts[count - 1].to;
    Unserved period = {.from = parts[0].from, .to = to < now ? to : now, .slots = SLOT_COUNT};
    for (uint32_t i = 0; i < count; i++) {
        uint32_t slots = bitset_count(parts[i].slots, UNSERVED_WORDS);
        if (slots < period.slots) period.slots = slots;
    }
    for (uint32_t i = 0; i < report->event_count && report->events[i].from < period.to; i++) {
        const Fault *fault = report->faults[i];
        if (!fault || !disrupts(fault, parts, count)) continue;
        SimTime replaced = replaced_at(report, fault);
        report->disrupts_until[i] = replaced < period.to ? replaced : period.to;
        if (!period.cause && fault->kind == FAULT_EXIT) period.cause = &report->events[i];
    }
    if (period.cause) insert(report, period);
}

/* A primary that pauses or refuses writes still accepts connections, so its clients leave records. */
static bool lacks_primary(const UnservedPeriod *part)
{
    return part->result != RESULT_PAUSED && part->result <= RESULT_CLUSTERDOWN;
}

static void list_slots(ClientReport *report)
{
    const UnservedSlots *outages = &metrics_facts(report->metrics)->unserved;
    const UnservedPeriod *parts = outages->list.items;
    for (uint32_t first = 0, end = 1; end <= outages->list.count; end++) {
        if (end < outages->list.count && parts[end].from == parts[end - 1].to &&
            lacks_primary(&parts[end]) == lacks_primary(&parts[first]))
            continue;
        if (lacks_primary(&parts[first])) take_period(report, parts + first, end - first);
        first = end;
    }
}

static bool has_client(const Sim *sim, const uint64_t *hosts)
{
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (bitset_has(hosts, i) && sim_host_is_client(sim, (HostId)i)) return true;
    return false;
}

/* Returns whether the fault keeps clients from connecting even if no slot is unserved, as a firewall does. */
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
    report->disrupts_until = mem_alloc(NULL, report->event_count * sizeof(SimTime));
    list_slots(report);
    for (uint32_t i = 0; i < report->event_count; i++) {
        const Annotation *event = &report->events[i];
        if (report->faults[i] && blocks_clients(report->sim, report->faults[i]))
            insert(report, (Unserved){.from = event->from,
                                      .to = event->to < now ? event->to : now,
                                      .cause = event});
    }
}
