/* grammar.h -- This module lists the words that can come next in a command line, for completion
 * (docs/reference/terminal.md). It only proposes; the interpreter decides what is valid. It is private to
 * viz/terminal. */
#ifndef TERMINAL_GRAMMAR_H
#define TERMINAL_GRAMMAR_H

#include "viz/terminal/internal.h"

typedef enum Operand {
    OPERAND_NONE,
    OPERAND_COMMAND,
    OPERAND_SUBCOMMAND,
    OPERAND_KEY,
    OPERAND_ID, /* a node ID; this and all later kinds of argument identify a node */
    OPERAND_PRIMARY_ID,
    OPERAND_WEIGHT, /* a node ID followed by "=", for --cluster-weight */
    OPERAND_ADDRESS,
    OPERAND_ADDRESSES, /* the addresses of all nodes of a new cluster */
    OPERAND_IP,
    OPERAND_PORT,
    OPERAND_IP_AND_PORT, /* an IP address and a port as two words */
    OPERAND_LOG,
    OPERAND_CONF
} Operand;

/* What can come next in a command line: a kind of argument, and keywords in two comma-separated lists (or NULL). */
typedef struct NextWords {
    Operand operand;
    const char *usual; /* keywords (or phrases) suggested even before a letter is typed */
    const char *others;
    Slice command; /* for OPERAND_SUBCOMMAND: the parent command */
} NextWords;

/* Returns what can come next in a command line. `line` has the complete words before the one that is being typed. */
NextWords terminal_next_words(const TerminalModel *terminal, Slice line);

#endif
