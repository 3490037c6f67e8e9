/* metrics.h -- These functions write the metrics of a run (sim/analysis/metrics) as lines of its summary, and as JSON
 * for --measures (docs/reference/metrics.md). */
#ifndef TEXT_METRICS_H
#define TEXT_METRICS_H

#include "sim/analysis/verdict/verdict.h"
#include "viz/text/printer.h"

#include <stdio.h>

/* Prints the clients' metrics, or nothing if no workload has run. */
void metrics_print(const Metrics *measure, Printer *printer);
/* Prints the verdict as one line. Prints nothing and returns false if it has nothing to report. */
bool metrics_print_verdict(const Verdict *verdict, Printer *printer);
/* Writes all metrics as one JSON document. Returns false and sets *err if it cannot be written. */
[[nodiscard]] bool metrics_write(const Metrics *measure, const Trace *trace, const Verdict *verdict,
                                 FILE *stream, Error *err);

#endif
