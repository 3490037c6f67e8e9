/* fork_rules.h -- two futures follow different rules: which of these rules make the numbers differ? Each is changed by
 * itself, and each is left as it was while all others change. All are played with several random numbers, so that
 * chance is not taken for a cause. */
#ifndef CLI_FORK_RULES_H
#define CLI_FORK_RULES_H

#include "sim/analysis/branch/diff.h"
#include "viz/cli/origin.h"
#include "viz/text/printer.h"

typedef struct RulesQuestion {
    const Origin *origin;
    SimTime at, end;     /* the fork, and when the numbers are read */
    Rules first, second; /* of the two futures */
    const BranchDiff *parting;
} RulesQuestion;

/* False and *err when a future cannot be played. */
bool fork_tell_rules(const RulesQuestion *question, Printer *printer, Error *err);

#endif
