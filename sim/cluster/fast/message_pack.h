/* message_pack.h -- A PackedMsg is a compact form in memory for bus messages that wait long (message.c). It is not a
 * wire format.
 *
 * When a partition of 1,000 nodes heals, 800,000 heartbeats wait. Packed, they take less than half the memory. */
#ifndef CLUSTER_MESSAGE_PACK_H
#define CLUSTER_MESSAGE_PACK_H

#include "sim/cluster/message.h"

#define PACKED_ENTRIES_MAX 1024

/* A bus message in compact form. Only its first bytes, as many as msg_pack returns, need to be stored. */
typedef struct PackedMsg {
    uint64_t header_words : 56; /* bit i is set if the i-th 32-bit word of the Msg is not 0 */
    uint64_t node_bits : 8;
    /* First the nonzero words of the Msg. Then 16 bits for each gossip entry: the node in the low bits, and above it
     * the pong time in seconds after Msg.base_s. Then a byte of flags for each entry, if the entries have flags. */
    uint8_t bytes[sizeof(Msg) + 3 * PACKED_ENTRIES_MAX];
} PackedMsg;

/* Compresses a message; returns the size, or 0 if its gossip does not fit. *packed takes over msg's shared data. */
size_t msg_pack(const Msg *msg, PackedMsg *packed);
/* Restores a message. `entries` is the storage for its gossip entries, and becomes Msg.gossip. */
void msg_unpack(const PackedMsg *packed, Msg *msg, GossipEntry *entries);

#endif
