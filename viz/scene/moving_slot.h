/* moving_slot.h -- A MovingSlot is the progress of the single slot that is migrating, or has just migrated: the marks
 * and keys of both nodes. It comes from the nodes' state, so typed commands and redis-cli --cluster look the same. */
#ifndef SCENE_MOVING_SLOT_H
#define SCENE_MOVING_SLOT_H

#include "viz/scene/scene.h"

typedef struct MovingSlot {
    uint16_t slot;
    HostId source, target;             /* HOST_NONE if unknown */
    bool importing, migrating;         /* the current marks of the target and the source */
    bool is_over;                      /* the target owns the slot */
    uint32_t source_keys, target_keys; /* in the slot */
    SimTime taken;  /* when the target took the slot; SIM_TIME_NEVER if unknown or not yet */
    bool is_broken; /* the operation was interrupted, and left the slot open */
} MovingSlot;

/* Fills in *out. Returns false if no slot is migrating, if many slots are shown together (many.h), or if the lens is on
 * a node or client. */
bool moving_slot_find(const Model *model, const UiState *ui, MovingSlot *out);
/* Returns the owner of a slot as a running process believes it, or HOST_NONE. */
HostId moving_slot_owner(const Model *model, HostId observer, uint16_t slot);
/* Returns how many running processes believe that `owner` owns the slot. *running gets the number of all running
 * processes. */
uint32_t moving_slot_believers(const Model *model, uint16_t slot, HostId owner, uint32_t *running);

#endif
