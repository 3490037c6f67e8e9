/* branch.h -- These functions support branches: the simulator runs on as a trial, and sim_load then discards the
 * result. They also summarize the keys of a node, so that two branches can be compared. */
#ifndef WORLD_BRANCH_H
#define WORLD_BRANCH_H

#include "sim/store/provenance/tombstones.h"
#include "sim/world/sim.h"

/* Marks the run as a branch until an earlier snapshot is restored. On a branch the trace gets no keyframes, which could
 * displace older ones, and a client machine may have several workloads. */
void sim_mark_branch(Sim *sim);

/* A fingerprint of a key, without its name and value, for comparing what two branches hold. */
typedef struct KeyMark {
    uint64_t hash;     /* a hash that identifies the key (keyspace_key_id) */
    uint32_t expire_s; /* when the key expires, in Unix seconds; UINT32_MAX: never */
    uint16_t slot;
} KeyMark;
typedef ARRAY_OF(KeyMark) KeyMarks;

/* Appends a fingerprint of each key in the host's memory or, if the host is down, of each that it held at exit. */
void sim_mark_keys(const Sim *sim, HostId host, Mem *mem, KeyMarks *out);
/* The same for only the first `most` keys in the memory of a host. */
void sim_mark_first_keys(const Sim *sim, HostId host, uint32_t most, Mem *mem, KeyMarks *out);
/* Appends a fingerprint of each key that a stopped node would load. An AOF is assumed to have all keys held at exit. */
void sim_mark_saved_keys(const Sim *sim, HostId host, Mem *mem, KeyMarks *out);
/* Returns the number of keys in the slot whose values differ between the two nodes. */
uint32_t sim_count_differing_keys(const Sim *sim, HostId first, HostId second, uint16_t slot);
/* Returns the file from which the node would load its keys: "aof", "rdb", or NULL if there is none. */
const char *sim_data_file(const Sim *sim, HostId host);
bool sim_is_key_saved(const Sim *sim, HostId host, Slice name); /* saved on disk, in database 0 */
/* Returns the table of deleted, expired and evicted keys. After sim_mark_branch, it also lists the created keys. */
const Tombstones *sim_tombstones(const Sim *sim);

/* Returns the client machine on which a workload runs. */
HostId sim_workload_host(const Sim *sim, uint32_t workload);

#endif
