/* many.h -- This module finds migrations that are too fast to show slot by slot, and the clients that are active. */
#ifndef SCENE_MANY_H
#define SCENE_MANY_H

#include "viz/scene/scene.h"

#define MANY_A_SECOND 1u
#define MANY_SLOTS    5u /* a migration with more planned or open slots than this counts as large */
/* Slots per second of playback above which a migration of up to MANY_SLOTS slots is not drawn slot by slot. */
#define FEW_A_SECOND 5u
/* How long the combined picture of many migrating slots stays after the migration has ended. */
#define MANY_STAYS ((SimSpan)5 * SIM_SEC)

/* Returns the migration whose slots are drawn together instead of one by one. Returns NULL if there is none, or if the
 * view shows one node's beliefs or one client's slot map. */
const OperationModel *many_slots(const Model *model, const UiState *ui);

/* A client is drawn as active if it has a slot map, and got a result or a redirect at most this long ago. */
#define MANY_LATELY ((SimSpan)10 * SIM_SEC)
void many_clients(const Model *model, const UiState *ui, uint64_t clients[BITSET_WORDS_HOSTS]);

#endif
