/* moving_slot.c -- see moving_slot.h. */
#include "viz/scene/moving_slot.h"

#include "viz/scene/many.h"
#include "viz/scene/panel.h"

HostId moving_slot_owner(const Model *model, HostId observer, uint16_t slot)
{
    const TraceState *state = &model->state;
    if (observer >= state->host_stride) return HOST_NONE;
    for (uint32_t i = 0; i < state->nodes.count && i < state->node_stride; i++) {
        const Belief *belief = state_belief(state, observer, (NodeId)i);
        if (!belief->known || belief->slots == SLOTS_EMPTY) continue;
        if (bitset_has(bitpool_words(state->slots, belief->slots), slot))
            return state->nodes.items[i].host;
    }
    return HOST_NONE;
}

/* Looks at what each believes of this one alone: that is quick among a thousand nodes, too. */
uint32_t moving_slot_believers(const Model *model, uint16_t slot, HostId owner, uint32_t *running)
{
    const TraceState *state = &model->state;
    NodeId node = owner < state->hosts.count ? state->hosts.items[owner].node : NODE_NONE;
    uint32_t count = 0;
    *running = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!state_runs_node(&state->hosts.items[i])) continue;
        (*running)++;
        if (i >= state->host_stride || node >= state->node_stride) continue;
        SlotsId slots = state_belief(state, (HostId)i, node)->slots;
        count += slots != SLOTS_EMPTY && bitset_has(bitpool_words(state->slots, slots), slot);
    }
    return count;
}

/* Which steps are behind it. A mark that is gone because the target has the slot was there. */
static void find_steps(const Model *model, MovingSlot *out)
{
    bool has_ended = model->migration.ended != SIM_TIME_NEVER;
    out->done[STEP_IMPORTING] = out->importing || out->is_over;
    out->done[STEP_MIGRATING] = out->migrating || out->is_over;
    bool keys_went = out->done[STEP_MIGRATING] && out->source_keys == 0;
    out->done[STEP_MIGRATE] = out->is_over || (keys_went && out->target_keys > 0);
    out->done[STEP_NODE] = out->is_over && has_ended;
    out->done[STEP_GOSSIP] = out->is_over && out->heard == out->nodes;
    if (out->is_over)
        out->now = !has_ended ? STEP_NODE : out->done[STEP_GOSSIP] ? STEP_COUNT : STEP_GOSSIP;
    else if (out->done[STEP_MIGRATE] || out->target_keys > 0) out->now = STEP_MIGRATE;
    else out->now = out->migrating ? STEP_MIGRATING : STEP_IMPORTING;
}

bool moving_slot_find(const Model *model, const UiState *ui, MovingSlot *out)
{
    const MigrationModel *migration = &model->migration;
    *out = (MovingSlot){
        .slot = migration->slot, .source = migration->source, .target = migration->target};
    bool is_quiet =
        migration->ended != SIM_TIME_NEVER && model->time >= migration->ended + MIGRATION_PAUSE;
    if (migration->nodes.count == 0 || is_quiet || !panel_is_truth(model, ui)) return false;
    if (ui->beside) return false;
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
    out->imported = is_last ? migration->imported : SIM_TIME_NEVER;
    out->migrated = is_last ? migration->migrated : SIM_TIME_NEVER;
    out->taken = is_last && out->is_over ? migration->closed : SIM_TIME_NEVER;
    out->is_broken = open && model->operation.is_broken;
    out->heard = moving_slot_believers(model, out->slot, out->target, &out->nodes);
    find_steps(model, out);
    return true;
}
