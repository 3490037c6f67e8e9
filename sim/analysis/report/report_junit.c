/* report_junit.c -- This file writes the report on real clients as JUnit XML, for CI systems. */
#include "sim/analysis/report/client_report.h"

#include "sim/analysis/export/junit.h"

#include <inttypes.h>
#include <string.h>

#define DETAILS_MAX 50u

static void describe_client(const ClientReport *report, const ReportedClient *client, Text *out)
{
    text_append(out, "\nClient %s: ", client->name);
    report_describe_totals(client, out);
    report_describe_findings(report, client, out);
    text_append(out, "Errors: ");
    report_describe_errors(report, client, DETAILS_MAX, out);
    text_append(out, "Outages: ");
    report_describe_outages(report, client, DETAILS_MAX, out);
    text_append(out, "Lost writes: ");
    report_describe_losses(report, client, DETAILS_MAX, out);
}

static void describe_run(const ClientReport *report, Text *out)
{
    ReportVerdict verdict;
    report_verdict_init(&verdict, report);
    for (uint32_t i = 0; i + 1 < verdict.count; i++)
        text_append(out, "%s: %s\n", verdict.lines[i].label, text_chars(&verdict.lines[i].text));
    report_verdict_deinit(&verdict);
    text_append(out, "To repeat: %s\n\nFaults:\n", report->outcome.reproduce);
    report_describe_events(report, DETAILS_MAX, out);
    report_describe_repairs(report, DETAILS_MAX, out);
}

/* Adds a test case for the client command that `serve` ran, and one that fails if the run failed for another reason. */
static void add_outcome(const ClientReport *report, JunitSuite *suite)
{
    const RunOutcome *outcome = &report->outcome;
    SimTime ended = sim_audit_ended(report->sim);
    SimSpan duration = ended == SIM_TIME_NEVER ? sim_now(report->sim) : ended;
    Text details = {0}, message = {0};
    describe_run(report, &details);
    for (uint32_t i = 0; i < report->clients.count; i++)
        describe_client(report, &report->clients.items[i], &details);
    text_append(&message, "the command exited with status %d", outcome->command_status);
    for (uint32_t i = 0; i < report->findings.count; i++) {
        if (!report->findings.items[i].type->advice) continue;
        text_append(&message, "; %s", text_chars(&report->findings.items[i].text));
        break;
    }
    JunitCase command = {"serve",
                         "command",
                         outcome->command_status == 0 ? JUNIT_PASSED : JUNIT_FAILED,
                         text_chars(&message),
                         text_chars(&details),
                         duration};
    bool has_problem = outcome->problem[0] != '\0' || outcome->status != outcome->command_status;
    if (outcome->has_command) junit_add(suite, &command);
    JunitCase run = {"serve",
                     "scenario",
                     has_problem ? JUNIT_FAILED : JUNIT_PASSED,
                     outcome->problem[0] != '\0' ? outcome->problem : "the run did not complete",
                     text_chars(&details),
                     outcome->has_command ? 0 : duration};
    junit_add(suite, &run);
    text_deinit(&details);
    text_deinit(&message);
}

static void add_cluster(const ChaosOutcome *chaos, JunitSuite *suite)
{
    junit_add(suite, &(JunitCase){.group = "serve",
                                  .name = "cluster",
                                  .result = chaos->failure.size > 0 ? JUNIT_ERROR : JUNIT_PASSED,
                                  .message = "the cluster failed, not the application",
                                  .details = text_chars(&chaos->failure)});
}

/* Adds an expectation as a test case. If it both passed and failed, only the failure is added: JUnit merges by name. */
static void add_expectation(const ClientReport *report, const Expectation *expectation,
                            JunitSuite *suite)
{
    for (uint32_t i = 0; expectation->held && i < report->expectations.count; i++) {
        const Expectation *other = &report->expectations.items[i];
        if (!other->held && strcmp(text_chars(&other->text), text_chars(&expectation->text)) == 0)
            return;
    }
    Text message = {0};
    text_append(&message, "failed at ");
    text_append_time(&message, expectation->time);
    text_append(&message, " s");
    junit_add(suite, &(JunitCase){"expectations", text_chars(&expectation->text),
                                  expectation->held ? JUNIT_PASSED : JUNIT_FAILED,
                                  text_chars(&message), NULL, 0});
    text_deinit(&message);
}

static void add_writes(const ClientReport *report, const ReportedClient *client, JunitSuite *suite)
{
    uint64_t lost = client_ever_lost(client), undecided = client_undecided(client);
    Text name = {0}, message = {0}, details = {0};
    text_append(&name, "%s: no acknowledged write is lost", client->name);
    text_append(&message, "%" PRIu64 " of %" PRIu64 " acknowledged writes are %s",
                lost > 0 ? lost : undecided, client->acked, lost > 0 ? "lost" : "undecided");
    describe_run(report, &details);
    describe_client(report, client, &details);
    JunitResult result = lost > 0 ? JUNIT_FAILED : undecided > 0 ? JUNIT_SKIPPED : JUNIT_PASSED;
    junit_add(suite, &(JunitCase){"clients", text_chars(&name), result, text_chars(&message),
                                  text_chars(&details), 0});
    text_deinit(&name);
    text_deinit(&message);
    text_deinit(&details);
}

/* Adds a test case for each kind of --fail-on. A run without requests is never all green: it gets a skipped case. */
static void add_findings(const ClientReport *report, JunitSuite *suite)
{
    const FailOn *fail_on = &report->outcome.fail_on;
    const ClientFinding *no_requests = report_no_requests(report);
    const char *kinds[FINDING_KINDS_MAX];
    uint32_t count = report_list_kinds(kinds);
    Text message = {0}, details = {0};
    describe_run(report, &details);
    for (uint32_t kind = 0; kind < count; kind++) {
        const ClientFinding *failing = report_failing_finding(report, kind);
        bool is_selected = fail_on->has_all || (fail_on->named >> kind & 1);
        if (!is_selected && !(no_requests && strcmp(no_requests->type->id, kinds[kind]) == 0))
            continue;
        JunitResult result = failing ? JUNIT_FAILED : no_requests ? JUNIT_SKIPPED : JUNIT_PASSED;
        text_clear(&message);
        if (result != JUNIT_PASSED)
            report_append_finding(&message, failing ? failing : no_requests);
        junit_add(suite, &(JunitCase){"findings", kinds[kind], result, text_chars(&message),
                                      failing ? text_chars(&details) : NULL, 0});
    }
    text_deinit(&message);
    text_deinit(&details);
}

void client_report_junit(const ClientReport *report, Text *out)
{
    JunitSuite suite = {0};
    add_outcome(report, &suite);
    if (report->outcome.chaos) add_cluster(report->outcome.chaos, &suite);
    add_findings(report, &suite);
    for (uint32_t i = 0; i < report->expectations.count; i++)
        add_expectation(report, &report->expectations.items[i], &suite);
    for (uint32_t i = 0; i < report->clients.count; i++)
        add_writes(report, &report->clients.items[i], &suite);
    junit_write(&suite, "slotscope serve", out);
    junit_deinit(&suite);
}
