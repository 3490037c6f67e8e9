/* verdict.c -- see verdict.h. */
#include "sim/analysis/verdict/verdict.h"

#include "sim/analysis/verdict/verdict_data.h"
#include "sim/base/text/utf8.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"
#include "sim/world/query/details.h"

#include <string.h>

/* Returns whether the host is the only primary that claims its slots, and replies to reads of them. */
static bool is_sole_server(const TraceState *state, HostId host)
{
    SlotsId claim = service_claim(state, host);
    if (claim == SLOTS_EMPTY) return false;
    for (HostId other = 0; other < (HostId)state->hosts.count; other++)
        if (other != host && service_share_slots(state, claim, service_claim(state, other)))
            return false;
    uint32_t slot = bitset_next(bitpool_words(state->slots, claim), SLOT_COUNT, 0);
    return service_of_slot(state, (SlotRequest){HOST_NONE, (uint16_t)slot, ACCESS_READ}).result ==
           RESULT_SERVED;
}

/* Writes that only a working primary has are at risk, but clients can still read them. */
static MissingData find_missing(const TraceState *state)
{
    MissingData missing = diagnosis_missing_data(state);
    for (HostId host = 0; host < (HostId)state->hosts.count; host++) {
        uint64_t at_risk = state->hosts.items[host].observed.at_risk;
        if (at_risk > 0 && is_sole_server(state, host)) missing.writes -= (int64_t)at_risk;
    }
    return missing;
}

VerdictStart verdict_start(const Metrics *metrics, Sim *sim)
{
    ClientImpact impact = impact_of(metrics, SIM_TIME_NEVER);
    return (VerdictStart){live_replay_position_of(sim),
                          trace_count(sim_trace(sim)),
                          impact.failed - impact.pending,
                          sim_tombstones(sim)->evictions,
                          find_missing(&metrics_facts(metrics)->outline),
                          0};
}

/* --- service --- */

static void judge_slots(Verdict *out, const TraceState *state)
{
    uint64_t claimed[UNSERVED_WORDS] = {};
    bool has_cluster = false;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        SlotsId claim = service_claim(state, (HostId)i);
        has_cluster |= claim != SLOTS_EMPTY;
        if (!state_runs_node(host)) continue;
        WordSpan span = bitpool_difference(state->slots, SLOTS_EMPTY, claim);
        const uint64_t *words = bitpool_words(state->slots, claim);
        for (uint32_t k = span.first; k < span.end; k++) claimed[k] |= words[k];
        for (uint32_t k = 0; k < host->open_slots.count; k++)
            bitset_add(out->open, host->open_slots.items[k].slot);
    }
    out->open_slots = bitset_count(out->open, UNSERVED_WORDS);
    if (!has_cluster && !out->impact.is_unserved) return;
    unserved_find_served(state, ACCESS_READ, out->readable);
    out->refusal = unserved_find_served(state, ACCESS_WRITE, out->writable);
    out->unreadable_slots = SLOT_COUNT - bitset_count(out->readable, UNSERVED_WORDS);
    out->unwritable_slots = SLOT_COUNT - bitset_count(out->writable, UNSERVED_WORDS);
    out->vacant_slots = SLOT_COUNT - bitset_count(claimed, UNSERVED_WORDS);
}

static Stretch clip(Stretch stretch, Stretch period)
{
    SimTime to = stretch.to < period.to ? stretch.to : period.to;
    SimTime from = stretch.from > period.from ? stretch.from : period.from;
    return (Stretch){from < to ? from : to, to};
}

/* Returns the parts of `period` in which a slot was unserved or a client had an outage. */
static Stretches find_outages(const Metrics *metrics, Stretch period)
{
    const UnservedSlots *unserved = &metrics_facts(metrics)->unserved;
    Stretches clients = {}, all = {};
    metrics_gaps(metrics, METRIC_ALL, 0, &clients);
    for (uint32_t i = 0, k = 0; i < clients.count || k < unserved->list.count;) {
        Stretch next;
        if (k == unserved->list.count ||
            (i < clients.count && clients.items[i].to < unserved->list.items[k].to)) {
            next = clients.items[i++];
        } else {
            next = (Stretch){unserved->list.items[k].from, unserved->list.items[k].to};
            k++;
        }
        next = clip(next, period);
        stretches_add(&all, next.from, next.to);
    }
    array_deinit(nullptr, &clients);
    return all;
}

static void keep_longer(Stretch *longest, Stretch stretch)
{
    if (stretch.to - stretch.from > longest->to - longest->from) *longest = stretch;
}

static void judge_outages(Verdict *out, const Metrics *metrics, SimTime stopped_at)
{
    const UnservedSlots *unserved = &metrics_facts(metrics)->unserved;
    const UnservedPeriod *periods = unserved->list.items;
    Stretches outages = find_outages(metrics, out->period);
    for (uint32_t i = 0, k = 0; i < outages.count; i++) {
        Stretch rest = outages.items[i];
        keep_longer(&out->longest_outage, rest);
        rest = clip(rest, (Stretch){stopped_at, SIM_TIME_NEVER});
        for (; k < unserved->list.count && periods[k].from < rest.to; k++) {
            if (!periods[k].is_reload) continue;
            keep_longer(&out->counted_outage, clip(rest, (Stretch){0, periods[k].from}));
            rest = clip(rest, (Stretch){periods[k].to, SIM_TIME_NEVER});
        }
        keep_longer(&out->counted_outage, rest);
        if (rest.to == out->period.to) out->ongoing = rest.to - rest.from;
    }
    array_deinit(nullptr, &outages);
}

/* --- data --- */

static int64_t count_hidden(int64_t missing, int64_t missing_before, int64_t lost)
{
    return missing - missing_before > lost ? missing - missing_before - lost : 0;
}

static void judge_data(Verdict *out, const VerdictSubject *subject, const TraceState *state,
                       const VerdictStart *start)
{
    MissingData missing = find_missing(state);
    out->lost = (MissingData){(int64_t)out->impact.lost_keys, (int64_t)out->impact.discarded};
    out->hidden.keys = count_hidden(missing.keys, start->missing.keys, out->lost.keys);
    out->hidden.writes = count_hidden(missing.writes, start->missing.writes, out->lost.writes);
    out->knows_evictions = subject->sim != nullptr;
    if (subject->sim)
        out->impact.evicted = sim_tombstones(subject->sim)->evictions - start->evicted_keys;
    out->has_evicted = out->impact.evicted > 0;
}

/* --- operations --- */

static void copy_field(char *field, size_t size, Slice text)
{
    if (text.size > 0) memcpy(field, text.chars, utf8_prefix(text, (uint32_t)size - 1));
}

static OperationFailure read_failure(const Trace *trace, uint64_t seq)
{
    TraceRecord end;
    trace_get(trace, seq, &end);
    TraceText why = end.u.OPERATION_ENDED.why;
    StepFailure step = steps_read_failure(why);
    OperationFailure failure = {.slot = step.slot};
    text_append_bytes(&failure.text, why.chars, why.size);
    copy_field(failure.node, sizeof(failure.node), step.node);
    copy_field(failure.command, sizeof(failure.command), step.command);
    copy_field(failure.error, sizeof(failure.error), step.error);
    if (trace_text_equal(why, trace_text(OPERATION_KILLED))) failure.kind = FAILURE_KILLED;
    else if (step.error.size > 0) failure.kind = FAILURE_ERROR_REPLY;
    else if (step.command.size > 0) failure.kind = FAILURE_NO_REPLY;
    return failure;
}

static bool is_taken_over(const RunOperation *run, const Migrations *migrations, Moment at)
{
    const SlotMigration *migration = migrations_of_operation(migrations, run->seq);
    if (!migration || run->has_late_steps) return false;
    const SlotMigration *last = migrations_last_part(migrations, migration, at.seq);
    return last != migration && migration_count(last, at).status == MIGRATION_FINISHED;
}

static void judge_operations(Verdict *out, const Trace *trace, const RunFacts *facts,
                             uint64_t first_seq)
{
    const RunOperations *all = &facts->operations;
    for (const RunOperation *run = all->items; run < all->items + all->count; run++) {
        if (run->begin > out->period.to || (run->end.seq > 0 && run->end.seq <= first_seq))
            continue;
        VerdictOperation operation = {.run = *run};
        if (run->end.seq > 0 && run->end.time <= out->period.to)
            operation.status = run->has_failed ? OPERATION_HAS_FAILED : OPERATION_HAS_SUCCEEDED;
        if (operation.status == OPERATION_HAS_FAILED) {
            Moment end = {trace_last_at(trace, out->period.to), out->period.to};
            operation.failure = read_failure(trace, run->end.seq);
            operation.is_taken_over = is_taken_over(run, &facts->migrations, end);
        }
        array_push(nullptr, &out->operations, operation);
    }
}

/* --- causes --- */

static void judge_causes(Verdict *out, const VerdictSubject *subject, uint32_t parts)
{
    const Trace *trace = subject->trace;
    const uint64_t *hosts = subject->hosts;
    Diagnosis *diagnosis = &out->diagnosis;
    uint64_t seq = trace_last_at(trace, out->period.to);
    out->has_diagnosis = true;
    if (!subject->sim) diagnose_trace(diagnosis, trace, seq, out->period.to, hosts);
    else if (parts & VERDICT_OUTLOOK) diagnose_ahead(diagnosis, subject->sim, hosts, BRANCH_BUDGET);
    else diagnose_sim_in_full(diagnosis, subject->sim, hosts);
    if (!(parts & VERDICT_REPAIRS) || diagnosis_is_healthy(diagnosis)) return;
    if (subject->sim) diagnosis_test_repairs(diagnosis, subject->sim, hosts);
    else diagnosis_suggest_repairs(diagnosis, trace, seq, hosts);
}

static void judge_past_causes(Verdict *out, const VerdictSubject *subject)
{
    Stretch outage = out->counted_outage;
    SimTime middle = outage.from + (outage.to - outage.from) / 2;
    if (outage.to == outage.from) return;
    diagnose_trace(&out->outage_diagnosis, subject->trace, trace_last_at(subject->trace, middle),
                   middle, subject->hosts);
}

/* --- the whole --- */

static void judge_measured(Verdict *out, const VerdictSubject *subject, const Metrics *metrics,
                           uint32_t parts)
{
    static const VerdictStart run_start = {};
    const RunFacts *facts = metrics_facts(metrics);
    const VerdictStart *start = subject->start ? subject->start : &run_start;
    const TraceState *state = subject->state ? subject->state : &facts->outline;
    SimTime end = trace_end(subject->trace);
    out->period = (Stretch){start->position.time, subject->state ? subject->time : end};
    out->impact = subject->start
                      ? impact_since(metrics, out->period.from, start->failed_requests)
                      : impact_of(metrics, out->period.to < end ? out->period.to : SIM_TIME_NEVER);
    out->knows_slots = trace_header(subject->trace)->level > 0;
    if (out->knows_slots) judge_slots(out, state);
    judge_outages(out, metrics, start->stopped_at);
    judge_data(out, subject, state, start);
    if (!subject->sim) out->has_evicted = facts->has_evicted && facts->evicted_at <= out->period.to;
    judge_operations(out, subject->trace, facts, start->seq);
    if (parts & VERDICT_LAST_WRITES)
        out->last = verdict_last_writes(subject, facts, out->period.from);
    if (parts & VERDICT_BASELINE && out->impact.evicted > EVICTIONS_FEW)
        out->baseline_evictions = verdict_baseline_evictions(subject->sim, start);
}

void verdict_judge(Verdict *out, const VerdictSubject *subject, uint32_t parts)
{
    const Trace *trace = subject->trace;
    bool is_earlier = subject->state && subject->time < trace_end(trace);
    Metrics *own = nullptr;
    if (is_earlier || !subject->metrics) {
        own = is_earlier ? metrics_create() : metrics_create_totals();
        metrics_read(own, trace);
    }
    verdict_deinit(out);
    judge_measured(out, subject, own ? own : subject->metrics, parts);
    if (own) metrics_destroy(own);
    if (parts & VERDICT_PAST_CAUSES) judge_past_causes(out, subject);
    if (parts & (VERDICT_CAUSES | VERDICT_OUTLOOK)) judge_causes(out, subject, parts);
}

void verdict_judge_slots(Verdict *out, const Sim *sim)
{
    TraceState state;
    state_init(&state, nullptr);
    sim_truth_in_brief(sim, &state);
    TraceState with_slots = state;
    with_slots.slots = (BitPool *)(uintptr_t)sim_slot_sets(sim); /* it is only read */
    verdict_deinit(out);
    out->knows_slots = true;
    judge_slots(out, &with_slots);
    state_deinit(&state);
}

void verdict_deinit(Verdict *verdict)
{
    for (uint32_t i = 0; i < verdict->operations.count; i++)
        text_deinit(&verdict->operations.items[i].failure.text);
    array_deinit(nullptr, &verdict->operations);
    diagnosis_deinit(&verdict->diagnosis);
    diagnosis_deinit(&verdict->outage_diagnosis);
    *verdict = (Verdict){};
}

bool verdict_has_harm(const Verdict *verdict)
{
    return impact_is_harmful(&verdict->impact) || verdict->has_evicted ||
           verdict->unwritable_slots + verdict->open_slots > 0 || verdict_failed_operation(verdict);
}

static bool has_succeeded_later(const Verdict *verdict, const VerdictOperation *failed)
{
    for (const VerdictOperation *later = failed + 1;
         later < verdict->operations.items + verdict->operations.count; later++)
        if (later->status == OPERATION_HAS_SUCCEEDED &&
            strcmp(later->run.name, failed->run.name) == 0)
            return true;
    return false;
}

const VerdictOperation *verdict_failed_operation(const Verdict *verdict)
{
    for (uint32_t i = verdict->operations.count; i-- > 0;) {
        const VerdictOperation *operation = &verdict->operations.items[i];
        if (operation->status == OPERATION_HAS_FAILED && !operation->is_taken_over &&
            !has_succeeded_later(verdict, operation))
            return operation;
    }
    return nullptr;
}

const Repair *verdict_repair(const Verdict *verdict)
{
    const Repair *repairs = verdict->diagnosis.repairs.items;
    uint32_t count = verdict->diagnosis.repairs.count;
    if (count == 0 || !repairs[0].is_tested) return nullptr;
    for (uint32_t i = 0; i < count; i++) {
        const Repair *each = &repairs[i];
        if (each->is_tested && each->loss.size == 0 && each->warning.size == 0 &&
            each->change.keys <= repairs[0].change.keys &&
            each->change.writes <= repairs[0].change.writes)
            return each;
    }
    return repairs;
}
