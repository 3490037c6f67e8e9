/* net_prefetch.h -- loads what a later event of the network will need into the cache (sim/world/prefetch.h). */
#ifndef NET_NET_PREFETCH_H
#define NET_NET_PREFETCH_H

#include "sim/net/net.h"

/* The step before net_foresee. Returns the receiver of an arrival, otherwise HOST_NONE. */
HostId net_prefetch_segment(const Net *net, const Event *event);
/* The step after it. */
void net_prefetch_traffic(const Net *net, const Event *event);

#endif
