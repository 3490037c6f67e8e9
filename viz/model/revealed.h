/* revealed.h -- A Revealed holds what the replies to typed commands have shown of a cluster, so that a figure can draw
 * only what the user has found out. Each value stays until a later reply replaces it. */
#ifndef MODEL_REVEALED_H
#define MODEL_REVEALED_H

#include "viz/model/model.h"

typedef enum RevealedState { REVEALED_NOTHING, REVEALED_UP, REVEALED_DOWN } RevealedState;

typedef struct RevealedNode {
    RevealedState process, link; /* `link` is a replica's link to its primary */
    /* As in a node table. The role is unknown if neither FLAG_PRIMARY nor FLAG_REPLICA is set. */
    uint16_t flags;
    NodeId primary;   /* of a replica */
    uint64_t epoch;   /* 0: unknown */
    HostId candidate; /* the candidate that it last voted for */
    bool are_slots_known, has_open_slot, has_voted;
    OpenSlotState open_slot; /* its first open slot */
} RevealedNode;

typedef struct Revealed {
    RevealedNode nodes[HOSTS_MAX];
    HostId owners[SLOT_COUNT]; /* HOST_NONE: unknown */
} Revealed;

/* Creates a model of only what is revealed, like model_seen_create. Release it with model_seen_destroy. */
Model *model_revealed_create(const Model *truth, const Revealed *revealed);

#endif
