/* drill_traits.h -- This module computes DrillNode.traits, a hash of everything besides role and location that can make
 * the failure of one node differ from that of another. An unnecessary trait only costs runs, but a missing one can hide
 * a weak place. */
#ifndef CLI_DRILL_TRAITS_H
#define CLI_DRILL_TRAITS_H

#include "sim/analysis/drill/drill.h"
#include "sim/world/sim.h"

/* Sets DrillNode.traits, the hash by which a drill recognises similar nodes. `members` has a bit for each host of the
 * cluster; cluster->nodes must be in the order of these hosts. */
void drill_read_traits(Sim *sim, const TraceState *state, const uint64_t *members,
                       DrillCluster *cluster);

#endif
