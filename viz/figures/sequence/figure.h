/* figure.h -- The sequence figure shows messages and values over time, with a lane for each client and node.
 * Lessons draw it through motion/figures.c, and the Messages tab has its own form. */
#ifndef SEQUENCE_FIGURE_H
#define SEQUENCE_FIGURE_H

#include "viz/figures/input/input.h"
#include "viz/ui/hit.h"

void sequence_figure_draw(Diagram *diagram, const FigureInput *input);
Cue sequence_figure_cue(const FigureInput *input, const TraceRecord *record);

/* The input of the sequence figure in the Messages tab, which shows as many messages as fit around the model's
 * moment. */
typedef struct SequenceTraffic {
    Records records; /* the records to choose from (viz/scene/traffic.h) */
    uint64_t chosen; /* the MSG_SENT to highlight; 0: none */
    /* Receives a click target for each message between nodes; its argument is the MSG_SENT. */
    HitList *hits;
} SequenceTraffic;
#define SEQUENCE_HIT_MESSAGE 1u
void sequence_figure_draw_traffic(Diagram *diagram, const FigureInput *input,
                                  const SequenceTraffic *traffic);

#endif
