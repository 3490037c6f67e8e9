/* revealed.h -- A Revealed holds what the replies to typed commands have shown of a cluster, so that a figure can draw
 * only what the user has found out. Each value stays until a later reply replaces it. */
#ifndef MODEL_REVEALED_H
#define MODEL_REVEALED_H

#include "viz/model/model.h"

typedef enum RevealedState { REVEALED_NOTHING, REVEALED_UP, REVEALED_DOWN } RevealedState;

typedef struct RevealedNode {
    RevealedState process, link; /* `link` is a replica's link to its primary */
    /* The node's flags, as in CLUSTER NODES. Its role is unknown if neither FLAG_PRIMARY nor FLAG_REPLICA is set. */
    uint16_t flags;
    NodeId primary;   /* the node's primary, if it is a replica */
    uint64_t epoch;   /* 0 if no reply has shown the node's epoch */
    HostId candidate; /* the replica that this node last voted for */
    bool are_slots_known, has_open_slot, has_voted;
    OpenSlotState open_slot; /* the node's first MIGRATING or IMPORTING slot */
} RevealedNode;

typedef struct Revealed {
    RevealedNode nodes[HOSTS_MAX];
    HostId owners[SLOT_COUNT]; /* each slot's owner; HOST_NONE if no reply has shown it */
} Revealed;

/* Creates a model, for drawing, of only what the replies have shown the user. Release it with model_seen_destroy. */
Model *model_revealed_create(const Model *truth, const Revealed *revealed);

#endif
