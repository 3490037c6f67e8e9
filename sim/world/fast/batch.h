/* batch.h -- This module lets a node of a large cluster process all waiting bus packets in one turn
 * (docs/reference/fidelity.md, "Large clusters").
 *
 * A real event loop reads all ready sockets, saves nodes.conf once, and then writes. With a save for each packet, the
 * nodes of a large cluster would fall behind in a mass failure, and broadcast FAIL messages that already wait in their
 * inboxes. Unlike the other files here, this one changes the run. So Sim.long_way does not turn it off, but the replay
 * of a trace of release 1.0 does. */
#ifndef WORLD_BATCH_H
#define WORLD_BATCH_H

#include "sim/world/world.h"

/* Runs one turn for `first`, which has just left the inbox, and for the bus packets behind it. Returns false if `first`
 * needs a turn of its own. */
bool batch_take(Sim *sim, const NetHappening *first);

#endif
