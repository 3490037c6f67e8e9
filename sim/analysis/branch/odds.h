/* odds.h -- the point of no return: how likely an outcome was by each moment of a run, and where that jumped
 * (docs/howto/branches.md).
 *
 * From each moment many futures go on with other random numbers. This file decides at which moments to look, and what
 * their results say; viz/cli/branch/odds.c plays them.
 *
 *     odds_begin(&odds, trace);                    the moments of the run at which something happens
 *     while (odds_wanted(&odds, &moments) > 0)     first coarsely, then where the share jumps
 *         for each: play, then odds_set(&odds, moment, hits)
 *     odds_steps(&odds)                            largest first */
#ifndef ANALYSIS_BRANCH_ODDS_H
#define ANALYSIS_BRANCH_ODDS_H

#include "sim/base/array.h"
#include "sim/trace/trace.h"

#define ODDS_FIRST 24u /* moments of the coarse look */

typedef struct OddsMoment {
    SimTime time;  /* everything due until then has happened */
    uint64_t seq;  /* the record of that time that says best what happened */
    int rank;      /* odds.c: how well */
    bool is_known; /* it was played */
    uint32_t hits; /* futures that end so, of Odds.runs */
} OddsMoment;

typedef struct OddsStep {
    uint32_t before, at; /* moments */
} OddsStep;

typedef struct Odds {
    uint32_t runs;                /* futures of each moment */
    ARRAY_OF(OddsMoment) moments; /* by time; the first is the beginning */
    ARRAY_OF(OddsStep) steps;
} Odds;

void odds_begin(Odds *odds, const Trace *trace, uint32_t runs);
void odds_deinit(Odds *odds);
/* Numbers of the moments that have to be played next, by time; `wanted` is replaced. Returns how many: 0 when each
 * jump lies between two records that follow one another. */
typedef ARRAY_OF(uint32_t) OddsNumbers;
uint32_t odds_wanted(const Odds *odds, OddsNumbers *wanted);
/* The jumps that are larger than chance explains, the largest first. */
void odds_find_steps(Odds *odds);
/* The share in which the true one lies, in 95 of 100 cases (Wilson's interval). */
void odds_band(uint32_t hits, uint32_t runs, double *low, double *high);

#endif
