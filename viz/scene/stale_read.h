/* stale_read.h -- This module detects stale reads from replicas, so that the figures can mark them. */
#ifndef SCENE_STALE_READ_H
#define SCENE_STALE_READ_H

#include "viz/scene/exchanges.h"

/* Returns true if a replica answered `read` with its old value of a key that the trace records, although its primary
 * had acknowledged another value before the request was sent. `primary` is HOST_NONE if the node is not a replica. */
bool stale_read_detect(const RunIndex *index, const TraceState *state, const Exchange *read,
                       HostId primary);

#endif
