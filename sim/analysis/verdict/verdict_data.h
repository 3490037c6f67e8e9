/* verdict_data.h -- These functions compute the expensive parts of a verdict about missing data. They are private to
 * sim/analysis/verdict. */
#ifndef ANALYSIS_VERDICT_DATA_H
#define ANALYSIS_VERDICT_DATA_H

#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/verdict/verdict.h"

/* Returns Verdict.last for the crashes from `since` on. */
MissingData verdict_last_writes(const VerdictSubject *subject, const RunFacts *facts,
                                SimTime since);

/* Simulates the run again, and returns how many keys it evicts from `start` on if only its clients go on. */
uint64_t verdict_baseline_evictions(const Sim *run, const VerdictStart *start);

#endif
