/* slotusage.h -- This module counts the CPU time and network traffic of each slot, for CLUSTER SLOT-STATS (protocol.md
 * §13.3, §13.4). A request is charged to the slot of its keys, even if it is refused or redirected. The counters of a
 * slot are reset when its owner changes, and by CONFIG RESETSTAT. */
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
    /* The primary of this node's shard at the last slotusage_check_owners, and (next field) its slots. */
    NodeId primary;
    SlotsId slots;
    Client *requester; /* the client whose request is being answered, or NULL */
} SlotUsage;

/* These three functions apply, check and format the value of cluster-slot-stats-enabled. */
void slotusage_on_config(Server *server);
/* May CONFIG SET apply this valid value? */
bool slotusage_can_enable(const Request *request, Slice value);
void slotusage_append_config(const Server *server, Text *out); /* as CONFIG GET reports it */

/* request_answer calls these before it checks a request and after it has executed the request. */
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
/* Resets the slots that this node's shard has gained or lost since the last call. */
void slotusage_check_owners(Server *server, const NodeEnv *env);
void slotusage_reset_slot(Server *server, uint16_t slot);
void slotusage_reset(Server *server);

#endif
