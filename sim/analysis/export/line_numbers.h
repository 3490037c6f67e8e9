/* line_numbers.h -- This module maps the record numbers of a trace to those of its export as JSON lines. They differ
 * because the export writes each failure report in a REPORTS_CHANGED record as a line of its own. */
#ifndef ANALYSIS_EXPORT_LINE_NUMBERS_H
#define ANALYSIS_EXPORT_LINE_NUMBERS_H

#include "sim/base/array.h"
#include "sim/trace/trace.h"

/* A REPORTS_CHANGED record, and the total number of extra lines up to and including that record. */
typedef struct Expansion {
    uint64_t seq, added;
} Expansion;

typedef ARRAY_OF(Expansion) LineNumbers;

/* Reads the whole trace into *numbers, which must be empty. The array is allocated on the heap, not in a Mem. */
void line_numbers_read(LineNumbers *numbers, const Trace *trace);
/* Returns the number that record `seq` has in the JSON export, that of its first line if it has several; 0 stays 0. */
uint64_t line_numbers_first(const LineNumbers *numbers, uint64_t seq);
/* Converts the record numbers in *record to those of the JSON export: its own, its cause, and any that it refers to. */
void line_numbers_apply(const LineNumbers *numbers, TraceRecord *record);

#endif
