/* events.h -- This function describes a run without words, so that its golden file survives a changed sentence. */
#ifndef GOLDEN_EVENTS_H
#define GOLDEN_EVENTS_H

#include "sim/base/text/text.h"
#include "sim/trace/trace.h"

/* Appends a line for each crash, cut, FAIL, election and change of role, and then the count and a hash of all records
 * of each type. The script's annotations and all text fields are left out. */
void golden_events_write(const Trace *trace, Text *out);

#endif
