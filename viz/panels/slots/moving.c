/* moving.c -- slots that an operation moves, on the map: those that wait are dotted in the hue of
 * their target, those of the last second are bright. What has gone before has the plain hue of its
 * new owner. */
#include "viz/panels/slots/slots.h"

#include "sim/base/bitset.h"

#define DOT_MIX    0.75f /* towards the hue of the target */
#define RECENT_MIX 0.72f /* towards white */
#define DOTS_APART 2u    /* every second cell of every second row */

static bool has_dot(const SlotView *view, uint32_t slot)
{
    MapCell cell = slots_cell(view->is_hilbert, slot);
    return cell.column % DOTS_APART == 0 && cell.row % DOTS_APART == 0;
}

void slots_color_moving(const SlotView *view, Color of_slot[SLOT_COUNT])
{
    const OperationModel *operation = view->many;
    if (!operation) return;
    for (uint32_t i = 0; i < operation->plan.count; i++) {
        const PlannedRange *range = &operation->plan.items[i];
        Color hue = slots_host_hue(view, range->to);
        for (uint32_t slot = range->first; slot <= range->last; slot++) {
            bool waits = !bitset_has(operation->moved_slots, slot) && operation->ended == 0;
            if (waits && has_dot(view, slot))
                of_slot[slot] = color_mix(of_slot[slot], hue, DOT_MIX);
        }
    }
    for (uint32_t slot = bitset_next(operation->recent_slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(operation->recent_slots, SLOT_COUNT, slot + 1))
        of_slot[slot] = color_mix(of_slot[slot], view->palette.theme->white, RECENT_MIX);
}
