/* coverage.c -- see coverage.h. */
#include "viz/figures/gossip/coverage.h"

#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <stdio.h>

#define COUNT_HEIGHT 30.0F
#define BAR_ROOM     42.0F
#define RANGES_MAX   64U /* most ranges drawn for one owner; others are only counted */

float coverage_height(const FigureInput *input)
{
    return COUNT_HEIGHT + (figure_is_portrait(input) ? 0 : BAR_ROOM);
}

static void draw_ranges(Diagram *diagram, const uint64_t *slots, Color color, Rect bar)
{
    uint32_t first = bitset_next(slots, SLOT_COUNT, 0);
    for (uint32_t i = 0; i < RANGES_MAX && first < SLOT_COUNT; i++) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        draw_rect(&diagram->list, range_rect(bar, (uint16_t)first, (uint16_t)(end - 1)), 2, color,
                  STROKE_NONE);
        first = bitset_next(slots, SLOT_COUNT, end);
    }
}

/* Puts a cross on each gap in the coverage, since a gap of a few slots is narrower than a pixel. */
static void mark_gaps(Diagram *diagram, const uint64_t *owned, Rect bar)
{
    uint32_t first = bitset_next_clear(owned, SLOT_COUNT, 0);
    for (uint32_t i = 0; i < RANGES_MAX && first < SLOT_COUNT; i++) {
        uint32_t end = bitset_next(owned, SLOT_COUNT, first);
        symbol_error(diagram,
                     (Point){range_slot_x(bar, (uint16_t)((first + end) / 2)), rect_center(bar).y},
                     11);
        first = bitset_next_clear(owned, SLOT_COUNT, end);
    }
}

void coverage_draw(Diagram *diagram, const FigureInput *input, HostId host, Rect rect)
{
    const TraceState *state = &input->model->state;
    const Theme *colors = &diagram->colors;
    Point at = rect_center(rect_take_bottom(&rect, COUNT_HEIGHT));
    Rect bar = rect_inset(rect, 12, 7);
    bool has_bar = !figure_is_portrait(input);
    uint64_t owned[BITSET_WORDS(SLOT_COUNT)] = {0};
    diagram_object(diagram, OBJECT_SHAPE, host, "coverage");
    if (has_bar) draw_rect(&diagram->list, bar, 2, colors->well, stroke_solid(colors->line2, 1.5F));
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, host, (NodeId)node);
        if (!belief->known) continue;
        const uint64_t *slots = bitpool_words(state->slots, belief->slots);
        for (size_t i = 0; i < ARRAY_LENGTH(owned); i++) owned[i] |= slots[i];
        HostId owner = figure_host_of(input->model, (NodeId)node);
        if (has_bar)
            draw_ranges(diagram, slots,
                        owner == HOST_NONE
                            ? colors->ghost
                            : diagram_fill(diagram, figure_node_look(input->model, owner).shard),
                        bar);
    }
    uint32_t missing = SLOT_COUNT - bitset_count(owned, ARRAY_LENGTH(owned));
    if (has_bar) mark_gaps(diagram, owned, bar);
    Relation relation = {TOPIC_RESULT, host, "knows", "know", .object = HOST_NONE};
    if (missing == 0) relation_state_with(diagram, input, relation, "an owner for every slot");
    else
        relation_state_with(diagram, input, relation, "no owner for %s of the slots",
                            count_text(missing).chars);
    char text[48] = "all slots assigned";
    if (missing > 0)
        snprintf(text, sizeof(text), "%s%s unassigned", count_text(missing).chars,
                 figure_is_narrow(input) ? ""
                 : missing == 1          ? " slot"
                                         : " slots");
    diagram_text(diagram, at,
                 (TextStyle){TEXT_SIZE_LABEL, WEIGHT_BOLD, .align = ALIGN_CENTER, .width = rect.w,
                             .color = missing > 0 ? colors->danger_text : colors->text},
                 text);
}
