/* figure.h -- the sequence figure (docs/internals/figures.md). */
#ifndef SEQUENCE_FIGURE_H
#define SEQUENCE_FIGURE_H

#include "viz/figures/input/input.h"
#include "viz/ui/hit.h"

void sequence_figure_draw(Diagram *diagram, const FigureInput *input);
Cue sequence_figure_cue(const FigureInput *input, const TraceRecord *record);

/* The form for the dashboard: all messages between the actors, as far as they fit around the model's
 * moment. */
typedef struct SequenceTraffic {
    Records records; /* the candidates (viz/scene/traffic.h) */
    uint64_t chosen; /* the MSG_SENT to highlight; 0: none */
    HitList *hits;   /* gets the messages between nodes, with their MSG_SENT as the argument */
} SequenceTraffic;
#define SEQUENCE_HIT_MESSAGE 1u
void sequence_figure_draw_traffic(Diagram *diagram, const FigureInput *input,
                                  const SequenceTraffic *traffic);

#endif
