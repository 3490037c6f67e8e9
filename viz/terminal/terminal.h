/* terminal.h -- A TerminalModel is the content of the terminal at one moment of a trace. It draws nothing, so the
 * window and the web page share it. It comes from the TERMINAL records (docs/reference/trace.md). Each record is read
 * once; a row is styled only when it is requested. */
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
    bool conceals_roles; /* badges show a node's role only if their line states it */
    uint64_t goal;       /* the record of the lab's goal, whose keys can be completed; 0 if none */
} TerminalOptions;

TerminalModel *terminal_create(void);
void terminal_destroy(TerminalModel *terminal); /* NULL is allowed */
/* Goes to the moment of the model, forwards or backwards; cheap enough for every frame. The other functions use
 * `model`, so call this again after it has changed. */
void terminal_update(TerminalModel *terminal, const Model *model, const RecordLists *records,
                     TerminalOptions options);
/* Call this when the run was replaced or truncated. The command history is kept. */
void terminal_reset(TerminalModel *terminal);

typedef enum TerminalContext {
    TERMINAL_IN_SHELL,
    TERMINAL_IN_CLI,     /* at the prompt of redis-cli */
    TERMINAL_IN_QUESTION /* redis-cli --cluster waits for an answer */
} TerminalContext;

typedef struct TerminalStatus {
    bool is_running; /* a command is running; both prompts are then "" */
    TerminalContext context;
    const char *prompt;       /* becomes a row only when its line is entered */
    const char *short_prompt; /* for a phone: "7000> ", and "> " for a question */
    SimTime sleeps_until;     /* 0 unless `sleep` is running */
    const TerminalHops *hops; /* the requests of the last command line */
    uint32_t row_count;
    /* The row to explain while the user points at none, such as the last error; TERMINAL_NO_ROW if there is none. */
    uint32_t current_row;
    uint32_t revision; /* changes with the rows and with this status */
} TerminalStatus;

TerminalStatus terminal_status(const TerminalModel *terminal);
/* Returns how many leading rows are unchanged since the previous call. */
uint32_t terminal_take_unchanged(TerminalModel *terminal);

typedef enum TerminalRowKind {
    TERMINAL_ROW_OUTPUT,
    TERMINAL_ROW_INPUT,  /* a prompt and its line */
    TERMINAL_ROW_ACTION, /* the command that a button stands for */
    TERMINAL_ROW_SCRIPT,
    TERMINAL_ROW_FOLDED, /* the label of a closed fold; the caller draws the triangle */
    TERMINAL_ROW_UNFOLDED
} TerminalRowKind;

typedef struct TerminalRow { /* zero it before its first use; release `text` after the last */
    TerminalRowKind kind;
    uint32_t id; /* stays the same when a fold above it opens or closes */
    StyledText text;
    TerminalBadge badge; /* in the margin */
    /* The byte of text.shown at which a row that is too wide should break; 0 for any space. */
    uint32_t wrap_at;
    bool continues; /* the next row continues the same line */
    bool has_explanation;
} TerminalRow;

/* Rows count from 0, oldest first, and are not wrapped. */
void terminal_row(const TerminalModel *terminal, uint32_t index, TerminalRow *row);
/* Opens or closes the fold whose label is row `index`. Returns false for any other row. */
bool terminal_toggle_fold(TerminalModel *terminal, uint32_t index);

typedef struct TerminalPosition {
    uint32_t row, byte; /* `byte` is in text.shown; both may lie beyond the end */
} TerminalPosition;

/* Appends the full text between two positions, in either order. A closed fold gives the lines that it hides. */
void terminal_copy(const TerminalModel *terminal, TerminalPosition from, TerminalPosition to,
                   Text *out);

/* Zero this struct before its first use, and release `text` after the last. */
typedef struct TerminalExplanation {
    StyledText text;
    HostId host; /* the node to highlight, or HOST_NONE */
} TerminalExplanation;

/* Gets the explanation of a row. Returns false if the row has none, or does not exist. */
bool terminal_explain(const TerminalModel *terminal, uint32_t index,
                      TerminalExplanation *explanation);

/* The line entered `back` lines ago (1: the last) in the present context; NULL if there are fewer. */
const char *terminal_history(const TerminalModel *terminal, uint32_t back);

#endif
