/* stale_read.h -- This module detects stale reads from replicas, so that the figures can mark them. */
#ifndef SCENE_STALE_READ_H
#define SCENE_STALE_READ_H

#include "viz/scene/exchanges.h"

/* Returns true if a replica answered `read` with an outdated value: its primary had acknowledged another value before
 * the request was sent. Only keys whose changes are traced count. `primary` is HOST_NONE if the node is no replica. */
bool stale_read_detect(const RunIndex *index, const TraceState *state, const Exchange *read,
                       HostId primary);

#endif
