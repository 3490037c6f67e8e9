/* record.h -- one record of a run as a line for people, with the names that nodes had then; the end of a long one is
 * left out. */
#ifndef TEXT_RECORD_H
#define TEXT_RECORD_H

#include "sim/trace/trace.h"

void record_print(const Trace *trace, uint64_t seq, Text *out);

#endif
