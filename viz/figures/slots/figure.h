/* figure.h -- The slots figure shows how keys map to slots, and slots to nodes. It has two
 * main forms: the lookup from a key to its owner (lookup.h), and lanes for ranges that move (lanes.h). */
#ifndef SLOTS_FIGURE_H
#define SLOTS_FIGURE_H

#include "viz/figures/input/input.h"

void slots_figure_draw(Diagram *diagram, const FigureInput *input);
Cue slots_figure_cue(const FigureInput *input, const TraceRecord *record);

#endif
