/* figures.h -- These functions dispatch on FigureInput.kind, so that screens and the animation can draw any figure
 * without knowing its folder. */
#ifndef MOTION_FIGURES_H
#define MOTION_FIGURES_H

#include "viz/figures/input/input.h"

/* Calls figure_input_prepare, and replaces the diagram with a still picture of the input's figure. */
void figure_draw(Diagram *diagram, FigureInput *input, const TextMetrics *metrics, ThemeName theme);
/* Replaces the diagram with the figure of an input that is already prepared, in the palette that other panels use. */
void figure_draw_with(Diagram *diagram, const FigureInput *input, const TextMetrics *metrics,
                      const ShardPalette *palette);
Cue figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
