/* prefetch.h -- This module loads the memory that the next turns will use into the CPU cache while the present turn
 * runs.
 *
 * The tables of a large cluster do not fit into a cache, and each turn is at another node, so a turn would wait for
 * some 60 cache lines one after the other. Nothing here changes a value: a simulation without these calls is the same,
 * only slower. With 700 nodes a message costs 2.5 instead of 3.3 us. */
#ifndef WORLD_PREFETCH_H
#define WORLD_PREFETCH_H

#include "sim/engine/queue.h"
#include "sim/world/sim.h"

#define PREFETCH_HOSTS_MIN 128 /* with fewer hosts, all node tables fit into the CPU cache */

/* Loads into the CPU cache the memory for the events that follow `event`, which is about to run. */
void prefetch_next(Sim *sim, const Event *event);

#endif
