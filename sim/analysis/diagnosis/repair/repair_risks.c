/* repair_risks.c -- the data that a repair risks, judged by which copy of each shard it keeps.
 *
 * These rules are needed because a count of lost keys says nothing about an empty shard, or about older values. */
#include "sim/analysis/diagnosis/repair/repair.h"
#include "sim/analysis/diagnosis/repair/successor.h"

static bool restarts_without_aof(const Survey *survey, HostId host)
{
    return !input_has_process(survey->input, host) &&
           !survey->input->details[host].config.appendonly;
}

static bool claims(const Survey *survey, NodeId node, uint32_t slot)
{
    const Member *member = &survey->nodes[node];
    return member->has_process && bitpool_has(survey->input->slots, member->slots, slot);
}

/* A SlotGroup stands for all slots that have the same owner before the repair, and the same owner after it. */
typedef struct SlotGroup {
    uint32_t first;
    bool had_keys, keeps_keys;
} SlotGroup;

static void add_replicas(Risks *risks, const Survey *survey, NodeId primary, uint32_t slot)
{
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if ((member->has_process && member->primary == primary) || claims(survey, node, slot))
            bitset_add(risks->hosts[RISK_ERASED_REPLICA], member->host);
    }
}

/* Records that a repair could erase all keys in the slots of `group`, for the reason `kind`. If a test showed that some
 * keys survive, records only a risk of outdated data. If it showed the loss itself, no separate warning is added. */
static void add_erasure(Risks *risks, const SlotGroup *group, RiskKind kind, HostId host)
{
    if (group->keeps_keys) {
        if (kind == RISK_EMPTY_RESTART) bitset_add(risks->hosts[RISK_SNAPSHOT], host);
        if (kind == RISK_EMPTY_REPLICA) bitset_add(risks->hosts[RISK_BEHIND], host);
        return;
    }
    bitset_add(risks->erased, host);
    if (!group->had_keys) bitset_add(risks->hosts[kind], host);
}

/* Adds the risks when `successor` takes the slots over from another node. */
static void judge_successor(Risks *risks, const Survey *survey, const SlotGroup *group,
                            HostId successor)
{
    NodeId owner = survey->newest[group->first], node = input_host(survey->input, successor)->node;
    uint64_t slots[SLOT_WORDS] = {0};
    if (node != NODE_NONE && survey->nodes[node].primary == owner) {
        const NodeFacts *link = &survey_details(survey, node)->replication;
        if (survey->nodes[node].has_process && !link->repl_link_up && link->repl_down_since_s == 0)
            add_erasure(risks, group, RISK_EMPTY_REPLICA, successor);
        else if (survey->nodes[node].bars & BAR_STALE || !survey->nodes[node].has_process)
            bitset_add(risks->hosts[RISK_BEHIND], successor);
    } else if (node != NODE_NONE &&
               (claims(survey, node, group->first) || !survey->nodes[node].has_process ||
                successor_find_partial(survey->input, owner, slots) == successor)) {
        bitset_add(risks->hosts[RISK_BEHIND], successor);
    } else {
        add_erasure(risks, group, RISK_ABANDONED, survey->nodes[owner].host);
    }
}

/* Adds the risk for other primaries that also claim the slots: they lose, and delete their keys in them (§6.10). */
static void judge_rivals(Risks *risks, const Survey *survey, const SlotGroup *group,
                         HostId successor)
{
    for (EACH_NODE(node, &survey->members)) {
        HostId host = survey->nodes[node].host;
        if (host == successor || node == survey->newest[group->first] ||
            !claims(survey, node, group->first))
            continue;
        bitset_add(risks->hosts[RISK_OVERRULED], host);
        if (node == survey->owner[group->first] && !group->keeps_keys)
            bitset_add(risks->erased, host);
    }
}

static void judge_group(Risks *risks, const Survey *survey, const Outcome *outcome,
                        const SlotGroup *group)
{
    NodeId owner = survey->newest[group->first];
    HostId successor = outcome->owner[group->first], restarted = successor;
    HostId former = owner == NODE_NONE ? HOST_NONE : survey->nodes[owner].host;
    if (successor == HOST_NONE) return;
    /* A primary that restarts empty can erase its shard even if it is failed over later: its replica can sync first. */
    if (former != HOST_NONE && bitset_has(outcome->restarted_owners, former) && !group->keeps_keys)
        restarted = former;
    if (restarts_without_aof(survey, restarted)) {
        add_erasure(risks, group, RISK_EMPTY_RESTART, restarted);
        if (!group->had_keys && owner != NODE_NONE)
            add_replicas(risks, survey, owner, group->first);
    } else if (owner != NODE_NONE) {
        if (successor != former || survey->nodes[owner].is_replaced)
            judge_successor(risks, survey, group, successor);
        judge_rivals(risks, survey, group, successor);
    }
}

static bool have_same_owners(const Survey *survey, const Outcome *outcome, uint32_t a, uint32_t b)
{
    return survey->newest[a] == survey->newest[b] && survey->owner[a] == survey->owner[b] &&
           outcome->owner[a] == outcome->owner[b];
}

/* Returns the group of all slots with the same old and new owners as slot `first`, and adds those slots to `done`. */
static SlotGroup group_at(const Survey *survey, const Outcome *outcome, uint32_t first,
                          uint64_t *done)
{
    SlotGroup group = {.first = first};
    for (uint32_t slot = first; slot < SLOT_COUNT; slot++) {
        if (bitset_has(done, slot) || !have_same_owners(survey, outcome, first, slot)) continue;
        bitset_add(done, slot);
        group.had_keys |= bitset_has(outcome->had_keys, slot);
        group.keeps_keys |= bitset_has(outcome->keeps_keys, slot);
    }
    return group;
}

/* Adds the risk that the target of a migration restarts without its keys. Adds all open slots to `done`, the slots that
 * need no further judging: a change of their owner loses nothing, since their keys move too. */
static void judge_migrations(Risks *risks, const Survey *survey, const Outcome *outcome,
                             uint64_t *done)
{
    for (EACH_NODE(node, &survey->members)) {
        for (EACH_ITEM(OpenSlotState, mark, survey_marks(survey, node))) {
            bitset_add(done, mark->slot);
            if (mark->importing || mark->peer >= survey->node_count) continue;
            HostId target = survey->nodes[mark->peer].host;
            if (bitset_has(outcome->restarted_owners, target) &&
                restarts_without_aof(survey, target) && !bitset_has(outcome->had_keys, mark->slot))
                bitset_add(risks->hosts[RISK_EMPTY_RESTART], target);
        }
    }
}

Risks risks_judge(const Survey *survey, const Outcome *outcome)
{
    Risks risks = {0};
    uint64_t done[SLOT_WORDS] = {0};
    judge_migrations(&risks, survey, outcome, done);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (bitset_has(done, slot)) continue;
        SlotGroup group = group_at(survey, outcome, slot, done);
        judge_group(&risks, survey, outcome, &group);
    }
    return risks;
}

void risks_describe(const Risks *risks, const Survey *survey, Repair *repair)
{
    static const struct {
        const char *before, *one, *many;
    } rows[RISK_KIND_COUNT] = {
        [RISK_EMPTY_RESTART] = {"Without an AOF, ", " restarts empty or from its last snapshot.",
                                " restart empty or from their last snapshots."},
        [RISK_ERASED_REPLICA] = {"That erases the data on ", " too.", " too."},
        [RISK_EMPTY_REPLICA] = {"", " has not synchronized, so its shard can lose all keys.",
                                " have not synchronized, so their shards can lose all keys."},
        [RISK_ABANDONED] = {"This abandons any keys in the slots of ", ".", "."},
        [RISK_SNAPSHOT] = {"Writes since the last snapshot of ", " are lost.", " are lost."},
        [RISK_BEHIND] = {"", " takes over, so any writes that it lacks are lost.",
                         " take over, so any writes that they lack are lost."},
        [RISK_OVERRULED] = {"Writes that only ", " has are lost.", " have are lost."},
    };
    for (uint32_t kind = 0; kind < RISK_KIND_COUNT; kind++) {
        Hosts hosts = {0};
        bool is_erasure = kind < RISK_SNAPSHOT;
        Text *out = is_erasure ? &repair->loss : &repair->warning;
        for (uint32_t host = 0; host < survey->input->state.hosts.count; host++) {
            if (bitset_has(risks->hosts[kind], host)) array_push(NULL, &hosts, (HostId)host);
        }
        if (hosts.count > 0)
            text_append(out, "%s%s%s%s", out->size > 0 ? " " : "", rows[kind].before,
                        words_hosts(survey, &hosts).chars,
                        VERB(&hosts, rows[kind].one, rows[kind].many));
        array_deinit(NULL, &hosts);
    }
}
