/* report_failovers.c -- This file marks which failovers in the report on real clients were manual (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/analysis/facts/run_facts.h"

#include <stdio.h>

/* Moves the start of the manual failover report->events[at] back to `from`, when it began. Keeps the events sorted. */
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

static void mark(ClientReport *report, const Promotion *promotion)
{
    uint32_t at;
    array_search(at, 0, report->event_count, report->events[at].from < promotion->time);
    for (; at < report->event_count; at++) {
        Annotation *event = &report->events[at];
        if (event->kind != ANNOTATION_FAILOVER || event->host != promotion->host) continue;
        snprintf(event->text, sizeof(event->text), "manual failover from %s to %s",
                 sim_host_name(report->sim, promotion->replaced),
                 sim_host_name(report->sim, event->host));
        report->replaced[at] = promotion->replaced;
        if (promotion->began != SIM_TIME_NEVER) begin_earlier(report, at, promotion->began);
        return;
    }
}

void report_find_manual_failovers(ClientReport *report)
{
    const Failovers *failovers = &metrics_facts(report->metrics)->failovers;
    for (uint32_t i = 0; i < failovers->promotions.count; i++) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->kind != FAILOVER_AUTOMATIC && promotion->replaced != HOST_NONE)
            mark(report, promotion);
    }
}
