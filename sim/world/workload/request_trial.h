/* request_trial.h -- A RequestTrial sends one GET or SET through a client library on a branch (branch.h), and records
 * its path. The workloads are stopped and no script runs, but timers, gossip and atomic migrations continue. */
#ifndef WORLD_REQUEST_TRIAL_H
#define WORLD_REQUEST_TRIAL_H

#include "sim/base/bitset.h"
#include "sim/client/attempt.h"
#include "sim/trace/moment.h"
#include "sim/world/sim.h"

#define REQUEST_VALUE "new" /* what a SET writes */

constexpr SimSpan REQUEST_SPAN_MAX = 10 * SIM_SEC;
constexpr uint32_t REQUEST_KEY_SIZE = 256;
constexpr uint32_t REQUEST_HOPS_MAX = 3;
constexpr uint32_t KEY_NAMES_MAX = 48;
constexpr uint32_t KEY_NAME_SIZE = 64;

typedef struct RequestPlan {
    HostId client; /* the host of a workload; HOST_NONE adds a client */
    HostId mapped; /* the owner of the slot in the map of an added client, or HOST_NONE */
    bool is_write;
    char key[REQUEST_KEY_SIZE];
} RequestPlan;

/* The attempts that had the same result at the same node. */
typedef struct RequestHop {
    HostId node;        /* HOST_NONE if no host has the address */
    HostId redirect_to; /* the node that a MOVED or ASK names, or HOST_NONE */
    AttemptState state;
    bool is_asking;
    uint32_t count;
    SimSpan took;   /* of the last of them */
    char reply[96]; /* as resp_plain_text writes it */
} RequestHop;

typedef struct RequestPath {
    RequestPlan plan;
    uint16_t slot;
    /* The owner of the slot in the client's map, at the start and when the last attempt is sent. */
    HostId mapped_before, mapped_after;
    /* In the order of their first attempts, except that the last attempt ends the list, which may omit earlier ones. */
    RequestHop hops[REQUEST_HOPS_MAX];
    uint32_t hop_count, attempts;
    bool has_ended; /* false if the client still tries after REQUEST_SPAN_MAX */
    bool is_estimate;
    SimSpan took;
    Moment last; /* the end of the last attempt, in the trace of the branch */
    /* By then, a node of the path has another role, claim or state than at the start. */
    bool has_changed;
    HostId promoted; /* such a node that was a replica, or HOST_NONE */
    /* After a successful write: the replicas of its node, and how many have received it within a second. */
    uint32_t replicas, copies;
} RequestPath;

typedef struct RequestTrial RequestTrial;

/* The caller must save the simulator before, and restore it after request_trial_destroy. */
RequestTrial *request_trial_create(Sim *sim, const RequestPlan *plan);
/* Simulates about `events` more. Returns the path once it is complete, and nullptr before. */
const RequestPath *request_trial_advance(RequestTrial *trial, uint64_t events);
void request_trial_destroy(RequestTrial *trial);

/* Records a state of the latest attempt. ATTEMPT_SENT begins a new one, unless the same node has yet to reply. */
void request_trial_note(RequestTrial *trial, uint32_t call, const RequestHop *attempt);

typedef struct KeyNames {
    uint32_t total, count; /* only short and printable names are listed */
    char items[KEY_NAMES_MAX][KEY_NAME_SIZE];
} KeyNames;

/* Lists the keys that a node has in these slots. Strings come first, because GET fails on other types. */
void sim_key_names(const Sim *sim, HostId host, const uint64_t *slots, KeyNames *names);
/* Names a key of the slot, by the pattern of the client if possible. `sim` may be nullptr. */
void request_name_key(const Sim *sim, HostId client, uint16_t slot, char key[REQUEST_KEY_SIZE]);

#endif
