/* file_v1.h -- This function reads trace files of format 1, so that files from older versions still open
 * (docs/reference/trace.md §6). It is private to sim/trace. */
#ifndef TRACE_FILE_V1_H
#define TRACE_FILE_V1_H

#include "sim/trace/file/section.h"

/* Reads and checks the sections after the header into an empty trace. */
bool file_v1_read(FileReader *file, Trace *trace);

#endif
