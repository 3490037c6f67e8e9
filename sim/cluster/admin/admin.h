/* admin.h -- what the CLUSTER subcommands that change a node do, with Redis's own refusals (§9.1,
 * §11.1).
 *
 * Arguments are validated completely before anything changes; errors are the exact texts of
 * Redis 7.0.15, with their prefix "ERR". Work is left in Node.before_sleep for node_before_sleep.
 *
 *   admin.c        dispatch, arity, small ones     admin_slots.c   ADDSLOTS ... FLUSHSLOTS
 *   admin_nodes.c  MEET, REPLICATE, FAILOVER, ...  admin_report.c  NODES, SLOTS, LINKS, ...
 *   admin_shards.c SHARDS, MYSHARDID               admin_setslot.c SETSLOT
 */
#ifndef CLUSTER_ADMIN_H
#define CLUSTER_ADMIN_H

#include "sim/base/resp/resp.h"
#include "sim/cluster/node.h"

/* What only the world around the nodes can tell. `resolve` turns an ip and port into the AddrId of
 * the run, defining it if it is new; `identify` draws a new identity for the process of a host. */
typedef struct AdminResolver {
    void *state;
    NodeId (*identify)(void *state, HostId host);
    AddrId (*resolve)(void *state, const AddrState *addr);
    /* The IP at which a host finds this address or name (sim/world/routes.h); 0: the name is unknown. */
    uint32_t (*look_up)(void *state, HostId host, Slice text, uint16_t port);
    /* The name resolves to this host from now on. */
    void (*claim_name)(void *state, HostId host, Slice name);
    NodeId (*listener)(void *state, AddrId addr); /* the node that listens there; NODE_NONE */
    /* The process of this host listens at another port for clients; ADDR_NONE: somebody has it. */
    AddrId (*listen)(void *state, HostId host, uint16_t port);
    /* The process of this host announces these labels: LABEL_COUNT values of directives (labels.h). */
    void (*set_labels)(void *state, HostId host, const Slice *values);
    const AddrState *(*table)(void *state); /* by AddrId; `resolve` may have moved it */
    uint64_t
        unix_base_ms; /* Unix time of virtual time 0, for the times of CLUSTER NODES and LINKS */
} AdminResolver;

/* Executes one CLUSTER subcommand (argv[0] is "CLUSTER"; the arity is checked already),
 * case-insensitive, and writes its reply. False: the answer is known by the server around the node
 * (COUNTKEYSINSLOT, GETKEYSINSLOT, HELP). */
bool admin_cluster_command(Node *self, uint32_t argc, const Slice *argv,
                           const AdminResolver *resolver, const AddrState *addrs, Reply *reply,
                           NodeEnv *env);

/* SETSLOT with replicas (§13.5): may the node carry it out? False after an error reply. */
bool admin_setslot_allows(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env,
                          uint64_t *timeout_ms);
/* A replica carries out the SETSLOT of its primary. */
void admin_setslot_obey(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env);
/* A replica carries out the CLUSTER FAILOVER that its primary sends at shutdown (§13.8). */
void admin_failover_obey(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env);

/* DEBUG CLUSTERLINK KILL to|from|all id: closes the node's links with another one. */
void admin_debug_clusterlink(Node *self, Slice direction, Slice id, Reply *reply, NodeEnv *env);

#endif
