/* side_effects.c -- This file predicts outages that a failover or an exit ends as a side effect (§2.10, §6.7). */
#include "sim/analysis/diagnosis/forecast/survey.h"

#include "sim/config/rule.h"
#include "sim/world/branch.h"

#include <string.h>

/* --- slots without an owner --- */

bool survey_may_adopt(const Survey *survey, NodeId node)
{
    NodeId primary = survey->nodes[node].primary;
    return survey->assigned < SLOT_COUNT && primary != NODE_NONE &&
           survey->nodes[primary].successor == node &&
           rule_on(&survey_details(survey, node)->rules, RULE_PROMOTION_VERIFIES);
}

void survey_add_adopted(const Survey *survey, NodeId node, uint64_t *slots)
{
    KeyMarks keys = {0};
    if (!survey->input->sim || !survey_may_adopt(survey, node)) return;
    sim_mark_keys(survey->input->sim, survey->nodes[node].host, NULL, &keys);
    for (uint32_t i = 0; i < keys.count; i++) {
        if (survey->owner[keys.items[i].slot] == NODE_NONE) bitset_add(slots, keys.items[i].slot);
    }
    array_deinit(NULL, &keys);
}

/* --- nodes.conf on a full disk --- */

/* Returns the time until the node exits because it cannot save a new FAIL flag to its full disk, or SPAN_NEVER. */
static SimSpan exits_in(const Survey *survey, NodeId node)
{
    const HostDetails *details = survey_details(survey, node);
    SimSpan first = SPAN_NEVER;
    if (!survey_state(survey, node)->disk_full || !survey_is_on_main_side(survey, node) ||
        !rule_on(&details->rules, RULE_SAVE_RENAMES) || details->server.may_skip_nodes)
        return SPAN_NEVER;
    for (EACH_NODE(other, &survey->members)) {
        const Belief *belief = survey_belief(survey, node, other);
        if (other != node && belief->known && !(belief->flags & FLAG_FAIL))
            first = span_min(first, survey_quorum_suspects_in(survey, other));
    }
    return first;
}

/* Returns the time until all slots would be served if this node's process exited now, or SPAN_NEVER. */
static SimSpan served_without(const Survey *survey, NodeId node)
{
    DiagnosisInput input = *survey->input; /* a shallow copy; only the hosts are changed */
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    size_t size = input.state.hosts.count * sizeof(HostState);
    HostState *hosts = memcpy(mem_alloc(NULL, size), input.state.hosts.items, size);
    hosts[survey->nodes[node].host].status = PROCESS_DEAD;
    hosts[survey->nodes[node].host].since = input.now;
    input.state.hosts.items = hosts;
    for (EACH_NODE(member, &survey->members)) bitset_add(members, survey->nodes[member].host);

    Survey after;
    survey_init(&after, &input, members);
    bool is_served = bitset_count(after.future.writable, SLOT_WORDS) == SLOT_COUNT;
    SimSpan span = is_served ? after.served_in : SPAN_NEVER;
    survey_deinit(&after);
    mem_free(NULL, hosts, size);
    return span;
}

NodeId survey_find_ending_exit(const Survey *survey, SimSpan *served_in)
{
    if (survey->input->lists) return NODE_NONE; /* node lists do not show a full disk */
    for (EACH_NODE(node, &survey->voters)) {
        SimSpan exit_in = exits_in(survey, node);
        if (exit_in == SPAN_NEVER) continue;
        SimSpan failover = served_without(survey, node);
        if (failover == SPAN_NEVER) break;
        *served_in = exit_in + failover;
        return node;
    }
    return NODE_NONE;
}
