/* fault_name.c -- see fault_name.h. */
#include "sim/analysis/episodes/fault_name.h"

#include "sim/analysis/episodes/internal.h"

#include <string.h>

HostBits fault_name_hosts(const Fault *fault, const TraceState *state)
{
    const NetRuleState *rule = fault->rule;
    HostBits sides[2] = {{{0}}};
    if (!rule) return hosts_one(fault->host);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (bitset_has(rule->from, i)) bitset_add(sides[0].words, i);
        if (bitset_has(rule->to, i)) bitset_add(sides[1].words, i);
    }
    return sides[rule->port != PORT_ANY || hosts_count(&sides[1]) < hosts_count(&sides[0])];
}

static Sentence name_of_host_fault(const Fault *fault)
{
    static const Sentence exits[EXIT_COUNT] = {[EXIT_KILLED] = SENTENCE_THE_CRASH,
                                               [EXIT_POWER] = SENTENCE_THE_POWER_LOSS,
                                               [EXIT_SHUTDOWN] = SENTENCE_THE_SHUTDOWN};
    static const Sentence others[FAULT_MESSAGE + 1] = {[FAULT_FREEZE] = SENTENCE_THE_FREEZE,
                                                       [FAULT_SLOW] = SENTENCE_THE_SLOWDOWN,
                                                       [FAULT_DISK_FULL] = SENTENCE_THE_FULL_DISK,
                                                       [FAULT_DISK_SLOW] = SENTENCE_THE_SLOWDOWN};
    Sentence name = fault->kind == FAULT_EXIT ? exits[fault->reason] : others[fault->kind];
    return name != SENTENCE_NONE && fault->planned == PLANNED_NONE ? name : SENTENCE_THE_FAULT;
}

static Sentence name_of_rule(const NetRuleState *rule, uint32_t host_count, const uint8_t *roles,
                             Clause *clause)
{
    if (rule->port != PORT_ANY) return SENTENCE_THE_FIREWALL;
    if (!rule_cuts(rule)) return SENTENCE_THE_BAD_LINK;
    if (memcmp(rule->from, rule->to, sizeof(rule->from)) == 0) {
        clause->names_zones = false;
        return SENTENCE_THE_INNER_CUT;
    }
    hosts_add_all(&clause->other, rule->from);
    hosts_add_all(&clause->other, rule->to);
    bool is_complete = true;
    for (uint32_t i = 0; i < host_count; i++)
        is_complete &=
            roles[i] == HOST_ABSENT || roles[i] >= HOST_IDLE || hosts_has(&clause->other, i);
    hosts_remove_all(&clause->other, clause->who.words);
    return is_complete ? SENTENCE_THE_ISOLATION : SENTENCE_THE_CUT;
}

void fault_name(const Fault *fault, const HostBits *who, const TraceState *state,
                const uint8_t *roles, Text *out)
{
    Clause clause = {.who = *who, .noun = "nodes", .names_zones = true};
    Sentence name = fault->rule ? name_of_rule(fault->rule, state->hosts.count, roles, &clause)
                                : name_of_host_fault(fault);
    clause_fill(&clause, template_text(name), state, roles, out);
}
