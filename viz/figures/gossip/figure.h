/* figure.h -- the gossip figure (docs/internals/figures.md). */
#ifndef GOSSIP_FIGURE_H
#define GOSSIP_FIGURE_H

#include "viz/figures/input/input.h"

void gossip_figure_draw(Diagram *diagram, const FigureInput *input);
Cue gossip_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
