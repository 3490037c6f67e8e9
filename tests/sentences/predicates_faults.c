/* predicates_faults.c -- This file has the predicates of the sentences on faults and their ends (claim.h). */
#include "tests/sentences/claim.h"

#include <stdio.h>

#include "sim/base/text/duration.h"
#include "sim/trace/enums.h"

/* --- processes and machines --- */

/* The text must name every host with such a change, except nodes outside the cluster and the steps of an operation. */
static bool has_changed(Claim *claim, ChangeTest *test)
{
    Changes changes = claim_find(claim, test);
    HostMask must = 0;
    for (EACH_HOST(host, claim_has_steps(claim) ? 0 : changes.hosts & claim->first.nodes))
        if (mask_count(claim->first.hosts[host]->table.known &
                       claim->now.hosts[host]->table.known) > 1)
            must |= mask_of(host);
    if (must != changes.hosts) claim->least = 1;
    return claim_names(claim, &claim->text.who, must, changes.hosts);
}

static bool is_crash(const HostSample *before, const HostSample *after)
{
    return change_is_exit(before, after) && after->is_commanded && after->has_power;
}

static bool is_power_loss(const HostSample *before, const HostSample *after)
{
    return change_is_exit(before, after) && !after->has_power;
}

static bool is_shutdown(const HostSample *before, const HostSample *after)
{
    return change_is_exit(before, after) && !after->is_commanded && !after->has_failed;
}

static bool is_abort(const HostSample *before, const HostSample *after)
{
    return after->has_failed && (!before->has_failed || before->process != after->process);
}

static bool is_thaw(const HostSample *before, const HostSample *after)
{
    return change_is_freeze(after, before);
}

/* clang-format off */
VERB_HOLDS(CRASH)    { return has_changed(claim, is_crash); }
VERB_HOLDS(POWER)    { return has_changed(claim, is_power_loss); }
VERB_HOLDS(SHUTDOWN) { return has_changed(claim, is_shutdown); }
VERB_HOLDS(ABORT)    { return has_changed(claim, is_abort); }
VERB_HOLDS(FREEZE)   { return has_changed(claim, change_is_freeze); }
VERB_HOLDS(THAW)     { return has_changed(claim, is_thaw); }
/* clang-format on */

static bool is_abort_with_full_disk(const HostSample *before, const HostSample *after)
{
    return is_abort(before, after) && after->is_disk_full;
}

static bool is_abort_for_conf(const HostSample *before, const HostSample *after)
{
    const HostSample *past = before;
    while (past->before && past->at.last.time + SAMPLE_SPACING > after->at.last.time)
        past = past->before;
    return is_abort_with_full_disk(before, after) && after->conf_errors > past->conf_errors;
}

/* clang-format off */
SENTENCE_HOLDS(ABORT_DISK) { return has_changed(claim, is_abort_with_full_disk); }
SENTENCE_HOLDS(ABORT_CONF) { return has_changed(claim, is_abort_for_conf); }
/* clang-format on */

static bool is_slowed(const HostSample *before, const HostSample *after)
{
    return after->slow_permille != before->slow_permille && after->slow_permille > 1000;
}

VERB_HOLDS(SLOW)
{
    Changes changes = claim_find(claim, is_slowed);
    return who_is(claim, changes.hosts) &&
           text_is(claim->text.text, "is slowed by a factor of %g",
                   changes.samples.items[0]->slow_permille / 1000.0);
}

static bool is_disk_filled(const HostSample *before, const HostSample *after)
{
    return after->is_disk_full && !before->is_disk_full;
}

VERB_HOLDS(DISK_FULL)
{
    HostMask hosts = claim_find(claim, is_disk_filled).hosts;
    return who_is(claim, hosts) && text_is(claim->text.text, "has a full disk");
}

static bool is_disk_slowed(const HostSample *before, const HostSample *after)
{
    return after->disk_factor != before->disk_factor && after->disk_factor > 1;
}

VERB_HOLDS(DISK_SLOW)
{
    Changes changes = claim_find(claim, is_disk_slowed);
    return who_is(claim, changes.hosts) &&
           text_is(claim->text.text, "has a disk that is %u times slower",
                   changes.samples.items[0]->disk_factor);
}

static bool is_clock_set(const HostSample *before, const HostSample *after)
{
    return after->clock_ms != before->clock_ms && after->clock_ms != 0;
}

VERB_HOLDS(CLOCK)
{
    Changes changes = claim_find(claim, is_clock_set);
    if (!who_is(claim, changes.hosts)) return false;
    int32_t ms = changes.samples.items[0]->clock_ms;
    return text_is(claim->text.text, "has a clock that is %s %s",
                   duration_text((SimSpan)(ms < 0 ? -ms : ms) * SIM_MS, DURATION_EXACT).chars,
                   ms < 0 ? "behind" : "ahead");
}

static const char *restoration_of(const HostSample *before, const HostSample *after)
{
    if (before->slow_permille > 1000 && after->slow_permille == 1000)
        return "runs at normal speed again";
    if (before->is_disk_full && !after->is_disk_full) return "has free disk space again";
    if (before->disk_factor > 1 && after->disk_factor == 1)
        return "has a disk of normal speed again";
    return before->clock_ms != 0 && after->clock_ms == 0 ? "has the correct time again" : NULL;
}

static bool is_restored(const HostSample *before, const HostSample *after)
{
    return restoration_of(before, after) != NULL;
}

VERB_HOLDS(RESTORE)
{
    Changes changes = claim_find(claim, is_restored);
    if (!who_is(claim, changes.hosts)) return false;
    const HostSample *after = changes.samples.items[0];
    return text_is(claim->text.text, "%s", restoration_of(after->before, after));
}

static bool is_restart(const HostSample *before, const HostSample *after)
{
    return change_is_start(before, after) && before->identity == after->identity;
}

/* Restarts from disk and restarts without keys can have sentences of their own, so this one need not name all. */
VERB_HOLDS(RESTART)
{
    HostMask hosts = claim_find(claim, is_restart).hosts;
    claim->least = 1;
    return who_is_among(claim, hosts);
}

static bool is_reload(const HostSample *before, const HostSample *after)
{
    return is_restart(before, after) && before->has_file;
}

VERB_HOLDS(RELOAD)
{
    HostMask hosts = claim_find(claim, is_reload).hosts;
    claim->least = 1;
    return who_is_among(claim, hosts);
}

static uint32_t count_keys_at_exit(const HostSample *sample)
{
    while (sample->before &&
           !(change_is_exit(sample->before, sample) && !sample->before->is_loading))
        sample = sample->before;
    return sample->key_count;
}

bool change_is_empty_start(const HostSample *before, const HostSample *after)
{
    bool has_loaded = sample_has_process(after) && !after->is_loading &&
                      (before->is_loading || !sample_has_process(before));
    return has_loaded && after->key_count == 0 && sample_is_voter(after) &&
           count_keys_at_exit(after) > 0;
}

VERB_HOLDS(EMPTY)
{
    Changes changes = claim_find(claim, change_is_empty_start);
    uint64_t keys = 0;
    for (uint32_t i = 0; i < changes.samples.count; i++)
        keys += count_keys_at_exit(changes.samples.items[i]);
    /* In the order of ", then", the event is the restart, and not the end of the loading. */
    if (changes.samples.count > 0)
        claim->first_event = claim_find_last(claim, changes.samples.items[0]->host,
                                             claim->first_event, change_is_start)
                                 ->at.last.time;
    bool names_all =
        claim->text.who.nodes == 0 || claim->text.who.nodes == mask_count(changes.hosts);
    return who_is_among(claim, changes.hosts) &&
           count_is_within(claim->text.m, names_all ? keys : 1, keys);
}

static bool is_wiped_start(const HostSample *before, const HostSample *after)
{
    return change_is_start(before, after) && before->status == PROCESS_DEAD && !before->has_file &&
           after->table.known == mask_of(after->host) && after->slot_count == 0;
}

VERB_HOLDS(WIPE)
{
    return who_is_among(claim, claim_find(claim, is_wiped_start).hosts);
}

/* --- the network --- */

typedef enum RuleKind {
    KIND_CUT,
    KIND_ONE_WAY,
    KIND_DEGRADE,
    KIND_FIREWALL,
    KIND_MESSAGE
} RuleKind;

static RuleKind kind_of(const LoggedFault *fault)
{
    if (fault->is_message) return KIND_MESSAGE;
    if (fault->rule.port != PORT_ANY) return KIND_FIREWALL;
    if (!fault->rule.cut && fault->rule.loss_ppm < 1000000) return KIND_DEGRADE;
    return fault->rule.oneway ? KIND_ONE_WAY : KIND_CUT;
}

#define EACH_FAULT(fault, claim)                                                                   \
    const LoggedFault *fault = (claim)->log->faults.items;                                         \
    (fault) && (fault) < (claim)->log->faults.items + (claim)->log->faults.count;                  \
    (fault)++

static bool is_added(const Claim *claim, const LoggedFault *fault, RuleKind kind)
{
    return kind_of(fault) == kind && claim_covers(claim, fault->added);
}

static uint32_t count_added(Claim *claim, RuleKind kind)
{
    uint32_t count = 0;
    for (EACH_FAULT(fault, claim)) {
        if (!is_added(claim, fault, kind)) continue;
        if (count++ == 0) claim->first_event = fault->added.last.time;
        claim->last_event = fault->added.last.time;
    }
    return count;
}

static HostMask all_hosts(const Claim *claim)
{
    return claim->now.nodes | claim->now.clients;
}

/* Returns the hosts that no packet of any of `hosts` reaches or, if `is_reversed`, whose packets reach none of them. */
static HostMask unreached(const Claim *claim, HostMask hosts, bool is_reversed)
{
    HostMask result = all_hosts(claim);
    for (EACH_HOST(host, all_hosts(claim))) {
        HostMask passes = claim->now.hosts[host]->passes;
        if (is_reversed && passes & hosts) result &= ~mask_of(host);
        if (!is_reversed && hosts & mask_of(host)) result &= ~passes;
    }
    return result;
}

/* The text may only count the hosts of {who}. Each single host is then tried as one of them. Clients are not compared
 * with clients. */
static bool is_separated(Claim *claim, bool is_one_way)
{
    const PrintedHosts *who = &claim->text.who;
    HostMask members = cluster_members(&claim->now), nodes = claim->now.nodes;
    HostMask listed = who->named | (who->zones & members);
    for (EACH_HOST(seed, who->nodes > 0 || !listed ? all_hosts(claim) : 1)) {
        HostMask some = listed | (who->nodes > 0 || !listed ? mask_of(seed) : 0);
        HostMask far = unreached(claim, some & nodes ? some & nodes : some, false);
        if (!is_one_way) far &= unreached(claim, some & nodes ? some & nodes : some, true);
        HostMask others = claim_select(&claim->text.other, far & (members | ~nodes));
        HostMask near = unreached(claim, others & nodes ? others & nodes : others, true);
        /* Without {other}, the hosts are cut off from all remaining nodes. */
        bool is_whole =
            claim->text.other.is_given || !who->is_given || (members & ~near & ~far) == 0;
        if (others && is_whole && who_is_among(claim, near) && other_is_among(claim, far))
            return true;
    }
    return false;
}

static bool is_cut(Claim *claim)
{
    return is_separated(claim, false);
}

static bool is_cut_one_way(Claim *claim)
{
    return is_separated(claim, true);
}

/* clang-format off */
VERB_HOLDS(CUT)          { return count_added(claim, KIND_CUT) > 0 && claim_at_some_time(claim, is_cut); }
SENTENCE_HOLDS(CUT_LINK) { return verb_holds_CUT(claim); }
VERB_HOLDS(ONE_WAY)      { return count_added(claim, KIND_ONE_WAY) > 0 && claim_at_some_time(claim, is_cut_one_way); }
/* clang-format on */

SENTENCE_HOLDS(CUT_LATER)
{
    return verb_holds_CUT(claim) && time_is(claim->text.t, claim->last_event, 0);
}

/* The hosts are at both ends of one cut, and none of them exchanges packets with another. */
static bool has_inner_cut(Claim *claim)
{
    for (EACH_FAULT(fault, claim)) {
        if (kind_of(fault) != KIND_CUT || fault->added.last.time < claim->begin.time ||
            fault->added.last.time > claim->end.time)
            continue;
        ClusterSample then = cluster_at(claim->log, fault->added.last, true);
        HostMask hosts = fault->rule.from[0] & fault->rule.to[0] & (then.nodes | then.clients);
        bool is_severed = true;
        for (EACH_HOST(host, hosts))
            is_severed &= !(then.hosts[host]->passes & hosts & ~mask_of(host));
        if (is_severed && who_is_among(claim, hosts)) return true;
    }
    return false;
}

/* clang-format off */
SENTENCE_HOLDS(CUT_WITHIN)    { return count_added(claim, KIND_CUT) > 0 && has_inner_cut(claim); }
SENTENCE_HOLDS(THE_INNER_CUT) { return has_inner_cut(claim); }
/* clang-format on */

static bool has_sides(Claim *claim)
{
    uint32_t sides = 0;
    for (HostMask left = cluster_members(&claim->now); left; sides++) {
        HostMask side = mask_of(mask_next(left, 0)), done = 0;
        for (HostId host; (host = mask_next(side & ~done, 0)) != HOST_NONE; done |= mask_of(host))
            side |= cluster_peers(&claim->now, host) & left;
        left &= ~side;
    }
    return count_is(claim->text.n, sides);
}

SENTENCE_HOLDS(CUT_SIDES)
{
    return count_added(claim, KIND_CUT) > 0 && claim_at_some_time(claim, has_sides);
}

SENTENCE_HOLDS(CUT_SERIES)
{
    for (EACH_FAULT(fault, claim))
        if (claim_covers(claim, fault->added) && claim_covers(claim, fault->removed) &&
            count_is(claim->text.n, count_added(claim, kind_of(fault))) &&
            fault->removed.last.time <= claim->last_event)
            return true;
    return false;
}

SENTENCE_HOLDS(CUT_MORE)
{
    uint32_t added = 0, removed = 0;
    for (EACH_FAULT(fault, claim)) {
        added += !fault->is_message && claim_covers(claim, fault->added);
        removed += !fault->is_message && claim_covers(claim, fault->removed);
    }
    return claim->previous &&
           count_is_within(claim->text.n, 1, clock_since(added > removed ? added : removed, 1));
}

static bool has_quality(Slice text, const NetRule *rule)
{
    Text words = {0};
    if (rule->loss_ppm > 0) text_append(&words, ", loss %g%%", rule->loss_ppm / 10000.0);
    if (rule->latency > 0)
        text_append(&words, ", latency +%s", duration_text(rule->latency, DURATION_EXACT).chars);
    if (rule->jitter > 0)
        text_append(&words, ", jitter +%s", duration_text(rule->jitter, DURATION_EXACT).chars);
    if (rule->bytes_per_s > 0)
        text_append(&words, ", bandwidth %.15g kB/s", (double)rule->bytes_per_s / 1000);
    bool is_equal = words.size > 0 && text_is(text, "%s", text_chars(&words) + 2);
    text_deinit(&words);
    return is_equal;
}

VERB_HOLDS(DEGRADE)
{
    HostMask from = 0, to = 0;
    for (EACH_FAULT(fault, claim)) {
        if (!is_added(claim, fault, KIND_DEGRADE) || !has_quality(claim->text.text, &fault->rule))
            continue;
        from |= fault->rule.from[0];
        to |= fault->rule.to[0];
    }
    return who_is_among(claim, from) && other_is_among(claim, to);
}

static bool has_firewall(Claim *claim, bool is_for_all, bool is_for_new)
{
    HostMask from = 0, to = 0;
    for (EACH_FAULT(fault, claim)) {
        const NetRule *rule = &fault->rule;
        if (!is_added(claim, fault, KIND_FIREWALL) ||
            (claim->text.who.is_given && rule->only_new != is_for_new) ||
            (is_for_all && claim->text.who.is_given &&
             all_hosts(claim) & ~rule->from[0] & ~rule->to[0]) ||
            !text_is(claim->text.text, rule->port == PORT_BUS ? "bus" : "client"))
            continue;
        from |= rule->from[0];
        to |= rule->to[0];
    }
    return who_is_among(claim, to) && other_is_among(claim, from);
}

/* clang-format off */
VERB_HOLDS(FIREWALL)         { return has_firewall(claim, true, false); }
SENTENCE_HOLDS(FIREWALL_FOR) { return has_firewall(claim, false, false); }
SENTENCE_HOLDS(FIREWALL_NEW) { return has_firewall(claim, false, true); }
/* clang-format on */

VERB_HOLDS(MESSAGE)
{
    const Sim *sim = claim->log->sim;
    uint32_t count = 0;
    bool is_described = false;
    for (EACH_FAULT(fault, claim)) {
        if (!fault->is_message || !claim_covers(claim, fault->removed)) continue;
        SimSpan delay = fault->message.delay;
        count++;
        is_described |=
            text_is(claim->text.text, "The network %s one %s from %s to %s %s%s",
                    delay ? "delays" : "drops", msg_word(fault->message.kind),
                    sim_host_name(sim, fault->sender), sim_host_name(sim, fault->message.to),
                    delay ? "by " : "and resets its connection",
                    delay ? duration_text(delay, DURATION_EXACT).chars : "");
    }
    return is_described && count_is(claim->text.n, count);
}

static bool is_in_force(const LoggedFault *fault, Moment at)
{
    return !fault->is_message && !moment_is_after(fault->added.last, at) &&
           moment_is_after(fault->removed.last, at);
}

static uint32_t count_in_force(const Claim *claim, Moment at)
{
    uint32_t count = 0;
    for (EACH_FAULT(fault, claim)) count += is_in_force(fault, at);
    return count;
}

static bool is_removed(const Claim *claim, const LoggedFault *fault)
{
    return !fault->is_message && claim_covers(claim, fault->removed);
}

VERB_HOLDS(HEAL)
{
    claim->most = 0;
    for (EACH_FAULT(fault, claim))
        claim->most += is_removed(claim, fault) && count_in_force(claim, fault->removed.last) == 0;
    claim->least = claim->most;
    return claim->most > 0;
}

SENTENCE_HOLDS(HEAL_SUPERSEDED)
{
    for (EACH_FAULT(fault, claim))
        for (EACH_FAULT(next, claim))
            if (is_removed(claim, fault) && !next->is_message &&
                next->added.last.time == fault->removed.last.time)
                return true;
    return false;
}

/* The hosts were at the two ends of removed faults, and now exchange packets. */
static bool is_relinked(Claim *claim)
{
    HostMask ends = 0, linked = all_hosts(claim);
    for (EACH_FAULT(fault, claim))
        if (is_removed(claim, fault) && fault->removed.last.time <= claim->now.time)
            ends |= fault->rule.from[0] | fault->rule.to[0];
    const PrintedHosts *who = &claim->text.who;
    for (EACH_HOST(host, (who->named | who->zones) & cluster_members(&claim->now)))
        linked &= cluster_linked(&claim->now, host);
    return who_is_among(claim, ends) && other_is_among(claim, ends & linked);
}

VERB_HOLDS(RELINK)
{
    return claim_at_some_time(claim, is_relinked);
}

SENTENCE_HOLDS(FIREWALL_GONE)
{
    HostMask hosts = 0;
    for (EACH_FAULT(fault, claim))
        if (is_removed(claim, fault) && kind_of(fault) == KIND_FIREWALL &&
            text_is(claim->text.text, fault->rule.port == PORT_BUS ? "bus" : "client"))
            hosts |= fault->rule.to[0];
    return who_is_among(claim, hosts);
}

/* Each subject is slow, or at one end of a degraded link. */
FORM_HOLDS(DEGRADED)
{
    HostMask hosts = 0;
    for (EACH_HOST(host, claim->now.nodes))
        if (claim->now.hosts[host]->slow_permille > 1000 || claim->now.hosts[host]->disk_factor > 1)
            hosts |= mask_of(host);
    for (EACH_FAULT(fault, claim))
        if (kind_of(fault) == KIND_DEGRADE && fault->added.last.time <= claim->now.time &&
            claim->now.time <= fault->removed.last.time)
            hosts |= fault->rule.from[0] | fault->rule.to[0];
    return who_is_among(claim, hosts);
}

/* --- the faults that a verdict names --- */

static bool has_happened(Claim *claim, ChangeTest *test)
{
    return who_is_among(claim, claim_find(claim, test).hosts);
}

/* The subjects were down as soon as their cluster had been formed. */
SENTENCE_HOLDS(THE_EARLIER_FAILURE)
{
    HostMask down = claim->now.nodes;
    for (EACH_HOST(host, claim->now.nodes)) {
        const HostSample *first = claim->now.hosts[host];
        while (first->before &&
               (first->status == PROCESS_ABSENT || first->before->status != PROCESS_ABSENT))
            first = first->before;
        if (first->status != PROCESS_DEAD) down &= ~mask_of(host);
    }
    return who_is_among(claim, down);
}

static bool is_any_slowdown(const HostSample *before, const HostSample *after)
{
    return is_slowed(before, after) || is_disk_slowed(before, after);
}

/* {who} is at one end of a rule of this kind, and {other} at the other. An isolation leaves out no node. */
static bool has_rule(Claim *claim, RuleKind kind, bool is_isolation)
{
    for (EACH_FAULT(fault, claim)) {
        HostMask from = fault->rule.from[0], to = fault->rule.to[0];
        if ((kind_of(fault) == KIND_ONE_WAY ? KIND_CUT : kind_of(fault)) != kind ||
            fault->added.last.time < claim->begin.time || fault->added.last.time > claim->end.time)
            continue;
        ClusterSample then = cluster_at(claim->log, fault->added.last, true);
        if (is_isolation && cluster_members(&then) & ~cluster_removed(&then) & ~from & ~to)
            continue;
        if ((who_is_among(claim, to) && other_is_among(claim, from)) ||
            (kind != KIND_FIREWALL && who_is_among(claim, from) && other_is_among(claim, to)))
            return true;
    }
    return false;
}

/* clang-format off */
SENTENCE_HOLDS(THE_CRASH)      { return has_happened(claim, is_crash); }
SENTENCE_HOLDS(THE_POWER_LOSS) { return has_happened(claim, is_power_loss); }
SENTENCE_HOLDS(THE_SHUTDOWN)   { return has_happened(claim, is_shutdown); }
SENTENCE_HOLDS(THE_FREEZE)     { return has_happened(claim, change_is_freeze); }
SENTENCE_HOLDS(THE_FULL_DISK)  { return has_happened(claim, is_disk_filled); }
SENTENCE_HOLDS(THE_SLOWDOWN)   { return has_happened(claim, is_any_slowdown); }
SENTENCE_HOLDS(THE_FAULT)      { return has_happened(claim, change_is_exit); }
SENTENCE_HOLDS(THE_ISOLATION)  { return has_rule(claim, KIND_CUT, true); }
SENTENCE_HOLDS(THE_CUT)        { return has_rule(claim, KIND_CUT, false); }
SENTENCE_HOLDS(THE_FIREWALL)   { return has_rule(claim, KIND_FIREWALL, false); }
SENTENCE_HOLDS(THE_BAD_LINK)   { return has_rule(claim, KIND_DEGRADE, false); }
/* clang-format on */

/* --- repetitions --- */

/* A ", then" after the count continues the sentence before it. */
SENTENCE_HOLDS(REPEATED)
{
    const Claim *previous = claim->previous;
    if (!previous) return false;
    claim->text.who = previous->text.who;
    claim->first_event = previous->first_event;
    return count_is_within(claim->text.n, previous->least, previous->most);
}
