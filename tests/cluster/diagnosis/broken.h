/* broken.h -- A Broken is a random cluster with injected faults, and a record of these faults. Tests derive from it
 * what a diagnosis must say, and send requests to see whether the cluster serves them. None of this uses the rules of
 * the diagnosis, so it checks them independently. */
#ifndef DIAGNOSIS_BROKEN_H
#define DIAGNOSIS_BROKEN_H

#include "lua/host/script.h"
#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/rng.h"

#define BROKEN_NODES_MAX  15
#define BROKEN_SHARDS_MAX 5
#define BROKEN_KEYS       4 /* of each shard, all in one slot: {TAG}0, {TAG}1, ... */
#define BROKEN_PING_S     2 /* repl-ping-replica-period */

typedef struct BrokenNode {
    /* The injected faults that are in force: */
    bool is_killed, is_frozen;
    uint32_t side; /* its side of the network partitions; 0: not cut off */
    bool has_closed_bus, announces_wrongly, has_no_failover, has_wrong_masterauth;
    bool has_full_disk, has_full_memory;
    bool has_announced_wrongly; /* at any time; the wrong address can stay in its nodes.conf */
    uint32_t min_replicas;
    SimTime started_at;  /* 0: never restarted */
    SimTime meets_until; /* when its handshake with an unused address times out */
    /* What its process said of itself when it was last seen: */
    bool is_primary;
    HostId primary;
    uint64_t epoch;
    uint32_t shards; /* a bit for each shard whose slots it claims */
} BrokenNode;

typedef struct BrokenShard {
    char tag[8];
    uint16_t slot;         /* of the tag */
    HostId source, target; /* of the slot's unfinished migration; HOST_NONE if there is none */
    HostId released_by;    /* the last owner of the slot if it is unassigned; else HOST_NONE */
    uint32_t missing_keys; /* keys that the last running owner lacked, or that no node has now */
} BrokenShard;

typedef struct Broken {
    Script *script;
    Sim *sim;
    Rng rng;
    Text scenario; /* the Lua scenario that reproduces this state */
    const char *profile;
    uint32_t primaries, replicas;
    HostId node_count;
    SimSpan timeout;
    bool has_password, has_client, has_moved;
    uint32_t sides, client_side;
    BrokenNode nodes[BROKEN_NODES_MAX];
    BrokenShard shards[BROKEN_SHARDS_MAX];
} Broken;

/* --- broken.c --- */

/* Builds a cluster, injects one to three faults, and runs for a random time. `number` determines every choice. */
void broken_open(Broken *broken, uint64_t number);
void broken_close(Broken *broken);
void broken_do(Broken *broken, const char *lua, ...) __attribute__((format(printf, 2, 3)));
void broken_wait(Broken *broken, SimSpan span);
void broken_run_until(Broken *broken, SimTime time); /* adds no wait to the scenario */
bool broken_runs(const Broken *broken, HostId node);
HostId broken_owner(const Broken *broken, uint32_t shard); /* the newest claimant, even if dead */

/* --- faults.c --- */

typedef struct Fault {
    const char *name;
    /* Injects the fault. Returns false, without any effect, if the cluster has no suitable node. */
    bool (*inject)(Broken *broken);
    uint32_t replicas; /* the least number of replicas per primary that the fault needs */
    bool needs_password;
    bool is_brief; /* its symptoms last for less than a node timeout */
} Fault;

const Fault *fault_at(uint64_t index); /* the index is taken modulo the number of faults */

/* --- expected.c --- */

/* Appends a line for each cause that the diagnosis omits or names wrongly. */
void expected_compare(const Broken *broken, const Diagnosis *diagnosis, Text *mismatches);

/* --- requests.c --- */

/* Runs on to `end`, and sends writes and reads for all shards from the side of the client. Returns the
 * time since which all have succeeded, or SIM_TIME_NEVER. The run must be restored afterwards. */
SimTime requests_served_since(Broken *broken, SimTime end, bool obeys_partitions);
/* Returns how many of the shard's initial keys the owner of their slot lacks. */
uint32_t requests_missing_keys(const Broken *broken, uint32_t shard);
/* Returns a bit for each initial key of the shards that some node lists in reply to KEYS. Nodes that are down are
 * started in isolation, so that they show what their disks hold. The simulator is restored afterwards. */
uint32_t requests_held_keys(Broken *broken);
/* Returns a bit for each initial key of the shards that a client can read. Call requests_served_since first. */
uint32_t requests_readable_keys(Broken *broken);

#endif
