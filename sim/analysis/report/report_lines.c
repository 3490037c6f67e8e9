/* report_lines.c -- the sentences of the report, for the terminal and for JUnit (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/base/text/duration.h"
#include "sim/base/resp/resp.h"

#include <inttypes.h>
#include <string.h>

#define KEYS_NAMED 3u
#define KEY_SHOWN  48u

/* --- words --- */

void report_append_count(Text *out, uint64_t count, const char *noun)
{
    text_append(out, "%" PRIu64 " %s%s", count, noun, count == 1 ? "" : "s");
}

static void append_times(Text *out, SimTime from, SimTime to)
{
    text_append_time(out, from);
    if (to / SIM_MS > from / SIM_MS) {
        text_append(out, " to ");
        text_append_time(out, to);
    }
    text_append(out, " s");
}

void report_append_cause(Text *out, const Annotation *cause)
{
    if (!cause) return;
    text_append(out, " Cause: %s at ", cause->text);
    append_times(out, cause->from, cause->from);
    text_append(out, ".");
}

void report_append_finding(Text *out, const ClientFinding *finding)
{
    text_append(out, "%s", text_chars(&finding->text));
    report_append_cause(out, finding->cause);
    text_append(out, finding->is_certain ? " (certain)" : " (possible)");
}

void report_append_key(Text *out, Slice key)
{
    resp_append_quoted(out, (Slice){key.chars, key.size < KEY_SHOWN ? key.size : KEY_SHOWN});
    if (key.size > KEY_SHOWN) text_append(out, "…");
}

static const char *name_of(const ClientReport *report, HostId host)
{
    return host == HOST_NONE ? "no node" : sim_host_name(report->sim, host);
}

/* Returns the index at which to begin a list of `count` entries so that only the last `most` are shown, and says how
 * many are skipped. The last ones matter most, since a client that fails usually exits soon after. */
static uint32_t skip_early(uint32_t count, uint32_t most, Text *out)
{
    if (count <= most) return 0;
    text_append(out, "(%" PRIu32 " earlier; --json lists all)\n", count - most);
    return count - most;
}

/* --- faults and totals --- */

static bool has_closed_port(const ClientReport *report)
{
    for (uint32_t i = 0; i < report->event_count; i++)
        if (report->faults[i] && report->faults[i]->kind == FAULT_EXIT) return true;
    return false;
}

void report_describe_events(const ClientReport *report, uint32_t most, Text *out)
{
    if (report->event_count == 0) text_append(out, "none\n");
    for (uint32_t i = skip_early(report->event_count, most, out); i < report->event_count; i++) {
        const Annotation *event = &report->events[i];
        bool lasts = event->to == SIM_TIME_NEVER;
        append_times(out, event->from, lasts ? event->from : event->to);
        text_append(out, "%s: %s\n", lasts ? " to the end" : "", event->text);
    }
    if (has_closed_port(report))
        text_append(out, "A dead node refuses connections; those errors cannot be counted.\n");
}

void report_describe_repairs(const ClientReport *report, uint32_t most, Text *out)
{
    const ChaosOutcome *chaos = report->outcome.chaos;
    if (!chaos) return;
    for (uint32_t i = skip_early(chaos->repairs.count, most, out); i < chaos->repairs.count; i++)
        text_append(out, "%s\n", text_chars(&chaos->repairs.items[i]));
}

void report_describe_findings(const ClientReport *report, const ReportedClient *client, Text *out)
{
    for (uint32_t i = 0; i < report->findings.count; i++) {
        const ClientFinding *finding = &report->findings.items[i];
        if (finding->client != client) continue;
        report_append_finding(out, finding);
        text_append(out, "\n");
    }
}

void report_describe_totals(const ReportedClient *client, Text *out)
{
    report_append_count(out, client->totals.operations, "successful request");
    text_append(out, ", ");
    report_append_count(out, client->totals.moved + client->totals.asked, "redirection");
    text_append(out, ", ");
    report_append_count(out, client->acked, "acknowledged write");
    text_append(out, "\n");
}

/* --- errors --- */

static void append_kinds(const ReportedClient *client, Text *out)
{
    for (uint32_t i = 0; i < client->errors.count; i++) {
        const char *kind = text_chars(&client->errors.items[i].kind);
        uint64_t count = 0;
        bool is_first = true;
        for (uint32_t k = 0; k < client->errors.count && is_first; k++) {
            if (strcmp(text_chars(&client->errors.items[k].kind), kind) != 0) continue;
            is_first = k >= i;
            count += client->errors.items[k].count;
        }
        if (is_first) text_append(out, "%s %" PRIu64 " %s", i == 0 ? ":" : ",", count, kind);
    }
}

static void describe_error(const ClientReport *report, const ErrorGroup *group, Text *out)
{
    append_times(out, group->first, group->last);
    text_append(out, ": %" PRIu64 " %s", group->count, text_chars(&group->kind));
    if (group->request.size == 0) text_append(out, " on %s.", name_of(report, group->node));
    else
        text_append(out, ", %s%s to %s (%s).", group->count > 1 ? "such as " : "",
                    text_chars(&group->request), name_of(report, group->node),
                    text_chars(&group->reply));
    report_append_cause(out, group->cause);
    text_append(out, "\n");
}

static void describe_retries(const ReportedClient *client, Text *out)
{
    if (client->failed == 0) return;
    if (client->repeated == 0) {
        text_append(out, "No retry reached a node: ");
        report_append_count(out, client->failed, "request");
        text_append(out, " failed and %s not sent again.\n", client->failed == 1 ? "was" : "were");
        return;
    }
    text_append(out, "Retries: of ");
    report_append_count(out, client->failed, "failed request");
    text_append(out, ", the client sent %" PRIu64 " again, and %" PRIu64 " succeeded in the end.\n",
                client->repeated, client->succeeded);
}

static void describe_unanswered(const ReportedClient *client, Text *out)
{
    static const char *const results[UNANSWERED_RESULT_COUNT] = {
        [UNANSWERED_NOT_EXECUTED] = "not executed",
        [UNANSWERED_NO_CHANGE] = "executed without effect",
        [UNANSWERED_DISCARDED] = "executed and discarded",
        [UNANSWERED_APPLIED] = "executed once",
        [UNANSWERED_IDEMPOTENT] = "executed again without effect",
        [UNANSWERED_DUPLICATED] = "executed again"};
    uint32_t start = out->size;
    for (uint32_t i = 0; i < UNANSWERED_RESULT_COUNT; i++)
        if (client->unanswered[i] > 0)
            text_append(out, "%s %" PRIu64 " %s",
                        out->size == start ? "Writes without a reply:" : ",", client->unanswered[i],
                        results[i]);
    if (out->size > start) text_append(out, ".\n");
}

/* Explains the difference between the report's counts of errors, failed attempts and distinct failed requests. */
static void relate_counts(const ReportedClient *client, Text *out)
{
    uint64_t attempts = client->totals.failed;
    if (attempts == client->error_count && attempts == client->failed) return;
    text_append(out, "Of these, \"impact\" counts ");
    report_append_count(out, attempts, "failed attempt");
    if (client->error_count > attempts)
        text_append(out, "; %" PRIu64 " hit a connection without a request",
                    client->error_count - attempts);
    if (client->failed > 0 && client->failed != attempts) {
        text_append(out, ". Retries are followed for ");
        report_append_count(out, client->failed, "distinct request");
        text_append(out, " with a key");
    }
    text_append(out, ".\n");
}

/* Describes the client's errors, grouped by kind and cause: the last `most` groups, and up to `most` earlier ones that
 * no fault explains, because their error replies are then the only clue. */
static void describe_groups(const ClientReport *report, const ReportedClient *client, uint32_t most,
                            Text *out)
{
    uint32_t count = client->errors.count, shown = 0;
    for (uint32_t i = 0; count - i > most && shown < most; i++) {
        if (client->errors.items[i].cause) continue;
        describe_error(report, &client->errors.items[i], out);
        shown++;
    }
    for (uint32_t i = shown + skip_early(count - shown, most, out); i < count; i++)
        describe_error(report, &client->errors.items[i], out);
}

void report_describe_errors(const ClientReport *report, const ReportedClient *client, uint32_t most,
                            Text *out)
{
    if (client->error_count == 0) {
        text_append(out, "none\n");
        return;
    }
    text_append(out, "%" PRIu64, client->error_count);
    append_kinds(client, out);
    text_append(out, "\n");
    relate_counts(client, out);
    describe_groups(report, client, most, out);
    describe_retries(client, out);
    describe_unanswered(client, out);
}

/* --- outages --- */

/* Returns whether no outage of the client overlaps the period. */
static bool is_unobserved(const ReportedClient *client, const Unserved *period)
{
    for (uint32_t i = 0; i < client->outages.count; i++) {
        const ClientOutage *outage = &client->outages.items[i];
        if (outage->from < period->to && outage->to > period->from) return false;
    }
    return true;
}

/* Describes the longest period in which connects may have failed although no outage of this client was recorded. */
static void describe_unobserved(const ClientReport *report, const ReportedClient *client, Text *out)
{
    const Unserved *longest = NULL;
    for (uint32_t i = 0; i < report->unserved.count; i++) {
        const Unserved *period = &report->unserved.items[i];
        if (is_unobserved(client, period) &&
            (!longest || period->to - period->from > longest->to - longest->from))
            longest = period;
    }
    if (!longest) return;
    append_times(out, longest->from, longest->to);
    if (longest->slots == 0) text_append(out, ": clients could not connect to some nodes");
    else
        text_append(out, ": the cluster did not serve %" PRIu32 " slots%s", longest->slots,
                    longest->slots < SLOT_COUNT ? " or more" : "");
    text_append(out, "; this client may have waited unobserved.");
    report_append_cause(out, longest->cause);
    text_append(out, "\n");
}

void report_describe_outages(const ClientReport *report, const ReportedClient *client,
                             uint32_t most, Text *out)
{
    if (client->outages.count == 0)
        text_append(out, report->unserved.count > 0 ? "none observed\n" : "none\n");
    else
        text_append(out, "%s without service\n",
                    duration_text(client->totals.without_service, DURATION_MEASURED).chars);
    for (uint32_t i = skip_early(client->outages.count, most, out); i < client->outages.count;
         i++) {
        const ClientOutage *outage = &client->outages.items[i];
        append_times(out, outage->from, outage->to);
        text_append(out, ": the keys of %s.", name_of(report, outage->node));
        report_append_cause(out, outage->cause);
        text_append(out, "%s\n", outage->recovered ? "" : " No later request for them succeeded.");
    }
    describe_unobserved(report, client, out);
}

/* --- writes --- */

static void append_lag(Text *out, const Annotation *cut)
{
    text_append(out, "replication lagged (%s at ", cut->text);
    append_times(out, cut->from, cut->from);
    text_append(out, ")");
}

static void explain_step(const ClientReport *report, const LossGroup *group, Text *out)
{
    static const char *const reasons[LOSS_WINDOWS] = {
        [LOSS_FINDING] = "no longer has them",
        [LOSS_ASYNC] = "stopped before it had replicated them",
        [LOSS_MINORITY] = "could not reach its replica",
        [LOSS_OVERLAP] = "was cut off and had been replaced already",
        [LOSS_RETURN] = "did not know yet that it had been replaced",
        [LOSS_RESUMED] = "resumed after it had been replaced",
        [LOSS_FORCED] = "was replaced by a forced failover",
        [LOSS_TWO_OWNERS] = "lost the slot to another owner",
        [LOSS_EMPTY_START] = "lost its data, and no replica took over",
        [LOSS_RANK] = "was replaced by a replica that was behind another one",
        [LOSS_MIGRATION] = "lost the keys of a slot migration",
        [LOSS_UNREADABLE] = "was replaced by a replica that could not load its copy"};
    const LostWrite *step = group->step;
    const Annotation *lag = report_cause_of_lag(report, group);
    bool is_replaced = step->to != HOST_NONE;
    if (step->window == LOSS_FINDING && is_replaced)
        text_append(out, "%s took over from %s without them", name_of(report, step->to),
                    name_of(report, step->from));
    else if (step->window == LOSS_FINDING)
        text_append(out, "the node that serves the keys does not have them");
    else if (lag) append_lag(out, lag);
    else text_append(out, "%s %s", name_of(report, step->from), reasons[step->window]);
    if (step->window != LOSS_FINDING && is_replaced)
        text_append(out, "; %s took over", name_of(report, step->to));
}

void report_explain_loss(const ClientReport *report, const LossGroup *group, Text *out)
{
    if (group->step) explain_step(report, group, out);
    else if (group->verdict == AUDIT_UNAVAILABLE)
        text_append(out, "the run ended while no node served their keys");
    else
        text_append(out,
                    "the run ended while a failover was possible that would decide their fate");
}

static void append_keys(const ClientReport *report, const LossGroup *group, Text *out)
{
    report_append_count(out, group->writes.count, "key");
    for (uint32_t i = 0; i < group->writes.count && i < KEYS_NAMED; i++) {
        text_append(out, i == 0 ? " (" : ", ");
        report_append_key(out, report->losses.writes.items[group->writes.items[i]].key);
    }
    text_append(out, group->writes.count > KEYS_NAMED ? ", …)" : ")");
}

static void describe_loss(const ClientReport *report, const LossGroup *group, Text *out)
{
    static const char *const verdicts[VERDICT_COUNT] = {[AUDIT_LOST] = "lost",
                                                        [AUDIT_OBSOLETE] = "lost but superseded",
                                                        [AUDIT_UNAVAILABLE] = "undecided",
                                                        [AUDIT_AT_RISK] = "undecided"};
    append_times(out, group->first, group->last);
    text_append(out, ": ");
    report_append_count(out, group->count, "write");
    text_append(out, " to ");
    append_keys(report, group, out);
    text_append(out, " on %s, %s: ", name_of(report, group->by), verdicts[group->verdict]);
    report_explain_loss(report, group, out);
    text_append(out, ".");
    report_append_cause(out, group->cause);
    if (group->unconfirmed > 0)
        text_append(out, " WAIT had not confirmed %" PRIu64 " of them.", group->unconfirmed);
    text_append(out, "\n");
}

static void append_verdicts(const ReportedClient *client, Text *out)
{
    uint64_t lost = client->by_verdict[AUDIT_LOST], undecided = client_undecided(client);
    uint64_t obsolete = client->by_verdict[AUDIT_OBSOLETE];
    if (lost > 0)
        text_append(out, "%" PRIu64 " of %" PRIu64 " acknowledged writes", lost, client->acked);
    if (lost > 0 && undecided > 0) text_append(out, "; %" PRIu64 " more are undecided", undecided);
    if (lost == 0 && undecided > 0)
        text_append(out, "undecided for %" PRIu64 " of %" PRIu64 " acknowledged writes", undecided,
                    client->acked);
    if (lost == 0 && undecided == 0)
        text_append(out, obsolete > 0 ? "none is missing at the end" : "none");
    if (obsolete > 0)
        text_append(out, "; %" PRIu64 " %s lost, but overwritten, deleted or expired since",
                    obsolete, obsolete == 1 ? "was" : "were");
    text_append(out, "\n");
}

/* Describes up to `most` groups of lost or possibly lost writes. Certain losses come first, so that they are shown. */
void report_describe_losses(const ClientReport *report, const ReportedClient *client, uint32_t most,
                            Text *out)
{
    static const AuditVerdict order[] = {AUDIT_LOST, AUDIT_UNAVAILABLE, AUDIT_AT_RISK,
                                         AUDIT_OBSOLETE};
    uint32_t count = 0;
    append_verdicts(client, out);
    for (size_t k = 0; k < ARRAY_LENGTH(order); k++) {
        for (uint32_t i = 0; i < client->losses.count; i++)
            if (client->losses.items[i].verdict == order[k] && count++ < most)
                describe_loss(report, &client->losses.items[i], out);
    }
    if (count > most) text_append(out, "(%" PRIu32 " more; --json lists all)\n", count - most);
}
