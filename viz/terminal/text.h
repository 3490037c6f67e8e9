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
    TERMINAL_OUTPUT, /* output, or a word of it in a sentence; monospaced */
    TERMINAL_PROMPT,
    TERMINAL_INPUT,
    TERMINAL_ERROR,
    TERMINAL_SUCCESS,
    TERMINAL_NOTE,   /* text that no real program prints, such as help; monospaced */
    TERMINAL_ESCAPE, /* stands for bytes that cannot be shown: \x1b */
    TERMINAL_PROSE,  /* a sentence, or the label of a fold, in the font of the interface */
    TERMINAL_BADGE   /* the name of a node, drawn as that node */
} TerminalStyle;

/* A node as the line describes it, which may differ from its present role. */
typedef struct TerminalBadge {
    HostId host;    /* HOST_NONE if there is no badge */
    uint16_t shard; /* SHARD_NONE if the node neither owns nor replicates slots */
    bool is_replica;
} TerminalBadge;

typedef struct TerminalSpan {
    TerminalStyle style;
    uint32_t first, size; /* bytes of StyledText.shown */
    /* Bytes of StyledText.full. If the two sizes differ, the span is copied as a whole or not at all. */
    uint32_t full_first, full_size;
    TerminalBadge badge; /* TERMINAL_BADGE only */
} TerminalSpan;

typedef struct StyledText {       /* a zeroed struct is an empty text */
    Text shown;                   /* with abridged IDs and times, and the names of badges */
    Text full;                    /* what is copied */
    ARRAY_OF(TerminalSpan) spans; /* cover both texts, in order */
} StyledText;

void terminal_text_clear(StyledText *text);
void terminal_text_deinit(StyledText *text);
/* Appends any bytes. Tabs become spaces; other invisible characters and invalid UTF-8 become TERMINAL_ESCAPE. */
void terminal_text_add(StyledText *text, TerminalStyle style, Slice bytes);
/* Appends a span that shows one printable text and is copied as another. */
TerminalSpan *terminal_text_substitute(StyledText *text, TerminalStyle style, Slice shown,
                                       Slice full);
/* The part of `full` that the bytes of `shown` from `from` up to `to` stand for. */
Slice terminal_text_selected(const StyledText *text, uint32_t from, uint32_t to);

/* Copies bytes as terminal_text_add shows them, cut between two characters if they do not fit. */
void terminal_printable(Slice bytes, char *out, uint32_t capacity);

#endif
