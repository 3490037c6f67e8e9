/* record.h -- This module formats one record of a trace as a readable line, with the names that the nodes had at that
 * time. A long line is truncated. */
#ifndef TEXT_RECORD_H
#define TEXT_RECORD_H

#include "sim/trace/trace.h"

void record_print(const Trace *trace, uint64_t seq, Text *out);

#endif
