/* console.h -- This module draws the operator's latest commands with their replies, as on a terminal, so that a gossip
 * figure can show which command caused a change. */
#ifndef GOSSIP_CONSOLE_H
#define GOSSIP_CONSOLE_H

#include "viz/figures/input/input.h"

/* Returns the height of a console with this many rows. A reply that does not fit beside its command needs its own
 * row. */
float console_height(uint32_t rows);

/* Draws nothing until the operator has sent a command to an actor of the figure. */
void console_draw(Diagram *diagram, const FigureInput *input, Rect rect);

#endif
