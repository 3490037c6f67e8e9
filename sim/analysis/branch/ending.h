/* ending.h -- These functions get the results of a run that need the simulator or a checker, and not only the trace
 * (see RunEnd in sim/analysis/sweep/numbers.h). */
#ifndef ANALYSIS_BRANCH_ENDING_H
#define ANALYSIS_BRANCH_ENDING_H

#include "sim/analysis/sweep/numbers.h"
#include "sim/world/sim.h"

/* Reads the whole run to count its lost writes and its violations of the protocol's invariants. */
RunEnd ending_read(const Sim *sim);
/* Fills the zeroed *numbers with the named results of a finished run, such as its outage and its lost writes. */
void ending_numbers(const Sim *sim, RunNumbers *numbers);

#endif
