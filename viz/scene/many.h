/* many.h -- This module decides whether the panels show one migrating slot in detail, or many slots together.
 *
 * The detailed picture would flicker at more than MANY_A_SECOND slots per second of playback. Then the slot map, the
 * list of owners and the stage show all slots of the operation at once (docs/internals/view.md §14). */
#ifndef SCENE_MANY_H
#define SCENE_MANY_H

#include "viz/scene/scene.h"

#define MANY_A_SECOND 1u
#define MANY_SLOTS    5u /* more planned or open slots than this count as many */
#define FEW_A_SECOND  5u /* replaces MANY_A_SECOND for up to MANY_SLOTS planned slots */
/* How long the picture stays after the operation has ended. */
#define MANY_STAYS ((SimSpan)5 * SIM_SEC)

typedef enum MoveForm {
    MOVE_NONE,      /* no slot moves, and none is open */
    MOVE_ONE_SLOT,  /* slots move slowly enough to be shown one by one */
    MOVE_MANY_SLOTS /* slots are shown together */
} MoveForm;

/* Returns how to draw the slots that are moving, or have just moved. */
MoveForm move_form(const Model *model, const UiState *ui);

/* Returns the operation whose slots are shown together; NULL if there is none, or if the lens is on a node or
 * client. */
const OperationModel *many_slots(const Model *model, const UiState *ui);
/* Returns true if the last operation has ended, and moved this slot too fast for it to be shown individually. */
bool many_had(const Model *model, const UiState *ui, uint16_t slot);
/* Returns how long the operation has run so far, or in total if it has ended; never 0. */
SimSpan many_took(const Model *model);

/* many_clients finds the clients that have a slot map, and got a result or a redirect within this time. */
#define MANY_LATELY ((SimSpan)10 * SIM_SEC)
void many_clients(const Model *model, const UiState *ui, uint64_t clients[BITSET_WORDS_HOSTS]);

#endif
