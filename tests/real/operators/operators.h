/* operators.h -- what redis-cli --cluster sends and prints, and what the operators of a scenario do.
 *
 * A case is a text, a step a line:
 *
 *     # for people
 *     nodes 4                                       so many empty nodes start: n1, n2, ...
 *     wait 3                                        seconds
 *     ask n1 CLUSTER SETSLOT 5 MIGRATING @n2        one command; @n2 is the ID of n2, @@n2 its IP and port
 *     redis-cli --cluster check n1                  the real one ...
 *     lua c:check()                                 ... and the same in a scenario
 *       n1 INFO                                     the commands that it sends, in their order
 *       | [OK] All nodes agree ...                  and what it prints
 *
 * Where the order is that of a hash table (nodes, mostly), both sides are sorted.
 *
 *   cases.c   the text, and what is compared of it
 *   ours.c    a case played by virtual nodes: `make test` compares it with what was recorded
 *   real/     a case played by each version's own tool, on real servers and on virtual nodes: `make compare` */
#ifndef REAL_OPERATORS_OPERATORS_H
#define REAL_OPERATORS_OPERATORS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

#define CASE_NODES_MAX 9
#define CASE_FOLDER    "tests/real/operators/cases"

typedef struct CaseStep {
    char *line;   /* "redis-cli ...", "ask ...", "wait ..." */
    char *script; /* beside redis-cli; else NULL */
    Text seen;    /* the indented lines: commands, then what is printed */
} CaseStep;

typedef struct Case {
    char *heading; /* the lines before the first step */
    uint32_t nodes;
    ARRAY_OF(CaseStep) steps;
} Case;

/* False with a sentence on stderr. */
bool case_read(Case *story, const char *path);
void case_write(const Case *story, Text *out);
void case_deinit(Case *story);

/* What a side calls its nodes, to be put into the names that the case uses. */
typedef struct CaseNames {
    uint32_t nodes;
    char id[CASE_NODES_MAX][48], ip[CASE_NODES_MAX][24], port[CASE_NODES_MAX][8];
} CaseNames;

/* The lines of `commands` ("n1 CLUSTER NODES") and of `printed`, comparable. */
void case_see(const CaseNames *names, const Text *commands, const Text *printed, Text *seen);

/* Leaves each MIGRATE the number of its keys, and lists all keys at the end, sorted. After 7.0 a server returns
 * the keys of a slot in the order of a hash table, which decides the batches. */
void case_sort_keys(Text *text);

/* Plays the case on virtual nodes: `seen` of each step is new. False with a sentence on stderr. */
bool case_play(Case *story);

#endif
