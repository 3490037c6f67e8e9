/* branch.h -- a branch of a run: the simulator runs on for a trial, and sim_load discards the result. */
#ifndef WORLD_BRANCH_H
#define WORLD_BRANCH_H

#include "sim/store/provenance/tombstones.h"
#include "sim/world/sim.h"

/* Until an earlier image is loaded, the trace gets no keyframes, which could displace older ones, and a
 * client machine may have several workloads. */
void sim_mark_branch(Sim *sim);

/* A key without its name and value, to compare what two branches hold. */
typedef struct KeyMark {
    uint64_t hash;     /* keyspace_key_id */
    uint32_t expire_s; /* Unix time; UINT32_MAX: never */
    uint16_t slot;
} KeyMark;
typedef ARRAY_OF(KeyMark) KeyMarks;

/* Appends the keys of a node's process, or those that its last process held when it ended. */
void sim_mark_keys(const Sim *sim, HostId host, Mem *mem, KeyMarks *out);
/* Appends the keys that a node without a process would load. Simplified: an append-only file has
 * the keys that the last process held. */
void sim_mark_saved_keys(const Sim *sim, HostId host, Mem *mem, KeyMarks *out);
/* How many keys of the slot have different values on two nodes. */
uint32_t sim_count_differing_keys(const Sim *sim, HostId first, HostId second, uint16_t slot);
/* The file that the node would load them from: "aof", "rdb" or NULL. */
const char *sim_data_file(const Sim *sim, HostId host);
bool sim_is_key_saved(const Sim *sim, HostId host, Slice name); /* in database 0 */
/* Their creations are listed from the start of the branch. */
const Tombstones *sim_tombstones(const Sim *sim);

/* The machine of a workload. */
HostId sim_workload_host(const Sim *sim, uint32_t workload);

#endif
