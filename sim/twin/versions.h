/* versions.h -- This module chooses the profile (the simulated server version) of each node, from the version in INFO
 * or else from the directives and formats of the input. */
#ifndef TWIN_VERSIONS_H
#define TWIN_VERSIONS_H

#include "sim/twin/twin.h"

/* Chooses the simulated server version (profile) of each node. twin_finish calls it after twin_views_resolve. */
void versions_settle(Twin *twin);
/* Returns whether a replica can load the RDB file of its primary. */
bool versions_can_follow(Release replica, Release primary);

#endif
