/* line_numbers.h -- the numbers that records have in JSON lines, where each failure report is a record of its own. */
#ifndef ANALYSIS_EXPORT_LINE_NUMBERS_H
#define ANALYSIS_EXPORT_LINE_NUMBERS_H

#include "sim/base/array.h"
#include "sim/trace/trace.h"

/* A REPORTS_CHANGED, and the lines that it and the earlier ones add. */
typedef struct Expansion {
    uint64_t seq, added;
} Expansion;

typedef ARRAY_OF(Expansion) LineNumbers;

/* Reads the whole trace into empty numbers, on the plain heap. */
void line_numbers_read(LineNumbers *numbers, const Trace *trace);
/* The number of the first line of a record; 0 stays 0. */
uint64_t line_numbers_first(const LineNumbers *numbers, uint64_t seq);
/* Replaces every record number in a record: its own, its cause, and the question or operation that it refers to. */
void line_numbers_apply(const LineNumbers *numbers, TraceRecord *record);

#endif
