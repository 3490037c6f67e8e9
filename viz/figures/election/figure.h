/* figure.h -- The election figure follows one failure from PFAIL through FAIL and the votes to the end of the outage.
 * motion/figures.c calls these two functions. */
#ifndef ELECTION_FIGURE_H
#define ELECTION_FIGURE_H

#include "viz/figures/input/input.h"

void election_figure_draw(Diagram *diagram, const FigureInput *input);
Cue election_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
