/* future.c -- This file lets a branch run on without a repair, and notes what the cluster does (future.h). */
#include "sim/analysis/diagnosis/repair/repair.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/base/hash/hash.h"
#include "sim/world/query/rest.h"

/* With ten node timeouts, this covers a MIGRATE that times out, then repl-timeout, and repeated elections. */
#define HORIZON      (130 * SIM_SEC)
#define CLIENT_SHARE 3 /* during an outage, clients go on for this fraction of the budget */

typedef struct BranchWatch {
    NodeId primaries[NODES_MAX]; /* 1 + each node's primary at the last sample, or 0 */
    uint64_t
        migrating[BITSET_WORDS_HOSTS]; /* the sources and targets of the open slots at the start */
} BranchWatch;

/* Returns whether a migration has lost its source or target, or waits in a MIGRATE that cannot get a reply. */
static bool is_migration_stuck(const TraceState *state, BranchWatch *watch, bool is_first)
{
    bool is_stuck = false;
    for (uint32_t i = 0; is_first && i < state->hosts.count; i++) {
        for (EACH_ITEM(OpenSlotState, mark, &state->hosts.items[i].open_slots)) {
            bitset_add(watch->migrating, i);
            bitset_add(watch->migrating, state->nodes.items[mark->peer].host);
        }
    }
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (HostId host = 0; host < state->hosts.count; host++) {
        Reason block = state->hosts.items[host].observed.reasons[DECISION_BLOCK];
        HostId target = block.id == REASON_MIGRATE ? state_host_of(state, block.peer) : HOST_NONE;
        is_stuck |= bitset_has(watch->migrating, host) &&
                    (!state_runs_node(&state->hosts.items[host]) ||
                     !(state_own_entry(state, host)->flags & FLAG_PRIMARY) ||
                     (target != HOST_NONE && !service_connects(state, host, target)));
    }
    return is_stuck;
}

static void take_sample(Future *future, BranchWatch *watch, const Sim *sim, const uint64_t *hosts)
{
    DiagnosisInput input;
    Survey survey;
    Diagnosis now = {0};
    input_of_sim(&input, sim);
    input.seq = 0; /* omits the search for known defects */
    future->fails_operation |=
        input.operations > 0 && is_migration_stuck(&input.state, watch, input.now == future->start);
    if (future->fails_operation) input.operations = 0;
    survey_init(&survey, &input, hosts);
    findings_collect(&now, &survey, hosts);
    for (EACH_NODE(node, &survey.members)) {
        const Member *member = &survey.nodes[node];
        if (member->slots != SLOTS_EMPTY && watch->primaries[node] > 0)
            array_push(NULL, &future->takeovers,
                       (Takeover){node, (NodeId)(watch->primaries[node] - 1), input.now});
        watch->primaries[node] = (NodeId)(member->primary + 1);
    }
    for (uint32_t kind = 0; kind < CAUSE_KIND_COUNT; kind++) {
        if (!diagnosis_has(&now, (CauseKind)kind)) bitset_add(future->ended_kinds, kind);
    }
    bool is_served = bitset_count(survey.present.writable, SLOT_WORDS) == SLOT_COUNT &&
                     !diagnosis_find_decisive(&now, CAUSE_CLIENT_CUT_OFF);
    if (is_served != future->is_served) future->since = input.now;
    future->is_served = is_served;
    future->majority_serves = survey.majority_serves;
    future->is_known = survey.members.count > 0; /* without cluster mode, no protocol can act */
    diagnosis_deinit(&future->last[is_served]);
    future->last[is_served] = now;
    survey_deinit(&survey);
    input_deinit(&input);
}

/* Returns whether the last diagnosis expects no change. An open slot that does not last awaits its operation. */
static bool looks_final(const Future *future)
{
    const Diagnosis *last = &future->last[future->is_served];
    for (EACH_CAUSE(cause, last)) {
        if (!cause->lasts && cause->kind != CAUSE_OPEN_SLOT) return false;
    }
    return future->is_served ? diagnosis_is_served(last) && !last->is_at_risk
                             : last->outlook == OUTLOOK_STAYS;
}

static void run_branch(Future *future, Trial *trial)
{
    Sim *sim = trial->sim;
    BranchWatch watch = {.primaries = {0}};
    take_sample(future, &watch, sim, trial->hosts);
    const Diagnosis *last = &future->last[future->is_served];
    SimTime limit = future->start + HORIZON + 10 * trial->node_timeout + 2 * last->recovers_in;
    SimTime changed_at = future->start;
    uint64_t fingerprint = sim_fingerprint(sim, trial->hosts);
    uint64_t reserve = trial->budget - trial->budget / CLIENT_SHARE;
    while (future->is_known && !future->has_settled && sim_now(sim) < limit) {
        /* Without its clients, the branch has other random delays than the run, which can decide an election. */
        if (!future->is_served && trial->budget > reserve) trial_keep_clients(trial);
        bool has_budget = trial_run_until(trial, sim_now(sim) + STEP_GAP);
        uint64_t before = fingerprint;
        fingerprint = sim_fingerprint(sim, trial->hosts);
        future->end = sim_now(sim);
        if (fingerprint != before) changed_at = future->end;
        if (changed_at == future->start) future->valid_until = future->end;
        /* Some causes change with time alone, as does the age of a replica's data. */
        if (fingerprint != before || future->end - last->time >= 2 * SIM_SEC)
            take_sample(future, &watch, sim, trial->hosts);
        last = &future->last[future->is_served];
        /* Failure reports, FAIL flags and votes expire after two node timeouts. */
        SimSpan quiet = last->needs_repair ? 2 * trial->node_timeout + 2 * SIM_SEC : 0;
        future->has_settled = future->end - changed_at >= quiet && looks_final(future) &&
                              sim_is_at_rest(sim, trial->hosts);
        future->is_known &= has_budget;
    }
    /* A full disk refuses writes only once clients have filled the last block of a file. The branch may lack those. */
    future->is_known &= !future->is_served || last->outlook != OUTLOOK_STAYS;
}

Future *future_find(Future *earlier, Sim *sim, const uint64_t *hosts, uint64_t budget)
{
    SimTime now = sim_now(sim);
    uint64_t key = hash_u64(sim_fingerprint(sim, hosts), trace_command_count(sim_trace(sim)));
    key = hash_u64(key, budget);
    if (earlier && earlier->key == key && earlier->start <= now && now <= earlier->valid_until)
        return earlier;
    future_destroy(earlier);
    Future *future = mem_alloc(NULL, sizeof(*future));
    *future = (Future){.key = key, .start = now, .since = now};
    Trial trial;
    if (!trial_open(&trial, sim, hosts, budget)) return future;
    trial_rewind(&trial, CLIENTS_GO_ON);
    run_branch(future, &trial);
    trial_close(&trial);
    return future;
}

void future_destroy(Future *future)
{
    if (!future) return;
    array_deinit(NULL, &future->takeovers);
    diagnosis_deinit(&future->last[false]);
    diagnosis_deinit(&future->last[true]);
    mem_free(NULL, future, sizeof(*future));
}
