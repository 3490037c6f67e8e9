/* verify.h -- This module reconciles a node's slots with the keys that the server has loaded at its start (protocol.md
 * §2.7, verifyClusterConfigWithData). The two come from different files, and can disagree. */
#ifndef CLUSTER_VERIFY_H
#define CLUSTER_VERIFY_H

#include "sim/cluster/node.h"

typedef struct VerifiedSlot { /* a slot that has keys here, but that the node did not own */
    uint16_t slot;
    /* True if the slot had no owner and the node took it; if false, the node imports the slot or deletes its keys. */
    bool is_taken;
} VerifiedSlot;

typedef ARRAY_OF(VerifiedSlot) VerifiedSlots;

/* Examines the slots with keys (`slot_keys`: SLOT_COUNT counts) that a primary neither owns nor imports. It takes an
 * unowned slot. It marks another node's slot as importing, or deletes the keys (rule stray-keys-deleted). These slots
 * are appended to *changed in ascending order, and nodes.conf is saved with fsync. Does nothing on a replica. */
void node_verify_data(Node *self, const uint32_t *slot_keys, VerifiedSlots *changed, NodeEnv *env);

#endif
