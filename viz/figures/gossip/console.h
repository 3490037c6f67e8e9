/* console.h -- the operator's latest commands with their replies, as on a terminal. */
#ifndef GOSSIP_CONSOLE_H
#define GOSSIP_CONSOLE_H

#include "viz/figures/input/input.h"

#define CONSOLE_HEIGHT 100.0f

/* Draws nothing until the operator has sent a command to an actor of the figure. */
void console_draw(Diagram *diagram, const FigureInput *input, Rect rect);

#endif
