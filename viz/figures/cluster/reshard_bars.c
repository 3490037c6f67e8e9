/* reshard_bars.c -- the owners of all slots before the migration, now, and as planned; see reshard_parts.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include <math.h>

#define MANY_RANGES 32U /* above this, the slots that stay are dimmed */

typedef struct Bar {
    const Reshard *reshard;
    ReshardBar which;
    Rect rect;
    bool is_fragmented;
} Bar;

static float slot_x(Rect bar, uint32_t slot)
{
    return roundf(bar.x + bar.w * (float)slot / SLOT_COUNT);
}

static uint32_t end_of_owner(const HostId *owners, uint32_t slot, uint32_t limit)
{
    HostId owner = owners[slot];
    while (slot < limit && owners[slot] == owner) slot++;
    return slot;
}

/* The end of the slots that have one owner, and either all move or all stay. */
static uint32_t end_of_run(const Reshard *self, ReshardBar bar, uint32_t slot)
{
    uint32_t limit = bitset_has(self->moving, slot)
                         ? bitset_next_clear(self->moving, SLOT_COUNT, slot)
                         : bitset_next(self->moving, SLOT_COUNT, slot);
    return end_of_owner(self->owners[bar], slot, limit);
}

static bool is_fragmented(const Reshard *self)
{
    uint32_t all = 0, moving = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot = end_of_run(self, BAR_PLAN, slot)) {
        moving += bitset_has(self->moving, slot);
        all++;
    }
    return moving > MANY_RANGES || all > 2 * MANY_RANGES;
}

static Color fill_of(const Bar *bar, uint32_t slot)
{
    const Reshard *self = bar->reshard;
    const Diagram *diagram = self->diagram;
    HostId owner = self->owners[bar->which][slot];
    if (owner == HOST_NONE) return diagram->colors.well;
    Color hue = diagram_fill(diagram, self->shards[owner]);
    if (bitset_has(self->moving, slot))
        return bar->is_fragmented ? diagram_stroke(diagram, self->shards[owner]) : hue;
    /* Many targets share one hue, so only its brightness shows what they have received. */
    bool shares_hue = diagram->palette.by_position && self->targets.host_count > SHARD_TARGETS_MAX;
    if (bar->is_fragmented)
        return color_mix(hue, diagram->colors.stage, diagram->palette.by_position ? 0.55F : 0.72F);
    /* Half of blue on white would be sky blue, the hue of another shard. */
    float fade = diagram->colors.name == THEME_LIGHT ? 0.75F : 0.5F;
    return bar->which == BAR_NOW && !shares_hue ? hue : color_mix(hue, diagram->colors.stage, fade);
}

static void draw_runs(const Bar *bar, bool moving)
{
    const Reshard *self = bar->reshard;
    const HostId *owners = self->owners[bar->which];
    float painted = 0; /* several runs may share a pixel */
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        end = end_of_run(self, bar->which, slot);
        if (bitset_has(self->moving, slot) != moving) continue;
        Rect rect = {slot_x(bar->rect, slot), bar->rect.y, 0, bar->rect.h};
        rect.w = slot_x(bar->rect, end) - rect.x;
        if ((rect.w > 6 || (rect.w > 3 && !bar->is_fragmented)) && end < SLOT_COUNT &&
            owners[end] != owners[slot])
            rect.w -= 1;
        if (moving) rect.w = fmaxf(rect.w, bar->is_fragmented ? 1 : 3);
        if (rect.w <= 0 || rect_right(rect) <= painted) continue;
        painted = rect_right(rect);
        if (moving) {
            DiagramObject *object =
                diagram_object(self->diagram, OBJECT_SHAPE, owners[slot], RESHARD_MOVING);
            object->id += slot * BAR_COUNT + bar->which;
            object->state = bar->which;
            object->first_slot = (uint16_t)slot;
            object->last_slot = (uint16_t)(end - 1);
        }
        draw_rect(&self->diagram->list, rect, 0, fill_of(bar, slot), STROKE_NONE);
    }
}

/* The slot that is open, or else the last one of a running migration; SLOT_COUNT. */
static uint32_t cursor_slot(const Reshard *self)
{
    uint32_t count = array_until(&self->last->transfers, self->input->model->state.seq);
    bool is_between =
        self->progress.open_slot == SLOT_COUNT && self->progress.status == MIGRATION_RUNNING;
    return is_between && count > 0 ? self->last->transfers.items[count - 1].slot
                                   : self->progress.open_slot;
}

/* Each range of an owner has its name in the longest part of one colour. */
static void draw_names(const Bar *bar)
{
    const Reshard *self = bar->reshard;
    Diagram *diagram = self->diagram;
    const HostId *owners = self->owners[bar->which];
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        end = end_of_owner(owners, slot, SLOT_COUNT);
        if (owners[slot] == HOST_NONE || slot_x(bar->rect, end) - slot_x(bar->rect, slot) < 20)
            continue;
        uint32_t first = slot, after = slot;
        for (uint32_t at = slot, from = slot, next; at < end; at = next) {
            next = end_of_run(self, bar->which, at);
            if (fill_of(bar, at) != fill_of(bar, from)) from = at;
            if (next - from <= after - first) continue;
            first = from;
            after = next;
        }
        uint32_t cursor = bar->which == BAR_NOW ? cursor_slot(self) : SLOT_COUNT;
        if (cursor > first && cursor < after)
            *(cursor - first > after - cursor ? &after : &first) = cursor;
        float left = slot_x(bar->rect, first), right = slot_x(bar->rect, after);
        uint16_t shard = self->shards[owners[slot]];
        TextStyle style = {bar->which == BAR_NOW && right - left > 56 ? 18 : TEXT_SIZE_DENSE,
                           WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .on = fill_of(bar, first),
                           .width = right - left - 6};
        if (style.on == diagram_fill(diagram, shard)) style.color = diagram_ink(diagram, shard);
        reshard_label(diagram, (Point){(left + right) / 2, rect_center(bar->rect).y}, style,
                      self->input->model->state.hosts.items[owners[slot]].name);
    }
}

static void draw_axis(Diagram *diagram, Rect row)
{
    TextStyle style = {TEXT_SIZE_DENSE, .is_mono = true, .color = diagram->colors.text3};
    float y = rect_center(row).y;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot += SLOT_COUNT / 4) {
        float x = slot_x(row, slot);
        diagram_label(diagram, (Point){x + 5, y}, style, "%s%u", slot == 0 ? "slot " : "", slot);
        draw_line(&diagram->list, (Point){x, y - 6}, (Point){x, rect_bottom(row)},
                  stroke_solid(diagram->colors.line2, 1));
    }
    style.align = ALIGN_RIGHT;
    diagram_label(diagram, (Point){rect_right(row), y}, style, "%u", SLOT_COUNT - 1U);
}

static void draw_cursor(const Bar *bar)
{
    Diagram *diagram = bar->reshard->diagram;
    uint32_t slot = cursor_slot(bar->reshard);
    if (slot == SLOT_COUNT) return;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "cursor");
    draw_rect(&diagram->list,
              (Rect){slot_x(bar->rect, slot) - 2, bar->rect.y - 4, 5, bar->rect.h + 8}, 1,
              diagram->colors.text, stroke_solid(diagram->colors.stage, 1));
}

void reshard_draw_bars(const Reshard *self, Rect *room, float gutter)
{
    static const char *const names[BAR_COUNT] = {"before", "now", "plan"};
    Diagram *diagram = self->diagram;
    bool is_portrait = figure_is_portrait(self->input);
    Bar bar = {.reshard = self, .is_fragmented = is_fragmented(self)};
    Rect axis = rect_take_top(room, is_portrait ? 4 : 22);
    rect_take_left(&axis, gutter);
    if (!is_portrait) draw_axis(diagram, axis);
    for (; bar.which < (self->has_plan ? BAR_COUNT : BAR_PLAN); bar.which++) {
        bool is_now = bar.which == BAR_NOW;
        bar.rect = rect_take_top(room, !is_now ? 22.0F : is_portrait ? 30.0F : 38.0F);
        rect_take_top(room, 5);
        TextStyle style = {TEXT_SIZE_DENSE, .color = diagram->colors.text2};
        if (is_now) style = (TextStyle){20, .weight = WEIGHT_BOLD};
        diagram_label(diagram, (Point){room->x, rect_center(bar.rect).y}, style, "%s",
                      names[bar.which]);
        rect_take_left(&bar.rect, gutter);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, names[bar.which]);
        draw_runs(&bar, false);
        draw_runs(&bar, true);
        draw_names(&bar);
        if (is_now) draw_cursor(&bar);
    }
}
