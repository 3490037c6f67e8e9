/* stored.h -- This function (in query.c) reads a node's data directly. Unlike a GET, it has no effect on the run. */
#ifndef WORLD_STORED_H
#define WORLD_STORED_H

#include "sim/world/sim.h"

/* Returns false if the node has no process, or no such string in database 0. *value is valid until the next event. */
bool sim_stored_string(const Sim *sim, HostId host, Slice key, Slice *value);

#endif
