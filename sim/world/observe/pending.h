/* pending.h -- the simulator lists the requests of workloads that have not ended (sim/trace/pending.h). */
#ifndef WORLD_PENDING_H
#define WORLD_PENDING_H

#include "sim/trace/pending.h"

PendingLister world_list_pending; /* its context is the Sim */

#endif
