/* repair_lists.c -- This file proposes repairs for a real cluster, of which only the node lists are known (lists.h).
 *
 * No simulation can show that part of a repair is enough, so each plan treats every cause, with one Approach to the
 * nodes that do not answer. The plans are ranked by the number of keys that they could lose. */
#include "sim/analysis/diagnosis/repair/repair_overwrites.h"
#include "sim/analysis/diagnosis/repair/repair_proposal.h"

#define GOSSIP_WAIT_MS 3000 /* time for a node that was met to complete its handshakes */

/* --- by cause --- */

static void restore_network(Proposal *proposal)
{
    const TraceState *state = proposal->planner.state;
    bool replaces =
        proposal->approach == APPROACH_REPLACE || proposal->approach == APPROACH_PROMOTE;
    if (replaces && survey_has_lost_owner(proposal->survey)) return;
    remedy_begin(&proposal->planner, HARM_NONE, "repair the network");
    for (uint32_t i = 0; i < state->rules.count; i++)
        remedy_add(
            &proposal->planner,
            (Action){.kind = ACTION_HEAL, .host = HOST_NONE, .number = state->rules.items[i].rule});
}

/* Returns the first working primary without a running replica, or NODE_NONE. */
static NodeId find_orphan(const Survey *survey)
{
    for (EACH_NODE(primary, &survey->voters)) {
        if (!survey->nodes[primary].is_lost && !survey_has_running_replica(survey, primary))
            return primary;
    }
    return NODE_NONE;
}

static void attach(Proposal *proposal, NodeId node, NodeId primary, uint32_t wait_ms)
{
    if (primary == NODE_NONE || primary == node) return;
    remedy_begin(&proposal->planner, HARM_SETTING, "make %s a replica of %s",
                 NAME(proposal->survey, node), NAME(proposal->survey, primary));
    if (wait_ms > 0)
        remedy_add(&proposal->planner,
                   (Action){.kind = ACTION_WAIT, .host = HOST_NONE, .number = wait_ms});
    remedy_call(&proposal->planner, node, "CLUSTER REPLICATE %.40s",
                id_of(&proposal->planner, primary));
}

/* Returns whether some replica has no known primary. It may have the only copy of the keys of the uncovered slots. */
static bool has_stray_replica(const Survey *survey)
{
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (!member->is_primary && member->primary == NODE_NONE) return true;
    }
    return false;
}

/* Returns whether it is safe to assign the uncovered slots. It is not if, say, a failed shard might have their keys. */
static bool may_assign_slots(const Proposal *proposal)
{
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    return proposal->sees_all && !survey_has_lost_owner(proposal->survey) &&
           !has_stray_replica(proposal->survey) &&
           !diagnosis_has(diagnosis, CAUSE_SEPARATE_CLUSTERS);
}

/* Returns whether one running primary has given up all uncovered slots, as the list of another node still shows. */
static bool has_former_owner(const Survey *survey, const Cause *cause)
{
    if (cause->hosts.count != 1) return false;
    NodeId former = cause->hosts.items[0];
    uint64_t listed[SLOT_WORDS] = {0};
    for (EACH_NODE(node, &survey->members))
        slots_add(listed, input_slots(survey->input, survey_belief(survey, node, former)->slots));
    return bitset_is_subset(survey->unowned, listed, SLOT_WORDS) && survey->nodes[former].runs &&
           survey->nodes[former].is_primary;
}

/* Adds `--cluster fix` if it can work; it gives each slot to the primary that has its keys, which no node list shows.
 * It must reach all primaries, must find no open slot (protocol.md §9.14), and waits forever for a frozen node. */
static bool fix_coverage(Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    if (!may_assign_slots(proposal) || survey->assigned == 0 ||
        diagnosis_has(diagnosis, CAUSE_OPEN_SLOT) || diagnosis_has(diagnosis, CAUSE_NOT_MET))
        return false;
    for (EACH_NODE(node, &survey->members)) {
        if (!proposal->planner.brings_back && shard_copy_may_be_frozen(survey, node)) return false;
    }
    remedy_begin(&proposal->planner, HARM_SETTING, "assign the uncovered slot%s",
                 survey->assigned == SLOT_COUNT - 1 ? "" : "s");
    remedy_add(&proposal->planner, (Action){.kind = ACTION_FIX_COVERAGE, .host = survey->witness});
    return true;
}

/* `--cluster add-node` works if the cluster has no other fault, and does not list the node yet. */
static bool add_replica(Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    NodeId primary = find_orphan(survey);
    if (proposal->planner.diagnosis->causes.count > 1 || survey->outsiders.count != 1 ||
        primary == NODE_NONE)
        return false;
    NodeId node = survey->outsiders.items[0];
    remedy_begin(&proposal->planner, HARM_SETTING, "add %s as a replica of %s", NAME(survey, node),
                 NAME(survey, primary));
    remedy_add(&proposal->planner,
               (Action){.kind = ACTION_ADD_REPLICA, .host = node, .other = primary});
    return true;
}

/* Adds the remedy for a cause that a real cluster must treat differently from a simulated one. Returns false if the
 * cause needs no special treatment. */
static bool treat_for_lists(Proposal *proposal, const Cause *cause)
{
    const Survey *survey = proposal->survey;
    if (cause->kind == CAUSE_UNCOVERED_SLOTS)
        return !has_former_owner(survey, cause) && fix_coverage(proposal);
    if (cause->kind == CAUSE_NOT_MET) return add_replica(proposal);
    if (cause->kind != CAUSE_REPLICA_DISCONNECTED) return false;
    NodeId subject = cause->hosts.items[0], primary = survey->nodes[subject].primary;
    /* A link that is merely down gets no remedy: it returns with the network, or only the log shows the reason. */
    if (primary == NODE_NONE && (!proposal->sees_all || survey->assigned < SLOT_COUNT)) return true;
    if (primary == NODE_NONE) attach(proposal, subject, find_orphan(survey), 0);
    else if (!survey->nodes[primary].is_primary)
        attach(proposal, subject, survey->nodes[primary].primary, 0);
    else proposal_rescue_replica(proposal, subject);
    return true;
}

static bool will_be_primary(const Proposal *proposal, NodeId node)
{
    const Remedies *remedies = &proposal->plan.remedies;
    NodeId primary = proposal->survey->nodes[node].primary;
    for (uint32_t i = 0; i < remedies->count; i++) {
        if (remedies->items[i].actions.count == 0) continue;
        const Action *first = &remedies->items[i].actions.items[0];
        if (first->host == node && action_sends(first, "CLUSTER FAILOVER")) return true;
    }
    return primary == NODE_NONE || proposal->survey->nodes[primary].successor == node;
}

/* Returns whether a remedy that was designed for a simulated run is also safe and useful for a real cluster. */
static bool is_adopted(const Proposal *proposal, const Remedy *remedy)
{
    CauseKind kind = proposal->planner.diagnosis->causes.items[remedy->cause].kind;
    if (kind == CAUSE_FORGOTTEN) {
        NodeId node = proposal->planner.diagnosis->causes.items[remedy->cause].hosts.items[0];
        return remedy->harm == HARM_SETTING ||
               (proposal->sees_all && proposal->survey->assigned == SLOT_COUNT &&
                proposal->survey->nodes[node].owned == 0);
    }
    if (kind == CAUSE_UNCOVERED_SLOTS) return may_assign_slots(proposal);
    NodeId subject = remedy->actions.items[0].host;
    if (kind == CAUSE_WRITES_PAUSED)
        return lists_field_is(proposal->lists, subject, "paused_reason", "client_pause");
    if (kind == CAUSE_MIN_REPLICAS) return will_be_primary(proposal, subject);
    return kind == CAUSE_NOT_MET || kind == CAUSE_STALE_ADDRESSES ||
           kind == CAUSE_OLD_OWN_ADDRESS || kind == CAUSE_WRONG_ADDRESS ||
           kind == CAUSE_MEMORY_FULL || kind == CAUSE_DISK_FULL;
}

static void adopt(Proposal *proposal, const Remedies *offered, uint32_t cause)
{
    const Remedy *chosen = NULL;
    for (EACH_ITEM(Remedy, remedy, offered)) {
        if (remedy->cause != cause || !is_adopted(proposal, remedy)) continue;
        if (!chosen || (proposal->approach == APPROACH_DISCARD && remedy->harm > chosen->harm))
            chosen = remedy;
    }
    if (chosen && !remedies_have(&proposal->plan.remedies, chosen))
        remedies_push_copy(&proposal->plan.remedies, chosen);
}

/* If the cause is one empty node that has not met the cluster, and all slots are assigned, makes that node a replica of
 * a primary that lacks one. */
static void attach_newcomer(Proposal *proposal, const Cause *cause)
{
    const Survey *survey = proposal->survey;
    if (cause->kind != CAUSE_NOT_MET || cause->hosts.count != 1 || survey->assigned < SLOT_COUNT ||
        !survey->nodes[cause->hosts.items[0]].is_primary ||
        survey->nodes[cause->hosts.items[0]].slots != SLOTS_EMPTY)
        return;
    NodeId primary = proposal->promoted != NODE_NONE ? proposal->promoted : find_orphan(survey);
    attach(proposal, cause->hosts.items[0], primary, GOSSIP_WAIT_MS);
}

/* Returns whether SETSLOT may fail at this primary. Valkey fails a SETSLOT that a connected replica does not
 * acknowledge, and a frozen replica stays connected until repl-timeout. */
static bool may_refuse_setslot(const Proposal *proposal, NodeId primary)
{
    const Survey *survey = proposal->survey;
    const HostDetails *details = survey_details(survey, primary);
    Slice version;
    bool is_redis = lists_field(proposal->lists, primary, "redis_version", &version) &&
                    rules_version(&details->rules) != PROFILE_VALKEY_9_1;
    if (is_redis || proposal->planner.brings_back) return false;
    for (EACH_REPLICA(replica, survey, primary)) {
        uint64_t silent_s = proposal->lists->nodes[replica].silent_ms / 1000;
        if (!survey->nodes[replica].runs && silent_s > 0 &&
            silent_s < details->config.repl_timeout_s)
            return true;
    }
    return false;
}

/* Returns whether the action's command names a node ID that the node receiving it does not know. An earlier MEET in the
 * plan does not help, since its handshake may not be complete yet. */
static bool names_forgotten_node(const Survey *survey, const Action *action)
{
    NodeId named = action->kind == ACTION_CALL ? overwrites_operand(survey, action) : NODE_NONE;
    return named != NODE_NONE && survey->nodes[action->host].runs &&
           !survey_belief(survey, action->host, named)->known;
}

/* Adds the remedy for open slots. It must come last, because keys can move only while the cluster is up. */
static void close_open_slots(Proposal *proposal)
{
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    uint64_t slots[SLOT_WORDS] = {0};
    for (EACH_CAUSE(cause, diagnosis)) {
        if (cause->kind == CAUSE_OPEN_SLOT || cause->kind == CAUSE_IMPORT_BLOCKED)
            bitset_add(slots, cause->slot);
    }
    remedies_finish(&proposal->planner, slots);
    Remedy *remedy = &proposal->plan.remedies.items[proposal->plan.remedies.count - 1];
    bool may_fail = false;
    for (EACH_ACTION(action, remedy)) {
        may_fail |= may_refuse_setslot(proposal, action->host) ||
                    names_forgotten_node(proposal->survey, action);
    }
    if (may_fail) array_deinit(NULL, &remedy->actions);
    for (uint32_t i = 0; i < remedy->actions.count; i++)
        bitset_remove(slots, remedy->actions.items[i].number);
    proposal->is_partial |= bitset_count(slots, SLOT_WORDS) > 0;
}

static void write_plan(Proposal *proposal, const Remedies *offered)
{
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    Remedies *remedies = proposal->planner.out = &proposal->plan.remedies;
    restore_network(proposal);
    proposal_treat_silent_nodes(proposal);
    for (uint32_t i = 0; i < diagnosis->causes.count && !proposal->is_partial; i++) {
        if (treat_for_lists(proposal, &diagnosis->causes.items[i])) continue;
        adopt(proposal, offered, i);
        attach_newcomer(proposal, &diagnosis->causes.items[i]);
    }
    proposal->is_partial |= proposal->survey->assigned < SLOT_COUNT && !may_assign_slots(proposal);
    if (!proposal->is_partial) close_open_slots(proposal);
    for (uint32_t i = remedies->count; i-- > 0;) {
        if (remedies->items[i].actions.count == 0) array_remove(remedies, i);
    }
}

/* --- the alternatives --- */

static bool is_worth_offering(const Proposal *proposal, const Plans *earlier)
{
    const Plan *plan = &proposal->plan;
    if (proposal->is_incomplete || plan->remedies.count == 0) return false;
    if (proposal->approach == APPROACH_PROMOTE && proposal->promoted == NODE_NONE) return false;
    if (proposal->approach == APPROACH_DISCARD && !plan_has_harm(plan, HARM_ABANDON_DATA))
        return false;
    for (uint32_t i = 0; i < earlier->count; i++) {
        if (plan_includes(plan, &earlier->items[i]) && plan_includes(&earlier->items[i], plan))
            return false;
    }
    return true;
}

/* Inserts the repair, sorted by keys at risk. On a tie, complete repairs come first, and then the earlier Approach. */
static void insert_repair(Diagnosis *diagnosis, Proposal *proposal, uint64_t *risks)
{
    uint64_t keys;
    Repair repair = proposal_describe(proposal, &keys);
    uint64_t risk = 2 * keys + proposal->is_partial;
    uint32_t at = diagnosis->repairs.count;
    array_push(NULL, &diagnosis->repairs, repair);
    for (; at > 0 && risks[at - 1] > risk; at--) {
        diagnosis->repairs.items[at] = diagnosis->repairs.items[at - 1];
        risks[at] = risks[at - 1];
    }
    diagnosis->repairs.items[at] = repair;
    risks[at] = risk;
}

void lists_add_repairs(Diagnosis *diagnosis, const Survey *survey)
{
    const DiagnosisInput *input = survey->input;
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    Planner planner = {
        .diagnosis = diagnosis, .input = input, .state = &input->state, .hosts = hosts};
    Remedies offered = {0};
    Plans plans = {0};
    uint64_t risks[APPROACH_COUNT] = {0};
    if (!diagnosis_wants_repair(diagnosis) || input->lists->twin->missing_nodes > 0) return;
    for (EACH_NODE(node, &survey->members)) array_push(NULL, &planner.members, node);
    for (EACH_NODE(node, &survey->outsiders)) {
        if (!diagnosis_has(diagnosis, CAUSE_SEPARATE_CLUSTERS))
            array_push(NULL, &planner.members, node);
    }
    for (uint32_t i = 0; i < planner.members.count; i++)
        bitset_add(hosts, planner.members.items[i]);
    remedies_list(&offered, diagnosis, input, hosts);
    for (Approach approach = 0; approach < APPROACH_COUNT; approach++) {
        Proposal proposal = {.survey = survey,
                             .lists = input->lists,
                             .approach = approach,
                             .planner = planner,
                             .sees_all = lists_are_complete(survey),
                             .promoted = NODE_NONE};
        write_plan(&proposal, &offered);
        if (!is_worth_offering(&proposal, &plans)) {
            remedies_deinit(&proposal.plan.remedies);
            continue;
        }
        insert_repair(diagnosis, &proposal, risks);
        array_push(NULL, &plans, proposal.plan);
    }
    for (uint32_t i = 0; i < plans.count; i++) remedies_deinit(&plans.items[i].remedies);
    array_deinit(NULL, &plans);
    array_deinit(NULL, &planner.members);
    remedies_deinit(&offered);
}
