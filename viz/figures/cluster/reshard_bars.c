/* reshard_bars.c -- the owners of all slots before the migration, now, and as planned; see reshard_parts.h. */
#include "viz/figures/cluster/reshard_parts.h"

#include <math.h>

#define MANY_RANGES 32U   /* with more slot ranges, those that do not move are dimmed */
#define WIDE_RANGE  80.0F /* a slot range this wide always shows its owner's name */

typedef struct Bar {
    const Reshard *reshard;
    ReshardBar which;
    Rect rect;
    bool is_fragmented;
    bool names_bystanders; /* names fit into the bar for owners not drawn individually */
    bool names_subjects;   /* names fit into the bar for sources and targets drawn individually */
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
    const HostId *owners = self->owners[bar->which];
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
                diagram_object(self->diagram, OBJECT_SHAPE, owners[slot], RESHARD_MOVING);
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

static bool has_column(const ReshardRow *row, HostId host)
{
    return !row->is_grouped && row->columns[row->column_of[host]].host == host;
}

static bool is_subject(const Reshard *self, HostId host)
{
    return has_column(&self->sources, host) || has_column(&self->targets, host);
}

static float name_width(const Reshard *self, HostId host)
{
    return diagram_text_width(self->diagram,
                              (TextStyle){TEXT_SIZE_DENSE, .weight = WEIGHT_SEMIBOLD},
                              self->input->model->state.hosts.items[host].name);
}

/* Decides whether owners' names fit into the slot bars. It decides once for all sources and targets that are drawn
 * individually, and once for all other nodes. */
static void choose_names(Bar *bar, float width)
{
    const Reshard *self = bar->reshard;
    uint16_t longest[HOSTS_MAX] = {0};
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        HostId owner = self->owners[BAR_BEFORE][slot];
        end = end_of_run(self, BAR_BEFORE, slot);
        if (owner != HOST_NONE && end - slot > longest[owner])
            longest[owner] = (uint16_t)(end - slot);
    }
    bar->names_subjects = bar->names_bystanders = true;
    for (HostId host = 0; host < HOSTS_MAX; host++) {
        if (longest[host] == 0 ||
            width * (float)longest[host] / SLOT_COUNT >= name_width(self, host) + 7)
            continue;
        if (is_subject(self, host)) bar->names_subjects = false;
        else bar->names_bystanders = false;
    }
}

/* Names each individually drawn source and target above its first slot range. Returns false if `row` is too short. */
static bool draw_callouts(const Reshard *self, Rect row)
{
    Diagram *diagram = self->diagram;
    uint64_t left[BITSET_WORDS_HOSTS] = {0};
    float needed = 0, taken = row.x;
    for (HostId host = 0; host < HOSTS_MAX; host++) {
        if (self->shares[BAR_BEFORE][host] == 0 || !is_subject(self, host)) continue;
        bitset_add(left, host);
        needed += name_width(self, host) + 8;
    }
    if (needed > row.w) return false;
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        HostId host = self->owners[BAR_BEFORE][slot];
        end = end_of_owner(self->owners[BAR_BEFORE], slot, SLOT_COUNT);
        if (host == HOST_NONE || !bitset_has(left, host)) continue;
        bitset_remove(left, host);
        float width = name_width(self, host) + 8, middle = slot_x(row, (slot + end) / 2);
        float x = fminf(fmaxf(middle - width / 2, taken), rect_right(row) - needed) + width / 2;
        diagram_label(diagram, (Point){x, row.y + 9},
                      (TextStyle){TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER}, "%s",
                      self->input->model->state.hosts.items[host].name);
        draw_line(&diagram->list, (Point){x, rect_bottom(row) - 7},
                  (Point){middle, rect_bottom(row)}, stroke_solid(diagram->colors.text, 1.5F));
        taken = x + width / 2;
        needed -= width;
    }
    return true;
}

static bool is_wide(const Bar *bar, uint32_t first, uint32_t after)
{
    return slot_x(bar->rect, after) - slot_x(bar->rect, first) >= WIDE_RANGE;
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
    TextStyle style = {bar->which == BAR_NOW && right - left > 56 ? 18 : TEXT_SIZE_DENSE,
                       WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .on = fill_of(bar, first),
                       .width = right - left - 6};
    if (style.on == diagram_fill(diagram, shard)) style.color = diagram_ink(diagram, shard);
    reshard_label(diagram, (Point){(left + right) / 2, rect_center(bar->rect).y}, style,
                  self->input->model->state.hosts.items[owner].name);
}

/* Draws each owner's name in every wide single-coloured part of its range, or else in the longest part. */
static void draw_names(const Bar *bar)
{
    const Reshard *self = bar->reshard;
    const HostId *owners = self->owners[bar->which];
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        end = end_of_owner(owners, slot, SLOT_COUNT);
        if (owners[slot] == HOST_NONE ||
            (bar->which == BAR_NOW && reshard_look(self, owners[slot]).is_down))
            continue;
        bool is_named =
            is_subject(self, owners[slot]) ? bar->names_subjects : bar->names_bystanders;
        if (slot_x(bar->rect, end) - slot_x(bar->rect, slot) < 20) continue;
        uint32_t first = slot, after = slot;
        for (uint32_t at = slot, from = slot; at < end;) {
            at = end_of_run(self, bar->which, at);
            if (at < end && fill_of(bar, at) == fill_of(bar, from)) continue;
            if (is_wide(bar, from, at)) draw_name(bar, from, at);
            if (at - from > after - first) {
                first = from;
                after = at;
            }
            from = at;
        }
        if (is_named && !is_wide(bar, first, after)) draw_name(bar, first, after);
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
    if (row.w / 4 < diagram_text_width(diagram, style, "12288 16383") + 5) return;
    style.align = ALIGN_RIGHT;
    diagram_label(diagram, (Point){rect_right(row), y}, style, "%u", SLOT_COUNT - 1U);
}

/* Marks the slots of owners that are down, as the slot bar of the other layouts does. */
static void draw_unserved(const Bar *bar)
{
    const Reshard *self = bar->reshard;
    const HostId *owners = self->owners[BAR_NOW];
    for (uint32_t slot = 0, end; slot < SLOT_COUNT; slot = end) {
        end = end_of_owner(owners, slot, SLOT_COUNT);
        if (owners[slot] == HOST_NONE || !reshard_look(self, owners[slot]).is_down) continue;
        float x = slot_x(bar->rect, slot);
        diagram_object(self->diagram, OBJECT_SHAPE, owners[slot], "unserved")->id += slot;
        symbol_availability(
            self->diagram,
            (Rect){x, bar->rect.y, fmaxf(slot_x(bar->rect, end) - x, 2), bar->rect.h},
            RANGE_REFUSED, COLOR_NONE);
    }
}

static void draw_cursor(const Bar *bar)
{
    Diagram *diagram = bar->reshard->diagram;
    uint32_t slot = cursor_slot(bar->reshard);
    float moving = bar->rect.w *
                   (float)bitset_count(bar->reshard->moving, BITSET_WORDS(SLOT_COUNT)) / SLOT_COUNT;
    if (slot == SLOT_COUNT || (moving < 12 && diagram->palette.by_position))
        return; /* the marker of the current slot would hide the few moving slots */
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "cursor");
    draw_rect(&diagram->list,
              (Rect){slot_x(bar->rect, slot) - 2, bar->rect.y - 4, 5, bar->rect.h + 8}, 1,
              diagram->colors.text, stroke_solid(diagram->colors.stage, 1));
}

void reshard_draw_key(const Reshard *self, Rect *row)
{
    Diagram *diagram = self->diagram;
    const struct {
        const char *text;
        const ReshardRow *owners;
    } entries[] = {
        {"not moving", NULL}, {"at source", &self->sources}, {"at target", &self->targets}};
    TextStyle style = {TEXT_SIZE_DENSE, .color = diagram->colors.text2};
    for (size_t i = 0; i < ARRAY_LENGTH(entries); i++) {
        const ReshardRow *owners = entries[i].owners;
        uint32_t hues = owners && owners->host_count <= SHARD_TARGETS_MAX ? owners->host_count : 1;
        Rect swatch = rect_inset(rect_take_left(row, 24), 0, row->h / 2 - 7);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "legend");
        for (uint32_t k = 0; k < hues; k++)
            draw_rect(&diagram->list, rect_column(swatch, k, hues, 0), 0,
                      owners ? diagram_fill(diagram, self->shards[owners->hosts[k]])
                             : staying_color(diagram),
                      STROKE_NONE);
        diagram_label(diagram, (Point){row->x + 5, rect_center(*row).y}, style, "%s",
                      entries[i].text);
        rect_take_left(row, diagram_text_width(diagram, style, entries[i].text) + 15);
    }
}

void reshard_draw_bars(const Reshard *self, Rect *room, float gutter)
{
    static const char *const names[BAR_COUNT] = {"before", "now", "plan"};
    Diagram *diagram = self->diagram;
    bool is_portrait = figure_is_portrait(self->input);
    Bar bar = {.reshard = self, .is_fragmented = is_fragmented(self)};
    choose_names(&bar, room->w - gutter);
    /* Names that do not fit into the bars go above them, unless the hues already identify the nodes. */
    bool has_callouts = !bar.names_subjects && diagram->palette.by_position;
    bar.names_subjects = !has_callouts;
    Rect axis = rect_take_top(room, has_callouts ? 26.0F : is_portrait ? 4.0F : 22.0F);
    rect_take_left(&axis, gutter);
    if (!(has_callouts && draw_callouts(self, axis)) && !is_portrait) draw_axis(diagram, axis);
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
        if (is_now) draw_unserved(&bar);
        draw_borders(&bar);
        draw_names(&bar);
        if (is_now) draw_cursor(&bar);
    }
}
