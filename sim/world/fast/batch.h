/* batch.h -- a turn that takes all the bus packets that wait (docs/reference/fidelity.md, "Large clusters").
 *
 * A real event loop reads all ready sockets, saves nodes.conf once, and then writes. With a save for each packet, the
 * nodes of a large cluster would fall behind in a mass failure, and broadcast FAIL messages that already wait in their
 * inboxes. This changes the run, so it is also part of the long way, and no part of the replay of a trace of 1.0. */
#ifndef WORLD_BATCH_H
#define WORLD_BATCH_H

#include "sim/world/world.h"

/* The turn of `first`, which has just left the inbox, and of the packets behind it. False: it needs its own turn. */
bool batch_take(Sim *sim, const NetHappening *first);

#endif
