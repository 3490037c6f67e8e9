/* message_pack.h -- a short form in memory for bus messages that wait (message.c). It is no wire format.
 *
 * When a partition of 1,000 nodes heals, 800,000 heartbeats wait. Packed, they take less than half the memory. */
#ifndef CLUSTER_MESSAGE_PACK_H
#define CLUSTER_MESSAGE_PACK_H

#include "sim/cluster/message.h"

#define PACKED_ENTRIES_MAX 1024

/* Only the beginning of it, as long as msg_pack says, needs to be kept. */
typedef struct PackedMsg {
    uint64_t header_words : 56; /* a bit for each 32 bits of the Msg that are not 0 */
    uint64_t node_bits : 8;
    /* Those words. Then 16 bits for each entry: its second, counted from Msg.base_s, above its node. Then, unless the
     * section is brief, a byte of flags for each entry. */
    uint8_t bytes[sizeof(Msg) + 3 * PACKED_ENTRIES_MAX];
} PackedMsg;

/* Returns the size; 0 if the entries do not fit. The packed form takes over the rows and the payload. */
size_t msg_pack(const Msg *msg, PackedMsg *packed);
/* `entries` becomes Msg.gossip. */
void msg_unpack(const PackedMsg *packed, Msg *msg, GossipEntry *entries);

#endif
