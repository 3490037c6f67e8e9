/* panel.h -- These functions draw the slot map, a grid of all 16,384 slots, and find what lies under the mouse in it.
 * They are the panel's interface; slots.h has its internals. */
#ifndef SLOTS_PANEL_H
#define SLOTS_PANEL_H

#include "viz/scene/scene.h"

void scene_slots(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                 const TextMetrics *metrics);
/* Returns the slot under a point, or -1. */
int scene_slot_at(const Layout *layout, const UiState *ui, const Model *model, Point at);

/* Returns the rect of the frame that marks a slot on the map. */
Rect scene_slot_rect(const Layout *layout, const UiState *ui, const Model *model, uint16_t slot);
/* Returns the slot that is nearest to a point, which may be outside the map. */
uint16_t scene_slot_near(const Layout *layout, const UiState *ui, const Model *model, Point at);
/* Returns true if the point is on the selected slots or their label, where the mouse can drag them. */
bool scene_choice_is_at(const Layout *layout, const UiState *ui, const Model *model,
                        const TextMetrics *metrics, Point at);

/* Returns the HeatMode of the button (Owners, Requests or Keys) at `at` in the slot map's title, or -1. */
int scene_heat_at(const Model *model, const UiState *ui, const Layout *layout,
                  const TextMetrics *metrics, Point at);
/* Returns the slot whose row in the list of hot slots is under a point, or -1. */
int scene_hot_slot_at(const Model *model, const UiState *ui, const Layout *layout, Point at);
/* Returns the number of recent requests for a slot, as the heat map counts them. */
uint32_t scene_slot_requests(const Model *model, const UiState *ui, int slot);
/* Describes a migrating slot: "migrating n1 → n2, 3 keys left, 20 arrived". It also says if only one side is set. */
void slots_open_words(const Model *model, const OpenSlotModel *entry, Text *out);

#endif
