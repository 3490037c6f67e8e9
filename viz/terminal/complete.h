/* complete.h -- what can be typed next: the Tab key, the suggestion keys of a phone, and a click on a node. `line` is
 * always the text before the cursor. */
#ifndef TERMINAL_COMPLETE_H
#define TERMINAL_COMPLETE_H

#include "viz/terminal/terminal.h"

#define TERMINAL_KEYS_MAX 12u

typedef struct TerminalChoice {
    char label[48];
    char text
        [256]; /* replaces the line from TerminalChoices.from; ends in a space if more may follow */
    TerminalBadge badge; /* of the node whose ID, address or port it is */
} TerminalChoice;

typedef struct TerminalChoices { /* all zero before its first use */
    uint32_t from;               /* the byte at which the last word begins */
    ARRAY_OF(TerminalChoice) list;
    char common[256]; /* what Tab replaces that word with; "": nothing to add, so show the list */
} TerminalChoices;

void terminal_choices_deinit(TerminalChoices *choices);
/* All completions of the last word. The name of a node completes to its ID, address or port. */
void terminal_complete(const TerminalModel *terminal, Slice line, TerminalChoices *choices);
/* At most TERMINAL_KEYS_MAX of them, the most useful first. A key may stand for several words. */
void terminal_suggest(const TerminalModel *terminal, Slice line, TerminalChoices *choices);
/* Appends what a click on a node inserts at the cursor: its address or port where the line needs one, otherwise its
 * ID, with the spaces that it needs. False if the host is not a server. */
bool terminal_node_word(const TerminalModel *terminal, Slice line, HostId host, Text *out);

#endif
