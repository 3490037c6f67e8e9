/* condition.h -- "lost > 0 and failover > 5s": a question about the numbers of a run (sim/analysis/sweep/numbers.h).
 *
 *   condition  = part { "or" part }        part = test { "and" test }
 *   test       = "not" test | "(" condition ")" | value [ sign value ]
 *   sign       = ">" | ">=" | "<" | "<=" | "=" | "==" | "!=" | "~="
 *   value      = name | "a name in quotes" | 12 | 1.5s | 20% | a text: winner = n5
 *
 * A value alone holds when it is not 0. What a run does not have holds nothing. Durations are seconds. */
#ifndef ANALYSIS_BRANCH_CONDITION_H
#define ANALYSIS_BRANCH_CONDITION_H

#include "sim/analysis/sweep/numbers.h"
#include "sim/base/error.h"

/* False and *err when `text` is no condition, or asks for a number that `known` lacks (NULL: any name will do). */
bool condition_check(const char *text, const RunNumbers *known, Error *err);
/* Of a text that condition_check has allowed. */
bool condition_holds(const char *text, const RunNumbers *numbers);

#endif
