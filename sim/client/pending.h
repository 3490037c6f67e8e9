/* pending.h -- what a workload still waits for. */
#ifndef CLIENT_PENDING_H
#define CLIENT_PENDING_H

#include "sim/client/workload.h"
#include "sim/trace/pending.h"

/* Appends the requests of its operations that are sent in full: sent, paused or waiting for a map. */
void workload_list_pending(const Workload *workload, HostId client, PendingRequests *out);
/* How many of its operations, full or light, began WAITING_MIN or longer before `now`. The cost does not depend on
 * that number. Times must not decrease. */
uint32_t workload_count_waiting(Workload *workload, SimTime now);

#endif
