/* slotusage.h -- This module counts the CPU time and network traffic of each slot, for CLUSTER SLOT-STATS (protocol.md
 * §13.3, §13.4). A request is charged to the slot of its keys, even if it is refused or redirected. The counters of a
 * slot are reset when its owner changes, and by CONFIG RESETSTAT. */
#ifndef SERVER_SLOTUSAGE_H
#define SERVER_SLOTUSAGE_H

#include "sim/cluster/node.h"

typedef struct Server Server;
typedef struct Request Request;
typedef struct Client Client;

/* The directive that enables per-slot statistics, and a flag for each kind of metric that it can enable. */
#define SLOT_STATS_DIRECTIVE "cluster-slot-stats-enabled"
#define SLOT_STATS_CPU       1u
#define SLOT_STATS_NETWORK   2u
#define SLOT_STATS_MEMORY    4u

typedef struct SlotCounters {
    uint64_t cpu_us, bytes_in, bytes_out;
} SlotCounters;

typedef struct SlotUsage {
    uint32_t groups;        /* the enabled kinds of metrics, as SLOT_STATS_* flags */
    SlotCounters *counters; /* an array indexed by slot; NULL while all counters are 0 */
    /* This shard's primary and its slots at the last check, so that the counters of moved slots can be reset. */
    NodeId primary;
    SlotsId slots;
    Client *requester; /* the client whose request is being answered, or NULL */
} SlotUsage;

/* Applies the current value of cluster-slot-stats-enabled. */
void slotusage_on_config(Server *server);
/* Is CONFIG SET allowed to change cluster-slot-stats-enabled to this well-formed value? */
bool slotusage_can_enable(const Request *request, Slice value);
/* Appends the value of cluster-slot-stats-enabled, as CONFIG GET reports it. */
void slotusage_append_config(const Server *server, Text *out);

/* Call these before a request is checked and after it has run. They find its slot, and count its bytes as input. */
void slotusage_begin(Request *request);
void slotusage_end(Request *request);
/* Counts the output of an executed command, including one inside a transaction or script. The command's reply begins at
 * offset `reply_start` of the client's buffer. */
void slotusage_on_call(const Request *request, uint32_t reply_start);
/* Charges the CPU time of a finished top-level request to its slot. */
void slotusage_add_time(Server *server, const Client *client, SimSpan duration);
/* Counts the `bytes` that the current request sends to each replica as output of its slot. */
void slotusage_add_replication(Server *server, uint32_t bytes);
void slotusage_add_output(Server *server, uint16_t slot, uint64_t bytes);

SlotCounters slotusage_of(const Server *server, uint16_t slot);
/* Resets the counters of the slots that this node's shard has gained or lost since the last call. */
void slotusage_check_owners(Server *server, const NodeEnv *env);
void slotusage_reset_slot(Server *server, uint16_t slot);
void slotusage_reset(Server *server);

#endif
