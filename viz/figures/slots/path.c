/* path.c -- the arithmetic from a key to its slot (protocol.md §1.1, §1.2); see lookup.h. */
#include "viz/figures/slots/lookup.h"

#include "sim/base/keyslot.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define ZOOM_SLOTS  7u     /* most slots in the magnified view */
#define ZOOM_WIDTH  148.0f /* least width of a magnified slot */
#define ZOOM_HEIGHT 50.0f

/* Draws a key with its hash tag underlined and the rest dimmed; plainly if the learner is being asked about the key. */
static void draw_key(Diagram *diagram, TraceText key, PathRow row, bool is_asked)
{
    const Theme *colors = &diagram->colors;
    FigureText name = figure_text(key);
    KeyPart part = keyslot_part(key.chars, key.size);
    DiagramObject *object = diagram_object(diagram, OBJECT_KEY, HOST_NONE, name.chars);
    /* An id that does not depend on the key, so that a transition keeps this box in place when the key changes. */
    object->id = OBJECT_KEY;
    symbol_key(diagram, rect_inset(row.key, 1.5f, 1.5f), row.key.h / 4, colors->well,
               stroke_solid(colors->text, 3));
    TextStyle style = {.size = row.size * (row.form == PATH_TABLE ? 1 : 0.85f),
                       .weight = WEIGHT_SEMIBOLD,
                       .is_mono = true,
                       .on = colors->well};
    float inset = row.form == PATH_TABLE || row.key.w < 220 ? 8 : 20;
    float room = row.key.w - 2 * inset, width = diagram_text_width(diagram, style, name.chars);
    style.size = floorf(fmaxf(style.size * fminf(room / fmaxf(width, 1), 1), TEXT_SIZE_SMALL));
    Point at = {row.key.x + inset, rect_center(row.key).y};
    if (row.form == PATH_CHAIN)
        at.x += fmaxf(room - diagram_text_width(diagram, style, name.chars), 0) / 2;
    if (is_asked || part.size == key.size || key.size >= sizeof(name.chars) ||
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

static const char *hash_name(const Lookup *lookup)
{
    return figure_lists(lookup->input, "hide", "crc16") ? "hash" : "CRC16";
}

static CountText division_name(const Lookup *lookup)
{
    CountText text;
    snprintf(text.chars, sizeof(text.chars), "mod %u",
             lookup->servers ? lookup->servers : SLOT_COUNT);
    return text;
}

static void draw_step(Diagram *diagram, PathForm form, Rect cell, uint64_t id, const char *label)
{
    Point center = rect_center(cell);
    float y = center.y + (form == PATH_WIDE && cell.h < PATH_ROW_MAX - 12 ? 8.0f : 0.0f);
    Point across[] = {{cell.x, y}, {rect_right(cell), y}};
    Point down[] = {{center.x, cell.y}, {center.x, rect_bottom(cell)}};
    diagram_arrow(diagram, 0, form == PATH_CHAIN ? down : across, 2, (ArrowStyle){0})->id += id;
    TextStyle style = {.is_mono = true};
    if (form == PATH_CHAIN)
        diagram_label(diagram, (Point){center.x + 16, y - 4}, style, "%s", label);
    if (form != PATH_WIDE) return;
    style.align = ALIGN_CENTER;
    if (diagram_text_width(diagram, style, label) > cell.w - 16) style.size = TEXT_SIZE_SMALL;
    diagram_label(diagram, (Point){rect_center(cell).x - 6, y - 20}, style, "%s", label);
}

/* Draws the 16 bits of the hash. The slot, the hash modulo 16,384, is the lower 14 of them. */
static void draw_bits(Diagram *diagram, const Lookup *lookup, PathRow row, uint16_t hash)
{
    char bits[17] = {0};
    for (uint32_t i = 0; i < 16; i++) bits[i] = hash >> (15 - i) & 1 ? '1' : '0';
    TextStyle style = {.size = TEXT_SIZE_SMALL, .is_mono = true, .color = diagram->colors.text3};
    float y = row.bits.y;
    if (lookup->stage < STAGE_SLOT)
        style.size = fmaxf(floorf(row.second_arrow.w / 10), TEXT_SIZE_SMALL);
    float digit = diagram_text_width(diagram, style, "0");
    Point at = {row.bits.x - 8 * digit - 10, y};
    diagram_label(diagram, at, style, "%.2s", bits);
    draw_line(&diagram->list, (Point){at.x - 3, y}, (Point){at.x + 2 * digit + 3, y},
              stroke_solid(style.color, 2));
    style.color = diagram->colors.text;
    diagram_label(diagram, (Point){at.x + 2 * digit + 8, y}, style, "%s", bits + 2);
    description_add_text(&diagram->description, TOPIC_KEYS, "The last 14 bits of %u are %s.", hash,
                         bits + 2);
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

static void describe_path(Diagram *diagram, const Lookup *lookup, const Path *path)
{
    Description *description = &diagram->description;
    FigureText key = figure_text(path->key), result = {""};
    KeyPart part = keyslot_part(path->key.chars, path->key.size);
    uint32_t hash = key_crc16(path->key), divisor = lookup->servers ? lookup->servers : SLOT_COUNT;
    if (lookup->stage < STAGE_HASH || path->is_asked) {
        description_add_text(description, TOPIC_KEYS, "The key %s is shown without its hash.",
                             key.chars);
        return;
    }
    if (lookup->stage >= STAGE_SLOT)
        snprintf(result.chars, sizeof(result.chars), ", which modulo %u is %s%u", divisor,
                 lookup->servers ? "" : "slot ", hash % divisor);
    if (part.size < path->key.size)
        description_add_text(
            description, TOPIC_KEYS, "Only the tag %s of the key %s is hashed, to %u%s.",
            figure_text((TraceText){path->key.chars + part.start, part.size}).chars, key.chars,
            hash, result.chars);
    else
        description_add_text(description, TOPIC_KEYS, "The key %s has the hash %u%s.", key.chars,
                             hash, result.chars);
}

static void draw_row(Diagram *diagram, const Lookup *lookup, uint32_t index, PathRow row)
{
    const Path *path = &lookup->paths[index];
    bool has_bits = figure_lists(lookup->input, "show", "bits") && !path->is_asked;
    TextStyle number = {
        .size = row.size, .weight = WEIGHT_SEMIBOLD, .is_mono = true, .align = ALIGN_CENTER};
    diagram_focus(diagram, !path->is_dimmed);
    draw_key(diagram, path->key, row, path->is_asked);
    describe_path(diagram, lookup, path);
    if (lookup->stage < STAGE_HASH) return;
    draw_step(diagram, row.form, row.first_arrow, 1 + 2 * index, hash_name(lookup));
    if (path->is_asked) diagram_label(diagram, rect_center(row.hash), number, "?");
    else diagram_label(diagram, rect_center(row.hash), number, "%u", key_crc16(path->key));
    if (has_bits) draw_bits(diagram, lookup, row, key_crc16(path->key));
    if (lookup->stage < STAGE_SLOT) return;
    bool is_crowded = has_bits && row.form == PATH_WIDE && row.key.h < PATH_ROW_MAX - 12;
    draw_step(diagram, row.form, row.second_arrow, 2 + 2 * index,
              is_crowded ? "" : division_name(lookup).chars);
    if (lookup->servers && !path->is_asked) {
        diagram_label(diagram, rect_center(row.slot), number, "%u",
                      key_crc16(path->key) % lookup->servers);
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

/* Draws the heading of the key, the hash or the slot: above it, or at its left in the vertical form PATH_CHAIN.
 * PATH_TABLE also shows `operation`, such as "CRC16", below the heading. */
static void draw_heading(Diagram *diagram, const Lookup *lookup, PathRow row, Rect part,
                         const char *heading, const char *operation)
{
    bool is_key = part.x == row.key.x && part.y == row.key.y;
    TextStyle style = {.align = is_key ? ALIGN_LEFT : ALIGN_CENTER, .color = diagram->colors.text2};
    Point at = {is_key ? part.x : rect_center(part).x, part.y - 20};
    if (row.form == PATH_CHAIN) {
        at = (Point){lookup->top.x, rect_center(part).y};
        style.align = ALIGN_LEFT;
    }
    if (row.form == PATH_TABLE && operation) {
        TextStyle code = {.size = TEXT_SIZE_SMALL, .is_mono = true, .align = ALIGN_CENTER};
        diagram_label(diagram, (Point){at.x, at.y + 2}, code, "%s", operation);
        at.y -= 26;
    }
    diagram_label(diagram, at, style, "%s", heading);
}

static void draw_headings(Diagram *diagram, const Lookup *lookup)
{
    PathRow row = slots_path_row(lookup, 0);
    bool names_hash = !figure_lists(lookup->input, "hide", "crc16");
    draw_heading(diagram, lookup, row, row.key, "Key", NULL);
    if (lookup->stage < STAGE_HASH) return;
    draw_heading(diagram, lookup, row, row.hash, "Hash", names_hash ? hash_name(lookup) : NULL);
    if (lookup->stage >= STAGE_SLOT)
        draw_heading(diagram, lookup, row, row.slot, lookup->servers ? "Remainder" : "Slot",
                     division_name(lookup).chars);
    if (row.form == PATH_WIDE && figure_lists(lookup->input, "show", "bits"))
        draw_heading(diagram, lookup, row, row.second_arrow, "Last 14 bits", NULL);
}

/* Draws a bracket labelled "never changes" along the arrows from a key through its hash to its slot. */
static void draw_fixed(Diagram *diagram, const Lookup *lookup)
{
    PathRow row = slots_path_row(lookup, lookup->path_count - 1);
    float y = rect_bottom(row.key) + 24, left = row.first_arrow.x, top = row.first_arrow.y + 4;
    float right = rect_right(row.second_arrow), bottom = rect_bottom(row.second_arrow) - 4;
    Point below[] = {{left, y - 14}, {left, y}, {right, y}, {right, y - 14}};
    Point beside[] = {
        {right - 2, top}, {right + 12, top}, {right + 12, bottom}, {right - 2, bottom}};
    bool is_beside = row.form == PATH_CHAIN;
    description_add_text(&diagram->description, TOPIC_VERDICT,
                         "The slot of a key never changes, but its owner can.");
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "bracket");
    draw_polyline(&diagram->list, is_beside ? beside : below, 4,
                  stroke_solid(diagram->colors.text2, 2));
    diagram_flag(diagram, HOST_NONE, FLAG_NOTICE, "never changes",
                 is_beside ? (Point){right - 4, rect_center(row.hash).y}
                           : (Point){(left + right) / 2, y},
                 ALIGN_CENTER);
}

void slots_draw_paths(Diagram *diagram, Lookup *lookup)
{
    if (lookup->path_count == 0) return;
    draw_headings(diagram, lookup);
    for (uint32_t i = 0; i < lookup->path_count; i++) {
        PathRow row = slots_path_row(lookup, i);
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
    uint32_t count = ZOOM_SLOTS;
    while (count > 3 && (float)count * ZOOM_WIDTH > lookup->area.w + 4) count -= 2;
    uint32_t first = slot < count / 2 ? 0 : slot - count / 2;
    if (first + count > SLOT_COUNT) first = SLOT_COUNT - count;
    Rect strip = {lookup->area.x, lookup->pin_y - 36 - ZOOM_HEIGHT, lookup->area.w, ZOOM_HEIGHT};
    if (lookup->is_portrait) strip.y -= 72;
    Rect mark = range_rect(lookup->bar, slot, slot);
    HostId owner = lookup->stage == STAGE_OWNER ? model->holder_host[slot] : HOST_NONE;
    Point lens[] = {{strip.x, rect_bottom(strip)},
                    {rect_right(strip), rect_bottom(strip)},
                    {rect_right(mark), mark.y},
                    {mark.x, mark.y}};
    description_add_text(&diagram->description, TOPIC_KEYS,
                         "Slot %u and its neighbours are magnified.", slot);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "lens");
    draw_polygon(&diagram->list, lens, ARRAY_LENGTH(lens),
                 color_alpha(diagram_stroke(diagram, slots_shard(model, owner)), 0.16f),
                 STROKE_NONE);
    for (uint32_t i = 0; i < count; i++) {
        Rect cell = rect_column(strip, i, count, 4);
        diagram_focus(diagram, first + i == slot);
        draw_slot(diagram, lookup, (uint16_t)(first + i), cell, 28);
        diagram_focus(diagram, true);
        draw_pile(diagram, lookup, pins, (uint16_t)(first + i), cell);
    }
}
