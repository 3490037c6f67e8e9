/* operators.h -- This module checks that the cluster operations of a scenario send and print what redis-cli --cluster
 * does. `make test` compares them with recorded cases; `make compare` runs each version's own tool on real servers and
 * on virtual nodes.
 *
 * A case is a text file with one step per line:
 *
 *     # a comment
 *     nodes 4                                       this many empty nodes start: n1, n2, ...
 *     wait 3                                        seconds
 *     ask n1 CLUSTER SETSLOT 5 MIGRATING @n2        one command; @n2 is the ID of n2, @@n2 its IP and port
 *     redis-cli --cluster check n1                  a call of the real tool ...
 *     lua c:check()                                 ... and the same in a scenario
 *       n1 INFO                                     the commands that it sends, in their order
 *       | [OK] All nodes agree ...                  and what it prints
 *
 * Where the order is that of a hash table (nodes, mostly), both sides are sorted. */
#ifndef REAL_OPERATORS_OPERATORS_H
#define REAL_OPERATORS_OPERATORS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

#define CASE_NODES_MAX 9
#define CASE_FOLDER    "tests/real/operators/cases"

typedef struct CaseStep {
    char *line;   /* "redis-cli ...", "ask ...", "wait ..." */
    char *script; /* the Lua equivalent of a redis-cli line; else NULL */
    Text seen;    /* the indented lines: commands, then what is printed */
} CaseStep;

typedef struct Case {
    char *heading; /* the lines before the first step */
    uint32_t nodes;
    ARRAY_OF(CaseStep) steps;
} Case;

/* Reads a case file. On failure, prints an error and returns false. */
bool case_read(Case *story, const char *path);
void case_write(const Case *story, Text *out);
void case_deinit(Case *story);

/* The actual IDs and addresses of the nodes, which are replaced by n1, n2, ... before output is compared. */
typedef struct CaseNames {
    uint32_t nodes;
    char id[CASE_NODES_MAX][48], ip[CASE_NODES_MAX][24], port[CASE_NODES_MAX][8];
} CaseNames;

/* Writes the commands sent ("n1 CLUSTER NODES") and the printed output to `seen`, normalized for comparison. */
void case_see(const CaseNames *names, const Text *commands, const Text *printed, Text *seen);

/* Replaces the keys of each MIGRATE by their number, and lists all keys at the end, sorted. After 7.0 a server returns
 * the keys of a slot in the order of a hash table, which decides the batches. */
void case_sort_keys(Text *text);

/* Plays the case on virtual nodes, and replaces `seen` of each step. On failure, prints an error and returns false. */
bool case_play(Case *story);

#endif
