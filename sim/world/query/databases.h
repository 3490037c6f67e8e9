/* databases.h -- how many databases a node has, for the operations of a scenario. valkey-cli reads this with
 * CONFIG GET. */
#ifndef WORLD_DATABASES_H
#define WORLD_DATABASES_H

#include "sim/world/sim.h"

uint32_t sim_database_count(const Sim *sim, HostId host); /* 1 while it is down */

#endif
