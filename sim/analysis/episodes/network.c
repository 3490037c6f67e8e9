/* network.c -- This file builds the clause that describes network faults: which hosts are cut off from which. */
#include "sim/analysis/episodes/internal.h"

#include <string.h>

#include "sim/analysis/facts/sides.h"

typedef struct Network {
    ARRAY_OF(NetRuleState) rules; /* the network faults that the sentence describes */
    uint8_t roles[HOSTS_MAX];
    uint16_t side_of[HOSTS_MAX];
    /* The size of each side of the partition, in which a primary with slots outweighs any number of other nodes. */
    uint32_t weights[HOSTS_MAX];
    HostBits outside; /* clients and removed hosts, which do not join two sides into one */
    uint32_t host_count;
} Network;

/* Finds the sides of the partition, and returns how many contain nodes. Those have the lowest numbers. */
static uint32_t find_sides(Network *net)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < net->host_count; i++)
        if (net->roles[i] == HOST_ABSENT || net->roles[i] >= HOST_IDLE)
            bitset_add(net->outside.words, i);
    sides_find((RuleList){net->rules.items, net->rules.count}, net->outside.words, net->host_count,
               net->side_of);
    for (uint32_t i = 0; i < net->host_count; i++) {
        if (bitset_has(net->outside.words, i)) continue;
        count += net->weights[net->side_of[i]] == 0;
        net->weights[net->side_of[i]] += net->roles[i] == HOST_OWNER ? HOSTS_MAX + 1 : 1;
    }
    return count;
}

static bool is_cut_from_side(const Network *net, HostId client, uint32_t side)
{
    for (uint32_t i = 0; i < net->host_count; i++)
        if (!bitset_has(net->outside.words, i) && net->side_of[i] == side &&
            !rules_cut_path(net->rules.items, net->rules.count, client, (HostId)i))
            return false;
    return true;
}

static bool is_within_a_side(const Network *net, const NetRuleState *rule)
{
    uint32_t sides = 0;
    for (uint32_t i = 0; i < net->host_count; i++)
        if (!bitset_has(net->outside.words, i) &&
            (bitset_has(rule->from, i) || bitset_has(rule->to, i)))
            sides |= 1U << net->side_of[i];
    return sides != 3;
}

/* Makes the smaller side the subject of the sentence. A client that reaches both sides is not named. */
static void describe_two_sides(const Network *net, EventClause *clause)
{
    uint32_t small = net->weights[1] < net->weights[0];
    for (uint32_t i = 0; i < net->rules.count; i++)
        clause->more_links += is_within_a_side(net, &net->rules.items[i]);
    for (uint32_t i = 0; i < net->host_count; i++) {
        if (net->roles[i] == HOST_ABSENT) continue;
        bool is_client = net->roles[i] >= HOST_IDLE;
        if (is_client ? is_cut_from_side(net, (HostId)i, !small) : net->side_of[i] == small)
            bitset_add(clause->values.who.words, i);
        else if (!is_client || is_cut_from_side(net, (HostId)i, small))
            bitset_add(clause->values.other.words, i);
    }
}

static bool has_same_effect(const NetRuleState *a, const NetRuleState *b)
{
    return a->port == b->port && a->is_zone_link == b->is_zone_link && a->only_new == b->only_new &&
           a->loss_ppm == b->loss_ppm && a->latency == b->latency && a->jitter == b->jitter &&
           a->bytes_per_s == b->bytes_per_s;
}

/* Merges into *first the network rules that act like it and share its senders or receivers. Counts all other rules. */
static uint32_t unite(const Network *net, NetRuleState *first)
{
    uint32_t others = 0;
    for (uint32_t i = 1; i < net->rules.count; i++) {
        const NetRuleState *rule = &net->rules.items[i];
        bool shares = has_same_effect(rule, first) &&
                      (memcmp(rule->from, first->from, sizeof(rule->from)) == 0 ||
                       memcmp(rule->to, first->to, sizeof(rule->to)) == 0);
        others += !shares;
        for (uint32_t k = 0; k < BITSET_WORDS_HOSTS && shares; k++) {
            first->from[k] |= rule->from[k];
            first->to[k] |= rule->to[k];
        }
    }
    return others;
}

static void describe_rule(const Network *net, Verb verb, EventClause *clause)
{
    NetRuleState rule = net->rules.items[0];
    uint32_t nodes[2] = {0, 0};
    clause->more_links = unite(net, &rule);
    const uint64_t *ends[2] = {rule.port == PORT_ANY ? rule.from : rule.to,
                               rule.port == PORT_ANY ? rule.to : rule.from};
    for (uint32_t i = 0; i < net->host_count; i++) {
        for (uint32_t k = 0; k < 2 && net->roles[i] != HOST_ABSENT; k++) {
            if (!bitset_has(ends[k], i)) continue;
            bitset_add(k == 0 ? clause->values.who.words : clause->values.other.words, i);
            nodes[k] += net->roles[i] < HOST_IDLE;
        }
    }
    /* A sentence on a healed link names the clients at one of its ends only if that end has no nodes. */
    for (uint32_t i = 0; i < net->host_count && verb == VERB_RELINK; i++) {
        if (net->roles[i] >= HOST_IDLE && nodes[0] > 0) bitset_remove(clause->values.who.words, i);
        if (net->roles[i] >= HOST_IDLE && nodes[1] > 0)
            bitset_remove(clause->values.other.words, i);
    }
    /* A fault within a zone has the same hosts at both ends. */
    bool is_inner =
        rule.port == PORT_ANY && hosts_equal(&clause->values.who, &clause->values.other);
    if (verb == VERB_CUT && is_inner) {
        clause->full = clause->brief = template_text(SENTENCE_CUT_WITHIN);
        clause->values.names_zones = false;
    } else if (verb == VERB_RELINK && is_inner) {
        clause->full = clause->brief;
    } else if (verb == VERB_CUT) {
        clause->brief = template_text(SENTENCE_CUT_LINK);
    } else if (rule.port != PORT_ANY) {
        clause->values.text = rule.port == PORT_BUS ? "bus" : "client";
        if (!rule_is_for_all(&rule))
            clause->full = clause->brief = template_text(SENTENCE_FIREWALL_FOR);
        if (rule.only_new) clause->full = clause->brief = template_text(SENTENCE_FIREWALL_NEW);
        if (verb == VERB_RELINK)
            clause->full = clause->brief = template_text(SENTENCE_FIREWALL_GONE);
    } else if (verb == VERB_DEGRADE) {
        fault_link_quality(&rule, NAMES_SENTENCE, &clause->buffer);
        clause->values.text = text_chars(&clause->buffer);
    }
}

/* For a healed cut, removes from clause->values.other the hosts that another cut still separates from `who`. */
static void omit_still_cut(const FaultList *faults, uint64_t seq, EventClause *clause)
{
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const NetRuleState *rule = faults->all.items[i].rule;
        if (!rule || !rule_cuts(rule) || !fault_is_active(&faults->all.items[i], seq)) continue;
        for (uint32_t host = 0; host < HOSTS_MAX; host++) {
            if (!hosts_has(&clause->values.who, host)) continue;
            if (bitset_has(rule->from, host)) hosts_remove_all(&clause->values.other, rule->to);
            if (bitset_has(rule->to, host)) hosts_remove_all(&clause->values.other, rule->from);
        }
    }
    if (hosts_count(&clause->values.other) == 0) clause->full = clause->brief;
}

void clause_of_network(const Episodes *self, Verb verb, IndexRange events, EventClause *clause)
{
    Network *net = mem_alloc(NULL, sizeof(*net));
    uint64_t first_end = UINT64_MAX;
    uint32_t later = 0;
    net->host_count = self->hosts.count;
    roles_at(self, clause->seq, net->roles);
    for (uint32_t i = events.first; i < events.end; i++) {
        if (self->events.items[i].verb != verb) continue;
        const Fault *fault = &self->facts->faults.all.items[self->events.items[i].number];
        /* Describe only network faults that overlap in time; one that begins after another has ended is counted. */
        if (fault->seq > first_end) later++;
        else array_push(NULL, &net->rules, *fault->rule);
        clause->values.t = fault->from;
        if (fault->end_seq < first_end) first_end = fault->end_seq;
    }
    SIM_ASSERT(net->rules.count > 0);
    const FaultList *faults = &self->facts->faults;
    bool has_earlier = false; /* an earlier network fault can split the sides further */
    for (uint32_t i = 0; i < faults->all.count; i++)
        has_earlier |=
            faults->all.items[i].rule && fault_is_active(&faults->all.items[i], clause->seq);
    uint32_t sides = verb == VERB_CUT ? find_sides(net) : 1;
    if (later > 0 && verb != VERB_RELINK) {
        clause->full = clause->brief = template_text(SENTENCE_CUT_SERIES);
    } else if (sides > 2 && !has_earlier) {
        clause->values.n = sides;
        clause->full = clause->brief = template_text(SENTENCE_CUT_SIDES);
    } else if (sides == 2) {
        describe_two_sides(net, clause);
        if (clause->values.t > self->events.items[events.first].at.time + SHOWN_LEAD / 2)
            clause->full = template_text(SENTENCE_CUT_LATER);
    } else {
        describe_rule(net, verb, clause);
        if (verb == VERB_RELINK)
            omit_still_cut(faults, self->events.items[events.end - 1].at.seq, clause);
    }
    array_deinit(NULL, &net->rules);
    mem_free(NULL, net, sizeof(*net));
}
