/* figure.h -- The evidence figure quotes replies and log lines, so that a lesson can show what an operator would see.
 * motion/figures.c calls these two functions. */
#ifndef EVIDENCE_FIGURE_H
#define EVIDENCE_FIGURE_H

#include "viz/figures/input/input.h"

void evidence_figure_draw(Diagram *diagram, const FigureInput *input);
Cue evidence_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
