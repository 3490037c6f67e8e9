/* client_report.c -- This file collects the errors, outages and lost writes of real clients (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/base/text/redact.h"
#include "sim/store/types/dict.h"
#include "sim/trace/record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Events this close in time come from one request, such as an error inside MULTI and the EXECABORT that follows. */
#define SAME_REQUEST (500 * SIM_MS)
#define OUTAGE_MIN   SIM_MS /* shorter outages are mere retries, and are not listed */

static bool is_text(const Text *text, TraceText other)
{
    return trace_text_equal((TraceText){text_chars(text), text->size}, other);
}

/* --- clients --- */

/* Returns the client with this name, and adds it if it is new. */
static ReportedClient *client_named(ClientReport *report, TraceText name)
{
    for (uint32_t i = 0; i < report->clients.count; i++)
        if (trace_text_equal(trace_text(report->clients.items[i].name), name))
            return &report->clients.items[i];
    ReportedClient added = {0};
    snprintf(added.name, sizeof(added.name), "%.*s", (int)name.size, name.chars);
    added.acked = sim_audit_acked(report->sim, NULL, added.name);
    added.recovery = sim_audit_recovery(report->sim, added.name);
    array_push(NULL, &report->clients, added);
    return &report->clients.items[report->clients.count - 1];
}

static void list_clients(ClientReport *report)
{
    for (uint32_t i = 0; i < metrics_program_count(report->metrics); i++) {
        uint32_t number;
        const char *name = metrics_program(report->metrics, i, &number);
        client_named(report, trace_text(name))->totals =
            metrics_row(report->metrics, METRIC_CLIENT, number, 0, SIM_TIME_NEVER);
    }
}

/* --- records --- */

ClientOutage *client_outage_at(const ReportedClient *client, HostId node, SimTime time)
{
    for (uint32_t i = client->outages.count; i-- > 0;) {
        ClientOutage *outage = &client->outages.items[i];
        if (outage->node == node && outage->from <= time) return time <= outage->to ? outage : NULL;
    }
    return NULL;
}

/* Returns the cause of an EXECABORT, which is that of the preceding error of a queued command, or NULL. */
static const Annotation *cause_of_abort(const ReportedClient *client, SimTime time)
{
    for (uint32_t i = client->errors.count; i-- > 0;) {
        const ErrorGroup *group = &client->errors.items[i];
        if (group->is_denial && group->first <= time && time <= group->last + SAME_REQUEST)
            return group->cause;
    }
    return NULL;
}

/* Returns the likely cause of a real client's errors in `record`. An outage that they begin gets the same cause. */
static const Annotation *assign_cause(const ClientReport *report, ReportedClient *client,
                                      const TraceRecord *record)
{
    const TraceREAL_ERRORS *errors = &record->u.REAL_ERRORS;
    SimTime time = record->time - errors->first_ago;
    if (errors->end == REAL_REJECTED)
        return trace_text_equal(errors->kind, trace_text("EXECABORT"))
                   ? cause_of_abort(client, time)
                   : NULL;
    if (trace_text_equal(errors->kind, trace_text(REAL_LOST_REPLY)))
        return report_lost_reply(report, record->host, time);
    ClientOutage *outage = client_outage_at(client, record->host, time);
    bool is_first = outage && !outage->has_error && time <= outage->from + SAME_REQUEST;
    if (outage) outage->has_error = true;
    if (errors->end != REAL_DENIED)
        return report_cause_of_outage(report, record->host,
                                      (Stretch){outage ? outage->from : time, time});
    const Annotation *cause = report_cause_of_denial(report, record->host, time, errors->kind);
    if (is_first) outage->cause = cause;
    return cause;
}

static void take_errors(const ClientReport *report, ReportedClient *client,
                        const TraceRecord *record)
{
    const TraceREAL_ERRORS *errors = &record->u.REAL_ERRORS;
    if (errors->kind.size == 0 || errors->end == REAL_MOVED || errors->end == REAL_ASKED) return;
    SimTime first = record->time - errors->first_ago, last = record->time - errors->last_ago;
    const Annotation *cause = assign_cause(report, client, record);
    ErrorGroup *group = NULL;
    for (uint32_t i = client->errors.count; !group && i-- > 0;) {
        ErrorGroup *each = &client->errors.items[i];
        if (each->cause == cause && is_text(&each->kind, errors->kind)) group = each;
    }
    if (!group) {
        array_push(NULL, &client->errors,
                   (ErrorGroup){.cause = cause,
                                .first = first,
                                .is_denial = errors->end == REAL_DENIED,
                                .node = record->host});
        group = &client->errors.items[client->errors.count - 1];
        text_append_bytes(&group->kind, errors->kind.chars, errors->kind.size);
    }
    if (group->request.size == 0 && errors->request.size > 0) {
        group->node = record->host;
        text_append_bytes(&group->request, errors->request.chars, errors->request.size);
        redact_message(&group->reply, (Slice){errors->reply.chars, errors->reply.size});
    }
    group->count += errors->count;
    group->unknown += errors->end == REAL_UNKNOWN ? errors->count : 0;
    if (first < group->first) group->first = first;
    if (last > group->last) group->last = last;
    client->error_count += errors->count;
}

/* Adds a REAL_OUTAGE record to the client's outages: it extends the last one at that node if they overlap, or else
 * begins a new one. A record with `recovered` and a duration of 0 only marks that last outage as recovered. */
static void take_outage(ClientReport *report, ReportedClient *client, const TraceRecord *record)
{
    const TraceREAL_OUTAGE *recorded = &record->u.REAL_OUTAGE;
    SimTime from = record->time - recorded->span;
    ClientOutage *outage = NULL;
    for (uint32_t i = client->outages.count; !outage && i-- > 0;)
        if (client->outages.items[i].node == record->host) outage = &client->outages.items[i];
    if (outage && recorded->span == 0 && recorded->recovered) {
        outage->recovered = true;
        return;
    }
    if (!outage || from > outage->to) {
        const Annotation *cause = report_lost_reply(report, record->host, record->time);
        if (!cause)
            cause = report_cause_of_outage(report, record->host, (Stretch){from, record->time});
        array_push(NULL, &client->outages,
                   (ClientOutage){.from = from, .node = record->host, .cause = cause});
        outage = &client->outages.items[client->outages.count - 1];
    }
    if (from < outage->from) outage->from = from;
    outage->to = record->time;
    outage->recovered = recorded->recovered;
    outage->is_open = !recorded->recovered && record->time == sim_audit_ended(report->sim);
    /* Report the outage as unfinished even if it ended in the trace, after the real clients had exited. */
    if (outage->is_open) report->verdict.impact.is_open = true;
}

static void take_expectation(ClientReport *report, const TraceRecord *record, Dict *places)
{
    const TraceEXPECT *expect = &record->u.EXPECT;
    Text key = {0};
    bool is_new;
    text_append(&key, "%d", expect->held);
    text_append_bytes(&key, expect->text.chars, expect->text.size);
    DictEntry *entry = dict_need(places, (Slice){key.chars, key.size}, &is_new, NULL);
    uint32_t place = report->expectations.count;
    if (is_new) {
        Expectation added = {.time = record->time, .held = expect->held};
        text_append_bytes(&added.text, expect->text.chars, expect->text.size);
        array_push(NULL, &report->expectations, added);
        dict_set_value(places, entry, (Slice){(const char *)&place, sizeof(place)}, NULL);
    }
    memcpy(&place, entry->value.chars, sizeof(place));
    report->expectations.items[place].count++;
    text_deinit(&key);
}

static void take_retries(ReportedClient *client, const TraceREAL_RETRIES *retries)
{
    client->failed += retries->failed;
    client->repeated += retries->repeated;
    client->succeeded += retries->succeeded;
}

static void read_records(ClientReport *report)
{
    const Trace *trace = sim_trace(report->sim);
    /* The numbers of the error records. They are processed last, because finding their causes needs all outages. */
    ARRAY_OF(uint64_t) errors = {0};
    Dict *places = dict_create(NULL);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_REAL_ERRORS) array_push(NULL, &errors, seq);
        if (record.type == TRACE_REAL_OUTAGE)
            take_outage(report, client_named(report, record.u.REAL_OUTAGE.program), &record);
        if (record.type == TRACE_REAL_RETRIES)
            take_retries(client_named(report, record.u.REAL_RETRIES.program),
                         &record.u.REAL_RETRIES);
        if (record.type == TRACE_EXPECT) take_expectation(report, &record, places);
    }
    for (uint32_t i = 0; i < errors.count; i++) {
        TraceRecord record;
        trace_get(trace, errors.items[i], &record);
        take_errors(report, client_named(report, record.u.REAL_ERRORS.program), &record);
    }
    array_deinit(NULL, &errors);
    dict_destroy(places, NULL);
}

static int compare_errors(const void *first, const void *second)
{
    const ErrorGroup *a = first, *b = second;
    if (a->first != b->first) return a->first < b->first ? -1 : 1;
    return strcmp(text_chars(&a->kind), text_chars(&b->kind));
}

static void arrange(ReportedClient *client)
{
    uint32_t kept = 0;
    if (client->errors.count > 1)
        qsort(client->errors.items, client->errors.count, sizeof(ErrorGroup), compare_errors);
    for (uint32_t i = 0; i < client->outages.count; i++) {
        const ClientOutage *outage = &client->outages.items[i];
        if (outage->to - outage->from >= OUTAGE_MIN || !outage->recovered)
            client->outages.items[kept++] = *outage;
    }
    client->outages.count = kept;
}

/* --- writes --- */

static uint32_t group_of(ReportedClient *client, const AuditLoss *write, const LostWrite *step,
                         const Annotation *cause)
{
    for (uint32_t i = client->losses.count; i-- > 0;) {
        const LossGroup *group = &client->losses.items[i];
        if (group->verdict == write->verdict && group->by == write->by && group->cause == cause &&
            (!step || step->window == group->step->window))
            return i;
    }
    array_push(NULL, &client->losses,
               (LossGroup){.verdict = write->verdict,
                           .by = write->by,
                           .cause = cause,
                           .step = step,
                           .first = write->first});
    return client->losses.count - 1;
}

/* Returns true if this is the first lost write to its key, by its client, in group number `group`. Keys are compared by
 * pointer, because all lost writes to one key share the same copy of its name. */
static bool is_new_key(Dict *seen, const AuditLoss *write, uint32_t group)
{
    const uintptr_t words[] = {(uintptr_t)write->key.chars, (uintptr_t)write->program, group};
    bool is_new;
    dict_need(seen, (Slice){(const char *)words, sizeof(words)}, &is_new, NULL);
    return is_new;
}

static void read_losses(ClientReport *report)
{
    Dict *seen = dict_create(NULL);
    losses_judge_real(&report->losses, report->sim, NULL, LOSSES_MARGIN);
    for (uint32_t i = 0; i < report->losses.writes.count; i++) {
        const AuditLoss *write = &report->losses.writes.items[i];
        const LostWrite *step = losses_step(&report->losses, i);
        ReportedClient *client = client_named(report, trace_text(write->program));
        uint32_t place = group_of(client, write, step, report_cause_of_loss(report, write, step));
        LossGroup *group = &client->losses.items[place];
        if (is_new_key(seen, write, place)) array_push(NULL, &group->writes, i);
        if (write->first < group->first) group->first = write->first;
        group->last = write->last;
        group->count += write->count;
        group->unconfirmed += write->unconfirmed;
        client->by_verdict[write->verdict] += write->count;
    }
    dict_destroy(seen, NULL);
}

static void read_unanswered(ClientReport *report)
{
    report->untracked = sim_audit_unanswered(report->sim, &report->unanswered);
    for (uint32_t i = 0; i < report->unanswered.count; i++) {
        const UnansweredWrite *write = &report->unanswered.items[i];
        client_named(report, trace_text(write->program))->unanswered[write->result]++;
    }
}

/* --- life --- */

void client_report_init(ClientReport *report, Sim *sim, const RunOutcome *outcome)
{
    *report = (ClientReport){.sim = sim, .outcome = *outcome, .metrics = metrics_create()};
    metrics_read(report->metrics, sim_trace(sim));
    verdict_judge(&report->verdict,
                  &(VerdictSubject){sim_trace(sim), sim, .metrics = report->metrics},
                  VERDICT_BASIC);
    report_list_events(report);
    report_find_manual_failovers(report);
    report_list_unserved(report);
    list_clients(report);
    read_records(report);
    read_losses(report);
    read_unanswered(report);
    report_list_findings(report);
    for (uint32_t i = 0; i < report->clients.count; i++) arrange(&report->clients.items[i]);
}

static void client_deinit_lists(ReportedClient *client)
{
    for (uint32_t i = 0; i < client->errors.count; i++) {
        text_deinit(&client->errors.items[i].kind);
        text_deinit(&client->errors.items[i].request);
        text_deinit(&client->errors.items[i].reply);
    }
    for (uint32_t i = 0; i < client->losses.count; i++)
        array_deinit(NULL, &client->losses.items[i].writes);
    array_deinit(NULL, &client->errors);
    array_deinit(NULL, &client->outages);
    array_deinit(NULL, &client->losses);
}

void client_report_deinit(ClientReport *report)
{
    for (uint32_t i = 0; i < report->clients.count; i++)
        client_deinit_lists(&report->clients.items[i]);
    for (uint32_t i = 0; i < report->expectations.count; i++)
        text_deinit(&report->expectations.items[i].text);
    for (uint32_t i = 0; i < report->findings.count; i++)
        text_deinit(&report->findings.items[i].text);
    array_deinit(NULL, &report->findings);
    array_deinit(NULL, &report->unanswered);
    array_deinit(NULL, &report->clients);
    array_deinit(NULL, &report->expectations);
    mem_free(NULL, report->events, report->event_count * sizeof(*report->events));
    mem_free(NULL, report->faults, report->event_count * sizeof(const Fault *));
    mem_free(NULL, report->replaced, report->event_count * sizeof(*report->replaced));
    mem_free(NULL, report->disrupts_until, report->event_count * sizeof(SimTime));
    array_deinit(NULL, &report->unserved);
    verdict_deinit(&report->verdict);
    losses_deinit_real(&report->losses);
    metrics_destroy(report->metrics);
}
