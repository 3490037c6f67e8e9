/* problems.h -- This module stores the errors that a pasted text reports in addition to its node lists: in replies,
 * messages of tools and clients, log lines, and fields of INFO. A twin ignores them; a diagnosis must explain each one.
 *
 * A problem keeps only an address and a node ID of its line, because any line can contain a password. */
#ifndef TWIN_PROBLEMS_H
#define TWIN_PROBLEMS_H

#include "sim/twin/account.h"

typedef enum TwinProblemKind {
#define PROBLEM(NAME, reports, ends, meaning) PROBLEM_##NAME,
#include "sim/twin/problems.def"
#undef PROBLEM
    PROBLEM_KIND_COUNT
} TwinProblemKind;

/* "10.0.0.1:6379", "::1:6379" or "cache-0:6379"; "": unknown. */
typedef struct TwinEndpoint {
    char chars[TWIN_NAME_SIZE + 8];
} TwinEndpoint;

#define LOG_SPAN_UNKNOWN UINT32_MAX /* of a log line without a time, or of an unknown process */

/* A reported error. Repeated reports are one problem, whose `place` is that of the last report. */
struct TwinProblem {
    TwinProblemKind kind;
    TwinPlace place; /* it has a view only if the fields of that view show the problem */
    TwinEndpoint address;
    char id[NODE_ID_SIZE + 1]; /* of PROBLEM_NODE_FAILED and PROBLEM_FLAGGED */
    uint32_t span; /* its index in Twin.log_spans plus one; 0: not from a log; LOG_SPAN_UNKNOWN */
    bool is_probe; /* of PROBLEM_NO_CONNECTION: from redis-cli, not from an application */
    bool is_unanswered; /* of PROBLEM_NO_CONNECTION: there was no reply, and no error either */
    uint32_t end_file, end_line; /* the line that reports its end; end_line is 0 if there is none */
};

void twin_add_problem(Twin *twin, const TwinProblem *problem);
bool twin_has_problem(const Twin *twin, TwinProblemKind kind); /* ignores ended ones */
const char *twin_problem_meaning(TwinProblemKind kind);
/* Normalises an address from a node list or a prompt to "host:port". The result is empty if it is invalid or has no
 * host. */
TwinEndpoint twin_endpoint(Slice address);
/* problems_info.c: adds the problems that the fields of a view show. */
void twin_find_info_problems(Twin *twin, uint32_t index);

#endif
