/* problems.h -- This module stores the errors that a pasted text reports in addition to its node lists: in replies,
 * messages of tools and clients, log lines, and fields of INFO. A twin ignores them; a diagnosis must explain each one.
 *
 * A problem keeps only an address, a node ID or a pod of its line, because any line can contain a password. */
#ifndef TWIN_PROBLEMS_H
#define TWIN_PROBLEMS_H

#include "sim/twin/account.h"

typedef enum TwinProblemKind {
#define PROBLEM(NAME, reports, ends, meaning) PROBLEM_##NAME,
#include "sim/twin/problems.def"
#undef PROBLEM
    PROBLEM_KIND_COUNT
} TwinProblemKind;

/* The address of a server as text: "10.0.0.1:6379", "::1:6379" or "cache-0:6379"; "" if it is unknown. */
typedef struct TwinEndpoint {
    char chars[TWIN_NAME_SIZE + 8];
} TwinEndpoint;

#define LOG_SPAN_UNKNOWN UINT32_MAX /* stands for a log line that cannot be assigned to a process */

/* An error that the input reports. Repeated reports are one problem, whose `place` is the line of the last report. */
struct TwinProblem {
    TwinProblemKind kind;
    TwinPlace place; /* the reporting line; has a view only if INFO fields show the problem */
    TwinEndpoint address;
    char id[NODE_ID_SIZE + 1]; /* the failed node, for PROBLEM_NODE_FAILED and PROBLEM_FLAGGED */
    TwinPod pod; /* the pod whose status is the problem; otherwise its name is empty */
    /* the log that reports the problem: 1 + its index in Twin.log_spans, LOG_SPAN_UNKNOWN, or 0 if not from a log */
    uint32_t span;
    bool is_probe; /* for PROBLEM_NO_CONNECTION: redis-cli failed to connect, not an application */
    bool is_unanswered; /* for PROBLEM_NO_CONNECTION: there was no reply, and no error either */
    /* the input line that shows the problem to be over; line 0: none */
    uint32_t end_file, end_line;
};

void twin_add_problem(Twin *twin, const TwinProblem *problem);
bool twin_has_problem(const Twin *twin, TwinProblemKind kind); /* ignores resolved problems */
const char *twin_problem_meaning(TwinProblemKind kind);

/* Whether the error says why a reshard, an upgrade or a start has failed, and so is not one of a client's request. */
static inline bool twin_problem_ends_operation(TwinProblemKind kind)
{
    return kind >= PROBLEM_MIGRATE_TIMEOUT && kind <= PROBLEM_LOAD_FAILED;
}

/* Normalises an address from a node list or prompt to "host:port". Returns "" if it is invalid or has no host. */
TwinEndpoint twin_endpoint(Slice address);
/* Adds the problems that the INFO and CLUSTER INFO fields of twin->views[index] show. */
void twin_find_info_problems(Twin *twin, uint32_t index);

#endif
