/* log_line.h -- These functions split a line from the log of a Redis or Valkey server into its fields, so that their
 * callers need not know the log formats. */
#ifndef TWIN_LOG_LINE_H
#define TWIN_LOG_LINE_H

#include "sim/twin/read/paste.h"

typedef struct LogLine {
    Slice message;
    Slice source;    /* the line's prefix, such as "host redis-server[12]:"; may be empty */
    uint32_t pid;    /* 0: unknown */
    int64_t time_ms; /* since 1970, in the server's time zone; 0: unknown */
    bool is_child;   /* the line is from a forked child, or from a server early in its start */
    bool is_notice;  /* the log level of the line is below "warning" */
} LogLine;

/* Reads line `i` in the legacy, logfmt or JSON format; false if it has none of them. */
bool log_line_read(const Paste *paste, uint32_t i, LogLine *out);
/* Parses line `i` as logged with `syslog-enabled yes`, where only syslog's prefix has the time and process ID. */
bool log_line_read_syslog(const Paste *paste, uint32_t i, LogLine *out);
/* Returns whether both timestamps are known, and the first is not later than the second. */
bool log_times_are_ordered(int64_t first_ms, int64_t second_ms);

#endif
