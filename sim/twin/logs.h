/* logs.h -- which lines of server logs are from one server, so that only a later line of that server ends a fault.
 *
 * Logs come joined, rotated, in any order, and mixed in a journal. Their lines are divided into spans, and a span is
 * linked to the next one of its server if the input leaves no doubt. A fault that no linked span ends stays open. */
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
    ARRAY_OF(LogEnd) ends; /* the first of each kind and ID */
    /* After logs_end_problems: */
    bool has_exited;
    const TwinLogSpan *next; /* of the same server; NULL */
};

/* Adds a line to its span, and returns TwinProblem.span for it. `names` is that of its view. */
uint32_t logs_add_line(Twin *twin, uint32_t file, Slice names, const LogLine *line);
/* Ends the problems that `span` has reported so far, and keeps the line for those of earlier spans. */
void logs_add_end(Twin *twin, uint32_t span, const LogEnd *end);
/* When all texts are read: ends the problems whose end is in a later span. */
void logs_end_problems(Twin *twin);
void logs_deinit(Twin *twin);

#endif
