/* fork_rules.h -- This module implements `fork --by-rule`: if two branches follow different rules, it finds which rules
 * make their results differ. Each rule is changed alone, and is also kept while all others change. Every variant is
 * played with several random sequences, so that chance is not mistaken for a cause. */
#ifndef CLI_FORK_RULES_H
#define CLI_FORK_RULES_H

#include "sim/analysis/branch/diff.h"
#include "viz/cli/origin.h"
#include "viz/text/printer.h"

typedef struct RulesQuestion {
    const Origin *origin;
    SimTime at, end;     /* the time of the fork, and the time at which the results are read */
    Rules first, second; /* the rules of the two branches */
    const BranchDiff *parting;
} RulesQuestion;

/* Plays the variants and prints the effect of each rule. Returns false and sets *err if both branches have the same
 * rules, or if a branch cannot be played. */
bool fork_tell_rules(const RulesQuestion *question, Printer *printer, Error *err);

#endif
