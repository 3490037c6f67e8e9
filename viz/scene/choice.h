/* choice.h -- These functions describe the slots that the user has selected in order to move them, and check whether a
 * node can take them. */
#ifndef SCENE_CHOICE_H
#define SCENE_CHOICE_H

#include "viz/scene/scene.h"

/* Gets the first and the last selected slot. Returns false if no slot is selected. */
bool choice_slots(const UiState *ui, uint16_t *first, uint16_t *last);
/* Appends the name of the selection: "4000–4099: 100 slots", or "Slot 1179". */
void choice_name(const UiState *ui, Text *out);
/* Returns true if the selected slots can be moved to the host. Otherwise *why gets the reason as a sentence. */
bool choice_fits(const Model *model, const UiState *ui, HostId host, Text *why);

#endif
