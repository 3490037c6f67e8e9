/* predicates_data.c -- This file has the predicates of the sentences on writes and keys that are lost or at risk
 * (claim.h).
 *
 * Whether data in transit can still arrive only the simulator's counters know, which tests/cluster/facts compares with
 * what clients miss. So a number of losses must equal those counters, one of writes at risk must not exceed them, and
 * the memories and files must lack that many keys. */
#include "tests/sentences/claim.h"

#include <stddef.h>

#define COUNTER(name) offsetof(HostSample, name)

static uint64_t sum_of(const ClusterSample *cluster, HostMask hosts, size_t counter)
{
    uint64_t sum = 0;
    for (EACH_HOST(host, hosts & cluster->nodes))
        sum += *(const uint64_t *)((const char *)cluster->hosts[host] + counter);
    return sum;
}

static uint64_t total_of(const Claim *claim, size_t counter)
{
    return sum_of(&claim->now, claim->now.nodes, counter);
}

static uint64_t growth_of(const Claim *claim, HostMask hosts, size_t counter)
{
    return sum_of(&claim->now, hosts, counter) - sum_of(&claim->first, hosts, counter);
}

static HostMask subjects_of(const Claim *claim)
{
    return claim_select(&claim->text.who, claim->now.nodes);
}

/* --- acknowledged writes --- */

/* A write that was sent twice can be lost while its key survives from the other attempt. */
static bool is_lost_write(const Claim *claim, const CountedKey *key)
{
    return subjects_of(claim) & mask_of(key->writer) && (key->appliers == 0 || key->is_repeated);
}

/* A replica that the others have forgotten keeps its copy until it is reset. */
static bool is_lost_for_certain(const Claim *claim, const CountedKey *key)
{
    return is_lost_write(claim, key) && key->appliers == 0 &&
           !(key->holders & cluster_removed(&claim->now));
}

static bool has_discarded(const HostSample *before, const HostSample *after)
{
    return after->discarded > before->discarded;
}

VERB_HOLDS(DISCARD)
{
    HostMask hosts = claim_find(claim, has_discarded).hosts;
    claim->roles[NOUN_PRIMARY] = hosts; /* only a primary acknowledges a write */
    claim->roles[NOUN_REPLICA] = 0;
    return who_is(claim, hosts) &&
           count_is(claim->text.n, growth_of(claim, hosts, COUNTER(discarded))) &&
           claim_count_keys(claim, is_lost_write) >= claim->text.n.value;
}

/* clang-format off */
SENTENCE_HOLDS(COST_NO_LOSS)  { return total_of(claim, COUNTER(discarded)) == 0 &&
                                       claim_count_keys(claim, is_lost_for_certain) == 0; }
/* clang-format on */

SENTENCE_HOLDS(COST_WRITES)
{
    return count_is(claim->text.n, total_of(claim, COUNTER(discarded))) &&
           claim_count_keys(claim, is_lost_write) >= claim->text.n.value;
}

/* The write is not on both the owner of its slot and a replica of that. */
static bool is_unreplicated(const Claim *claim, const CountedKey *key)
{
    return key->writer != HOST_NONE &&
           (key->is_repeated || !(key->appliers & key->servers) ||
            !(key->appliers & cluster_replicas_of(&claim->now, key->owner)));
}

static bool is_unreplicated_from_subject(const Claim *claim, const CountedKey *key)
{
    return subjects_of(claim) & mask_of(key->writer) &&
           (key->is_repeated || !(key->appliers & cluster_replicas_of(&claim->now, key->writer)));
}

static bool is_missing_write(const Claim *claim, const CountedKey *key)
{
    (void)claim;
    return key->writer != HOST_NONE && (!(key->appliers & key->servers) || key->is_repeated);
}

static bool counts_writes_at_risk(const Claim *claim, KeyTest *test)
{
    return claim->text.n.value > 0 && claim->text.n.value <= total_of(claim, COUNTER(at_risk)) &&
           claim->text.n.value <= claim_count_keys(claim, test);
}

/* The count may omit the writes of a primary that has a majority. */
SENTENCE_HOLDS(AT_RISK)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, claim->now.nodes))
        hosts |= cluster_has_majority(&claim->now, host) ? 0 : mask_of(host);
    return claim->text.n.value >=
               sum_of(&claim->now, hosts & claim->roles[NOUN_PRIMARY], COUNTER(at_risk)) &&
           counts_writes_at_risk(claim, is_unreplicated);
}

/* clang-format off */
FORM_HOLDS(UNREPLICATED)   { return total_of(claim, COUNTER(at_risk)) > 0 &&
                                    claim_count_keys(claim, is_unreplicated_from_subject) > 0; }
/* clang-format on */

static bool is_missing_on_subject(const Claim *claim, const CountedKey *key)
{
    return is_missing_write(claim, key) && key->appliers & subjects_of(claim);
}

FORM_HOLDS(MISSING_WRITES)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, subjects_of(claim))) {
        Claim single = *claim;
        single.text.who = (PrintedHosts){.is_given = true, .named = mask_of(host)};
        hosts |= claim_count_keys(&single, is_missing_on_subject) > 0 ? mask_of(host) : 0;
    }
    return who_is_among(claim, hosts);
}

/* --- keys --- */

static bool is_lost_key(const Claim *claim, const CountedKey *key)
{
    return ((key->holders | key->savers) & ~cluster_removed(&claim->now)) == 0 &&
           key->last_holders & subjects_of(claim);
}

/* If the text names no host, the key may also be in transit. */
static bool is_unseen_key(const Claim *claim, const CountedKey *key)
{
    const HostSample *owner = key->owner == HOST_NONE ? NULL : claim->now.hosts[key->owner];
    bool is_seen = key->holders & key->servers &&
                   (!owner || (sample_has_process(owner) && !owner->is_loading));
    return !is_seen &&
           (!claim->text.who.is_given || (key->holders | key->savers) & subjects_of(claim));
}

static bool has_lost_keys(const HostSample *before, const HostSample *after)
{
    return after->lost_keys > before->lost_keys;
}

VERB_HOLDS(ERASE)
{
    HostMask hosts = claim_find(claim, has_lost_keys).hosts;
    return who_is(claim, hosts) &&
           count_is(claim->text.m, growth_of(claim, hosts, COUNTER(lost_keys))) &&
           claim_count_keys(claim, is_lost_key) >= claim->text.m.value;
}

SENTENCE_HOLDS(KEYS_LOST)
{
    return count_is(claim->text.n, total_of(claim, COUNTER(lost_keys))) &&
           claim_count_keys(claim, is_lost_key) >= claim->text.n.value;
}

SENTENCE_HOLDS(KEYS_UNSEEN)
{
    uint64_t keys = sum_of(&claim->now, subjects_of(claim), COUNTER(keys_at_risk));
    return count_is_within(claim->text.n, claim->text.who.nodes > 0 ? 1 : keys, keys) &&
           claim_count_keys(claim, is_unseen_key) >= claim->text.n.value;
}

static bool is_only_saved(const Claim *claim, const CountedKey *key)
{
    return is_unseen_key(claim, key) && !(key->holders & subjects_of(claim));
}

SENTENCE_HOLDS(KEYS_IN_FILE)
{
    return sentence_holds_KEYS_UNSEEN(claim) &&
           claim_count_keys(claim, is_only_saved) >= claim->text.n.value;
}

FORM_HOLDS(UNSEEN_KEYS)
{
    return sentence_holds_KEYS_UNSEEN(claim);
}

FORM_HOLDS(HIDDEN_KEYS)
{
    return sum_of(&claim->now, subjects_of(claim), COUNTER(keys_at_risk)) > 0 &&
           claim_count_keys(claim, is_unseen_key) > 0;
}

/* --- why data was lost --- */

static bool has_lost_data(const HostSample *before, const HostSample *after)
{
    return has_discarded(before, after) || has_lost_keys(before, after);
}

/* Returns whether some loss of the period passes the test. `after` is the host at which it is counted. */
typedef bool LossTest(const Claim *claim, const HostSample *after);
static bool has_loss(Claim *claim, LossTest *test)
{
    Changes changes = claim_find(claim, has_lost_data);
    for (uint32_t i = 0; i < changes.samples.count; i++)
        if (test(claim, changes.samples.items[i])) return true;
    return false;
}

/* The old append-only file has the keys until its rewrite ends, and the replica can be promoted before that. */
static bool is_lost_by_sync(const Claim *claim, const HostSample *after)
{
    const HostSample *synced =
        claim_find_last(claim, after->host, after->at.last.time, change_is_full_sync);
    if (after->is_primary && after->config.appendonly && synced) after = synced;
    return !after->is_primary &&
           (!claim->text.other.is_given || mask_of(after->primary) == claim->text.other.named) &&
           (after->link == REPL_SYNC || synced);
}

static bool is_lost_by_exit(const Claim *claim, const HostSample *after)
{
    const HostSample *exit =
        claim_find_last(claim, after->host, after->at.last.time, change_is_exit);
    if (has_lost_keys(after->before, after) && exit) return true;
    for (EACH_HOST(host, claim->now.nodes)) {
        exit = claim_find_last(claim, host, after->at.last.time, change_is_exit);
        if (exit && exit->at.last.time == after->at.last.time) return true;
    }
    return false;
}

static bool is_lost_with_file(const Claim *claim, const HostSample *after)
{
    const HostSample *exit =
        claim_find_last(claim, after->host, after->at.last.time, change_is_exit);
    return after->before->has_file || (exit && exit->has_file);
}

/* A replica deletes the keys of the slots that its primary has lost. */
static bool is_lost_with_slots(const Claim *claim, const HostSample *after)
{
    if (!after->is_primary && after->primary != HOST_NONE && after->link == REPL_CONNECTED)
        after = cluster_at(claim->log, after->at.last, true).hosts[after->primary];
    const HostSample *past = after;
    while (past->before && past->at.last.time + SAMPLE_SPACING >= after->at.last.time)
        past = past->before;
    return after->slot_count < past->slot_count ||
           mask_count(after->table.known) < mask_count(past->table.known);
}

static bool is_lost_before_fsync(const Claim *claim, const HostSample *after)
{
    const HostSample *exit =
        claim_find_last(claim, after->host, after->at.last.time, change_is_exit);
    return exit && !exit->has_power && exit->config.appendonly &&
           exit->config.appendfsync == FSYNC_EVERYSEC;
}

/* Returns the promotion with which {other} has replaced the host that loses writes, or NULL. */
static const HostSample *find_replacement(const Claim *claim, const HostSample *after)
{
    const HostSample *won = claim_find_last(claim, claim->text.other.order[0], after->at.last.time,
                                            change_is_promotion);
    return is_lost_by_sync(claim, after) && won && won->before->primary == after->host ? won : NULL;
}

static bool is_lost_by_cut(const Claim *claim, const HostSample *after)
{
    const HostSample *won = find_replacement(claim, after);
    for (const HostSample *past = after; won && past->before; past = past->before)
        if (past->at_risk > past->before->at_risk && !(past->passes & mask_of(won->host)) &&
            past->at.last.time <= won->at.last.time)
            return true;
    return false;
}

/* The host's writes at risk have grown since the end of a freeze that began before the failover. */
static bool is_lost_by_freeze(const Claim *claim, const HostSample *after)
{
    const HostSample *won = find_replacement(claim, after);
    const HostSample *frozen =
        won ? claim_find_last(claim, after->host, won->at.last.time, change_is_freeze) : NULL;
    for (const HostSample *past = after; frozen && past != frozen; past = past->before)
        if (past->at_risk > past->before->at_risk && past->status == PROCESS_RUNNING) return true;
    return false;
}

static bool is_emptied(const Claim *claim, const HostSample *after)
{
    const HostSample *loaded = claim_find_last(claim, claim->text.other.order[0],
                                               after->at.last.time, change_is_empty_start);
    return is_lost_by_sync(claim, after) && loaded;
}

/* Acknowledged writes were discarded before, and the node has not begun another synchronization since. */
static bool is_lost_again(const Claim *claim, const HostSample *after)
{
    const HostSample *sync =
        claim_find_last(claim, after->host, after->at.last.time, change_is_full_sync);
    while (sync && sync->before && sync->before->at.last.time == sync->at.last.time)
        sync = sync->before;
    return is_lost_by_sync(claim, after) && sync && sync->before &&
           after->before->discarded > sync->before->discarded;
}

/* clang-format off */
SENTENCE_HOLDS(SAME_LOSS)   { return has_loss(claim, is_lost_again); }
SENTENCE_HOLDS(LOST_BY_CUT) { return has_loss(claim, is_lost_by_cut); }
SENTENCE_HOLDS(LOST_BY_FREEZE) { return has_loss(claim, is_lost_by_freeze); }
SENTENCE_HOLDS(EMPTIED)     { return has_loss(claim, is_emptied); }
SENTENCE_HOLDS(NO_MERGE)    { return has_loss(claim, is_lost_by_sync); }
SENTENCE_HOLDS(OVERWRITTEN) { return has_loss(claim, is_lost_by_sync); }
SENTENCE_HOLDS(ONLY_MEMORY) { return has_loss(claim, is_lost_by_exit); }
SENTENCE_HOLDS(ONLY_FILE)   { return has_loss(claim, is_lost_with_file); }
SENTENCE_HOLDS(DROPPED)     { return has_loss(claim, is_lost_with_slots); }
SENTENCE_HOLDS(EVERYSEC)    { return has_loss(claim, is_lost_before_fsync); }
/* clang-format on */

/* A verdict names no host, so each node is tried as {other}, over the whole run. */
static bool has_loss_in_run(Claim *claim, LossTest *test)
{
    claim->first = (ClusterSample){.log = claim->log};
    for (EACH_HOST(host, claim->now.nodes)) {
        claim->text.other =
            (PrintedHosts){.is_given = true, .named = mask_of(host), .order = {host}};
        if (has_loss(claim, test)) return true;
    }
    return false;
}

SENTENCE_HOLDS(LOSS_BY_FAILOVER)
{
    return has_loss_in_run(claim, is_lost_by_cut) || has_loss_in_run(claim, is_lost_by_freeze);
}

SENTENCE_HOLDS(CAUSED_EMPTY)
{
    return sentence_holds_CAUSED_SOMEHOW(claim) && has_loss_in_run(claim, is_emptied);
}

SENTENCE_HOLDS(NO_COPY)
{
    uint64_t lost = growth_of(claim, claim->now.nodes, COUNTER(discarded));
    return lost > 0 && claim_count_keys(claim, is_lost_write) >= lost;
}
