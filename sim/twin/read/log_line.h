/* log_line.h -- the fields of a line in the log of a Redis or Valkey server. */
#ifndef TWIN_LOG_LINE_H
#define TWIN_LOG_LINE_H

#include "sim/twin/read/paste.h"

typedef struct LogLine {
    Slice message;
    Slice source;    /* what precedes the fields, such as "host redis-server[12]:"; may be empty */
    uint32_t pid;    /* 0: unknown */
    int64_t time_ms; /* since 1970 in the zone of the server; 0: unknown */
    bool is_child;   /* of a forked process, or of a server that has only begun to start */
    bool is_notice;  /* its level is below that of a warning */
} LogLine;

/* Reads line `i` in the legacy, logfmt or JSON format; false if it has none of them. */
bool log_line_read(const Paste *paste, uint32_t i, LogLine *out);
/* The same for `syslog-enabled yes`, with which only the prefix of syslog has the time and the process ID. */
bool log_line_read_syslog(const Paste *paste, uint32_t i, LogLine *out);
/* Whether two times are known and in this order, or equal. */
bool log_times_are_ordered(int64_t first_ms, int64_t second_ms);

#endif
