/* run_facts.h -- A RunFacts collects the facts that follow from the records of a run: faults, failovers, outages,
 * discarded writes, lost keys and migrations. Every reader of a trace asks this folder for them instead of
 * interpreting the records itself, so that all readers agree. */
#ifndef ANALYSIS_FACTS_RUN_FACTS_H
#define ANALYSIS_FACTS_RUN_FACTS_H

#include "sim/analysis/facts/discards.h"
#include "sim/analysis/facts/empty_restarts.h"
#include "sim/analysis/facts/failovers.h"
#include "sim/analysis/facts/histories.h"
#include "sim/analysis/facts/holders.h"
#include "sim/analysis/facts/migrations.h"
#include "sim/analysis/facts/operations.h"
#include "sim/analysis/facts/outages.h"
#include "sim/analysis/facts/unserved.h"

typedef struct RunFacts {
    TraceState outline; /* the state after the last record, without the nodes' tables of peers */
    FaultList faults;
    Failovers failovers;
    Outages outages; /* the caller must feed it each client operation (outages_take_operation) */
    UnservedSlots unserved; /* the caller must call unserved_settle before a query */
    RunOperations operations;
    Discards discards, lost_keys;
    bool has_evicted; /* some server has evicted keys, first at `evicted_at` */
    SimTime evicted_at;
    DataSources sources;
    EmptyRestarts empty_restarts;
    Migrations migrations;
    Histories histories;
} RunFacts;

void run_facts_init(RunFacts *facts);
void run_facts_deinit(RunFacts *facts);
/* Reads the next record of the trace. A host's records may be skipped, unless record_is_definition holds for them. */
void run_facts_take(RunFacts *facts, const Trace *trace, const TraceRecord *record);
/* Returns whether the operation of this OPERATION_ENDED record has failed, and an unplanned fault began during it. */
bool run_facts_is_stopped_by_fault(const RunFacts *facts, const TraceRecord *end);

#endif
