/* moving_slot.h -- the one slot that moves now, or has just moved: how far it is, read off the trace:
 * the marks of both nodes, their keys, and whom everybody holds for the owner. */
#ifndef SCENE_MOVING_SLOT_H
#define SCENE_MOVING_SLOT_H

#include "viz/scene/scene.h"

typedef struct MovingSlot {
    uint16_t slot;
    HostId source, target;             /* HOST_NONE: not known */
    bool importing, migrating;         /* the marks that are there now */
    bool is_over;                      /* the target owns it */
    uint32_t source_keys, target_keys; /* in the slot */
    SimTime taken;                     /* by the target; SIM_TIME_NEVER: not yet, or not known */
    bool is_broken;                    /* nobody goes on with it */
} MovingSlot;

/* False: no slot moves, or so many that none has a picture of its own (many.h); or the picture shows
 * what a node believes. */
bool moving_slot_find(const Model *model, const UiState *ui, MovingSlot *out);
/* Whom a running process holds for the owner of a slot; HOST_NONE: nobody. */
HostId moving_slot_owner(const Model *model, HostId observer, uint16_t slot);
/* How many running processes hold this one for the owner, of how many. */
uint32_t moving_slot_believers(const Model *model, uint16_t slot, HostId owner, uint32_t *running);

#endif
