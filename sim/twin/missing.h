/* missing.h -- finds node lists that were copied only in part, by cluster_known_nodes of CLUSTER INFO. */
#ifndef TWIN_MISSING_H
#define TWIN_MISSING_H

#include "sim/twin/twin.h"

/* After twin_views_resolve. False and *err if lines of CLUSTER NODES are missing, because their absence would look like
 * a fault of the cluster. The other formats can omit nodes, so there the difference is only noted in the account. */
bool missing_check(Twin *twin, Error *err);

#endif
