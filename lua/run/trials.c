/* trials.c -- plays a run again with each change and with further seeds, and measures it; see trials.h. */
#include "lua/run/trials.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"
#include "sim/world/slices.h"

#include <string.h>

/* Costs are in simple events, of which two million take about a second of CPU time. */
#define COST_MAX      2000000U /* of a run whose changes are tried without a request */
#define BUDGET_FIRST  8500000U /* for all repetitions, up to ALTERNATIVE_SEEDS_MIN seeds */
#define BUDGET_MORE   5000000U /* for all repetitions, with further seeds */
#define HOSTS_A_COST  400U     /* an event costs one more for this many hosts */
#define VISITS_A_COST 8U
#define COSTLY_MEMORY ((size_t)256 << 20)
#define SEEDS_MAX     20U /* the further seeds, including those that turn out not to count */
#define SLICE_RECORDS 2000U
/* A repetition is dropped if it lasts twice as long as the original, plus this time. */
#define OVERTIME ((SimSpan)60 * SIM_SEC)

typedef enum Progress { PROGRESS_PLAYING, PROGRESS_FINISHED, PROGRESS_DROPPED } Progress;

/* The cost is counted and not timed, so that the output is the same on every machine. */
static uint64_t cost_of(const Sim *sim)
{
    uint64_t work = sim_work(sim);
    return work + work * sim_host_count(sim) / HOSTS_A_COST + sim_key_visits(sim) / VISITS_A_COST;
}

static bool is_costly(const Sim *sim)
{
    return cost_of(sim) > COST_MAX || sim_memory(sim) > COSTLY_MEMORY;
}

void trials_init(Trials *self, const TrialSubject *subject, ClientImpact impact, TrialPlayer player)
{
    *self = (Trials){.results.original = impact, .subject = *subject, .player = player};
    if (!impact_is_harmful(&impact)) return;
    self->results.status = !subject->script                         ? ALTERNATIVES_UNREPEATABLE
                           : is_costly(script_sim(subject->script)) ? ALTERNATIVES_COSTLY
                                                                    : ALTERNATIVES_WORKING;
}

static void close_repetition(Trials *self)
{
    Repetition *run = &self->repetition;
    if (!run->script) return;
    if (run->episodes) episodes_destroy(run->episodes);
    metrics_destroy(run->metrics);
    self->player.close(self->player.state);
    *run = (Repetition){0};
}

void trials_deinit(Trials *self)
{
    close_repetition(self);
}

void trials_request(Trials *self)
{
    if (self->results.status == ALTERNATIVES_COSTLY) self->results.status = ALTERNATIVES_WORKING;
}

ScriptSkippedFault trials_fault(const Alternative *change)
{
    ScriptSkippedFault fault = {!change->is_directive, SCRIPT_ANY_FAULT, .time = change->time,
                                .expires = change->expires};
    memcpy(fault.stopped, change->stopped, sizeof(fault.stopped));
    return fault;
}

/* Reads a slice of the original's trace, and chooses the changes after the last. */
static void prepare(Trials *self)
{
    const Sim *sim = script_sim(self->subject.script);
    const Trace *trace = sim_trace(sim);
    Alternatives *results = &self->results;
    for (uint32_t i = 0; i < SLICE_RECORDS && self->scanned < trace_count(trace); i++) {
        TraceRecord record;
        trace_get(trace, ++self->scanned, &record);
        if (record.type == TRACE_SERVER_CONDITION)
            self->conditions |= record.u.SERVER_CONDITION.flags;
    }
    if (self->scanned < trace_count(trace)) return;
    bool has_harm = impact_is_harmful(&results->original);
    if (has_harm) trials_choose_changes(self);
    if (results->count == 0) {
        results->status = has_harm ? ALTERNATIVES_DONE : ALTERNATIVES_NOT_NEEDED;
        return;
    }
    self->causes = episodes_causes(self->subject.episodes);
    self->change = results->items;
}

/* --- one repetition --- */

static void open_repetition(Trials *self)
{
    const Trace *original = sim_trace(script_sim(self->subject.script));
    const Alternative *change = self->change;
    Repetition *run = &self->repetition;
    ScriptVariation variation = self->subject.variation;
    uint64_t seed = trace_header(original)->seed + self->results.other_seeds;
    if (!change || script_variation_add(&variation, trials_fault(change), change->conf))
        run->script = self->player.open(self->player.state, &variation, seed);
    if (!run->script) {
        self->results.status = ALTERNATIVES_UNREPEATABLE;
        return;
    }
    self->repetitions++;
    run->metrics = metrics_create_totals();
    if (self->results.other_seeds == 0) requests_enable(run->metrics);
    if (!change)
        run->episodes = episodes_create_with(sim_trace(script_sim(run->script)), run->metrics);
    run->until = sim_now(script_sim(self->subject.script));
}

static void read_records(Repetition *run)
{
    const Trace *trace = sim_trace(script_sim(run->script));
    while (run->measured < trace_count(trace)) {
        TraceRecord record;
        run->measured++;
        if (run->episodes) {
            episodes_read_next(run->episodes, &record);
        } else {
            trace_get(trace, run->measured, &record);
            metrics_take(run->metrics, trace, &record);
        }
    }
}

static SimTime failure_time(const Script *script)
{
    SimTime failed = script_failed_at(script), stopped = script_stopped_at(script);
    return failed < stopped ? failed : stopped;
}

/* Plays a slice of the open repetition. */
static Progress play(Trials *self)
{
    Repetition *run = &self->repetition;
    const Sim *sim = script_sim(run->script);
    ScriptStatus status = SCRIPT_RUNNING;
    bool is_complete = self->player.advance(self->player.state, run->until, &status);
    read_records(run);
    SimTime end = sim_now(script_sim(self->subject.script)), failed = failure_time(run->script);
    if (failed < end && failed < failure_time(self->subject.script)) return PROGRESS_DROPPED;
    if (!is_complete) return PROGRESS_PLAYING;
    if (status == SCRIPT_RUNNING) {
        if (sim_now(sim) >= run->until) run->until += SIM_SEC;
        return run->until > 2 * end + OVERTIME ? PROGRESS_DROPPED : PROGRESS_PLAYING;
    }
    bool goes_on = self->subject.outlasts_script && sim_now(sim) < end;
    return goes_on ? PROGRESS_PLAYING : PROGRESS_FINISHED;
}

static ClientImpact measure(const Repetition *run)
{
    const Sim *sim = script_sim(run->script);
    if (run->episodes) episodes_update(run->episodes, (Moment){run->measured, sim_now(sim)}, true);
    metrics_settle(run->metrics, sim_trace(sim));
    ClientImpact impact = impact_of(run->metrics, SIM_TIME_NEVER);
    impact.evicted = sim_tombstones(sim)->evictions;
    return impact;
}

static void take_baseline(Trials *self, const ClientImpact *impact)
{
    VerdictCauses causes = episodes_causes(self->repetition.episodes);
    self->baseline.impact = *impact;
    self->baseline_events = sim_event_count(script_sim(self->repetition.script));
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        bool is_alike = harm == ALTERNATIVE_LOSS
                            ? causes.loss == self->causes.loss
                            : causes.outage == self->causes.outage &&
                                  impact->is_open == self->results.original.is_open;
        self->baseline.is_comparable[harm] = alternative_harm(impact, harm) > 0 && is_alike;
    }
}

static void take_result(Trials *self)
{
    const Repetition *run = &self->repetition;
    const Sim *sim = script_sim(run->script);
    Alternative *change = self->change;
    ClientImpact impact = measure(run);
    if (!change) {
        take_baseline(self, &impact);
    } else if (self->results.other_seeds == 0) {
        Stretch whole = {0, sim_now(script_sim(self->subject.script))};
        alternative_measure(change, &self->results.original, &impact);
        requests_add_bins(run->metrics, ALL_CLIENTS, whole, sim_now(sim), change->bins,
                          ALTERNATIVE_BINS);
    } else if (!change->is_directive && sim_event_count(sim) == self->baseline_events) {
        change->depends_on_seed = true; /* nothing was omitted */
    } else {
        alternative_count(change, &self->baseline, &impact);
    }
}

/* --- the order of the repetitions --- */

/* Returns whether another seed is needed, and whether the budget allows enough of them to mean something. */
static bool continues_with_seed(const Trials *self)
{
    static const Baseline any = {.is_comparable = {true, true, true}};
    const Sim *sim = script_sim(self->subject.script);
    const Alternatives *results = &self->results;
    uint32_t undecided = 0, played = 1 + results->other_seeds;
    for (uint32_t i = 0; i < results->count; i++)
        undecided += alternative_needs(&results->items[i], &any);
    if (undecided == 0 || results->other_seeds == SEEDS_MAX || is_costly(sim)) return false;
    bool has_enough = played >= ALTERNATIVE_SEEDS_MIN;
    uint64_t seeds = has_enough ? 1 : ALTERNATIVE_SEEDS_MIN - played;
    uint64_t runs = self->repetitions + seeds * (1 + undecided);
    return runs * cost_of(sim) <= (has_enough ? BUDGET_MORE : BUDGET_FIRST);
}

/* Selects the next change for the present seed, or else the unchanged run of the next seed, or else the results. */
static void choose_next(Trials *self)
{
    Alternatives *results = &self->results;
    if (results->other_seeds == 0) results->tried++;
    for (Alternative *next = self->change ? self->change + 1 : results->items;
         next < results->items + results->count; next++) {
        if (results->other_seeds > 0 && !alternative_needs(next, &self->baseline)) continue;
        self->change = next;
        return;
    }
    self->change = NULL;
    self->baseline = (Baseline){0};
    if (continues_with_seed(self)) {
        results->other_seeds++;
    } else {
        alternatives_select(results);
        results->status = ALTERNATIVES_DONE;
    }
}

bool trials_work(Trials *self)
{
    if (self->results.status != ALTERNATIVES_WORKING) return false;
    if (self->results.count == 0) {
        prepare(self);
    } else if (!self->repetition.script) {
        open_repetition(self);
    } else {
        Progress progress = play(self);
        if (progress == PROGRESS_PLAYING) return true;
        if (progress == PROGRESS_FINISHED) take_result(self);
        else if (self->change) alternative_count(self->change, &self->baseline, NULL);
        close_repetition(self);
        choose_next(self);
    }
    return true;
}
