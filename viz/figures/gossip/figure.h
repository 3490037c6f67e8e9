/* figure.h -- The gossip figure shows what each node knows about the others, and how that knowledge spreads.
 * motion/figures.c calls these two functions, which choose among its forms. */
#ifndef GOSSIP_FIGURE_H
#define GOSSIP_FIGURE_H

#include "viz/figures/input/input.h"

void gossip_figure_draw(Diagram *diagram, const FigureInput *input);
Cue gossip_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
