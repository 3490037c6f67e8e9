/* predicates_failover.c -- This file has the predicates of the sentences on failure detection, elections and manual
 * failovers (claim.h). */
#include "tests/sentences/claim.h"

#include "sim/config/rule.h"
#include "sim/world/world.h"

/* --- detection --- */

/* A node has begun to suspect another, or has marked it FAIL. */
typedef struct Flagging {
    const HostSample *observer;
    HostId peer;
    SimSpan waited; /* by the observer's unanswered ping */
} Flagging;

typedef bool FlaggingTest(const Claim *claim, const ClusterSample *cluster, Flagging flagging);

/* Returns the nodes that have been flagged in the period in a way that passes the test, which may be NULL. */
static HostMask find_flagged(Claim *claim, bool is_fail, FlaggingTest *test)
{
    ClusterSample cluster = claim->first;
    HostMask flagged = 0, primaries = 0, replicas = 0;
    claim->least = 1;
    claim->most = 0;
    while (cluster.next < claim->now.next) {
        const HostSample *after = claim->log->samples.items[cluster.next], *before = after->before;
        cluster_step(&cluster);
        if (!before || !sample_has_process(before)) continue;
        HostMask added = is_fail ? after->table.failed & ~before->table.failed
                                 : after->table.suspected & ~before->table.suspected;
        for (EACH_HOST(peer, claim_select(&claim->text.who, added))) {
            SimTime pinged = runlog_time_of(after, after->table.pinged_ms[peer]);
            SimSpan waited = after->table.pinged_ms[peer] ? clock_since(cluster.time, pinged) : 0;
            if (test && !test(claim, &cluster, (Flagging){after, peer, waited})) continue;
            if (claim->most++ == 0) claim->first_event = cluster.time;
            claim->last_event = cluster.time;
            flagged |= mask_of(peer);
            primaries |= sample_is_voter(cluster.hosts[peer]) ? mask_of(peer) : 0;
            replicas |= cluster.hosts[peer]->is_primary ? 0 : mask_of(peer);
        }
    }
    claim->roles[NOUN_PRIMARY] = primaries;
    claim->roles[NOUN_REPLICA] = replicas;
    return flagged;
}

static bool has_timed_out(const Claim *claim, const ClusterSample *cluster, Flagging flagging)
{
    (void)claim;
    (void)cluster;
    return flagging.waited >= flagging.observer->config.node_timeout_ms * SIM_MS;
}

/* A network fault has lain between the two nodes while the ping waited. */
static bool has_crossed_fault(const Claim *claim, const ClusterSample *cluster, Flagging flagging)
{
    HostMask observer = mask_of(flagging.observer->host), peer = mask_of(flagging.peer);
    for (uint32_t i = 0; i < claim->log->faults.count; i++) {
        const LoggedFault *fault = &claim->log->faults.items[i];
        HostMask from = fault->rule.from[0], to = fault->rule.to[0];
        if (((from & observer && to & peer) || (from & peer && to & observer)) &&
            fault->added.last.time <= cluster->time &&
            fault->removed.last.time >= cluster->time - flagging.waited)
            return true;
    }
    return false;
}

static bool has_faulty_link(const Claim *claim, const ClusterSample *cluster, Flagging flagging)
{
    const PrintedHosts *observers =
        claim->text.other.is_given ? &claim->text.other : &claim->text.who;
    return observers->named & mask_of(flagging.observer->host) &&
           has_timed_out(claim, cluster, flagging) && has_crossed_fault(claim, cluster, flagging);
}

/* The suspicion of a replica is worth a sentence only if it shows a faulty link. */
static bool is_notable(const Claim *claim, const ClusterSample *cluster, Flagging flagging)
{
    return has_timed_out(claim, cluster, flagging) &&
           (sample_is_voter(flagging.observer) || has_crossed_fault(claim, cluster, flagging));
}

/* clang-format off */
VERB_HOLDS(SUSPECT)          { return who_is_among(claim, find_flagged(claim, false, is_notable)); }
SENTENCE_HOLDS(SUSPECT_LINK) { return who_is_among(claim, find_flagged(claim, false, has_faulty_link)); }
SENTENCE_HOLDS(SUSPECT_BOTH) { return claim->text.who.items == 2 && sentence_holds_SUSPECT_LINK(claim); }
VERB_HOLDS(MARK)             { return who_is_among(claim, find_flagged(claim, true, NULL)); }
/* clang-format on */

static bool is_refusal(const HostSample *before, const HostSample *after)
{
    return before->is_ok && !after->is_ok && sample_has_process(after) && after->is_primary;
}

static bool is_refusal_for_coverage(const HostSample *before, const HostSample *after)
{
    return is_refusal(before, after) && after->config.require_full_coverage &&
           !sample_is_covered(after);
}

/* The hosts are marked FAIL, at least one with its slots, and a primary begins to refuse requests for such a mark. */
/* The marks are new: a node updates its state within 200 ms of them. */
VERB_HOLDS(COVERAGE)
{
    Claim any = *claim;
    HostMask failed = 0, owners = 0;
    any.text.who = (PrintedHosts){0};
    for (EACH_HOST(number, claim->now.nodes)) {
        for (const HostSample *host = claim->now.hosts[number]; host; host = host->before) {
            if (sample_has_process(host) && host->before)
                failed |= host->table.failed & ~host->before->table.failed;
            for (EACH_HOST(peer, sample_has_process(host) ? host->table.failed : 0))
                owners |= host->table.slots[peer] != SLOTS_EMPTY ? mask_of(peer) : 0;
            if (host->at.last.time + 200 * SIM_MS < claim->begin.time) break;
        }
    }
    claim->roles[NOUN_PRIMARY] |= owners;
    claim->least = 1;
    claim->most = claim->now.next - claim->first.next;
    claim->last_event = claim->end.time;
    return claim_find(&any, is_refusal_for_coverage).hosts && who_is_among(claim, failed) &&
           claim_select(&claim->text.who, owners);
}

SENTENCE_HOLDS(COVERAGE_PLAIN)
{
    return verb_holds_COVERAGE(claim);
}

/* Every version has this default, and the rule has just made a primary refuse requests. */
SENTENCE_HOLDS(RULE_COVERAGE)
{
    for (uint32_t version = 0; version < FAMILY_COUNT; version++)
        if (!config_default_of(release_of_family((Family)version)).require_full_coverage)
            return false;
    return claim_find(claim, is_refusal_for_coverage).hosts != 0;
}

static bool is_refusal_in_minority(const HostSample *before, const HostSample *after)
{
    return is_refusal(before, after) && !sample_counts_majority(after);
}

/* An episode omits the nodes that no client reaches, so it can have fewer events than there are changes. */
static bool some_have_changed(Claim *claim, ChangeTest *test)
{
    HostMask hosts = claim_find(claim, test).hosts;
    claim->least = 1;
    return who_is_among(claim, hosts);
}

/* clang-format off */
VERB_HOLDS(MINORITY) { return some_have_changed(claim, is_refusal_in_minority); }
VERB_HOLDS(DOWN)     { return some_have_changed(claim, is_refusal); }
VERB_HOLDS(ACCEPT)   { return some_have_changed(claim, change_is_acceptance); }
/* clang-format on */

/* --- how far the detection has come --- */

static bool counts_voters(const Claim *claim, HostMask voters)
{
    return count_is(claim->text.m, mask_count(voters)) &&
           count_is(claim->text.k, quorum_of_voters(voters));
}

/* Nodes can disagree on who the primaries are. So a sentence holds if it does by the table of some running node. */
static bool by_some_table(Claim *claim, bool (*holds)(Claim *, HostMask voters))
{
    HostMask tried = 0;
    for (EACH_HOST(host, cluster_running(&claim->now))) {
        HostMask voters = claim->now.hosts[host]->table.voters;
        claim->roles[NOUN_PRIMARY] = voters;
        if (voters && voters != tried && counts_voters(claim, voters) && holds(claim, voters))
            return true;
        tried = voters;
    }
    return false;
}

/* Returns the running ones of `observers` that have flagged the node. */
static HostMask find_suspecting(const Claim *claim, HostMask observers, HostId node)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, observers & cluster_running(&claim->now)))
        hosts |= claim->now.hosts[host]->table.suspected & mask_of(node) ? mask_of(host) : 0;
    return hosts;
}

/* The subjects have as many reports as the text says, or none, and no primary has marked them FAIL. */
static bool has_reports(Claim *claim, HostMask voters)
{
    HostMask hosts = 0, failed = 0;
    for (EACH_HOST(host, voters & cluster_running(&claim->now)))
        failed |= claim->now.hosts[host]->table.failed;
    for (EACH_HOST(node, claim_select(&claim->text.who, claim->now.nodes & ~failed)))
        if (mask_count(find_suspecting(claim, voters, node)) == claim->text.n.value)
            hosts |= mask_of(node);
    return who_is_among(claim, hosts);
}

static HostMask with_node_timeout(const Claim *claim)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, claim->now.nodes))
        hosts |= time_is(claim->text.t, claim->now.hosts[host]->config.node_timeout_ms * SIM_MS, 0)
                     ? mask_of(host)
                     : 0;
    return hosts;
}

static bool has_reports_and_timeout(Claim *claim, HostMask voters)
{
    HostMask hosts = with_node_timeout(claim);
    return has_reports(claim, voters) && other_is_among(claim, hosts & voters) &&
           (!claim->text.other.is_given || voters & ~hosts);
}

static bool is_suspected_by_replicas(Claim *claim, HostMask voters)
{
    HostMask replicas =
        find_suspecting(claim, claim->roles[NOUN_REPLICA], claim->text.who.order[0]);
    return has_reports(claim, voters) && other_is_among(claim, replicas);
}

/* Returns whether the host runs and reaches a majority of `voters`, which its own table may not list yet. */
static bool reaches_quorum(const Claim *claim, HostId host, HostMask voters)
{
    HostMask reached = cluster_peers(&claim->now, host) & cluster_responsive(&claim->now);
    return reached & mask_of(host) && mask_count(reached & voters) >= quorum_of_voters(voters);
}

/* The side consists of the primaries with a majority, and those that one node with a majority reaches. */
static bool has_majority_reports(Claim *claim, HostMask voters)
{
    HostMask majority = 0;
    for (EACH_HOST(host, claim->now.nodes))
        majority |= cluster_has_majority(&claim->now, host) ? mask_of(host) : 0;
    for (EACH_HOST(host, with_node_timeout(claim) & voters ? majority : 0))
        if (has_reports(claim, voters & (majority | cluster_linked(&claim->now, host))))
            return true;
    return false;
}

/* clang-format off */
FORM_HOLDS(MAJORITY_SUSPECTS) { return by_some_table(claim, has_majority_reports); }
FORM_HOLDS(MINORITY_SUSPECTS) { return by_some_table(claim, has_majority_reports); }
FORM_HOLDS(SUSPECTED)        { return by_some_table(claim, has_reports); }
FORM_HOLDS(LONGER_TIMEOUT)   { return by_some_table(claim, has_reports_and_timeout); }
FORM_HOLDS(UNSUSPECTED)      { return by_some_table(claim, has_reports_and_timeout); }
FORM_HOLDS(REPLICA_SUSPECTS) { return by_some_table(claim, is_suspected_by_replicas); }
/* clang-format on */

/* --- why no replica has replaced a primary --- */

static HostMask without_majority(const Claim *claim)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, claim->now.nodes))
        hosts |= cluster_has_majority(&claim->now, host) ? 0 : mask_of(host);
    return hosts;
}

/* Returns the hosts that are as the text says. */
static HostMask in_printed_state(const Claim *claim)
{
    const ClusterSample *now = &claim->now;
    HostMask running = cluster_running(now),
             frozen = cluster_select(now, sample_has_process) & ~running, renamed = 0;
    for (EACH_HOST(host, running)) renamed |= now->hosts[host]->table.old_ids;
    Slice text = claim->text.text;
    if (text_is(text, "down")) return now->nodes & ~running & ~frozen;
    if (text_is(text, "running under a new node ID")) return renamed;
    if (text_is(text, "frozen")) return frozen;
    if (text_is(text, "blocked")) return cluster_blocked(now);
    if (text_is(text, "cut off from the majority"))
        return without_majority(claim) & cluster_responsive(now);
    return text_is(text, "unavailable") ? without_majority(claim) | renamed : 0;
}

static bool lacks_voters(Claim *claim, HostMask voters)
{
    HostMask absent = in_printed_state(claim) & voters;
    return who_is_among(claim, absent) &&
           mask_count(voters) - claim->text.who.items < quorum_of_voters(voters);
}

/* A new node can have a majority of the few primaries that it knows, without reaching as many as the text says. */
static bool has_no_majority(Claim *claim, HostMask voters)
{
    HostMask reaching = claim->now.nodes & ~without_majority(claim);
    for (EACH_HOST(host, reaching))
        if (reaches_quorum(claim, host, voters)) return false;
    return true;
}

/* clang-format off */
FORM_HOLDS(VOTERS_STOPPED) { return by_some_table(claim, lacks_voters); }
FORM_HOLDS(NO_MAJORITY)    { return by_some_table(claim, has_no_majority); }
/* clang-format on */

/* Returns the nodes that own slots in some running node's table. */
static HostMask listed_voters(const Claim *claim)
{
    HostMask voters = 0;
    for (EACH_HOST(host, cluster_running(&claim->now)))
        voters |= claim->now.hosts[host]->table.voters;
    return voters;
}

FORM_HOLDS(LEFT_BEHIND)
{
    HostId old = claim->text.who.order[0], successor = claim->text.other.order[0];
    const HostSample *won = claim_find_last(claim, successor, claim->end.time, change_is_promotion);
    if (!won || won->before->primary != old) return false;
    const uint64_t *taken = bitpool_words(claim->log->sim->slots, won->slots);
    for (EACH_HOST(host, cluster_running(&claim->now))) {
        SlotsId listed = claim->now.hosts[host]->table.slots[old];
        const uint64_t *words = bitpool_words(claim->log->sim->slots, listed);
        uint64_t shared = 0;
        for (uint32_t i = 0; i < LOGGED_WORDS; i++) shared |= words[i] & taken[i];
        if (!shared && listed != SLOTS_EMPTY &&
            count_is(claim->text.n, sim_slot_count(claim->log->sim, listed)))
            return true;
    }
    return false;
}

/* A replica that is down cannot take over. */
FORM_HOLDS(NO_REPLICA)
{
    HostMask hosts = claim->roles[NOUN_PRIMARY] = listed_voters(claim);
    for (EACH_HOST(host, cluster_select(&claim->now, sample_has_process)))
        hosts &= ~mask_of(claim->now.hosts[host]->primary);
    return who_is_among(claim, hosts);
}

/* Each of the primaries has only replicas that are as the text says. */
FORM_HOLDS(REPLICA_AWAY)
{
    HostMask away = in_printed_state(claim), stuck = 0, must = 0, may = 0;
    HostMask voters = claim->roles[NOUN_PRIMARY] = listed_voters(claim);
    for (EACH_HOST(primary, claim_select(&claim->text.who, voters))) {
        HostMask replicas = cluster_replicas_of(&claim->now, primary);
        HostMask alive = replicas & cluster_select(&claim->now, sample_has_process);
        if (alive & ~away) continue;
        stuck |= mask_of(primary);
        must |= claim->text.who.named ? alive : 0;
        may |= replicas;
        for (EACH_HOST(host, cluster_running(&claim->now)))
            for (EACH_HOST(peer, claim->now.nodes))
                may |= claim->now.hosts[host]->table.primaries[peer] == primary ? mask_of(peer) : 0;
    }
    return who_is_among(claim, stuck) && claim_names(claim, &claim->text.other, must, may & away);
}

/* The reason is compared with the line that the voter has written to its log. */
FORM_HOLDS(VOTE_REFUSED)
{
    static const char *const reasons[][2] = {
        {"the request had an old epoch", ": reqEpoch ("},
        {"a primary votes only once in each epoch", "already voted for epoch"},
        {"the candidate was listed as a primary there", "it is a "},
        {"the candidate's primary was unknown there", "I don't know its"},
        {"the candidate's primary was not marked FAIL there", " is up"},
        {"a primary votes for a shard only once in two node timeouts", "can't vote about"},
        {"one of the slots had an owner with a newer epoch", ": slot "},
        {"a primary does not vote for 2 s after its start", "not safe to vote"}};
    HostMask voters = 0;
    for (uint32_t i = 0; i < claim->now.next; i++) {
        const HostSample *after = claim->log->samples.items[i];
        if (!after->before || after->refusals == after->before->refusals ||
            mask_of(after->refused) != claim->text.who.named ||
            !time_is(claim->text.t, after->at.last.time, SIM_MS))
            continue;
        for (size_t k = 0; k < ARRAY_LENGTH(reasons); k++)
            if (text_is(claim->text.text, "%s", reasons[k][0]) &&
                strstr(after->refusal, reasons[k][1]))
                voters |= mask_of(after->host);
    }
    claim->roles[NOUN_PRIMARY] = voters;
    return other_is_among(claim, voters);
}

/* The subjects are running replicas of {other}, which they have marked FAIL or were told to replace, now or at
 * their last tick, when they have decided. */
static bool are_candidates(Claim *claim, bool (*test)(const Claim *, const HostSample *))
{
    HostMask hosts = 0;
    for (EACH_HOST(number, cluster_running(&claim->now) & claim->roles[NOUN_REPLICA])) {
        const HostSample *host = claim->now.hosts[number];
        HostMask primary = mask_of(host->primary);
        const HostSample *ticked = host;
        while (ticked->at.last.time + TICK_PERIOD > claim->now.time && ticked->before)
            ticked = ticked->before;
        if (primary == claim->text.other.named && (test(claim, host) || test(claim, ticked)) &&
            ((host->table.failed | ticked->table.failed) & primary || host->election.mf_can_start ||
             ticked->election.mf_can_start))
            hosts |= mask_of(number);
    }
    return who_is_among(claim, hosts);
}

/* An election lasts for two node timeouts, but at least 2 s. The next may begin after twice that time. */
static SimSpan election_span(const HostSample *host)
{
    return host->config.node_timeout_ms > 1000 ? 2 * SIM_MS * host->config.node_timeout_ms
                                               : 2 * SIM_SEC;
}

static bool lacks_votes(const Claim *claim, const HostSample *host)
{
    return host->election.sent && count_is(claim->text.n, host->election.votes) &&
           count_is(claim->text.k, quorum_of_voters(host->table.voters)) &&
           claim->text.n.value < claim->text.k.value;
}

static bool waits_for_retry(const Claim *claim, const HostSample *host)
{
    SimTime began = runlog_time_of(host, host->election.auth_ms);
    return claim->now.time >= began + election_span(host) &&
           time_is(claim->text.t, began + 2 * election_span(host), SIM_MS);
}

static bool has_lost(const Claim *claim, const HostSample *host)
{
    return lacks_votes(claim, host) && waits_for_retry(claim, host);
}

static bool has_missed(const Claim *claim, const HostSample *host)
{
    bool has_won = host->election.votes >= quorum_of_voters(host->table.voters);
    return (!host->election.sent || has_won) && waits_for_retry(claim, host);
}

static bool is_delayed(const Claim *claim, const HostSample *host)
{
    SimTime end = runlog_time_of(host, host->election.auth_ms);
    return !host->election.sent && time_is(claim->text.t, end, SIM_MS) &&
           end + SAMPLE_SPACING + SIM_MS >= claim->end.time;
}

/* An election of each subject has ended in the period, without the votes that it needed. */
VERB_HOLDS(DEFEAT)
{
    HostMask hosts = 0, primaries = 0;
    for (EACH_HOST(number, claim->now.nodes)) {
        for (const HostSample *host = claim->now.hosts[number], *later = NULL; host;
             later = host, host = host->before) {
            SimTime end = runlog_time_of(host, host->election.auth_ms) + election_span(host);
            if (!host->election.sent || host->is_primary || end > claim->end.time + SIM_MS ||
                (later && later->at.last.time < end) ||
                end + 2 * election_span(host) < claim->begin.time ||
                host->election.votes >= quorum_of_voters(host->table.voters))
                continue;
            hosts |= mask_of(number);
            primaries |= mask_of(host->primary);
            claim->most++;
        }
    }
    claim->least = 1;
    claim->last_event = claim->end.time;
    return who_is_among(claim, hosts) && other_is_among(claim, primaries);
}

static bool has_stale_data(const Claim *claim, const HostSample *host)
{
    (void)claim;
    return host->is_data_too_old && host->has_synced;
}

static bool has_never_synced(const Claim *claim, const HostSample *host)
{
    (void)claim;
    return host->is_data_too_old && !host->has_synced;
}

static bool may_not_fail_over(const Claim *claim, const HostSample *host)
{
    (void)claim;
    return host->config.replica_no_failover;
}

/* Each subject has marked its primary FAIL, and has scheduled an election that has not timed out. */
SENTENCE_HOLDS(ELECTING)
{
    HostMask hosts = 0, primaries = 0;
    bool has_quorum = false;
    for (EACH_HOST(number, cluster_running(&claim->now) & claim->roles[NOUN_REPLICA])) {
        const HostSample *host = claim->now.hosts[number];
        SimTime end = runlog_time_of(host, host->election.auth_ms) + election_span(host);
        if (!(host->table.failed & mask_of(host->primary)) || end + TICK_PERIOD < claim->end.time)
            continue;
        hosts |= mask_of(number);
        primaries |= mask_of(host->primary);
        has_quorum |= count_is(claim->text.k, quorum_of_voters(host->table.voters));
    }
    return has_quorum && who_is_among(claim, hosts) && other_is_among(claim, primaries);
}

/* clang-format off */
SENTENCE_HOLDS(ELECTIONS)   { return sentence_holds_ELECTING(claim); }
FORM_HOLDS(ELECTION_LOST)   { return are_candidates(claim, has_lost); }
FORM_HOLDS(ELECTION_MISSED) { return are_candidates(claim, has_missed); }
FORM_HOLDS(AWAITING_VOTES)  { return are_candidates(claim, lacks_votes); }
FORM_HOLDS(ELECTION_DELAY)  { return are_candidates(claim, is_delayed); }
FORM_HOLDS(STALE_DATA)      { return are_candidates(claim, has_stale_data); }
FORM_HOLDS(NO_FAILOVER)     { return are_candidates(claim, may_not_fail_over); }
/* clang-format on */

/* Returns the running replicas of {other}. */
static HostMask running_replicas(const Claim *claim)
{
    return cluster_running(&claim->now) &
           cluster_replicas_of(&claim->now, claim->text.other.order[0]);
}

/* Returns the nodes that some running node has marked FAIL. */
static HostMask marked_nodes(const Claim *claim)
{
    HostMask marked = 0;
    for (EACH_HOST(host, cluster_running(&claim->now)))
        marked |= claim->now.hosts[host]->table.failed;
    return marked;
}

FORM_HOLDS(UNAWARE)
{
    const HostSample *replica = claim->now.hosts[claim->text.who.order[0]];
    return who_is_among(claim, running_replicas(claim)) &&
           other_is_among(claim, marked_nodes(claim) & ~replica->table.failed);
}

/* The replica need not have learned of the failure. */
FORM_HOLDS(NEVER_SYNCED)
{
    return are_candidates(claim, has_never_synced) ||
           (form_holds_UNAWARE(claim) &&
            has_never_synced(claim, claim->now.hosts[claim->text.who.order[0]]));
}

/* A node with that timeout has not marked a primary that is without a majority and has a running replica. */
FORM_HOLDS(DETECTING)
{
    HostMask running = cluster_running(&claim->now), away = without_majority(claim);
    for (EACH_HOST(number, running & with_node_timeout(claim))) {
        const SampledTable *table = &claim->now.hosts[number]->table;
        for (EACH_HOST(primary,
                       table->voters & ~table->failed & (away | table->old_ids | table->lost)))
            if (cluster_replicas_of(&claim->now, primary) & running) return true;
    }
    return false;
}

static bool has_few_reports(Claim *claim, HostMask voters)
{
    return mask_count(find_suspecting(claim, voters, claim->text.who.order[0])) <
           quorum_of_voters(voters);
}

FORM_HOLDS(UNDETECTED)
{
    return by_some_table(claim, has_few_reports);
}

FORM_HOLDS(BUS_CLOSED)
{
    HostMask closed = 0;
    for (EACH_HOST(host, claim->now.nodes))
        closed |= ~claim->now.hosts[host]->open_bus & ~mask_of(host);
    return who_is_among(claim, closed & claim->now.nodes);
}

FORM_HOLDS(REPLICA_CLOSED)
{
    return form_holds_BUS_CLOSED(claim) && who_is_among(claim, running_replicas(claim));
}

/* --- promotions --- */

static bool has_won(const HostSample *before, const HostSample *after)
{
    return change_is_promotion(before, after) && after->elections_won > before->elections_won;
}

/* If its primary has failed, it does not matter whether an operator had asked for the election too. Nor does a request
 * that has timed out, which the node forgets only at its next tick. A node that wins the same election again after a
 * demotion replaces no primary. */
static bool is_elected(const HostSample *before, const HostSample *after)
{
    return has_won(before, after) && after->election.epoch != before->epoch &&
           (!before->election.mf_can_start || before->table.failed & mask_of(before->primary) ||
            runlog_time_of(before, before->election.mf_end_ms) <= after->at.last.time);
}

static bool is_forced(const HostSample *before, const HostSample *after)
{
    return has_won(before, after) && before->election.mf_can_start &&
           !before->election.mf_offset_known;
}

/* A second request during the election makes the replica forget its primary's offset. */
static bool is_handed_over(const HostSample *before, const HostSample *after)
{
    const HostSample *asked = before;
    while (asked->before && asked->before->election.sent &&
           asked->before->election.epoch == before->election.epoch)
        asked = asked->before;
    return has_won(before, after) &&
           (before->election.mf_offset_known || asked->election.mf_offset_known);
}

static bool is_takeover(const HostSample *before, const HostSample *after)
{
    return change_is_promotion(before, after) && !has_won(before, after);
}

/* {other} has the primaries of {who}, before or after the changes. If both are lists of names, their order agrees. */
static bool pairs_with_primaries(Claim *claim, Changes changes, bool uses_old)
{
    const PrintedHosts *who = &claim->text.who, *other = &claim->text.other;
    HostMask primaries = 0, paired = 0;
    for (uint32_t i = 0; i < changes.samples.count; i++) {
        const HostSample *after = changes.samples.items[i];
        HostId primary = uses_old ? after->before->primary : after->primary;
        primaries |= mask_of(primary);
        for (uint32_t k = 0; k < mask_count(who->named) && k < mask_count(other->named); k++)
            if (who->order[k] == after->host && other->order[k] == primary)
                paired |= mask_of(after->host);
    }
    bool is_paired = mask_count(who->named) == changes.samples.count &&
                     mask_count(other->named) == changes.samples.count;
    return who_is_among(claim, changes.hosts) && other_is_among(claim, primaries) &&
           (!is_paired || paired == who->named);
}

bool claim_has_followed(Claim *claim, ChangeTest *test)
{
    bool holds = pairs_with_primaries(claim, claim_find(claim, test), false);
    claim->least = 1;
    return holds;
}

static bool has_replaced(Claim *claim, ChangeTest *test)
{
    Changes changes = claim_find(claim, test);
    HostMask must = changes.hosts;
    for (uint32_t i = 0; i < changes.samples.count && test == is_elected; i++) {
        if (!changes.samples.items[i]->before->election.mf_can_start) continue;
        must &= ~mask_of(changes.samples.items[i]->host);
        claim->least--;
    }
    return claim_names(claim, &claim->text.who, claim_select(&claim->text.who, must),
                       changes.hosts) &&
           count_is_within(claim->text.n, claim->least, claim->most) &&
           pairs_with_primaries(claim, changes, true);
}

/* clang-format off */
VERB_HOLDS(PROMOTE)  { return has_replaced(claim, is_elected); }
VERB_HOLDS(FORCE)    { return has_replaced(claim, is_forced); }
VERB_HOLDS(TAKEOVER) { return has_replaced(claim, is_takeover); }
/* clang-format on */

static bool is_handover_request(const HostSample *before, const HostSample *after)
{
    return change_is_failover_request(before, after) && !after->election.mf_can_start;
}

SENTENCE_HOLDS(HANDOVER_ASKED)
{
    return pairs_with_primaries(claim, claim_find(claim, is_handover_request), true);
}

VERB_HOLDS(HANDOVER)
{
    if (!claim->text.who.is_given && sentence_holds_HANDOVER_ASKED(claim))
        return true; /* the label */
    return pairs_with_primaries(claim, claim_find(claim, is_handed_over), true);
}

SENTENCE_HOLDS(HANDOVER_FIRST)
{
    HostMask restarted = 0;
    for (EACH_HOST(host, claim->now.nodes)) {
        const HostSample *exit = claim_find_last(claim, host, claim->end.time, change_is_exit);
        if (exit && claim_covers(claim, exit->at) && !exit->is_primary) restarted |= mask_of(host);
    }
    return other_is_among(claim, restarted) && verb_holds_HANDOVER(claim);
}

/* The deadline of a request has passed in the period, and its replica still followed the primary then. */
static bool has_timed_out_manually(Claim *claim, bool is_force)
{
    HostMask replicas = 0, primaries = 0;
    for (uint32_t i = 0; i < claim->now.next; i++) {
        const HostSample *asked = claim->log->samples.items[i];
        if (!asked->before || !change_is_failover_request(asked->before, asked) ||
            (claim->text.who.is_given && asked->election.mf_can_start != is_force))
            continue;
        SimSpan timeout = asked->config.manual_failover_ms * SIM_MS;
        SimTime due = asked->at.last.time + timeout;
        const HostSample *then = claim->now.hosts[asked->host];
        while (then->at.last.time + 2 * SIM_MS > due) then = then->before;
        if (due + SIM_MS < claim->begin.time || due > claim->end.time + SIM_MS ||
            !time_is(claim->text.t, timeout, 0) || then->process != asked->process ||
            then->election.mf_end_ms != asked->election.mf_end_ms)
            continue;
        replicas |= mask_of(asked->host);
        primaries |= mask_of(asked->primary);
        claim->most++;
    }
    claim->last_event = claim->end.time;
    return who_is_among(claim, replicas) && other_is_among(claim, primaries);
}

/* clang-format off */
VERB_HOLDS(ABANDON)           { return has_timed_out_manually(claim, false); }
SENTENCE_HOLDS(ABANDON_FORCE) { return has_timed_out_manually(claim, true); }
VERB_HOLDS(DEMOTE)            { return claim_has_followed(claim, change_is_demotion); }
/* clang-format on */

/* --- rules --- */

static bool needs_votes(const Claim *claim, const HostSample *host)
{
    return count_is(claim->text.n, quorum_of_voters(host->table.voters)) &&
           count_is(claim->text.m, mask_count(host->table.voters));
}

static bool counts_quorum(const Claim *claim, const ClusterSample *cluster, Flagging flagging)
{
    if (sample_is_voter(flagging.observer)) return needs_votes(claim, flagging.observer);
    for (EACH_HOST(host, cluster_select(cluster, sample_is_voter)))
        if (needs_votes(claim, cluster->hosts[host])) return true;
    return false;
}

SENTENCE_HOLDS(RULE_SUSPECT)
{
    return find_flagged(claim, false, counts_quorum) != 0;
}

SENTENCE_HOLDS(RULE_NEW_MAP)
{
    return claim_find(claim, is_elected).hosts != 0;
}

SENTENCE_HOLDS(RULE_TAKEOVER)
{
    return claim_find(claim, is_takeover).hosts != 0;
}

SENTENCE_HOLDS(RULE_FORCE)
{
    for (EACH_HOST(host, claim->now.nodes)) {
        const HostSample *asked =
            claim_find_last(claim, host, claim->end.time, change_is_failover_request);
        if (asked && asked->election.mf_can_start && needs_votes(claim, asked) &&
            asked->at.last.time + asked->config.manual_failover_ms * SIM_MS + SIM_MS >=
                claim->begin.time)
            return true;
    }
    return false;
}

SENTENCE_HOLDS(TWO_WINNERS)
{
    Claim any = *claim;
    any.text.who = (PrintedHosts){0};
    Changes changes = claim_find(&any, is_elected);
    uint64_t own = 0, rival = 0;
    for (uint32_t i = 0; i < changes.samples.count; i++) {
        const HostSample *after = changes.samples.items[i];
        uint64_t *epoch = mask_of(after->host) == claim->text.who.named ? &own : &rival;
        if (mask_of(after->before->primary) == claim->text.other.named && after->epoch > *epoch)
            *epoch = after->epoch;
    }
    return rival > 0 && own > rival;
}

/* If the handover has happened, the primary had paused its writes. */
SENTENCE_HOLDS(RULE_HANDOVER)
{
    Changes changes = claim_find(claim, is_handed_over);
    for (uint32_t i = 0; i < changes.samples.count; i++) {
        const HostSample *after = changes.samples.items[i],
                         *old = claim->now.hosts[after->before->primary];
        while (old && !(old->condition & (CONDITION_WRITES_PAUSED | CONDITION_ALL_PAUSED) &&
                        old->at.last.time <= after->at.last.time))
            old = old->before;
        if (!old) return false;
    }
    return changes.hosts || claim_find(claim, is_handover_request).hosts;
}
