/* stored.h -- reads a node's data without a request, and so without an effect on the run (query.c). */
#ifndef WORLD_STORED_H
#define WORLD_STORED_H

#include "sim/world/sim.h"

/* False if the node has no process, or no string with this name in database 0. *value is valid until the next event. */
bool sim_stored_string(const Sim *sim, HostId host, Slice key, Slice *value);

#endif
