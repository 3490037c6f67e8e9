/* report_verdict.c -- This file writes the summary of all clients with which the report begins (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/base/assert.h"
#include "sim/base/text/duration.h"

#include <inttypes.h>
#include <string.h>

static const struct {
    const char *label, *none;
} TOPICS[TOPIC_COUNT] = {[TOPIC_DISCARDED] = {"discarded", "none"},
                         [TOPIC_DUPLICATES] = {"duplicates", "none observed"},
                         [TOPIC_RETRIES] = {"retries", "no abandoned request observed"},
                         [TOPIC_RECOVERY] = {"recovery", "no stalled client observed"}};

static Text *add_line(ReportVerdict *verdict, const char *label, SummaryTone tone)
{
    SIM_ASSERT(verdict->count < SUMMARY_LINES_MAX);
    verdict->lines[verdict->count] = (SummaryLine){.label = label, .tone = tone};
    return &verdict->lines[verdict->count++].text;
}

static const ClientFinding *first_of(const ClientReport *report, FindingTopic topic)
{
    for (uint32_t i = 0; i < report->findings.count; i++)
        if (report->findings.items[i].type->topic == topic) return &report->findings.items[i];
    return NULL;
}

static const char *advice_of(const ClientReport *report, FindingTopic topic)
{
    const ClientFinding *first = first_of(report, topic);
    return first ? first->type->advice : NULL;
}

static bool has_cluster_failed(const ClientReport *report)
{
    return report->outcome.chaos && report->outcome.chaos->failure.size > 0;
}

/* --- the first line --- */

/* Returns a sentence on why a run proves little although no client showed a problem, or NULL. */
static const char *find_caveat(const ClientReport *report)
{
    const ClientFinding *no_requests = report_no_requests(report);
    int status = report->outcome.status;
    if (status == 129 || status == 130 || status == 143) /* SIGHUP, SIGINT and SIGTERM */
        return "Incomplete: a signal has stopped the run.";
    if (no_requests) return text_chars(&no_requests->text);
    for (uint32_t i = 0; i < report->clients.count; i++)
        if (client_undecided(&report->clients.items[i]) > 0) return "Some writes are undecided.";
    if (report->verdict.impact.is_open || report->verdict.unwritable_slots > 0)
        return "The run ended during an outage.";
    return report->event_count == 0 ? "No fault was injected." : NULL;
}

/* Appends sentences such as "Found: lost writes. Possible: duplicate writes." Each problem is named once. */
static void append_problems(const ClientReport *report, Text *out)
{
    Text certain = {0}, possible = {0};
    for (uint32_t i = 0; i < report->findings.count; i++) {
        const ClientFinding *finding = &report->findings.items[i];
        const char *problem = finding->type->problem;
        Text *list = finding->is_certain ? &certain : &possible;
        if (problem && !strstr(text_chars(&certain), problem) &&
            !strstr(text_chars(&possible), problem))
            text_append(list, "%s%s", list->size > 0 ? ", " : "", problem);
    }
    if (certain.size > 0) text_append(out, "Found: %s.", certain.chars);
    if (possible.size > 0)
        text_append(out, "%sPossible: %s.", certain.size > 0 ? " " : "", possible.chars);
    text_deinit(&certain);
    text_deinit(&possible);
}

static void add_headline(ReportVerdict *verdict, const ClientReport *report)
{
    const RunOutcome *outcome = &report->outcome;
    if (has_cluster_failed(report)) {
        text_append(add_line(verdict, "verdict", SUMMARY_BAD),
                    "The cluster failed, not the application. %s",
                    text_chars(&outcome->chaos->failure));
        return;
    }
    bool has_advice = report_has_advice(report, NULL);
    const char *caveat = find_caveat(report);
    Text *out = add_line(verdict, "verdict",
                         outcome->status != 0   ? SUMMARY_BAD
                         : has_advice || caveat ? SUMMARY_WARNING
                                                : SUMMARY_GOOD);
    if (outcome->command_status != 0)
        text_append(out, "The command failed with status %d. ", outcome->command_status);
    else if (outcome->status != 0)
        text_append(out, "The run failed with status %d. ", outcome->status);
    else if (outcome->has_command && !report_no_requests(report))
        text_append(out, "The command passed. ");
    if (has_advice) append_problems(report, out);
    else text_append(out, "%s", caveat ? caveat : "No problem of a client was found.");
}

/* --- the other lines --- */

static void add_topic(ReportVerdict *verdict, const ClientReport *report, FindingTopic topic)
{
    const ClientFinding *first = first_of(report, topic);
    uint32_t count = 0;
    for (uint32_t i = 0; i < report->findings.count; i++)
        count += report->findings.items[i].type->topic == topic;
    Text *out = add_line(verdict, TOPICS[topic].label,
                         !first              ? SUMMARY_PLAIN
                         : first->is_certain ? SUMMARY_BAD
                                             : SUMMARY_WARNING);
    if (first) {
        report_append_finding(out, first);
    } else {
        text_append(out, "%s",
                    topic >= TOPIC_RETRIES && has_cluster_failed(report) ? "not judged"
                                                                         : TOPICS[topic].none);
    }
    if (count > 1) text_append(out, " (%" PRIu32 " more in --json)", count - 1);
    if (topic == TOPIC_DUPLICATES && report->untracked > 0)
        text_append(out, " (unknown for %" PRIu64 " further writes without a reply)",
                    report->untracked);
}

static void add_longest_outage(ReportVerdict *verdict, const ClientReport *report)
{
    const ClientOutage *longest = NULL;
    const char *name = NULL;
    for (uint32_t i = 0; i < report->clients.count; i++) {
        const ReportedClient *client = &report->clients.items[i];
        for (uint32_t k = 0; client->recovery.uses_keys && k < client->outages.count; k++) {
            const ClientOutage *outage = &client->outages.items[k];
            if (longest && outage->to - outage->from <= longest->to - longest->from) continue;
            longest = outage;
            name = client->name;
        }
    }
    Text *out = add_line(verdict, "outage", SUMMARY_PLAIN);
    if (!longest) {
        text_append(out, "none observed");
        return;
    }
    text_append(out, "%s: the longest lasted %s%s.", name,
                duration_text(longest->to - longest->from, DURATION_MEASURED).chars,
                longest->is_open ? ", until the run ended" : "");
    report_append_cause(out, longest->cause);
}

static void add_advice(ReportVerdict *verdict, const ClientReport *report)
{
    Text *out = add_line(verdict, "advice", SUMMARY_PLAIN);
    for (FindingTopic topic = 0; topic < TOPIC_COUNT; topic++) {
        const char *advice = advice_of(report, topic);
        if (advice) text_append(out, "%s%s", out->size > 0 ? " " : "", advice);
    }
}

static void add_chaos(ReportVerdict *verdict, const ChaosOutcome *chaos)
{
    Text *out =
        add_line(verdict, "chaos", chaos->not_tried.count > 0 ? SUMMARY_WARNING : SUMMARY_PLAIN);
    report_append_count(out, chaos->faults, "fault");
    if (chaos->not_tried.count == 0) text_append(out, " of all kinds");
    if (chaos->repairs.count > 0) {
        text_append(out, "; the cluster needed ");
        report_append_count(out, chaos->repairs.count, "repair");
    }
    for (uint32_t i = 0; i < chaos->not_tried.count; i++)
        text_append(out, "%s%s", i == 0 ? "; kinds not tried: " : ", ",
                    text_chars(&chaos->not_tried.items[i]));
    if (chaos->is_default) text_append(out, " (add --faults all)");
}

void report_verdict_init(ReportVerdict *verdict, const ClientReport *report)
{
    *verdict = (ReportVerdict){0};
    add_headline(verdict, report);
    if (verdict_has_summary(&report->verdict))
        verdict_append(&report->verdict, add_line(verdict, "impact", SUMMARY_PLAIN));
    if (report->clients.count > 0) {
        for (FindingTopic topic = 0; topic < TOPIC_COUNT; topic++)
            add_topic(verdict, report, topic);
        add_longest_outage(verdict, report);
    }
    if (report_has_advice(report, NULL)) add_advice(verdict, report);
    if (report->outcome.chaos) add_chaos(verdict, report->outcome.chaos);
    text_append(add_line(verdict, "repeat", SUMMARY_PLAIN), "%s", report->outcome.reproduce);
}

void report_verdict_deinit(ReportVerdict *verdict)
{
    for (uint32_t i = 0; i < verdict->count; i++) text_deinit(&verdict->lines[i].text);
}
