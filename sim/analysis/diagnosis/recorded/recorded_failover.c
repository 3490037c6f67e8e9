/* recorded_failover.c -- This file reports how far the detection of a failure and the failover have come, and what
 * holds them up (recorded.h). */
#include "sim/analysis/diagnosis/recorded/recorded_internal.h"

#include "sim/analysis/facts/run_facts.h"

#define FEW_SUBJECTS 8U /* reading all tables for more subjects than this is too slow for a frame */
#define TICK         (100 * SIM_MS) /* a node notices the end of a delay within this time */

static HostId host_of(const CauseQuery *query, uint32_t node)
{
    return state_host_of(query->state, (NodeId)node);
}

static bool is_responsive(const CauseQuery *query, uint32_t node)
{
    const HostState *host = query_host(query, host_of(query, node));
    return host->node == node && sides_is_responsive(host);
}

static bool is_with_majority(const CauseQuery *query, uint32_t node)
{
    return is_responsive(query, node) && hosts_has(&query->majority, host_of(query, node));
}

static bool is_subject(const CauseQuery *query, uint32_t node)
{
    return hosts_has(&query->subjects, host_of(query, node)) &&
           query_belief(query, (NodeId)node)->known;
}

/* Returns the number of primaries with slots as `m`, and their quorum as `k`. */
static Clause quorum_of(const CauseQuery *query)
{
    Clause data = {0};
    for (uint32_t node = 0; node < query->state->nodes.count; node++)
        data.m += sides_is_voter(query_belief(query, (NodeId)node));
    data.k = sides_quorum((uint32_t)data.m);
    return data;
}

/* --- detection --- */

typedef struct Suspect {
    NodeId node;
    uint32_t reports;  /* the running primaries that have flagged it PFAIL */
    uint32_t isolated; /* how many of those are cut off from the witness and from a majority */
    bool is_marked;    /* one of them has marked it FAIL */
} Suspect;

typedef struct Detection {
    ARRAY_OF(Suspect) suspects;
    SimSpan shortest, longest; /* of the node timeouts of the running primaries */
    HostBits voters, slowest;  /* those primaries, and the ones with the longest timeout */
} Detection;

/* Lists the subjects that own slots or, if none does, all subjects. */
static void list_suspects(const CauseQuery *query, Detection *out)
{
    for (int needs_slots = 1; needs_slots >= 0 && out->suspects.count == 0; needs_slots--)
        for (uint32_t node = 0; node < query->state->nodes.count; node++)
            if (is_subject(query, node) &&
                (!needs_slots || sides_is_voter(query_belief(query, (NodeId)node))))
                array_push(NULL, &out->suspects, (Suspect){.node = (NodeId)node});
}

static void read_voter(const CauseQuery *query, HostId voter, Detection *out)
{
    SimSpan timeout = query_host(query, voter)->node_timeout_ms * SIM_MS;
    bool is_isolated = !hosts_has(&query->majority, voter) &&
                       !state_reachable_both_ways(query->state, query->witness, voter);
    bitset_add(out->voters.words, voter);
    if (timeout > out->longest) out->slowest = (HostBits){{0}};
    if (timeout >= out->longest) bitset_add(out->slowest.words, voter);
    if (timeout > out->longest) out->longest = timeout;
    if (timeout < out->shortest) out->shortest = timeout;
    for (Suspect *suspect = out->suspects.items;
         suspect < out->suspects.items + out->suspects.count; suspect++) {
        uint16_t flags = state_belief(query->state, voter, suspect->node)->flags;
        suspect->reports += (flags & FLAG_PFAIL) != 0;
        suspect->isolated += flags & FLAG_PFAIL && is_isolated;
        suspect->is_marked |= (flags & FLAG_FAIL) != 0;
    }
}

static HostBits suspecting_replicas(const TraceState *state, NodeId node)
{
    HostBits hosts = {{0}};
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (state_runs_node(&state->hosts.items[i]) &&
            state_own_entry(state, (HostId)i)->flags & FLAG_REPLICA &&
            state_belief(state, (HostId)i, node)->flags & FLAG_PFAIL)
            bitset_add(hosts.words, i);
    return hosts;
}

static CauseForm form_of_suspect(const CauseQuery *query, const Detection *detection,
                                 const Suspect *suspect, Clause *data)
{
    const Belief *belief = query_belief(query, suspect->node);
    HostId host = host_of(query, suspect->node);
    /* A node without a process has no table, and can have exited before the witness has heard of its promotion. */
    const Failovers *all =
        query->facts && !state_runs_node(query_host(query, host)) ? &query->facts->failovers : NULL;
    const Promotion *won = all ? failovers_last(all, query->state->seq, host) : NULL;
    bool is_primary = state_own_entry(query->state, host)->flags & FLAG_PRIMARY ||
                      (won && won->replaced == host_of(query, belief->primary) &&
                       failovers_successor(all, host, query->state->seq) == HOST_NONE);
    if (!sides_is_voter(belief) && belief->flags & FLAG_REPLICA && !is_primary)
        return RECORDED_NONE;
    if (suspect->isolated > 0) {
        data->n -= suspect->isolated;
        if (data->n > 0) return RECORDED_MAJORITY_SUSPECTS;
        return is_with_majority(query, suspect->node) ? RECORDED_NONE : RECORDED_MINORITY_SUSPECTS;
    }
    if (suspect->reports > 0) {
        if (detection->longest == detection->shortest) return RECORDED_SUSPECTED;
        data->other = detection->slowest;
        data->t = detection->longest;
        return RECORDED_LONGER_TIMEOUT;
    }
    if (detection->suspects.count <= FEW_SUBJECTS)
        data->other = suspecting_replicas(query->state, suspect->node);
    if (hosts_count(&data->other) > 0) return RECORDED_REPLICA_SUSPECTS;
    /* CauseQuery.majority also counts a primary that has been replaced and does not know it. */
    bool is_connected =
        is_with_majority(query, suspect->node) &&
        sides_reaches_quorum(query->state, host, detection->voters.words, (uint32_t)data->k);
    if (!sides_is_voter(belief)) return RECORDED_NONE;
    return is_connected ? RECORDED_NONE : RECORDED_UNSUSPECTED;
}

void recorded_detection(const CauseQuery *query, RecordedCause *best)
{
    Detection detection = {.shortest = SIM_TIME_NEVER};
    Clause quorum = quorum_of(query);
    if (!hosts_has(&query->majority, query->witness)) return; /* no count can reach the quorum */
    const Belief *own = state_own_entry(query->state, query->witness);
    if (!sides_is_voter(own) && own->primary == NODE_NONE) return; /* the voters may not know it */
    list_suspects(query, &detection);
    for (uint32_t node = 0; node < query->state->nodes.count && detection.suspects.count > 0;
         node++) {
        const HostState *host = query_host(query, host_of(query, node));
        if (host->node == node && state_runs_node(host) &&
            sides_is_voter(query_belief(query, (NodeId)node)))
            read_voter(query, host_of(query, node), &detection);
    }
    for (uint32_t i = 0; i < detection.suspects.count && detection.longest > 0; i++) {
        const Suspect *suspect = &detection.suspects.items[i];
        if (suspect->is_marked || query_belief(query, suspect->node)->flags & FLAG_FAIL) continue;
        Clause data = quorum;
        data.who = hosts_one(host_of(query, suspect->node));
        data.noun = sides_is_voter(query_belief(query, suspect->node)) ? "primaries" : "nodes";
        data.totals[0] = detection.suspects.count;
        data.n = suspect->reports;
        data.t = detection.shortest;
        CauseForm form = form_of_suspect(query, &detection, suspect, &data);
        if (form != RECORDED_NONE) recorded_offer(best, form, &data);
    }
    array_deinit(NULL, &detection.suspects);
}

/* --- votes --- */

/* The times must be equal as they are printed, in tenths of a second. */
static bool is_same_refusal(const CauseQuery *query, HostId voter, Reason refusal)
{
    Reason own = query_host(query, voter)->observed.reasons[DECISION_VOTE];
    return own.id == refusal.id && own.peer == refusal.peer && own.number == refusal.number &&
           (own.at + TICK / 2) / TICK == (refusal.at + TICK / 2) / TICK;
}

static void offer_refusal(const CauseQuery *query, Reason refusal, RecordedCause *best)
{
    static const char *const texts[REASON_COUNT] = {
        [REASON_EPOCH_TOO_OLD] = "the request had an old epoch",
        [REASON_ALREADY_VOTED] = "a primary votes only once in each epoch",
        [REASON_IS_PRIMARY] = "the candidate was listed as a primary there",
        [REASON_PRIMARY_UNKNOWN] = "the candidate's primary was unknown there",
        [REASON_PRIMARY_UP] = "the candidate's primary was not marked FAIL there",
        [REASON_VOTED_RECENTLY] = "a primary votes for a shard only once in two node timeouts",
        [REASON_NEWER_OWNER] = "one of the slots had an owner with a newer epoch",
        [REASON_VOTER_STARTING] = "a primary does not vote for 2 s after its start"};
    Clause data = {.who = hosts_one(host_of(query, refusal.peer)), .text = texts[refusal.id]};
    data.totals[1] = query_host(query, query->witness)->size;
    data.t = refusal.at + SIM_MS / 2; /* the clock of a node truncates to milliseconds */
    for (uint32_t i = 0; i < query->state->hosts.count; i++)
        if (is_same_refusal(query, (HostId)i, refusal)) bitset_add(data.other.words, i);
    if (data.text) recorded_offer(best, RECORDED_VOTE_REFUSED, &data);
}

/* Offers a refusal of a vote in the replica's last election, if there was one. */
static void offer_own_refusal(const CauseQuery *query, HostId replica, RecordedCause *best)
{
    const HostState *candidate = query_host(query, replica);
    for (uint32_t i = 0; i < query->state->hosts.count && best->form != RECORDED_VOTE_REFUSED;
         i++) {
        Reason refusal = query_host(query, (HostId)i)->observed.reasons[DECISION_VOTE];
        if (refusal.id != REASON_NONE && refusal.peer == candidate->node &&
            refusal.number == candidate->auth_epoch)
            offer_refusal(query, refusal, best);
    }
}

/* A refusal in the election that its candidate has won explains nothing, so it is skipped. So is that of a rival, if
 * the subjects are many shards. Their elections compete with all others, so a replica that lacks votes is named. */
void recorded_refused_vote(const CauseQuery *query, RecordedCause *best)
{
    const TraceState *state = query->state;
    bool has_rivals = hosts_count(&query->subjects) <= FEW_SUBJECTS;
    for (uint32_t i = 0; i < state->hosts.count && !has_rivals && best->form == RECORDED_NONE;
         i++) {
        Reason reason = query_host(query, (HostId)i)->observed.reasons[DECISION_ELECTION];
        if (hosts_has(&query->majority, i) &&
            (reason.id == REASON_AWAITING_VOTES || reason.id == REASON_ELECTION_LOST))
            offer_own_refusal(query, (HostId)i, best);
    }
    for (uint32_t i = 0; i < state->hosts.count && best->form == RECORDED_NONE; i++) {
        Reason refusal = query_host(query, (HostId)i)->observed.reasons[DECISION_VOTE];
        HostId candidate = host_of(query, refusal.peer);
        if (refusal.id == REASON_NONE || candidate == HOST_NONE) continue;
        const Belief *own = state_own_entry(state, candidate);
        bool has_won = own->epoch == refusal.number; /* also if it has lost its slots again */
        if (!has_won && (hosts_has(&query->subjects, candidate) ||
                         (has_rivals && hosts_has(&query->subjects, host_of(query, own->primary)))))
            offer_refusal(query, refusal, best);
    }
}

/* --- elections --- */

/* Returns the reason for which a replica on the majority side has not replaced its primary, if one is a subject. */
static Reason election_reason(const CauseQuery *query, uint32_t replica)
{
    Reason reason = query_host(query, (HostId)replica)->observed.reasons[DECISION_ELECTION];
    bool counts = hosts_has(&query->majority, replica) &&
                  (hosts_has(&query->subjects, replica) ||
                   hosts_has(&query->subjects, host_of(query, reason.peer)));
    return counts ? reason : (Reason){0};
}

static void offer_candidate(const CauseQuery *query, HostId replica, Reason reason,
                            RecordedCause *best)
{
    static const CauseForm forms[REASON_COUNT] = {[REASON_NO_FAILOVER] = RECORDED_NO_FAILOVER,
                                                  [REASON_NEVER_SYNCED] = RECORDED_NEVER_SYNCED,
                                                  [REASON_STALE_DATA] = RECORDED_STALE_DATA,
                                                  [REASON_ELECTION_DELAY] = RECORDED_ELECTION_DELAY,
                                                  [REASON_AWAITING_VOTES] = RECORDED_AWAITING_VOTES,
                                                  [REASON_ELECTION_LOST] = RECORDED_ELECTION_LOST,
                                                  [REASON_ELECTION_MISSED] =
                                                      RECORDED_ELECTION_MISSED};
    const HostState *host = query_host(query, replica);
    Clause data = {.who = hosts_one(replica),
                   .other = hosts_one(host_of(query, reason.peer)),
                   .k = sides_quorum(host->size),
                   .t = reason.at};
    if (reason.id == REASON_AWAITING_VOTES || reason.id == REASON_ELECTION_LOST)
        data.n = host->votes;
    bool is_over = reason.id == REASON_ELECTION_DELAY && reason.at + TICK < query->state->time;
    if (forms[reason.id] != RECORDED_NONE && data.n < data.k && !is_over)
        recorded_offer(best, forms[reason.id], &data);
}

void recorded_election(const CauseQuery *query, RecordedCause *best)
{
    for (uint32_t i = 0; i < query->state->hosts.count; i++) {
        Reason reason = election_reason(query, i);
        if (reason.id == REASON_ELECTION_DELAY || reason.id == REASON_AWAITING_VOTES)
            offer_candidate(query, (HostId)i, reason, best);
    }
}

/* Offers what holds up the replicas of the subjects. A shard in which one is about to ask for votes is skipped. */
static void offer_candidates(const CauseQuery *query, RecordedCause *best)
{
    HostBits electing = {{0}};
    for (uint32_t i = 0; i < query->state->hosts.count; i++) {
        Reason reason = election_reason(query, i);
        if (reason.id == REASON_ELECTION_DELAY)
            bitset_add(electing.words, host_of(query, reason.peer));
    }
    for (uint32_t i = 0; i < query->state->hosts.count; i++) {
        Reason reason = election_reason(query, i);
        if (reason.id == REASON_NONE || hosts_has(&electing, host_of(query, reason.peer))) continue;
        if (reason.id == REASON_AWAITING_VOTES || reason.id == REASON_ELECTION_LOST)
            offer_own_refusal(query, (HostId)i, best);
        if (reason.id != REASON_AWAITING_VOTES) offer_candidate(query, (HostId)i, reason, best);
    }
}

/* Adds a node that is not with the majority to `hosts`, and makes *text describe all of them. */
static void add_absent(const CauseQuery *query, uint32_t node, HostBits *hosts, const char **text)
{
    const HostState *host = query_host(query, host_of(query, node));
    const char *state = "down";
    if (host->node != node && state_runs_node(host)) state = "running under a new node ID";
    if (host->status == PROCESS_IS_FROZEN) state = "frozen";
    if (host->node == node && host->status == PROCESS_RUNNING)
        state = sides_is_responsive(host) ? "cut off from the majority" : "blocked";
    *text = *text && strcmp(*text, state) != 0 ? "unavailable" : state;
    bitset_add(hosts->words, host_of(query, node));
}

/* Returns a node's primary by its own table or, if it has no process, by that of the witness. */
static NodeId primary_of(const CauseQuery *query, uint32_t node)
{
    const Belief *own = state_belief(query->state, host_of(query, node), (NodeId)node);
    return own->flags & FLAG_MYSELF ? own->primary : query_belief(query, (NodeId)node)->primary;
}

/* Offers one cause for all failed primaries that no replica can replace, so that its sentence counts them. */
static void offer_missing_replicas(const CauseQuery *query, const uint64_t *failed,
                                   RecordedCause *best)
{
    const TraceState *state = query->state;
    uint32_t count = state->nodes.count;
    uint64_t stuck[BITSET_WORDS(NODES_MAX)] = {0}, replaceable[BITSET_WORDS(NODES_MAX)] = {0};
    Clause data = {.noun = "primaries"};
    for (uint32_t node = 0; node < count; node++) {
        NodeId primary = primary_of(query, node);
        if (primary < count && is_with_majority(query, node)) bitset_add(replaceable, primary);
    }
    for (uint32_t node = 0; node < count; node++) {
        if (!bitset_has(failed, node) || bitset_has(replaceable, node)) continue;
        HostId host = host_of(query, node), next = HOST_NONE;
        if (query->facts) next = failovers_successor(&query->facts->failovers, host, state->seq);
        else if (query->successors) next = query->successors[host];
        SlotsId listed = query_belief(query, (NodeId)node)->slots,
                taken = next == HOST_NONE ? SLOTS_EMPTY : service_claim(state, next);
        Clause left = {hosts_one(host), hosts_one(next),
                       .n = bitpool_members(state->slots, listed)};
        if (taken != SLOTS_EMPTY && !service_share_slots(state, taken, listed))
            recorded_offer(best, RECORDED_LEFT_BEHIND, &left);
        if (next != HOST_NONE) continue;
        bitset_add(stuck, node);
        bitset_add(data.who.words, host);
    }
    if (hosts_count(&data.who) == 0) return;
    for (uint32_t replica = 0; replica < count; replica++) {
        NodeId primary = primary_of(query, replica);
        if (primary < count && bitset_has(stuck, primary))
            add_absent(query, replica, &data.other, &data.text);
    }
    recorded_offer(best, data.text ? RECORDED_REPLICA_AWAY : RECORDED_NO_REPLICA, &data);
}

static void offer_missing_voters(const CauseQuery *query, RecordedCause *best)
{
    Clause data = quorum_of(query);
    for (uint32_t node = 0; node < query->state->nodes.count; node++)
        if (sides_is_voter(query_belief(query, (NodeId)node)) && !is_responsive(query, node))
            add_absent(query, node, &data.who, &data.text);
    bool are_stopped = data.m - hosts_count(&data.who) < data.k;
    if (!are_stopped) data.who = (HostBits){{0}};
    recorded_offer(best, are_stopped ? RECORDED_VOTERS_STOPPED : RECORDED_NO_MAJORITY, &data);
}

void recorded_obstacle(const CauseQuery *query, RecordedCause *best)
{
    uint64_t failed[BITSET_WORDS(NODES_MAX)] = {0};
    bool has_failed = false;
    for (uint32_t node = 0; node < query->state->nodes.count; node++) {
        if (!is_subject(query, node) || !sides_is_voter(query_belief(query, (NodeId)node)) ||
            is_with_majority(query, node))
            continue;
        bitset_add(failed, node);
        has_failed = true;
    }
    if (!hosts_has(&query->majority, query->witness)) {
        if (has_failed) offer_missing_voters(query, best);
        return;
    }
    if (has_failed) offer_missing_replicas(query, failed, best);
    offer_candidates(query, best);
}

/* Returns the shortest node timeout after which a quorum of the responsive primaries suspects a silent node. */
static SimSpan quorum_timeout(const CauseQuery *query)
{
    uint64_t quorum = quorum_of(query).k, count = 0;
    uint32_t timeout_ms = 0;
    while (count < quorum) {
        uint32_t next_ms = UINT32_MAX, equals = 0;
        for (uint32_t node = 0; node < query->state->nodes.count; node++) {
            if (!sides_is_voter(query_belief(query, (NodeId)node)) || !is_responsive(query, node))
                continue;
            uint32_t own_ms = query_host(query, host_of(query, node))->node_timeout_ms;
            if (own_ms <= timeout_ms || own_ms > next_ms) continue;
            equals = own_ms == next_ms ? equals + 1 : 1;
            next_ms = own_ms;
        }
        if (equals == 0) break;
        count += equals;
        timeout_ms = next_ms;
    }
    return timeout_ms * SIM_MS;
}

/* Returns whether a quorum of responsive primaries has lost its contact with the node. */
static bool can_be_marked(const CauseQuery *query, NodeId node)
{
    HostBits voters = {{0}};
    if (!is_responsive(query, node)) return true;
    for (uint32_t voter = 0; voter < query->state->nodes.count; voter++)
        if (sides_is_voter(query_belief(query, (NodeId)voter)) && is_responsive(query, voter))
            bitset_add(voters.words, host_of(query, voter));
    return hosts_count(&voters) >=
           sides_count_reached(query->state, host_of(query, node), voters.words) +
               quorum_of(query).k;
}

void recorded_unreplaced(const CauseQuery *query, RecordedCause *best)
{
    const TraceState *state = query->state;
    SimSpan timeout = quorum_timeout(query);
    for (uint32_t replica = 0; replica < state->nodes.count; replica++) {
        NodeId node = primary_of(query, replica);
        if (node >= state->nodes.count || !is_with_majority(query, replica) ||
            !is_subject(query, node) || !sides_is_voter(query_belief(query, node)) ||
            is_with_majority(query, node))
            continue;
        HostId host = host_of(query, replica);
        HostBits failed = hosts_one(host_of(query, node));
        if (!(query_belief(query, node)->flags & FLAG_FAIL))
            recorded_offer(best,
                           can_be_marked(query, node) ? RECORDED_DETECTING : RECORDED_UNDETECTED,
                           &(Clause){.who = failed, .t = timeout});
        else if (!(state_belief(state, host, node)->flags & FLAG_FAIL))
            recorded_offer(best, RECORDED_UNAWARE,
                           &(Clause){.who = hosts_one(host), .other = failed});
    }
}
