/* broken.h -- random broken clusters, and what a diagnosis must say about them.
 *
 *   broken.c    builds a cluster, and keeps the book of its faults
 *   faults.c    the faults
 *   expected.c  the causes that follow from the book
 *   requests.c  whether the cluster serves requests
 *
 * None of them uses the rules of the diagnosis. */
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
    uint32_t side; /* of the partitions; 0: with the rest */
    bool has_closed_bus, announces_wrongly, has_no_failover, has_wrong_masterauth;
    bool has_full_disk, has_full_memory;
    bool has_announced_wrongly; /* ever: that address can stay in its nodes.conf */
    uint32_t min_replicas;
    SimTime started_at;  /* 0: never restarted */
    SimTime meets_until; /* a handshake with nobody */
    /* What its process said of itself when it was last seen: */
    bool is_primary;
    HostId primary;
    uint64_t epoch;
    uint32_t shards; /* whose keys it claims, a bit each */
} BrokenNode;

typedef struct BrokenShard {
    char tag[8];
    uint16_t slot;         /* of the tag */
    HostId source, target; /* that slot is open; else HOST_NONE */
    HostId released_by;    /* that slot is uncovered; else HOST_NONE */
    uint32_t missing_keys; /* when the slot last had an owner that ran, or since on every node */
} BrokenShard;

typedef struct Broken {
    Script *script;
    Sim *sim;
    Rng rng;
    Text scenario; /* that repeats it */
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

/* One to three faults, and a random time after them. The number decides everything. */
void broken_open(Broken *broken, uint64_t number);
void broken_close(Broken *broken);
void broken_do(Broken *broken, const char *lua, ...) __attribute__((format(printf, 2, 3)));
void broken_wait(Broken *broken, SimSpan span);
void broken_run_until(Broken *broken, SimTime time); /* not a part of the scenario */
bool broken_runs(const Broken *broken, HostId node);
HostId broken_owner(const Broken *broken, uint32_t shard); /* the newest claim, also of the dead */

/* --- faults.c --- */

typedef struct Fault {
    const char *name;
    /* False, without any effect, if the cluster has no nodes for it. */
    bool (*inject)(Broken *broken);
    uint32_t replicas; /* that each primary needs at least */
    bool needs_password;
    bool is_brief; /* it shows for less than a node timeout */
} Fault;

const Fault *fault_at(uint64_t index); /* the list repeats */

/* --- expected.c --- */

/* Appends a line for each cause that is missing or invented. */
void expected_compare(const Broken *broken, const Diagnosis *diagnosis, Text *mismatches);

/* --- requests.c --- */

/* Runs on to `end`, and sends writes and reads for all shards from the side of the client. Returns the
 * time since which all have succeeded, or SIM_TIME_NEVER. The run must be restored afterwards. */
SimTime requests_served_since(Broken *broken, SimTime end, bool obeys_partitions);
/* How many of the keys that the shard began with the owner of their slot lacks. */
uint32_t requests_missing_keys(const Broken *broken, uint32_t shard);
/* The first keys of all shards, a bit each, that some node lists in reply to KEYS. Nodes that are down
 * are started in isolation, so that they show what their disks hold. The run ends as it was. */
uint32_t requests_held_keys(Broken *broken);
/* Those that a client gets, after requests_served_since. */
uint32_t requests_readable_keys(Broken *broken);

#endif
