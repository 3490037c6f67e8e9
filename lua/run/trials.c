/* trials.c -- plays a run again with each change, and measures it; see trials.h. */
#include "lua/run/trials.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/trace/record.h"
#include "sim/world/slices.h"

#include <string.h>

#define COST_MAX      2000000U /* in simple events; two to three seconds of CPU time */
#define HOSTS_A_COST  40U      /* an event costs one more for this many hosts */
#define VISITS_A_COST 8U
#define COSTLY_MEMORY ((size_t)256 << 20)
#define SLICE_RECORDS 2000U
/* A repetition is dropped if it lasts twice as long as the original, plus this time. */
#define OVERTIME ((SimSpan)60 * SIM_SEC)

/* The cost is counted and not timed, so that the output is the same on every machine. */
static bool is_costly(const Sim *sim)
{
    uint64_t work = sim_work(sim);
    work += work * sim_host_count(sim) / HOSTS_A_COST + sim_key_visits(sim) / VISITS_A_COST;
    return work > COST_MAX || sim_memory(sim) > COSTLY_MEMORY;
}

void trials_init(Trials *self, const TrialSubject *subject, ClientImpact impact, TrialPlayer player)
{
    *self = (Trials){.results.original = impact, .subject = *subject, .player = player};
    /* Without requests, the harm is known only when the whole trace has been read again. */
    bool may_have_harm = subject->script && !impact.has_requests &&
                         metrics_facts(subject->metrics)->faults.all.count > 0;
    if (!impact_is_harmful(&impact) && !may_have_harm) return;
    self->results.status = !subject->script                         ? ALTERNATIVES_UNREPEATABLE
                           : is_costly(script_sim(subject->script)) ? ALTERNATIVES_COSTLY
                                                                    : ALTERNATIVES_WORKING;
}

static void close_repetition(Trials *self)
{
    if (!self->script) return;
    metrics_destroy(self->metrics);
    self->player.close(self->player.state);
    self->script = NULL;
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

const char *trials_directive(const Alternative *change)
{
    return change->is_directive ? change->change : "";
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
    impact_read_unserved(&results->original, trace, sim_now(sim));
    bool has_harm = impact_is_harmful(&results->original);
    if (has_harm) trials_choose_changes(self);
    if (results->count == 0)
        results->status = has_harm ? ALTERNATIVES_DONE : ALTERNATIVES_NOT_NEEDED;
}

static void open_repetition(Trials *self, const Alternative *change)
{
    ScriptVariation variation = self->subject.variation;
    if (script_variation_add(&variation, trials_fault(change), trials_directive(change)))
        self->script = self->player.open(self->player.state, &variation);
    if (!self->script) {
        self->results.status = ALTERNATIVES_UNREPEATABLE;
        return;
    }
    self->metrics = metrics_create_totals();
    requests_enable(self->metrics);
    self->measured = 0;
    self->until = sim_now(script_sim(self->subject.script));
}

static void measure(Trials *self, Alternative *change, SimTime original_end)
{
    const Sim *sim = script_sim(self->script);
    metrics_settle(self->metrics, sim_trace(sim));
    change->is_measured = true;
    change->impact = impact_of(self->metrics, SIM_TIME_NEVER);
    impact_read_unserved(&change->impact, sim_trace(sim), sim_now(sim));
    requests_add_bins(self->metrics, ALL_CLIENTS, (Stretch){0, original_end}, sim_now(sim),
                      change->bins, ALTERNATIVE_BINS);
}

static SimTime failure_time(const Script *script)
{
    SimTime failed = script_failed_at(script), stopped = script_stopped_at(script);
    return failed < stopped ? failed : stopped;
}

/* Plays a slice of the open repetition. Returns true once it is measured or dropped. */
static bool play(Trials *self, Alternative *change)
{
    const Sim *sim = script_sim(self->script);
    const Trace *trace = sim_trace(sim);
    ScriptStatus status = SCRIPT_RUNNING;
    bool is_complete = self->player.advance(self->player.state, self->until, &status);
    while (self->measured < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++self->measured, &record);
        metrics_take(self->metrics, trace, &record);
    }
    SimTime end = sim_now(script_sim(self->subject.script)), failed = failure_time(self->script);
    if (failed < end && failed < failure_time(self->subject.script)) return true;
    if (!is_complete) return false;
    if (status == SCRIPT_RUNNING) {
        if (sim_now(sim) >= self->until) self->until += SIM_SEC;
        return self->until > 2 * end + OVERTIME;
    }
    if (self->subject.outlasts_script && sim_now(sim) < end) return false;
    measure(self, change, end);
    return true;
}

bool trials_work(Trials *self)
{
    Alternatives *results = &self->results;
    if (results->status != ALTERNATIVES_WORKING) return false;
    if (results->count == 0) {
        prepare(self);
    } else if (!self->script) {
        open_repetition(self, &results->items[results->tried]);
    } else if (play(self, &results->items[results->tried])) {
        close_repetition(self);
        if (++results->tried < results->count) return true;
        alternatives_select(results);
        results->status = ALTERNATIVES_DONE;
    }
    return true;
}
