/* ring.h -- This module draws the main part of the gossip figure: the nodes on a circle, each with whether it knows a
 * fact (fact.h), from whom and since when. */
#ifndef GOSSIP_RING_H
#define GOSSIP_RING_H

#include "viz/figures/gossip/fact.h"

/* `heartbeat` is the HEARTBEAT record whose contents are shown in `card`, or NULL. A beam joins its arrow to the
 * card. */
void ring_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
               const TraceRecord *heartbeat, Rect card, Rect rect);

#endif
