/* condition.h -- This module evaluates a condition such as "lost > 0 and failover > 5s" on the named results
 * (*numbers*) of a run (sim/analysis/sweep/numbers.h).
 *
 *     condition = part { "or" part }       part = test { "and" test }
 *     test = "not" test | "(" condition ")" | value [ sign value ]
 *     sign = ">" | ">=" | "<" | "<=" | "=" | "==" | "!=" | "~="
 *     value = name | "a name in quotes" | 12 | 1.5s | 20% | a text: winner = n5
 *
 * A value alone is true if it is not 0. A test of a number that the run lacks is false. Durations are in seconds. */
#ifndef ANALYSIS_BRANCH_CONDITION_H
#define ANALYSIS_BRANCH_CONDITION_H

#include "sim/analysis/sweep/numbers.h"
#include "sim/base/error.h"

/* Returns false and sets *err if `text` is not a valid condition, or names a result of a run that is not in `known`. If
 * `known` is NULL, any name is accepted. */
[[nodiscard]] bool condition_check(const char *text, const RunNumbers *known, Error *err);
/* Evaluates a condition that condition_check has accepted. */
bool condition_holds(const char *text, const RunNumbers *numbers);
/* Returns whether the rest of a run, which must report nothing, cannot change the result of condition_holds.
 * Only an election decides anything: `failover` is that of the first one, and `failovers` never falls. */
bool condition_is_decided(const char *text, const RunNumbers *numbers);

#endif
