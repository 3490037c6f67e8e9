/* reading.h -- This header declares the state of twin_read, and one reader for each kind of text. read.c offers each
 * line to the readers in turn.
 *
 * A reader looks at line `at`, whose words are in `words`. If the line is not of its kind, it returns false and changes
 * nothing. Otherwise it reads all lines that belong together, cites each in the account, and leaves `at` on the last
 * one. So every line that is not blank appears in the account. */
#ifndef TWIN_READING_H
#define TWIN_READING_H

#include "sim/twin/account.h"
#include "sim/twin/read/lines.h"
#include "sim/twin/merge.h"
#include "sim/twin/read/paste.h"
#include "sim/twin/problems.h"
#include "sim/twin/view.h"

/* The command that the following lines answer. */
typedef enum Asked {
    ASKED_UNKNOWN, /* the text shows no command */
    ASKED_NODES,
    ASKED_SHARDS,
    ASKED_SLOTS,
    ASKED_CLUSTER_INFO,
    ASKED_INFO,
    ASKED_CONFIG,
    ASKED_DBSIZE,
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
    bool is_understood; /* some line describes a cluster */
    bool is_one_line;
    bool is_conf; /* most lines are directives */
    Break breaks;
    uint32_t after_pair;    /* the line that follows the last raw pair of CONFIG GET; 0: none */
    uint32_t after_secret;  /* a line that may continue a secret directive's value; 0: none */
    bool awaits_reply;      /* the previous line asks for CLUSTER NODES */
    bool is_filtered;       /* the last command line prints only a part of a node list */
    TwinProblem no_reply;   /* the problem to add if no reply follows */
    uint32_t counted_slots; /* in the summary lines of `--cluster info` so far */

    /* The current section, which becomes one view. */
    uint32_t view;
    Asked asked;
    TwinNodes nodes;
    ARRAY_OF(TwinPlace) list_places;
    uint64_t epoch;
} Reading;

/* --- sections.c --- */

static inline TwinView *reading_view(const Reading *reading)
{
    return &reading->twin->views.items[reading->view];
}

void reading_section_begin(Reading *reading);
void reading_section_end(Reading *reading);
/* Ends the section and begins one about an unknown node. */
void reading_section_next(Reading *reading);
/* Ends the section and begins another about the same node. */
void reading_section_continue(Reading *reading);
/* Adds an entry of a node list, which stands in lines `first` to `last`. A repeated node begins a new section. */
TwinRow *reading_add_node(Reading *reading, TwinList list, const TwinNode *node, Slice address,
                          uint32_t first, uint32_t last);

/* --- read_prompts.c, read_errors.c --- */

/* Switches to the section of the pod, host or file that the prefix of the current line names. */
void reading_follow_origin(Reading *reading);
bool reading_prompt(Reading *reading);
/* At a prompt or the end of the text: notes a CLUSTER NODES that got no reply. */
void reading_end_reply(Reading *reading);
bool reading_heading(Reading *reading);
bool reading_error(Reading *reading);

/* --- read_problems.c, read_log.c --- */

/* How to classify a line that has no phrase of problems.def. */
typedef enum LineSeverity {
    SEVERITY_NOTICE,  /* never a problem */
    SEVERITY_UNKNOWN, /* a problem if it has a word such as "failed" */
    SEVERITY_ERROR    /* always a problem */
} LineSeverity;

/* Returns a problem that is located at the current line, with the address of the node that was queried. */
TwinProblem reading_problem(const Reading *reading, TwinProblemKind kind);
void reading_add_problem(Reading *reading, TwinProblemKind kind);
/* Adds or ends the problem that the current line reports; true if it adds one. `span` is as in TwinProblem. */
bool reading_find_problem(Reading *reading, Slice line, LineSeverity severity, uint32_t span);
bool reading_is_warning(Slice message); /* whether it begins with "WARNING" or "Warning" */
bool reading_log(Reading *reading);
bool reading_syslog(Reading *reading);

/* --- read.c --- */

/* The place of lines `first` to `last` of the paste, and of the blank lines after them. */
TwinPlace reading_place(const Reading *reading, uint32_t first, uint32_t last);
void reading_cite(Reading *reading, TwinNoteKind kind, uint32_t first, uint32_t last,
                  const char *topic);
/* Rejects the whole input because of this line. Always returns true, which a reader passes on as "line handled". */
bool reading_refuse(Reading *reading, uint32_t line, const char *why);

/* --- read_nodes.c, read_check.c, read_topology.c, read_config.c, read_info.c --- */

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

#endif
