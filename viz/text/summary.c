/* summary.c -- see summary.h. */
#include "viz/text/summary.h"

#include "sim/config/rules.h"
#include "sim/trace/narration/interruption.h"
#include "sim/trace/record.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

static Text *value_of_report(Summary *summary, TraceText name)
{
    for (uint32_t i = 0; i < summary->reports.count; i++) {
        SummaryReport *known = &summary->reports.items[i];
        if (trace_text_equal((TraceText){known->name.chars, known->name.size}, name))
            return &known->value;
    }
    SummaryReport report = {0};
    text_append_bytes(&report.name, name.chars, name.size);
    array_push(NULL, &summary->reports, report);
    return &summary->reports.items[summary->reports.count - 1].value;
}

static void take_report(Summary *summary, const TraceREPORT *report)
{
    Text *value = value_of_report(summary, report->name);
    text_clear(value);
    text_append_bytes(value, report->value.chars, report->value.size);
}

static void take_failure(Summary *summary, const TraceRecord *record)
{
    SummaryFailure failure = {.time = record->time};
    text_append_bytes(&failure.text, record->u.EXPECT.text.chars, record->u.EXPECT.text.size);
    array_push(NULL, &summary->failures, failure);
    summary->failed++;
}

static Release release_in(TraceText text)
{
    Rules rules = {0};
    return rules_of_slice(text, &rules) ? rules_release(&rules) : (Release){0};
}

static void list_releases(const SummaryReleases *releases, ReleaseList *list)
{
    for (uint32_t i = 0; i < releases->of_host.count; i++)
        if (releases->of_host.items[i].product != PRODUCT_COUNT)
            release_list_add(list, releases->of_host.items[i]);
}

static void take_release(SummaryReleases *releases, const TraceRecord *record)
{
    if (releases->is_changed && record->time > releases->changed_at) {
        list_releases(releases, &releases->run);
        releases->is_changed = false;
    }
    if (record->type == TRACE_HOST_ADDED) {
        array_push(NULL, &releases->of_host, releases->of_new_hosts);
    } else if (record->type == TRACE_CLIENT_ADDED) {
        array_push(NULL, &releases->of_host, (Release){.product = PRODUCT_COUNT});
    } else if (record->type == TRACE_RULES_SET) {
        Release release = release_in(record->u.RULES_SET.rules);
        if (record->host == HOST_NONE) releases->of_new_hosts = release;
        for (uint32_t i = 0; i < releases->of_host.count; i++) {
            Release *own = &releases->of_host.items[i];
            if (own->product != PRODUCT_COUNT && (record->host == HOST_NONE || record->host == i))
                *own = release;
        }
    } else {
        return;
    }
    releases->is_changed = true;
    releases->changed_at = record->time;
}

static void append_releases(const SummaryReleases *releases, const Trace *trace, Text *out)
{
    ReleaseList run = releases->run;
    list_releases(releases, &run);
    ReleaseList named = {.has_more = run.has_more};
    Release first = release_in(trace_text(trace_header(trace)->profile));
    for (uint32_t i = 0; i < run.count; i++)
        release_list_add(&named, run.items[i].major ? run.items[i] : first);
    release_list_text(&named, out);
    if (named.count > 0) text_append(out, ", ");
}

void summary_take(Summary *summary, const TraceRecord *record)
{
    summary->seq = record->seq;
    take_release(&summary->releases, record);
    summary->is_lab |= record->type == TRACE_LAB;
    summary->is_lesson |= record->type == TRACE_BACKSTAGE || summary->is_lab;
    if (record->type == TRACE_REPORT) take_report(summary, &record->u.REPORT);
    if (record->type != TRACE_EXPECT) return;
    if (record->u.EXPECT.held) summary->held++;
    else take_failure(summary, record);
}

void summary_read(Summary *summary, const Trace *trace)
{
    summary->end = trace_end(trace);
    summary->seed = trace_header(trace)->seed;
    while (summary->seq < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, summary->seq + 1, &record);
        summary_take(summary, &record);
    }
}

void summary_deinit(Summary *summary)
{
    for (uint32_t i = 0; i < summary->failures.count; i++)
        text_deinit(&summary->failures.items[i].text);
    for (uint32_t i = 0; i < summary->reports.count; i++) {
        text_deinit(&summary->reports.items[i].name);
        text_deinit(&summary->reports.items[i].value);
    }
    array_deinit(NULL, &summary->releases.of_host);
    array_deinit(NULL, &summary->failures);
    array_deinit(NULL, &summary->reports);
}

void summary_failures(const Summary *summary, Printer *printer)
{
    for (uint32_t i = 0; i < summary->failures.count; i++) {
        const SummaryFailure *failure = &summary->failures.items[i];
        Text text = {0};
        text_append(&text, "at ");
        text_append_time(&text, failure->time);
        text_append(&text, " s: ");
        text_append_bytes(&text, failure->text.chars, failure->text.size);
        printer_wrap(printer, "  FAILED  ", STYLE_BAD, text_chars(&text), STYLE_PLAIN);
        text_deinit(&text);
    }
}

static void print_reports(const Summary *summary, Printer *printer)
{
    for (uint32_t i = 0; i < summary->reports.count; i++) {
        const SummaryReport *report = &summary->reports.items[i];
        Text text = {0};
        text_append_bytes(&text, report->name.chars, report->name.size);
        text_append(&text, " = ");
        text_append_bytes(&text, report->value.chars, report->value.size);
        printer_wrap(printer, "  report  ", STYLE_FAINT, text_chars(&text), STYLE_PLAIN);
        text_deinit(&text);
    }
}

static void print_repeated(RepeatedCalls repeated, Printer *printer)
{
    Text text = {0};
    if (repeated.count == 0) return;
    text_append(&text, "the ");
    for (const char *at = repeated.first; *at != '\0'; at++)
        text_append(&text, "%c", toupper((unsigned char)*at));
    text_append(&text, " that ended at ");
    text_append_time(&text, repeated.first_end);
    text_append(&text, " s");
    if (repeated.count > 1)
        text_append(&text, " and %" PRIu32 " more command%s", repeated.count - 1,
                    repeated.count == 2 ? "" : "s");
    text_append(
        &text,
        " may have been applied more than once, because a client retried after getting no reply");
    printer_wrap(printer, "  retries ", STYLE_FAINT, text_chars(&text), STYLE_DOUBT);
    text_deinit(&text);
}

/* 1234567 -> "1 234 567" */
static void append_grouped(Text *out, uint64_t number)
{
    uint64_t unit = 1;
    while (number / unit >= 1000) unit *= 1000;
    text_append(out, "%" PRIu64, number / unit);
    while (unit > 1) {
        unit /= 1000;
        text_append(out, " %03" PRIu64, number / unit % 1000);
    }
}

void summary_print(const Summary *summary, const VerdictSubject *run, Printer *printer)
{
    const Metrics *metrics = run->metrics;
    Verdict verdict = {0};
    Text text = {0};
    SimTime first, last;
    uint32_t all = summary->held + summary->failed;
    text_append(&printer->out, "\n");
    bool is_interrupted = interruption_ends(run->trace);
    printer_rule(printer, is_interrupted ? "stopped" : "summary");
    verdict_judge(&verdict, run, VERDICT_BASIC);
    if (metrics_print_verdict(&verdict, printer) && summary->is_lesson && !summary->is_lab)
        printer_wrap(printer, "          ", STYLE_PLAIN,
                     metrics_active(metrics, &first, &last)
                         ? "for all scenes, hidden ones too, but only while their clients run"
                         : "for all scenes, hidden ones too",
                     STYLE_FAINT);
    verdict_deinit(&verdict);
    print_repeated(summary->repeated, printer);
    text_append(&text, "%" PRIu32 " of %" PRIu32 " expectations passed", summary->held, all);
    if (all == 0) {
        text_clear(&text);
        text_append(&text, "no expectations were checked");
    }
    if (is_interrupted) text_append(&text, " before the interruption");
    printer_wrap(printer, "  ", STYLE_PLAIN, text_chars(&text),
                 summary->failed > 0 ? STYLE_BAD
                 : is_interrupted    ? STYLE_DOUBT
                                     : STYLE_GOOD);
    summary_failures(summary, printer);
    print_reports(summary, printer);
    text_clear(&text);
    append_releases(&summary->releases, run->trace, &text);
    text_append_time(&text, summary->end);
    text_append(&text, " s of virtual time, seed %" PRIu64, summary->seed);
    if (summary->events > 0) { /* a trace does not store these two */
        text_append(&text, ", ");
        append_grouped(&text, summary->events);
        text_append(&text, " events, ");
        append_grouped(&text, (summary->bus_bytes + 500) / 1000);
        text_append(&text, " kB on the bus");
    }
    printer_wrap(printer, "  ", STYLE_PLAIN, text_chars(&text), STYLE_FAINT);
    text_clear(&text);
    if (summary->idle_settings && summary->idle_settings[0]) {
        text_append(&text, SUMMARY_IDLE_SETTINGS "%s", summary->idle_settings);
        printer_wrap(printer, "  ", STYLE_PLAIN, text_chars(&text), STYLE_FAINT);
    }
    text_deinit(&text);
    if (summary->chose_level)
        printer_wrap(printer, "  ", STYLE_PLAIN,
                     "large cluster: the trace omits most messages; --level 2 records them",
                     STYLE_FAINT);
    metrics_print(metrics, printer);
}
