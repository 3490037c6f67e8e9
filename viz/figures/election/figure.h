/* figure.h -- the election figure (docs/internals/figures.md). */
#ifndef ELECTION_FIGURE_H
#define ELECTION_FIGURE_H

#include "viz/figures/input/input.h"

void election_figure_draw(Diagram *diagram, const FigureInput *input);
Cue election_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
