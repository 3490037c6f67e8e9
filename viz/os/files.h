/* files.h -- These functions read the input files of both programs within a size limit, and read and write trace files.
 * The name "-" is standard input. All output goes through viz/os/output.h. */
#ifndef OS_FILES_H
#define OS_FILES_H

#include "sim/base/bytes.h"
#include "sim/trace/trace.h"
#include "viz/os/output.h"

#define SCRIPT_SIZE_MAX ((size_t)1 << 20)    /* 1 MiB */
#define TRACE_SIZE_MAX  ((size_t)UINT32_MAX) /* 4 GiB; also the limit for RDB files */

/* Reads a file of at most `max` bytes into the zeroed `bytes`, which the caller releases even after a failure. A NUL
 * follows the contents, and is not counted in the size. */
[[nodiscard]] bool file_load(const char *path, size_t max, ByteWriter *bytes, Error *err);
/* Reads an input of the command into `bytes`, rejects it if it is empty, and protects it from being overwritten. */
[[nodiscard]] bool file_read(const char *path, size_t max, ByteWriter *bytes, Error *err);
/* Reads a scenario of at most SCRIPT_SIZE_MAX bytes as an input of the command. A trace file is rejected. */
[[nodiscard]] bool file_read_scenario(const char *path, ByteWriter *bytes, Error *err);
/* Appends the first `max` bytes of a regular file. Returns false for other files, such as a pipe, which can be read
 * only once. */
bool file_read_head(const char *path, uint32_t max, Text *head);

/* Do these bytes begin like a trace file? */
bool file_is_trace(const ByteWriter *bytes);
bool file_head_is_trace(const char *head); /* the same as an OutputRecognizer */
bool file_holds_trace(const char *path);   /* also false for standard input and unreadable files */
/* Returns NULL and sets *err if the file is not a trace. */
Trace *file_read_trace(const char *path, Error *err);
/* These return OUTPUT_PRIVATE if the trace, or the source of the scenario, has a password. */
OutputAccess file_access_of_trace(const Trace *trace);
OutputAccess file_access_of_scenario(const void *bytes, size_t size);
/* Writes a trace to an open output, and finishes it. A trace with a password is private. */
[[nodiscard]] bool outfile_write_trace(OutFile *file, const Trace *trace, Error *err);
[[nodiscard]] bool file_write_trace(const char *name, const Trace *trace, Error *err);

#endif
