/* predicates_service.c -- This file has the predicates of the sentences on why a node does not serve, and on the state
 * of the cluster at the start and at the end (claim.h). */
#include "tests/sentences/claim.h"

#include "sim/config/rule.h"
#include "sim/world/world.h"

/* --- conditions of servers --- */

static HostMask with_condition(const Claim *claim, uint16_t flags)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, claim->now.nodes))
        hosts |= claim->now.hosts[host]->condition & flags ? mask_of(host) : 0;
    return hosts;
}

/* Returns whether each subject has been among those that `select` returns at some time of the period. */
static bool has_been(Claim *claim, HostMask (*select)(const Claim *))
{
    Claim then = *claim;
    HostMask hosts = 0, last = 0, primaries = 0;
    then.now = cluster_at(claim->log, claim->begin, true);
    claim->least = 1;
    claim->last_event = claim->end.time;
    for (;; cluster_step(&then.now)) {
        /* A hold becomes a block without a change of the host. */
        then.now.sampled = then.now.next < claim->now.next
                               ? claim->log->samples.items[then.now.next]->at.last.time
                               : claim->end.time;
        HostMask present = select(&then);
        claim->most += mask_count(present & ~last);
        if (present & ~last) primaries |= present & cluster_select(&then.now, sample_is_voter);
        hosts |= last = present;
        if (then.now.next >= claim->now.next) break;
    }
    claim->roles[NOUN_PRIMARY] = primaries;
    return who_is_among(claim, hosts);
}

/* clang-format off */
static HostMask out_of_memory(const Claim *claim)  { return with_condition(claim, CONDITION_OOM); }
static HostMask cannot_save(const Claim *claim)    { return with_condition(claim, CONDITION_MISCONF); }
static HostMask lack_replicas(const Claim *claim)  { return with_condition(claim, CONDITION_NOREPLICAS); }
static HostMask paused(const Claim *claim)         { return with_condition(claim, CONDITION_WRITES_PAUSED |
                                                                          CONDITION_ALL_PAUSED); }
static HostMask blocked(const Claim *claim)        { return cluster_blocked(&claim->now); }
static HostMask evicting(const Claim *claim)       { return with_condition(claim, CONDITION_HAS_EVICTED); }

SENTENCE_HOLDS(EVICTED)      { claim->begin = (Moment){0, 0}; return has_been(claim, evicting); }
VERB_HOLDS(OOM)              { return has_been(claim, out_of_memory); }
VERB_HOLDS(MISCONF)          { return has_been(claim, cannot_save); }
VERB_HOLDS(NOREPLICAS)       { return has_been(claim, lack_replicas); }
VERB_HOLDS(PAUSE)            { return has_been(claim, paused); }
FORM_HOLDS(OOM)              { return who_is_among(claim, out_of_memory(claim)); }
FORM_HOLDS(MISCONF)          { return who_is_among(claim, cannot_save(claim)); }
FORM_HOLDS(NOREPLICAS)       { return who_is_among(claim, lack_replicas(claim)); }
FORM_HOLDS(PAUSED)           { return who_is_among(claim, paused(claim)); }
FORM_HOLDS(LOADING)          { return who_is_among(claim, with_condition(claim, CONDITION_LOADING)); }
FORM_HOLDS(SILENT)           { return who_is_among(claim, claim->now.nodes & ~cluster_responsive(&claim->now)); }
VERB_HOLDS(BLOCK)            { return has_been(claim, blocked); }
/* clang-format on */

static bool is_hindered(const HostSample *host)
{
    return host->condition & ~(CONDITION_READS_WHEN_DOWN | CONDITION_SAVE_FAILS) ||
           host->blocker != BY_NOTHING || host->status == PROCESS_IS_FROZEN;
}

/* A node that was blocked updates its cluster_state only afterwards, in its first turns. */
static bool has_resumed(const HostSample *after)
{
    const HostSample *past = after;
    if (is_hindered(after) || !after->is_ok) return false;
    while (past->before && !past->before->is_ok && !is_hindered(past->before)) past = past->before;
    return past->before && is_hindered(past->before) &&
           past->at.last.time + SAMPLE_SPACING >= after->at.last.time;
}

/* A condition counts when it has lasted for a moment, so the change may precede the episode. */
VERB_HOLDS(RESUME)
{
    HostMask hosts = 0;
    for (EACH_HOST(number, claim->now.nodes)) {
        for (const HostSample *after = claim->now.hosts[number];
             after->before && after->at.last.time + SAMPLE_SPACING >= claim->begin.time;
             after = after->before) {
            if (!has_resumed(after)) continue;
            hosts |= mask_of(number);
            claim->most++;
        }
    }
    claim->last_event = claim->end.time;
    return who_is_among(claim, hosts);
}

/* A host that waits for its disk in turn after turn also counts between two of these waits, if the pause is shorter
 * than the 10 ms for which a change of condition must last to be reported. */
static HostMask find_waiting_for_disk(const ClusterSample *now)
{
    HostMask hosts = 0;
    for (EACH_HOST(number, cluster_running(now))) {
        const HostSample *last = now->hosts[number];
        SimTime end = last->busy_until + 10 * SIM_MS;
        if (now->time < last->busy_until && last->blocker == BY_DISK) hosts |= mask_of(number);
        if (now->time < last->busy_until || now->time >= end) continue;
        while (last->before && last->blocker == BY_NOTHING) last = last->before;
        ClusterSample later = cluster_at(now->log, (Moment){UINT64_MAX, end}, true);
        if (last->blocker == BY_DISK && later.hosts[number]->blocker == BY_DISK &&
            cluster_blocked(&later) & mask_of(number))
            hosts |= mask_of(number);
    }
    return hosts;
}

static bool is_blocked_by(const Claim *claim, Blocker blocker)
{
    HostMask hosts = 0;
    for (EACH_HOST(number, cluster_blocked(&claim->now))) {
        const HostSample *host = claim->now.hosts[number];
        if (host->blocker == blocker &&
            (blocker != BY_MIGRATE || mask_of(host->migrate_target) == claim->text.other.named))
            hosts |= mask_of(number);
    }
    return who_is_among(claim, hosts);
}

/* clang-format off */
FORM_HOLDS(MIGRATE)      { return is_blocked_by(claim, BY_MIGRATE); }
FORM_HOLDS(SCRIPT)       { return is_blocked_by(claim, BY_SCRIPT); }
FORM_HOLDS(DISK_WAIT)    { return who_is_among(claim, find_waiting_for_disk(&claim->now)); }
FORM_HOLDS(LONG_COMMAND) { return is_blocked_by(claim, BY_COMMAND); }
/* clang-format on */

/* --- cluster_state:fail --- */

typedef bool NodeTest(const Claim *claim, const HostSample *host);

static HostMask select_running(const Claim *claim, NodeTest *test)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, cluster_running(&claim->now)))
        hosts |= test(claim, claim->now.hosts[host]) ? mask_of(host) : 0;
    return hosts;
}

static bool refuses_for_owner(const Claim *claim, const HostSample *host)
{
    HostId owner = claim->text.other.order[0];
    return !host->is_ok && host->config.require_full_coverage &&
           host->table.failed & claim->text.other.named &&
           host->table.slots[owner] != SLOTS_EMPTY &&
           count_is(claim->text.n, sim_slot_count(claim->log->sim, host->table.slots[owner]));
}

static bool keeps_mark(const Claim *claim, const HostSample *host)
{
    return refuses_for_owner(claim, host) && cluster_peers(&claim->now, host->host) &
                                                 cluster_responsive(&claim->now) &
                                                 claim->text.other.named;
}

static bool lacks_owners(const Claim *claim, const HostSample *host)
{
    return !host->is_ok && host->config.require_full_coverage &&
           count_is(claim->text.n, SLOT_COUNT - host->assigned);
}

static bool is_in_minority(const Claim *claim, const HostSample *host)
{
    Claim own = *claim;
    own.roles[NOUN_PRIMARY] = host->table.voters;
    return !host->is_ok && !sample_counts_majority(host) &&
           count_is(claim->text.m, mask_count(host->table.voters)) &&
           other_is_among(&own, host->table.suspected & host->table.voters);
}

/* clang-format off */
FORM_HOLDS(STILL_MARKED) { return who_is_among(claim, select_running(claim, keeps_mark)); }
FORM_HOLDS(FAILED_OWNER) { return who_is_among(claim, select_running(claim, refuses_for_owner)); }
FORM_HOLDS(UNCOVERED)    { return who_is_among(claim, select_running(claim, lacks_owners)); }
FORM_HOLDS(MINORITY)     { return who_is_among(claim, select_running(claim, is_in_minority)); }
/* clang-format on */

static SimTime end_of_rejoin_delay(const HostSample *host)
{
    uint32_t delay_ms = host->config.node_timeout_ms;
    if (host->minority_ms == 0 || !host->is_primary || !rule_on(&host->rules, RULE_REJOIN_DELAY))
        return 0;
    return runlog_time_of(host, host->minority_ms + (delay_ms < 500    ? 500
                                                     : delay_ms > 5000 ? 5000
                                                                       : delay_ms));
}

static SimTime end_of_start_delay(const HostSample *host)
{
    bool applies =
        host->started_ms > 0 && host->is_primary && rule_on(&host->rules, RULE_WRITABLE_DELAY);
    return applies ? runlog_time_of(host, host->started_ms + 2000) : 0;
}

/* The delays of all subjects end by the printed time, and one of them at it. A node notices that at its next tick. */
static bool are_delayed(const Claim *claim, SimTime (*end_of)(const HostSample *),
                        bool needs_majority)
{
    HostMask hosts = 0, last = 0;
    for (EACH_HOST(number, cluster_running(&claim->now))) {
        const HostSample *host = claim->now.hosts[number];
        SimTime end = end_of(host);
        if (host->is_ok || end == 0 ||
            (claim->text.t.is_given && end > claim->text.t.most + SIM_MS) ||
            end + TICK_PERIOD < claim->now.time ||
            (needs_majority && !sample_counts_majority(host)))
            continue;
        hosts |= mask_of(number);
        if (time_is(claim->text.t, end, SIM_MS)) last |= mask_of(number);
    }
    return who_is_among(claim, hosts) && claim_select(&claim->text.who, last);
}

/* Each subject was promoted after it had last counted a minority. */
FORM_HOLDS(PROMOTED_DELAY)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, cluster_running(&claim->now))) {
        const HostSample *won = claim_find_last(claim, host, claim->end.time, change_is_promotion);
        if (won && won->minority_ms > 0 && won->minority_ms == claim->now.hosts[host]->minority_ms)
            hosts |= mask_of(host);
    }
    return who_is_among(claim, hosts) && are_delayed(claim, end_of_rejoin_delay, false);
}

/* clang-format off */
FORM_HOLDS(REJOIN_DELAY) { return are_delayed(claim, end_of_rejoin_delay, true); }
FORM_HOLDS(STARTING)     { return are_delayed(claim, end_of_start_delay, false); }
/* clang-format on */

/* --- slots and addresses --- */

static bool claims(const Claim *claim, const HostSample *host, uint32_t slot)
{
    return sample_is_voter(host) && slot < SLOT_COUNT &&
           bitpool_has(claim->log->sim->slots, host->slots, slot);
}

static bool accepts_stale_writes(const Claim *claim, const HostSample *host)
{
    const HostSample *rival = claim->now.hosts[claim->text.other.order[0]];
    if (!sample_is_voter(host) || rival->epoch <= host->epoch) return false;
    uint32_t slot = bitset_next(bitpool_words(claim->log->sim->slots, host->slots), SLOT_COUNT, 0);
    HostId at = host->host;
    return claims(claim, rival, slot) &&
           cluster_request(&claim->now, at, (uint16_t)slot, ACCESS_WRITE, &at) == RESULT_SERVED;
}

static bool redirects_by_ask(const Claim *claim, const HostSample *host)
{
    uint16_t slot = (uint16_t)claim->text.slot.value;
    return host->is_ok && claims(claim, host, slot) &&
           mask_of(sample_open_peer(host, slot, false)) == claim->text.other.named;
}

static bool ignores_claim(const Claim *claim, const HostSample *host)
{
    uint16_t slot = (uint16_t)claim->text.slot.value;
    HostId listed = sample_listed_owner(&claim->now, host, slot), owners[SLOT_COUNT];
    cluster_owners(&claim->now, owners);
    return mask_of(sample_open_peer(host, slot, true)) == claim->text.other.named &&
           owners[slot] != listed;
}

static bool refuses_for_slot(const Claim *claim, const HostSample *host)
{
    HostId listed = sample_listed_owner(&claim->now, host, (uint16_t)claim->text.slot.value);
    return !host->is_ok && host->config.require_full_coverage &&
           (listed == HOST_NONE || host->table.failed & mask_of(listed));
}

static bool announces_wrong_address(const Claim *claim, const HostSample *host)
{
    (void)claim;
    return host->has_wrong_address;
}

static bool has_old_address(const Claim *claim, const HostSample *host)
{
    for (EACH_HOST(other, cluster_running(&claim->now) & ~mask_of(host->host)))
        if (claim->now.hosts[other]->table.lost & mask_of(host->host)) return true;
    return false;
}

static bool has_old_id(const Claim *claim, const HostSample *host)
{
    for (EACH_HOST(other, cluster_running(&claim->now)))
        if (claim->now.hosts[other]->table.old_ids & mask_of(host->host)) return true;
    return false;
}

static bool has_wrong_password(const Claim *claim, const HostSample *host)
{
    return host->has_wrong_password && mask_of(host->primary) == claim->text.other.named;
}

/* clang-format off */
FORM_HOLDS(SPLIT_BRAIN)      { return who_is_among(claim, select_running(claim, accepts_stale_writes)); }
FORM_HOLDS(OPEN_SLOT)        { return who_is_among(claim, select_running(claim, redirects_by_ask)); }
FORM_HOLDS(IMPORT_BLOCKED)   { return who_is_among(claim, select_running(claim, ignores_claim)); }
SENTENCE_HOLDS(IMPORTER_STOPS) { return who_is_among(claim, select_running(claim, refuses_for_slot)); }
FORM_HOLDS(WRONG_ADDRESS)    { return who_is_among(claim, select_running(claim, announces_wrong_address)); }
FORM_HOLDS(STALE_ADDRESS)    { return who_is_among(claim, select_running(claim, has_old_address)); }
FORM_HOLDS(NEW_IDENTITY)     { return who_is_among(claim, select_running(claim, has_old_id)); }
FORM_HOLDS(WRONG_MASTERAUTH) { return who_is_among(claim, select_running(claim, has_wrong_password)); }
/* clang-format on */

/* --- the start and the end --- */

static bool is_cluster_node(const HostSample *host)
{
    return host->status == PROCESS_RUNNING && host->config.cluster_enabled;
}

static uint32_t count_owned_slots(const Claim *claim)
{
    uint64_t slots[LOGGED_WORDS] = {0};
    for (EACH_HOST(host, cluster_running(&claim->now) & claim->roles[NOUN_PRIMARY])) {
        const uint64_t *own = bitpool_words(claim->log->sim->slots, claim->now.hosts[host]->slots);
        for (uint32_t i = 0; i < LOGGED_WORDS; i++) slots[i] |= own[i];
    }
    return bitset_count(slots, LOGGED_WORDS);
}

static uint32_t count_running(const Claim *claim, Noun noun)
{
    return mask_count(cluster_select(&claim->now, is_cluster_node) & claim->roles[noun]);
}

static bool is_at_level_0(const Claim *claim)
{
    return claim->log->sim->config.trace_level == 0;
}

/* clang-format off */
VERB_HOLDS(START)            { return claim->begin.seq == 0; }
VERB_HOLDS(SAY)              { return claim->log->sim->story.say > 0; }
VERB_HOLDS(QUESTION)         { return claim->log->sim->story.predict > 0; }
SENTENCE_HOLDS(NO_NODES)     { return cluster_running(&claim->now) == 0; }
SENTENCE_HOLDS(NO_BELIEFS)   { return is_at_level_0(claim) &&
                                      count_is(claim->text.n, count_running(claim, NOUN_NODE)); }
SENTENCE_HOLDS(NO_SLOTS)     { return count_owned_slots(claim) == 0 &&
                                      count_is(claim->text.n, count_running(claim, NOUN_NODE)); }
SENTENCE_HOLDS(ALL_OWNED)    { return count_owned_slots(claim) == SLOT_COUNT && sentence_holds_ROLES(claim); }
SENTENCE_HOLDS(ALL_UNCOPIED) { return count_running(claim, NOUN_REPLICA) == 0 && sentence_holds_ALL_OWNED(claim); }
SENTENCE_HOLDS(END_FAILED)   { return count_is(claim->text.n, sim_failed_expects(claim->log->sim)); }
SENTENCE_HOLDS(COST_UNKNOWN) { return is_at_level_0(claim) || claim->log->sim->config.skips_observations; }
/* clang-format on */

SENTENCE_HOLDS(STARTS_DOWN)
{
    return who_is_among(claim, claim->now.nodes & ~cluster_running(&claim->now));
}

SENTENCE_HOLDS(STANDALONE)
{
    return count_running(claim, NOUN_NODE) == 0 &&
           count_is(claim->text.n, mask_count(cluster_running(&claim->now)));
}

SENTENCE_HOLDS(ROLES)
{
    return count_is(claim->text.n, count_running(claim, NOUN_PRIMARY)) &&
           count_is(claim->text.m, count_running(claim, NOUN_REPLICA));
}

/* The subjects own slots, and have no replica that runs, is in sync, and exchanges packets with them. */
FORM_HOLDS(EXPOSED)
{
    HostMask exposed =
        claim->roles[NOUN_PRIMARY] & cluster_members(&claim->now) & ~cluster_replaced(&claim->now);
    for (EACH_HOST(number, cluster_running(&claim->now))) {
        const HostSample *host = claim->now.hosts[number];
        if (host->link == REPL_CONNECTED)
            exposed &= ~(mask_of(host->primary) & cluster_linked(&claim->now, number));
    }
    return who_is_among(claim, exposed);
}
