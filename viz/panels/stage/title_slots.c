/* title_slots.c -- the title of the stage while slots move: one, several, or all at once. */
#include "viz/panels/stage/title.h"

#include "sim/base/bitset.h"
#include "sim/base/text/duration.h"
#include "viz/scene/many.h"

/* One slot, and somebody goes on with it: a mark that is missing will come, or is no longer needed. */
static void title_one_move(const Stage *stage, Title *title)
{
    const MovingSlot *moving = &stage->moving;
    const char *source = stage_host_name(stage, moving->source);
    const char *target = stage_host_name(stage, moving->target);
    uint32_t keys = moving->source_keys + moving->target_keys;
    if (moving->is_over) {
        text_append(&title->head, "Slot %u has moved from %s to %s", moving->slot, source, target);
        if (!stage->state->question_open)
            text_append(&title->under, "%u key%s migrated", keys, keys == 1 ? "" : "s");
        return;
    }
    text_append(&title->head, "Slot %u is moving from %s to %s", moving->slot, source, target);
    if (moving->is_broken)
        text_append(&title->under, "the migration was interrupted: the slot is still open");
    else if (!moving->migrating) text_append(&title->under, "%s has not set MIGRATING yet", source);
    else {
        text_append(&title->under, "%u key%s left at %s", moving->source_keys,
                    moving->source_keys == 1 ? "" : "s", source);
        /* Who owns it may be what a class is asked. */
        if (!stage->state->question_open) text_append(&title->under, ", which still owns the slot");
    }
}

/* The one that is open while many move: which of them it is. */
static void title_one_of_many(const Stage *stage, Title *title)
{
    const OperationModel *operation = &stage->model->operation;
    if (!stage->state->looks_closer || operation->planned <= MANY_SLOTS) return;
    bool has_gone = bitset_has(operation->moved_slots, stage->moving.slot);
    if (title->under.size > 0) text_append(&title->under, "; ");
    text_append(&title->under, "slot %u of %u", operation->moved + !has_gone, operation->planned);
}

/* Slots under migration; a mark that has no counterpart is what interrupted moves leave behind. */
static void title_moves(const Stage *stage, Title *title)
{
    const Model *model = stage->model;
    const OpenSlotModel *first = &model->open_slots.items[0];
    uint32_t count = model->open_slots.count, halves = 0, keys = 0;
    for (uint32_t i = 0; i < count; i++) {
        const OpenSlotModel *entry = &model->open_slots.items[i];
        halves += !(entry->migrating && entry->importing);
        keys += entry->source_keys;
    }
    if (count == 1)
        text_append(&title->head, "Slot %u is moving from %s to %s", first->slot,
                    stage_host_name(stage, first->source), stage_host_name(stage, first->target));
    else text_append(&title->head, "%u slots are migrating", count);
    text_append(&title->under, "%u key%s left at the source", keys, keys == 1 ? "" : "s");
    if (halves > 0) text_append(&title->under, "; %u open on one side only", halves);
}

static void title_atomic(const Stage *stage, Title *title, const AtomicModel *atomic)
{
    const char *source = stage_host_name(stage, atomic->source);
    const char *target = stage_host_name(stage, atomic->target);
    bool is_taken = atomic->taken != SIM_TIME_NEVER,
         has_failed = atomic->takes == ATOMIC_FAILED || atomic->gives == ATOMIC_FAILED;
    bool is_paused = atomic->gives == ATOMIC_PAUSES || atomic->gives == ATOMIC_GRANTS;
    text_append(&title->head, " atomically");
    if (is_taken && is_paused)
        text_append(&title->under, "%s has not been notified: its writes are still paused", source);
    else if (is_taken) text_append(&title->under, "%u keys migrated", atomic->came);
    else if (has_failed)
        text_append(&title->under, "the migration failed: %s keeps the slots", source);
    else if (is_paused)
        text_append(&title->under, "%s pauses all writes until %s owns the slots", source, target);
    else text_append(&title->under, "%s copies the keys and still serves them", source);
}

/* So many that they are shown together. The pace is that of the whole operation: it stands still
 * while one is looking. */
static void title_many(const Stage *stage, Title *title, const OperationModel *operation)
{
    HostId to = operation->parts.count > 0 ? operation->parts.items[0].to : HOST_NONE;
    bool has_one = true, has_plan = operation->planned >= operation->moved;
    for (uint32_t i = 0; i < operation->parts.count; i++)
        has_one &= operation->parts.items[i].to == to;
    uint32_t slots = has_plan ? operation->planned : operation->moved;
    SimSpan took = many_took(stage->model);
    uint64_t pace = (operation->moved * SIM_SEC + took / 2) / took;
    bool has_moved =
        operation->done || (operation->atomic.is_there && operation->moved >= operation->planned);
    text_append(&title->head, "%u slot%s %s", slots, slots == 1 ? "" : "s",
                !has_moved   ? slots == 1 ? "moves" : "move"
                : slots == 1 ? "has moved"
                             : "have moved");
    if (has_one) text_append(&title->head, " to %s", stage_host_name(stage, to));
    if (operation->atomic.is_there) {
        title_atomic(stage, title, &operation->atomic);
        return;
    }
    if (operation->done) {
        text_append(&title->under, "%u keys migrated in %s", operation->keys,
                    duration_text(took, DURATION_ELAPSED).chars);
    } else if (operation->ended) {
        text_append(&title->under, "%u moved; the migration was interrupted", operation->moved);
    } else {
        text_append(&title->under, "%u moved, %llu per second", operation->moved,
                    (unsigned long long)pace);
        if (operation->left > 0)
            text_append(&title->under, ", %s left",
                        duration_text(operation->left, DURATION_ESTIMATE).chars);
    }
}

bool title_slots(const Stage *stage, Title *title)
{
    uint32_t open = stage->model->open_slots.count;
    const OperationModel *many = many_slots(stage->model, stage->state);
    if (many) {
        title_many(stage, title, many);
    } else if (stage->has_moving && open <= 1) {
        title_one_move(stage, title);
        title_one_of_many(stage, title);
    } else if (open > 0) {
        title_moves(stage, title);
    } else {
        return false;
    }
    return true;
}
