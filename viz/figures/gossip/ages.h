/* ages.h -- the gossip figure with show = "ages": how old the subject's news of each peer is, and
 * when it pings that peer (protocol.md §3.9, §3.12). */
#ifndef GOSSIP_AGES_H
#define GOSSIP_AGES_H

#include "viz/figures/input/input.h"

/* False without a subject, or below trace level 2, which records the times of PINGs and PONGs. */
bool ages_draw(Diagram *diagram, const FigureInput *input);

#endif
