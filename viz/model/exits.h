/* exits.h -- This module finds the role that a process had when it exited, or at another past moment. The role
 * comes from the trace, because the other nodes may have forgotten the node. */
#ifndef MODEL_EXITS_H
#define MODEL_EXITS_H

#include "viz/model/model.h"

/* Returns true if the process of a host is dead, and was a replica when it exited. */
bool model_exited_as_replica(const Model *model, HostId host);
/* Writes the node that each host last replicated up to record `seq`, or NODE_NONE if it was a primary. */
void model_primaries_at(const Model *model, uint64_t seq, NodeId primaries[HOSTS_MAX]);

#endif
