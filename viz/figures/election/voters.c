/* voters.c -- see voters.h. */
#include "viz/figures/election/voters.h"

#include "sim/trace/record.h"
#include "sim/trace/report_change.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define REPORTS_EXAMINED 20000u

#define SET_TEXT(field, ...) snprintf(field, sizeof(field), __VA_ARGS__)

static const char *name_of(const FigureInput *input, HostId host)
{
    const TraceState *state = &input->model->state;
    return host < state->hosts.count ? state->hosts.items[host].name : "?";
}

static Voter *voter_of(const Voters *meter, HostId host)
{
    for (uint32_t i = 0; i < meter->boxes.count; i++) {
        if (meter->boxes.items[i].host == host) return &meter->boxes.items[i];
    }
    return NULL;
}

/* Whether, at record `seq`, `host` is stopped or its messages to `listener` are cut. */
static bool is_silent(const FigureInput *input, HostId host, HostId listener, uint64_t seq)
{
    const FaultList *faults = &input->index->facts->faults;
    for (uint32_t i = array_until(&faults->all, seq); i-- > 0;) {
        const Fault *fault = &faults->all.items[i];
        if (!fault_is_active(fault, seq)) continue;
        if (fault->host == host && failover_is_stop(fault)) return true;
        if (listener < HOSTS_MAX && fault->rule && rule_cuts_path(fault->rule, host, listener))
            return true;
    }
    return false;
}

/* Adds to `meter` the primaries that had slots at record `seq`, which it finds by undoing the failovers since then. */
static void add_voters(Voters *meter, const FigureInput *input, HostId listener, uint64_t seq)
{
    const Model *model = input->model;
    for (uint32_t i = 0; i < model->shards.count; i++) {
        const Shard *shard = &model->shards.items[i];
        if (shard->slots == 0 || shard->owner == HOST_NONE) continue;
        bool is_member =
            listener >= model->hosts.count ||
            model->hosts.items[shard->owner].cluster == model->hosts.items[listener].cluster;
        if (is_member && !voter_of(meter, shard->owner))
            array_push(NULL, &meter->boxes, ((Voter){.host = shard->owner, .order = i}));
    }
    const Failovers *failovers = &input->index->facts->failovers;
    for (uint32_t i = array_until(&failovers->promotions, model->state.seq); i-- > 0;) {
        const Promotion *promotion = &failovers->promotions.items[i];
        if (promotion->seq <= seq) break;
        Voter *voter = voter_of(meter, promotion->host);
        if (voter && promotion->replaced != HOST_NONE) voter->host = promotion->replaced;
    }
    for (uint32_t i = 0; i < meter->boxes.count; i++) {
        Voter *voter = &meter->boxes.items[i];
        voter->state = is_silent(input, voter->host, listener, seq) ? VOTER_SILENT : VOTER_PENDING;
    }
    meter->size = meter->boxes.count;
}

static void count_voter(Voters *meter, HostId host, uint64_t order)
{
    Voter *voter = voter_of(meter, host);
    if (!voter || voter->state == VOTER_COUNTED) return;
    *voter = (Voter){host, VOTER_COUNTED, order};
    meter->counted++;
}

static int by_place(const void *left, const void *right)
{
    const Voter *a = left, *b = right;
    if (a->state != b->state) return a->state < b->state ? -1 : 1;
    if (a->order != b->order) return a->order < b->order ? -1 : 1;
    return (a->host > b->host) - (a->host < b->host);
}

static void sort_voters(Voters *meter)
{
    if (meter->boxes.count > 1)
        qsort(meter->boxes.items, meter->boxes.count, sizeof(Voter), by_place);
}

/* --- failure reports --- */

/* Counts a host's failure report. Redis 7.0 also counts that of a primary without slots, which is added as a voter. */
static void count_report(Voters *meter, HostId host, uint64_t order)
{
    if (!voter_of(meter, host)) array_push(NULL, &meter->boxes, ((Voter){host, VOTER_PENDING, 0}));
    count_voter(meter, host, order);
}

static bool can_reach_quorum(const Voters *meter, HostId subject)
{
    uint32_t left = 0;
    for (uint32_t i = 0; i < meter->boxes.count; i++)
        left +=
            meter->boxes.items[i].state != VOTER_SILENT && meter->boxes.items[i].host != subject;
    return left >= voters_quorum(meter);
}

static uint64_t last_start(const FigureInput *input, HostId host, uint64_t until)
{
    Records starts = records_between(&input->index->records, TRACE_PROCESS_STARTED, 0, until);
    return records_last_of(starts, host).seq;
}

/* Counts the failure reports about the failed node that `record` adds. The caller goes from new records to old ones,
 * and only each reporter's newest change counts; `seen` is the set of reporters already dealt with. */
static void count_change(Voters *meter, const Model *model, const Failover *failover,
                         const TraceRecord *record, uint64_t *seen)
{
    ReportChange change;
    if (!report_change_read(record, model->state.nodes.count, &change)) return;
    for (Report report = REPORT_START; report_change_next(&change, &report);) {
        HostId reporter = figure_host_of(model, report.reporter);
        if (reporter == HOST_NONE || bitset_has(seen, reporter) ||
            figure_host_of(model, report.peer) != failover->subject)
            continue;
        bitset_add(seen, reporter);
        if (change.added) count_report(meter, reporter, record->seq);
    }
}

/* Counts the failure reports that the first node to set FAIL held at that moment; it may have gained or lost some
 * since. Reports do not survive a restart, so the search goes back only to that node's last start. */
static void count_deciding_reports(Voters *meter, const FigureInput *input,
                                   const Failover *failover)
{
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    const RecordLists *lists = &input->index->records;
    uint64_t start = last_start(input, failover->decider, failover->failed.seq);
    Records added = records_between(lists, TRACE_REPORT_ADDED, start, failover->failed.seq);
    Records removed = records_between(lists, TRACE_REPORT_REMOVED, start, failover->failed.seq);
    count_voter(meter, failover->decider, 0);
    for (uint32_t i = 0; i < REPORTS_EXAMINED && meter->counted < failover->reports; i++) {
        TraceRecord record;
        bool is_removal = removed.count > 0 && added.count > 0 &&
                          removed.seqs[removed.count - 1] > added.seqs[added.count - 1];
        if (!records_take_last(is_removal ? &removed : &added, &record)) break;
        if (record.host == failover->decider)
            count_change(meter, input->model, failover, &record, seen);
    }
    if (meter->counted < failover->reports) count_report(meter, failover->decider, 0);
}

static void count_present_reports(Voters *meter, const FigureInput *input, const Failover *failover)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    failover_reporters(input->model, failover->observer, failover->subject, hosts);
    for (uint32_t i = 0; i < meter->boxes.count; i++) {
        HostId host = meter->boxes.items[i].host;
        if (bitset_has(hosts, host))
            count_voter(meter, host, host == failover->observer ? 0 : i + 1);
    }
}

Voters voters_of_suspicions(const FigureInput *input, const Failover *failover)
{
    Voters meter = {.name = "suspects",
                    .counter = failover->observer,
                    .subject = failover->subject,
                    .counts_reports = true};
    const char *subject = name_of(input, failover->subject);
    const char *observer = name_of(input, failover->observer);
    SET_TEXT(meter.question, "Who suspects %s?", subject);
    if (!failover->begin.seq && (failover->asked.seq || failover->promoted.seq)) {
        SET_TEXT(meter.question, "Why is %s replaced?", subject);
        meter.placeholder = "manual failover";
        meter.outcome = "is replaced in a manual failover, which needs no failure reports";
        SET_TEXT(meter.answer, "It needs no failure reports.");
        return meter;
    }
    bool is_decided = failover->failed.seq && failover->observer == failover->decider;
    add_voters(&meter, input, failover->observer,
               is_decided ? failover->failed.seq : input->model->state.seq);
    if (meter.size == 0)
        array_push(NULL, &meter.boxes, ((Voter){failover->subject, VOTER_SILENT, 0}));
    if (is_decided) count_deciding_reports(&meter, input, failover);
    else count_present_reports(&meter, input, failover);
    sort_voters(&meter);

    uint32_t size = meter.size;
    meter.is_decided = is_decided;
    meter.explains = failover->observer == HOST_NONE || (!is_decided && failover->recovered.seq);
    if (failover->observer == HOST_NONE) SET_TEXT(meter.answer, "No other primary is running.");
    else if (is_decided && (meter.boxes.count > size || meter.counted != failover->reports))
        SET_TEXT(meter.answer, "%s marked it FAIL with %u report%s.", observer, failover->reports,
                 failover->reports == 1 ? "" : "s");
    else if (is_decided)
        SET_TEXT(meter.answer, "%s counts %u of %u, so %s %s FAIL.", observer, meter.counted, size,
                 subject,
                 input->model->hosts.items[failover->subject].worst_flag == FLAG_FAIL ? "is"
                                                                                      : "was");
    else if (failover->recovered.seq) SET_TEXT(meter.answer, "%s answers again.", subject);
    else if (!can_reach_quorum(&meter, failover->subject) && !input->is_question) {
        SET_TEXT(meter.answer, "%s counts %u of %u. No quorum is left.", observer, meter.counted,
                 size);
        meter.outcome = "and too few are left for a quorum";
    } else
        SET_TEXT(meter.answer, "%s counts %u of %u. A quorum is %u.", observer, meter.counted, size,
                 voters_quorum(&meter));
    return meter;
}

/* --- votes --- */

static HostId voted_for(const FigureInput *input, const TraceRecord *refusal)
{
    Records votes = records_between(&input->index->records, TRACE_VOTE_GRANTED, 0, refusal->seq);
    TraceRecord last = records_last_of(votes, refusal->host);
    return last.seq > 0 ? figure_host_of(input->model, last.u.VOTE_GRANTED.candidate) : HOST_NONE;
}

static void explain_refusal(Voters *meter, const FigureInput *input, const Failover *failover,
                            const TraceRecord *record)
{
    static const char *const reasons[VOTE_COUNT] = {
        [VOTE_EPOCH_TOO_OLD] = "it knows a higher epoch",
        [VOTE_IS_PRIMARY] = "a primary is asking",
        [VOTE_PRIMARY_UNKNOWN] = "the primary is unknown",
        [VOTE_TOO_SOON] = "it voted too recently",
        [VOTE_SLOT_EPOCH] = "a slot has a newer owner",
        [VOTE_JUST_STARTED] = "it has just started"};
    const char *voter = name_of(input, record->host);
    VoteVerdict reason = record->u.VOTE_REFUSED.reason;
    if (reason == VOTE_ALREADY_CAST)
        SET_TEXT(meter->answer, "%s refuses: it has voted for %s.", voter,
                 name_of(input, voted_for(input, record)));
    else if (reason == VOTE_PRIMARY_UP)
        SET_TEXT(meter->answer, "%s refuses: %s is not FAIL there.", voter,
                 name_of(input, failover->subject));
    else if (reason < VOTE_COUNT && reasons[reason])
        SET_TEXT(meter->answer, "%s refuses: %s.", voter, reasons[reason]);
    meter->is_split = reason == VOTE_ALREADY_CAST;
    meter->explains = reason == VOTE_ALREADY_CAST || reason == VOTE_PRIMARY_UP ||
                      (reason < VOTE_COUNT && reasons[reason]);
    meter->is_harm = true;
}

/* Returns the last record up to which votes count: the start of the candidate's next election, or now. Votes may arrive
 * after the election has been won. */
static uint64_t end_of_votes(const FigureInput *input, const Failover *failover)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_ELECTION_STARTED, failover->asked.seq);
    while (records_take_first(&records, &record)) {
        if (record.host == failover->candidate) return record.seq;
    }
    return input->model->state.seq;
}

/* Fills in meter->granted, and returns the number of its voters. */
static uint32_t find_granted(Voters *meter, const FigureInput *input, const Failover *failover,
                             uint64_t until)
{
    TraceRecord record;
    Records records =
        records_between(&input->index->records, TRACE_VOTE_GRANTED, failover->asked.seq, until);
    while (records_take_first(&records, &record)) {
        if (record.u.VOTE_GRANTED.epoch == failover->epoch &&
            figure_host_of(input->model, record.u.VOTE_GRANTED.candidate) == failover->candidate)
            bitset_add(meter->granted, record.host);
    }
    return bitset_count(meter->granted, BITSET_WORDS_HOSTS);
}

static void count_votes(Voters *meter, const FigureInput *input, const Failover *failover)
{
    const Model *model = input->model;
    const RecordLists *lists = &input->index->records;
    uint64_t until = end_of_votes(input, failover);
    TraceRecord record;
    Records records = records_between(lists, TRACE_VOTE_COUNTED, failover->asked.seq, until);
    while (records_take_first(&records, &record)) {
        if (record.host == failover->candidate)
            count_voter(meter, figure_host_of(model, record.u.VOTE_COUNTED.voter), record.seq);
    }
    uint32_t granted = find_granted(meter, input, failover, until);
    bool has_quorum = meter->counted >= voters_quorum(meter);
    if (has_quorum)
        SET_TEXT(meter->answer, "%u of %u is a quorum, so %s wins.", meter->counted,
                 meter->boxes.count, name_of(input, failover->candidate));
    else if (model->hosts.items[failover->candidate].deadline == DEADLINE_VOTES ||
             model->time ==
                 failover->asked.time /* just asked: the deadline for votes is not recorded yet */)
        SET_TEXT(meter->answer, "Received: %u of %u. A quorum is %u.", meter->counted,
                 meter->boxes.count, voters_quorum(meter));
    else if (granted > meter->counted)
        SET_TEXT(meter->answer, "Votes sent: %u. Received in time: %u.", granted, meter->counted);
    else {
        SET_TEXT(meter->answer, "%u of %u: the election has failed.", meter->counted,
                 meter->boxes.count);
        meter->outcome = "so the election has failed";
    }

    TraceRecord refusal = {0}; /* the last one */
    records = records_between(lists, TRACE_VOTE_REFUSED, failover->asked.seq, until);
    while (records_take_first(&records, &record)) {
        Voter *voter = voter_of(meter, record.host);
        if (!voter || voter->state == VOTER_COUNTED ||
            record.u.VOTE_REFUSED.epoch != failover->epoch ||
            record.u.VOTE_REFUSED.reason == VOTE_NOT_A_VOTER ||
            figure_host_of(model, record.u.VOTE_REFUSED.candidate) != failover->candidate)
            continue;
        voter->state = VOTER_REFUSED;
        refusal = record;
    }
    if (refusal.seq && !has_quorum) explain_refusal(meter, input, failover, &refusal);
}

/* Sets meter->answer, the text below the voters, to the reason why the candidate has not asked for votes yet. */
static void explain_delay(Voters *meter, const FigureInput *input, const Failover *failover)
{
    const char *name = name_of(input, failover->candidate);
    TraceRecord record = {0};
    Records records = figure_records(input, TRACE_ELECTION_REFUSED, failover->begin.seq);
    ElectRefusal reason = ELECT_NONE;
    while (reason == ELECT_NONE && records_take_last(&records, &record)) {
        if (record.host == failover->candidate) reason = record.u.ELECTION_REFUSED.reason;
    }
    meter->explains = true;
    meter->is_harm = reason == ELECT_DATA_AGE || reason == ELECT_NO_FAILOVER;
    if (reason == ELECT_DATA_AGE)
        SET_TEXT(meter->answer, "%s won't ask: its data is too old.", name);
    else if (meter->is_harm) SET_TEXT(meter->answer, "Failover is disabled on %s.", name);
    else if (failover_flag(input->model, failover->candidate, failover->subject) != FLAG_FAIL)
        SET_TEXT(meter->answer, "%s has not heard of the FAIL.", name);
    else SET_TEXT(meter->answer, "%s waits before it asks.", name);
}

Voters voters_of_votes(const FigureInput *input, const Failover *failover)
{
    Voters meter = {.name = "votes",
                    .counter = failover->candidate,
                    .subject = failover->subject,
                    .counts_votes = true};
    const char *candidate = name_of(input, failover->candidate);
    if (failover->candidate == HOST_NONE) {
        SET_TEXT(meter.question, "Who can replace %s?", name_of(input, failover->subject));
        SET_TEXT(meter.answer, "It has no running replica.");
        meter.placeholder = "no replica";
        meter.outcome = "has no running replica that could replace it";
        meter.is_harm = true;
        return meter;
    }
    if (failover->asked.seq && !figure_lists(input, "hide", "epochs"))
        meter.epoch = failover->epoch;
    if (meter.epoch > 0)
        SET_TEXT(meter.question, "Who votes for %s in epoch %" PRIu64 "?", candidate, meter.epoch);
    else SET_TEXT(meter.question, "Who votes for %s?", candidate);
    if (failover->promoted.seq && !failover->asked.seq) {
        meter.placeholder = "no election";
        meter.explains = true;
        SET_TEXT(meter.answer, "%s has taken over without votes.", candidate);
        return meter;
    }
    add_voters(&meter, input, failover->candidate,
               failover->promoted.seq ? failover->promoted.seq - 1 : input->model->state.seq);
    if (failover->asked.seq) count_votes(&meter, input, failover);
    else explain_delay(&meter, input, failover);
    sort_voters(&meter);
    return meter;
}

/* --- reach --- */

Voters voters_of_reach(const FigureInput *input, HostId observer)
{
    const TraceState *state = &input->model->state;
    Voters meter = {.name = "reaches", .counter = observer};
    const char *name = name_of(input, observer);
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, observer, (NodeId)node);
        HostId host = figure_host_of(input->model, (NodeId)node);
        if (!(belief->flags & FLAG_PRIMARY) || belief->slots == SLOTS_EMPTY || host == HOST_NONE)
            continue;
        array_push(NULL, &meter.boxes, ((Voter){host, VOTER_SILENT, node}));
        if (!(belief->flags & (FLAG_PFAIL | FLAG_FAIL)))
            count_voter(&meter, host, host == observer ? 0 : node + 1);
    }
    sort_voters(&meter);
    meter.size = meter.boxes.count;
    SET_TEXT(meter.question, "Which primaries can %s reach?", name);
    meter.is_harm = meter.counted < voters_quorum(&meter);
    if (meter.boxes.count == 0) meter.placeholder = "no primary with slots";
    else
        SET_TEXT(meter.answer, "%s counts %u of %u: %s quorum.", name, meter.counted,
                 meter.boxes.count, meter.is_harm ? "no" : "a");
    return meter;
}

void voters_deinit(Voters *meter)
{
    array_deinit(NULL, &meter->boxes);
}
