/* report_json.c -- the report as JSON (docs/reference/serve-report.md). */
#include "sim/analysis/report/client_report.h"

#include "sim/analysis/export/json.h"

#include <string.h>

#define FORMAT      1
#define KEYS_LISTED 100000u /* the most keys that are listed for one group of lost writes */

static void add_count(cJSON *object, const char *name, uint64_t count)
{
    cJSON_AddNumberToObject(object, name, (double)count);
}

static void add_seconds(cJSON *object, const char *name, SimSpan span)
{
    uint64_t us = span / SIM_US;
    if (span == SIM_TIME_NEVER) cJSON_AddNullToObject(object, name);
    else cJSON_AddNumberToObject(object, name, (double)us / 1e6);
}

static void add_text(cJSON *object, const char *name, const Text *text)
{
    json_add_bytes(object, name, (Slice){text_chars(text), text->size});
}

static cJSON *append_object(cJSON *array)
{
    cJSON *object = cJSON_CreateObject();
    cJSON_AddItemToArray(array, object);
    return object;
}

static void add_node(const ClientReport *report, cJSON *object, const char *name, HostId host)
{
    if (host == HOST_NONE) cJSON_AddNullToObject(object, name);
    else cJSON_AddStringToObject(object, name, sim_host_name(report->sim, host));
}

static void fill_event(const ClientReport *report, cJSON *object, const Annotation *event)
{
    static const char *const kinds[] = {[ANNOTATION_FAULT] = "fault",
                                        [ANNOTATION_FAILOVER] = "failover",
                                        [ANNOTATION_OPERATION] = "operation"};
    cJSON_AddStringToObject(object, "kind", kinds[event->kind]);
    cJSON_AddStringToObject(object, "text", event->text);
    add_node(report, object, "node", event->host);
    add_seconds(object, "from", event->from);
    add_seconds(object, "to", event->to);
}

static void add_cause(const ClientReport *report, cJSON *object, const Annotation *cause)
{
    if (cause) fill_event(report, cJSON_AddObjectToObject(object, "cause"), cause);
    else cJSON_AddNullToObject(object, "cause");
}

/* --- a client --- */

static void add_errors(const ClientReport *report, cJSON *parent, const ReportedClient *client)
{
    cJSON *kinds = cJSON_AddObjectToObject(parent, "errors_by_kind");
    cJSON *list = cJSON_AddArrayToObject(parent, "errors");
    for (uint32_t i = 0; i < client->errors.count; i++) {
        const ErrorGroup *group = &client->errors.items[i];
        cJSON *object = append_object(list),
              *sum = cJSON_GetObjectItemCaseSensitive(kinds, text_chars(&group->kind));
        if (sum) cJSON_SetNumberHelper(sum, sum->valuedouble + (double)group->count);
        else add_count(kinds, text_chars(&group->kind), group->count);
        add_text(object, "kind", &group->kind);
        add_count(object, "count", group->count);
        add_count(object, "unknown_writes", group->unknown);
        add_seconds(object, "from", group->first);
        add_seconds(object, "to", group->last);
        add_node(report, object, "node", group->node);
        add_text(object, "request", &group->request);
        add_text(object, "reply", &group->reply);
        add_cause(report, object, group->cause);
    }
    cJSON *retries = cJSON_AddObjectToObject(parent, "retries");
    add_count(retries, "failed", client->failed);
    add_count(retries, "repeated", client->repeated);
    add_count(retries, "succeeded", client->succeeded);
}

static void add_outages(const ClientReport *report, cJSON *parent, const ReportedClient *client)
{
    add_seconds(parent, "without_service", client->totals.without_service);
    cJSON *list = cJSON_AddArrayToObject(parent, "outages");
    for (uint32_t i = 0; i < client->outages.count; i++) {
        const ClientOutage *outage = &client->outages.items[i];
        cJSON *object = append_object(list);
        add_seconds(object, "from", outage->from);
        add_seconds(object, "to", outage->to);
        add_node(report, object, "node", outage->node);
        cJSON_AddBoolToObject(object, "recovered", outage->recovered);
        cJSON_AddBoolToObject(object, "open", outage->is_open);
        add_cause(report, object, outage->cause);
    }
}

static void add_keys(const ClientReport *report, cJSON *object, const LossGroup *group)
{
    add_count(object, "key_count", group->writes.count);
    cJSON *keys = cJSON_AddArrayToObject(object, "keys");
    for (uint32_t i = 0; i < group->writes.count && i < KEYS_LISTED; i++)
        json_add_bytes(keys, "", report->losses.writes.items[group->writes.items[i]].key);
}

static void fill_loss(const ClientReport *report, cJSON *object, const LossGroup *group)
{
    Text why = {0};
    report_explain_loss(report, group, &why);
    cJSON_AddStringToObject(object, "verdict",
                            !group->step                   ? "undecided"
                            : group->verdict == AUDIT_LOST ? "lost"
                                                           : "superseded");
    add_count(object, "count", group->count);
    add_count(object, "unconfirmed", group->unconfirmed);
    add_seconds(object, "from", group->first);
    add_seconds(object, "to", group->last);
    add_node(report, object, "node", group->by);
    if (group->step && group->step->window != LOSS_FINDING)
        cJSON_AddStringToObject(object, "window", loss_word(group->step->window));
    else cJSON_AddNullToObject(object, "window");
    add_text(object, "why", &why);
    add_cause(report, object, group->cause);
    add_keys(report, object, group);
    text_deinit(&why);
}

/* Adds the counts of lost writes. `lost_writes` is null instead of 0 if none is certainly lost but some may be, so that
 * a script that compares it with 0 does not accept the run. */
static void add_verdicts(cJSON *object, const uint64_t *by_verdict)
{
    uint64_t undecided = by_verdict[AUDIT_UNAVAILABLE] + by_verdict[AUDIT_AT_RISK];
    if (by_verdict[AUDIT_LOST] == 0 && undecided > 0) cJSON_AddNullToObject(object, "lost_writes");
    else add_count(object, "lost_writes", by_verdict[AUDIT_LOST]);
    add_count(object, "undecided_writes", undecided);
    add_count(object, "superseded_writes", by_verdict[AUDIT_OBSOLETE]);
}

static void add_unanswered(cJSON *parent, const ReportedClient *client)
{
    static const char *const names[UNANSWERED_RESULT_COUNT] = {
        [UNANSWERED_NOT_EXECUTED] = "not_executed", [UNANSWERED_NO_CHANGE] = "no_change",
        [UNANSWERED_DISCARDED] = "discarded",       [UNANSWERED_APPLIED] = "applied",
        [UNANSWERED_IDEMPOTENT] = "idempotent",     [UNANSWERED_DUPLICATED] = "duplicated"};
    cJSON *object = cJSON_AddObjectToObject(parent, "unanswered_writes");
    for (uint32_t i = 0; i < UNANSWERED_RESULT_COUNT; i++)
        add_count(object, names[i], client->unanswered[i]);
}

static void fill_client(const ClientReport *report, cJSON *object, const ReportedClient *client)
{
    cJSON_AddStringToObject(object, "name", client->name);
    add_count(object, "operations", client->totals.operations);
    add_count(object, "moved", client->totals.moved);
    add_count(object, "asked", client->totals.asked);
    add_count(object, "error_count", client->error_count);
    add_errors(report, object, client);
    add_outages(report, object, client);
    add_count(object, "acknowledged_writes", client->acked);
    add_verdicts(object, client->by_verdict);
    add_unanswered(object, client);
    cJSON *list = cJSON_AddArrayToObject(object, "losses");
    for (uint32_t i = 0; i < client->losses.count; i++)
        fill_loss(report, append_object(list), &client->losses.items[i]);
}

/* --- the run --- */

static void add_outcome(const ClientReport *report, cJSON *root)
{
    const RunOutcome *outcome = &report->outcome;
    add_count(root, "format", FORMAT);
    cJSON_AddStringToObject(root, "reproduce", outcome->reproduce);
    json_add_digits(root, "seed", trace_header(sim_trace(report->sim))->seed);
    add_seconds(root, "duration", sim_now(report->sim));
    cJSON_AddNumberToObject(root, "status", outcome->status);
    if (outcome->has_command)
        cJSON_AddNumberToObject(root, "command_status", outcome->command_status);
    else cJSON_AddNullToObject(root, "command_status");
    if (outcome->problem[0] != '\0') cJSON_AddStringToObject(root, "problem", outcome->problem);
    else cJSON_AddNullToObject(root, "problem");
    impact_add_json(&report->verdict.impact, root);
    verdict_add_json(&report->verdict, root);
}

static void add_findings(const ClientReport *report, cJSON *root)
{
    ReportVerdict verdict;
    report_verdict_init(&verdict, report);
    cJSON *lines = cJSON_AddObjectToObject(root, "summary");
    for (uint32_t i = 0; i < verdict.count; i++)
        add_text(lines, verdict.lines[i].label, &verdict.lines[i].text);
    report_verdict_deinit(&verdict);
    cJSON *list = cJSON_AddArrayToObject(root, "findings");
    for (uint32_t i = 0; i < report->findings.count; i++) {
        const ClientFinding *finding = &report->findings.items[i];
        cJSON *object = append_object(list);
        cJSON_AddStringToObject(object, "kind", finding->type->id);
        cJSON_AddBoolToObject(object, "certain", finding->is_certain);
        if (finding->client) cJSON_AddStringToObject(object, "client", finding->client->name);
        else cJSON_AddNullToObject(object, "client");
        add_count(object, "count", finding->count);
        add_text(object, "text", &finding->text);
        if (finding->type->advice) cJSON_AddStringToObject(object, "advice", finding->type->advice);
        else cJSON_AddNullToObject(object, "advice");
        add_cause(report, object, finding->cause);
    }
}

static void add_texts(cJSON *object, const char *name, const ChaosTexts *texts)
{
    cJSON *list = cJSON_AddArrayToObject(object, name);
    for (uint32_t i = 0; i < texts->count; i++) add_text(list, "", &texts->items[i]);
}

static void fill_chaos(cJSON *object, const ChaosOutcome *chaos)
{
    add_count(object, "faults", chaos->faults);
    add_texts(object, "tried", &chaos->tried);
    add_texts(object, "not_tried", &chaos->not_tried);
    add_texts(object, "repairs", &chaos->repairs);
    if (chaos->failure.size > 0) add_text(object, "cluster_failure", &chaos->failure);
    else cJSON_AddNullToObject(object, "cluster_failure");
}

static void add_expectations(const ClientReport *report, cJSON *root)
{
    cJSON *list = cJSON_AddArrayToObject(root, "expectations");
    for (uint32_t i = 0; i < report->expectations.count; i++) {
        const Expectation *expectation = &report->expectations.items[i];
        cJSON *object = append_object(list);
        add_text(object, "text", &expectation->text);
        cJSON_AddBoolToObject(object, "passed", expectation->held);
        add_seconds(object, "time", expectation->time);
        add_count(object, "count", expectation->count);
    }
}

static void add_unserved(const ClientReport *report, cJSON *root)
{
    cJSON *list = cJSON_AddArrayToObject(root, "unserved");
    for (uint32_t i = 0; i < report->unserved.count; i++) {
        const Unserved *period = &report->unserved.items[i];
        cJSON *object = append_object(list);
        add_seconds(object, "from", period->from);
        add_seconds(object, "to", period->to);
        if (period->slots > 0) add_count(object, "slots", period->slots);
        else cJSON_AddNullToObject(object, "slots");
        add_cause(report, object, period->cause);
    }
}

void client_report_json(const ClientReport *report, Text *out)
{
    cJSON *root = cJSON_CreateObject();
    uint64_t by_verdict[VERDICT_COUNT] = {0};
    add_outcome(report, root);
    for (uint32_t i = 0; i < report->clients.count; i++)
        for (uint32_t k = 0; k < VERDICT_COUNT; k++)
            by_verdict[k] += report->clients.items[i].by_verdict[k];
    add_verdicts(root, by_verdict);
    add_findings(report, root);
    if (report->outcome.chaos)
        fill_chaos(cJSON_AddObjectToObject(root, "chaos"), report->outcome.chaos);
    else cJSON_AddNullToObject(root, "chaos");
    cJSON *events = cJSON_AddArrayToObject(root, "events");
    for (uint32_t i = 0; i < report->event_count; i++)
        fill_event(report, append_object(events), &report->events[i]);
    add_unserved(report, root);
    add_expectations(report, root);
    cJSON *clients = cJSON_AddArrayToObject(root, "clients");
    for (uint32_t i = 0; i < report->clients.count; i++)
        fill_client(report, append_object(clients), &report->clients.items[i]);
    json_print(root, JSON_INDENTED, out);
    /* cJSON puts a tab after a field's name, but a script that greps the report expects the usual space. */
    for (char *at = out->chars; (at = strstr(at, "\":\t"));) at[2] = ' ';
    text_append(out, "\n");
    cJSON_Delete(root);
}
