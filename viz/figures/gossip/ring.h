/* ring.h -- This module draws the main part of the gossip figure: the nodes on a circle, each with whether it knows a
 * fact (fact.h), from whom and since when. */
#ifndef GOSSIP_RING_H
#define GOSSIP_RING_H

#include "viz/figures/gossip/fact.h"

/* Draws the nodes on a circle. `heartbeat` is the HEARTBEAT record whose contents are shown in the rectangle `card`, or
 * NULL; a shaded wedge joins its arrow to that rectangle. */
void ring_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
               const TraceRecord *heartbeat, Rect card, Rect rect);

#endif
