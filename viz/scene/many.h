/* many.h -- when so many slots move that no eye can follow one, all rooms show them together.
 *
 * One slot that moves has a picture of its own. Above MANY_A_SECOND slots a second, as they are
 * played, that would flicker: then the map, the list of owners and the stage show all slots that an
 * operation moves (docs/internals/view.md §14). */
#ifndef SCENE_MANY_H
#define SCENE_MANY_H

#include "viz/scene/scene.h"

#define MANY_A_SECOND 1u
#define MANY_SLOTS    5u                     /* planned, or open at once */
#define FEW_A_SECOND  5u                     /* of an operation with no more slots than that */
#define MANY_STAYS    ((SimSpan)5 * SIM_SEC) /* so long the picture stays when all have gone */

typedef enum MoveForm {
    MOVE_NONE,      /* no slot moves, and none is open */
    MOVE_ONE_SLOT,  /* so few that a class can follow each */
    MOVE_MANY_SLOTS /* more */
} MoveForm;

/* What is drawn of the slots that move now, or have just moved. */
MoveForm move_form(const Model *model, const UiState *ui);

/* The operation whose slots are shown together; NULL when none is, or a node's belief is shown. */
const OperationModel *many_slots(const Model *model, const UiState *ui);
/* Was the slot one of those that the last operation has moved together? Nobody saw it alone. */
bool many_had(const Model *model, const UiState *ui, uint16_t slot);
/* How long the operation has been at work, up to its end; never 0. */
SimSpan many_took(const Model *model);

/* Clients that have got something lately and have a map, as a set of hosts. */
#define MANY_LATELY ((SimSpan)10 * SIM_SEC)
void many_clients(const Model *model, const UiState *ui, uint64_t clients[BITSET_WORDS_HOSTS]);

#endif
