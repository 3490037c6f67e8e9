/* heartbeat.h -- This module draws the contents of one heartbeat (PING or PONG) as a card beside the ring of nodes:
 * what it says about its sender, and its gossip about other nodes. */
#ifndef GOSSIP_HEARTBEAT_H
#define GOSSIP_HEARTBEAT_H

#include "viz/figures/gossip/fact.h"

#define HEARTBEAT_HEIGHT_COMPACT 294.0f /* in portrait, height of a heartbeat's drawn contents */

/* Draws a HEARTBEAT record as a card. If `record` is NULL, the card is empty. */
void heartbeat_draw(Diagram *diagram, const FigureInput *input, const Fact *fact,
                    const TraceRecord *record, Rect card);

#endif
