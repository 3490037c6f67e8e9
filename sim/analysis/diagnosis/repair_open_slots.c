/* repair_open_slots.c -- remedies that finish or cancel the migration of a slot (protocol.md §9). */
#include "sim/analysis/diagnosis/repair_remedies.h"

#include <stdio.h>

static const OpenSlotState *find_mark(const Planner *planner, HostId host, uint16_t slot)
{
    const OpenSlotStates *marks = &host_of(planner, host)->open_slots;
    for (uint32_t i = 0; i < marks->count; i++) {
        if (marks->items[i].slot == slot) return &marks->items[i];
    }
    return NULL;
}

static void set_slot(Planner *planner, HostId host, uint16_t slot, const char *state, HostId other)
{
    remedy_call(planner, host, "CLUSTER SETSLOT %u %s %.40s", slot, state, id_of(planner, other));
}

/* The primary that stands for a node now: itself, or the one that it follows. */
static HostId successor_of(const Planner *planner, NodeId node)
{
    HostId host = planner->state->nodes.items[node].host;
    return primary_of(planner, host) != HOST_NONE ? primary_of(planner, host) : host;
}

/* Sets the marks that are missing or outdated, moves the keys, and hands the slot over. */
static void finish(Planner *planner, uint16_t slot, HostId source, HostId target)
{
    const OpenSlotState *leaving = find_mark(planner, source, slot);
    const Belief *listed = state_belief(planner->state, target, host_of(planner, source)->node);
    if (!bitset_has(slots_of(planner, listed), slot))
        set_slot(planner, target, slot, "NODE", source);
    bool is_unsure = planner->facts->lists != NULL; /* a mark may only be assumed */
    if (is_unsure || !find_mark(planner, target, slot))
        set_slot(planner, target, slot, "IMPORTING", source);
    if (is_unsure || !leaving || leaving->peer != host_of(planner, target)->node)
        set_slot(planner, source, slot, "MIGRATING", target);
    remedy_add(
        planner,
        (Action){.kind = ACTION_MIGRATE_KEYS, .host = source, .other = target, .number = slot});
    Action handover = {
        .kind = ACTION_CALL, .host = target, .other = source, .number = slot, .is_handover = true};
    snprintf(handover.line, sizeof(handover.line), "CLUSTER SETSLOT %u NODE %.40s", slot,
             id_of(planner, target));
    remedy_add(planner, handover);
    handover.host = source;
    remedy_add(planner, handover);
}

/* Either finishes each migration of the node, or cancels it, which strands the keys that have moved. */
void remedies_close_slots(Planner *planner, HostId host)
{
    const OpenSlotStates *marks = &host_of(planner, host)->open_slots;
    if (!is_primary(planner, host) || marks->count == 0) return;
    char what[40];
    if (marks->count == 1) snprintf(what, sizeof(what), "slot %u", marks->items[0].slot);
    else snprintf(what, sizeof(what), "%u slots", marks->count);

    remedy_begin(planner, HARM_SETTING, "finish migrating %s", what);
    for (uint32_t i = 0; i < marks->count; i++) {
        const OpenSlotState *mark = &marks->items[i];
        HostId source = mark->importing ? claimant_of(planner, mark->slot) : host;
        HostId target = mark->importing ? host : successor_of(planner, mark->peer);
        if (source != HOST_NONE && source != target && is_primary(planner, target))
            finish(planner, mark->slot, source, target);
    }
    remedy_begin(planner, HARM_ABANDON_DATA, "cancel migrating %s", what);
    for (uint32_t i = 0; i < marks->count; i++) {
        for (uint32_t k = 0; k < planner->members.count; k++) {
            HostId other = planner->members.items[k];
            if (is_primary(planner, other) && find_mark(planner, other, marks->items[i].slot))
                remedy_call(planner, other, "CLUSTER SETSLOT %u STABLE", marks->items[i].slot);
        }
    }
}
