/* file_v1.h -- the reader of format 1 (docs/reference/trace.md §6); private to sim/trace. */
#ifndef TRACE_FILE_V1_H
#define TRACE_FILE_V1_H

#include "sim/trace/file/section.h"

/* Reads and checks the sections after the header into an empty trace. */
bool file_v1_read(FileReader *file, Trace *trace);

#endif
