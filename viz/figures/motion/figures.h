/* figures.h -- These functions dispatch on FigureInput.kind, so that screens and the animation can draw any figure
 * without knowing its folder. */
#ifndef MOTION_FIGURES_H
#define MOTION_FIGURES_H

#include "viz/figures/input/input.h"

/* Prepares the input, and replaces the diagram with the still of its figure. */
void figure_draw(Diagram *diagram, FigureInput *input, const TextMetrics *metrics, ThemeName theme);
/* Like figure_draw, but for an input that is already prepared, and with the palette that other panels use. */
void figure_draw_with(Diagram *diagram, const FigureInput *input, const TextMetrics *metrics,
                      const ShardPalette *palette);
Cue figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
