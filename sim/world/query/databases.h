/* databases.h -- This function returns the number of databases of a node, which the operations of a scenario need.
 * valkey-cli reads it with CONFIG GET. */
#ifndef WORLD_DATABASES_H
#define WORLD_DATABASES_H

#include "sim/world/sim.h"

uint32_t sim_database_count(const Sim *sim, HostId host); /* 1 while the node is down */

#endif
