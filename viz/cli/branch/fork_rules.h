/* fork_rules.h -- This module implements `fork --by-rule`. If two branches use different server versions, it finds
 * which of their differing rules (rules.def) change the result. For each rule, it plays one variant with only that rule
 * changed, and one with all others changed. Several random sequences keep chance from being mistaken for a cause. */
#ifndef CLI_FORK_RULES_H
#define CLI_FORK_RULES_H

#include "sim/analysis/branch/diff.h"
#include "viz/cli/origin.h"
#include "viz/text/printer.h"

typedef struct RulesQuestion {
    const Origin *origin;
    SimTime at, end;     /* the time of the fork, and the time at which the results are read */
    Rules first, second; /* the version-specific server behaviour of the two branches */
    const BranchDiff *parting;
} RulesQuestion;

/* Plays the fork with each server rule changed in turn, and prints the effect of each. Returns false and sets *err if
 * both branches have the same rules, or if a branch cannot be played. */
[[nodiscard]] bool fork_tell_rules(const RulesQuestion *question, Printer *printer, Error *err);

#endif
