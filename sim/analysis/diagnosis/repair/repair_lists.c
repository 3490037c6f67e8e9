/* repair_lists.c -- This file proposes repairs for a real cluster, of which only the node lists are known (lists.h).
 *
 * Each plan treats one problem, so that the operator need not work on other shards. The alternatives for a problem
 * differ in their Approach, and are ranked by the number of keys that they could lose. */
#include "sim/analysis/diagnosis/repair/repair_overwrites.h"
#include "sim/analysis/diagnosis/repair/repair_proposal.h"
#include "sim/config/rule.h"

#define GOSSIP_WAIT_MS 3000 /* time for a node that was met to complete its handshakes */
#define OFFERS_MOST    4

/* --- by cause --- */

static void restore_network(Proposal *proposal)
{
    const TraceState *state = proposal->planner.state;
    if (proposal->approach != APPROACH_RESTORE ||
        diagnosis_has(proposal->planner.diagnosis, CAUSE_MIXED_RELEASES))
        return;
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

/* Gives another primary to the replicas of a slotless node that no longer exists, so that it can be forgotten. */
static void attach_followers(Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    NodeId orphan = find_orphan(survey);
    for (EACH_NODE(node, &survey->members)) {
        NodeId primary = survey->nodes[node].primary;
        if (!survey->nodes[node].runs || primary == NODE_NONE || survey->voters.count == 0 ||
            !proposal->lists->nodes[primary].is_replaced || survey->nodes[primary].owned > 0)
            continue;
        attach(proposal, node, orphan != NODE_NONE ? orphan : survey->voters.items[0], 0);
        proposal->is_partial = true;
    }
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
        const Member *member = &survey->nodes[node];
        if ((member->is_primary && !member->runs) || shard_copy_may_be_frozen(survey, node))
            return false;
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
        if (!chosen || (proposal->approach == APPROACH_REPLACE && remedy->harm > chosen->harm))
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
    bool is_local = lists_field(proposal->lists, primary, "redis_version", &version) &&
                    !rule_on(&details->rules, RULE_SETSLOT_REPLICATED);
    if (is_local) return false;
    for (EACH_REPLICA(replica, survey, primary)) {
        uint64_t silent_s = proposal->lists->nodes[replica].silent_ms / 1000;
        if (shard_copy_may_be_frozen(survey, replica) && silent_s > 0 &&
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

static void treat_cause(Proposal *proposal, const Remedies *offered, uint32_t index)
{
    const Cause *cause = &proposal->planner.diagnosis->causes.items[index];
    if (treat_for_lists(proposal, cause)) return;
    adopt(proposal, offered, index);
    attach_newcomer(proposal, cause);
}

/* Returns whether the cause concerns one server alone, so that it can be treated during an outage elsewhere. */
static bool is_local(CauseKind kind)
{
    return kind == CAUSE_MEMORY_FULL || kind == CAUSE_DISK_FULL || kind == CAUSE_WRITES_PAUSED;
}

static void end_outage(Proposal *proposal, const Remedies *offered)
{
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    restore_network(proposal);
    proposal_replace_lost_owners(proposal);
    for (uint32_t i = 0; i < diagnosis->causes.count && !proposal->is_partial; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        if ((cause->is_decisive && !is_local(cause->kind)) || cause->kind == CAUSE_MIN_REPLICAS)
            treat_cause(proposal, offered, i);
    }
    proposal->is_partial |= proposal->survey->assigned < SLOT_COUNT;
}

/* Finishes the migrations of those `slots` that it can, and removes them from that set. */
static void finish_migrations(Proposal *proposal, uint64_t *slots)
{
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
}

/* --- the list of repairs --- */

typedef struct Proposals {
    Proposal blank, next;
    ARRAY_OF(Proposal) kept;
} Proposals;

static Proposal *begin(Proposals *all, RepairScope scope, uint32_t subject, Approach approach)
{
    all->next = all->blank;
    all->next.scope = scope;
    all->next.subject = subject;
    all->next.approach = approach;
    all->next.planner.out = &all->next.plan.remedies;
    return &all->next;
}

/* Keeps the proposal that was begun last, unless it does nothing, cannot work, or equals an earlier one. */
static void keep(Proposals *all)
{
    Proposal *proposal = &all->next;
    Remedies *remedies = &proposal->plan.remedies;
    for (uint32_t i = remedies->count; i-- > 0;) {
        if (remedies->items[i].actions.count == 0) array_remove(remedies, i);
    }
    bool is_decision =
        proposal->scope == SCOPE_LAST_COPY || proposal->scope == SCOPE_STUCK_MIGRATION;
    bool is_wanted = !proposal->is_incomplete && (remedies->count > 0 || is_decision);
    for (EACH_ITEM(Proposal, earlier, &all->kept)) {
        is_wanted &= remedies->count == 0 || !plan_includes(&proposal->plan, &earlier->plan) ||
                     !plan_includes(&earlier->plan, &proposal->plan);
    }
    if (is_wanted) array_push(NULL, &all->kept, *proposal);
    else remedies_deinit(remedies);
}

static void propose_for_open_slots(Proposals *all)
{
    const Planner *planner = &all->blank.planner;
    uint64_t slots[SLOT_WORDS] = {0};
    for (EACH_CAUSE(cause, planner->diagnosis)) {
        if (cause->kind == CAUSE_OPEN_SLOT || cause->kind == CAUSE_IMPORT_BLOCKED)
            bitset_add(slots, cause->slot);
    }
    finish_migrations(begin(all, SCOPE_OPEN_SLOTS, 0, APPROACH_RESTORE), slots);
    keep(all);
    if (bitset_count(slots, SLOT_WORDS) == 0) return;
    begin(all, SCOPE_STUCK_MIGRATION, bitset_next(slots, SLOT_COUNT, 0), APPROACH_RESTORE);
    keep(all);
}

static void propose(Proposals *all, const Remedies *offered)
{
    const Survey *survey = all->blank.survey;
    uint32_t causes = all->blank.planner.diagnosis->causes.count;
    for (EACH_NODE(primary, &survey->members)) {
        bool has_last_copy = false;
        for (EACH_REPLICA(replica, survey, primary))
            has_last_copy |= shard_copy_is_isolated(survey, replica);
        if (!has_last_copy) continue;
        proposal_rescue_replica(begin(all, SCOPE_LAST_COPY, primary, APPROACH_REPLACE), primary);
        keep(all);
    }
    proposal_restore_former_targets(begin(all, SCOPE_FORMER_TARGET, 0, APPROACH_RESTORE));
    keep(all);
    for (Approach approach = 0; approach < APPROACH_COUNT; approach++) {
        if (survey_has_lost_owner(survey)) {
            end_outage(begin(all, SCOPE_OUTAGE, 0, approach), offered);
            keep(all);
        }
        restore_network(begin(all, SCOPE_OTHER_CAUSE, 0, approach));
        keep(all);
        for (uint32_t i = 0; i < causes; i++) {
            treat_cause(begin(all, SCOPE_OTHER_CAUSE, 1 + i, approach), offered, i);
            keep(all);
        }
        proposal_treat_silent_nodes(begin(all, SCOPE_SILENT_NODES, 0, approach));
        keep(all);
    }
    attach_followers(begin(all, SCOPE_SILENT_NODES, 1, APPROACH_REPLACE));
    proposal_forget_replaced(&all->next);
    keep(all);
    propose_for_open_slots(all);
}

static CauseKind cause_of(const Proposal *proposal)
{
    bool has_cause = proposal->scope == SCOPE_OTHER_CAUSE && proposal->subject > 0;
    return has_cause ? proposal->planner.diagnosis->causes.items[proposal->subject - 1].kind
                     : CAUSE_KIND_COUNT;
}

/* Keys can move only while their owner serves and accepts transactions, and their target has memory. During an outage,
 * changes of membership wait for the next diagnosis. */
static bool is_possible_now(const Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    if (proposal->scope != SCOPE_OPEN_SLOTS)
        return proposal->scope <= SCOPE_OUTAGE || !survey_has_lost_owner(survey) ||
               is_local(cause_of(proposal));
    for (EACH_ACTION(action, &proposal->plan.remedies.items[0])) {
        bool is_blocked = survey->nodes[action->host].blocked_slot < SLOT_COUNT;
        if (survey_state(survey, action->host)->state != STATE_OK && !is_blocked) return false;
        for (EACH_CAUSE(cause, proposal->planner.diagnosis)) {
            if (action->kind != ACTION_MIGRATE_KEYS || cause->kind != CAUSE_MEMORY_FULL) continue;
            HostId full = cause->hosts.items[0];
            bool queues = rule_on(&survey->input->details[full].rules, RULE_MULTI_WHEN_FULL);
            if (full == action->other || (full == action->host && !queues)) return false;
        }
    }
    return true;
}

/* Returns whether another problem can keep the nodes of the plan from serving afterwards. */
static bool leaves_outage(const Proposal *proposal)
{
    const Survey *survey = proposal->survey;
    const Diagnosis *diagnosis = proposal->planner.diagnosis;
    if (proposal->scope == SCOPE_OPEN_SLOTS) return false;
    return proposal->is_partial || diagnosis_has(diagnosis, CAUSE_IMPORT_BLOCKED) ||
           (diagnosis_has(diagnosis, CAUSE_UNCOVERED_SLOTS) &&
            cause_of(proposal) != CAUSE_UNCOVERED_SLOTS) ||
           (survey_has_lost_owner(survey) && proposal->scope != SCOPE_OUTAGE);
}

/* Adds the repairs of the problem that the proposal at `first` is for. On a tie, the earlier Approach comes first. */
static void add_alternatives(Diagnosis *diagnosis, Proposals *all, const Proposal *first)
{
    uint64_t risks[APPROACH_COUNT];
    uint32_t start = diagnosis->repairs.count, alternatives = 0;
    for (EACH_ITEM(Proposal, other, &all->kept))
        alternatives += other->scope == first->scope && other->subject == first->subject;
    for (uint32_t i = 0; i < all->kept.count; i++) {
        Proposal *proposal = &all->kept.items[i];
        uint64_t keys;
        if (proposal->scope != first->scope || proposal->subject != first->subject) continue;
        if (proposal < first) return; /* they have been added */
        proposal->plan.leaves_outage = leaves_outage(proposal);
        Repair repair = proposal_describe(
            proposal, proposal->is_partial || alternatives < all->kept.count, &keys);
        uint32_t at = diagnosis->repairs.count - start;
        array_push(NULL, &diagnosis->repairs, repair);
        for (; at > 0 && risks[at - 1] > keys; at--) {
            diagnosis->repairs.items[start + at] = diagnosis->repairs.items[start + at - 1];
            risks[at] = risks[at - 1];
        }
        diagnosis->repairs.items[start + at] = repair;
        risks[at] = keys;
    }
}

void lists_add_repairs(Diagnosis *diagnosis, const Survey *survey)
{
    const DiagnosisInput *input = survey->input;
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    Planner planner = {
        .diagnosis = diagnosis, .input = input, .state = &input->state, .hosts = hosts};
    Remedies offered = {0};
    if (!diagnosis_wants_repair(diagnosis) || input->lists->twin->missing_nodes > 0) return;
    for (EACH_NODE(node, &survey->members)) array_push(NULL, &planner.members, node);
    for (EACH_NODE(node, &survey->outsiders)) {
        if (!diagnosis_has(diagnosis, CAUSE_SEPARATE_CLUSTERS))
            array_push(NULL, &planner.members, node);
    }
    for (uint32_t i = 0; i < planner.members.count; i++)
        bitset_add(hosts, planner.members.items[i]);
    remedies_list(&offered, diagnosis, input, hosts);
    Proposals all = {.blank = {.survey = survey,
                               .lists = input->lists,
                               .planner = planner,
                               .sees_all = lists_are_complete(survey),
                               .promoted = NODE_NONE}};
    propose(&all, &offered);
    for (RepairScope scope = 0; scope <= SCOPE_STUCK_MIGRATION; scope++) {
        for (EACH_ITEM(Proposal, proposal, &all.kept)) {
            if (proposal->scope == scope && diagnosis->repairs.count < OFFERS_MOST &&
                is_possible_now(proposal))
                add_alternatives(diagnosis, &all, proposal);
        }
    }
    for (uint32_t i = 0; i < all.kept.count; i++) remedies_deinit(&all.kept.items[i].plan.remedies);
    array_deinit(NULL, &all.kept);
    array_deinit(NULL, &planner.members);
    remedies_deinit(&offered);
}
