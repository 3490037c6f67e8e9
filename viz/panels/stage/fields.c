/* fields.c -- many slots that move: beside the source a field with those that are still to go, beside
 * the target one with those that have come, one cell a slot, so that equal areas are equal numbers.
 * Between them they travel as dots. Sources that wait have a dotted line to the target, those that
 * are done a thin one. */
#include "viz/panels/stage/atomic.h"

#include "sim/base/bitset.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define WIDTH          188.0f
#define LEAST_WIDTH    60.0f
#define BAND_LEAST     200.0f /* between the two fields: words stand over it */
#define BAND_LOW       40.0f
#define BAND_HEIGHT    22.0f
#define BAND_WORDS     40.0f /* two lines over it */
#define NODE_GAP       12.0f
#define PADDING        10.0f
#define PADDING_LOW    6.0f
#define HEAD           24.0f
#define SECTIONS_MOST  4u /* sources that have a field of their own at the target */
#define DOTS_A_SECOND  60u
#define DOT_PITCH      12.0f
#define CROSS_MS       900u /* of wall time: the eye can follow a dot */
#define LINE_GAP       6.0f
#define ONLOOKER_WORDS 20.0f /* below a node that only looks on */

/* ---- what goes where ---- */

typedef struct Section { /* slots on the way from one node, or from several, to one */
    HostId from;         /* HOST_NONE: several */
    uint32_t planned, moved, recent;
} Section;

typedef struct Fields {
    const OperationModel *operation;
    HostId source, target;
    Section leaves; /* all that leaves the source */
    Section arrives[SECTIONS_MOST];
    uint32_t count;
    Rect rects[2]; /* at the source, at the target */
    float cell, padding;
    uint32_t columns;
} Fields;

static void add_range(Section *section, const OperationModel *operation,
                      const OperationRange *range)
{
    for (uint32_t slot = range->first; slot <= range->last; slot++) {
        section->moved += bitset_has(operation->moved_slots, slot);
        section->recent += bitset_has(operation->recent_slots, slot);
    }
    section->planned += range->last - range->first + 1u;
}

static Section *section_from(Fields *fields, HostId from)
{
    for (uint32_t i = 0; i < fields->count; i++) {
        if (fields->arrives[i].from == from) return &fields->arrives[i];
    }
    if (fields->count == SECTIONS_MOST) return NULL;
    fields->arrives[fields->count] = (Section){.from = from};
    return &fields->arrives[fields->count++];
}

/* False: there are more sources than fields, and one field stands for all. */
static bool collect(Fields *fields, bool is_one)
{
    const OperationModel *operation = fields->operation;
    fields->leaves = (Section){.from = fields->source};
    fields->count = 0;
    for (uint32_t i = 0; i < operation->plan.count; i++) {
        const OperationRange *range = &operation->plan.items[i];
        bool is_ours = fields->target == HOST_NONE || range->to == fields->target;
        bool leaves = fields->source == HOST_NONE ? is_ours : range->from == fields->source;
        if (leaves) add_range(&fields->leaves, operation, range);
        if (!is_ours) continue;
        Section *section = section_from(fields, is_one ? HOST_NONE : range->from);
        if (!section) return false;
        add_range(section, operation, range);
    }
    return true;
}

/* ---- where ---- */

static float height_of(const Fields *fields, const Section *section)
{
    uint32_t rows = (section->planned + fields->columns - 1) / fields->columns;
    return HEAD + (float)rows * fields->cell;
}

static float height_of_target(const Fields *fields)
{
    float height = fields->padding;
    for (uint32_t i = 0; i < fields->count; i++)
        height += height_of(fields, &fields->arrives[i]) + fields->padding;
    return height;
}

/* Cells of 3 px, or smaller ones when all would not have room. */
static bool choose_cell(Fields *fields, float width, float height)
{
    static const float cells[] = {3, 2, 1.5f, 1};
    for (uint32_t i = 0; i < ARRAY_LENGTH(cells); i++) {
        fields->cell = cells[i];
        fields->columns = (uint32_t)((width - 2 * fields->padding) / cells[i]);
        if (height_of_target(fields) <= height) return true;
    }
    return false;
}

static float clamp(float value, float low, float high)
{
    return fmaxf(low, fminf(value, high));
}

/* Between the two nodes; a side that has none begins at the edge of the room. */
static void find_sides(const Stage *stage, const Fields *fields, float *left, float *right,
                       float middles[2])
{
    Rect room = stage->map.seats.room;
    *left = room.x + NODE_GAP;
    *right = rect_right(room) - NODE_GAP;
    middles[0] = middles[1] = room.y + room.h / 2;
    for (uint32_t i = 0; i < 2; i++) {
        HostId host = i ? fields->target : fields->source;
        if (host == HOST_NONE) continue;
        HostPlace place = stage_seat(stage, host);
        float reach = place.radius * NODE_REACH + NODE_GAP;
        middles[i] = place.at.y;
        if (i) *right = place.at.x - reach;
        else *left = place.at.x + reach;
    }
    HostId before = stage->map.seats.source_before; /* the field glides from there */
    if (!stage->map.seats.lifts && fields->source != HOST_NONE && before != HOST_NONE)
        middles[0] +=
            (stage->plan->places.items[before].at.y - middles[0]) * (1 - stage->map.seats.turned);
    if (fields->source == HOST_NONE) middles[0] = middles[1];
    if (fields->target == HOST_NONE) middles[1] = middles[0];
}

/* Below those who only look on, who stand in a row on top, and their words. */
static Rect free_room(const Stage *stage)
{
    const MigrationModel *migration = &stage->model->migration;
    Rect room = stage->map.seats.room;
    uint64_t moving[BITSET_WORDS_HOSTS] = {0};
    float top = room.y;
    if (stage->map.seats.lifts) return room;
    for (uint32_t i = 0; i < migration->nodes.count; i++)
        bitset_add(moving, migration->nodes.items[i].host);
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        const HostPlace *place = &stage->plan->places.items[i];
        if (bitset_has(moving, i) || stage_is_seatless(&stage->map, i)) continue;
        float words = stage->map.is_low ? 0 : ONLOOKER_WORDS;
        top = fmaxf(top, place->at.y + place->radius * NODE_REACH + words);
    }
    rect_take_top(&room, top - room.y);
    return room;
}

static bool place(const Stage *stage, Fields *fields)
{
    float left, right, middles[2];
    find_sides(stage, fields, &left, &right, middles);
    float width = fminf(WIDTH, (right - left - (stage->map.is_low ? BAND_LOW : BAND_LEAST)) / 2);
    Rect room = free_room(stage);
    fields->padding = stage->map.is_low ? PADDING_LOW : PADDING;
    if (width < LEAST_WIDTH || !choose_cell(fields, width, room.h)) return false;
    width = (float)fields->columns * fields->cell + 2 * fields->padding;
    float heights[2] = {height_of(fields, &fields->leaves) + 2 * fields->padding,
                        height_of_target(fields)};
    for (uint32_t i = 0; i < 2; i++) {
        float y = clamp(middles[i] - heights[i] / 2, room.y, rect_bottom(room) - heights[i]);
        fields->rects[i] = (Rect){i ? right - width : left, y, width, heights[i]};
    }
    return true;
}

static bool find(const Stage *stage, Fields *fields)
{
    const MigrationLayout *seats = &stage->map.seats;
    *fields = (Fields){.operation = stage->many, .source = seats->source, .target = seats->target};
    bool has_seats = seats->form == MOVE_MANY_SLOTS && seats->taken >= 1;
    bool has_nodes = seats->source != HOST_NONE && seats->target != HOST_NONE;
    if (!fields->operation || !has_seats || (!has_nodes && !seats->lifts)) return false;
    if (!collect(fields, !has_nodes)) collect(fields, true);
    if (fields->count == 0 || fields->leaves.planned == 0) return false;
    if (place(stage, fields)) return true;
    return fields->count > 1 && collect(fields, true) && place(stage, fields); /* one for all */
}

/* ---- fields ---- */

static Color hue_of(const Stage *stage, HostId host)
{
    if (host == HOST_NONE) return stage->theme->text2;
    HostLook look = stage_look(stage, host);
    return look.has_hue ? look.fill : stage->theme->text2;
}

/* At the source what has gone is a hole; at the target what is to come is dotted, as on the map. */
static Color cell_color(const Stage *stage, const Section *section, uint32_t index, bool is_dot,
                        Color hue, bool is_target)
{
    const Theme *theme = stage->theme;
    if (index >= section->planned) return theme->panel;
    if (!is_target)
        return index < section->moved ? theme->well : color_mix(hue, theme->panel, 0.2f);
    if (index >= section->moved) return is_dot ? color_mix(hue, theme->panel, 0.45f) : theme->panel;
    bool is_recent = index + section->recent >= section->moved;
    return is_recent ? color_mix(hue, theme->white, 0.72f) : color_mix(hue, theme->panel, 0.2f);
}

static void draw_section(const Stage *stage, const Fields *fields, const Section *section,
                         Rect rect, bool is_target)
{
    const Theme *theme = stage->theme;
    ARRAY_OF(Color) colors = {0};
    uint32_t columns = fields->columns, rows = (section->planned + columns - 1) / columns;
    Color hue = hue_of(stage, is_target ? fields->target : fields->source);
    char words[48], number[16];
    Rect head = rect_take_top(&rect, HEAD);
    if (!is_target) snprintf(words, sizeof(words), "remaining");
    else if (section->from == HOST_NONE) snprintf(words, sizeof(words), "arrived");
    else snprintf(words, sizeof(words), "from %s", stage_host_name(stage, section->from));
    snprintf(number, sizeof(number), "%u",
             is_target ? section->moved : section->planned - section->moved);
    label_in(&stage->ui, head, ALIGN_RIGHT, 0, TYPE_TABLE, theme->text, number);
    head.w -= label_width(&stage->ui, TYPE_TABLE, number) + 6;
    if (label_width(&stage->ui, TYPE_BODY_STRONG, words) <= head.w)
        label_in(&stage->ui, head, ALIGN_LEFT, 0, TYPE_BODY_STRONG,
                 section->moved || !is_target ? theme->text : theme->text3, words);
    array_reserve(NULL, &colors, rows * columns);
    for (uint32_t i = 0; i < rows * columns; i++) {
        bool is_dot = i / columns % 2 == 0 && i % columns % 2 == 0;
        array_push(NULL, &colors, cell_color(stage, section, i, is_dot, hue, is_target));
    }
    draw_cells(stage->list, (Point){rect.x, rect.y}, (uint16_t)columns, (uint16_t)rows,
               fields->cell, colors.items, fields->cell >= 3 ? 0.35f : 0, theme->panel);
    array_deinit(NULL, &colors);
}

static void draw_field(const Stage *stage, const Fields *fields, bool is_target)
{
    Rect rect = fields->rects[is_target];
    const Section *sections = is_target ? fields->arrives : &fields->leaves;
    draw_rect(stage->list, rect, 8, stage->theme->panel, stroke_solid(stage->theme->line2, 1));
    Rect inside = rect_inset(rect, fields->padding, fields->padding / 2);
    for (uint32_t i = 0; i < (is_target ? fields->count : 1); i++) {
        draw_section(stage, fields, &sections[i], inside, is_target);
        rect_take_top(&inside, height_of(fields, &sections[i]) + fields->padding);
    }
}

/* ---- the way between ---- */

/* One dot stands for so many slots that no more than DOTS_A_SECOND fly in a second of wall time, and
 * fewer on a short way, so that each can be seen. */
static uint32_t slots_of_dot(const Stage *stage, uint64_t slots_a_second, float way)
{
    uint64_t most = (uint64_t)(way / DOT_PITCH * 1000 / (float)CROSS_MS) + 1;
    if (most > DOTS_A_SECOND) most = DOTS_A_SECOND;
    static const uint32_t steps[] = {1, 2, 5, 10, 20, 50, 100, 200, 500, 1000};
    uint64_t speed = stage->state->speed_permille > 0 ? (uint64_t)stage->state->speed_permille : 1;
    for (uint32_t i = 0; i < ARRAY_LENGTH(steps); i++) {
        if (slots_a_second * speed / 1000 <= most * steps[i]) return steps[i];
    }
    return SLOT_COUNT;
}

/* Every slot that has gone lately is on its way, at the place that its time says. */
static void draw_dots(const Stage *stage, const Fields *fields, Point from, Point to, uint32_t each)
{
    const RunIndex *index = stage->state->index;
    const Model *model = stage->model;
    uint64_t speed = stage->state->speed_permille > 0 ? (uint64_t)stage->state->speed_permille : 1;
    SimSpan flight = CROSS_MS * speed * SIM_MS / 1000 + 1;
    for (uint32_t i = index ? index->moves.count : 0; i-- > 0;) {
        const KeysMoved *move = &index->moves.items[i];
        if (move->seq > model->state.seq) continue;
        if (move->time + flight <= model->time || move->seq < fields->operation->seq) return;
        bool is_ours = (fields->source == HOST_NONE || move->from == fields->source) &&
                       (fields->target == HOST_NONE || move->to == fields->target);
        if (i % each != 0 || !is_ours) continue;
        float way = (float)(model->time - move->time) / (float)flight;
        float aside = ((float)(i / each % 3) - 1) * BAND_HEIGHT / 4;
        Point at = {from.x + (to.x - from.x) * way, from.y + (to.y - from.y) * way + aside};
        draw_disc(stage->list, at, 3, stage->theme->invert, STROKE_NONE);
    }
}

static void draw_band(const Stage *stage, const Fields *fields)
{
    const Theme *theme = stage->theme;
    const OperationModel *operation = fields->operation;
    Rect source = fields->rects[0], target = fields->rects[1];
    float edge = BAND_HEIGHT / 2 + 4;
    Point from = {rect_right(source), source.y + source.h / 2};
    Point to = {target.x, clamp(from.y, target.y + edge, rect_bottom(target) - edge)};
    SimSpan took = many_took(stage->model);
    uint64_t slots = (operation->moved * SIM_SEC + took / 2) / took;
    uint64_t keys = (operation->keys * SIM_SEC + took / 2) / took;
    uint32_t each = slots_of_dot(stage, slots, to.x - from.x);
    if (operation->atomic.is_there) {
        bool is_high = stage->map.seats.lifts ||
                       fminf(from.y, to.y) - BAND_HEIGHT / 2 - BAND_WORDS >= free_room(stage).y;
        atomic_way(stage, &operation->atomic, from, to, is_high);
        return;
    }
    if (operation->ended) return;
    draw_line(
        stage->list, from, to,
        stroke_solid(color_mix(theme->stage, hue_of(stage, fields->source), 0.35f), BAND_HEIGHT));
    draw_dots(stage, fields, from, to, each);
    char words[64];
    float middle = (from.x + to.x) / 2, y = fminf(from.y, to.y) - BAND_HEIGHT / 2;
    snprintf(words, sizeof(words), "%llu slots/s, %llu keys/s", (unsigned long long)slots,
             (unsigned long long)keys);
    if (label_width(&stage->ui, TYPE_BODY_STRONG, words) > to.x - from.x - 8) return;
    if (!stage->map.seats.lifts && y - BAND_WORDS < free_room(stage).y) return;
    label_draw(&stage->ui, (Point){middle, y - 26}, ALIGN_CENTER, TYPE_BODY_STRONG, theme->text,
               words);
    snprintf(words, sizeof(words), each == 1 ? "1 dot = 1 slot" : "1 dot = %u slots", each);
    label_draw(&stage->ui, (Point){middle, y - 8}, ALIGN_CENTER, TYPE_BODY, theme->text3, words);
}

/* ---- the other sources ---- */

typedef struct OtherSource {
    char words[32]; /* "1366 gone", "1365 wait" */
    bool is_done;
    Rect rect; /* of the words, beside the node */
} OtherSource;

/* False: it is the source of now, or has no seat of its own. */
static bool find_other(const Stage *stage, const Fields *fields, uint32_t index, OtherSource *other)
{
    const Section *section = &fields->arrives[index];
    bool is_seated = !stage->map.seats.lifts && section->from < stage->map.hosts;
    if (section->from == fields->source || !is_seated) return false;
    const HostPlace *place = &stage->plan->places.items[section->from];
    other->is_done = section->moved >= section->planned;
    snprintf(other->words, sizeof(other->words), other->is_done ? "%u moved" : "%u pending",
             section->planned - (other->is_done ? 0 : section->moved));
    other->rect = (Rect){place->at.x + place->radius * NODE_REACH + NODE_GAP, place->at.y - 12,
                         label_width(&stage->ui, TYPE_BODY_STRONG, other->words), 24};
    Rect field = fields->rects[0]; /* of the source of now: it may reach down to the next node */
    return other->rect.y >= rect_bottom(field) || rect_bottom(other->rect) <= field.y;
}

static void draw_others(const Stage *stage, const Fields *fields)
{
    const Theme *theme = stage->theme;
    Rect target = fields->rects[1];
    OtherSource other;
    for (uint32_t i = 0; i < fields->count; i++) {
        if (!find_other(stage, fields, i, &other)) continue;
        Rect plate = other.rect;
        label_in(&stage->ui, plate, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->text2, other.words);
        Point from = {rect_right(plate) + LINE_GAP, plate.y + plate.h / 2};
        Point to = {target.x - LINE_GAP, clamp(from.y, target.y + 12, rect_bottom(target) - 12)};
        if (from.x + 20 > to.x) continue;
        draw_line(stage->list, from, to,
                  other.is_done ? stroke_solid(theme->line2, 1)
                                : stroke_dashed(theme->text3, 1.75f, 2, 6));
    }
}

uint32_t stage_field_rects(const Stage *stage, Rect out[STAGE_FIELDS_MAX])
{
    Fields fields;
    OtherSource other;
    uint32_t count = 0;
    if (!find(stage, &fields)) return 0;
    out[count++] = fields.rects[0];
    out[count++] = fields.rects[1];
    if (fields.operation->atomic.is_there) {
        Rect source = fields.rects[0];
        float words = stage->map.is_low ? 0 : BAND_WORDS,
              top = source.y + (source.h - BAND_HEIGHT) / 2 - words;
        out[count++] = (Rect){rect_right(source), top, fields.rects[1].x - rect_right(source),
                              words + BAND_HEIGHT};
    }
    for (uint32_t i = 0; i < fields.count; i++) {
        if (find_other(stage, &fields, i, &other)) out[count++] = other.rect;
    }
    return count;
}

void stage_fields(const Stage *stage)
{
    Fields fields;
    if (!find(stage, &fields)) return;
    draw_others(stage, &fields);
    draw_band(stage, &fields);
    draw_field(stage, &fields, false);
    draw_field(stage, &fields, true);
}
