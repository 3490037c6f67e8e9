/* complete.h -- This module completes what the user types in the terminal: for the Tab key, for the suggestion buttons
 * on a phone, and for a click on a node. `line` is always the text before the cursor. */
#ifndef TERMINAL_COMPLETE_H
#define TERMINAL_COMPLETE_H

#include "viz/terminal/terminal.h"

#define TERMINAL_KEYS_MAX 12u

typedef struct TerminalChoice {
    char label[48];
    /* The text that replaces the word being typed. It ends in a space if another word may follow. */
    char text[256];
    TerminalBadge badge; /* the label of the node that this choice names, if any */
} TerminalChoice;

typedef struct TerminalChoices { /* must be zeroed before its first use */
    uint32_t from;               /* the byte offset in the line of the word being completed */
    ARRAY_OF(TerminalChoice) list;
    /* What Tab replaces the last word with; "" if there is nothing to add, so that the list is shown instead. */
    char common[256];
} TerminalChoices;

void terminal_choices_deinit(TerminalChoices *choices);
/* Finds all completions of the last word. The name of a node completes to its ID, address or port. */
void terminal_complete(const TerminalModel *terminal, Slice line, TerminalChoices *choices);
/* Finds at most TERMINAL_KEYS_MAX suggestions for a phone's buttons, the best first. Each may have several words. */
void terminal_suggest(const TerminalModel *terminal, Slice line, TerminalChoices *choices);
/* Appends what a click on a node inserts at the cursor: its address or port where the line needs one, otherwise its
 * ID, with the spaces that it needs. False if the host is not a server. */
bool terminal_node_word(const TerminalModel *terminal, Slice line, HostId host, Text *out);

#endif
