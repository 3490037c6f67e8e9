/* repair_guess.c -- the likely repairs, where no branch can test them. */
#include "sim/analysis/diagnosis/repair.h"

/* An outage ends either with its failed nodes or without them, so a guess does not mix the two. */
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
        for (uint32_t i = 0; i < offered->count; i++) {
            const Remedy *remedy = &offered->items[i];
            if (remedy->cause != cause) continue;
            is_covered = is_covered || remedies_have(&plan->remedies, remedy);
            if (suits(diagnosis, plan, remedy) && (!best || remedy->harm < best->harm))
                best = remedy;
        }
        if (best && !is_covered) remedies_push_copy(&plan->remedies, best);
    }
}

/* Each remedy gets a second to take effect. */
static void guess_times(Plan *plan)
{
    SimSpan after = 0;
    for (uint32_t i = 0; i < plan->remedies.count; i++, after += SIM_SEC - STEP_GAP) {
        for (uint32_t k = 0; k < plan->remedies.items[i].actions.count; k++) {
            Action *action = &plan->remedies.items[i].actions.items[k];
            action->after = after;
            after += action->kind == ACTION_WAIT ? action->number * SIM_MS : STEP_GAP;
        }
    }
}

/* A plan begins with a remedy of the first cause that has any, or with a restart. */
void repairs_guess(Diagnosis *diagnosis, const Survey *survey, const uint64_t *hosts)
{
    Plans plans = {0};
    Remedies offered = {0};
    remedies_list(&offered, diagnosis, survey->facts, hosts);
    for (uint32_t i = 0; i < offered.count; i++) {
        const Remedy *first = &offered.items[i];
        bool is_decisive = diagnosis->causes.items[first->cause].is_decisive;
        if (first->cause != offered.items[0].cause && !(is_decisive && remedy_starts_node(first)))
            continue;
        Plan plan = {0};
        remedies_push_copy(&plan.remedies, first);
        cover_causes(diagnosis, &plan, &offered);
        guess_times(&plan);
        plans_keep(&plans, &plan);
    }
    plans_offer(diagnosis, &plans, survey, false);
    remedies_deinit(&offered);
}
