/* repairs.c -- finds repairs that work (diagnosis.h).
 *
 * Each remedy for the present causes begins a trial on a branch (repair_run.c). A combination that works is reduced
 * to the remedies that it needs, and replayed with fixed times and running clients, as a caller would apply it. */
#include "sim/analysis/diagnosis/repair/repair.h"

#define TRIALS_MOST 6 /* the most plans tried whose first remedy has the same level of Harm */

/* --- the search --- */

/* Returns a copy of the plan without one remedy, shifted so that its first action is at time 0. */
static Plan plan_without(const Plan *plan, uint32_t dropped)
{
    Plan rest = {0};
    SimSpan first = plan->remedies.items[dropped == 0].actions.items[0].after;
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        if (i == dropped) continue;
        remedies_push_copy(&rest.remedies, &plan->remedies.items[i]);
        Remedy *remedy = &rest.remedies.items[rest.remedies.count - 1];
        for (uint32_t k = 0; k < remedy->actions.count; k++)
            remedy->actions.items[k].after -= first;
    }
    return rest;
}

/* Drops each remedy without which the plan still repairs the cluster and loses no more data. The last remedy always
 * stays, because it was added when the cluster had not recovered without it. */
static void reduce(Search *search, Plan *plan)
{
    for (uint32_t i = plan->remedies.count - 1; i-- > 0;) {
        Plan rest = plan_without(plan, i);
        bool works = plan_replay(search, &rest, CLIENTS_STOP);
        if (works) rest.loss = loss_measure(&search->trial, &search->holdings);
        works = works && loss_compare(&rest.loss, &plan->loss) <= 0;
        remedies_deinit(works ? &plan->remedies : &rest.remedies);
        if (works) *plan = rest;
    }
}

static bool is_worth_keeping(Search *search, const Plans *plans, Plan *plan)
{
    if (!plan_complete(search, plan) || plans_cover(plans, plan)) return false;
    const Remedy *first = &plan->remedies.items[0];
    bool only_waits = first->actions.count == 1 && first->actions.items[0].kind == ACTION_WAIT;
    if (plan->remedies.count == 1 && only_waits) return false;
    plan->loss = loss_measure(&search->trial, &search->holdings);
    reduce(search, plan);
    if (plans_cover(plans, plan) || !plan_replay(search, plan, CLIENTS_GO_ON)) return false;
    /* With clients running, the repair's timing differs. If slots got other owners, measure the lost data again. */
    if (loss_owners(&search->trial) == plan->loss.owners) return true;
    Loss loss = loss_measure(&search->trial, &search->holdings);
    if (loss_compare(&loss, &plan->loss) > 0) plan->loss = loss;
    return true;
}

static bool best_loses_data(const Plans *plans)
{
    return plans->count > 0 && !loss_is_none(&plans->items[0].loss);
}

/* Returns whether a plan that begins with the remedy `first` is worth testing. It always is if the best plan loses
 * data. Otherwise not if it does nothing against the outage, or a known plan has it or begins with FORCE instead. */
static bool begins_trial(const Search *search, const Diagnosis *diagnosis, const Plans *plans,
                         const Remedy *first)
{
    if (best_loses_data(plans) || search->is_last_pass) return true;
    if (!search->must_be_healthy && !diagnosis->causes.items[first->cause].is_decisive)
        return false;
    for (uint32_t i = 0; i < plans->count; i++) {
        const Remedies *used = &plans->items[i].remedies;
        if (remedies_have(used, first) || remedy_stands_for(first, &used->items[0])) return false;
    }
    return true;
}

/* Returns whether the search can stop: enough plans lose no data, and at least one of those needs no restart. */
static bool has_enough(const Plans *plans)
{
    uint32_t lossless = 0, independent = 0;
    for (uint32_t i = 0; i < plans->count; i++) {
        if (!loss_is_none(&plans->items[i].loss)) continue;
        lossless++;
        independent += !plan_starts_node(&plans->items[i]);
    }
    return lossless >= REPAIRS_MOST && independent > 0;
}

static void try_remedies(Search *search, const Diagnosis *diagnosis, const Remedies *offered,
                         Remedies *tried, Plans *plans)
{
    for (Harm harm = HARM_NONE; harm <= HARM_ABANDON_DATA; harm++) {
        uint32_t trials = 0;
        for (uint32_t i = 0; i < offered->count && trials < TRIALS_MOST; i++) {
            const Remedy *first = &offered->items[i];
            if (first->harm != harm || remedies_have(tried, first) || search->trial.budget == 0 ||
                has_enough(plans) || !begins_trial(search, diagnosis, plans, first))
                continue;
            Plan plan = {0};
            trials++;
            search->has_fenced = first->actions.items[0].kind == ACTION_POWER_OFF;
            remedies_push_copy(tried, first);
            remedies_push_copy(&plan.remedies, first);
            if (is_worth_keeping(search, plans, &plan)) plans_keep(plans, &plan);
            else remedies_deinit(&plan.remedies);
        }
    }
}

static void find_plans(Search *search, const Diagnosis *diagnosis, const Remedies *offered,
                       Plans *plans)
{
    Remedies tried = {0};
    try_remedies(search, diagnosis, offered, &tried, plans);
    /* Without a plan that keeps the data, also try the remedies that the first pass skipped as unnecessary. */
    search->is_last_pass = plans->count == 0;
    if (best_loses_data(plans) || search->is_last_pass)
        try_remedies(search, diagnosis, offered, &tried, plans);
    remedies_deinit(&tried);
}

/* --- the interface --- */

bool diagnosis_wants_repair(const Diagnosis *diagnosis)
{
    return is_lasting_outage(diagnosis) || diagnosis->needs_repair;
}

/* Offers waiting as a remedy, because a node that restarts before its replica takes over may have less data than that
 * replica. */
static void offer_waiting(Remedies *offered, const Diagnosis *diagnosis)
{
    Remedy wait = {.title = "wait for the recovery"};
    if (diagnosis->outlook != OUTLOOK_RECOVERS || diagnosis->recovers_in == 0) return;
    array_push(NULL, &wait.actions, ((Action){.kind = ACTION_WAIT, .host = HOST_NONE}));
    array_push(NULL, offered, wait);
}

static void list_members(const Survey *survey, uint64_t *hosts)
{
    for (EACH_NODE(node, &survey->members)) bitset_add(hosts, survey->nodes[node].host);
    for (EACH_NODE(node, &survey->outsiders)) bitset_add(hosts, survey->nodes[node].host);
}

void diagnosis_suggest_repairs(Diagnosis *diagnosis, const Trace *trace, uint64_t seq,
                               const uint64_t *hosts)
{
    DiagnosisInput input;
    Survey survey;
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    if (!diagnosis_wants_repair(diagnosis)) return;
    input_of_trace(&input, trace, seq, diagnosis->time);
    survey_init(&survey, &input, hosts);
    list_members(&survey, members);
    repairs_guess(diagnosis, &survey, members);
    survey_deinit(&survey);
    input_deinit(&input);
}

/* Finds repairs by trying them on branches of `sim`. The survey of the cluster points into the simulator, but stays
 * valid during the trials: only its copied state and the slot sets, which never change, are read. */
void diagnosis_test_repairs(Diagnosis *diagnosis, Sim *sim, const uint64_t *hosts)
{
    Search search = {.must_be_healthy = !is_lasting_outage(diagnosis),
                     .fails_operation =
                         diagnosis->source == SOURCE_BRANCH && diagnosis->future->fails_operation};
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    Remedies offered = {0};
    Plans plans = {0};
    DiagnosisInput input;
    Survey survey;
    if (!diagnosis_wants_repair(diagnosis)) return;
    input_of_sim(&input, sim);
    survey_init(&survey, &input, hosts);
    list_members(&survey, members);
    remedies_list(&offered, diagnosis, &input, members);
    if (offered.count > 0 && trial_open(&search.trial, sim, members, BRANCH_BUDGET)) {
        offer_waiting(&offered, diagnosis);
        holdings_read(&search.holdings, &survey);
        find_plans(&search, diagnosis, &offered, &plans);
        trial_close(&search.trial);
    }
    if (plans.count == 0 && search.trial.budget == 0) repairs_guess(diagnosis, &survey, members);
    plans_offer(diagnosis, &plans, &survey, true);
    remedies_deinit(&offered);
    array_deinit(NULL, &search.holdings.keys);
    diagnosis_deinit(&search.now);
    survey_deinit(&survey);
    input_deinit(&input);
}
