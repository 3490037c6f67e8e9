/* run_facts.c -- see run_facts.h. */
#include "sim/analysis/facts/run_facts.h"

#include "sim/analysis/facts/outline.h"
#include "sim/trace/record.h"

void run_facts_init(RunFacts *facts)
{
    *facts = (RunFacts){0};
    state_init(&facts->outline, NULL);
}

void run_facts_deinit(RunFacts *facts)
{
    state_deinit(&facts->outline);
    faults_deinit(&facts->faults);
    failovers_deinit(&facts->failovers);
    outages_deinit(&facts->outages);
    unserved_deinit(&facts->unserved);
    array_deinit(NULL, &facts->operations);
    migrations_deinit(&facts->migrations);
    histories_deinit(&facts->histories);
    array_deinit(NULL, &facts->discards);
    array_deinit(NULL, &facts->lost_keys);
    array_deinit(NULL, &facts->sources);
    array_deinit(NULL, &facts->empty_restarts);
}

/* A loss that a crash has caused belongs to the crashed host, however the writes got there. */
static void locate_last_discard(RunFacts *facts, const Trace *trace, const TraceRecord *record)
{
    const TraceState *outline = &facts->outline;
    Discard *discard = &facts->discards.items[facts->discards.count - 1];
    TraceRecord cause = {0};
    if (record->cause > 0) trace_get(trace, record->cause, &cause);
    HostId primary = cause.type == TRACE_PROCESS_EXITED
                         ? cause.host
                         : holders_find(facts, outline, discard->host).primary;
    const HostState *writer = &outline->hosts.items[discard->host],
                    *holder = &outline->hosts.items[primary];
    if (holder->status == PROCESS_DEAD &&
        (state_runs_node(writer) || writer->since < holder->since))
        discard->holder = primary;
}

void run_facts_take(RunFacts *facts, const Trace *trace, const TraceRecord *record)
{
    uint32_t discards = facts->discards.count;
    discards_take(&facts->discards, &facts->lost_keys, &facts->outline, record);
    if (record->time > facts->unserved.changed_at)
        unserved_settle(&facts->unserved, &facts->outline);
    bool has_changed = state_apply_outline(&facts->outline, record);
    if (has_changed) unserved_take(&facts->unserved, &facts->outline, record);
    operations_take(&facts->operations, record);
    if (record->type == TRACE_SERVER_CONDITION && !facts->has_evicted) {
        facts->has_evicted = record->u.SERVER_CONDITION.flags & CONDITION_HAS_EVICTED;
        facts->evicted_at = record->time;
    }
    faults_read(&facts->faults, record);
    empty_restarts_take(&facts->empty_restarts, &facts->outline, record);
    failovers_take(&facts->failovers, trace, &facts->outline, &facts->faults, record);
    outages_take(&facts->outages, &facts->outline, record, has_changed);
    holders_take(&facts->sources, &facts->outline, record);
    if (facts->discards.count > discards && facts->discards.items[discards].count > 0)
        locate_last_discard(facts, trace, record);
    migrations_take(&facts->migrations, &facts->outline, record);
    histories_take(&facts->histories, &facts->outline, record);
}

bool run_facts_is_stopped_by_fault(const RunFacts *facts, const TraceRecord *end)
{
    for (uint32_t i = 0; i < facts->faults.all.count && !end->u.OPERATION_ENDED.done; i++) {
        const Fault *fault = &facts->faults.all.items[i];
        if (fault->planned == PLANNED_NONE && fault->seq > end->u.OPERATION_ENDED.operation &&
            fault->seq < end->seq)
            return true;
    }
    return false;
}
