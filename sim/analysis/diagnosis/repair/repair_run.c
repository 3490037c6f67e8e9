/* repair_run.c -- This file carries out one plan on a branch, and decides whether it has repaired the cluster.
 *
 * The branch keeps running after each remedy. Whenever its diagnosis says that it will not recover, the next remedy is
 * applied. The clients of the run are stopped meanwhile, so that no new write hides a loss. */
#include "sim/analysis/diagnosis/repair/repair.h"

#include "sim/world/query/service.h"

#define RELAPSES_MOST 3
/* How much longer a repair waits for a failover before it restarts the failed node. The election can come later than it
 * did when the repair was tested, and a node that restarts before it would keep its slots. */
#define FAILOVER_MARGIN (2 * SIM_SEC)
#define LOOK_EVERY      (500 * SIM_MS)
#define LOOKS_MOST      40 /* the most diagnoses while waiting for a recovery of unknown length */

static SimTime next_step_time(const Trial *trial)
{
    SimSpan elapsed = sim_now(trial->sim) - trial->start;
    return trial->start + (elapsed + STEP_GAP - 1) / STEP_GAP * STEP_GAP;
}

/* Runs the branch until a migration's source and target are ready; in CLUSTERDOWN they refuse MIGRATE and RESTORE. */
static bool await_service(Trial *trial, const Action *action)
{
    SimTime end = sim_now(trial->sim) + 3 * trial->node_timeout + 6 * SIM_SEC;
    while (!sim_is_ready(trial->sim, action->host) || !sim_is_ready(trial->sim, action->other)) {
        SimTime next = sim_now(trial->sim) + LOOK_EVERY;
        if (next > end || !trial_run_until(trial, next)) return false;
    }
    return true;
}

/* Returns whether a running node with a higher epoch has the slots that the host had before the repair. */
static bool is_replaced(const Search *search, HostId host)
{
    const Survey *survey = search->holdings.survey;
    NodeId node = input_host(survey->input, host)->node;
    uint16_t slot = 0;
    while (slot < SLOT_COUNT && survey->newest[slot] != node) slot++;
    if (node == NODE_NONE || slot == SLOT_COUNT) return false;
    Service *service = mem_alloc(NULL, sizeof(*service));
    sim_service(search->trial.sim, search->trial.hosts, service);
    HostId owner = service->owner[slot];
    mem_free(NULL, service, sizeof(*service));
    Belief self;
    return owner != HOST_NONE &&
           sim_belief(search->trial.sim, owner, sim_host_node(search->trial.sim, owner), &self) &&
           self.epoch > survey->nodes[node].epoch;
}

static bool perform(Search *search, const Action *action)
{
    if (action->kind == ACTION_START && !is_replaced(search, action->host))
        bitset_add(search->trial.restarted_owners, action->host);
    return action_perform(&search->trial, action);
}

/* Performs the remedy's actions in order on the branch, and stores their start times. Returns false if one fails. */
static bool apply(Search *search, Remedy *remedy)
{
    Trial *trial = &search->trial;
    for (uint32_t i = 0; i < remedy->actions.count; i++) {
        Action *action = &remedy->actions.items[i];
        if (!trial_run_until(trial, next_step_time(trial))) return false;
        if (action->kind == ACTION_MIGRATE_KEYS && !await_service(trial, action)) return false;
        action->after = sim_now(trial->sim) - trial->start;
        if (!perform(search, action)) return false;
    }
    return true;
}

static bool looks_repaired(Search *search)
{
    DiagnosisInput input;
    input_of_sim(&input, search->trial.sim);
    if (search->fails_operation) input.operations = 0;
    diagnose_input(&search->now, &input, search->trial.hosts);
    /* Stranded keys have no remedy, so they must not make the repair of another cause fail. */
    if (search->now.causes.count == 1 && diagnosis_has(&search->now, CAUSE_STRANDED_KEYS))
        return diagnosis_is_served(&search->now);
    if (search->must_be_healthy && !search->has_fenced) return diagnosis_is_healthy(&search->now);
    return diagnosis_is_served(&search->now) && !search->now.is_at_risk &&
           !search->now.has_misleading_owner;
}

/* Returns whether requests succeed now, and still do four node timeouts later, when old failure reports are gone. */
static bool is_repaired(Search *search)
{
    Trial *trial = &search->trial;
    return trial_would_serve(trial) &&
           trial_stays_up(trial, 4 * trial->node_timeout + 5 * SIM_SEC) && looks_repaired(search) &&
           trial_serves(trial);
}

/* Returns whether the repair needs another step, as the cluster will not recover by itself. If that is unknown, it does
 * not rely on a chance failover (as with a wrong address), nor wait for a busy script, which is slow to simulate. */
static bool needs_next_remedy(const Diagnosis *diagnosis)
{
    if (diagnosis->outlook != OUTLOOK_UNKNOWN) return diagnosis->outlook == OUTLOOK_STAYS;
    return diagnosis->is_at_risk || diagnosis_has(diagnosis, CAUSE_WRONG_ADDRESS) ||
           diagnosis_has(diagnosis, CAUSE_BUSY);
}

static bool has_stalled_replica(const Search *search)
{
    for (EACH_CAUSE(cause, &search->now)) {
        if (cause->kind == CAUSE_REPLICA_SYNCING &&
            sim_self(search->trial.sim, cause->hosts.items[0])->observed.condition &
                CONDITION_LINK_STALLED)
            return true;
    }
    return false;
}

typedef enum Progress { PROGRESS_REPAIRED, PROGRESS_STUCK, PROGRESS_OUT_OF_BUDGET } Progress;

/* Runs the branch as long as it may still recover, which can take a second election and a full synchronization. */
static Progress run_on(Search *search, SimSpan *takes)
{
    Trial *trial = &search->trial;
    SimSpan timeout = 10 * trial->node_timeout + 20 * SIM_SEC, pause = LOOK_EVERY;
    SimTime end = next_step_time(trial) + timeout;
    uint32_t relapses = 0;
    while (sim_now(trial->sim) < end) {
        if (!trial_run_until(trial, next_step_time(trial) + pause)) return PROGRESS_OUT_OF_BUDGET;
        *takes = sim_now(trial->sim) - trial->start;
        if (looks_repaired(search)) {
            if (is_repaired(search)) return PROGRESS_REPAIRED;
            if (++relapses == RELAPSES_MOST) break;
            continue;
        }
        /* A primary that waits in MIGRATE takes no command and gives no vote, until that times out. */
        const Cause *busy = diagnosis_find_decisive(&search->now, CAUSE_BUSY);
        const HostState *host = busy ? sim_self(trial->sim, busy->hosts.items[0]) : NULL;
        if (host && host->observed.reasons[DECISION_BLOCK].id == REASON_MIGRATE) {
            end = next_step_time(trial) + timeout;
            continue;
        }
        if (needs_next_remedy(&search->now)) break;
        if (diagnosis_is_served(&search->now) && search->now.needs_repair) break;
        /* A retransmission can take two minutes, whatever the node timeout is. */
        if (has_stalled_replica(search)) end = next_step_time(trial) + timeout;
        pause = search->now.outlook == OUTLOOK_RECOVERS ? search->now.recovers_in / 2
                                                        : timeout / LOOKS_MOST;
        pause = pause < LOOK_EVERY ? LOOK_EVERY : pause / STEP_GAP * STEP_GAP;
        if (pause > timeout) break;
    }
    return PROGRESS_STUCK;
}

static bool starts_owner(const Search *search, const Remedy *remedy)
{
    const Survey *survey = search->holdings.survey;
    for (uint32_t i = 0; i < remedy->actions.count && remedy_starts_node(remedy); i++) {
        NodeId node = input_host(survey->input, remedy->actions.items[i].host)->node;
        if (node != NODE_NONE && survey->nodes[node].owned > 0) return true;
    }
    return false;
}

/* Ranks a remedy as the next step of a plan that began with `first`; the lowest rank is chosen. Migrations rank late,
 * since they need a cluster that is up. In an outage, a restart ranks last unless `first` is a restart too. So does an
 * owner's restart if `first` restarts only replicas, whose disks can have the only copy of the data. */
static uint32_t rank_of(const Search *search, const Remedy *remedy, const Remedy *first)
{
    const Cause *cause = &search->now.causes.items[remedy->cause];
    uint32_t rank = 2 * remedy->harm, last = 2 * HARM_ABANDON_DATA + 1;
    if (cause->kind == CAUSE_OPEN_SLOT && remedy->harm < HARM_TAKEOVER)
        rank = 2 * HARM_TAKEOVER + 1;
    /* Powering a node off is allowed only as the first step. */
    if (remedy->actions.items[0].kind == ACTION_POWER_OFF) return UINT32_MAX;
    if (search->must_be_healthy && !search->has_fenced) return rank;
    if (remedy_starts_node(remedy) && !remedy_starts_node(first)) rank = last;
    if (starts_owner(search, remedy) && !starts_owner(search, first)) rank = last;
    return cause->is_decisive ? rank : last + 1 + rank;
}

/* Returns the unused remedy with the lowest rank, or NULL. On a tie, the remedy for the most important cause wins. */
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
    DiagnosisInput input;
    input_of_sim(&input, search->trial.sim);
    remedies_list(&offered, &search->now, &input, search->trial.hosts);
    input_deinit(&input);
    const Remedy *next = choose_next(search, &offered, &plan->remedies);
    bool found = next != NULL;
    if (found) remedies_push_copy(&plan->remedies, next);
    remedies_deinit(&offered);
    return found;
}

/* Waits briefly for the promotion, since FORCE is accepted but does nothing while the replica waits to repeat an
 * election (§6.14). */
static bool is_promoted(Trial *trial, HostId replica)
{
    Belief self = {0};
    SimTime end = sim_now(trial->sim) + 2 * SIM_SEC;
    while (!(self.flags & FLAG_PRIMARY) && sim_now(trial->sim) < end &&
           trial_run_until(trial, sim_now(trial->sim) + STEP_GAP))
        sim_belief(trial->sim, replica, sim_host_node(trial->sim, replica), &self);
    return self.flags & FLAG_PRIMARY;
}

bool plan_complete(Search *search, Plan *plan)
{
    Trial *trial = &search->trial;
    trial_rewind(trial, CLIENTS_STOP);
    for (;;) {
        Remedy *last = &plan->remedies.items[plan->remedies.count - 1];
        if (!apply(search, last)) return false;
        if (plan->remedies.count == 1 && last->harm == HARM_FORCE &&
            !is_promoted(trial, last->actions.items[0].host))
            return false;
        Progress progress = run_on(search, &plan->takes);
        if (progress != PROGRESS_STUCK) return progress == PROGRESS_REPAIRED;
        if (plan->remedies.count == REMEDIES_MOST || !push_next(search, plan)) return false;
        const Remedy *next = &plan->remedies.items[plan->remedies.count - 1];
        if (diagnosis_is_served(&search->now) && remedy_starts_node(next))
            trial_run_until(trial, sim_now(trial->sim) + FAILOVER_MARGIN);
        if (next->harm == HARM_FORCE) trial_await_voters(trial, next->actions.items[0].host);
    }
}

bool plan_replay(Search *search, Plan *plan, TrialClients clients)
{
    Trial *trial = &search->trial;
    trial_rewind(trial, clients);
    for (EACH_REMEDY(remedy, plan)) {
        for (EACH_ACTION(action, remedy)) {
            SimTime time = trial->start + action->after;
            if (sim_now(trial->sim) > time || !trial_run_until(trial, time)) return false;
            if (!perform(search, action)) return false;
        }
    }
    return run_on(search, &plan->takes) == PROGRESS_REPAIRED;
}
