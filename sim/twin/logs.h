/* logs.h -- This module determines which log lines come from the same server, because only a later line of that server
 * can show that a problem has ended.
 *
 * Pasted logs may be concatenated, rotated, out of order, or mixed in a journal. Their lines are divided into spans,
 * and a span is linked to the next span of its server if the input leaves no doubt. A problem stays open unless its own
 * span or a linked one ends it. */
#ifndef TWIN_LOGS_H
#define TWIN_LOGS_H

#include "sim/twin/read/log_line.h"
#include "sim/twin/problems.h"

/* A line that ends the problems of one kind. */
typedef struct LogEnd {
    TwinProblemKind kind;
    char id[NODE_ID_SIZE + 1]; /* as in TwinProblem */
    uint32_t line;
} LogEnd;

/* The lines of one process in one file, as long as their times do not go back. Names are kept as hashes. */
struct TwinLogSpan {
    uint32_t file, pid;
    uint64_t origin;                 /* the heading, container or host that the text names */
    uint64_t origin_stem, file_stem; /* these names without the suffix of a rotation */
    uint64_t folder;
    int64_t first_ms, last_ms;
    uint64_t node_id;      /* 0: not logged */
    uint16_t port;         /* 0: not logged */
    bool has_start;        /* the process started in this span */
    ARRAY_OF(LogEnd) ends; /* the first line that ends a problem, for each kind and node ID */
    /* logs_end_problems sets the following fields. */
    bool has_exited;
    const TwinLogSpan *next; /* the next span of the same server, or NULL */
};

/* Adds a line to its span, and returns the value for TwinProblem.span. `names` is TwinView.names of the line's view. */
uint32_t logs_add_line(Twin *twin, uint32_t file, Slice names, const LogLine *line);
/* Marks the matching problems of `span` as ended, and remembers the line for the problems of earlier spans. */
void logs_add_end(Twin *twin, uint32_t span, const LogEnd *end);
/* Marks the problems as ended that a later span of the same server ends. Call it after all texts are read. */
void logs_end_problems(Twin *twin);
void logs_deinit(Twin *twin);

#endif
