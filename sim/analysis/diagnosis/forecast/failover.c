/* failover.c -- This file predicts which primaries will be marked FAIL, and which replicas will replace them (survey.h;
 * protocol.md §5.1 to §5.5, §6.1 to §6.6). */
#include "sim/analysis/diagnosis/forecast/survey.h"

#include "sim/cluster/fast/cron_due.h"
#include "sim/cluster/election.h"
#include "sim/cluster/failure.h"
#include "sim/config/rule.h"

#include <stdlib.h>

#define TICK         (100 * SIM_MS)
#define VOTES_DUE_MS 300     /* votes still missing this long after the request count as refused */
#define REPORT_DELAY SIM_SEC /* the time for a failure report to spread with the next heartbeats */

static SimSpan until_ms(const Survey *survey, NodeId node, uint64_t clock_ms)
{
    return clock_since(clock_ms, input_clock(survey->input, survey->nodes[node].host, 0)) * SIM_MS;
}

static bool is_flagged(const Survey *survey, NodeId observer, NodeId node, uint16_t flags)
{
    return (survey_belief(survey, observer, node)->flags & flags) != 0;
}

/* Returns whether another node answers at the address of `node`, so that the observer stops pinging it (§4.2). */
static bool loses_address(const Survey *survey, NodeId observer, NodeId node)
{
    const Belief *belief = survey_belief(survey, observer, node);
    if (belief->flags & FLAG_NOADDR) return true;
    HostId from = survey->nodes[observer].host;
    HostId at = survey_route(survey, from, belief->addr, PORT_BUS);
    return at != HOST_NONE && state_runs_node(input_host(survey->input, at)) &&
           input_host(survey->input, at)->node != node &&
           survey_can_connect(survey, from, at, PORT_BUS);
}

bool survey_will_suspect(const Survey *survey, NodeId observer, NodeId node)
{
    if (observer == node || matrix_has(&survey->links, observer, node)) return false;
    if (!survey->nodes[observer].has_process) return !matrix_has(&survey->hears, observer, node);
    /* Only a pong on the observer's own link clears PFAIL or FAIL, but any packet from the node prevents a new flag. */
    if (is_flagged(survey, observer, node, FLAG_PFAIL | FLAG_FAIL)) return true;
    return survey_belief(survey, observer, node)->known &&
           !matrix_has(&survey->hears, observer, node) && !loses_address(survey, observer, node);
}

SimSpan survey_suspects_in(const Survey *survey, NodeId observer, NodeId node)
{
    if (!survey_will_suspect(survey, observer, node)) return SPAN_NEVER;
    if (!survey->nodes[observer].has_process) return survey_timeout(survey, observer);
    if (is_flagged(survey, observer, node, FLAG_PFAIL | FLAG_FAIL)) return 0;
    HostId host = survey->nodes[observer].host;
    PeerTimes times = input_peer_times(survey->input, host, node);
    const NodeConfig *config = &survey_details(survey, observer)->config;
    uint64_t timeout_ms = config->node_timeout_ms;
    uint64_t ping_ms = times.ping_ms;
    if (ping_ms == 0) {
        /* A crash closes the node's links at once, and a peer's attempt to reconnect starts the ping timeout. */
        bool is_closed =
            !survey->nodes[node].has_process && !survey_details(survey, node)->has_no_power;
        ping_ms = is_closed ? times.data_ms : times.pong_ms + cron_ping_interval_ms(config);
    }
    return until_ms(survey, observer, span_max(ping_ms, times.data_ms) + timeout_ms) + TICK;
}

SimSpan survey_clears_in(const Survey *survey, NodeId observer, NodeId node)
{
    PeerTimes times = input_peer_times(survey->input, survey->nodes[observer].host, node);
    uint64_t timeout_ms = survey_details(survey, observer)->config.node_timeout_ms;
    return until_ms(survey, observer, times.fail_ms + FAIL_UNDO_MULT * timeout_ms) +
           span_min(survey_timeout(survey, observer) / 4, REPORT_DELAY);
}

/* --- FAIL --- */

static int compare_spans(const void *a, const void *b)
{
    SimSpan left = *(const SimSpan *)a, right = *(const SimSpan *)b;
    return (left > right) - (left < right);
}

static bool may_report(const Survey *survey, NodeId node)
{
    const Member *member = &survey->nodes[node];
    if (!member->runs || !member->is_primary) return false;
    return member->slots != SLOTS_EMPTY ||
           !rule_on(&survey_details(survey, node)->rules, RULE_REPORTS_ONLY_SLOTTED);
}

/* Fills `reporters` with the primaries that will suspect the node. Returns the time to a quorum, or SPAN_NEVER. */
static SimSpan find_reporters(const Survey *survey, NodeId node, uint64_t *reporters)
{
    ARRAY_OF(SimSpan) times = {0};
    for (EACH_NODE(observer, &survey->members)) {
        if (!may_report(survey, observer) || !survey_will_suspect(survey, observer, node)) continue;
        bitset_add(reporters, observer);
        array_push(NULL, &times, survey_suspects_in(survey, observer, node));
    }
    SimSpan span = SPAN_NEVER;
    if (times.items && times.count >= survey->quorum) {
        qsort(times.items, times.count, sizeof(SimSpan), compare_spans);
        span = times.items[survey->quorum - 1];
    }
    array_deinit(NULL, &times);
    return span;
}

static bool counts_quorum(const Survey *survey, NodeId observer, const uint64_t *reporters)
{
    const uint64_t *heard = matrix_row(&survey->hears, observer);
    uint32_t count = bitset_has(reporters, observer);
    for (uint32_t i = 0; i < survey->hears.words; i++)
        count += (uint32_t)__builtin_popcountll(heard[i] & reporters[i]);
    return count >= survey->quorum;
}

/* Returns whether the observer will mark the node FAIL without failure reports from others. Valkey does so when it
 * reconnects to the node's address and finds another node ID there (§13.8). */
static bool finds_replaced(const Survey *survey, NodeId observer, NodeId node)
{
    return rule_on(&survey_details(survey, observer)->rules, RULE_NOADDR_FAILS) &&
           survey_belief(survey, observer, node)->known &&
           !is_flagged(survey, observer, node, FLAG_NOADDR) &&
           loses_address(survey, observer, node);
}

/* Predicts which nodes will mark `node` FAIL. A node that counts enough reports sends FAIL on all its links. */
static void predict_marks(Survey *survey, NodeId node)
{
    uint64_t reporters[BITSET_WORDS(NODES_MAX)] = {0}, *marks = matrix_row(&survey->marks, node);
    SimSpan suspected_in = find_reporters(survey, node, reporters);
    Member *member = &survey->nodes[node];
    uint32_t marked_now = 0;
    bool has_replaced = false;
    for (EACH_NODE(observer, &survey->members)) {
        if (!survey->nodes[observer].runs || observer == node) continue;
        if (is_flagged(survey, observer, node, FLAG_FAIL)) {
            bitset_add(marks, observer);
            marked_now += survey_is_on_main_side(survey, observer);
            continue;
        }
        bool is_replaced = finds_replaced(survey, observer, node);
        bool is_counted = suspected_in != SPAN_NEVER &&
                          survey_will_suspect(survey, observer, node) &&
                          counts_quorum(survey, observer, reporters);
        if (!is_replaced && !is_counted) continue;
        has_replaced |= is_replaced;
        bitset_add(marks, observer);
        const uint64_t *recipients = matrix_row(&survey->links, observer);
        for (uint32_t i = 0; i < survey->marks.words; i++) marks[i] |= recipients[i];
        if (is_counted)
            member->failed_in =
                suspected_in + span_min(survey_timeout(survey, observer) / 8, REPORT_DELAY);
    }
    if (has_replaced) member->failed_in = span_min(member->failed_in, TICK);
    bitset_remove(marks, node);
    if (marked_now > 0 && (member->failed_in == SPAN_NEVER || marked_now >= survey->quorum))
        member->failed_in = 0;
}

/* Counts the voters that have no link to the node, and so hear only its pings. Gossip can postpone those beyond the
 * node timeout (§3.9), and such a voter never clears the resulting PFAIL. The node is at risk if these voters are a
 * quorum for FAIL, or if one of them needs the node for its majority and would stop serving. */
bool survey_is_at_risk(const Survey *survey, NodeId node)
{
    uint32_t others = 0, unlinked = 0;
    if (!survey->nodes[node].will_serve || survey->nodes[node].is_lost) return false;
    for (EACH_NODE(owner, &survey->voters)) {
        NodeId voter = survey_future_owner(survey, owner, SLOTS_EMPTY);
        if (voter == node || !survey_is_on_main_side(survey, voter)) continue;
        others++;
        unlinked +=
            matrix_has(&survey->hears, voter, node) && !matrix_has(&survey->links, voter, node);
    }
    return unlinked >= survey->quorum || (unlinked > 0 && others < survey->quorum);
}

/* --- elections --- */

bool survey_is_stale(const Survey *survey, NodeId replica, SimSpan later)
{
    const Member *member = &survey->nodes[replica];
    const HostDetails *details = survey_details(survey, replica);
    NodeFacts link = details->replication;
    NodeMs then_ms = input_clock(survey->input, member->host, later);
    if (link.repl_link_up) {
        uint32_t timed_out_s = link.repl_last_io_s + details->config.repl_timeout_s + 1;
        if (survey_sync_problem(survey, replica, member->primary) == SYNC_WORKS) return false;
        /* After repl-timeout the replica closes its silent link, and the age of its data counts from then on. */
        if (then_ms / 1000 >= timed_out_s) link = (NodeFacts){.repl_down_since_s = timed_out_s};
    }
    return election_is_data_too_old(&details->config, &link, then_ms);
}

static uint32_t count_votes(const Survey *survey, NodeId replica, NodeId primary)
{
    uint32_t votes = 0;
    for (EACH_NODE(owner, &survey->voters)) {
        NodeId voter = survey->nodes[owner].successor;
        if (voter == NODE_NONE || owner == primary) voter = owner;
        /* A vote needs the links in both directions: the request and the vote each use their sender's outbound link. */
        votes += matrix_has(&survey->links, replica, voter) &&
                 matrix_has(&survey->links, voter, replica) &&
                 matrix_has(&survey->marks, primary, voter);
    }
    return votes;
}

/* Returns the time until the replica next asks for votes. */
static SimSpan asks_in(Survey *survey, NodeId replica, SimSpan failed_in)
{
    const HostState *state = survey_state(survey, replica);
    const HostDetails *details = survey_details(survey, replica);
    bool is_at_once = rule_on(&details->rules, RULE_BEST_AT_ONCE);
    SimSpan delay =
        is_at_once ? TICK : election_delay_ms(&details->config, &details->rules) * SIM_MS * 3 / 2;
    SimSpan retry_in =
        until_ms(survey, replica, state->auth_ms + 2 * election_timeout_ms(&details->config));
    if (state->auth_ms == 0 || retry_in == 0) return failed_in + delay;
    NodeMs now_ms = input_clock(survey->input, survey->nodes[replica].host, 0);
    uint64_t age_ms = clock_since(now_ms, state->auth_ms);
    bool is_open =
        state->auth_sent ? age_ms < VOTES_DUE_MS || state->votes >= survey->quorum : true;
    if (is_open && age_ms + failed_in / SIM_MS <= election_timeout_ms(&details->config))
        return span_max(failed_in, until_ms(survey, replica, state->auth_ms)) + TICK;
    survey->nodes[replica].must_retry = retry_in > failed_in;
    return span_max(retry_in, failed_in) + delay;
}

/* Stores in Member.bars why the replica cannot be promoted, if so. Returns the time until its election would end. */
static SimSpan judge_replica(Survey *survey, NodeId replica, NodeId primary)
{
    Member *member = &survey->nodes[replica];
    const HostDetails *details = survey_details(survey, replica);
    const NodeFacts *link = &details->replication;
    SimSpan failed_in = survey->nodes[primary].failed_in;
    SimSpan wins_in = failed_in == SPAN_NEVER ? 0 : asks_in(survey, replica, failed_in);
    member->bars =
        config_forbids_failover(&details->config, link->repl_offset) ? BAR_NO_FAILOVER : 0;
    if (link->repl_link_up && failed_in != SPAN_NEVER &&
        survey_is_stale(survey, replica, wins_in)) {
        uint64_t timed_out_s = link->repl_last_io_s + details->config.repl_timeout_s + 1;
        wins_in = span_max(wins_in, until_ms(survey, replica, timed_out_s * 1000) + SIM_SEC);
    }
    if (survey_is_stale(survey, replica, wins_in))
        member->bars |=
            link->repl_link_up || link->repl_down_since_s > 0 ? BAR_STALE : BAR_NEVER_SYNCED;
    member->votes = count_votes(survey, replica, primary);
    if (member->votes < survey->quorum || !matrix_has(&survey->marks, primary, replica))
        member->bars |= BAR_VOTES;
    if (member->bars == 0 && survey->nodes[primary].is_lost &&
        bitset_has(survey->input->overdue, survey->nodes[primary].host))
        member->bars = BAR_UNSEEN;
    return wins_in;
}

/* Predicts which replica will be the first to win an election for this primary. Returns false if none will. */
static bool predict_election(Survey *survey, NodeId primary)
{
    Member *member = &survey->nodes[primary];
    for (EACH_REPLICA(replica, survey, primary)) {
        if (!survey->nodes[replica].runs) continue;
        SimSpan wins_in = judge_replica(survey, replica, primary);
        if (survey->nodes[replica].bars != 0) continue;
        if (member->successor != NODE_NONE && member->replaced_in <= wins_in) continue;
        /* If the primary is reachable again, its FAIL flag may be cleared before the replica can win. */
        bool is_back = !member->is_lost && matrix_has(&survey->links, replica, primary);
        if (is_back && survey_clears_in(survey, replica, primary) < wins_in) continue;
        member->successor = replica;
        member->replaced_in = wins_in;
    }
    return member->successor != NODE_NONE;
}

bool survey_may_adopt(const Survey *survey, NodeId node)
{
    return survey->assigned < SLOT_COUNT &&
           rule_on(&survey_details(survey, node)->rules, RULE_PROMOTION_VERIFIES);
}

static bool is_lost(const Survey *survey, NodeId primary)
{
    if (!survey_is_on_main_side(survey, primary)) return true;
    uint32_t marking = 0;
    for (EACH_NODE(voter, &survey->voters)) {
        marking += survey_is_on_main_side(survey, voter) &&
                   matrix_has(&survey->marks, primary, voter) &&
                   !matrix_has(&survey->links, voter, primary);
    }
    return marking > 0;
}

/* Replaces the predicted successor of a failing primary by the replica that has taken over on the branch, if any. */
static void take_successor(Survey *survey, NodeId primary)
{
    const Future *future = survey->input->future;
    Member *member = &survey->nodes[primary];
    member->successor = NODE_NONE;
    for (uint32_t i = 0; i < future->takeovers.count && member->successor == NODE_NONE; i++) {
        const Takeover *takeover = &future->takeovers.items[i];
        for (EACH_REPLICA(replica, survey, primary)) {
            if (replica != takeover->replica || takeover->primary != primary) continue;
            member->successor = replica;
            member->replaced_in = takeover->time - survey->input->now;
        }
    }
}

void survey_predict_failovers(Survey *survey)
{
    for (EACH_NODE(node, &survey->members)) {
        if (survey->nodes[node].slots == SLOTS_EMPTY && survey->nodes[node].owned == 0) continue;
        predict_marks(survey, node);
        survey->nodes[node].is_lost = is_lost(survey, node);
    }
    /* Repeat until nothing changes: a promoted replica becomes a voter, which can decide another shard's election. */
    for (bool has_changed = true; has_changed;) {
        has_changed = false;
        for (EACH_NODE(node, &survey->voters)) {
            const Member *member = &survey->nodes[node];
            bool is_failing = member->is_lost || member->failed_in != SPAN_NEVER;
            if (is_failing && member->successor == NODE_NONE)
                has_changed |= predict_election(survey, node);
        }
    }
    for (EACH_NODE(node, &survey->voters)) {
        const Member *member = &survey->nodes[node];
        if (survey->input->future && (member->is_lost || member->failed_in != SPAN_NEVER))
            take_successor(survey, node);
    }
}
