/* moving_slot.c -- see moving_slot.h. */
#include "viz/scene/moving_slot.h"

#include "viz/scene/many.h"
#include "viz/scene/panel.h"

bool moving_slot_find(const Model *model, const UiState *ui, MovingSlot *out)
{
    const MigrationModel *migration = &model->migration;
    *out = (MovingSlot){
        .slot = migration->slot, .source = migration->source, .target = migration->target};
    bool is_quiet =
        migration->ended != SIM_TIME_NEVER && model->time >= migration->ended + MIGRATION_PAUSE;
    if (migration->nodes.count == 0 || is_quiet || !panel_is_truth(model, ui)) return false;
    if (many_slots(model, ui) || model->open_slots.count > MANY_SLOTS) return false;
    const OpenSlotModel *open = NULL;
    for (uint32_t i = 0; i < model->open_slots.count; i++) {
        const OpenSlotModel *entry = &model->open_slots.items[i];
        if (!open || entry->slot == migration->slot) open = entry;
    }
    if (open) {
        out->slot = open->slot;
        out->source = open->source;
        out->target = open->target;
        out->importing = open->importing;
        out->migrating = open->migrating;
        out->source_keys =
            open->migrating ? open->source_keys : model_slot_keys(model, open->slot, open->source);
        out->target_keys =
            open->importing ? open->target_keys : model_slot_keys(model, open->slot, open->target);
    }
    if (out->slot >= SLOT_COUNT || out->target >= model->state.hosts.count) return false;
    out->is_over = model->holder_host[out->slot] == out->target;
    if (!open && !out->is_over) return false;                  /* somebody has called it off */
    if (!open && many_had(model, ui, out->slot)) return false; /* one of many that nobody saw */
    if (out->is_over && !out->importing) out->target_keys = migration->keys;
    bool is_last = out->slot == migration->slot;
    out->taken = is_last && out->is_over ? migration->closed : SIM_TIME_NEVER;
    out->is_broken = open && model->operation.is_broken;
    return true;
}
