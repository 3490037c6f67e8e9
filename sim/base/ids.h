/* ids.h -- This header defines the small integers that identify hosts, nodes, addresses and links in all modules.
 *
 * A *host* is a machine on which a redis-server process can run: it has a name (n1), an address and a disk. A *node* is
 * an identity of the protocol, with a 40-digit node ID (protocol.md §2.1). A host that restarts with its disk is the
 * same node; one that restarts without it is a new node at an old address. Both are numbered densely from 0, so that
 * tables can be arrays. The protocol refers to peers by NodeId; processes and their faults use HostId. */
#ifndef BASE_IDS_H
#define BASE_IDS_H

#include <stdint.h>

typedef uint16_t HostId;
typedef uint16_t NodeId;
typedef uint32_t AddrId;  /* an interned address: ip, client port, bus port; 0 is "no address" */
typedef uint32_t LinkId;  /* one end of a connection: 2 * connection + (0 opener | 1 acceptor) */
typedef uint32_t SlotsId; /* an interned set of slots (sim/base/bitpool.h); 0 is the empty set */
typedef uint32_t
    ShardId; /* encodes the node that generated a shard ID, and a counter (sim/cluster/shard.h) */

#define HOST_NONE     ((HostId)0xFFFF)
#define NODE_NONE     ((NodeId)0xFFFF)
#define ADDR_NONE     ((AddrId)0)
#define LINK_NONE     ((LinkId)0xFFFFFFFF)
#define SLOTS_EMPTY   ((SlotsId)0)
#define SHARD_ID_NONE ((ShardId)0)

#define SLOT_COUNT         16384 /* hash slots (protocol.md §1.1; Redis: CLUSTER_SLOTS) */
#define HOSTS_MAX          4096  /* the size limit of all tables that are indexed by host */
#define NODES_MAX          8192
#define NODE_ID_SIZE       40 /* hex digits of a node ID, without a terminating NUL */
#define BITSET_WORDS_HOSTS (HOSTS_MAX / 64)

/* The two ports of a redis-server. A firewall rule closes one of them. */
typedef enum ServerPort {
    PORT_ANY, /* no particular port */
    PORT_CLIENTS,
    PORT_BUS,
    PORT_COUNT
} ServerPort;

typedef enum NodeOrigin : uint8_t {
    NODE_STARTED_HERE, /* the node's host generated the ID, or loaded it as the ID of `myself` */
    NODE_ABSENT,       /* a nodes.conf lists the node, but no process has had its ID */
    NODE_ADOPTED /* the node was only listed in a nodes.conf, until a host started with its ID */
} NodeOrigin;

#endif
