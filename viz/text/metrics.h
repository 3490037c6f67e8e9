/* metrics.h -- These functions write the metrics of a run (sim/analysis/metrics) as lines of its summary, and as JSON
 * for --measures (docs/reference/metrics.md). */
#ifndef TEXT_METRICS_H
#define TEXT_METRICS_H

#include "sim/analysis/metrics/metrics.h"
#include "viz/text/printer.h"

#include <stdio.h>

/* Prints the clients' metrics, or nothing if no workload has run. */
void metrics_print(const Metrics *measure, Printer *printer);
/* Prints the outage, the failed requests and the losses, or for a run without requests how long slots were unserved.
 * Prints nothing and returns false if there is none of these. */
bool metrics_print_impact(const Metrics *measure, const Trace *trace, Printer *printer);
/* Writes all metrics as one JSON document. Returns false and sets *err if it cannot be written. */
bool metrics_write(const Metrics *measure, const Trace *trace, FILE *stream, Error *err);

#endif
