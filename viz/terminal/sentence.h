/* sentence.h -- A LineSentence builds the explanation of one line of output from a pattern. It is private to
 * viz/terminal.
 *
 * An explanation states only what its line says, as of the time of that line. */
#ifndef TERMINAL_SENTENCE_H
#define TERMINAL_SENTENCE_H

#include "viz/terminal/nodes.h"

#define TERMINAL_ID_ADVICE                                                                         \
    "A node ID has 40 characters. While you type, a click on a node inserts its ID."

typedef struct LineSentence {
    const TerminalModel *terminal;
    const TerminalBlock *block;
    Slice line;
    /* The values of a pattern's placeholders. */
    TerminalBadge speaker; /* @s: the node that has replied */
    TerminalBadge node;    /* @n: the node that the line is about, if not the speaker */
    TerminalBadge other;   /* @o: another node */
    Slice value;           /* @v: any bytes */
    uint64_t count;        /* @c; @p is "s" unless the count is 1 */
    StyledText *text;
} LineSentence;

/* Appends a pattern with its placeholders filled in. Text in `backticks` is styled as terminal output. */
void terminal_say(const LineSentence *sentence, const char *pattern);

/* These explain a line of CLUSTER NODES, a field of INFO, and a log or tool message. They write nothing for an unknown
 * line. */
void terminal_explain_node(LineSentence *sentence);
void terminal_explain_field(LineSentence *sentence);
void terminal_explain_message(LineSentence *sentence);

#endif
