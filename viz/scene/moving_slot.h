/* moving_slot.h -- A MovingSlot is the progress of the single slot that is migrating, or has just migrated: its
 * MIGRATING and IMPORTING states and its keys on both nodes. It is read from the nodes, whatever tool is used. */
#ifndef SCENE_MOVING_SLOT_H
#define SCENE_MOVING_SLOT_H

#include "viz/scene/scene.h"

typedef struct MovingSlot {
    uint16_t slot;
    HostId source, target;     /* HOST_NONE if unknown */
    bool importing, migrating; /* the slot is IMPORTING on the target; MIGRATING on the source */
    bool is_over;              /* the target owns the slot */
    uint32_t source_keys, target_keys; /* how many keys of the slot each node has */
    SimTime taken;  /* when the target took the slot; SIM_TIME_NEVER if unknown or not yet */
    bool is_broken; /* the migration was interrupted, and left the slot MIGRATING or IMPORTING */
} MovingSlot;

/* Fills in *out. Returns false if no slot is migrating, if many migrating slots are drawn together (many.h), or if the
 * view shows one node's beliefs or one client's slot map. */
bool moving_slot_find(const Model *model, const UiState *ui, MovingSlot *out);

#endif
