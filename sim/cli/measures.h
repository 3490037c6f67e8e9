/* measures.h -- the measures of a run (sim/measure) as lines at its end, and as JSON (docs/reference/metrics.md). */
#ifndef CLI_MEASURES_H
#define CLI_MEASURES_H

#include "sim/cli/printer.h"
#include "sim/measure/measure.h"

#include <stdio.h>

/* Nothing when no workload has done anything. */
void measures_print(const Measure *measure, Printer *printer);
/* One document with all there is. False and *err when it cannot be written. */
bool measures_write(const Measure *measure, const Trace *trace, FILE *stream, Error *err);

#endif
