/* repair_guess.c -- This file predicts the likely repairs when no branch of the run can test them, as for a trace. */
#include "sim/analysis/diagnosis/repair/repair_stakes.h"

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
        Plan plan = {.leaves_outage = diagnosis->impact != IMPACT_NONE};
        remedies_push_copy(&plan.remedies, first);
        cover_causes(diagnosis, &plan, &offered);
        plan_set_times(&plan, STEP_GAP, SIM_SEC - STEP_GAP, HARM_NONE);
        Stakes stakes = stakes_of_plan(&plan, survey);
        for (EACH_ITEM(Stake, stake, &stakes)) plan.loss.keys += (uint32_t)stake->keys;
        stakes_deinit(&stakes);
        plans_keep(&plans, &plan);
    }
    plans_offer(diagnosis, &plans, survey, false);
    remedies_deinit(&offered);
}
