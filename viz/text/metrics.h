/* metrics.h -- the measures of a run (sim/analysis/metrics) as lines at its end, and as JSON
 * (docs/reference/metrics.md). */
#ifndef TEXT_METRICS_H
#define TEXT_METRICS_H

#include "sim/analysis/metrics/metrics.h"
#include "viz/text/printer.h"

#include <stdio.h>

/* Nothing when no workload has done anything. */
void metrics_print(const Metrics *measure, Printer *printer);
/* Outage, failed requests and discarded writes; nothing, and false, for a run without requests and losses. */
bool metrics_print_impact(const Metrics *measure, Printer *printer);
/* One document with all there is. False and *err when it cannot be written. */
bool metrics_write(const Metrics *measure, const Trace *trace, FILE *stream, Error *err);

#endif
