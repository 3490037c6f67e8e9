/* repair_guess.c -- This file predicts the likely repairs when no branch of the run can test them, as for a trace. */
#include "sim/analysis/diagnosis/repair/repair.h"

/* Returns whether the remedy suits the untested repair plan. A plan either restarts the failed nodes or promotes their
 * replicas, but never does both. */
static bool suits(const Diagnosis *diagnosis, const Plan *plan, const Remedy *remedy)
{
    if (!is_lasting_outage(diagnosis)) return remedy->harm < HARM_FORCE;
    const Cause *cause = &diagnosis->causes.items[remedy->cause];
    if (!cause->is_decisive || remedy_starts_node(remedy)) return false;
    return !plan_starts_node(plan) ||
           (remedy->harm < HARM_FORCE && cause->kind != CAUSE_NO_FAILOVER);
}

/* Adds the least harmful remedy of each cause for which the plan has none. */
static void cover_causes(const Diagnosis *diagnosis, Plan *plan, const Remedies *offered)
{
    for (uint32_t cause = 0; cause < diagnosis->causes.count; cause++) {
        const Remedy *best = NULL;
        bool is_covered = plan->remedies.count == REMEDIES_MOST;
        for (EACH_ITEM(Remedy, remedy, offered)) {
            if (remedy->cause != cause) continue;
            is_covered = is_covered || remedies_have(&plan->remedies, remedy);
            if (suits(diagnosis, plan, remedy) && (!best || remedy->harm < best->harm))
                best = remedy;
        }
        if (best && !is_covered) remedies_push_copy(&plan->remedies, best);
    }
}

/* Returns the host to which a remedy gives the slots of `owner`, or HOST_NONE. */
static HostId successor_by(const Diagnosis *diagnosis, const Survey *survey, const Remedy *remedy,
                           NodeId owner)
{
    const Cause *cause = &diagnosis->causes.items[remedy->cause];
    HostId host = remedy->actions.items[0].host;
    if (remedy->harm == HARM_ABANDON_DATA)
        return cause->kind == CAUSE_NO_REPLICA && cause->hosts.items[0] == survey->nodes[owner].host
                   ? host
                   : HOST_NONE;
    if (remedy->harm < HARM_FORCE) return HOST_NONE;
    return survey->nodes[input_host(survey->input, host)->node].primary == owner ? host : HOST_NONE;
}

/* Returns the host that has the slots of `owner` after the plan, or HOST_NONE. The first remedy that restarts, replaces
 * or powers off the owner decides. */
static HostId guess_successor(const Diagnosis *diagnosis, const Survey *survey, const Plan *plan,
                              NodeId owner)
{
    const Member *member = &survey->nodes[owner];
    for (EACH_REMEDY(remedy, plan)) {
        HostId successor = successor_by(diagnosis, survey, remedy, owner);
        if (successor != HOST_NONE) return successor;
        for (EACH_ACTION(action, remedy)) {
            if (action->host != member->host) continue;
            if (action->kind == ACTION_START) return member->host;
            if (action->kind == ACTION_POWER_OFF) return HOST_NONE;
        }
    }
    return member->has_process ? member->host : HOST_NONE;
}

static void guess_risks(const Diagnosis *diagnosis, const Survey *survey, Plan *plan)
{
    Outcome *outcome = mem_alloc(NULL, sizeof(*outcome));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        NodeId owner = survey->newest[slot];
        if (owner == NODE_NONE) outcome->owner[slot] = HOST_NONE;
        else if (slot > 0 && owner == survey->newest[slot - 1])
            outcome->owner[slot] = outcome->owner[slot - 1];
        else outcome->owner[slot] = guess_successor(diagnosis, survey, plan, owner);
    }
    for (EACH_NODE(node, &survey->members)) {
        const Member *member = &survey->nodes[node];
        if (!member->has_process && guess_successor(diagnosis, survey, plan, node) == member->host)
            bitset_add(outcome->restarted_owners, member->host);
    }
    plan->loss.risks = risks_judge(survey, outcome);
    mem_free(NULL, outcome, sizeof(*outcome));
}

/* Each guessed plan starts with a remedy for the most important treatable cause, or a restart that ends the outage. */
void repairs_guess(Diagnosis *diagnosis, const Survey *survey, const uint64_t *hosts)
{
    Plans plans = {0};
    Remedies offered = {0};
    remedies_list(&offered, diagnosis, survey->input, hosts);
    for (EACH_ITEM(Remedy, first, &offered)) {
        bool is_decisive = diagnosis->causes.items[first->cause].is_decisive;
        if (first->cause != offered.items[0].cause && !(is_decisive && remedy_starts_node(first)))
            continue;
        Plan plan = {0};
        remedies_push_copy(&plan.remedies, first);
        cover_causes(diagnosis, &plan, &offered);
        plan_set_times(&plan, STEP_GAP, SIM_SEC - STEP_GAP, HARM_NONE);
        guess_risks(diagnosis, survey, &plan);
        plans_keep(&plans, &plan);
    }
    plans_offer(diagnosis, &plans, survey, false);
    remedies_deinit(&offered);
}
