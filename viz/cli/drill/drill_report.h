/* drill_report.h -- These functions write the result of a drill as JSON or JUnit XML, for continuous integration
 * (docs/howto/twin.md). */
#ifndef CLI_DRILL_REPORT_H
#define CLI_DRILL_REPORT_H

#include "viz/cli/drill/drill_subject.h"

typedef struct DrillReport {
    const Drill *drill;
    const SweepPlan *plan;
    const DrillSubject *subject;
    const SweepResults *results;
} DrillReport;

typedef void DrillWriter(const DrillReport *report, Text *out);
DrillWriter drill_write_json, drill_write_junit;

#endif
