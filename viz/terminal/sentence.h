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
    TerminalBadge speaker; /* fills the placeholder @s of a pattern: the node that has replied */
    TerminalBadge node;    /* fills the placeholder @n: the node that the line is about */
    TerminalBadge other;   /* fills the placeholder @o: another node that the line names */
    Slice value;           /* fills the placeholder @v; may contain any bytes */
    uint64_t count;        /* fills the placeholder @c; @p is a plural "s" unless this is 1 */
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
