/* verify.h -- This module reconciles a node's slots with the keys that the server has loaded at its start (protocol.md
 * §2.7, verifyClusterConfigWithData). The two come from different files, and can disagree. */
#ifndef CLUSTER_VERIFY_H
#define CLUSTER_VERIFY_H

#include "sim/cluster/node.h"

typedef struct VerifiedSlot { /* a slot with keys that the node did not own */
    uint16_t slot;
    /* The node took the unowned slot; if false, it imports the slot or deletes the keys. */
    bool is_taken;
} VerifiedSlot;

typedef ARRAY_OF(VerifiedSlot) VerifiedSlots;

/* Examines each slot in which a primary has keys (`slot_keys` has SLOT_COUNT counts). The node takes a slot without an
 * owner. It marks a slot of another node as importing, or deletes the keys (rule stray-keys-deleted). The affected
 * slots are appended to *changed in ascending order, and nodes.conf is saved with fsync. Does nothing on a replica. */
void node_verify_data(Node *self, const uint32_t *slot_keys, VerifiedSlots *changed, NodeEnv *env);

#endif
