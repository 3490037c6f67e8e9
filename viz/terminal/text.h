/* text.h -- A StyledText is a row of the terminal, or a sentence about one, as styled spans. It has a shown and a full
 * form, so that an abridged ID is still copied in full. The text is valid UTF-8 without control characters, and none of
 * it is markup. */
#ifndef TERMINAL_TEXT_H
#define TERMINAL_TEXT_H

#include "sim/base/array.h"
#include "sim/base/ids.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

typedef enum TerminalStyle {
    TERMINAL_OUTPUT, /* a program's output, also where a sentence quotes it; monospaced */
    TERMINAL_PROMPT,
    TERMINAL_INPUT,
    TERMINAL_ERROR,
    TERMINAL_SUCCESS,
    TERMINAL_NOTE,   /* text that no real program prints, such as help; monospaced */
    TERMINAL_ESCAPE, /* an escape such as \x1b, for a byte that cannot be shown */
    TERMINAL_PROSE,  /* an explanation, or the label of collapsed lines; in the interface's font */
    TERMINAL_BADGE   /* a node's name, drawn like the node's symbol in a figure */
} TerminalStyle;

/* A label with a node's name. It has the role and shard that a line of output states, which may be out of date. */
typedef struct TerminalBadge {
    HostId host;    /* HOST_NONE if there is no badge */
    uint16_t shard; /* SHARD_NONE if the node neither owns nor replicates slots */
    bool is_replica;
} TerminalBadge;

typedef struct TerminalSpan {
    TerminalStyle style;
    uint32_t first, size; /* the span's offset and size in the displayed text, StyledText.shown */
    /* This piece's offset and size in the unabridged text for the clipboard. An abridged piece is copied only whole. */
    uint32_t full_first, full_size;
    TerminalBadge badge; /* TERMINAL_BADGE only */
} TerminalSpan;

typedef struct StyledText { /* a zeroed struct is an empty text */
    Text shown; /* the displayed text, with abridged IDs and times, and with node names added */
    Text full;  /* the unabridged text, for the clipboard */
    ARRAY_OF(TerminalSpan) spans; /* the styled pieces of the text, in order, without gaps */
} StyledText;

void terminal_text_clear(StyledText *text);
void terminal_text_deinit(StyledText *text);
/* Appends any bytes. Tabs become spaces; other invisible characters and invalid UTF-8 become TERMINAL_ESCAPE. */
void terminal_text_add(StyledText *text, TerminalStyle style, Slice bytes);
/* Appends a span that shows one printable text and is copied as another. */
TerminalSpan *terminal_text_substitute(StyledText *text, TerminalStyle style, Slice shown,
                                       Slice full);
/* Returns the unabridged text that corresponds to bytes `from` up to `to` of the displayed text. */
Slice terminal_text_selected(const StyledText *text, uint32_t from, uint32_t to);

/* Copies bytes to `out` with unprintable ones escaped. If they do not fit, they are cut between two characters. */
void terminal_printable(Slice bytes, char *out, uint32_t capacity);

#endif
