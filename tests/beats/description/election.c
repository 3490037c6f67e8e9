/* election.c -- the sentences that describe the election figure, with their predicates; see sentence.h. */
#include "tests/beats/description/relations.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define ROUNDING 0.051 /* of a time that is stated in tenths of a second */

static double seconds(SimTime time)
{
    return (double)time / SIM_SEC;
}

static bool find_last(const Sentence *sentence, int type, HostId host, HostId peer, double number,
                      TraceRecord *record)
{
    record->seq = 0;
    return relations_find_earlier(sentence, (RecordSummary){type, host, peer, number}, record);
}

static bool is_voter(const Sentence *sentence, HostId believer, HostId host)
{
    Belief belief = relations_belief(sentence, believer, host);
    return belief.flags & FLAG_PRIMARY && belief.slots != SLOTS_EMPTY;
}

/* --- nodes and their messages --- */

typedef enum Claim {
    PINGS,
    REPORTS,
    SENDS_FAIL,
    ASKS,
    IS_REFUSED,
    HAS_SUSPECTED,
    REACHES,
    HAS_TIMER,
    ACCEPTS,
    HAS_DELAY,
    HAS_WAITED,
    MAY_VOTE,
    IS_VOTER,
    HAS_STORED
} Claim;

static bool awaits_reply(const Sentence *sentence, HostId host, HostId peer)
{
    Belief belief = relations_belief(sentence, host, peer);
    return belief.ping_ms > 0 || belief.flags & (FLAG_PFAIL | FLAG_FAIL) ||
           sentence->state->hosts.items[peer].status != PROCESS_RUNNING ||
           !state_reachable_both_ways(sentence->state, host, peer);
}

static bool has_timer(const Sentence *sentence, HostId host)
{
    if (sentence->choices[2] == 0) return sentence->state->hosts.items[host].auth_ms > 0;
    for (uint32_t peer = 0; peer < sentence->state->hosts.count; peer++) {
        if (relations_belief(sentence, host, (HostId)peer).known &&
            awaits_reply(sentence, host, (HostId)peer))
            return true;
    }
    return false;
}

/* A wait lasts until now, until the next election is scheduled, or for no or two node timeouts after a vote. */
static bool has_waited(const Sentence *sentence, HostId host)
{
    TraceRecord begin, retry;
    bool is_vote = sentence->choices[0] == 0;
    if (!find_last(sentence, is_vote ? TRACE_VOTE_GRANTED : TRACE_ELECTION_STARTED, host, HOST_NONE,
                   sentence->numbers[0], &begin))
        return false;
    double wait = seconds(sentence->checker->model->time - begin.time);
    if (is_vote) wait = fmin(wait, sentence->state->hosts.items[host].node_timeout_ms / 500.0);
    else if (find_last(sentence, TRACE_ELECTION_DELAYED, host, HOST_NONE, ANY_NUMBER, &retry) &&
             retry.seq > begin.seq)
        wait = seconds(retry.time - begin.time);
    return fabs(wait - sentence->numbers[1]) < ROUNDING ||
           (is_vote && sentence->numbers[1] < ROUNDING);
}

static bool has_stored(const Sentence *sentence, HostId host)
{
    for (TraceRecord record = {0}; relations_find_earlier(
             sentence, (RecordSummary){TRACE_KEY_CHANGED, host, HOST_NONE, ANY_NUMBER}, &record);) {
        if (trace_text_equal(record.u.KEY_CHANGED.key, trace_text(sentence->texts[0])) &&
            strcmp(figure_text(record.u.KEY_CHANGED.value).chars, sentence->texts[1]) == 0)
            return true;
    }
    return false;
}

static bool pair_holds(const Sentence *sentence, HostId a, HostId b)
{
    TraceRecord record;
    double number = sentence->numbers[0] > 0 ? sentence->numbers[0] : ANY_NUMBER;
    switch ((Claim)sentence->argument) {
    case PINGS:
        return state_runs_node(&sentence->state->hosts.items[a]) && awaits_reply(sentence, a, b);
    case REPORTS:
        return relations_have_record(sentence, TRACE_FAILED, b, HOST_NONE) &&
               (relations_have_record(sentence, TRACE_SUSPECTED, a, HOST_NONE) ||
                relations_have_record(sentence, TRACE_FAIL_HEARD, a, HOST_NONE));
    case SENDS_FAIL: return find_last(sentence, TRACE_MSG_SENT, a, b, MSG_FAIL, &record);
    case ASKS:
        return find_last(sentence, TRACE_ELECTION_STARTED, a, HOST_NONE, number, &record) && a != b;
    case IS_REFUSED: return relations_have_record(sentence, TRACE_VOTE_REFUSED, b, a);
    case HAS_SUSPECTED:
        return relations_have_record(sentence, TRACE_SUSPECTED, a, b) ||
               relations_have_record(sentence, TRACE_FAIL_HEARD, a, HOST_NONE);
    case REACHES:
        return is_voter(sentence, a, b) &&
               !(relations_belief(sentence, a, b).flags & (FLAG_PFAIL | FLAG_FAIL));
    case HAS_TIMER: return has_timer(sentence, a);
    case ACCEPTS:
        return is_voter(sentence, a, a) && sentence->state->hosts.items[a].state == STATE_OK;
    case HAS_DELAY:
        return find_last(sentence, TRACE_ELECTION_DELAYED, a, HOST_NONE, ANY_NUMBER, &record) &&
               fabs(seconds(record.u.ELECTION_DELAYED.delay) - number) < ROUNDING / 10;
    case HAS_WAITED: return has_waited(sentence, a);
    case MAY_VOTE:
        return find_last(sentence, TRACE_VOTE_GRANTED, a, HOST_NONE, ANY_NUMBER, &record) &&
               record.time < sentence->checker->model->time;
    case IS_VOTER:
        return is_voter(sentence, a, a) || sentence->state->hosts.items[a].status == PROCESS_DEAD;
    case HAS_STORED: return has_stored(sentence, a);
    }
    return false;
}

static bool holds(const Sentence *sentence)
{
    return relations_each_pair(sentence, pair_holds);
}

/* --- counts --- */

/* Whether some node has counted this many primaries with slots. */
static bool is_cluster_size(const Sentence *sentence, double size)
{
    return find_last(sentence, TRACE_SELF_STATE, HOST_NONE, HOST_NONE, size, &(TraceRecord){0});
}

/* Checks the numbers "# of #" against `count`, and the conclusion at the end of the sentence. */
static bool count_agrees(const Sentence *sentence, uint32_t count)
{
    Sentence end = {.state = sentence->state};
    uint32_t quorum = (uint32_t)sentence->numbers[1] / 2 + 1;
    if (count != (uint32_t)sentence->numbers[0] || !is_cluster_size(sentence, sentence->numbers[1]))
        return false;
    if (sentence_match(&end, "but a quorum is #", sentence->texts[0]) ||
        sentence_match(&end, "and a quorum is #", sentence->texts[0]))
        return (uint32_t)end.numbers[0] == quorum;
    return (count >= quorum) == (strcmp(sentence->texts[0], "which is a quorum") == 0);
}

static bool counts_reports(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    HostId host = sentence->hosts[0].items[0], peer = sentence->hosts[1].items[0];
    uint32_t count = is_voter(sentence, host, host) &&
                     relations_belief(sentence, host, peer).flags & (FLAG_PFAIL | FLAG_FAIL);
    for (Report report = REPORT_START; reports_next(&state->hosts.items[host].reports, &report);) {
        HostId reporter = state_host_of(state, report.reporter);
        count += state_host_of(state, report.peer) == peer && is_voter(sentence, host, reporter);
    }
    return count_agrees(sentence, count);
}

static bool has_counted_reports(const Sentence *sentence)
{
    TraceRecord record;
    return find_last(sentence, TRACE_FAILED, sentence->hosts[0].items[0],
                     sentence->hosts[1].items[0], sentence->numbers[0], &record) &&
           count_agrees(sentence, record.u.FAILED.reports);
}

/* The argument is the type of record that counts: the votes that the candidate has received, or those that were
 * sent. */
static bool has_votes(const Sentence *sentence, HostId candidate, HostId unused)
{
    TraceRecord election, vote = {0};
    (void)unused;
    bool is_sent = sentence->argument == TRACE_VOTE_GRANTED;
    RecordSummary query = {sentence->argument, is_sent ? HOST_NONE : candidate,
                           is_sent ? candidate : HOST_NONE, ANY_NUMBER};
    uint32_t count = 0;
    if (find_last(sentence, TRACE_ELECTION_STARTED, candidate, HOST_NONE,
                  sentence->numbers[2] > 0 ? sentence->numbers[2] : ANY_NUMBER, &election)) {
        while (relations_find_earlier(sentence, query, &vote) && vote.seq > election.seq) count++;
    }
    return count_agrees(sentence, count);
}

static bool have_votes(const Sentence *sentence)
{
    return relations_each_pair(sentence, has_votes);
}

static bool counts_reached(const Sentence *sentence)
{
    HostId host = sentence->hosts[0].items[0];
    uint32_t count = 0;
    for (uint32_t node = 0; node < sentence->state->nodes.count; node++) {
        const Belief *belief = state_belief(sentence->state, host, (NodeId)node);
        count += (belief->flags & (FLAG_PRIMARY | FLAG_PFAIL | FLAG_FAIL)) == FLAG_PRIMARY &&
                 belief->slots != SLOTS_EMPTY;
    }
    return count_agrees(sentence, count);
}

static bool is_quorum(const Sentence *sentence)
{
    return (uint32_t)sentence->numbers[0] == (uint32_t)sentence->numbers[1] / 2 + 1;
}

static bool quorums_overlap(const Sentence *sentence)
{
    return is_quorum(sentence) && is_cluster_size(sentence, sentence->numbers[1]);
}

static bool is_in_frame(const Sentence *sentence, HostId host, const char *name)
{
    const DiagramObject *frame = diagram_find(sentence->still, OBJECT_SHAPE, HOST_NONE, name);
    const DiagramObject *node = diagram_find(sentence->still, OBJECT_NODE, host, NULL);
    return frame && node && rect_contains(frame->bounds, rect_center(node->bounds));
}

/* Each frame must hold a quorum of the drawn voters, and the voter must stand in the stated frames only. */
static bool is_in_quorums(const Sentence *sentence, HostId voter, HostId none)
{
    static const char *const frames[] = {"solid frame", "dashed frame"};
    for (uint32_t i = 0; i < ARRAY_LENGTH(frames); i++) {
        uint32_t drawn = 0, framed = 0;
        /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
        for (HostId host = 0; host < sentence->state->hosts.count; host++) {
            drawn += diagram_find(sentence->still, OBJECT_NODE, host, NULL) != NULL;
            framed += is_in_frame(sentence, host, frames[i]);
        }
        bool is_stated = sentence->choices[1] == i || sentence->choices[1] == ARRAY_LENGTH(frames);
        if (framed != drawn / 2 + 1 || is_in_frame(sentence, voter, frames[i]) != is_stated)
            return false;
    }
    return pair_holds(sentence, voter, none);
}

static bool are_in_quorums(const Sentence *sentence)
{
    return relations_each_pair(sentence, is_in_quorums);
}

static bool counts_copies(const Sentence *sentence)
{
    uint32_t count = 0;
    Records changes = sentence_records(sentence, TRACE_KEY_CHANGED);
    for (TraceRecord record; records_take_last(&changes, &record);) {
        const TraceKEY_CHANGED *change = &record.u.KEY_CHANGED;
        if (!trace_text_equal(change->key, trace_text(sentence->texts[0])) ||
            !trace_text_equal(change->value, trace_text(sentence->texts[1])))
            continue;
        count += change->change == KEY_STORED || change->change == KEY_REPLICATED;
        if (change->change == KEY_STORED) break;
    }
    return count == (uint32_t)sentence->numbers[0];
}

static bool has_elected(const Sentence *sentence)
{
    return find_last(sentence, TRACE_VOTE_GRANTED, sentence->hosts[1].items[0],
                     sentence->hosts[0].items[0], sentence->numbers[0], &(TraceRecord){0}) &&
           (uint64_t)sentence->numbers[1] == (uint64_t)sentence->numbers[0] + 1;
}

/* --- explanations --- */

static bool has_refused(const Sentence *sentence)
{
    return find_last(sentence, TRACE_VOTE_REFUSED, sentence->hosts[0].items[0], HOST_NONE,
                     sentence->argument, &(TraceRecord){0});
}

/* Whether a running node replicates the host or, with the argument 1, is another voter. */
static bool has_no_partner(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    uint32_t count = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!state_runs_node(&state->hosts.items[i])) continue;
        if (sentence->argument == 1) count += is_voter(sentence, (HostId)i, (HostId)i);
        else
            count += state_host_of(state, state_own_entry(state, (HostId)i)->primary) ==
                     sentence->hosts[0].items[0];
    }
    return count <= (uint32_t)sentence->argument;
}

/* The replica flags its primary as in `argument`: FLAG_FAIL, or 0. */
static bool knows_of_failure(const Sentence *sentence)
{
    HostId host = sentence->hosts[0].items[0];
    NodeId primary = state_own_entry(sentence->state, host)->primary;
    return primary != NODE_NONE &&
           (state_belief(sentence->state, host, primary)->flags & FLAG_FAIL) == sentence->argument;
}

static bool some_node_has_record(const Sentence *sentence)
{
    return sentence_records(sentence, sentence->argument).count > 0;
}

static bool lacks_write(const Sentence *sentence)
{
    TraceRecord voter, candidate;
    if (!find_last(sentence, TRACE_KEY_CHANGED, sentence->hosts[0].items[0], HOST_NONE,
                   KEY_REPLICATED, &voter))
        return false;
    return !find_last(sentence, TRACE_KEY_CHANGED, sentence->hosts[1].items[0], HOST_NONE,
                      KEY_REPLICATED, &candidate) ||
           !trace_text_equal(voter.u.KEY_CHANGED.value, candidate.u.KEY_CHANGED.value);
}

/* --- the time bar --- */

/* Whether the time is that of a record of one of the types, which end with -1. A suspicion also dates its PING. */
static bool is_time_of(const Sentence *sentence, const int *types, double time)
{
    for (; *types >= 0; types++) {
        Records records = sentence_records(sentence, *types);
        for (TraceRecord record; records_take_last(&records, &record);) {
            if (fabs(seconds(record.time) - time) < ROUNDING) return true;
            if (*types == TRACE_SUSPECTED &&
                fabs(seconds(record.time - record.u.SUSPECTED.silence) - time) < ROUNDING)
                return true;
        }
    }
    return false;
}

/* Whether `elapsed` leads from a record of the type `cause` to one of the types `ends` or, if `may_last`, to now. */
static bool has_elapsed(const Sentence *sentence, RecordSummary cause, double elapsed,
                        const int *ends, bool may_last)
{
    for (TraceRecord record = {0}; relations_find_earlier(sentence, cause, &record);) {
        double end = seconds(record.time -
                             (cause.type == TRACE_SUSPECTED ? record.u.SUSPECTED.silence : 0)) +
                     elapsed;
        if ((may_last && fabs(end - seconds(sentence->checker->model->time)) < ROUNDING) ||
            is_time_of(sentence, ends, end))
            return true;
    }
    return false;
}

static const int causes[] = {TRACE_PROCESS_EXITED,   TRACE_PROCESS_FROZEN, TRACE_NET_RULE_ADDED,
                             TRACE_NET_RULE_ADDED,   TRACE_SUSPECTED,      TRACE_FIREWALL_ADDED,
                             TRACE_SERVER_CONDITION, TRACE_PROCESS_SLOWED};

static bool bar_is_true(const Sentence *sentence)
{
    static const int ends[] = {TRACE_ROLE_CHANGED, TRACE_CLEARED, TRACE_NET_RULE_REMOVED, -1};
    uint32_t choice = sentence->choices[1];
    for (uint32_t i = 0; i < ARRAY_LENGTH(causes); i++) {
        RecordSummary cause = {causes[i], i < 2 ? sentence->hosts[0].items[0] : HOST_NONE,
                               HOST_NONE, ANY_NUMBER};
        /* The last choice, "falls silent", stands for any fault of the network. */
        if ((i == choice || (choice >= 2 && i >= 2)) &&
            has_elapsed(sentence, cause, sentence->numbers[0], ends, true))
            return true;
    }
    return false;
}

static bool phase_is_true(const Sentence *sentence, const char *name, double from)
{
    static const struct {
        const char *prefix;
        int type;
    } phases[] = {{"Suspicion", TRACE_SUSPECTED},   {"Silence: one", TRACE_SUSPECTED},
                  {"One node", TRACE_SUSPECTED},    {"FAIL", TRACE_FAILED},
                  {"Vote", TRACE_ELECTION_STARTED}, {"Waiting", TRACE_ELECTION_EXPIRED},
                  {"Refuses", TRACE_SELF_STATE}};
    for (size_t i = 0; i < ARRAY_LENGTH(phases) * ARRAY_LENGTH(causes); i++) {
        const char *prefix = phases[i / ARRAY_LENGTH(causes)].prefix;
        RecordSummary cause = {causes[i % ARRAY_LENGTH(causes)], HOST_NONE, HOST_NONE, ANY_NUMBER};
        if (strncmp(name, prefix, strlen(prefix)) == 0 &&
            has_elapsed(sentence, cause, from, (int[]){phases[i / ARRAY_LENGTH(causes)].type, -1},
                        false))
            return true;
    }
    return false;
}

/* The first phase begins with the bar, and each other one with a record. */
static bool phases_are_true(const Sentence *sentence)
{
    const char *first = sentence->texts[0];
    for (const char *name = first; name; name = strchr(strchr(name + 1, '"') + 1, '"')) {
        double from = strtod(strchr(name + 1, '"') + strlen("\" from "), NULL);
        if (name == first ? from > 0 : !phase_is_true(sentence, name + 1, from)) return false;
    }
    return true;
}

/* The errors are among those of the client, which has had a request with the stated result. */
static bool requests_are_true(const Sentence *sentence)
{
    const RunIndex *index = sentence->checker->index;
    HostId client = sentence->hosts[0].items[0];
    double counts[2] = {0, 0};
    for (uint32_t i = 0; i < array_until(&index->clients, sentence->state->seq); i++) {
        const ClientEvent *event = &index->clients.items[i];
        if (event->client == client && event->operation.end != CLIENT_REDIRECT)
            counts[event->operation.end != CLIENT_OK]++;
    }
    TraceRecord weight = records_last_of(sentence_records(sentence, TRACE_WORKLOAD_WEIGHT), client);
    if (sentence->numbers[0] > counts[1] * (weight.seq > 0 ? weight.u.WORKLOAD_WEIGHT.weight : 1))
        return false;
    if (sentence->choices[1] == 2)
        return relations_have_record(sentence, TRACE_REQUESTS_WAITING, client, HOST_NONE);
    return sentence->choices[1] == 0 ? counts[0] > 0 : sentence->numbers[0] > 0;
}

const SentencePattern election_sentences[] = {
    {"The picture compares what @ sees with the true state of the other nodes.",
     sentence_is_of_kind, FIGURE_ELECTION},
    {"@ (is|are) cut off from @.", relations_hold_now, IS_CUT_OFF},
    {"@ (is|are) marked (PFAIL|FAIL).", relations_hold_now, IS_MARKED},
    {"@ (marks|mark) @ as (PFAIL|FAIL).", relations_hold_now, MARKS},
    {"@ (suspects|suspect) @.", relations_hold_now, SUSPECTS},
    {"@ (refuses|refuse) clients.", relations_hold_now, REFUSES_CLIENTS},
    {"@ (accepts|accept) writes.", holds, ACCEPTS},
    {"@ (has|have) (a running|an expired) timer for the (election delay|node timeout).", holds,
     HAS_TIMER},
    {"@ (sends|send) a PING to @, without a reply.", holds, PINGS},
    {"@ (sends|send) a failure report to @.", holds, REPORTS},
    {"@ (sends|send) FAIL to @.", holds, SENDS_FAIL},
    {"@ (asks|ask) @ for a vote.", holds, ASKS},
    {"@ (asks|ask) @ for a vote in epoch #.", holds, ASKS},
    {"@ (is|are) refused a vote by @.", holds, IS_REFUSED},
    {"@ (sends|send) a vote to @, which has not counted it.", relations_are_recorded,
     TRACE_VOTE_GRANTED},
    {"@ (has voted|have voted|voted earlier) for @.", relations_are_recorded, TRACE_VOTE_GRANTED},
    {"@ (has|have) suspected @.", holds, HAS_SUSPECTED},
    {"@ (has|have) asked for votes.", relations_are_recorded, TRACE_ELECTION_STARTED},
    {"@ (has|have) asked for votes in epoch #.", relations_are_recorded, TRACE_ELECTION_STARTED},
    {"@ has won the election.", relations_are_recorded, TRACE_ELECTION_WON},
    {"@ has won the election in epoch #.", relations_are_recorded, TRACE_ELECTION_WON},
    {"@ has an election delay of # s.", holds, HAS_DELAY},
    {"The delay of @ includes # s for having less data.", relations_are_recorded,
     TRACE_ELECTION_DELAYED},
    {"@ (voted|asked) in epoch #, followed by # s (without a vote for this shard|of waiting to ask "
     "again).",
     holds, HAS_WAITED},
    {"@ may vote again.", holds, MAY_VOTE},
    {"@ (is|are) in (the first quorum only|the second quorum only|both quorums).", are_in_quorums,
     IS_VOTER},
    {"@ (has|have) stored * = *(, but that copy is lost|).", holds, HAS_STORED},
    {"@ reaches @.", holds, REACHES},
    {"@ reaches # of # primaries, *.", counts_reached, 0},
    {"@ counts failure reports about @ from # of # primaries, *.", counts_reports, 0},
    {"@ has counted failure reports about @ from # of # primaries, *.", has_counted_reports, 0},
    {"@ has votes from # of # primaries, *.", have_votes, TRACE_VOTE_COUNTED},
    {"@ has votes from # of # primaries in epoch #, *.", have_votes, TRACE_VOTE_COUNTED},
    {"@ (has|have each) been given # of # votes, *.", have_votes, TRACE_VOTE_GRANTED},
    {"Any two quorums of # overlap, because there are only # voters.", quorums_overlap, 0},
    {"The first elected @ in epoch #, so @ votes again only from epoch #.", has_elected, 0},
    {"# of the shard's # nodes had stored * = *.", counts_copies, 0},
    {"In Raft, which is not simulated, # of the same # nodes must vote.", is_quorum, 0},
    {"In Raft, which is not simulated, @ refuses to vote for @, which lacks the last write.",
     lacks_write, 0},
    {"@ refuses: it has voted for @.", relations_are_recorded, TRACE_VOTE_GRANTED},
    {"@ refuses: @ is not FAIL there.", has_refused, VOTE_PRIMARY_UP},
    {"@ refuses: it knows a higher epoch.", has_refused, VOTE_EPOCH_TOO_OLD},
    {"@ refuses: a primary is asking.", has_refused, VOTE_IS_PRIMARY},
    {"@ refuses: the primary is unknown.", has_refused, VOTE_PRIMARY_UNKNOWN},
    {"@ refuses: it voted too recently.", has_refused, VOTE_TOO_SOON},
    {"@ refuses: a slot has a newer owner.", has_refused, VOTE_SLOT_EPOCH},
    {"@ refuses: it has just started.", has_refused, VOTE_JUST_STARTED},
    {"@ has no running replica that could replace it.", has_no_partner, 0},
    {"No other primary is running.", has_no_partner, 1},
    {"@ waits before it asks.", knows_of_failure, FLAG_FAIL},
    {"@ has not heard of the FAIL.", knows_of_failure, 0},
    {"@ won't ask: its data is too old.", relations_are_recorded, TRACE_ELECTION_REFUSED},
    {"Failover is disabled on @.", relations_are_recorded, TRACE_ELECTION_REFUSED},
    {"@ has taken over without votes.", relations_are_recorded, TRACE_ROLE_CHANGED},
    {"@ answers again.", some_node_has_record, TRACE_CLEARED},
    {"@ is replaced in a manual failover, which needs no failure reports.", some_node_has_record,
     TRACE_MANUAL_FAILOVER},
    {"A (bar for the outage|time bar) begins when @ (crashes|freezes|is cut off|loses a link|falls "
     "silent), and is # s "
     "long.",
     bar_is_true, 0},
    {"It shows *.", phases_are_true, 0},
    {"@ has had # (error|errors), and its latest requests (succeed|fail|wait).", requests_are_true,
     0},
    {0}};
