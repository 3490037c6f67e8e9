/* files.h -- reading whole files within bounds; "-" is standard input. viz/os/output.h writes. */
#ifndef OS_FILES_H
#define OS_FILES_H

#include "sim/base/bytes.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/trace/trace.h"
#include "viz/os/output.h"

#include <stdio.h>

#define SCRIPT_SIZE_MAX ((size_t)1 << 20) /* 1 MiB */
#define TRACE_SIZE_MAX  ((size_t)1 << 32) /* 4 GiB */

/* Reads a file of 1 to `max` bytes into `bytes` (all zero before). False and *err for anything
 * else. `name` may also be a lesson's number or name (viz/os/scenarios.h). No output of this
 * process can replace the file afterwards. */
bool file_read(const char *name, size_t max, ByteWriter *bytes, Error *err);
/* Reads a file of an output folder, which this process may replace later. */
bool file_read_output(const char *path, size_t max, ByteWriter *bytes, Error *err);
/* Do these bytes begin as a trace file does? */
bool file_is_trace(const ByteWriter *bytes);
bool file_holds_trace(const char *path); /* false, too, when it cannot be read, and for "-" */
/* The trace in a file; NULL and *err when it holds none. */
Trace *file_read_trace(const char *path, Error *err);

#endif
