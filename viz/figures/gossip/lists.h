/* lists.h -- This form of the gossip figure shows each node with its table of known nodes, its *list*, below the
 * operator's commands. The option show = "lists" selects it. */
#ifndef GOSSIP_LISTS_H
#define GOSSIP_LISTS_H

#include "viz/figures/input/input.h"

/* The state of an entry in a node's table of known nodes. It is also stored in the entry's OBJECT_SHAPE, whose host
 * owns the table, and whose name is that of the listed node. */
typedef enum EntryState { ENTRY_ABSENT, ENTRY_LISTED, ENTRY_NEW, ENTRY_FORGOTTEN } EntryState;

void lists_draw(Diagram *diagram, const FigureInput *input);
Cue lists_cue(const FigureInput *input, const TraceRecord *record);

#endif
