/* log_line.h -- These functions split a line from the log of a Redis or Valkey server into its fields, so that their
 * callers need not know the log formats. */
#ifndef TWIN_LOG_LINE_H
#define TWIN_LOG_LINE_H

#include "sim/twin/read/paste.h"

typedef struct LogLine {
    Slice message;
    Slice source;    /* what precedes the fields, such as "host redis-server[12]:"; may be empty */
    uint32_t pid;    /* 0: unknown */
    int64_t time_ms; /* since 1970 in the zone of the server; 0: unknown */
    bool is_child;   /* the line is from a forked child, or from a server early in its start */
    bool is_notice;  /* its level is below that of a warning */
} LogLine;

/* Reads line `i` in the legacy, logfmt or JSON format; false if it has none of them. */
bool log_line_read(const Paste *paste, uint32_t i, LogLine *out);
/* Like log_line_read for `syslog-enabled yes`, where the time and the process ID are only in the prefix of syslog. */
bool log_line_read_syslog(const Paste *paste, uint32_t i, LogLine *out);
/* Whether two times are known and in this order, or equal. */
bool log_times_are_ordered(int64_t first_ms, int64_t second_ms);

#endif
