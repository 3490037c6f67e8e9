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

/* A log line which shows that earlier problems of one kind are over, such as "Cluster state changed: ok". */
typedef struct LogEnd {
    TwinProblemKind kind;
    char id[NODE_ID_SIZE + 1]; /* for PROBLEM_NODE_FAILED: the ID of the node; otherwise "" */
    uint32_t line;
} LogEnd;

/* The log lines of one process in one file, for as long as their timestamps do not go backwards. */
struct TwinLogSpan {
    uint32_t file, pid;
    uint64_t origin; /* hash of the heading, container or host name pasted with the log */
    /* hashes of the log's container or host name, and of its file name, without a rotation suffix such as ".1" */
    uint64_t origin_stem, file_stem;
    uint64_t folder;
    int64_t first_ms, last_ms;
    uint64_t node_id; /* hash of the node ID that the server logged; 0: none */
    uint16_t port;    /* the port that the server logged at its start; 0: none */
    bool has_start;   /* these log lines include the start of the process */
    /* the log lines that show a problem to be over: the first for each kind of problem and node ID */
    ARRAY_OF(LogEnd) ends;
    /* These log lines show that the process exited. It is set only after all input has been read. */
    bool has_exited;
    const TwinLogSpan *next; /* where the log of the same server continues, or NULL */
};

/* Adds a log line to the TwinLogSpan of its process, and returns 1 + the index of that span, or LOG_SPAN_UNKNOWN.
 * `names` is the heading, prefix or command line that came with the line. */
uint32_t logs_add_line(Twin *twin, uint32_t file, Slice names, const LogLine *line);
/* Ends the problems that log line `end` resolves in one process's log (`span`). Earlier logs are checked later. */
void logs_add_end(Twin *twin, uint32_t span, const LogEnd *end);
/* Marks the logged problems as ended that a later log of the same server shows to be over. Call it after all input. */
void logs_end_problems(Twin *twin);
void logs_deinit(Twin *twin);

#endif
