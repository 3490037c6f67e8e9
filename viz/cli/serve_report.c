/* serve_report.c -- the report on the clients at the end of `slotscope serve` (docs/reference/serve-report.md). */
#include "viz/cli/serve.h"

#include "sim/analysis/metrics/impact.h"
#include "sim/analysis/report/client_report.h"
#include "sim/base/redact.h"

#include <inttypes.h>
#include <string.h>

#define EVENTS_SHOWN  12u
#define DETAILS_SHOWN 6u
#define LABEL_WIDTH   15

struct ServeReport {
    OutFile json, junit;
};

bool serve_report_open(Serving *serving, Error *err)
{
    const char *json = serving->line->values[OPTION_JSON].text;
    const char *junit = serving->line->values[OPTION_JUNIT].text;
    ServeReport *report = mem_alloc(NULL, sizeof(*report));
    serving->report = report;
    if ((json && !outfile_open(&report->json, json, err)) ||
        (junit && !outfile_open(&report->junit, junit, err)))
        return false;
    if (report->json.stream == stdout && report->junit.stream == stdout)
        return error_set(
            err, "--json and --junit cannot both write to stdout; name a file for one of them");
    if (report->json.stream == stdout || report->junit.stream == stdout) serving->out = stderr;
    return true;
}

void serve_report_end(Serving *serving)
{
    sim_audit_end(script_sim(serving->script));
}

void serve_report_close(Serving *serving)
{
    if (!serving->report) return;
    outfile_abandon(&serving->report->json);
    outfile_abandon(&serving->report->junit);
    mem_free(NULL, serving->report, sizeof(*serving->report));
}

/* --- text --- */

/* Prints the lines beside the label, and empties them. Only the first has the style. */
static void print_section(Printer *printer, const char *label, Text *lines, Style style)
{
    char first[LABEL_WIDTH + 1];
    for (char *line = lines->chars, *end; (end = strchr(line, '\n')); line = end + 1) {
        bool is_first = line == lines->chars;
        *end = '\0';
        snprintf(first, sizeof(first), "  %-*s", LABEL_WIDTH - 2, is_first ? label : "");
        printer_wrap(printer, first, STYLE_FAINT, line, is_first ? style : STYLE_PLAIN);
    }
    text_clear(lines);
}

static void print_client(const ClientReport *report, const ReportedClient *client, Printer *printer)
{
    Text lines = {0};
    bool is_safe = client->losses.count == 0;
    text_append(&printer->out, "\n");
    text_append(&lines, "%s: ", client->name);
    report_describe_totals(client, &lines);
    print_section(printer, "client", &lines, STYLE_HEADING);
    report_describe_errors(report, client, DETAILS_SHOWN, &lines);
    print_section(printer, "errors", &lines, client->error_count > 0 ? STYLE_DOUBT : STYLE_GOOD);
    report_describe_outages(report, client, DETAILS_SHOWN, &lines);
    print_section(printer, "outages", &lines,
                  client->outages.count + report->unserved.count > 0 ? STYLE_DOUBT : STYLE_GOOD);
    report_describe_losses(report, client, DETAILS_SHOWN, &lines);
    print_section(printer, "lost writes", &lines,
                  client->by_verdict[AUDIT_LOST] > 0 ? STYLE_BAD
                  : is_safe                          ? STYLE_GOOD
                                                     : STYLE_DOUBT);
    text_deinit(&lines);
}

static void print_outcome(const ClientReport *report, Printer *printer)
{
    const RunOutcome *outcome = &report->outcome;
    uint64_t held = 0, count = 0;
    Text lines = {0};
    for (uint32_t i = 0; i < report->expectations.count; i++) {
        count += report->expectations.items[i].count;
        held += report->expectations.items[i].held ? report->expectations.items[i].count : 0;
    }
    if (count > 0 || outcome->has_command) text_append(&printer->out, "\n");
    if (count > 0) {
        text_append(&lines, "%" PRIu64 " of %" PRIu64 " expectations passed\n", held, count);
        print_section(printer, "scenario", &lines, held == count ? STYLE_GOOD : STYLE_BAD);
    }
    if (outcome->has_command) {
        text_append(&lines, "exit status %d\n", outcome->command_status);
        print_section(printer, "command", &lines,
                      outcome->command_status == 0 ? STYLE_GOOD : STYLE_BAD);
    }
    text_deinit(&lines);
}

static void print_report(const ClientReport *report, Printer *printer)
{
    Text lines = {0};
    text_append(&printer->out, "\n");
    printer_rule(printer, "report");
    ClientImpact impact = impact_of(report->metrics, SIM_TIME_NEVER);
    if (impact_exists(&impact)) {
        impact_append(&impact, &lines);
        text_append(&lines, "\n");
        print_section(printer, "impact", &lines, STYLE_PLAIN);
    }
    report_describe_events(report, EVENTS_SHOWN, &lines);
    print_section(printer, "faults", &lines, STYLE_PLAIN);
    if (report->clients.count == 0) {
        text_append(&lines, "none has sent a request\n");
        print_section(printer, "clients", &lines, STYLE_DOUBT);
    }
    for (uint32_t i = 0; i < report->clients.count; i++)
        print_client(report, &report->clients.items[i], printer);
    print_outcome(report, printer);
    text_deinit(&lines);
}

/* --- files --- */

static bool write_file(OutFile *file, const ClientReport *report,
                       void (*format)(const ClientReport *, Text *), Error *err)
{
    Text text = {0};
    if (!file->stream) return true;
    format(report, &text);
    bool is_written = outfile_write(file, text.chars, text.size, err);
    text_deinit(&text);
    return is_written;
}

/* --fail-on-loss. Without it, a run that passes in spite of lost writes says so. */
static void judge_losses(Serving *serving, ClientReport *report)
{
    ServeOutcome *outcome = &serving->outcome;
    uint64_t lost = 0, undecided = 0;
    for (uint32_t i = 0; i < report->clients.count; i++) {
        lost += client_ever_lost(&report->clients.items[i]);
        undecided += client_undecided(&report->clients.items[i]);
    }
    if (outcome->status != EXIT_FINE || lost + undecided == 0) return;
    if (!serving->line->values[OPTION_FAIL_ON_LOSS].given) {
        if (lost > 0 && outcome->has_command)
            fputs("slotscope: acknowledged writes were lost; add --fail-on-loss to fail the "
                  "run for that\n",
                  stderr);
        return;
    }
    if (lost > 0)
        error_set(&outcome->problem, "%" PRIu64 " acknowledged write%s lost", lost,
                  lost == 1 ? " was" : "s were");
    else
        error_set(&outcome->problem,
                  "%" PRIu64 " acknowledged write%s undecided, because the cluster has not healed; "
                  "end the test with SLOTSCOPE WAIT HEALED",
                  undecided, undecided == 1 ? " is" : "s are");
    report->outcome.status = outcome->status = EXIT_NOT_HELD;
}

bool serve_report_write(Serving *serving, Error *err)
{
    ServeOutcome *served = &serving->outcome;
    Text problem = {0};
    redact_message(&problem, slice_of(served->problem.text));
    error_set(&served->problem, "%s", text_chars(&problem));
    text_deinit(&problem);
    RunOutcome outcome = {.reproduce = text_chars(&serving->reproduce),
                          .problem = served->problem.text,
                          .has_command = served->has_command && served->has_started,
                          .command_status = served->command_status,
                          .status = served->status};
    ClientReport report;
    client_report_init(&report, script_sim(serving->script), &outcome);
    if (served->has_started) print_report(&report, &serving->printer);
    serve_flush(serving);
    judge_losses(serving, &report);
    bool has_json = write_file(&serving->report->json, &report, client_report_json, err);
    bool has_junit = write_file(&serving->report->junit, &report, client_report_junit, err);
    client_report_deinit(&report);
    return has_json && has_junit;
}
