/* sentence.h -- writes the explanation of a line. For viz/terminal only.
 *
 * A sentence says only what its line says, as of the time of that line. */
#ifndef TERMINAL_SENTENCE_H
#define TERMINAL_SENTENCE_H

#include "viz/terminal/nodes.h"

#define TERMINAL_ID_ADVICE                                                                         \
    "A node ID has 40 characters. While you type, a click on a node inserts its ID."

typedef struct LineSentence {
    const TerminalModel *terminal;
    const TerminalBlock *block;
    Slice line;
    /* What a pattern can insert. */
    TerminalBadge speaker; /* @s: the node that has replied */
    TerminalBadge node;    /* @n: the node that the line is about, if not the speaker */
    TerminalBadge other;   /* @o */
    Slice value;           /* @v: any bytes */
    uint64_t count;        /* @c; @p is the "s" of its plural */
    StyledText *text;
} LineSentence;

/* Appends a pattern, in which words of the output stand in `backticks`. */
void terminal_say(const LineSentence *sentence, const char *pattern);

/* Each writes nothing for a line that it does not know. */
void terminal_explain_node(LineSentence *sentence);
void terminal_explain_field(LineSentence *sentence);
void terminal_explain_message(LineSentence *sentence);

#endif
