/* describe.c -- see describe.h. */
#include "viz/figures/slots/describe.h"

#include "sim/base/text/count.h"
#include "viz/figures/input/describe.h"

#include <stdio.h>

#define RANGES_MAX 3U /* most ranges of one node that are listed */

static FigureText range_text(uint32_t first, uint32_t last)
{
    FigureText text;
    snprintf(text.chars, sizeof(text.chars), first == last ? "slot %u" : "slots %u to %u", first,
             last);
    return text;
}

static void describe_owner(Diagram *diagram, const Model *model, HostId host, uint32_t slots,
                           bool has_count)
{
    const HostId *holders = model->holder_host;
    const char *name = describe_host(model, host);
    FigureText ranges[RANGES_MAX] = {{""}}, tail = {""};
    uint32_t count = 0;
    for (uint32_t first = 0, end = 0; first < SLOT_COUNT; first = end) {
        while (end < SLOT_COUNT && holders[end] == holders[first]) end++;
        if (holders[first] == host && count++ < RANGES_MAX)
            ranges[count - 1] = range_text(first, end - 1);
    }
    if (has_count)
        snprintf(tail.chars, sizeof(tail.chars), ", a total of %s", count_text(slots).chars);
    if (figure_node_look(model, host).is_down)
        description_add(&diagram->description,
                        (Statement){TOPIC_NODES, name, "is down", .plural = "are down"});
    if (count == 0)
        description_add(&diagram->description,
                        (Statement){TOPIC_SLOTS, name, "owns no slots", .plural = "own no slots"});
    for (uint32_t i = 0; i < count && count <= RANGES_MAX; i++)
        description_add(
            &diagram->description,
            (Statement){TOPIC_SLOTS, name, "owns", .object = ranges[i].chars, .tail = tail.chars});
    if (count > RANGES_MAX)
        description_add_text(&diagram->description, TOPIC_SLOTS, "%s owns %s slots in many ranges.",
                             name, count_text(slots).chars);
}

static void describe_rest(Diagram *diagram, const char *subject, uint32_t slots)
{
    if (slots > 0)
        description_add_text(&diagram->description, TOPIC_SLOTS, "%s %s of the slots.", subject,
                             count_text(slots).chars);
}

void slots_describe_owners(Diagram *diagram, const Model *model, const Owners *owners,
                           bool has_counts)
{
    uint32_t unowned = 0, contested = 0, rest = SLOT_COUNT;
    for (uint32_t i = 0; i < owners->count; i++) {
        uint32_t slots = owners->slots[owners->hosts[i]];
        describe_owner(diagram, model, owners->hosts[i], slots, has_counts);
        rest -= slots;
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        unowned += model->holder_host[slot] == HOST_NONE;
        contested += model->contest.count > 0 && model->second_host[slot] != HOST_NONE;
    }
    describe_rest(diagram, "Other nodes own", rest - unowned);
    describe_rest(diagram, "There is no owner for", unowned);
    describe_rest(diagram, "Two nodes claim", contested);
}

void slots_describe_plan(Diagram *diagram, const FigureInput *input)
{
    const OperationModel *operation = slots_operation(input);
    if (!operation || operation->plan.count == 0) return;
    bool has_current = false;
    for (uint32_t i = 0; i < operation->plan.count; i++) {
        PlannedRange range = operation->plan.items[i];
        uint32_t total = (uint32_t)range.last - range.first + 1, moved = 0;
        for (uint32_t slot = range.first; slot <= range.last; slot++)
            moved += bitset_has(operation->moved_slots, slot);
        bool is_current = moved < total && !has_current;
        has_current = has_current || is_current;
        if (operation->plan.count > MOVES_MAX && !is_current) continue;
        char state[96] = "is planned";
        if (moved == total) snprintf(state, sizeof(state), "is complete");
        else if (moved > 0 || operation->ended > 0 || (is_current && operation->atomic.is_there))
            snprintf(state, sizeof(state), "%s, with %s of %s moved",
                     operation->ended > 0 ? "has stopped" : "is under way", count_text(moved).chars,
                     count_text(total).chars);
        description_add_text(
            &diagram->description, TOPIC_RESULT, "The move of %s from %s to %s %s.",
            range_text(range.first, range.last).chars,
            range.from == HOST_NONE ? "no owner" : describe_host(input->model, range.from),
            describe_host(input->model, range.to), state);
    }
    description_add_text(&diagram->description, TOPIC_RESULT, "In all, %s of %s slots have moved.",
                         count_text(operation->moved).chars, count_text(operation->planned).chars);
}

void slots_describe_map(Diagram *diagram, const char *client, MapCounts counts)
{
    description_add_text(&diagram->description, TOPIC_KEYS, "The map of %s %s %s of the slots.",
                         client,
                         counts.stale > 0 ? "is out of date for" : "has the right owner for",
                         counts.stale == 0 && counts.known == SLOT_COUNT
                             ? "all"
                             : count_text(counts.stale > 0 ? counts.stale : counts.known).chars);
}
