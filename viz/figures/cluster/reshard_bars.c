/* reshard_bars.c -- the owners of all slots before the migration, now, and as planned; see reshard_parts.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include <math.h>

#define MANY_RANGES 32U   /* with more slot ranges, those that do not move are dimmed */
#define NAMES_MAX   16U   /* with more sources and targets, the bars name none */
#define GUTTER      66.0F /* the room for the name of a bar */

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

/* Returns the end of the range from `slot` on, whose slots have one owner and either all move or all stay. */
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
    return moving > MANY_RANGES || (all > 2 * MANY_RANGES && !self->diagram->palette.by_position);
}

/* Returns the one colour of all slots that do not move, which is used with more than six shards. */
static Color staying_color(const Diagram *diagram)
{
    return color_mix(diagram->colors.line2, diagram->colors.stage, 0.3F);
}

static Color fill_of(const Bar *bar, uint32_t slot)
{
    const Reshard *self = bar->reshard;
    const Diagram *diagram = self->diagram;
    HostId owner = self->owners[bar->which][slot];
    if (owner == HOST_NONE) return diagram->colors.well;
    Color hue = diagram_fill(diagram, self->shards[owner]);
    if (diagram->palette.by_position)
        return bitset_has(self->moving, slot) ? hue : staying_color(diagram);
    if (bitset_has(self->moving, slot))
        return bar->is_fragmented ? diagram_stroke(diagram, self->shards[owner]) : hue;
    if (bar->is_fragmented) return color_mix(hue, diagram->colors.stage, 0.72F);
    /* Fade more in the light theme: blue mixed evenly with white would be sky blue, the hue of another shard. */
    float fade = diagram->colors.name == THEME_LIGHT ? 0.75F : 0.5F;
    return bar->which == BAR_NOW ? hue : color_mix(hue, diagram->colors.stage, fade);
}

/* Returns the fraction of the slots under `rect` that are migrating. Scattered ones get that share of the height. */
static float moving_share(const Bar *bar, Rect rect)
{
    float scale = SLOT_COUNT / bar->rect.w, left = rect.x - bar->rect.x - 0.5F;
    uint32_t first = (uint32_t)fmaxf(left * scale, 0), count = 0;
    uint32_t end = (uint32_t)fminf((left + rect.w) * scale, SLOT_COUNT);
    for (uint32_t slot = first; slot < end; slot++) count += bitset_has(bar->reshard->moving, slot);
    return (float)count / (rect.w * scale);
}

static void draw_runs(const Bar *bar, bool moving)
{
    const Reshard *self = bar->reshard;
    float painted = 0; /* right edge so far; several slot ranges may share a pixel */
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        end = end_of_run(self, bar->which, slot);
        if (bitset_has(self->moving, slot) != moving) continue;
        Rect rect = {slot_x(bar->rect, slot), bar->rect.y, 0, bar->rect.h};
        rect.w = slot_x(bar->rect, end) - rect.x;
        if (moving) rect.w = fmaxf(rect.w, bar->is_fragmented ? 1 : 3);
        else if (bar->is_fragmented && end < SLOT_COUNT)
            rect.w += 1; /* overlap the next migrating slots, which can be drawn less high */
        if (rect.w <= 0 || rect_right(rect) <= painted) continue;
        painted = rect_right(rect);
        if (moving && bar->is_fragmented && rect.w <= 1)
            rect = rect_take_bottom(
                &rect, fminf(fmaxf(roundf(rect.h * moving_share(bar, rect)), 3), rect.h));
        if (moving) {
            DiagramObject *object =
                diagram_object(self->diagram, OBJECT_SHAPE, HOST_NONE, RESHARD_MOVING);
            object->id += slot * BAR_COUNT + bar->which;
            object->state = bar->which;
            object->first_slot = (uint16_t)slot;
            object->last_slot = (uint16_t)(end - 1);
        }
        draw_rect(&self->diagram->list, rect, 0, fill_of(bar, slot), STROKE_NONE);
    }
}

/* Draws lines between owners, at least 4 px apart, so that small ranges of one colour do not look like one block. */
static void draw_borders(const Bar *bar)
{
    const Reshard *self = bar->reshard;
    const HostId *owners = self->owners[bar->which];
    float edge = bar->rect.x;
    diagram_object(self->diagram, OBJECT_SHAPE, HOST_NONE, "borders")->id += bar->which;
    for (uint32_t slot = 0; (slot = end_of_run(self, bar->which, slot)) < SLOT_COUNT;) {
        float x = slot_x(bar->rect, slot);
        bool is_border = owners[slot] != owners[slot - 1] && x - edge >= 4;
        if (is_border)
            draw_rect(&self->diagram->list, (Rect){x - 1, bar->rect.y, 1, bar->rect.h}, 0,
                      self->diagram->background, STROKE_NONE);
        if (is_border || fill_of(bar, slot) != fill_of(bar, slot - 1)) edge = x;
    }
}

/* Returns the slot being migrated, or else the last one of a running migration, or else SLOT_COUNT. */
static uint32_t cursor_slot(const Reshard *self)
{
    uint32_t count = array_until(&self->last->transfers, self->input->model->state.seq);
    bool is_between =
        self->progress.open_slot == SLOT_COUNT && self->progress.status == MIGRATION_RUNNING;
    return is_between && count > 0 ? self->last->transfers.items[count - 1].slot
                                   : self->progress.open_slot;
}

static void draw_name(const Bar *bar, uint32_t first, uint32_t after)
{
    const Reshard *self = bar->reshard;
    Diagram *diagram = self->diagram;
    HostId owner = self->owners[bar->which][first];
    uint32_t cursor = bar->which == BAR_NOW ? cursor_slot(self) : SLOT_COUNT;
    if (cursor > first && cursor < after)
        *(cursor - first > after - cursor ? &after : &first) = cursor;
    float left = slot_x(bar->rect, first), right = slot_x(bar->rect, after);
    uint16_t shard = self->shards[owner];
    TextStyle style = {RESHARD_TEXT, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .on = fill_of(bar, first), .width = right - left - 6};
    if (style.on == diagram_fill(diagram, shard)) style.color = diagram_ink(diagram, shard);
    reshard_label(diagram, (Point){(left + right) / 2, rect_center(bar->rect).y}, style,
                  self->input->model->state.hosts.items[owner].name);
}

/* Where hues identify the shards, each owner is named in the bar "now", and a target also in the plan. Otherwise the
 * sources are named before, and the targets in the plan. */
static bool is_named(const Bar *bar, HostId owner)
{
    const Reshard *self = bar->reshard;
    bool has_hues = !self->diagram->palette.by_position;
    if (self->sources.host_count + self->targets.host_count > NAMES_MAX) return false;
    if (bar->which == BAR_BEFORE) return !has_hues && bitset_has(self->sources.members, owner);
    return bar->which == BAR_NOW ? has_hues : bitset_has(self->targets.members, owner);
}

/* Names an owner once, in its longest range. */
static void draw_names(const Bar *bar)
{
    const HostId *owners = bar->reshard->owners[bar->which];
    uint16_t first[HOSTS_MAX] = {0}, length[HOSTS_MAX] = {0};
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        end = end_of_run(bar->reshard, bar->which, slot);
        if (owners[slot] == HOST_NONE || end - slot <= length[owners[slot]]) continue;
        first[owners[slot]] = (uint16_t)slot;
        length[owners[slot]] = (uint16_t)(end - slot);
    }
    for (HostId host = 0; host < HOSTS_MAX; host++) {
        if (length[host] > 0 && is_named(bar, host))
            draw_name(bar, first[host], (uint32_t)first[host] + length[host]);
    }
}

/* Marks the slots in which a write would wait or fail, as the other layouts do. Returns whether there are any. */
static bool draw_unserved(const Bar *bar)
{
    Diagram *diagram = bar->reshard->diagram;
    Availability all = {0};
    bool has_any = false;
    const Model *model = bar->reshard->input->model;
    HostId observer = bar->reshard->targets.hosts[0];
    if (!model->hosts.items[observer].is_apart && model->factions.count > 0)
        observer = model->factions.items[0].first;
    availability_from(&all, &model->state, HOST_NONE, observer);
    for (uint32_t i = 0; i < all.ranges.count; i++) {
        const ServiceRange *range = &all.ranges.items[i];
        Rect rect = {slot_x(bar->rect, range->first), bar->rect.y, 0, bar->rect.h};
        rect.w = slot_x(bar->rect, range->last + 1U) - rect.x;
        if (range->state < SERVICE_PAUSED || rect.w < 2) continue;
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "unserved")->id += range->first;
        symbol_availability(diagram, rect, range_state_of(range->state), COLOR_NONE);
        has_any = true;
    }
    availability_deinit(&all);
    return has_any;
}

static void draw_cursor(const Bar *bar)
{
    Diagram *diagram = bar->reshard->diagram;
    uint32_t slot = cursor_slot(bar->reshard);
    float moving = bar->rect.w *
                   (float)bitset_count(bar->reshard->moving, BITSET_WORDS(SLOT_COUNT)) / SLOT_COUNT;
    if (slot == SLOT_COUNT || (moving < 12 && diagram->palette.by_position &&
                               bar->reshard->progress.status == MIGRATION_RUNNING))
        return; /* the marker of the current slot would hide the few moving slots */
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "cursor")->first_slot = (uint16_t)slot;
    draw_rect(&diagram->list,
              (Rect){slot_x(bar->rect, slot) - 2, bar->rect.y - 4, 5, bar->rect.h + 8}, 1,
              diagram->colors.text, stroke_solid(diagram->colors.stage, 1));
}

void reshard_draw_bars(const Reshard *self, Rect *room)
{
    static const char *const names[BAR_COUNT] = {"before", "now", "plan"};
    Diagram *diagram = self->diagram;
    Bar bar = {.reshard = self, .is_fragmented = is_fragmented(self)};
    for (; bar.which < (self->has_plan ? BAR_COUNT : BAR_PLAN); bar.which++) {
        bool is_now = bar.which == BAR_NOW;
        bar.rect = rect_take_top(room, is_now && self->input->area.h > 400 ? 38 : 24);
        rect_take_top(room, 5);
        TextStyle style = {RESHARD_TEXT, .color = diagram->colors.text2};
        if (is_now) style = (TextStyle){20, .weight = WEIGHT_BOLD};
        diagram_label(diagram, (Point){room->x, rect_center(bar.rect).y}, style, "%s",
                      names[bar.which]);
        rect_take_left(&bar.rect, GUTTER);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, names[bar.which]);
        draw_runs(&bar, false);
        draw_runs(&bar, true);
        draw_borders(&bar);
        if (!is_now || !draw_unserved(&bar)) draw_names(&bar);
        if (is_now) draw_cursor(&bar);
    }
}
