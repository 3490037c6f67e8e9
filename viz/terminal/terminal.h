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
    bool shows_full;     /* node IDs and timestamps are shown in full, not abridged */
    bool shows_script;   /* the scenario's own prints, reports and expectations are shown too */
    bool conceals_roles; /* node labels hide roles and shards that the output does not state */
    uint64_t goal; /* the record of the lab's goal, whose Redis keys Tab completes; 0 if none */
} TerminalOptions;

TerminalModel *terminal_create(void);
void terminal_destroy(TerminalModel *terminal); /* NULL is allowed */
/* Brings the terminal to the moment of the model, forwards or backwards; cheap enough for every frame. The terminal
 * keeps the pointer `model`, so call this again after the model has changed. */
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
    bool is_running; /* a command is running, so there is no prompt */
    TerminalContext context;
    const char *prompt;       /* the current prompt; not a row until a line is entered */
    const char *short_prompt; /* the prompt on a phone: "7000> ", or "> " for a question */
    SimTime sleeps_until;     /* 0 unless `sleep` is running */
    const TerminalHops *hops; /* the requests of the last command line */
    uint32_t row_count;
    /* The row to explain while the user points at none, such as the last error; TERMINAL_NO_ROW if there is none. */
    uint32_t current_row;
    uint32_t revision; /* changes whenever the rows or another field of this struct change */
} TerminalStatus;

TerminalStatus terminal_status(const TerminalModel *terminal);
/* Returns how many rows at the start of the terminal's output are unchanged since the last call of this function. */
uint32_t terminal_take_unchanged(TerminalModel *terminal);

typedef enum TerminalRowKind {
    TERMINAL_ROW_OUTPUT,
    TERMINAL_ROW_INPUT,  /* a prompt and the line that was typed after it */
    TERMINAL_ROW_ACTION, /* the command line that is equivalent to a button that the user clicked */
    TERMINAL_ROW_SCRIPT,
    TERMINAL_ROW_FOLDED, /* the label that stands for collapsed lines; the caller draws a triangle before it */
    TERMINAL_ROW_UNFOLDED
} TerminalRowKind;

typedef struct TerminalRow { /* zero it before its first use; free `text` after its last use */
    TerminalRowKind kind;
    uint32_t id; /* identifies the row even when lines above it are collapsed or expanded */
    StyledText text;
    TerminalBadge badge; /* the node's name label that is drawn in the row's left margin */
    /* The preferred byte offset at which to wrap the row if it is too wide; 0 to wrap at any space. */
    uint32_t wrap_at;
    bool continues; /* the next row continues the same line */
    bool has_explanation;
} TerminalRow;

/* Gets row `index` of the terminal; 0 is the oldest. The caller must wrap a row that is too wide. */
void terminal_row(const TerminalModel *terminal, uint32_t index, TerminalRow *row);
/* Collapses or expands the lines whose label is row `index`. Returns false if the row is not such a label. */
bool terminal_toggle_fold(TerminalModel *terminal, uint32_t index);

typedef struct TerminalPosition {
    uint32_t row, byte; /* a row of output and an offset in its text; either can be past the end */
} TerminalPosition;

/* Appends the unabridged text between two positions, given in either order. It includes collapsed lines. */
void terminal_copy(const TerminalModel *terminal, TerminalPosition from, TerminalPosition to,
                   Text *out);

/* The sentence that explains a row. Zero this struct before its first use, and free `text` after its last use. */
typedef struct TerminalExplanation {
    StyledText text;
    HostId host; /* the node to highlight, or HOST_NONE */
} TerminalExplanation;

/* Gets the explanation of a row. Returns false if the row has none, or does not exist. */
bool terminal_explain(const TerminalModel *terminal, uint32_t index,
                      TerminalExplanation *explanation);

/* Returns the line entered `back` lines ago (1: the last) at the current kind of prompt; NULL if there are fewer. */
const char *terminal_history(const TerminalModel *terminal, uint32_t back);

#endif
