/* odds.h -- This module finds a run's point of no return: how likely an outcome was at each moment, and where that
 * probability jumped (docs/howto/sweeps.md). From each moment, many branches continue with other random numbers. This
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

#define ODDS_FIRST 24u /* moments whose odds are measured first, before jumps are bisected */

typedef struct OddsMoment {
    SimTime time;  /* branches start after all events up to and including this time */
    uint64_t seq;  /* the record that best describes what happened; a fault's can be later */
    int rank;      /* how important the record `seq` is; the highest at a time is chosen */
    bool is_known; /* the branches from this moment have been run, so `hits` is set */
    uint32_t hits; /* how many branches from this moment had the outcome in question */
} OddsMoment;

typedef struct OddsStep {
    uint32_t before, at; /* the indexes in Odds.moments just before and at a jump in probability */
} OddsStep;

typedef struct Odds {
    uint32_t runs;                /* how many branches are run from each moment */
    ARRAY_OF(OddsMoment) moments; /* sorted by time; the first is the start of the run */
    ARRAY_OF(OddsStep) steps;
} Odds;

void odds_begin(Odds *odds, const Trace *trace, uint32_t runs);
void odds_deinit(Odds *odds);
/* A list of indexes in Odds.moments. odds_wanted fills it with the moments at which the outcome's probability must be
 * measured next, and returns their number; 0 once every jump in probability is narrowed to two adjacent moments. */
typedef ARRAY_OF(uint32_t) OddsNumbers;
uint32_t odds_wanted(const Odds *odds, OddsNumbers *wanted);
/* Fills odds->steps with the jumps in the outcome's probability that chance does not explain, the largest first. */
void odds_find_steps(Odds *odds);
/* Computes the 95% confidence interval of the probability hits / runs (Wilson's interval). */
void odds_band(uint32_t hits, uint32_t runs, double *low, double *high);

#endif
