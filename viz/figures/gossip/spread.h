/* spread.h -- This form of the gossip figure plots the number of nodes that know a fact over time. Unlike the ring, it
 * works for any number of nodes. */
#ifndef GOSSIP_SPREAD_H
#define GOSSIP_SPREAD_H

#include "viz/figures/input/input.h"

void spread_draw(Diagram *diagram, const FigureInput *input);

#endif
