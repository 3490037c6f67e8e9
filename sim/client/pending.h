/* pending.h -- These functions list and count the operations of a workload that have not ended, so that the world can
 * record in the trace what clients are still waiting for. */
#ifndef CLIENT_PENDING_H
#define CLIENT_PENDING_H

#include "sim/client/workload.h"
#include "sim/trace/pending.h"

/* Appends the workload's unfinished requests, including those that wait for a retry or a slot map. Omits one-off
 * commands, and the operations that are not simulated in full (WorkloadConfig.weight). */
void workload_list_pending(const Workload *workload, HostId client, PendingRequests *out);
/* Returns how many unfinished operations, whether simulated in full or not, began at least WAITING_MIN before `now`.
 * The cost does not depend on that number. `now` must not decrease between calls. */
uint32_t workload_count_waiting(Workload *workload, SimTime now);

#endif
