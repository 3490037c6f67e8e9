/* panel.h -- the slot map as its callers see it: drawing and hit tests. */
#ifndef SLOTS_PANEL_H
#define SLOTS_PANEL_H

#include "viz/scene/scene.h"

void scene_slots(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                 const TextMetrics *metrics);
/* The slot under a point of the map, -1. */
int scene_slot_at(const Layout *layout, const UiState *ui, const Model *model, Point at);

/* Where a slot that is marked on the map has its frame. */
Rect scene_slot_rect(const Layout *layout, const UiState *ui, const Model *model, uint16_t slot);
/* The slot of the map that is nearest to a point anywhere. */
uint16_t scene_slot_near(const Layout *layout, const UiState *ui, const Model *model, Point at);
/* Can the mouse take the chosen slots along here: is it on them, or on their label? */
bool scene_choice_is_at(const Layout *layout, const UiState *ui, const Model *model,
                        const TextMetrics *metrics, Point at);

/* What the switch in the title of the map would show at a point, as HeatMode; -1: it is elsewhere. */
int scene_heat_at(const Model *model, const UiState *ui, const Layout *layout,
                  const TextMetrics *metrics, Point at);
/* The slot of the row under a point in the list of hot slots, -1. */
int scene_hot_slot_at(const Model *model, const UiState *ui, const Layout *layout, Point at);
/* How many requests for keys of that slot the map counts now. */
uint32_t scene_slot_requests(const Model *model, const UiState *ui, int slot);
/* "migrating n1 → n2, 3 keys left, 20 arrived"; who does not know of it. */
void slots_open_words(const Model *model, const OpenSlotModel *entry, Text *out);

#endif
