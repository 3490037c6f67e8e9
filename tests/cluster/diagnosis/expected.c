/* expected.c -- the causes that follow from the injected faults (broken.h).
 *
 * For each kind of cause and each node, the diagnosis must name it, may name it, or must not. "May" is for
 * true statements that add nothing, and for states that change within the next moments. Besides the record
 * of faults, this reads only what an operator sees: INFO, CLUSTER NODES, keys by slot, and the log of elections. */
#include "tests/cluster/diagnosis/broken.h"

#include "sim/trace/record.h"
#include "sim/world/world.h"

#include <stdlib.h>
#include <string.h>

#define WHOLE     BROKEN_NODES_MAX /* stands in for the node if a cause is about no node */
#define VOTES_DUE (400 * SIM_MS)

typedef enum Need { NEED_NOT, NEED_MAY, NEED_MUST } Need;

typedef struct Seen {
    bool is_linked, was_linked; /* whether its replication link is up, and ever was */
    SimSpan silence;            /* how long its replication link has been silent or down */
    bool migrates, imports;
    uint64_t election; /* the epoch of its last election that it has not won; 0: none */
    SimTime asked_at, planned_at;
    bool had_rival;
} Seen;

typedef struct Expected {
    const Broken *broken;
    Seen seen[BROKEN_NODES_MAX];
    HostId main; /* a node of the majority side */
    Need needs[CAUSE_KIND_COUNT][WHOLE + 1];
    bool awaits_failover[BROKEN_NODES_MAX]; /* a cause must say why it has no successor yet */
} Expected;

#define EACH_HOST(host)                                                                            \
    HostId host = 0;                                                                               \
    (host) < broken->node_count;                                                                   \
    (host)++

static void expect(Expected *expected, CauseKind kind, HostId subject, Need need)
{
    if (need > expected->needs[kind][subject]) expected->needs[kind][subject] = need;
}

static Need must_if(bool is_certain)
{
    return is_certain ? NEED_MUST : NEED_MAY;
}

/* --- what an operator sees --- */

static long info_number(const char *info, const char *field)
{
    const char *at = strstr(info, field);
    return at ? strtol(at + strlen(field), NULL, 10) : 0;
}

static void read_replication(Expected *expected)
{
    const Broken *broken = expected->broken;
    uint32_t calls[BROKEN_NODES_MAX] = {0};
    for (EACH_HOST(host)) {
        Error err;
        Command call = {.kind = CMD_CALL,
                        .host = host,
                        .text = slice_of("INFO replication"),
                        .text2 = slice_of(CALL_TRUSTED)};
        (void)sim_submit(broken->sim, &call, &calls[host], &err);
    }
    sim_run_until(broken->sim, sim_now(broken->sim) + 5 * SIM_MS);
    for (EACH_HOST(host)) {
        Seen *seen = &expected->seen[host];
        const char *info = "";
        sim_call_status(broken->sim, calls[host], &info);
        seen->is_linked = strstr(info, "master_link_status:up") != NULL;
        long seconds = info_number(info, seen->is_linked ? "master_last_io_seconds_ago:"
                                                         : "master_link_down_since_seconds:");
        seen->was_linked = seconds >= 0;
        seen->silence = seconds > 0 ? (SimSpan)seconds * SIM_SEC : 0;
    }
}

static void read_open_slots(Expected *expected)
{
    const Broken *broken = expected->broken;
    Text nodes = {0};
    for (EACH_HOST(host)) {
        text_clear(&nodes);
        if (broken->nodes[host].is_primary) sim_nodes_text(broken->sim, host, &nodes);
        expected->seen[host].migrates = strstr(text_chars(&nodes), "->-") != NULL;
        expected->seen[host].imports = strstr(text_chars(&nodes), "-<-") != NULL;
    }
    text_deinit(&nodes);
}

static void read_elections(Expected *expected)
{
    const Trace *trace = sim_trace(expected->broken->sim);
    uint32_t candidates[256] = {0};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.host >= expected->broken->node_count) continue;
        Seen *seen = &expected->seen[record.host];
        if (record.type == TRACE_ELECTION_WON || record.type == TRACE_PROCESS_EXITED)
            seen->election = 0;
        if (record.type == TRACE_ELECTION_DELAYED)
            seen->planned_at = record.time + record.u.ELECTION_DELAYED.delay;
        if (record.type != TRACE_ELECTION_STARTED) continue;
        seen->election = record.u.ELECTION_STARTED.epoch;
        seen->asked_at = record.time;
        candidates[seen->election % ARRAY_LENGTH(candidates)]++;
    }
    for (HostId host = 0; host < expected->broken->node_count; host++) {
        Seen *seen = &expected->seen[host];
        seen->had_rival =
            seen->election > 0 && candidates[seen->election % ARRAY_LENGTH(candidates)] > 1;
    }
}

/* --- sides --- */

static bool are_connected(const Broken *broken, HostId a, HostId b)
{
    return broken_runs(broken, a) && broken_runs(broken, b) &&
           (a == b || (!broken->has_moved && broken->nodes[a].side == broken->nodes[b].side));
}

static bool is_present(const Expected *expected, HostId node)
{
    return are_connected(expected->broken, node, expected->main);
}

/* Ranks the side of the partition on which `node` is: first by its primaries with slots, and then by its nodes. */
static uint32_t weight_of_side(const Broken *broken, HostId node)
{
    uint32_t weight = 0;
    for (EACH_HOST(other)) {
        if (are_connected(broken, node, other))
            weight += broken->nodes[other].shards != 0 ? 101 : 1;
    }
    return weight;
}

/* Returns whether the node can open links to the others, but they cannot open a link to the node. */
static bool is_one_way(const Broken *broken, HostId node)
{
    return broken_runs(broken, node) &&
           (broken->nodes[node].has_closed_bus || broken->nodes[node].announces_wrongly);
}

static bool follows(const Broken *broken, HostId node, HostId primary)
{
    return broken_runs(broken, node) && !broken->nodes[node].is_primary &&
           broken->nodes[node].primary == primary;
}

/* Returns how many other nodes of the majority side have one of `flags` for `node`. *of is how many were examined. */
static uint32_t count_flags(const Expected *expected, HostId node, uint16_t flags, uint32_t *of)
{
    const Broken *broken = expected->broken;
    uint32_t count = *of = 0;
    for (EACH_HOST(observer)) {
        Belief belief;
        if (observer == node || !is_present(expected, observer)) continue;
        sim_belief(broken->sim, observer, sim_host_node(broken->sim, node), &belief);
        count += (belief.flags & flags) != 0;
        ++*of;
    }
    return count;
}

/* --- the faults themselves --- */

static void expect_writes(Expected *expected, HostId host)
{
    const Broken *broken = expected->broken;
    const BrokenNode *node = &broken->nodes[host];
    bool serves = is_present(expected, host) && node->shards != 0;
    uint32_t possible = 0; /* replicas that it has or may get */
    for (EACH_HOST(other)) {
        const BrokenNode *replica = &broken->nodes[other];
        bool may_come =
            broken->replicas > 1 || replica->primary == host || replica->shards & node->shards;
        possible += other != host && are_connected(broken, other, host) && may_come &&
                    (!replica->is_primary || replica->shards & node->shards) &&
                    !replica->has_wrong_masterauth && !node->announces_wrongly;
    }
    if (node->has_full_disk) expect(expected, CAUSE_DISK_FULL, host, NEED_MUST);
    if (node->has_full_memory) expect(expected, CAUSE_MEMORY_FULL, host, must_if(serves));
    if (node->min_replicas > 0)
        expect(expected, CAUSE_MIN_REPLICAS, host,
               must_if(serves && possible < node->min_replicas));
}

static void expect_node(Expected *expected, HostId host)
{
    const Broken *broken = expected->broken;
    const BrokenNode *node = &broken->nodes[host];
    SimTime now = sim_now(broken->sim);
    bool runs = broken_runs(broken, host);
    /* A full disk can end a process. */
    if (node->is_killed || (node->has_full_disk && !runs && !node->is_frozen))
        expect(expected, CAUSE_CRASHED, host, NEED_MUST);
    if (node->is_frozen) expect(expected, CAUSE_FROZEN, host, NEED_MUST);
    if (node->has_closed_bus) expect(expected, CAUSE_BUS_PORT_CLOSED, host, NEED_MUST);
    expect_writes(expected, host);
    if (!runs) return;
    if (node->announces_wrongly) expect(expected, CAUSE_WRONG_ADDRESS, host, NEED_MUST);
    if (node->side != broken->nodes[expected->main].side)
        expect(expected, CAUSE_MINORITY_SIDE, host, NEED_MUST);
    if (now < node->meets_until + 200 * SIM_MS)
        expect(expected, CAUSE_STUCK_HANDSHAKE, host, must_if(now < node->meets_until));
    if (node->has_wrong_masterauth && !node->is_primary)
        expect(expected, CAUSE_WRONG_MASTERAUTH, host,
               must_if(are_connected(broken, host, node->primary)));
    if (node->has_announced_wrongly && node->started_at > 0)
        expect(expected, CAUSE_OLD_OWN_ADDRESS, host, NEED_MAY);
    if (broken->has_moved) {
        bool is_sought = false;
        for (EACH_HOST(other))
            is_sought |= other != host && broken_runs(broken, other) &&
                         broken->nodes[other].side == node->side;
        expect(expected, CAUSE_STALE_ADDRESSES, host,
               must_if(is_sought && !is_one_way(broken, host)));
        expect(expected, CAUSE_OLD_OWN_ADDRESS, host, NEED_MAY);
    }
}

/* Is the host a primary with a key in a slot that it does not own? */
static bool has_foreign_keys(const Broken *broken, HostId number)
{
    const Host *host = world_host(broken->sim, number);
    for (uint32_t slot = 0; host->node && node_is_primary(host->node) && slot < SLOT_COUNT; slot++)
        if (keyspace_slot_counts(host->keys)[slot] > 0 &&
            host->node->owner[slot] != host->node->self)
            return true;
    return false;
}

/* Returns whether a cut between two hosts has healed so recently that TCP may not have retransmitted yet. The doubling
 * delay (protocol.md §17.6) is at most the length of the cut plus 0.2 s, and its end is recorded up to 0.1 s late. */
static bool may_await_retransmission(const Broken *broken, HostId one, HostId other)
{
    const Trace *trace = sim_trace(broken->sim);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord cut, heal;
        NetRuleState rule;
        Error err;
        trace_get(trace, seq, &cut);
        if (!rule_begins(&cut) || !rule_read(&cut, &rule, &err) ||
            !(rule_cuts_path(&rule, one, other) || rule_cuts_path(&rule, other, one)))
            continue;
        for (uint64_t later = seq + 1; later <= trace_count(trace); later++) {
            trace_get(trace, later, &heal);
            if (heal.type == TRACE_NET_RULE_REMOVED && heal.u.NET_RULE_REMOVED.rule == rule.rule &&
                sim_now(broken->sim) < heal.time + (heal.time - cut.time) + 320 * SIM_MS)
                return true;
        }
    }
    return false;
}

/* Allows the causes that pass by themselves, or that only say that redundancy is missing. */
static void expect_consequences(Expected *expected, HostId host)
{
    const Broken *broken = expected->broken;
    const BrokenNode *node = &broken->nodes[host];
    uint32_t of;
    if (has_foreign_keys(broken, host)) expect(expected, CAUSE_STRANDED_KEYS, host, NEED_MAY);
    if (!broken_runs(broken, host)) return;
    if (node->started_at > 0 && sim_now(broken->sim) < node->started_at + 200 * SIM_MS)
        expect(expected, CAUSE_STARTING, host, NEED_MAY);
    if (!sim_converged(broken->sim, NULL)) expect(expected, CAUSE_CONVERGING, host, NEED_MAY);
    if (node->shards != 0) {
        if (sim_self(broken->sim, host)->state != STATE_OK)
            expect(expected, CAUSE_REJOIN_DELAY, host, NEED_MAY);
        if (count_flags(expected, host, FLAG_FAIL, &of) > 0)
            expect(expected, CAUSE_STILL_MARKED, host, NEED_MAY);
        for (EACH_HOST(other)) {
            if (!is_present(expected, other)) expect(expected, CAUSE_LOST_REPLICA, host, NEED_MAY);
        }
    }
    if (node->is_primary || node->primary == HOST_NONE) return;
    if (!expected->seen[host].is_linked || may_await_retransmission(broken, host, node->primary))
        expect(expected, CAUSE_REPLICA_SYNCING, host, NEED_MAY);
    const BrokenNode *source = &broken->nodes[node->primary];
    bool is_sub_replica = broken_runs(broken, node->primary) && !source->is_primary;
    if (source->announces_wrongly || node->has_full_disk || is_sub_replica)
        expect(expected, CAUSE_REPLICA_DISCONNECTED, host, NEED_MAY);
}

static void expect_slots(Expected *expected, uint32_t index)
{
    const Broken *broken = expected->broken;
    const BrokenShard *shard = &broken->shards[index];
    HostId owner = broken_owner(broken, index);
    bool is_listed = false;
    for (EACH_HOST(host)) {
        const Seen *seen = &expected->seen[host];
        is_listed |= sim_owner_seen(broken->sim, host, shard->slot) != NODE_NONE;
        if (host != owner && broken_runs(broken, host) && broken->nodes[host].shards >> index & 1)
            expect(expected, CAUSE_TWO_OWNERS, owner,
                   must_if(broken->nodes[host].side != broken->nodes[owner].side));
        if (seen->migrates) expect(expected, CAUSE_OPEN_SLOT, host, NEED_MUST);
        if (seen->imports && shard->source != HOST_NONE) {
            expect(expected, CAUSE_OPEN_SLOT, shard->source, NEED_MAY);
            expect(expected, CAUSE_OPEN_SLOT, owner, NEED_MAY);
            if (owner != shard->source || !is_present(expected, owner) || is_one_way(broken, owner))
                expect(expected, CAUSE_IMPORT_BLOCKED, host, NEED_MAY);
        }
    }
    /* A primary that starts with keys of an unassigned slot claims it. */
    if (shard->released_by != HOST_NONE)
        expect(expected, CAUSE_UNCOVERED_SLOTS, WHOLE, must_if(!is_listed));
}

/* --- failovers --- */

/* Returns whether the replica's data is too old for a failover (protocol.md §6.2): certainly (NEED_MUST), perhaps by
 * the time of an election (NEED_MAY), or not. */
static Need staleness(const Expected *expected, HostId replica)
{
    const Seen *seen = &expected->seen[replica];
    SimSpan timeout = expected->broken->timeout, limit = 11 * timeout + BROKEN_PING_S * SIM_SEC;
    if (!seen->was_linked) return NEED_NOT;
    if (seen->silence > limit + SIM_SEC) return seen->is_linked ? NEED_MAY : NEED_MUST;
    return seen->silence + 6 * timeout + 2 * SIM_SEC > limit ? NEED_MAY : NEED_NOT;
}

static Need is_barred(const Expected *expected, HostId replica)
{
    if (expected->broken->nodes[replica].has_no_failover || !expected->seen[replica].was_linked)
        return NEED_MUST;
    return staleness(expected, replica);
}

static void expect_bars(Expected *expected, HostId replica, Need most)
{
    Need stale = staleness(expected, replica);
    if (expected->broken->nodes[replica].has_no_failover)
        expect(expected, CAUSE_NO_FAILOVER, replica, most);
    if (!expected->seen[replica].was_linked) expect(expected, CAUSE_NEVER_SYNCED, replica, most);
    expect(expected, CAUSE_STALE_REPLICA, replica, stale < most ? stale : most);
}

/* Allows the causes that explain why `replica` has not replaced `primary` yet. A diagnosis may name any replica. */
static void expect_wait(Expected *expected, HostId primary, HostId replica)
{
    const Seen *seen = &expected->seen[replica];
    SimSpan timeout = expected->broken->timeout;
    SimTime now = sim_now(expected->broken->sim);
    SimSpan age = now - seen->asked_at;
    SimSpan retry = timeout > SIM_SEC ? 4 * timeout : 4 * SIM_SEC;
    uint32_t observers, marks = count_flags(expected, primary, FLAG_FAIL, &observers);
    bool may_wait = seen->election > 0 && age < retry + 200 * SIM_MS;
    bool must_wait = may_wait && age > VOTES_DUE && age + 200 * SIM_MS < retry;
    if (may_wait)
        expect(expected, seen->had_rival ? CAUSE_SPLIT_VOTE : CAUSE_ELECTION_RETRY, replica,
               NEED_MAY);
    /* An election that the replica has won, or that another replica has made needless, also delays its next one. */
    if (seen->planned_at > 0 && seen->planned_at < now &&
        now < seen->planned_at + retry + SIM_SEC && seen->election == 0)
        expect(expected, CAUSE_ELECTION_RETRY, replica, NEED_MAY);
    if (marks < observers) expect(expected, CAUSE_AWAITING_TIMEOUT, primary, NEED_MAY);
    if (marks > 0 && !must_wait) expect(expected, CAUSE_ELECTION, replica, NEED_MAY);
}

static bool has_one_way_voter(const Expected *expected)
{
    const Broken *broken = expected->broken;
    bool found = false;
    for (uint32_t i = 0; i < broken->primaries; i++)
        found |= is_one_way(broken, broken_owner(broken, i));
    return found;
}

static void expect_failover(Expected *expected, HostId primary, bool has_voters)
{
    const Broken *broken = expected->broken;
    uint32_t of, running = 0, present = 0, candidates = 0;
    bool is_lost = !is_present(expected, primary);
    /* A primary that is back can still be replaced, and one that cannot be reached never loses its FAIL flag. */
    if (!is_lost && count_flags(expected, primary, FLAG_PFAIL | FLAG_FAIL, &of) == 0 &&
        !(is_one_way(broken, primary) && has_one_way_voter(expected)))
        return;
    for (EACH_HOST(replica)) {
        if (!follows(broken, replica, primary)) continue;
        running++;
        present += is_present(expected, replica);
        if (!has_voters || !is_present(expected, replica)) continue;
        if (has_one_way_voter(expected) || is_one_way(broken, replica))
            expect(expected, CAUSE_VOTES_UNREACHABLE, replica, NEED_MAY);
        if (is_barred(expected, replica) == NEED_MUST) continue;
        candidates++;
        expect_wait(expected, primary, replica);
    }
    if (present == 0)
        expect(expected, CAUSE_NO_REPLICA, primary,
               must_if(is_lost && (has_voters || running == 0)));
    for (EACH_HOST(replica)) {
        if (follows(broken, replica, primary))
            expect_bars(expected, replica,
                        must_if(is_lost && candidates == 0 && is_present(expected, replica)));
    }
    if (has_voters && has_one_way_voter(expected))
        expect(expected, CAUSE_FAILURE_UNDETECTED, primary, NEED_MAY);
    expected->awaits_failover[primary] = is_lost && candidates > 0;
}

/* Returns the owner of the shard as the majority side sees it, which may not know of a takeover behind a partition. */
static HostId owner_for_majority(const Expected *expected, uint32_t shard)
{
    const Broken *broken = expected->broken;
    HostId owner = broken_owner(broken, shard);
    NodeId listed =
        sim_owner_seen(broken->sim, expected->main, (uint16_t)(broken->shards[shard].slot + 1));
    return is_present(expected, owner) || listed == NODE_NONE ? owner
                                                              : sim_node_host(broken->sim, listed);
}

static void expect_all(Expected *expected)
{
    const Broken *broken = expected->broken;
    uint32_t voters = 0;
    for (uint32_t i = 0; i < broken->primaries; i++)
        voters += is_present(expected, owner_for_majority(expected, i));
    bool has_voters = voters > broken->primaries / 2;
    memset(expected->needs, 0, sizeof(expected->needs));
    memset(expected->awaits_failover, 0, sizeof(expected->awaits_failover));
    for (EACH_HOST(host)) {
        expect_node(expected, host);
        expect_consequences(expected, host);
    }
    for (uint32_t i = 0; i < broken->primaries; i++) {
        HostId owner = owner_for_majority(expected, i);
        expect_slots(expected, i);
        if (!broken_runs(broken, expected->main)) continue; /* no node runs to explain a failover */
        expect_failover(expected, owner, has_voters);
        if (!has_voters && !is_present(expected, owner))
            expect(expected, CAUSE_TOO_FEW_VOTERS, owner, NEED_MUST);
    }
    if (broken->has_client && broken->client_side != broken->nodes[expected->main].side)
        expect(expected, CAUSE_CLIENT_CUT_OFF, WHOLE, NEED_MUST);
}

/* --- the comparison --- */

static bool is_about_all_its_hosts(CauseKind kind)
{
    return kind == CAUSE_CRASHED || kind == CAUSE_FROZEN || kind == CAUSE_STARTING ||
           kind == CAUSE_MINORITY_SIDE || kind == CAUSE_TOO_FEW_VOTERS ||
           kind == CAUSE_BUS_PORT_CLOSED || kind == CAUSE_STALE_ADDRESSES ||
           kind == CAUSE_OLD_OWN_ADDRESS || kind == CAUSE_STILL_MARKED ||
           kind == CAUSE_REJOIN_DELAY || kind == CAUSE_CONVERGING;
}

typedef bool Named[CAUSE_KIND_COUNT][WHOLE + 1];

static void read_subjects(const Diagnosis *diagnosis, Named named)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        bool is_whole = cause->kind == CAUSE_UNCOVERED_SLOTS ||
                        cause->kind == CAUSE_CLIENT_CUT_OFF || cause->hosts.count == 0;
        named[cause->kind][WHOLE] |= is_whole;
        for (uint32_t k = 0; !is_whole && k < cause->hosts.count; k++) {
            bool is_subject = k == 0 || k + cause->more >= cause->hosts.count ||
                              is_about_all_its_hosts(cause->kind);
            if (is_subject) named[cause->kind][cause->hosts.items[k]] = true;
        }
    }
}

static bool explains_wait(const Expected *expected, Named named, HostId primary)
{
    static const CauseKind of_replica[] = {CAUSE_ELECTION, CAUSE_ELECTION_RETRY, CAUSE_SPLIT_VOTE,
                                           CAUSE_VOTES_UNREACHABLE, CAUSE_STALE_REPLICA};
    const Broken *broken = expected->broken;
    bool explains =
        named[CAUSE_AWAITING_TIMEOUT][primary] || named[CAUSE_FAILURE_UNDETECTED][primary];
    for (EACH_HOST(replica)) {
        for (size_t i = 0; i < ARRAY_LENGTH(of_replica) && follows(broken, replica, primary); i++)
            explains |= named[of_replica[i]][replica];
    }
    return explains;
}

static void compare(const Expected *expected, Named named, Text *out)
{
    for (int kind = 0; kind < CAUSE_UNKNOWN; kind++) {
        for (HostId host = 0; host <= WHOLE; host++) {
            Need need = expected->needs[kind][host];
            if (named[kind][host] ? need != NEED_NOT : need != NEED_MUST) continue;
            text_append(out, "      %s: %s", named[kind][host] ? "invented" : "missing",
                        cause_id((CauseKind)kind));
            if (host != WHOLE) text_append(out, " n%u", host + 1u);
            text_append(out, "\n");
        }
    }
    for (HostId host = 0; host < WHOLE; host++) {
        if (expected->awaits_failover[host] && !explains_wait(expected, named, host))
            text_append(out, "      missing: why n%u is not replaced yet\n", host + 1u);
    }
}

/* If sides of a partition tie in primaries with slots and in nodes, the diagnosis may take any for the majority. */
void expected_compare(const Broken *broken, const Diagnosis *diagnosis, Text *mismatches)
{
    Expected expected = {.broken = broken};
    Named named = {{false}};
    Text best = {0}, found = {0};
    uint32_t most = 0, tried = 0;
    SimImage *image = sim_save(broken->sim);
    read_open_slots(&expected);
    read_elections(&expected);
    read_replication(&expected);
    sim_load(broken->sim, image);
    sim_image_destroy(image);
    read_subjects(diagnosis, named);
    for (EACH_HOST(host))
        most = weight_of_side(broken, host) > most ? weight_of_side(broken, host) : most;
    for (EACH_HOST(host)) {
        if (weight_of_side(broken, host) < most) continue;
        expected.main = host;
        text_clear(&found);
        expect_all(&expected);
        compare(&expected, named, &found);
        if (tried++ > 0 && found.size >= best.size) continue;
        text_clear(&best);
        text_append(&best, "%s", text_chars(&found));
    }
    text_append(mismatches, "%s", text_chars(&best));
    text_deinit(&best);
    text_deinit(&found);
}
