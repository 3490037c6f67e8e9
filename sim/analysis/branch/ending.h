/* ending.h -- what the numbers of a run need besides its trace (sim/analysis/sweep/numbers.h). */
#ifndef ANALYSIS_BRANCH_ENDING_H
#define ANALYSIS_BRANCH_ENDING_H

#include "sim/analysis/sweep/numbers.h"
#include "sim/world/sim.h"

/* Reads the whole run: lost writes, broken rules. */
RunEnd ending_read(const Sim *sim);
/* The numbers of a run that stands at its end; *numbers is all zero at first. */
void ending_numbers(const Sim *sim, RunNumbers *numbers);

#endif
