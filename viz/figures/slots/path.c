/* path.c -- the arithmetic from a key to its slot (protocol.md §1.1, §1.2); see lookup.h. */
#include "viz/figures/slots/lookup.h"

#include "sim/base/keyslot.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define HEADING     40.0f
#define ROW_MAX     72.0f
#define ROW_GAP     8.0f
#define ZOOM_SLOTS  7u
#define ZOOM_HEIGHT 50.0f

typedef struct Row { /* the columns of one path */
    Rect key, first_arrow, hash, second_arrow, slot;
    float size; /* of its numbers */
} Row;

static Row row_of(const Lookup *lookup, uint32_t index)
{
    Rect rest = lookup->top;
    float count = (float)lookup->path_count, unit = rest.w / 100;
    rect_take_top(&rest, HEADING);
    float height = floorf(fmaxf(fminf((rest.h - 4) / count - ROW_GAP, ROW_MAX), 26));
    if (lookup->stage < STAGE_SLOT) { /* without the bar, what there is stands in the middle */
        float room = lookup->bar.y - rest.y - (height + ROW_GAP) * count;
        bool has_bits = figure_lists(lookup->input, "show", "bits");
        rest.x += unit * (lookup->stage == STAGE_KEY ? 36.5f : has_bits ? 8.5f : 21.5f);
        rest.y += floorf(room * 0.4f);
    }
    rest = (Rect){rest.x, rest.y + (height + ROW_GAP) * (float)index, rest.w, height};
    Row row = {.size = roundf(fmaxf(fminf(height * 0.64f, unit * 4), TEXT_SIZE_SMALL))};
    row.key = rect_take_left(&rest, 27 * unit);
    row.first_arrow = rect_inset(rect_take_left(&rest, 15 * unit), unit, 0);
    row.hash = rect_take_left(&rest, 15 * unit);
    row.second_arrow = rect_inset(rect_take_left(&rest, 26 * unit), unit, 0);
    row.slot = rest;
    return row;
}

/* The hash tag is underlined, and the rest of such a key is pale. */
static void draw_key(Diagram *diagram, TraceText key, Row row)
{
    const Theme *colors = &diagram->colors;
    FigureText name = figure_text(key);
    KeyPart part = keyslot_part(key.chars, key.size);
    DiagramObject *object = diagram_object(diagram, OBJECT_KEY, HOST_NONE, name.chars);
    object->id = OBJECT_KEY; /* its row stays when the key changes, and is not the pin */
    symbol_key(diagram, rect_inset(row.key, 1.5f, 1.5f), row.key.h / 4, colors->well,
               stroke_solid(colors->text, 3));
    TextStyle style = {
        .size = row.size * 0.85f, .weight = WEIGHT_SEMIBOLD, .is_mono = true, .on = colors->well};
    float room = row.key.w - 40, width = diagram_text_width(diagram, style, name.chars);
    style.size = floorf(fmaxf(style.size * fminf(room / fmaxf(width, 1), 1), TEXT_SIZE_SMALL));
    Point at = {row.key.x + 20, rect_center(row.key).y};
    if (part.size == key.size || key.size >= sizeof(name.chars) ||
        diagram_text_width(diagram, style, name.chars) > room + 1) {
        style.width = room;
        diagram_text(diagram, at, style, name.chars);
        return;
    }
    uint32_t ends[] = {0, part.start, part.start + part.size, key.size};
    for (uint32_t i = 0; i < 3; i++) {
        FigureText piece = figure_text((TraceText){key.chars + ends[i], ends[i + 1] - ends[i]});
        style.color = i == 1 ? colors->text : colors->text3;
        diagram_text(diagram, at, style, piece.chars);
        float next = at.x + diagram_text_width(diagram, style, piece.chars);
        float y = at.y + style.size * 0.55f;
        if (i == 1)
            draw_line(&diagram->list, (Point){at.x, y}, (Point){next, y},
                      stroke_solid(colors->text, 4));
        at.x = next;
    }
}

static void draw_step(Diagram *diagram, Rect cell, uint64_t id, const char *label)
{
    float y = rect_center(cell).y + (cell.h < ROW_MAX - 12 ? 8.0f : 0.0f);
    Point points[] = {{cell.x, y}, {rect_right(cell), y}};
    diagram_arrow(diagram, 0, points, 2, (ArrowStyle){0})->id += id;
    TextStyle style = {.is_mono = true, .align = ALIGN_CENTER};
    if (diagram_text_width(diagram, style, label) > cell.w - 16) style.size = TEXT_SIZE_SMALL;
    diagram_label(diagram, (Point){rect_center(cell).x - 6, y - 20}, style, "%s", label);
}

/* The remainder by 16,384 is what is left of the 16 bits without the first two. */
static void draw_bits(Diagram *diagram, const Lookup *lookup, Rect cell, uint16_t hash)
{
    char bits[17] = {0};
    for (uint32_t i = 0; i < 16; i++) bits[i] = hash >> (15 - i) & 1 ? '1' : '0';
    TextStyle style = {.size = TEXT_SIZE_SMALL, .is_mono = true, .color = diagram->colors.text3};
    float y = rect_center(cell).y;
    if (lookup->stage < STAGE_SLOT) style.size = fmaxf(floorf(cell.w / 10), TEXT_SIZE_SMALL);
    else y += cell.h < ROW_MAX - 12 ? -12.0f : 22.0f; /* clear of the arrow */
    float digit = diagram_text_width(diagram, style, "0");
    Point at = {rect_center(cell).x - 8 * digit - 10, y};
    diagram_label(diagram, at, style, "%.2s", bits);
    draw_line(&diagram->list, (Point){at.x - 3, y}, (Point){at.x + 2 * digit + 3, y},
              stroke_solid(style.color, 2));
    style.color = diagram->colors.text;
    diagram_label(diagram, (Point){at.x + 2 * digit + 8, y}, style, "%s", bits + 2);
}

static void draw_slot(Diagram *diagram, const Lookup *lookup, uint16_t slot, Rect box, float size)
{
    const Model *model = lookup->input->model;
    HostId owner = lookup->stage == STAGE_OWNER ? model->holder_host[slot] : HOST_NONE;
    RangeLook look = {owner, slot, slot, slots_shard(model, owner), RANGE_OWNED, .label = ""};
    DiagramObject *range = diagram_range(diagram, look, box);
    diagram_text(diagram, (Point){rect_center(box).x, rect_center(box).y - 2},
                 (TextStyle){.size = size,
                             .weight = WEIGHT_BOLD,
                             .is_mono = true,
                             .align = ALIGN_CENTER,
                             .color = diagram_ink(diagram, look.shard),
                             .on = diagram_fill(diagram, look.shard)},
                 range->name);
}

static void draw_row(Diagram *diagram, const Lookup *lookup, uint32_t index, Row row)
{
    const Path *path = &lookup->paths[index];
    bool has_bits = figure_lists(lookup->input, "show", "bits") && !path->is_asked;
    TextStyle number = {
        .size = row.size, .weight = WEIGHT_SEMIBOLD, .is_mono = true, .align = ALIGN_CENTER};
    diagram_focus(diagram, !path->is_dimmed);
    draw_key(diagram, path->key, row);
    if (lookup->stage < STAGE_HASH) return;
    draw_step(diagram, row.first_arrow, 1 + 2 * index,
              figure_lists(lookup->input, "hide", "crc16") ? "hash" : "CRC16");
    if (path->is_asked) diagram_label(diagram, rect_center(row.hash), number, "?");
    else diagram_label(diagram, rect_center(row.hash), number, "%u", key_hash(path->key));
    if (has_bits) draw_bits(diagram, lookup, row.second_arrow, key_hash(path->key));
    if (lookup->stage < STAGE_SLOT) return;
    char division[16];
    snprintf(division, sizeof(division), "mod %u", lookup->servers ? lookup->servers : SLOT_COUNT);
    draw_step(diagram, row.second_arrow, 2 + 2 * index,
              has_bits && row.key.h < ROW_MAX - 12 ? "" : division);
    if (lookup->servers && !path->is_asked) {
        diagram_label(diagram, rect_center(row.slot), number, "%u",
                      key_hash(path->key) % lookup->servers);
        return;
    }
    if (!path->is_asked) {
        draw_slot(diagram, lookup, path->slot, row.slot, row.size);
        return;
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "unknown slot");
    draw_rect(&diagram->list, row.slot, 0, COLOR_NONE,
              stroke_dashed(diagram->colors.text3, 2, 6, 5));
    diagram_text(diagram, rect_center(row.slot), number, "?");
}

static void draw_headings(Diagram *diagram, const Lookup *lookup)
{
    Row row = row_of(lookup, 0);
    float y = row.key.y - 20;
    TextStyle style = {.color = diagram->colors.text2};
    diagram_label(diagram, (Point){row.key.x, y}, style, "Key");
    style.align = ALIGN_CENTER;
    if (lookup->stage >= STAGE_HASH)
        diagram_label(diagram, (Point){rect_center(row.hash).x, y}, style, "Hash");
    if (lookup->stage >= STAGE_SLOT)
        diagram_label(diagram, (Point){rect_center(row.slot).x, y}, style, "%s",
                      lookup->servers ? "Remainder" : "Slot");
    if (lookup->stage >= STAGE_HASH && figure_lists(lookup->input, "show", "bits"))
        diagram_label(diagram, (Point){rect_center(row.second_arrow).x, y}, style, "Last 14 bits");
}

/* A bracket below the whole of the arithmetic. */
static void draw_fixed(Diagram *diagram, const Lookup *lookup)
{
    Row row = row_of(lookup, lookup->path_count - 1);
    float y = rect_bottom(row.key) + 24, left = row.first_arrow.x;
    float right = rect_right(row.second_arrow);
    Point points[] = {{left, y - 14}, {left, y}, {right, y}, {right, y - 14}};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "bracket");
    draw_polyline(&diagram->list, points, 4, stroke_solid(diagram->colors.text2, 2));
    diagram_flag(diagram, HOST_NONE, FLAG_NOTICE, "never changes", (Point){(left + right) / 2, y},
                 ALIGN_CENTER);
}

void slots_draw_paths(Diagram *diagram, Lookup *lookup)
{
    if (lookup->path_count == 0) return;
    draw_headings(diagram, lookup);
    for (uint32_t i = 0; i < lookup->path_count; i++) {
        Row row = row_of(lookup, i);
        lookup->paths[i].key_box = row.key;
        lookup->paths[i].slot_box = row.slot;
        draw_row(diagram, lookup, i, row);
    }
    diagram_focus(diagram, true);
    if (figure_lists(lookup->input, "show", "steps")) draw_fixed(diagram, lookup);
}

/* --- one slot, magnified --- */

static void draw_pile(Diagram *diagram, const Lookup *lookup, const Pins *pins, uint16_t slot,
                      Rect cell)
{
    float y = cell.y;
    uint32_t hidden = 0;
    for (uint32_t i = 0; i < pins->count; i++) {
        Pin pin = pins->items[i];
        if (pin.slot != slot) continue;
        if (y - KEY_HEIGHT - 6 < lookup->area.y + 26) {
            hidden++;
            continue;
        }
        y -= KEY_HEIGHT + 6;
        pin.card = (Rect){cell.x, y, cell.w, KEY_HEIGHT};
        pin.origin = (Point){rect_center(cell).x, lookup->area.y + KEY_HEIGHT / 2};
        pin.is_highlighted = true;
        pin_draw_card(diagram, lookup->input, &pin);
    }
    if (hidden > 0)
        diagram_label(diagram, (Point){rect_center(cell).x, y - 16},
                      (TextStyle){.size = TEXT_SIZE_SMALL, .align = ALIGN_CENTER}, "and %u more",
                      hidden);
}

void slots_draw_zoom(Diagram *diagram, const Lookup *lookup, const Pins *pins, uint16_t slot)
{
    const Model *model = lookup->input->model;
    uint32_t first = slot < ZOOM_SLOTS / 2 ? 0 : slot - ZOOM_SLOTS / 2;
    if (first + ZOOM_SLOTS > SLOT_COUNT) first = SLOT_COUNT - ZOOM_SLOTS;
    Rect strip = {lookup->area.x, lookup->pin_y - 36 - ZOOM_HEIGHT, lookup->area.w, ZOOM_HEIGHT};
    Rect mark = range_rect(lookup->bar, slot, slot);
    HostId owner = lookup->stage == STAGE_OWNER ? model->holder_host[slot] : HOST_NONE;
    Point lens[] = {{strip.x, rect_bottom(strip)},
                    {rect_right(strip), rect_bottom(strip)},
                    {rect_right(mark), mark.y},
                    {mark.x, mark.y}};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "lens");
    draw_polygon(&diagram->list, lens, ARRAY_LENGTH(lens),
                 color_alpha(diagram_stroke(diagram, slots_shard(model, owner)), 0.16f),
                 STROKE_NONE);
    for (uint32_t i = 0; i < ZOOM_SLOTS; i++) {
        Rect cell = rect_column(strip, i, ZOOM_SLOTS, 4);
        diagram_focus(diagram, first + i == slot);
        draw_slot(diagram, lookup, (uint16_t)(first + i), cell, 28);
        diagram_focus(diagram, true);
        draw_pile(diagram, lookup, pins, (uint16_t)(first + i), cell);
    }
}
