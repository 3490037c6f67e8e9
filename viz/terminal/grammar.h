/* grammar.h -- what a line can continue with (docs/reference/terminal.md). It only proposes; the interpreter decides
 * what is valid. For viz/terminal only. */
#ifndef TERMINAL_GRAMMAR_H
#define TERMINAL_GRAMMAR_H

#include "viz/terminal/internal.h"

typedef enum Operand {
    OPERAND_NONE,
    OPERAND_COMMAND,
    OPERAND_SUBCOMMAND,
    OPERAND_KEY,
    OPERAND_ID, /* this and the following name a node */
    OPERAND_PRIMARY_ID,
    OPERAND_WEIGHT, /* ID= */
    OPERAND_ADDRESS,
    OPERAND_ADDRESSES, /* of the nodes of a new cluster */
    OPERAND_IP,
    OPERAND_PORT,
    OPERAND_IP_AND_PORT, /* two words */
    OPERAND_LOG,
    OPERAND_CONF
} Operand;

/* Both lists are separated by commas, and may be NULL. */
typedef struct NextWords {
    Operand operand;
    const char *usual; /* suggested before a letter is typed; an entry may have several words */
    const char *others;
    Slice command; /* of OPERAND_SUBCOMMAND */
} NextWords;

/* `line` has the complete words before the one that is being typed. */
NextWords terminal_next_words(const TerminalModel *terminal, Slice line);

#endif
