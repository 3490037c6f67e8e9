/* ring.h -- the nodes on a circle, each with whether it knows a fact, from whom and since when. */
#ifndef GOSSIP_RING_H
#define GOSSIP_RING_H

#include "viz/figures/gossip/fact.h"

/* `heartbeat` is the opened HEARTBEAT record or NULL; a beam joins its arrow to `card`. */
void ring_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
               const TraceRecord *heartbeat, Rect card, Rect rect);

#endif
