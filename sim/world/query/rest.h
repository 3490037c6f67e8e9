/* rest.h -- These functions tell whether a cluster has changed, and whether it is about to. They change nothing.
 *
 * `hosts` is a bit set of one cluster's hosts, or NULL for all. */
#ifndef WORLD_REST_H
#define WORLD_REST_H

#include "sim/world/sim.h"

/* Returns a hash of the processes, their conditions, reasons, node tables and open slots. It leaves out times, epochs,
 * keys and attempts to reconnect, which keep changing in a cluster that is stuck. */
uint64_t sim_fingerprint(const Sim *sim, const uint64_t *hosts);

/* Returns whether nothing is under way that can change the cluster: no command of the script, message fault, election
 * or manual failover is pending, and no ping is late whose receiver is not suspected yet. */
bool sim_is_at_rest(const Sim *sim, const uint64_t *hosts);

#endif
