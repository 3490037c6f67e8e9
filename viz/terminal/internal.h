/* internal.h -- This header defines the inside of a TerminalModel, for the files of viz/terminal only.
 *
 * Records are read into lines, and consecutive lines of one kind form a block. Rows are what is shown: the lines
 * outside closed folds, and the labels of the folds. */
#ifndef TERMINAL_INTERNAL_H
#define TERMINAL_INTERNAL_H

#include "viz/terminal/terminal.h"

#define PROMPT_SIZE     256u
#define RECENT_KEYS_MAX 4u

typedef enum BlockKind {
    BLOCK_PLAIN, /* ordinary output; all kinds up to BLOCK_INPUT (exclusive) are output of commands */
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
    BLOCK_INPUT, /* a typed command line; this and the later kinds are not the output of a command */
    BLOCK_ACTION,
    BLOCK_PRINTED,
    BLOCK_PASSED,
    BLOCK_FAILED
} BlockKind;

/* One or more consecutive lines of the terminal that have the same kind. */
typedef struct TerminalBlock {
    uint64_t seq; /* the record of the first line */
    BlockKind kind;
    uint32_t first_line, first_row;
    uint32_t slots;       /* for BLOCK_PLAN: the number of slots that the resharding plan moves */
    uint32_t prompt_size; /* for BLOCK_INPUT: the bytes of the prompt */
    HostId host;          /* the host whose reply or log this is, or HOST_NONE */
    HostId target;        /* the target of the MOVED or ASK that preceded these lines, if any */
    TerminalResult result;
    bool is_open; /* the collapsible lines of this block are expanded */
    bool is_from_tool;
} TerminalBlock;

/* A line without its line break. A line longer than TERMINAL_ROW_BYTES is stored as several parts. */
typedef struct TerminalLine {
    uint32_t first, size; /* the offset and size of the line's text in TerminalModel.bytes */
    uint32_t number;      /* the line number, which all parts of a split long line share */
} TerminalLine;

typedef struct RecentKey {
    char chars[40];
} RecentKey;

/* All state of the terminal that reading a record changes, except for its append-only text, lines and blocks. A
 * checkpoint saves a copy, so that the terminal can go back in time. */
typedef struct TerminalReader {
    uint64_t seq;          /* the last record that was read */
    uint64_t fingerprint;  /* a hash of the last record read, to detect a replaced trace */
    TerminalBlock section; /* the template (kind, host and so on) for the next lines of output */
    bool continues_block, continues_line;
    uint32_t first_block; /* the first block of lines after the last `clear` command */
    char prompt[PROMPT_SIZE], short_prompt[PROMPT_SIZE];
    TerminalContext context;
    SimTime sleeps_until;
    TerminalHops hops;
    RecentKey keys[RECENT_KEYS_MAX]; /* the Redis keys of recent commands, newest first */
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
    ARRAY_OF(HistoryEntry) history; /* the entered command lines, oldest first */
    uint64_t badges;                /* a hash of how all nodes are labelled, to detect changes */
    uint32_t host_count;            /* number of hosts at the last update */
    uint32_t row_count, current_row, unchanged_rows, revision;
};

/* --- terminal.c, read.c --- */

void terminal_remember(TerminalModel *terminal, Slice line);
/* Call this when the terminal's output has changed from line group `block` and displayed row `row` on. */
void terminal_rows_changed(TerminalModel *terminal, uint32_t block, uint32_t row);
void terminal_read(TerminalModel *terminal, const TraceRecord *record);

/* --- folds.c --- */

typedef struct LineRange {
    uint32_t first, end;
} LineRange;

typedef struct RowPlace {
    const TerminalBlock *block;
    LineRange lines; /* the lines of output behind this row: one, or a collapsible range */
    bool is_fold;
} RowPlace;

void terminal_number_rows(TerminalModel *terminal, uint32_t from_block);
RowPlace terminal_place(const TerminalModel *terminal, uint32_t row);
void terminal_fold_label(const TerminalModel *terminal, const RowPlace *place, Text *out);
Slice terminal_line(const TerminalModel *terminal, uint32_t line);
bool terminal_line_continues(const TerminalModel *terminal, uint32_t line);
/* Returns the whole text of a line that may be stored in several parts. The result is empty if `line` is not the first
 * part, or if the text exceeds 64 KiB. */
Slice terminal_whole_line(const TerminalModel *terminal, uint32_t line);

#endif
