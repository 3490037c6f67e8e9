/* reading.h -- This header declares the state of twin_read, and one reader for each kind of text. read.c offers each
 * line to the readers in turn.
 *
 * A reader looks at line `at`, whose words are in `words`. If the line is not of its kind, it returns false and changes
 * nothing. Otherwise it reads all lines that belong together, cites each in the report on the input (account.h), and
 * leaves `at` on the last one. So the report covers every line that is not blank. */
#ifndef TWIN_READING_H
#define TWIN_READING_H

#include "sim/twin/account.h"
#include "sim/twin/read/lines.h"
#include "sim/twin/merge.h"
#include "sim/twin/read/paste.h"
#include "sim/twin/problems.h"
#include "sim/twin/view.h"

/* The Redis command whose reply the following lines of the pasted text are. */
typedef enum Asked {
    ASKED_UNKNOWN, /* the pasted text does not show which command was sent */
    ASKED_NODES,
    ASKED_SHARDS,
    ASKED_SLOTS,
    ASKED_CLUSTER_INFO,
    ASKED_INFO,
    ASKED_CONFIG,
    ASKED_DBSIZE,
    ASKED_MIGRATIONS,  /* CLUSTER MIGRATION STATUS or CLUSTER GETSLOTMIGRATIONS */
    ASKED_HIDDEN_KEYS, /* the EVAL_RO of the loop that a diagnosis prints (list_collection.c) */
    ASKED_OTHER,
} Asked;

/* How a program has broken long lines: between words, or wherever the row was full. */
typedef enum Break { BREAK_WORDS, BREAK_ANYWHERE } Break;

typedef struct Reading {
    Twin *twin;
    Paste paste;
    uint32_t file;
    uint32_t at;
    Words words, more;
    Error *err;
    bool has_failed;
    bool is_understood; /* at least one line of the text was recognised as being about a cluster */
    bool is_one_line;
    bool is_conf; /* most lines of the text are directives, as in a redis.conf */
    Break breaks;
    /* the line at which an unquoted reply to CONFIG GET would continue; 0: none */
    uint32_t after_pair;
    uint32_t after_secret; /* the line onto which a password may have been wrapped; 0: none */
    bool awaits_reply;     /* the previous line sends CLUSTER NODES, so its reply should follow */
    bool is_filtered;      /* the last shell command filters a node list, as grep does */
    TwinProblem no_reply;  /* the problem to report if the last CLUSTER NODES gets no reply */
    /* the sum of the slots in the lines of `redis-cli --cluster info` so far */
    uint32_t counted_slots;

    /* The index in twin->views for the current section: the part of the pasted text that comes from one node. */
    uint32_t view;
    Asked asked;
    TwinNodes nodes;
    uint64_t id_hashes[BITSET_WORDS(TWIN_ID_HASHES)]; /* twin_id_hash of each of these */
    ARRAY_OF(TwinPlace) list_places;
    uint64_t epoch;
    const TwinPod *pod; /* the pod whose status is being read, or NULL */
} Reading;

/* --- sections.c --- */

static inline TwinView *reading_view(const Reading *reading)
{
    return &reading->twin->views.items[reading->view];
}

void reading_section_begin(Reading *reading);
void reading_section_end(Reading *reading);
/* Ends the current section (the pasted lines from one node), and begins one whose node is not yet known. */
void reading_section_next(Reading *reading);
/* Ends the current section (the pasted lines from one node), and begins another from the same node. */
void reading_section_continue(Reading *reading);
/* Adds a node, read from lines `first` to `last`, to the current node list. A repeated node begins a new list. */
TwinRow *reading_add_node(Reading *reading, TwinList list, const TwinNode *node, Slice address,
                          uint32_t first, uint32_t last);

/* --- read_prompts.c, read_errors.c --- */

/* Attributes the current line to the pod, host or file in its prefix. A new name begins another node's output. */
void reading_follow_origin(Reading *reading);
bool reading_prompt(Reading *reading);
/* Adds a problem if the last CLUSTER NODES in the text got no reply. It is called at a prompt and at the end. */
void reading_end_reply(Reading *reading);
bool reading_heading(Reading *reading);
bool reading_error(Reading *reading);

/* --- read_problems.c, read_log.c --- */

/* How to classify a pasted line that contains none of the known error phrases (problems.def). */
typedef enum LineSeverity {
    SEVERITY_NOTICE,  /* the line is never reported as a problem */
    SEVERITY_UNKNOWN, /* the line is a problem if it has a word such as "failed" */
    SEVERITY_ERROR    /* the line is always reported as a problem */
} LineSeverity;

/* Returns a problem that is located at the current line, with the address of the node that was queried. */
TwinProblem reading_problem(const Reading *reading, TwinProblemKind kind);
void reading_add_problem(Reading *reading, TwinProblemKind kind);
/* Adds the problem that the line reports, and marks as over those that it resolves. Returns true if it adds one. `span`
 * identifies the process whose log has the line, and is 0 if the line is not from a log. */
bool reading_find_problem(Reading *reading, Slice line, LineSeverity severity, uint32_t span);
bool reading_is_warning(Slice message);
bool reading_log(Reading *reading);
bool reading_syslog(Reading *reading);

/* --- read.c --- */

/* Returns the range in the input file of the pasted lines `first` to `last`, including the blank lines after them. */
TwinPlace reading_place(const Reading *reading, uint32_t first, uint32_t last);
void reading_cite(Reading *reading, TwinNoteKind kind, uint32_t first, uint32_t last,
                  const char *topic);
/* Rejects the whole input because of this line. Always returns true, which a reader passes on as "line handled". */
bool reading_refuse(Reading *reading, uint32_t line, const char *why);

/* --- read_nodes.c, read_check.c, read_topology.c, read_config.c, read_info.c, read_pods.c, read_migrations.c --- */

Break reading_find_break(Reading *reading);
bool reading_node_line(Reading *reading);
bool reading_damaged_line(Reading *reading);
bool reading_check(Reading *reading);
bool reading_topology(Reading *reading);
bool reading_is_conf(Reading *reading);
bool reading_config(Reading *reading);
bool reading_unknown_directive(Reading *reading);
bool reading_info(Reading *reading);
bool reading_dbsize(Reading *reading);
bool reading_pod(Reading *reading);
bool reading_migrations(Reading *reading);

#endif
