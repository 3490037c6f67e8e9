/* figures.h -- draws any of the figures, by its kind. */
#ifndef MOTION_FIGURES_H
#define MOTION_FIGURES_H

#include "viz/figures/input/input.h"

/* Prepares the input, and replaces the diagram with the still of its figure. */
void figure_draw(Diagram *diagram, FigureInput *input, const TextMetrics *metrics, ThemeName theme);
/* The same for a prepared input, with the hues of other panels. */
void figure_draw_with(Diagram *diagram, const FigureInput *input, const TextMetrics *metrics,
                      const ShardPalette *palette);
Cue figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
