/* diagram.c -- implements the objects, shard colours and texts of a figure's still picture; see diagram.h. */
#include "viz/figures/diagram/diagram.h"

#include "sim/base/hash/hash.h"
#include "viz/draw/contrast.h"
#include "viz/draw/letters.h"
#include "viz/draw/transform.h"
#include "viz/ui/rect.h"
#include "viz/ui/type.h"

#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define DIMMING   0.68f /* how far a colour out of focus is mixed towards the background */
#define TEXT_SIZE 256
#define ELLIPSIS  "\xE2\x80\xA6"

void diagram_begin(Diagram *diagram, const TextMetrics *metrics, const ShardPalette *palette)
{
    draw_clear(&diagram->list);
    array_clear(&diagram->objects);
    array_clear(&diagram->paths);
    description_clear(&diagram->description);
    diagram->metrics = metrics;
    diagram->is_dense = false;
    diagram->default_zoom = 0;
    diagram->zoom_title[0] = '\0';
    diagram->palette = *palette;
    diagram->background = palette->theme->stage;
    diagram_focus(diagram, true);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "");
}

void diagram_deinit(Diagram *diagram)
{
    draw_deinit(&diagram->list);
    array_deinit(NULL, &diagram->objects);
    array_deinit(NULL, &diagram->paths);
    description_deinit(&diagram->description);
}

/* --- objects --- */

DiagramObject *diagram_object(Diagram *diagram, ObjectKind kind, HostId host, const char *name)
{
    DiagramObject object = {
        .kind = kind,
        .id = hash_u64(hash_bytes(HASH_START, name, strlen(name)), (uint64_t)kind << 32 | host),
        .host = host,
        .in_focus = diagram->in_focus,
        .first = diagram->list.items.count};
    snprintf(object.name, sizeof(object.name), "%s", name);
    array_push(NULL, &diagram->objects, object);
    return &diagram->objects.items[diagram->objects.count - 1];
}

const DiagramObject *diagram_find(const Diagram *diagram, ObjectKind kind, HostId host,
                                  const char *name)
{
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *object = &diagram->objects.items[i];
        if (object->kind == kind && (host == HOST_NONE || object->host == host) &&
            (!name || strcmp(object->name, name) == 0))
            return object;
    }
    return NULL;
}

static Rect joined(Rect a, Rect b)
{
    float left = fminf(a.x, b.x), top = fminf(a.y, b.y);
    return (Rect){left, top, fmaxf(rect_right(a), rect_right(b)) - left,
                  fmaxf(rect_bottom(a), rect_bottom(b)) - top};
}

bool diagram_is_host(const DiagramObject *object)
{
    return (object->kind == OBJECT_NODE || object->kind == OBJECT_CLIENT) &&
           object->host < HOSTS_MAX;
}

Rect diagram_item_bounds(const DrawList *list, const DrawItem *item, const TextMetrics *metrics)
{
    if (item->kind == DRAW_TEXT) {
        float width = text_width(metrics, item->face, item->size, list->chars.items + item->first);
        float height = 2 * type_cap_middle(item->size);
        float before = item->align == ALIGN_LEFT ? 0 : item->align == ALIGN_CENTER ? 0.5f : 1;
        return (Rect){item->rect.x - before * width, item->rect.y - height, width, height};
    }
    if (!draw_item_has_points(item)) return item->rect;
    const Point *points = list->points.items + item->first;
    Rect bounds = {points[0].x, points[0].y, 0, 0};
    for (uint32_t i = 1; i < item->count; i++)
        bounds = joined(bounds, (Rect){points[i].x, points[i].y, 0, 0});
    return bounds;
}

Rect diagram_box(Point a, Point b, float margin)
{
    return rect_inset(joined((Rect){a.x, a.y, 0, 0}, (Rect){b.x, b.y, 0, 0}), -margin, -margin);
}

bool diagram_covers(const Diagram *diagram, unsigned kinds, Rect rect)
{
    const DiagramObject *object = diagram->objects.items,
                        *last = object + diagram->objects.count - 1;
    for (uint32_t i = 0; i < diagram->list.items.count; i++) {
        const DrawItem *item = &diagram->list.items.items[i];
        while (object < last && object[1].first <= i) object++;
        if (!(kinds >> object->kind & 1) || item->kind == DRAW_CLIP || item->kind == DRAW_UNCLIP)
            continue;
        for (uint32_t k = 1; item->kind == DRAW_LINE && k < item->count; k++) {
            const Point *ends = &diagram->list.points.items[item->first + k - 1];
            if (rect_meets(rect, diagram_box(ends[0], ends[1], 0))) return true;
        }
        Rect box = diagram_item_bounds(&diagram->list, item, diagram->metrics);
        bool surrounds = object->kind == OBJECT_SHAPE &&
                         rect_contains(box, (Point){rect.x, rect.y}) &&
                         rect_contains(box, (Point){rect_right(rect), rect_bottom(rect)});
        if (item->kind != DRAW_LINE && !surrounds && rect_meets(rect, box)) return true;
    }
    return false;
}

static Rect bounds_of(const Diagram *diagram, const DiagramObject *object)
{
    Rect all = {0};
    bool is_first = true;
    for (uint32_t i = 0; i < object->count; i++) {
        const DrawItem *item = &diagram->list.items.items[object->first + i];
        if (item->kind == DRAW_CLIP || item->kind == DRAW_UNCLIP) continue;
        Rect bounds = diagram_item_bounds(&diagram->list, item, diagram->metrics);
        all = is_first ? bounds : joined(all, bounds);
        is_first = false;
    }
    return all;
}

void diagram_finish(Diagram *diagram)
{
    uint32_t kept = 0, total = diagram->objects.count;
    for (uint32_t i = 0; i < total; i++) {
        DiagramObject object = diagram->objects.items[i];
        uint32_t end =
            i + 1 < total ? diagram->objects.items[i + 1].first : diagram->list.items.count;
        object.count = end - object.first;
        if (object.count == 0) continue;
        if (object.bounds.w <= 0) object.bounds = bounds_of(diagram, &object);
        diagram->objects.items[kept++] = object;
    }
    diagram->objects.count = kept;
}

/* --- colours --- */

bool diagram_focus(Diagram *diagram, bool in_focus)
{
    const Theme *theme = diagram->palette.theme;
    bool before = diagram->in_focus;
    diagram->in_focus = in_focus;
    diagram->colors = *theme;
    if (!in_focus) {
        diagram->colors.text = theme->text2;
        diagram->colors.text2 = theme->text3;
    }
    return before;
}

Color diagram_fill(const Diagram *diagram, uint16_t shard)
{
    Color fill, ink;
    shard_hue(&diagram->palette, shard, &fill, &ink);
    return diagram->in_focus ? fill : color_mix(fill, diagram->colors.stage, DIMMING);
}

Color diagram_ink(const Diagram *diagram, uint16_t shard)
{
    Color fill, ink;
    shard_hue(&diagram->palette, shard, &fill, &ink);
    return color_readable(diagram->in_focus ? ink : diagram->colors.text,
                          diagram_fill(diagram, shard), CONTRAST_TEXT);
}

Color diagram_tinted(const Diagram *diagram)
{
    return color_mix(diagram->colors.raised, diagram->colors.text, 0.16F);
}

Color diagram_stroke(const Diagram *diagram, uint16_t shard)
{
    Color fill = diagram_fill(diagram, shard);
    if (!diagram->in_focus) return color_mix(fill, diagram->colors.text, 0.1f);
    return color_readable(
        fill, diagram->is_dense ? diagram_tinted(diagram) : diagram->colors.raised, CONTRAST_SHAPE);
}

/* --- text --- */

static FontFace face_of(TextStyle style)
{
    if (style.is_mono) return style.weight == WEIGHT_MEDIUM ? FONT_MONO_MEDIUM : FONT_MONO_SEMIBOLD;
    if (style.weight == WEIGHT_BOLD) return FONT_SANS_BOLD;
    return style.weight == WEIGHT_SEMIBOLD ? FONT_SANS_SEMIBOLD : FONT_SANS_MEDIUM;
}

static float size_of(TextStyle style)
{
    return style.size > 0 ? style.size : TEXT_SIZE_LABEL;
}

/* Copies as much of the text as style.width allows, and returns its width. */
static float fit(const Diagram *diagram, TextStyle style, const char *text, char out[TEXT_SIZE])
{
    uint32_t size = (uint32_t)strlen(text), most = TEXT_SIZE - (uint32_t)sizeof(ELLIPSIS);
    uint32_t kept = size <= most ? size : letters_whole(text, most);
    for (;;) {
        snprintf(out, TEXT_SIZE, "%.*s%s", (int)kept, text, kept < size ? ELLIPSIS : "");
        float width = text_width(diagram->metrics, face_of(style), size_of(style), out);
        if (style.width <= 0 || width <= style.width + 0.5f || kept == 0) return width;
        kept = letters_whole(text, kept - 1);
    }
}

float diagram_text_width(const Diagram *diagram, TextStyle style, const char *text)
{
    char shown[TEXT_SIZE];
    return fit(diagram, style, text, shown);
}

void diagram_text(Diagram *diagram, Point at, TextStyle style, const char *text)
{
    char shown[TEXT_SIZE];
    if (text[0] == '\0') return;
    fit(diagram, style, text, shown);
    Color color = color_readable(style.color ? style.color : diagram->colors.text,
                                 style.on ? style.on : diagram->background, CONTRAST_TEXT);
    at.y += type_cap_middle(size_of(style));
    draw_text(&diagram->list, at, style.align, face_of(style), size_of(style), color, shown);
}

DiagramObject *diagram_label(Diagram *diagram, Point at, TextStyle style, const char *format, ...)
{
    char text[2 * TEXT_SIZE];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    DiagramObject *object = diagram_object(diagram, OBJECT_LABEL, HOST_NONE, text);
    diagram_text(diagram, at, style, text);
    return object;
}
