/* serve_report.c -- the report on the clients at the end of `slotscope serve` (docs/reference/serve-report.md). */
#include "viz/cli/serve/serve.h"

#include "sim/analysis/drill/drill.h"
#include "sim/analysis/report/client_report.h"
#include "sim/base/text/redact.h"

#include <inttypes.h>
#include <string.h>

#define EVENTS_SHOWN   8u
#define DETAILS_SHOWN  2u
#define CLIENTS_SHOWN  3u /* the most clients that get a detailed section in the report */
#define CLIENTS_LISTED 9u
#define LABEL_WIDTH    15

struct ServeReport {
    OutFile json, junit;
    FailOn fail_on;
};

/* Parses the value of --fail-on, which may be NULL. Returns false and sets *err for an unknown kind. */
static bool read_fail_on(const char *list, FailOn *fail_on, Error *err)
{
    const char *names[FINDING_KINDS_MAX + 1];
    uint32_t count = report_list_kinds(names), bits = 0;
    Error refusal;
    names[count] = "all";
    /* The refusal begins with the name of another option, "--faults:". */
    if (!drill_read_names(list, names, count + 1, &bits, &refusal))
        return error_set(err, "--fail-on%s", refusal.text + strcspn(refusal.text, ":"));
    *fail_on = (FailOn){.named = bits & ~(1u << count), .has_all = bits >> count};
    return true;
}

bool serve_report_open(Serving *serving, Error *err)
{
    const char *json = serving->line->values[OPTION_JSON].text;
    const char *junit = serving->line->values[OPTION_JUNIT].text;
    ServeReport *report = mem_alloc(NULL, sizeof(*report));
    serving->report = report;
    if (!read_fail_on(serving->line->values[OPTION_FAIL_ON].text, &report->fail_on, err))
        return false;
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

/* Prints `lines` with `label` in the left margin, and clears `lines`. Only the first line is printed in `style`. */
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

/* Prints the report's summary. Its lines are not wrapped, so that they can be found with grep and copied whole. */
static void print_verdict(const ClientReport *report, Printer *printer)
{
    static const Style styles[] = {[SUMMARY_PLAIN] = STYLE_PLAIN,
                                   [SUMMARY_GOOD] = STYLE_GOOD,
                                   [SUMMARY_WARNING] = STYLE_DOUBT,
                                   [SUMMARY_BAD] = STYLE_BAD};
    ReportVerdict verdict;
    uint32_t width = printer->width;
    report_verdict_init(&verdict, report);
    printer->width = UINT32_MAX;
    for (uint32_t i = 0; i < verdict.count; i++) {
        SummaryLine *line = &verdict.lines[i];
        text_append(&line->text, "\n");
        print_section(printer, line->label, &line->text, styles[line->tone]);
    }
    printer->width = width;
    report_verdict_deinit(&verdict);
}

typedef enum Priority {
    HAS_FINDINGS,
    IS_AFFECTED,
    USES_KEYS,
    USES_NO_KEYS,
    PRIORITY_COUNT
} Priority;

static Priority priority_of(const ClientReport *report, const ReportedClient *client)
{
    if (report_has_advice(report, client)) return HAS_FINDINGS;
    if (!client->recovery.uses_keys && report->clients.count > 1) return USES_NO_KEYS;
    return client->error_count + client->outages.count + client->losses.count > 0 ? IS_AFFECTED
                                                                                  : USES_KEYS;
}

static void list_client(const ReportedClient *client, Text *out)
{
    text_append(out, "%s: ", client->name);
    report_append_count(out, client->totals.operations, "successful request");
    text_append(out, ", ");
    report_append_count(out, client->error_count, "error");
    text_append(out, ", ");
    report_append_count(out, client_ever_lost(client), "lost write");
    text_append(out, "\n");
}

static void print_clients(const ClientReport *report, Printer *printer)
{
    Text others = {0};
    uint32_t count = 0;
    for (Priority priority = 0; priority < PRIORITY_COUNT; priority++) {
        for (uint32_t i = 0; i < report->clients.count; i++) {
            const ReportedClient *client = &report->clients.items[i];
            if (priority_of(report, client) != priority) continue;
            if (count < CLIENTS_SHOWN && priority != USES_NO_KEYS)
                print_client(report, client, printer);
            else if (count < CLIENTS_LISTED) list_client(client, &others);
            count++;
        }
    }
    if (count > CLIENTS_LISTED)
        text_append(&others, "(%" PRIu32 " more; --json lists all)\n", count - CLIENTS_LISTED);
    if (count == 0) text_append(&others, "none has sent a request\n");
    if (others.size > 0) {
        text_append(&printer->out, "\n");
        print_section(printer, "clients", &others, count == 0 ? STYLE_DOUBT : STYLE_PLAIN);
    }
    text_deinit(&others);
}

static void print_report(const ClientReport *report, Printer *printer)
{
    Text lines = {0};
    text_append(&printer->out, "\n");
    printer_rule(printer, "report");
    print_verdict(report, printer);
    text_append(&printer->out, "\n");
    report_describe_events(report, EVENTS_SHOWN, &lines);
    print_section(printer, "faults", &lines, STYLE_PLAIN);
    report_describe_repairs(report, DETAILS_SHOWN, &lines);
    print_section(printer, "repairs", &lines, STYLE_PLAIN);
    print_clients(report, printer);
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

/* Does the report give advice on a lost write? It gives none if a WAIT had failed, as the client knew of the risk. */
static bool has_advice_on_loss(const ClientReport *report)
{
    for (uint32_t i = 0; i < report->findings.count; i++) {
        const FindingType *type = report->findings.items[i].type;
        if (type->topic == TOPIC_DISCARDED && type->advice) return true;
    }
    return false;
}

/* With --fail-on-loss, fails the run if acknowledged writes were lost. Returns whether to recommend that option. */
static bool judge_losses(Serving *serving, ClientReport *report)
{
    ServeOutcome *outcome = &serving->outcome;
    uint64_t lost = 0, undecided = 0;
    for (uint32_t i = 0; i < report->clients.count; i++) {
        lost += client_ever_lost(&report->clients.items[i]);
        undecided += client_undecided(&report->clients.items[i]);
    }
    if (outcome->status != EXIT_FINE || lost + undecided == 0) return false;
    if (!serving->line->values[OPTION_FAIL_ON_LOSS].given)
        return outcome->has_command && has_advice_on_loss(report);
    if (lost > 0)
        error_set(&outcome->problem, "%" PRIu64 " acknowledged write%s lost", lost,
                  lost == 1 ? " was" : "s were");
    else
        error_set(&outcome->problem,
                  "%" PRIu64 " acknowledged write%s undecided, because the cluster has not healed; "
                  "end the test with SLOTSCOPE WAIT HEALED",
                  undecided, undecided == 1 ? " is" : "s are");
    report->outcome.status = outcome->status = EXIT_NOT_HELD;
    return false;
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
                          .status = served->status,
                          .chaos = serve_control_outcome(serving),
                          .fail_on = serving->report->fail_on};
    ClientReport report;
    client_report_init(&report, script_sim(serving->script), &outcome);
    if (served->status == EXIT_FINE && report_fails_run(&report, &served->problem))
        report.outcome.status = served->status = EXIT_NOT_HELD;
    bool ignores_loss = judge_losses(serving, &report);
    if (served->has_started) print_report(&report, &serving->printer);
    serve_flush(serving);
    if (ignores_loss)
        fputs("slotscope: acknowledged writes were lost; add --fail-on-loss to fail the run for "
              "that\n",
              stderr);
    bool has_json = write_file(&serving->report->json, &report, client_report_json, err);
    bool has_junit = write_file(&serving->report->junit, &report, client_report_junit, err);
    client_report_deinit(&report);
    return has_json && has_junit;
}
