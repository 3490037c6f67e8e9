/* odds.h -- This module finds a run's point of no return: how likely an outcome was at each moment, and where that
 * probability jumped (docs/howto/branches.md). From each moment, many branches continue with other random numbers. This
 * module chooses the moments and interprets the results; viz/cli/branch/odds.c runs the branches.
 *
 *     odds_begin(&odds, trace, runs);            list the moments at which something happens
 *     while (odds_wanted(&odds, &wanted) > 0)    first a coarse pass, then bisect the jumps
 *         run the branches of each wanted moment, and set its `hits` and `is_known`
 *     odds_find_steps(&odds);                    list the jumps, the largest first */
#ifndef ANALYSIS_BRANCH_ODDS_H
#define ANALYSIS_BRANCH_ODDS_H

#include "sim/base/array.h"
#include "sim/trace/trace.h"

#define ODDS_FIRST 24u /* number of moments in the first, coarse pass */

typedef struct OddsMoment {
    SimTime time;  /* all events up to and including this time have happened */
    uint64_t seq;  /* the record at `time` that best describes what happened */
    int rank;      /* how well `seq` describes it; higher is better */
    bool is_known; /* the branches of this moment have been run */
    uint32_t hits; /* how many of its Odds.runs branches have the outcome */
} OddsMoment;

typedef struct OddsStep {
    uint32_t before, at; /* indexes of the moments before and after a jump */
} OddsStep;

typedef struct Odds {
    uint32_t runs;                /* branches for each moment */
    ARRAY_OF(OddsMoment) moments; /* sorted by time; the first is the start of the run */
    ARRAY_OF(OddsStep) steps;
} Odds;

void odds_begin(Odds *odds, const Trace *trace, uint32_t runs);
void odds_deinit(Odds *odds);
/* odds_wanted replaces *wanted with the indexes of the moments to run next, in order, and returns their number. It
 * returns 0 once each jump lies between two adjacent moments. */
typedef ARRAY_OF(uint32_t) OddsNumbers;
uint32_t odds_wanted(const Odds *odds, OddsNumbers *wanted);
/* Fills `steps` with the jumps that are larger than chance explains, the largest first. */
void odds_find_steps(Odds *odds);
/* Computes the 95% confidence interval of the probability hits / runs (Wilson's interval). */
void odds_band(uint32_t hits, uint32_t runs, double *low, double *high);

#endif
