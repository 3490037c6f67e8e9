/* report_findings.c -- what each client has done wrong or suffered, as one sentence with a cause (client_report.h). */
#include "sim/analysis/report/client_report.h"

#include "sim/base/text/duration.h"
#include "sim/world/audit/audit_repeats.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A program that fails within this time after an outage begins has not waited for the outage to end. */
#define AT_ONCE (500 * SIM_MS)

/* The kinds of problem that the report can find for a client, grouped by topic, the most important first. */
typedef enum Kind {
    EMPTIED,
    DISCARDED,
    UNDECIDED,
    UNCONFIRMED,
    DUPLICATED,
    NO_RETRY,
    GAVE_UP,
    NO_ASKING,
    STALE_MAP,
    IGNORES_MOVED,
    NO_TIMEOUT,
    NOT_RECOVERED,
    SLOW_RECOVERY,
    NO_REQUESTS,
    KIND_COUNT
} Kind;

static_assert(KIND_COUNT <= FINDING_KINDS_MAX, "each kind has a place in report_list_kinds");

/* Types with the same id are adjacent. */
static const FindingType TYPES[KIND_COUNT] = {
    [EMPTIED] = {"discarded_writes", TOPIC_DISCARDED, "lost writes",
                 "Enable persistence, or restart a primary only after its failover."},
    [DISCARDED] = {"discarded_writes", TOPIC_DISCARDED, "lost writes",
                   "Confirm locks and other critical writes with WAIT."},
    [UNDECIDED] = {"undecided_writes", TOPIC_DISCARDED, NULL, NULL},
    [UNCONFIRMED] = {"unconfirmed_writes", TOPIC_DISCARDED, NULL, NULL},
    [DUPLICATED] = {"duplicate_writes", TOPIC_DUPLICATES, "duplicate writes",
                    "Make retried writes idempotent."},
    [NO_RETRY] = {"no_retry", TOPIC_RETRIES, "abandoned requests",
                  "Retry after connection errors and CLUSTERDOWN."},
    [GAVE_UP] = {"gave_up", TOPIC_RETRIES, "abandoned requests",
                 "Retry for longer than a failover takes."},
    [NO_ASKING] =
        {"no_asking", TOPIC_RECOVERY, "mishandled ASK",
         "After ASK, send ASKING and the request to the named node, and keep the slot map."},
    [STALE_MAP] = {"stale_slot_map", TOPIC_RECOVERY, "stalled clients",
                   "Reload the slot map after a connection error or timeout."},
    [IGNORES_MOVED] = {"stale_slot_map", TOPIC_RECOVERY, "stalled clients",
                       "Follow MOVED, as a cluster client does."},
    [NO_TIMEOUT] = {"no_timeout", TOPIC_RECOVERY, "stalled clients",
                    "Let requests time out, then reload the slot map."},
    [NOT_RECOVERED] = {"not_recovered", TOPIC_RECOVERY, "stalled clients",
                       "Keep reconnecting after a failure."},
    [SLOW_RECOVERY] = {"slow_recovery", TOPIC_RECOVERY, "stalled clients",
                       "Shorten the connect timeout and the backoff."},
    [NO_REQUESTS] = {"no_requests", TOPIC_RUN, NULL, NULL}};

/* Adds a finding and returns its text, which starts with the client's name. The caller completes the sentence. The
 * finding is certain if the run proves any of its `count` cases; `proven` is their number. */
static Text *add(ClientReport *report, const ReportedClient *client, Kind kind, uint64_t count,
                 uint64_t proven, const Annotation *cause)
{
    ClientFinding finding = {.type = &TYPES[kind],
                             .client = client,
                             .count = count,
                             .cause = cause,
                             .is_certain = proven > 0};
    if (client) text_append(&finding.text, "%s: ", client->name);
    array_push(NULL, &report->findings, finding);
    return &report->findings.items[report->findings.count - 1].text;
}

/* Ends the sentence of a finding that has described only its `proven` cases, if it has any. */
static void end_sentence(Text *out, uint64_t count, uint64_t proven)
{
    if (proven > 0 && count > proven)
        text_append(out, "; possibly %" PRIu64 " more", count - proven);
    text_append(out, ".");
}

static const Annotation *cause_at(const ClientReport *report, const ReportedClient *client,
                                  HostId node, SimTime time)
{
    const ClientOutage *outage = client_outage_at(client, node, time);
    return outage ? outage->cause : report_cause_of_outage(report, node, (Stretch){time, time});
}

/* --- writes --- */

static uint64_t count_of(const LossGroup *group, Kind kind)
{
    if (!group->step) return kind == UNDECIDED ? group->count : 0;
    if (kind == UNDECIDED) return 0;
    if (kind == UNCONFIRMED) return group->unconfirmed;
    /* Loss by a restart without data gets its own advice: WAIT does not help if replicas copy an empty primary. */
    Kind own = group->step->window == LOSS_EMPTY_START ? EMPTIED : DISCARDED;
    return kind == own ? group->count - group->unconfirmed : 0;
}

static bool has_other_key(const ClientReport *report, const ReportedClient *client, Kind kind,
                          Slice key)
{
    for (uint32_t i = 0; i < client->losses.count; i++) {
        const LossGroup *group = &client->losses.items[i];
        for (uint32_t k = 0; count_of(group, kind) > 0 && k < group->writes.count; k++)
            if (!slice_equal(report->losses.writes.items[group->writes.items[k]].key, key))
                return true;
    }
    return false;
}

static void find_losses(ClientReport *report, const ReportedClient *client, Kind kind)
{
    const LossGroup *largest = NULL;
    uint64_t total = 0, explained = 0;
    for (uint32_t i = 0; i < client->losses.count; i++) {
        const LossGroup *group = &client->losses.items[i];
        total += count_of(group, kind);
        if (count_of(group, kind) > (largest ? count_of(largest, kind) : 0)) largest = group;
    }
    if (!largest) return;
    for (uint32_t i = 0; i < client->losses.count; i++)
        if (client->losses.items[i].cause == largest->cause)
            explained += count_of(&client->losses.items[i], kind);
    /* After a failed WAIT the loss is a fact, but it harms only a client that has ignored the warning. */
    bool is_proven = kind != UNDECIDED && kind != UNCONFIRMED;
    Text *out = add(report, client, kind, total, is_proven ? total : 0, largest->cause);
    if (kind == UNDECIDED) text_append(out, "undecided for ");
    if (kind == UNCONFIRMED) text_append(out, "may rely on ");
    report_append_count(out, total, kind == UNCONFIRMED ? "write" : "acknowledged write");
    if (kind != UNDECIDED) text_append(out, " lost");
    if (kind == UNCONFIRMED) text_append(out, " after a failed WAIT");
    text_append(out, " (");
    Slice key = report->losses.writes.items[largest->writes.items[0]].key;
    report_append_key(out, key);
    text_append(out, total > 1 && has_other_key(report, client, kind, key) ? ", …)" : ")");
    if (kind != UNCONFIRMED) {
        if (explained < total) text_append(out, ", %" PRIu64 " because ", explained);
        else text_append(out, ": ");
        report_explain_loss(report, largest, out);
    }
    text_append(out, ".");
}

static void add_unanswered(ClientReport *report, const ReportedClient *client,
                           const UnansweredWrite *sample, uint64_t count, uint64_t proven)
{
    const Annotation *cause = report_lost_reply(report, sample->node, sample->failed);
    if (!cause)
        cause =
            report_cause_of_outage(report, sample->node, (Stretch){sample->sent, sample->failed});
    Text *out = add(report, client, DUPLICATED, count, proven, cause);
    uint64_t described = proven > 0 ? proven : count;
    /* The count of writes executed twice is a lower bound: retries queued during an outage can go unrecognized. */
    if (client->totals.without_service >= AT_ONCE) text_append(out, "at least ");
    report_append_count(out, described, "write");
    text_append(out, " (%s%s) executed without a reply, %s", described > 1 ? "such as " : "",
                sample->request,
                proven > 0 ? "and again when retried" : "then a retry or an equal new request");
    end_sentence(out, count, proven);
}

static void add_repeats(ClientReport *report, const ReportedClient *client,
                        const RepeatedWrites *repeats, uint64_t count)
{
    Text *out = add(report, client, DUPLICATED, count, 0,
                    cause_at(report, client, repeats->node, repeats->began));
    text_append(out, "possibly ");
    report_append_count(out, count, "extra execution");
    if (count > repeats->count) text_append(out, ", %" PRIu64, repeats->count);
    text_append(out, " because retries piled up in an outage (%s%s).",
                repeats->count > 1 ? "such as " : "", repeats->request);
}

/* A retry and an equal new request are the same bytes, so only a request with unique values proves a duplicate. */
static void find_duplicates(ClientReport *report, const ReportedClient *client)
{
    const UnansweredWrite *sample = NULL;
    uint64_t unanswered = client->unanswered[UNANSWERED_DUPLICATED], proven = 0;
    for (uint32_t i = 0; unanswered > 0 && i < report->unanswered.count; i++) {
        const UnansweredWrite *write = &report->unanswered.items[i];
        if (write->result != UNANSWERED_DUPLICATED || strcmp(write->program, client->name) != 0)
            continue;
        if (!sample || (proven == 0 && write->is_unique) ||
            (sample->is_ambiguous && !write->is_ambiguous))
            sample = write;
        proven += write->is_unique;
    }
    RepeatedWrites repeats = sim_audit_repeats(report->sim, client->name);
    uint64_t count = unanswered + repeats.count;
    if (repeats.count > 0 && proven == 0) add_repeats(report, client, &repeats, count);
    else if (sample) add_unanswered(report, client, sample, count, proven);
}

/* --- retries --- */

static void find_abandoned(ClientReport *report, const ReportedClient *client, Kind kind,
                           const Abandoned *requests)
{
    if (requests->count == 0) return;
    Text *out = add(report, client, kind, requests->count, requests->certain,
                    cause_at(report, client, requests->node, requests->time));
    uint64_t described = requests->certain > 0 ? requests->certain : requests->count;
    if (requests->certain == 0) text_append(out, "possibly ");
    text_append(out, kind == NO_RETRY ? "did not retry " : "stopped retrying ");
    if (report->unserved.count > 0) {
        text_append(out, "at least ");
        report_append_count(out, described, "request");
        text_append(out, " (of %" PRIu64 " observed to fail)", client->failed);
    } else {
        text_append(out, "%" PRIu64 " of ", described);
        report_append_count(out, client->failed, "failed request");
    }
    text_append(out, described > 1 ? ", the first at " : ", at ");
    text_append_time(out, requests->time);
    text_append(out, " s");
    end_sentence(out, requests->count, requests->certain);
}

/* Reports that the client program may have given up too early, if it exited with an error during its longest outage. If
 * it has survived a longer outage, it has probably failed for another reason. */
static void find_early_exit(ClientReport *report, const ReportedClient *client)
{
    const ClientOutage *longest = NULL;
    if (report->outcome.command_status == 0 || client->recovery.stall.excess > 0) return;
    for (uint32_t i = 0; i < client->outages.count; i++) {
        const ClientOutage *outage = &client->outages.items[i];
        if (!longest || outage->to - outage->from > longest->to - longest->from) longest = outage;
    }
    if (!longest || longest->recovered || longest->to + AT_ONCE < sim_audit_ended(report->sim))
        return;
    SimSpan span = sim_audit_ended(report->sim) - longest->from;
    Kind kind = client->repeated == 0 && span < AT_ONCE ? NO_RETRY : GAVE_UP;
    text_append(add(report, client, kind, 1, 0, longest->cause),
                "may have given up: the command failed %s into an outage%s.",
                duration_text(span, DURATION_MEASURED).chars,
                kind == NO_RETRY ? ", and no retry reached a node" : "");
}

/* --- recovery --- */

static Kind kind_of(const Stall *stall)
{
    switch (stall->reason) {
    case STALL_STALE_MAP: return STALE_MAP;
    case STALL_IGNORES_MOVED: return IGNORES_MOVED;
    case STALL_WAITS: return NO_TIMEOUT;
    case STALL_UNKNOWN: break;
    }
    return stall->has_recovered ? SLOW_RECOVERY : NOT_RECOVERED;
}

static void find_stall(ClientReport *report, const ReportedClient *client)
{
    const Stall *stall = &client->recovery.stall;
    if (stall->excess == 0) return;
    Kind kind = kind_of(stall);
    Text *out = add(report, client, kind, 1, stall->is_certain,
                    cause_at(report, client, stall->node, stall->began));
    const char *if_certain = stall->has_recovered ? "recovered only after" : "never recovered in";
    const char *if_possible =
        stall->has_recovered ? "was stuck or idle for" : "is stuck or idle after";
    text_append(out, "%s %s of availability", stall->is_certain ? if_certain : if_possible,
                duration_text(stall->excess, DURATION_MEASURED).chars);
    const char *owner = sim_host_name(report->sim, stall->owner);
    if (kind == STALE_MAP) text_append(out, ": it kept its old slot map after %s took over", owner);
    if (kind == IGNORES_MOVED)
        text_append(out, ": it did not follow MOVED to %s",
                    sim_host_name(report->sim, stall->node));
    if (kind == NO_TIMEOUT)
        text_append(out, ": it kept waiting for a reply from %s",
                    sim_host_name(report->sim, stall->node));
    text_append(out, ".");
}

static void find_bounces(ClientReport *report, const ReportedClient *client)
{
    const Bounces *bounces = &client->recovery.bounces;
    if (bounces->count == 0) return;
    Text *out = add(report, client, NO_ASKING, bounces->count, bounces->count,
                    cause_at(report, client, bounces->node, bounces->time));
    text_append(out, "sent no ASKING after ASK, and was redirected back to %s ",
                sim_host_name(report->sim, bounces->node));
    report_append_count(out, bounces->count, "time");
    text_append(out, ".");
}

/* --- all clients --- */

static int compare(const void *first, const void *second)
{
    const ClientFinding *a = first, *b = second;
    if (a->type->topic == b->type->topic && a->is_certain != b->is_certain)
        return a->is_certain ? -1 : 1;
    if (a->type != b->type) return a->type < b->type ? -1 : 1;
    if (a->count != b->count) return a->count > b->count ? -1 : 1;
    return strcmp(text_chars(&a->text), text_chars(&b->text));
}

void report_list_findings(ClientReport *report)
{
    const ChaosOutcome *chaos = report->outcome.chaos;
    bool has_requests = false;
    for (uint32_t i = 0; i < report->clients.count; i++) {
        const ReportedClient *client = &report->clients.items[i];
        bool uses_keys = client->recovery.uses_keys || client->failed > 0;
        has_requests = has_requests || uses_keys;
        for (Kind kind = EMPTIED; kind <= UNCONFIRMED; kind++) find_losses(report, client, kind);
        find_duplicates(report, client);
        /* If the cluster itself has failed, no client could have recovered, so none is blamed. */
        if (chaos && chaos->failure.size > 0) continue;
        /* Retries and recovery can be judged only for a client that has sent requests with keys. */
        if (!uses_keys) continue;
        uint32_t before = report->findings.count;
        find_abandoned(report, client, NO_RETRY, &client->recovery.not_retried);
        find_abandoned(report, client, GAVE_UP, &client->recovery.given_up);
        if (report->findings.count == before) find_early_exit(report, client);
        find_stall(report, client);
        find_bounces(report, client);
    }
    if (!has_requests)
        text_append(add(report, NULL, NO_REQUESTS, 1, 1, NULL),
                    "No client has used a key, so nothing was tested.");
    if (report->findings.count > 1)
        qsort(report->findings.items, report->findings.count, sizeof(ClientFinding), compare);
}

uint32_t report_list_kinds(const char *kinds[FINDING_KINDS_MAX])
{
    uint32_t count = 0;
    for (Kind kind = 0; kind < KIND_COUNT; kind++)
        if (count == 0 || strcmp(kinds[count - 1], TYPES[kind].id) != 0)
            kinds[count++] = TYPES[kind].id;
    return count;
}

const ClientFinding *report_no_requests(const ClientReport *report)
{
    for (uint32_t i = 0; i < report->findings.count; i++)
        if (report->findings.items[i].type == &TYPES[NO_REQUESTS])
            return &report->findings.items[i];
    return NULL;
}

bool report_has_advice(const ClientReport *report, const ReportedClient *client)
{
    for (uint32_t i = 0; i < report->findings.count; i++) {
        const ClientFinding *finding = &report->findings.items[i];
        if (finding->type->advice && (!client || finding->client == client)) return true;
    }
    return false;
}
