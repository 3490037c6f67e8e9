/* heartbeat.h -- one heartbeat, opened: what it says about its sender and about other nodes. */
#ifndef GOSSIP_HEARTBEAT_H
#define GOSSIP_HEARTBEAT_H

#include "viz/figures/gossip/fact.h"

#define HEARTBEAT_HEIGHT_COMPACT 294.0f /* of the card in portrait */

/* Draws the HEARTBEAT record as a card; NULL: an empty card. */
void heartbeat_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
                    const TraceRecord *record, Rect card);

#endif
