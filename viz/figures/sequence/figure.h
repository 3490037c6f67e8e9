/* figure.h -- the sequence figure (docs/internals/figures.md). */
#ifndef SEQUENCE_FIGURE_H
#define SEQUENCE_FIGURE_H

#include "viz/figures/input/input.h"

void sequence_figure_draw(Diagram *diagram, const FigureInput *input);
Cue sequence_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
