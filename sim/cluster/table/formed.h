/* formed.h -- This module creates a node as a member of a cluster that has already run for a long time, so that a
 * scenario can skip the traffic of a join.
 *
 * The node knows all members with their slots, epochs and roles from the start, its links are open, and its cluster
 * state is ok. This is the state that `redis-cli --cluster create` leads to once all nodes agree (protocol.md §9.11).
 * The world creates the links and the identities first (sim/world/form.c). */
#ifndef CLUSTER_FORMED_H
#define CLUSTER_FORMED_H

#include "sim/cluster/node.h"

typedef struct FormedMember {
    NodeId node;
    AddrId addr;
    uint64_t epoch;   /* its config epoch, as given by CLUSTER SET-CONFIG-EPOCH */
    SlotsId slots;    /* the slots that the member owns; SLOTS_EMPTY for a replica */
    uint32_t primary; /* a replica's primary, as an index of a member; else FORMED_PRIMARY */
    uint16_t flags;   /* extra flags that the other members have for it: FAIL, PFAIL, NOADDR, ... */
    AddrId seen;      /* the address at which the other members know it */
} FormedMember;

#define FORMED_PRIMARY UINT32_MAX

typedef struct FormedCluster {
    const FormedMember *members;
    uint32_t count;
    /* The member that started first, whose table of slot owners all members share; NULL if this node is the first. */
    const Node *first;
    uint32_t me; /* the index of the node being created among the cluster's members */
    /* By member index: the starting node's link to that member; LINK_NONE for itself. */
    const LinkId *outbound;
    const LinkId *inbound; /* by member index: the starting node's inbound link from that member */
    uint64_t epoch;        /* the cluster's currentEpoch; used only if above all config epochs */
    const OpenSlot *moves; /* slots that the starting node migrates or imports */
    uint32_t move_count;
} FormedCluster;

/* Creates a node that already knows the whole cluster. The order of the peers in its table and their pong times are
 * drawn from env->rng, because a real join leaves them to chance. */
Node *node_create_formed(HostId host, AddrId addr, const NodeConfig *config,
                         const FormedCluster *cluster, NodeEnv *env);

#endif
