/* lists.h -- each node with its list of the nodes that it knows, below the operator's commands. */
#ifndef GOSSIP_LISTS_H
#define GOSSIP_LISTS_H

#include "viz/figures/input/input.h"

/* The `state` of the OBJECT_SHAPE of an entry. Its host has the list, and its name is the listed node's. */
typedef enum EntryState { ENTRY_ABSENT, ENTRY_LISTED, ENTRY_NEW, ENTRY_FORGOTTEN } EntryState;

void lists_draw(Diagram *diagram, const FigureInput *input);
Cue lists_cue(const FigureInput *input, const TraceRecord *record);

#endif
