/* terminal.h -- the terminal at one moment of a trace, for the window and the page. It draws nothing, and reads only
 * the TERMINAL records (docs/reference/trace.md). Each record is read once; a row is styled when it is asked for. */
#ifndef TERMINAL_TERMINAL_H
#define TERMINAL_TERMINAL_H

#include "viz/model/model.h"
#include "viz/scene/record_lists.h"
#include "viz/terminal/hops.h"
#include "viz/terminal/text.h"

#define TERMINAL_ROW_BYTES 1024u /* a longer line continues in the next row */
#define TERMINAL_NO_ROW    UINT32_MAX

typedef struct TerminalModel TerminalModel;

typedef struct TerminalOptions {
    bool shows_full;     /* IDs and times are not abridged */
    bool shows_script;   /* print, report and expectations are rows too */
    bool conceals_roles; /* badges show only what their line says about a node */
    uint64_t goal; /* the record that began the goal of a lab, whose keys are completed; 0: none */
} TerminalOptions;

TerminalModel *terminal_create(void);
void terminal_destroy(TerminalModel *terminal); /* NULL is allowed */
/* Goes to the moment of the model, forwards or backwards; cheap enough for every frame. The other functions use
 * `model`, so call this again after it has changed. */
void terminal_update(TerminalModel *terminal, const Model *model, const RecordLists *records,
                     TerminalOptions options);
/* For a run that was replaced, or cut and grown again. The history stays. */
void terminal_reset(TerminalModel *terminal);

typedef enum TerminalContext {
    TERMINAL_IN_SHELL,
    TERMINAL_IN_CLI,     /* at the prompt of redis-cli */
    TERMINAL_IN_QUESTION /* of redis-cli --cluster */
} TerminalContext;

typedef struct TerminalStatus {
    bool is_running; /* a command; then both prompts are "" */
    TerminalContext context;
    const char *prompt;       /* not among the rows until its line is entered */
    const char *short_prompt; /* for a phone: "7000> ", and "> " for a question */
    SimTime sleeps_until;     /* 0: `sleep` is not running */
    const TerminalHops *hops; /* of the last line */
    uint32_t row_count;
    uint32_t
        current_row; /* to explain while no row is pointed at: the moving slot, the last error; TERMINAL_NO_ROW */
    uint32_t revision; /* changes with the rows and with this status */
} TerminalStatus;

TerminalStatus terminal_status(const TerminalModel *terminal);
/* How many of the first rows are as they were at the previous call. */
uint32_t terminal_take_unchanged(TerminalModel *terminal);

typedef enum TerminalRowKind {
    TERMINAL_ROW_OUTPUT,
    TERMINAL_ROW_INPUT,  /* a prompt and its line */
    TERMINAL_ROW_ACTION, /* the command that a button stands for */
    TERMINAL_ROW_SCRIPT,
    TERMINAL_ROW_FOLDED, /* the label of hidden rows, without a triangle */
    TERMINAL_ROW_UNFOLDED
} TerminalRowKind;

typedef struct TerminalRow { /* all zero before its first use; release `text` after the last */
    TerminalRowKind kind;
    uint32_t id; /* stays the same when a fold above it opens or closes */
    StyledText text;
    TerminalBadge badge; /* in the margin */
    uint32_t
        wrap_at; /* the byte of text.shown at which a row that is too wide breaks best; 0: any space */
    bool continues; /* the next row is more of the same line */
    bool has_explanation;
} TerminalRow;

/* Rows count from 0, oldest first, and are not wrapped. */
void terminal_row(const TerminalModel *terminal, uint32_t index, TerminalRow *row);
/* Opens or closes a fold; false for any other row. */
bool terminal_toggle_fold(TerminalModel *terminal, uint32_t index);

typedef struct TerminalPosition {
    uint32_t row, byte; /* of text.shown; either may lie beyond the end */
} TerminalPosition;

/* Appends the full text between two positions, in either order. A closed fold gives the lines that it hides. */
void terminal_copy(const TerminalModel *terminal, TerminalPosition from, TerminalPosition to,
                   Text *out);

/* All zero before its first use; release `text` after the last. */
typedef struct TerminalExplanation {
    StyledText text;
    HostId host; /* the node to highlight; HOST_NONE */
} TerminalExplanation;

/* False if the row has no explanation, or does not exist. */
bool terminal_explain(const TerminalModel *terminal, uint32_t index,
                      TerminalExplanation *explanation);

/* The line entered `back` lines ago (1: the last) in the present context; NULL if there are fewer. */
const char *terminal_history(const TerminalModel *terminal, uint32_t back);

#endif
