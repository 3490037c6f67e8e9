/* figure.h -- The migration figure shows one slot moving from a source to a target, with its keys and the requests for
 * them. motion/figures.c calls these two functions. */
#ifndef MIGRATION_FIGURE_H
#define MIGRATION_FIGURE_H

#include "viz/figures/input/input.h"

void migration_figure_draw(Diagram *diagram, const FigureInput *input);
Cue migration_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
