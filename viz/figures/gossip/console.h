/* console.h -- the operator's latest commands with their replies, as on a terminal. */
#ifndef GOSSIP_CONSOLE_H
#define GOSSIP_CONSOLE_H

#include "viz/figures/input/input.h"

/* The height for so many rows. A reply that does not fit beside its command takes another one. */
float console_height(uint32_t rows);

/* Draws nothing until the operator has sent a command to an actor of the figure. */
void console_draw(Diagram *diagram, const FigureInput *input, Rect rect);

#endif
