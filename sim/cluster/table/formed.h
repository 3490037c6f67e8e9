/* formed.h -- a node that starts as a member of a cluster which has run for a long time.
 *
 * Nobody meets anybody: the node knows all members, their slots, epochs and roles from its first
 * instant, its links are open, and its cluster state is ok. It is what `redis-cli --cluster create`
 * leads to once everybody agrees (protocol.md §9.11), without the traffic of a join. The world
 * makes the links and the identities first (sim/world/form.c). */
#ifndef CLUSTER_FORMED_H
#define CLUSTER_FORMED_H

#include "sim/cluster/node.h"

typedef struct FormedMember {
    NodeId node;
    AddrId addr;
    uint64_t epoch;   /* config epoch it was given (SET-CONFIG-EPOCH) */
    SlotsId slots;    /* SLOTS_EMPTY for a replica */
    uint32_t primary; /* of a replica: index of its primary; FORMED_PRIMARY otherwise */
    uint16_t flags;   /* further flags that the others have for it: FAIL, PFAIL, NOADDR, ... */
    AddrId seen;      /* where the others believe it to be */
} FormedMember;

#define FORMED_PRIMARY UINT32_MAX

typedef struct FormedCluster {
    const FormedMember *members;
    uint32_t count;
    /* The member that started first, whose owners of slots serve for all; NULL. */
    const Node *first;
    uint32_t me;            /* index of the node that starts */
    const LinkId *outbound; /* by index: its open link to that member; LINK_NONE to itself */
    const LinkId *inbound;  /* by index: its end of the link which that member has opened */
    uint64_t epoch;         /* the highest that all have heard of, if above those of the members */
    const OpenSlot *moves;  /* slots that the starting node migrates or imports */
    uint32_t move_count;
} FormedCluster;

/* The counterpart of node_create. The order in which it knows the others is drawn from env->rng, as
 * a join leaves it to chance, and so is when it last heard of each. */
Node *node_create_formed(HostId host, AddrId addr, const NodeConfig *config,
                         const FormedCluster *cluster, NodeEnv *env);

#endif
