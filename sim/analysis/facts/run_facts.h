/* run_facts.h -- the facts that follow from the records of a run. Every reader of a trace asks this folder for them.
 *
 * Of one moment:
 *   service.c    what a request for a slot gets
 *   availability.c the same for all slots
 *   sides.c      the sides of a partition, and their voters
 * Over time:
 *   outages.c    the outages of clients; stretches.c holds them
 *   failovers.c  detected failures and promotions
 *   discards.c   discarded writes
 *   holders.c    the hosts that have the writes at risk
 *   empty_restarts.c primaries that restart without their keys
 *   migrations.c slots that move; migration_progress.c counts them up to a moment
 *   membership.c whether a node has joined
 *   unserved.c   slots without a working primary
 *   outline.c    the state that these follow
 *   run_facts.c  gives each record to the lists of a RunFacts */
#ifndef ANALYSIS_FACTS_RUN_FACTS_H
#define ANALYSIS_FACTS_RUN_FACTS_H

#include "sim/analysis/facts/discards.h"
#include "sim/analysis/facts/empty_restarts.h"
#include "sim/analysis/facts/failovers.h"
#include "sim/analysis/facts/holders.h"
#include "sim/analysis/facts/migrations.h"
#include "sim/analysis/facts/outages.h"

typedef struct RunFacts {
    TraceState outline; /* after the last record */
    FaultList faults;
    Failovers failovers;
    Outages outages; /* their owner adds the operations of clients */
    Discards discards;
    DataSources sources;
    EmptyRestarts empty_restarts;
    Migrations migrations;
} RunFacts;

void run_facts_init(RunFacts *facts);
void run_facts_deinit(RunFacts *facts);
/* Reads the next record. Those of some hosts may be left out, as for state_apply_outline. */
void run_facts_take(RunFacts *facts, const Trace *trace, const TraceRecord *record);

#endif
