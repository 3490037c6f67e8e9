/* drill_run.c -- see drill_run.h. */
#include "sim/analysis/drill/drill_run.h"

#include "sim/analysis/drill/drill_rule.h"
#include "sim/analysis/sweep/line.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"
#include "sim/world/query/service.h"

#include <math.h>
#include <string.h>

constexpr SimSpan STALL_MAX = 3600 * SIM_SEC; /* without progress of an operation */
constexpr SimSpan CALM_MIN = SIM_SEC / 2; /* a server notices a lost replica only with its cron */

struct DrillRun {
    Sim *sim;
    bool has_others;                    /* the run has other clusters */
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* all hosts but theirs, including those that come later */
    Metrics *metrics;
    uint64_t seq; /* the last record that was read */
    RunNumbers reports;
    bool moves_atomically, moves_key_by_key;

    VerdictStart start;
    DrillSetting setting;
    bool had_converged;
    SimTime failed_at; /* when the failure was injected; else the start */

    /* The state of the wait. */
    SimTime busy_at, unsettled_at; /* when that was last so */
    SimTime next_forecast;
    uint32_t unserved, diagnosed; /* the slots at the last call, and at the last diagnosis */

    bool is_concluded;
    Verdict verdict;
    DrillOutcome outcome;
};

/* --- reading --- */

static void exclude_other_clusters(DrillRun *self, const uint64_t *members)
{
    const Sim *sim = self->sim;
    uint64_t others[BITSET_WORDS_HOSTS] = {};
    for (uint32_t i = 0; i < sim_host_count(sim); i++) {
        Belief own;
        if (!bitset_has(members, i) && !sim_host_is_client(sim, (HostId)i) &&
            sim_belief(sim, (HostId)i, sim_host_node(sim, (HostId)i), &own) &&
            own.slots != SLOTS_EMPTY)
            bitset_add(others, i);
    }
    self->has_others = bitset_count(others, BITSET_WORDS_HOSTS) > 0;
    sim_add_acquainted(sim, others);
    for (uint32_t i = 1; i <= sim_workload_count(sim); i++) {
        HostId known = sim_workload_owner(sim, i, 0);
        if (known != HOST_NONE && bitset_has(others, known))
            bitset_add(others, sim_workload_host(sim, i));
    }
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) self->hosts[i] = ~others[i];
}

static const uint64_t *cluster_hosts(const DrillRun *self)
{
    return self->has_others ? self->hosts : nullptr;
}

DrillRun *drill_run_create(Sim *sim, const uint64_t *members)
{
    DrillRun *self = mem_alloc(nullptr, sizeof(*self));
    self->sim = sim;
    self->metrics = metrics_create_totals();
    exclude_other_clusters(self, members);
    metrics_limit(self->metrics, cluster_hosts(self));
    return self;
}

void drill_run_destroy(DrillRun *self)
{
    if (!self) return;
    metrics_destroy(self->metrics);
    numbers_deinit(&self->reports);
    array_deinit(nullptr, &self->setting.half_moved);
    verdict_deinit(&self->verdict);
    outcome_deinit(&self->outcome);
    mem_free(nullptr, self, sizeof(*self));
}

void drill_run_read(DrillRun *self)
{
    const Trace *trace = sim_trace(self->sim);
    while (self->seq < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++self->seq, &record);
        metrics_take(self->metrics, trace, &record);
        if (record.type == TRACE_REPORT) numbers_add_report(&self->reports, &record);
        self->moves_atomically |= record.type == TRACE_ATOMIC_MIGRATION;
        self->moves_key_by_key |= record.type == TRACE_SLOT_OPENED;
    }
    metrics_settle(self->metrics, trace);
}

const char *drill_run_method(DrillRun *self)
{
    drill_run_read(self);
    if (self->moves_atomically)
        return self->moves_key_by_key ? "by both methods" : "by atomic migration";
    return self->moves_key_by_key ? "key by key" : "";
}

static void judge(DrillRun *self, uint32_t parts)
{
    VerdictSubject subject = {sim_trace(self->sim), self->sim, self->metrics, .start = &self->start,
                              .hosts = cluster_hosts(self)};
    drill_run_read(self);
    verdict_judge(&self->verdict, &subject, parts);
}

/* --- the failure --- */

void drill_run_begin(DrillRun *self, DrillMode mode)
{
    const RunFacts *facts = metrics_facts(self->metrics);
    const TraceState *outline = &facts->outline;
    drill_run_read(self);
    self->start = verdict_start(self->metrics, self->sim);
    self->failed_at = sim_now(self->sim);
    self->outcome.is_undisturbed = mode == DRILL_DURING_UNDISTURBED;
    self->setting.is_during = mode != DRILL_AFTER;
    if (mode != DRILL_AFTER) return;
    self->had_converged = sim_converged_among(self->sim, cluster_hosts(self), nullptr);
    self->setting.was_down = facts->unserved.served < SLOT_COUNT;
    for (uint32_t i = 0; i < outline->hosts.count; i++) {
        const OpenSlotStates *open = &outline->hosts.items[i].open_slots;
        for (const OpenSlotState *mark = open->items; mark < open->items + open->count; mark++) {
            HalfMovedSlot slot = {mark->slot, (HostId)i, state_host_of(outline, mark->peer)};
            if (!mark->importing) array_push(nullptr, &self->setting.half_moved, slot);
        }
    }
}

void drill_run_disturb(DrillRun *self, const char *fault)
{
    DRILL_COPY(self->outcome.fault, fault);
    self->failed_at = sim_now(self->sim);
}

void drill_run_note_stop(DrillRun *self)
{
    self->start.stopped_at = sim_now(self->sim);
}

void drill_run_choose(DrillRun *self, const char *part, const char *fault)
{
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++)
        if (strcmp(drill_kind_word((DrillKind)kind), part) == 0)
            DRILL_COPY(self->outcome.chosen[kind], fault);
}

/* --- the wait --- */

SimTime drill_run_progress(DrillRun *self, SimTime begun_by)
{
    const RunOperations *operations = &metrics_facts(self->metrics)->operations;
    SimTime last = 0;
    drill_run_read(self);
    for (uint32_t i = 0; i < operations->count && operations->items[i].begin <= begun_by; i++)
        if (operations->items[i].progress > last) last = operations->items[i].progress;
    return last;
}

/* Returns whether only an operator can end the outage, for a reason that is so plain that no branch need confirm it. */
static bool is_hopeless(DrillRun *self)
{
    const Verdict *verdict = &self->verdict;
    bool has_plain_cause = false;
    judge(self, VERDICT_CAUSES);
    for (uint32_t i = 0; i < verdict->diagnosis.causes.count; i++) {
        const Cause *cause = &verdict->diagnosis.causes.items[i];
        if (!cause->is_decisive) continue;
        if (!cause->lasts) return false;
        has_plain_cause |=
            cause->kind == CAUSE_NO_REPLICA || cause->kind == CAUSE_SLOTS_LEFT_BEHIND ||
            cause->kind == CAUSE_IMPORT_BLOCKED ||
            (cause->kind == CAUSE_OPEN_SLOT && verdict->unwritable_slots <= verdict->open_slots);
    }
    return has_plain_cause && verdict->diagnosis.outlook == OUTLOOK_STAYS;
}

/* The run has failed by now. It goes on only to show whether the outage ends, as it does with a long node timeout. */
static bool will_recover(DrillRun *self)
{
    if (self->verdict.unwritable_slots == 0) return false; /* a client is at fault */
    if (sim_now(self->sim) < self->next_forecast) return true;
    self->next_forecast = sim_now(self->sim) + DRILL_OUTAGE_MAX;
    judge(self, self->setting.is_during ? VERDICT_OUTLOOK : VERDICT_CAUSES);
    return self->verdict.diagnosis.outlook == OUTLOOK_RECOVERS;
}

static bool is_stuck(DrillRun *self)
{
    uint32_t unserved = self->verdict.unwritable_slots, before = self->unserved;
    self->unserved = unserved;
    /* Slots that have never been served have no period. */
    SimSpan ongoing = self->verdict.ongoing;
    if (ongoing == 0 && !self->verdict.impact.is_unserved)
        ongoing = sim_now(self->sim) - self->busy_at;
    if (ongoing > DRILL_OUTAGE_MAX) return !will_recover(self);
    if (unserved == 0 || unserved != before || unserved == self->diagnosed ||
        !sim_has_settled(self->sim, cluster_hosts(self)))
        return false;
    self->diagnosed = unserved;
    return is_hopeless(self);
}

/* Harm can follow while a node is starting, or the others have yet to notice a crash or to agree on its successor. */
static bool has_settled(const DrillRun *self)
{
    const uint64_t *hosts = cluster_hosts(self);
    if (sim_now(self->sim) - self->busy_at >= DRILL_OUTAGE_MAX) return true;
    return sim_has_settled(self->sim, hosts) &&
           (!self->had_converged || sim_converged_among(self->sim, hosts, nullptr));
}

bool drill_run_is_decided(DrillRun *self, bool is_busy)
{
    SimTime now = sim_now(self->sim), progress = drill_run_progress(self, now);
    if (is_busy || self->busy_at == 0) self->busy_at = self->unsettled_at = now;
    if (now - (progress > self->failed_at ? progress : self->failed_at) >= STALL_MAX &&
        (is_busy || now - self->busy_at >= STALL_MAX))
        return true;
    if (is_busy) return false;
    judge(self, VERDICT_BASIC);
    bool has_outage = self->verdict.unwritable_slots > 0 || self->verdict.impact.is_open;
    if (has_outage || !has_settled(self)) self->unsettled_at = now;
    return has_outage ? is_stuck(self) : now - self->unsettled_at > CALM_MIN;
}

/* --- the result --- */

static double fullest_primary(const DrillRun *self)
{
    const TraceState *outline = &metrics_facts(self->metrics)->outline;
    double most = 0;
    for (uint32_t i = 0; i < outline->hosts.count; i++)
        if (service_claim(outline, (HostId)i) != SLOTS_EMPTY)
            most = fmax(most, sim_memory_percent(self->sim, (HostId)i));
    return most;
}

bool drill_run_conclude(DrillRun *self, Text *harm)
{
    static const char *const harms[] = {"slots stay unserved", "an outage lasts over 60 s",
                                        "data is lost", "keys are evicted", "the operation fails"};
    DrillOutcome *outcome = &self->outcome;
    judge(self, VERDICT_BASIC);
    judge(self, rule_needs(&self->setting, &self->verdict));
    rule_apply(&self->setting, &self->verdict, metrics_facts(self->metrics), outcome);
    if (outcome->is_undisturbed) outcome->memory_percent = fullest_primary(self);
    self->is_concluded = true;
    for (uint32_t i = 0; i < ARRAY_LENGTH(harms); i++)
        if (outcome->fails_by >> i & 1)
            text_append(harm, "%s%s", harm->size > 0 ? ", " : "", harms[i]);
    if (outcome->fails_by == 0 && self->setting.was_down)
        text_append(harm, "slots were unserved before");
    return harm->size == 0;
}

void drill_run_write(DrillRun *self, const SweepGroup *group, uint64_t seed, Text *line)
{
    if (!self || !self->is_concluded) {
        line_write_end(group, seed, "mistake", "the failure was not injected", line);
        return;
    }
    drill_run_read(self);
    cJSON *root =
        line_create_brief(group, seed, sim_trace(self->sim), sim_failed_expects(self->sim) > 0,
                          &self->reports, self->failed_at);
    impact_add_json(&self->verdict.impact, cJSON_AddObjectToObject(root, "measures"));
    outcome_write(&self->outcome, verdict_add_json(&self->verdict, root));
    line_finish(root, line);
}
