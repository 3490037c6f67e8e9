/* files.h -- reads files, within a size limit; "-" is standard input. viz/os/output.h writes. */
#ifndef OS_FILES_H
#define OS_FILES_H

#include "sim/base/bytes.h"
#include "sim/trace/trace.h"
#include "viz/os/output.h"

#define SCRIPT_SIZE_MAX ((size_t)1 << 20)    /* 1 MiB */
#define TRACE_SIZE_MAX  ((size_t)UINT32_MAX) /* 4 GiB; also of an RDB file */

/* Reads a file of at most `max` bytes into `bytes` (all zero before), which the caller releases in
 * either case. A NUL follows the contents; it is not counted in the size. */
bool file_load(const char *path, size_t max, ByteWriter *bytes, Error *err);
/* The same for an input of the command: it must not be empty, and no output can replace it. */
bool file_read(const char *path, size_t max, ByteWriter *bytes, Error *err);
/* The same for a scenario; a trace is refused. */
bool file_read_scenario(const char *path, ByteWriter *bytes, Error *err);
/* Appends the first `max` bytes of a regular file. False for anything else, such as a pipe, which
 * can be read only once. */
bool file_read_head(const char *path, uint32_t max, Text *head);

/* Do these bytes begin like a trace file? */
bool file_is_trace(const ByteWriter *bytes);
bool file_holds_trace(const char *path); /* false, too, when it cannot be read, and for "-" */
/* NULL and *err if the file is not a trace. */
Trace *file_read_trace(const char *path, Error *err);
/* Writes a trace to an open output, and finishes it. */
bool outfile_write_trace(OutFile *file, const Trace *trace, Error *err);
bool file_write_trace(const char *name, const Trace *trace, Error *err);

#endif
