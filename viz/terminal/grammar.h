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
    OPERAND_ID, /* this and all later operands name a node */
    OPERAND_PRIMARY_ID,
    OPERAND_WEIGHT, /* "ID=", for --cluster-weight */
    OPERAND_ADDRESS,
    OPERAND_ADDRESSES, /* of the nodes of a new cluster */
    OPERAND_IP,
    OPERAND_PORT,
    OPERAND_IP_AND_PORT, /* two words */
    OPERAND_LOG,
    OPERAND_CONF
} Operand;

/* What can come next: a kind of operand, and two lists of fixed words. The lists are comma-separated, and may be
 * NULL. */
typedef struct NextWords {
    Operand operand;
    const char *usual; /* suggested before a letter is typed; an entry may have several words */
    const char *others;
    Slice command; /* for OPERAND_SUBCOMMAND: the parent command */
} NextWords;

/* `line` has the complete words before the one that is being typed. */
NextWords terminal_next_words(const TerminalModel *terminal, Slice line);

#endif
