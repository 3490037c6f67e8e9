/* slotusage.h -- the CPU time and network traffic of each slot, for CLUSTER SLOT-STATS (protocol.md §13.3, §13.4).
 *
 * A request is charged to the slot of its keys, also when it is refused or redirected. The counters of a slot are reset
 * when its owner changes, and by CONFIG RESETSTAT. */
#ifndef SERVER_SLOTUSAGE_H
#define SERVER_SLOTUSAGE_H

#include "sim/cluster/node.h"

typedef struct Server Server;
typedef struct Request Request;
typedef struct Client Client;

/* The groups of metrics that this directive switches on. */
#define SLOT_STATS_DIRECTIVE "cluster-slot-stats-enabled"
#define SLOT_STATS_CPU       1u
#define SLOT_STATS_NETWORK   2u
#define SLOT_STATS_MEMORY    4u

typedef struct SlotCounters {
    uint64_t cpu_us, bytes_in, bytes_out;
} SlotCounters;

typedef struct SlotUsage {
    uint32_t groups;        /* SLOT_STATS_* */
    SlotCounters *counters; /* by slot; NULL while all are 0 */
    NodeId primary; /* of this node's shard, and its slots, when the counters were last checked */
    SlotsId slots;
    Client *requester; /* whose request is being answered; NULL */
} SlotUsage;

/* cluster-slot-stats-enabled */
void slotusage_on_config(Server *server);
bool slotusage_can_enable(const Request *request,
                          Slice value); /* by CONFIG SET, with this valid value */
void slotusage_append_config(const Server *server, Text *out); /* as CONFIG GET reports it */

/* Before and after request_answer checks and executes a request. */
void slotusage_begin(Request *request);
void slotusage_end(Request *request);
/* A command has been executed: a request, or one inside a transaction or script. Its reply began at `reply_start`. */
void slotusage_on_call(const Request *request, uint32_t reply_start);
/* A request, not one nested in another, has ended after this much CPU time. */
void slotusage_add_time(Server *server, const Client *client, SimSpan duration);
void slotusage_add_replication(Server *server,
                               uint32_t bytes); /* that the current request sends to each replica */
void slotusage_add_output(Server *server, uint16_t slot, uint64_t bytes);

SlotCounters slotusage_of(const Server *server, uint16_t slot);
/* Resets the slots that this node's shard has gained or lost since the last call. */
void slotusage_check_owners(Server *server, const NodeEnv *env);
void slotusage_reset_slot(Server *server, uint16_t slot);
void slotusage_reset(Server *server);

#endif
