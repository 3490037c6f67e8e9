/* versions.h -- This module chooses the profile (the simulated server version) of each node, from the version in INFO
 * or else from the directives of the input.
 *
 * A version gets the nearest profile among those that refuse the same upgrades. Redis 7.4 writes RDB files that Valkey
 * cannot read, so it gets redis-8.6 and not redis-7.0, whose files Valkey reads (protocol.md §13.7). */
#ifndef TWIN_VERSIONS_H
#define TWIN_VERSIONS_H

#include "sim/twin/twin.h"

/* Chooses the simulated server version (profile) of each node. twin_finish calls it after twin_views_resolve. */
void versions_settle(Twin *twin);

#endif
