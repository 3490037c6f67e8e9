/* missing.h -- This check detects a node list that was copied only in part, by comparing its length with
 * cluster_known_nodes of CLUSTER INFO. */
#ifndef TWIN_MISSING_H
#define TWIN_MISSING_H

#include "sim/twin/twin.h"

/* Returns false and sets *err if lines of CLUSTER NODES are missing, which would look like a fault of the cluster.
 * Other formats can omit nodes, so there the difference is only reported. Call it after twin_views_resolve. */
[[nodiscard]] bool missing_check(Twin *twin, Error *err);

#endif
