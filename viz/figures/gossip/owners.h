/* owners.h -- This form of the gossip figure shows which node each node believes to own one slot, and with which epoch
 * (protocol.md §6.10). The option show = "owners" selects it. */
#ifndef GOSSIP_OWNERS_H
#define GOSSIP_OWNERS_H

#include "viz/figures/input/input.h"

void owners_draw(Diagram *diagram, const FigureInput *input);
Cue owners_cue(const FigureInput *input, const TraceRecord *record);

#endif
