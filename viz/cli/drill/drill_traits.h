/* drill_traits.h -- what, besides its role and its place, can make the failure of a node differ from that of another:
 * DrillNode.traits. A trait too many costs time; one too few hides a weak place. */
#ifndef CLI_DRILL_TRAITS_H
#define CLI_DRILL_TRAITS_H

#include "sim/analysis/drill/drill.h"
#include "sim/world/sim.h"

/* `members` has a bit for each host of the cluster, whose nodes are in the order of their hosts. */
void drill_read_traits(Sim *sim, const TraceState *state, const uint64_t *members,
                       DrillCluster *cluster);

#endif
