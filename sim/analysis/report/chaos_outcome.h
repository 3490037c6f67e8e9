/* chaos_outcome.h -- A ChaosOutcome describes the faults and repairs of `serve --chaos`. The command passes it to the
 * report on real clients (docs/reference/slotscope-command.md). */
#ifndef ANALYSIS_REPORT_CHAOS_OUTCOME_H
#define ANALYSIS_REPORT_CHAOS_OUTCOME_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

typedef ARRAY_OF(Text) ChaosTexts;

typedef struct ChaosOutcome {
    uint32_t faults;
    bool is_default;             /* --faults was not given */
    ChaosTexts tried, not_tried; /* kinds of fault, as --faults names them */
    ChaosTexts repairs;          /* a text for each repair of the cluster: time, cause and remedy */
    Text failure;                /* why the cluster has failed, as sentences; empty if it has not */
} ChaosOutcome;

#endif
