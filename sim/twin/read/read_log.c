/* read_log.c -- This file reads pasted lines from the log of a Redis or Valkey server (reading.h). */
#include "sim/base/text/scan.h"
#include "sim/twin/logs.h"
#include "sim/twin/read/reading.h"

#include <stdio.h>

#define PARENT_DISTANCE 64 /* log lines to search for the parent of a child process */

typedef bool LogReader(const Paste *paste, uint32_t i, LogLine *out);

/* Parses log line `i` if it contains `phrase`, is from the same pod or host as the current line, and not a child. */
static bool read_nearby(const Reading *reading, LogReader *read, uint32_t i, const char *phrase,
                        LogLine *out)
{
    const Paste *paste = &reading->paste;
    if (i >= paste->lines.count) return false;
    Slice line = paste_line(paste, i);
    uint32_t at = scan_find(line, 0, phrase);
    return at < line.size && !scan_at(line, at + (uint32_t)strlen(phrase), SCAN_DIGITS) &&
           slice_equal(paste_origin(paste, i), paste_origin(paste, reading->at)) &&
           read(paste, i, out) && !out->is_child;
}

/* Gives a log line of a forked child, or of a server before it daemonizes, the process ID of the server proper. That ID
 * comes from a nearby line that names the child, reports its failure, or announces the completed start. */
static void find_parent(const Reading *reading, LogReader *read, LogLine *line)
{
    LogLine parent;
    char started[32];
    snprintf(started, sizeof(started), "started by pid %u", line->pid);
    const char *result = reading_is_warning(line->message) ? "Ready to accept connections"
                                                           : "Background saving error";
    for (uint32_t step = 1; step <= PARENT_DISTANCE; step++) {
        if (!read_nearby(reading, read, reading->at - step, started, &parent) &&
            !read_nearby(reading, read, reading->at + step, started, &parent) &&
            !read_nearby(reading, read, reading->at + step, result, &parent))
            continue;
        line->pid = parent.pid;
        line->is_child = false;
        return;
    }
}

static bool read_log_line(Reading *reading, LogReader *read)
{
    LogLine line;
    if (!read(&reading->paste, reading->at, &line) || slice_is(reading->words.items[0], "$"))
        return false;
    /* A line of CLUSTER NODES may carry the prefix of a log. Leave it to the parser of node lists. */
    if (line_node_start(&reading->words) < reading->words.count &&
        scan_has(line.message, "connected"))
        return false;
    /* In syslog, the lines of a forked child are not marked, so any message that mentions "DB" may be from a child. */
    bool is_syslog = read == log_line_read_syslog;
    if (is_syslog ? scan_has(line.message, "DB") : line.is_child && !line.is_notice)
        find_parent(reading, read, &line);
    Slice names = slice_of(text_chars(&reading_view(reading)->names));
    reading_find_problem(reading, line.message, line.is_notice ? SEVERITY_NOTICE : SEVERITY_UNKNOWN,
                         logs_add_line(reading->twin, reading->file, names, &line));
    account_cite_diagnostic(reading->twin, reading_place(reading, reading->at, reading->at),
                            "server logs", NULL);
    reading->is_understood = true;
    return true;
}

bool reading_log(Reading *reading)
{
    return read_log_line(reading, log_line_read);
}

bool reading_syslog(Reading *reading)
{
    return read_log_line(reading, log_line_read_syslog);
}
