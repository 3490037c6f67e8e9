/* pending.h -- This function lists the unfinished requests of all workloads (sim/trace/pending.h). Only the simulator
 * can list them, because a request is recorded when it ends. */
#ifndef WORLD_PENDING_H
#define WORLD_PENDING_H

#include "sim/trace/pending.h"

PendingLister world_list_pending; /* lists a run's unfinished requests; `context` is the Sim */

#endif
