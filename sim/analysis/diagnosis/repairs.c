/* repairs.c -- finds repairs that work (diagnosis.h).
 *
 * Each remedy for the present causes begins a trial on a branch. The trial runs on; whenever the diagnosis
 * of the branch says that it will not recover, it applies the next remedy. The clients of the
 * run are stopped meanwhile, so that no new write hides a loss. A combination that works is reduced to the
 * remedies that it needs, and replayed with fixed times and running clients, as a caller would apply it. */
#include "sim/analysis/diagnosis/repair.h"

#define TRIALS_MOST   6 /* for each kind of harm */
#define RELAPSES_MOST 3
/* A node that restarts too early keeps its slots, and an election can come later than in a trial. */
#define FAILOVER_MARGIN (2 * SIM_SEC)
#define LOOK_EVERY      (500 * SIM_MS)
#define LOOKS_MOST      40 /* while the cluster recovers */

typedef struct Search {
    Trial trial;
    /* An outage that lasts is repaired when requests succeed, and no cause will stop them later.
     * Any other state needs no help with that, so its repair must remove every cause. */
    bool must_be_healthy;
    bool has_fenced; /* this trial powers a node off, which then has to stay down */
    Holdings holdings;
    Diagnosis now; /* of the branch */
} Search;

/* --- one trial --- */

static SimTime next_step_time(const Trial *trial)
{
    SimSpan elapsed = sim_now(trial->sim) - trial->start;
    return trial->start + (elapsed + STEP_GAP - 1) / STEP_GAP * STEP_GAP;
}

/* A node in cluster_state:fail refuses MIGRATE and RESTORE. */
static bool await_service(Trial *trial, const Action *action)
{
    SimTime end = sim_now(trial->sim) + 3 * trial->node_timeout + 6 * SIM_SEC;
    while (!sim_is_ready(trial->sim, action->host) || !sim_is_ready(trial->sim, action->other)) {
        SimTime next = sim_now(trial->sim) + LOOK_EVERY;
        if (next > end || !trial_run_until(trial, next)) return false;
    }
    return true;
}

/* Performs the actions one after the other, and notes their times. */
static bool apply(Trial *trial, Remedy *remedy)
{
    for (uint32_t i = 0; i < remedy->actions.count; i++) {
        Action *action = &remedy->actions.items[i];
        if (!trial_run_until(trial, next_step_time(trial))) return false;
        if (action->kind == ACTION_MIGRATE_KEYS && !await_service(trial, action)) return false;
        action->after = sim_now(trial->sim) - trial->start;
        if (!action_perform(trial, action)) return false;
    }
    return true;
}

static bool is_served(const Diagnosis *diagnosis)
{
    return diagnosis->outlook == OUTLOOK_HEALTHY ||
           (diagnosis->outlook == OUTLOOK_RECOVERS && diagnosis->recovers_in == 0);
}

static bool looks_repaired(Search *search)
{
    diagnose_sim(&search->now, search->trial.sim, search->trial.hosts);
    if (search->must_be_healthy && !search->has_fenced) return diagnosis_is_healthy(&search->now);
    return is_served(&search->now) && !search->now.is_at_risk && !search->now.has_misleading_owner;
}

/* Requests succeed now, and again when late failure reports have expired. */
static bool is_repaired(Search *search)
{
    Trial *trial = &search->trial;
    return trial_would_serve(trial) &&
           trial_stays_up(trial, 4 * trial->node_timeout + 5 * SIM_SEC) && looks_repaired(search) &&
           trial_serves(trial);
}

/* A repair must not rely on the chance failover of a primary with a wrong address. And to simulate a
 * script that does not end takes far longer than its events suggest. */
static bool needs_next_remedy(const Diagnosis *diagnosis)
{
    if (diagnosis->outlook != OUTLOOK_UNKNOWN) return diagnosis->outlook == OUTLOOK_STAYS;
    return diagnosis_has(diagnosis, CAUSE_WRONG_ADDRESS) || diagnosis_has(diagnosis, CAUSE_BUSY);
}

typedef enum Progress { PROGRESS_REPAIRED, PROGRESS_STUCK, PROGRESS_OUT_OF_BUDGET } Progress;

/* Runs while the branch may recover. That can take a second election, and a full synchronisation. */
static Progress run_on(Search *search, SimSpan *takes)
{
    Trial *trial = &search->trial;
    SimSpan patience = 10 * trial->node_timeout + 20 * SIM_SEC, pause = LOOK_EVERY;
    SimTime end = next_step_time(trial) + patience;
    uint32_t relapses = 0;
    while (sim_now(trial->sim) < end) {
        if (!trial_run_until(trial, next_step_time(trial) + pause)) return PROGRESS_OUT_OF_BUDGET;
        *takes = sim_now(trial->sim) - trial->start;
        if (looks_repaired(search)) {
            if (is_repaired(search)) return PROGRESS_REPAIRED;
            if (++relapses == RELAPSES_MOST) break;
            continue;
        }
        if (needs_next_remedy(&search->now)) break;
        if (is_served(&search->now) && search->now.needs_repair) break;
        pause = search->now.outlook == OUTLOOK_RECOVERS ? search->now.recovers_in / 2
                                                        : patience / LOOKS_MOST;
        pause = pause < LOOK_EVERY ? LOOK_EVERY : pause / STEP_GAP * STEP_GAP;
        if (pause > patience) break;
    }
    return PROGRESS_STUCK;
}

/* Lower comes first. A migration needs a cluster that is up. An outage whose repair begins without the
 * failed nodes goes on without them, if it can. */
static uint32_t rank_of(const Search *search, const Remedy *remedy, const Remedy *first)
{
    const Cause *cause = &search->now.causes.items[remedy->cause];
    uint32_t rank = 2 * remedy->harm, last = 2 * HARM_ABANDON_DATA + 1;
    if (cause->kind == CAUSE_OPEN_SLOT && remedy->harm < HARM_TAKEOVER)
        rank = 2 * HARM_TAKEOVER + 1;
    if (remedy->actions.items[0].kind == ACTION_POWER_OFF)
        return UINT32_MAX; /* only as the first */
    if (search->must_be_healthy && !search->has_fenced) return rank;
    if (remedy_starts_node(remedy) && !remedy_starts_node(first)) rank = last;
    return cause->is_decisive ? rank : last + 1 + rank;
}

/* The first in rank that is not yet used; of equals, that of the most important cause. */
static const Remedy *choose_next(const Search *search, const Remedies *offered,
                                 const Remedies *used)
{
    const Remedy *best = NULL;
    uint32_t best_rank = UINT32_MAX;
    for (uint32_t i = 0; i < offered->count; i++) {
        uint32_t rank = rank_of(search, &offered->items[i], &used->items[0]);
        if (rank >= best_rank || remedies_have(used, &offered->items[i])) continue;
        best = &offered->items[i];
        best_rank = rank;
    }
    return best;
}

static bool push_next(Search *search, Plan *plan)
{
    Remedies offered = {0};
    Facts facts;
    facts_of_sim(&facts, search->trial.sim);
    remedies_list(&offered, &search->now, &facts, search->trial.hosts);
    facts_deinit(&facts);
    const Remedy *next = choose_next(search, &offered, &plan->remedies);
    bool found = next != NULL;
    if (found) remedies_push_copy(&plan->remedies, next);
    remedies_deinit(&offered);
    return found;
}

/* FORCE is accepted, and does nothing, while the replica waits to repeat an election (§6.14). */
static bool is_promoted(Trial *trial, HostId replica)
{
    Belief self = {0};
    SimTime end = sim_now(trial->sim) + 2 * SIM_SEC;
    while (!(self.flags & FLAG_PRIMARY) && sim_now(trial->sim) < end &&
           trial_run_until(trial, sim_now(trial->sim) + STEP_GAP))
        sim_belief(trial->sim, replica, sim_host_node(trial->sim, replica), &self);
    return self.flags & FLAG_PRIMARY;
}

/* Extends a plan of one remedy until it works. */
static bool complete(Search *search, Plan *plan)
{
    Trial *trial = &search->trial;
    trial_rewind(trial, CLIENTS_STOP);
    for (;;) {
        Remedy *last = &plan->remedies.items[plan->remedies.count - 1];
        if (!apply(trial, last)) return false;
        if (plan->remedies.count == 1 && last->harm == HARM_FORCE &&
            !is_promoted(trial, last->actions.items[0].host))
            return false;
        Progress progress = run_on(search, &plan->takes);
        if (progress != PROGRESS_STUCK) return progress == PROGRESS_REPAIRED;
        if (plan->remedies.count == REMEDIES_MOST || !push_next(search, plan)) return false;
        const Remedy *next = &plan->remedies.items[plan->remedies.count - 1];
        if (is_served(&search->now) && remedy_starts_node(next))
            trial_run_until(trial, sim_now(trial->sim) + FAILOVER_MARGIN);
        if (next->harm == HARM_FORCE) trial_await_voters(trial, next->actions.items[0].host);
    }
}

/* Performs the actions at their times. */
static bool replay(Search *search, Plan *plan, TrialClients clients)
{
    Trial *trial = &search->trial;
    trial_rewind(trial, clients);
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            const Action *action = &remedy->actions.items[k];
            SimTime time = trial->start + action->after;
            if (sim_now(trial->sim) > time || !trial_run_until(trial, time)) return false;
            if (!action_perform(trial, action)) return false;
        }
    }
    return run_on(search, &plan->takes) == PROGRESS_REPAIRED;
}

/* --- all trials --- */

/* A copy without one remedy, whose first action is at once. */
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

/* Drops the remedies that the plan does not need, unless it loses more without them. The last one is
 * needed, because the trial was stuck before it. */
static void reduce(Search *search, Plan *plan)
{
    for (uint32_t i = plan->remedies.count - 1; i-- > 0;) {
        Plan rest = plan_without(plan, i);
        bool works = replay(search, &rest, CLIENTS_STOP);
        if (works) rest.loss = loss_measure(&search->trial, &search->holdings);
        works = works && rest.loss.keys <= plan->loss.keys && rest.loss.writes <= plan->loss.writes;
        remedies_deinit(works ? &plan->remedies : &rest.remedies);
        if (works) *plan = rest;
    }
}

static bool is_worth_keeping(Search *search, const Plans *plans, Plan *plan)
{
    if (!complete(search, plan) || plans_cover(plans, plan)) return false;
    const Remedy *first = &plan->remedies.items[0];
    bool only_waits = first->actions.count == 1 && first->actions.items[0].kind == ACTION_WAIT;
    if (plan->remedies.count == 1 && only_waits) return false;
    plan->loss = loss_measure(&search->trial, &search->holdings);
    reduce(search, plan);
    if (plans_cover(plans, plan) || !replay(search, plan, CLIENTS_GO_ON)) return false;
    /* The clients change the timing, and so perhaps which node ends up with the slots. */
    if (loss_owners(&search->trial) == plan->loss.owners) return true;
    Loss loss = loss_measure(&search->trial, &search->holdings);
    if (loss.keys + loss.writes > plan->loss.keys + plan->loss.writes) plan->loss = loss;
    return true;
}

/* A remedy begins no trial if a plan has it already, or begins with FORCE in its place. Nor does it in an outage
 * that its cause has no part in. */
static bool begins_trial(const Search *search, const Diagnosis *diagnosis, const Plans *plans,
                         const Remedy *first)
{
    if (!search->must_be_healthy && !diagnosis->causes.items[first->cause].is_decisive)
        return false;
    for (uint32_t i = 0; i < plans->count; i++) {
        const Remedies *used = &plans->items[i].remedies;
        if (remedies_have(used, first) || remedy_stands_for(first, &used->items[0])) return false;
    }
    return true;
}

/* No riskier plan could take the place of one of them. */
static bool has_enough(const Plans *plans)
{
    uint32_t lossless = 0, independent = 0;
    for (uint32_t i = 0; i < plans->count; i++) {
        if (plans->items[i].loss.keys + plans->items[i].loss.writes > 0) continue;
        lossless++;
        independent += !plan_starts_node(&plans->items[i]);
    }
    return lossless >= REPAIRS_MOST && independent > 0;
}

static void find_plans(Search *search, const Diagnosis *diagnosis, const Remedies *offered,
                       Plans *plans)
{
    Remedies tried = {0};
    for (Harm harm = HARM_NONE; harm <= HARM_ABANDON_DATA; harm++) {
        uint32_t trials = 0;
        for (uint32_t i = 0; i < offered->count && trials < TRIALS_MOST; i++) {
            const Remedy *first = &offered->items[i];
            if (first->harm != harm || remedies_have(&tried, first) || search->trial.budget == 0 ||
                has_enough(plans) || !begins_trial(search, diagnosis, plans, first))
                continue;
            Plan plan = {0};
            trials++;
            search->has_fenced = first->actions.items[0].kind == ACTION_POWER_OFF;
            remedies_push_copy(&tried, first);
            remedies_push_copy(&plan.remedies, first);
            if (is_worth_keeping(search, plans, &plan)) plans_keep(plans, &plan);
            else remedies_deinit(&plan.remedies);
        }
    }
    remedies_deinit(&tried);
}

/* --- the interface --- */

bool diagnosis_wants_repair(const Diagnosis *diagnosis)
{
    return is_lasting_outage(diagnosis) || diagnosis->needs_repair;
}

/* A node that restarts before its replica has taken over may bring back less data than that has. */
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
    Facts facts;
    Survey survey;
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    if (!diagnosis_wants_repair(diagnosis)) return;
    facts_of_trace(&facts, trace, seq, diagnosis->time);
    survey_init(&survey, &facts, hosts);
    list_members(&survey, members);
    repairs_guess(diagnosis, &facts, members);
    survey_deinit(&survey);
    facts_deinit(&facts);
}

/* The facts borrow from the run, so they are not read while it is on a branch. */
void diagnosis_test_repairs(Diagnosis *diagnosis, Sim *sim, const uint64_t *hosts)
{
    Search search = {.must_be_healthy = !is_lasting_outage(diagnosis)};
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    Remedies offered = {0};
    Plans plans = {0};
    Facts facts;
    Survey survey;
    if (!diagnosis_wants_repair(diagnosis)) return;
    facts_of_sim(&facts, sim);
    survey_init(&survey, &facts, hosts);
    list_members(&survey, members);
    remedies_list(&offered, diagnosis, &facts, members);
    if (offered.count > 0 && trial_open(&search.trial, sim, members)) {
        offer_waiting(&offered, diagnosis);
        holdings_read(&search.holdings, &survey);
        find_plans(&search, diagnosis, &offered, &plans);
        trial_close(&search.trial);
    }
    if (plans.count == 0 && search.trial.budget == 0) repairs_guess(diagnosis, &facts, members);
    plans_offer(diagnosis, &plans, &facts.state, true);
    remedies_deinit(&offered);
    array_deinit(NULL, &search.holdings.keys);
    diagnosis_deinit(&search.now);
    survey_deinit(&survey);
    facts_deinit(&facts);
}
