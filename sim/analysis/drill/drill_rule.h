/* drill_rule.h -- This module has the one rule by which every run of a drill passes or fails, and names the causes of a
 * failure (docs/howto/twin.md#find-the-failures-that-it-does-not-survive). It is private to sim/analysis/drill. */
#ifndef ANALYSIS_DRILL_RULE_H
#define ANALYSIS_DRILL_RULE_H

#include "sim/analysis/drill/drill_outcome.h"
#include "sim/analysis/facts/run_facts.h"
#include "sim/analysis/verdict/verdict.h"

typedef struct HalfMovedSlot {
    uint16_t slot;
    HostId source, target;
} HalfMovedSlot;

/* What the rule must know of a run besides its verdict. */
typedef struct DrillSetting {
    bool is_during;
    bool was_down;                      /* slots were unserved before the failure */
    ARRAY_OF(HalfMovedSlot) half_moved; /* before the failure */
} DrillSetting;

/* Returns the expensive parts that rule_apply needs in a verdict whose basic fields are those of `basic`. */
uint32_t rule_needs(const DrillSetting *setting, const Verdict *basic);
/* Completes *outcome, of which only `fault`, `is_undisturbed` and `chosen` may be set. */
void rule_apply(const DrillSetting *setting, const Verdict *verdict, const RunFacts *facts,
                DrillOutcome *outcome);

#endif
