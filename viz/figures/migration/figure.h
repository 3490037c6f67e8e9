/* figure.h -- the migration figure (docs/internals/figures.md). */
#ifndef MIGRATION_FIGURE_H
#define MIGRATION_FIGURE_H

#include "viz/figures/input/input.h"

void migration_figure_draw(Diagram *diagram, const FigureInput *input);
Cue migration_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
