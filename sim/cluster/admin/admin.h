/* admin.h -- These functions execute the CLUSTER subcommands for the server around a node (protocol.md §9.1, §11.1).
 *
 * Arguments are validated completely before anything changes. Errors are the exact texts of Redis 7.0.15, with their
 * prefix "ERR". A command leaves deferred work, such as a save, in Node.before_sleep for node_before_sleep. */
#ifndef CLUSTER_ADMIN_H
#define CLUSTER_ADMIN_H

#include "sim/base/resp/resp.h"
#include "sim/cluster/node.h"

/* The callbacks through which commands ask the world what a node cannot know. `resolve` returns the AddrId of an IP and
 * port, and defines it if it is new. `identify` draws a new identity for the process of a host. */
typedef struct AdminResolver {
    void *state;
    NodeId (*identify)(void *state, HostId host);
    AddrId (*resolve)(void *state, const AddrState *addr);
    /* Returns the IP to which `host` resolves this address or name (sim/world/routes.h), or 0 for an unknown name. */
    uint32_t (*look_up)(void *state, HostId host, Slice text, uint16_t port);
    /* Makes the name resolve to this host from now on. */
    void (*claim_name)(void *state, HostId host, Slice name);
    /* Returns the node that listens at the address, or NODE_NONE. */
    NodeId (*listener)(void *state, AddrId addr);
    /* Moves the process of this host to another client port. Returns ADDR_NONE if that port is in use. */
    AddrId (*listen)(void *state, HostId host, uint16_t port);
    /* Sets what the host's process announces about itself, such as its host name and zone: one value for each Label. */
    void (*set_labels)(void *state, HostId host, const Slice *values);
    /* Returns all addresses, by AddrId. A call of `resolve` may move the array. */
    const AddrState *(*table)(void *state);
    uint64_t
        unix_base_ms; /* Unix time of virtual time 0, for the times of CLUSTER NODES and LINKS */
} AdminResolver;

/* Executes one CLUSTER subcommand and writes its reply. argv[0] is "CLUSTER", and the arity is already checked. Returns
 * false for the subcommands that the server must answer instead, such as COUNTKEYSINSLOT and HELP. */
bool admin_cluster_command(Node *self, uint32_t argc, const Slice *argv,
                           const AdminResolver *resolver, const AddrState *addrs, Reply *reply,
                           NodeEnv *env);

/* Checks a CLUSTER SETSLOT before it is replicated (§13.5). If it is refused, writes an error and returns false. */
bool admin_setslot_allows(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env,
                          uint64_t *timeout_ms);
/* Executes, on a replica, a CLUSTER SETSLOT that its primary has replicated. */
void admin_setslot_obey(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env);
/* A replica carries out the CLUSTER FAILOVER that its primary sends at shutdown (§13.8). */
void admin_failover_obey(Node *self, uint32_t argc, const Slice *argv, Reply *reply, NodeEnv *env);

/* Executes DEBUG CLUSTERLINK KILL to|from|all <id>, which closes this node's bus links with the node <id>. */
void admin_debug_clusterlink(Node *self, Slice direction, Slice id, Reply *reply, NodeEnv *env);

#endif
