/* revealed.h -- a cluster as far as the replies to commands have shown it. A fact stays until a reply replaces it. */
#ifndef MODEL_REVEALED_H
#define MODEL_REVEALED_H

#include "viz/model/model.h"

typedef enum RevealedState { REVEALED_NOTHING, REVEALED_UP, REVEALED_DOWN } RevealedState;

typedef struct RevealedNode {
    RevealedState process, link; /* the link is that to its primary */
    uint16_t
        flags; /* as in a node table; without FLAG_PRIMARY and FLAG_REPLICA, its role is unknown */
    NodeId primary;   /* of a replica */
    uint64_t epoch;   /* 0: unknown */
    HostId candidate; /* of its last vote */
    bool are_slots_known, has_open_slot, has_voted;
    OpenSlotState open_slot; /* the first one */
} RevealedNode;

typedef struct Revealed {
    RevealedNode nodes[HOSTS_MAX];
    HostId owners[SLOT_COUNT]; /* HOST_NONE: unknown */
} Revealed;

/* Like model_seen_create, and released by model_seen_destroy. */
Model *model_revealed_create(const Model *truth, const Revealed *revealed);

#endif
