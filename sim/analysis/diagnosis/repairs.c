/* repairs.c -- finds repairs that work (diagnosis.h).
 *
 * Each remedy for the present causes begins a trial on a branch. The trial runs on; whenever the diagnosis
 * of the branch says that it will not recover, it applies the next remedy. A combination that works is
 * reduced to the remedies that it needs, and replayed with fixed times, as a caller would apply it: once
 * with the clients stopped, to measure the loss, and once with the clients running. */
#include "sim/analysis/diagnosis/repair.h"

#include <ctype.h>
#include <string.h>

#define REPAIRS_MOST  3
#define TRIALS_MOST   8
#define REMEDIES_MOST 12 /* of one repair */
#define LOOK_EVERY    (500 * SIM_MS)
#define LOOKS_MOST    40 /* while the cluster recovers */

typedef struct Plan {
    Remedies remedies;
    Loss loss;
    SimSpan takes;
} Plan;
typedef ARRAY_OF(Plan) Plans;

typedef struct Search {
    Trial trial;
    /* An outage that lasts is repaired when requests succeed. Any other state needs no help with
     * that, so its repair must remove every cause. */
    bool must_be_healthy;
    Holdings holdings;
    Diagnosis now; /* of the branch */
} Search;

/* --- one trial --- */

static SimTime next_step_time(const Trial *trial)
{
    SimSpan elapsed = sim_now(trial->sim) - trial->start;
    return trial->start + (elapsed + STEP_GAP - 1) / STEP_GAP * STEP_GAP;
}

/* Performs the actions one after the other, and notes their times. */
static bool apply(Trial *trial, Remedy *remedy)
{
    for (uint32_t i = 0; i < remedy->actions.count; i++) {
        Action *action = &remedy->actions.items[i];
        if (!trial_run_until(trial, next_step_time(trial))) return false;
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
    if (search->must_be_healthy) return diagnosis_is_healthy(&search->now);
    return is_served(&search->now);
}

/* Requests succeed now, and again after a node timeout, when any failure has been detected. */
static bool is_repaired(Search *search)
{
    Trial *trial = &search->trial;
    return trial_serves(trial) &&
           trial_run_until(trial, sim_now(trial->sim) + trial->node_timeout + 2 * SIM_SEC) &&
           looks_repaired(search) && trial_serves(trial);
}

/* To simulate a script that does not end takes far longer than its events suggest. */
static bool runs_script(const Diagnosis *diagnosis)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        if (diagnosis->causes.items[i].kind == CAUSE_BUSY)
            return diagnosis->outlook == OUTLOOK_UNKNOWN;
    }
    return false;
}

typedef enum Progress { PROGRESS_REPAIRED, PROGRESS_STUCK, PROGRESS_OUT_OF_BUDGET } Progress;

/* Runs while the branch may recover. That can take a second election, and a full synchronisation. */
static Progress run_on(Search *search, SimSpan *takes)
{
    Trial *trial = &search->trial;
    SimSpan patience = 10 * trial->node_timeout + 20 * SIM_SEC, pause = LOOK_EVERY;
    SimTime end = next_step_time(trial) + patience;
    while (sim_now(trial->sim) < end) {
        if (!trial_run_until(trial, next_step_time(trial) + pause)) return PROGRESS_OUT_OF_BUDGET;
        *takes = sim_now(trial->sim) - trial->start;
        if (looks_repaired(search) && is_repaired(search)) return PROGRESS_REPAIRED;
        if (search->now.outlook == OUTLOOK_STAYS || runs_script(&search->now)) break;
        if (is_served(&search->now) && search->now.needs_repair) break;
        pause = search->now.outlook == OUTLOOK_RECOVERS ? search->now.recovers_in / 2
                                                        : patience / LOOKS_MOST;
        pause = pause < LOOK_EVERY ? LOOK_EVERY : pause / STEP_GAP * STEP_GAP;
        if (pause > patience) break;
    }
    return PROGRESS_STUCK;
}

static bool starts_node(const Remedy *remedy)
{
    return remedy->actions.items[0].kind == ACTION_START;
}

/* The least harmful remedy that is not yet used; of equals, that of the most important cause. An
 * outage whose repair begins without the failed nodes goes on without them, if it can. */
static const Remedy *choose_next(const Search *search, const Remedies *offered,
                                 const Remedies *used)
{
    const Remedy *best = NULL;
    uint32_t best_rank = UINT32_MAX;
    bool avoids_starts = !search->must_be_healthy && !starts_node(&used->items[0]);
    for (uint32_t i = 0; i < offered->count; i++) {
        const Remedy *remedy = &offered->items[i];
        uint32_t rank = avoids_starts && starts_node(remedy) ? HARM_ABANDON_DATA + 1 : remedy->harm;
        if (!search->must_be_healthy && !search->now.causes.items[remedy->cause].is_decisive)
            rank += rank > HARM_NONE ? HARM_ABANDON_DATA + 2 : 0;
        if (rank >= best_rank || remedies_have(used, remedy)) continue;
        best = remedy;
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

/* Extends a plan of one remedy until it works. */
static bool complete(Search *search, Plan *plan)
{
    Trial *trial = &search->trial;
    trial_begin(trial, CLIENTS_STOP);
    for (;;) {
        if (!apply(trial, &plan->remedies.items[plan->remedies.count - 1])) return false;
        Progress progress = run_on(search, &plan->takes);
        if (progress != PROGRESS_STUCK) return progress == PROGRESS_REPAIRED;
        if (plan->remedies.count == REMEDIES_MOST || !push_next(search, plan)) return false;
        const Remedy *next = &plan->remedies.items[plan->remedies.count - 1];
        if (next->harm == HARM_FORCE) trial_await_voters(trial, next->actions.items[0].host);
    }
}

/* Performs all remedies but one at their times. */
static bool replay(Search *search, const Plan *plan, const Remedy *skipped, TrialClients clients,
                   SimSpan *takes)
{
    Trial *trial = &search->trial;
    trial_begin(trial, clients);
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; remedy != skipped && k < remedy->actions.count; k++) {
            const Action *action = &remedy->actions.items[k];
            SimTime time = trial->start + action->after;
            if (sim_now(trial->sim) > time || !trial_run_until(trial, time)) return false;
            if (!action_perform(trial, action)) return false;
        }
    }
    return run_on(search, takes) == PROGRESS_REPAIRED;
}

/* The last remedy is needed, because the trial was stuck before it. The first one stays: the plan
 * without it is the result of another trial. */
static void reduce(Search *search, Plan *plan)
{
    for (uint32_t i = plan->remedies.count - 1; i-- > 1;) {
        SimSpan takes;
        if (!replay(search, plan, &plan->remedies.items[i], CLIENTS_STOP, &takes)) continue;
        array_deinit(NULL, &plan->remedies.items[i].actions);
        array_remove(&plan->remedies, i);
    }
}

static bool confirm(Search *search, Plan *plan)
{
    if (!replay(search, plan, NULL, CLIENTS_STOP, &plan->takes)) return false;
    plan->loss = loss_measure(&search->trial, &search->holdings);
    return search->trial.workloads == 0 || replay(search, plan, NULL, CLIENTS_GO_ON, &plan->takes);
}

/* --- the choice among plans --- */

/* TAKEOVER does all that FORCE does, and more. */
static bool stands_for(const Remedy *remedy, const Remedy *other)
{
    return strcmp(remedy->title, other->title) == 0 ||
           (remedy->harm == HARM_TAKEOVER && other->harm == HARM_FORCE &&
            remedy->actions.items[0].host == other->actions.items[0].host);
}

static bool includes(const Plan *plan, const Plan *part)
{
    for (uint32_t i = 0; i < part->remedies.count; i++) {
        const Remedy *remedy = &part->remedies.items[i];
        bool is_included = remedies_have(&plan->remedies, remedy);
        for (uint32_t k = 0; k < plan->remedies.count; k++)
            is_included = is_included || stands_for(&plan->remedies.items[k], remedy);
        if (!is_included) return false;
    }
    return true;
}

static bool loses_less(const Plan *a, const Plan *b)
{
    return (uint64_t)a->loss.keys + a->loss.writes < (uint64_t)b->loss.keys + b->loss.writes;
}

static Harm harm_of(const Plan *plan)
{
    Harm harm = HARM_NONE;
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        if (plan->remedies.items[i].harm > harm) harm = plan->remedies.items[i].harm;
    }
    return harm;
}

static bool is_better(const Plan *a, const Plan *b)
{
    if (loses_less(a, b) || loses_less(b, a)) return loses_less(a, b);
    if (harm_of(a) != harm_of(b)) return harm_of(a) < harm_of(b);
    return a->remedies.count < b->remedies.count;
}

/* More remedies than another plan are only worth it if they lose less. */
static bool is_redundant(const Plan *plan, const Plan *other)
{
    return includes(plan, other) && !is_better(plan, other);
}

/* Takes the plan over. The list stays sorted, the best first. */
static void keep(Plans *plans, Plan *plan)
{
    for (uint32_t i = 0; i < plans->count; i++) {
        if (!is_redundant(plan, &plans->items[i])) continue;
        remedies_deinit(&plan->remedies);
        return;
    }
    for (uint32_t i = plans->count; i-- > 0;) {
        if (!is_redundant(&plans->items[i], plan)) continue;
        remedies_deinit(&plans->items[i].remedies);
        array_remove(plans, i);
    }
    uint32_t at = plans->count;
    array_push(NULL, plans, *plan);
    for (; at > 0 && is_better(plan, &plans->items[at - 1]); at--)
        plans->items[at] = plans->items[at - 1];
    plans->items[at] = *plan;
}

static bool needs_failed_node(const Plan *plan)
{
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        if (starts_node(&plan->remedies.items[i])) return true;
    }
    return false;
}

/* The length of "restart " in "restart *n1*", if the next title differs only in that name; else 0. */
static size_t shared_verb(const Remedies *remedies, uint32_t index)
{
    if (index + 1 >= remedies->count) return 0;
    const char *title = remedies->items[index].title, *next = remedies->items[index + 1].title;
    size_t size = strcspn(title, "*");
    if (title[size] == '\0' || strncmp(title, next, size + 1) != 0) return 0;
    const char *end = strchr(title + size + 1, '*'), *next_end = strchr(next + size + 1, '*');
    return end && next_end && end[1] == '\0' && next_end[1] == '\0' ? size : 0;
}

/* "Restart *n1* and *n2*, then heal the partition" */
static void write_title(const Remedies *remedies, Text *out)
{
    for (uint32_t i = 0; i < remedies->count; i++) {
        size_t verb = i > 0 ? shared_verb(remedies, i - 1) : 0;
        const char *joint = i == 0                     ? ""
                            : verb == 0                ? ", then "
                            : shared_verb(remedies, i) ? ", "
                                                       : " and ";
        text_append(out, "%s%s", joint, remedies->items[i].title + verb);
    }
    out->chars[0] = (char)toupper((unsigned char)out->chars[0]);
}

static void add_repair(Diagnosis *diagnosis, const Plan *plan, const TraceState *state,
                       bool is_tested)
{
    Repair repair = {.is_tested = is_tested, .takes = plan->takes};
    write_title(&plan->remedies, &repair.title);
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        const Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            const Action *action = &remedy->actions.items[k];
            if (action->kind != ACTION_WAIT)
                array_push(NULL, &repair.steps, action_step(action, state));
        }
    }
    loss_text(plan->loss, &repair.loss);
    array_push(NULL, &diagnosis->repairs, repair);
}

/* A failed machine may not come back, so the last place goes to a plan that needs none, if the
 * others all do. */
static void add_best(Diagnosis *diagnosis, Plans *plans, const TraceState *state, bool is_tested)
{
    uint32_t independent = 0;
    while (independent < plans->count && needs_failed_node(&plans->items[independent]))
        independent++;
    for (uint32_t i = 0; i < plans->count && i < REPAIRS_MOST; i++) {
        bool yields = i == REPAIRS_MOST - 1 && independent > i && independent < plans->count;
        add_repair(diagnosis, &plans->items[yields ? independent : i], state, is_tested);
    }
    for (uint32_t i = 0; i < plans->count; i++) remedies_deinit(&plans->items[i].remedies);
    array_deinit(NULL, plans);
}

/* --- the interface --- */

static bool is_lasting_outage(const Diagnosis *diagnosis)
{
    return diagnosis->outlook == OUTLOOK_STAYS || diagnosis->outlook == OUTLOOK_UNKNOWN;
}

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

/* An outage ends either with its failed nodes or without them, so a guess does not mix the two. */
static bool suits(const Diagnosis *diagnosis, const Plan *plan, const Remedy *remedy)
{
    if (!is_lasting_outage(diagnosis)) return remedy->harm < HARM_FORCE;
    const Cause *cause = &diagnosis->causes.items[remedy->cause];
    if (!cause->is_decisive || starts_node(remedy)) return false;
    return !needs_failed_node(plan) ||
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
static void suggest(Diagnosis *diagnosis, const Facts *facts, const uint64_t *hosts)
{
    Plans plans = {0};
    Remedies offered = {0};
    remedies_list(&offered, diagnosis, facts, hosts);
    for (uint32_t i = 0; i < offered.count; i++) {
        const Remedy *first = &offered.items[i];
        bool is_decisive = diagnosis->causes.items[first->cause].is_decisive;
        if (first->cause != offered.items[0].cause && !(is_decisive && starts_node(first)))
            continue;
        Plan plan = {0};
        remedies_push_copy(&plan.remedies, first);
        cover_causes(diagnosis, &plan, &offered);
        guess_times(&plan);
        keep(&plans, &plan);
    }
    add_best(diagnosis, &plans, &facts->state, false);
    remedies_deinit(&offered);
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
    suggest(diagnosis, &facts, members);
    survey_deinit(&survey);
    facts_deinit(&facts);
}

static void find_plans(Search *search, const Remedies *offered, Plans *plans)
{
    Remedies tried = {0};
    for (Harm harm = HARM_NONE; harm <= HARM_ABANDON_DATA; harm++) {
        uint32_t trials = 0;
        for (uint32_t i = 0; i < offered->count && trials < TRIALS_MOST; i++) {
            const Remedy *first = &offered->items[i];
            if (first->harm != harm || remedies_have(&tried, first)) continue;
            Plan plan = {0};
            trials++;
            remedies_push_copy(&tried, first);
            remedies_push_copy(&plan.remedies, first);
            bool works = search->trial.budget > 0 && complete(search, &plan);
            if (plan.remedies.count == 1 && first->actions.items[0].kind == ACTION_WAIT)
                works = false;
            if (works) reduce(search, &plan);
            if (works && confirm(search, &plan)) keep(plans, &plan);
            else remedies_deinit(&plan.remedies);
        }
    }
    remedies_deinit(&tried);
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
        find_plans(&search, &offered, &plans);
        trial_close(&search.trial);
    }
    if (plans.count == 0 && search.trial.budget == 0) suggest(diagnosis, &facts, members);
    add_best(diagnosis, &plans, &facts.state, true);
    remedies_deinit(&offered);
    array_deinit(NULL, &search.holdings.keys);
    diagnosis_deinit(&search.now);
    survey_deinit(&survey);
    facts_deinit(&facts);
}
