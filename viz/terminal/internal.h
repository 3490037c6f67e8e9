/* internal.h -- the inside of a TerminalModel, for the files of viz/terminal only.
 *
 *   terminal.c       follows the model through time; status and history
 *   event.c          the fields of a record
 *   read.c           records as lines, in blocks of one kind
 *   hops.c           the requests and replies of the last line
 *   reveal.c         what the output has shown of the cluster
 *   folds.c          which lines are rows
 *   rows.c           a row as spans (text.c), and copying
 *   nodes.c          the node that an ID, an address or a line of CLUSTER NODES stands for
 *   explain.c        the sentence for a redirect, an error or a moving slot
 *   explain_nodes.c  for a line of CLUSTER NODES
 *   explain_info.c   for a field of INFO or CLUSTER INFO
 *   explain_messages.c  for a line of a log or of --cluster
 *   sentence.c       such a sentence as spans
 *   grammar.c        what a line can continue with
 *   complete.c       that as choices */
#ifndef TERMINAL_INTERNAL_H
#define TERMINAL_INTERNAL_H

#include "viz/terminal/terminal.h"

#define PROMPT_SIZE     256u
#define RECENT_KEYS_MAX 4u

typedef enum BlockKind {
    BLOCK_PLAIN, /* the sections of the output */
    BLOCK_NODES,
    BLOCK_CLUSTER_INFO,
    BLOCK_INFO,
    BLOCK_LOG,
    BLOCK_ERROR,
    BLOCK_REDIRECT,
    BLOCK_NOTE,
    BLOCK_CHECK,
    BLOCK_PLAN,
    BLOCK_MOVES,
    BLOCK_INPUT, /* the others */
    BLOCK_ACTION,
    BLOCK_PRINTED,
    BLOCK_PASSED,
    BLOCK_FAILED
} BlockKind;

/* Consecutive lines of one kind; at least one. */
typedef struct TerminalBlock {
    uint64_t seq; /* the record of its first line */
    BlockKind kind;
    uint32_t first_line, first_row;
    uint32_t slots;       /* of a plan */
    uint32_t prompt_size; /* of an input */
    HostId host;          /* whose reply or log it is; HOST_NONE */
    HostId target;        /* of the last reply before it */
    TerminalResult result;
    bool is_open; /* its fold */
    bool is_from_tool;
} TerminalBlock;

/* A line without its line break, or TERMINAL_ROW_BYTES of a longer one. */
typedef struct TerminalLine {
    uint32_t first, size; /* in TerminalModel.bytes */
    uint32_t number;      /* the parts of a long line share it */
} TerminalLine;

typedef struct RecentKey {
    char chars[40];
} RecentKey;

/* All that reading changes, except for the lists, to which it only appends. */
typedef struct TerminalReader {
    uint64_t seq;          /* of the last record that was read */
    uint64_t fingerprint;  /* of that record */
    TerminalBlock section; /* for the next output */
    bool continues_block, continues_line;
    uint32_t first_block; /* after the last `clear` */
    char prompt[PROMPT_SIZE], short_prompt[PROMPT_SIZE];
    TerminalContext context;
    SimTime sleeps_until;
    TerminalHops hops;
    RecentKey keys[RECENT_KEYS_MAX]; /* newest first */
    uint32_t record_count;
} TerminalReader;

typedef struct TerminalCheckpoint {
    TerminalReader reader;
    uint32_t byte_count, line_count, block_count;
    TerminalLine last_line;
} TerminalCheckpoint;

typedef struct HistoryEntry {
    uint64_t seq;
    TerminalContext context;
    Text line;
} HistoryEntry;

struct TerminalModel {
    const Model *model;
    TerminalOptions options;
    TerminalReader reader;
    Text bytes;
    ARRAY_OF(TerminalLine) lines;
    ARRAY_OF(TerminalBlock) blocks;
    ARRAY_OF(TerminalCheckpoint) checkpoints;
    ARRAY_OF(HistoryEntry) history; /* oldest first */
    uint64_t badges;                /* a hash of those of all hosts */
    uint32_t host_count;            /* of the model at the last update */
    uint32_t row_count, current_row, unchanged_rows, revision;
};

/* --- terminal.c, read.c --- */

void terminal_remember(TerminalModel *terminal, Slice line);
/* Numbers the rows again from a block on, and notes that those from `row` on may have changed. */
void terminal_rows_changed(TerminalModel *terminal, uint32_t block, uint32_t row);
void terminal_read(TerminalModel *terminal, const TraceRecord *record);

/* --- folds.c --- */

typedef struct LineRange {
    uint32_t first, end;
} LineRange;

typedef struct RowPlace {
    const TerminalBlock *block;
    LineRange lines; /* one, or those of a fold */
    bool is_fold;
} RowPlace;

void terminal_number_rows(TerminalModel *terminal, uint32_t from_block);
RowPlace terminal_place(const TerminalModel *terminal, uint32_t row);
void terminal_fold_label(const TerminalModel *terminal, const RowPlace *place, Text *out);
Slice terminal_line(const TerminalModel *terminal, uint32_t line);
bool terminal_line_continues(const TerminalModel *terminal, uint32_t line);
/* With all its parts. Empty for a part other than the first, and for a line that is too long to explain. */
Slice terminal_whole_line(const TerminalModel *terminal, uint32_t line);

#endif
