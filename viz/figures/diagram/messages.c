/* messages.c -- draws arrows, the labels of messages ("pills"), and notices ("flags"); see vocabulary.h. */
#include "viz/figures/diagram/vocabulary.h"

#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CORNER          24.0f
#define CORNER_STEPS    6u
#define PATH_MAX_POINTS (ARROW_POINTS_MAX * (CORNER_STEPS + 1))
#define HEAD_LENGTH     15.0f
#define HEAD_HALF       8.0f

/* --- arrows --- */

static uint32_t round_corners(const Point *points, uint32_t count, Point *path)
{
    uint32_t size = 0;
    path[size++] = points[0];
    for (uint32_t i = 1; i + 1 < count; i++) {
        Point corner = points[i];
        float before = fmaxf(point_distance(corner, points[i - 1]), 0.01f);
        float after = fmaxf(point_distance(corner, points[i + 1]), 0.01f);
        Point a = point_between(corner, points[i - 1], fminf(CORNER / before, 0.5f));
        Point b = point_between(corner, points[i + 1], fminf(CORNER / after, 0.5f));
        /* Skip the first point if the previous corner ended there: a repeated point would be painted as a bump. */
        for (uint32_t step = point_distance(path[size - 1], a) < 0.01f; step <= CORNER_STEPS;
             step++) {
            float t = (float)step / CORNER_STEPS;
            path[size++] =
                point_between(point_between(a, corner, t), point_between(corner, b, t), t);
        }
    }
    path[size++] = points[count - 1];
    return size;
}

/* Cuts the path after `length` px; returns its new number of points. */
static uint32_t shorten(Point *path, uint32_t count, float length)
{
    for (uint32_t i = 1; i < count; i++) {
        float step = point_distance(path[i - 1], path[i]);
        if (step > 0 && step >= length) {
            path[i] = point_between(path[i - 1], path[i], length / step);
            return i + 1;
        }
        length -= step;
    }
    return count;
}

float path_length(const Point *points, uint32_t count)
{
    float length = 0;
    for (uint32_t i = 1; i < count; i++) length += point_distance(points[i - 1], points[i]);
    return length;
}

Point path_point(const Point *points, uint32_t count, float length)
{
    Point path[ARROW_POINTS_MAX];
    SIM_ASSERT(count >= 1 && count <= ARROW_POINTS_MAX);
    memcpy(path, points, count * sizeof(*path));
    return path[shorten(path, count, length) - 1];
}

void arrow_draw(DrawList *list, const Point *points, uint32_t count, ArrowStyle style, float part)
{
    SIM_ASSERT(count >= 2 && count <= ARROW_POINTS_MAX);
    Point path[PATH_MAX_POINTS];
    uint32_t size = round_corners(points, count, path);
    float length = path_length(path, size) * part;
    if (length < 1) return;
    size = shorten(path, size, length);
    Point tip = path[size - 1];
    bool has_head = !style.has_no_head && length > HEAD_LENGTH;
    if (has_head) size = shorten(path, size, length - HEAD_LENGTH + 4);
    Point end = path[size - 1];
    float span = fmaxf(point_distance(end, tip), 0.01f);
    Point way = {(tip.x - end.x) / span, (tip.y - end.y) / span};
    Point base = {tip.x - way.x * HEAD_LENGTH, tip.y - way.y * HEAD_LENGTH};
    Point head[] = {tip,
                    {base.x - way.y * HEAD_HALF, base.y + way.x * HEAD_HALF},
                    {base.x + way.y * HEAD_HALF, base.y - way.x * HEAD_HALF}};
    if (style.background) {
        draw_polyline(list, path, size, stroke_solid(style.background, style.width + 6));
        if (has_head) draw_polygon(list, head, 3, COLOR_NONE, stroke_solid(style.background, 4));
    }
    Stroke stroke = stroke_solid(style.color, style.width);
    if (style.is_dashed) stroke.dash = (Dash){9, 7, 0};
    draw_polyline(list, path, size, stroke);
    if (has_head) draw_polygon(list, head, 3, style.color, STROKE_NONE);
}

DiagramObject *diagram_arrow(Diagram *diagram, uint64_t message, const Point *points,
                             uint32_t count, ArrowStyle style)
{
    DiagramObject *object = diagram_object(diagram, OBJECT_ARROW, HOST_NONE, "");
    if (!style.color) style.color = diagram->colors.text;
    if (style.width <= 0) style.width = 3;
    object->id = hash_u64(object->id, message);
    object->message = message;
    object->entrance = message ? ENTRANCE_GROW : ENTRANCE_FADE;
    object->arrow = style;
    object->path_first = diagram->paths.count;
    object->path_count = count;
    for (uint32_t i = 0; i < count; i++) array_push(NULL, &diagram->paths, points[i]);
    arrow_draw(&diagram->list, points, count, style, 1);
    return object;
}

/* --- pills and flags --- */

static float left_of(Point at, TextAlign align, float width)
{
    return at.x - (align == ALIGN_CENTER ? width / 2 : align == ALIGN_RIGHT ? width : 0);
}

static float pill_scale(PillLook look)
{
    return look.height > 0 ? look.height / PILL_HEIGHT : 1;
}

static float pill_padding(PillLook look)
{
    return (look.number ? 56.0F : 32.0F) * pill_scale(look);
}

static TextStyle pill_style(PillLook look)
{
    return (TextStyle){.size = look.size,
                       .is_mono = true,
                       .weight = look.kind == PILL_REQUEST ? WEIGHT_MEDIUM : WEIGHT_BOLD,
                       .width = look.width > 0 ? fmaxf(look.width - pill_padding(look), 1) : 0};
}

float diagram_pill_width(const Diagram *diagram, PillLook look)
{
    return ceilf(diagram_text_width(diagram, pill_style(look), look.text)) + pill_padding(look);
}

DiagramObject *diagram_pill(Diagram *diagram, PillLook look, Point at)
{
    const Theme *colors = &diagram->colors;
    DiagramObject *object = diagram_object(diagram, OBJECT_PILL, HOST_NONE, look.text);
    float width = diagram_pill_width(diagram, look);
    float scale = pill_scale(look), height = PILL_HEIGHT * scale;
    Rect rect = {left_of(at, look.align, width), at.y - height / 2, width, height};
    object->id = hash_u64(object->id, look.message);
    object->message = look.message;
    object->state = look.kind;
    object->entrance = look.message ? ENTRANCE_TRAVEL : ENTRANCE_FADE;
    object->bounds = rect;

    Color color = look.kind == PILL_ERROR ? colors->danger : look.color ? look.color : colors->text;
    bool is_solid = look.kind == PILL_REPLY || look.kind == PILL_ERROR;
    TextStyle style = pill_style(look);
    style.on = is_solid ? color : colors->stage;
    style.color = look.kind == PILL_ERROR ? colors->danger_ink : is_solid ? colors->ink : color;
    Stroke stroke = stroke_solid(color, 2.5f);
    if (look.kind == PILL_ASK) stroke.dash = (Dash){7, 5, 0};
    draw_rect(&diagram->list, rect, height / 2, style.on, stroke);
    if (look.number) {
        char digit[12];
        float least = fmaxf(look.size < TEXT_SIZE_SMALL ? look.size : 0, TEXT_SIZE_DENSE);
        Point center = {rect.x + 20 * scale, at.y};
        snprintf(digit, sizeof(digit), "%u", look.number);
        draw_disc(&diagram->list, center, 13.5f * scale, style.color, STROKE_NONE);
        diagram_text(diagram, center,
                     (TextStyle){.size = fmaxf(roundf(TEXT_SIZE_SMALL * scale), least),
                                 .weight = WEIGHT_BOLD,
                                 .align = ALIGN_CENTER,
                                 .color = style.on,
                                 .on = style.color},
                     digit);
    }
    diagram_text(diagram, (Point){rect.x + (look.number ? 42.0f : 16.0f) * scale, at.y}, style,
                 look.text);
    return object;
}

static const TextStyle flag_style = {.size = TEXT_SIZE_SMALL, .weight = WEIGHT_BOLD};

float diagram_flag_width(const Diagram *diagram, FlagKind kind, const char *text)
{
    return ceilf(diagram_text_width(diagram, flag_style, text)) +
           (kind == FLAG_WARNING ? 50.0f : 22.0f);
}

static void draw_warning(DrawList *list, Point at, Color color, Color behind)
{
    Point corners[] = {{at.x, at.y - 11}, {at.x + 12, at.y + 10}, {at.x - 12, at.y + 10}};
    draw_polygon(list, corners, ARRAY_LENGTH(corners), color, STROKE_NONE);
    draw_line(list, (Point){at.x, at.y - 3}, (Point){at.x, at.y + 2}, stroke_round(behind, 2.6f));
    draw_disc(list, (Point){at.x, at.y + 6.5f}, 1.5f, behind, STROKE_NONE);
}

DiagramObject *diagram_flag(Diagram *diagram, HostId host, FlagKind kind, const char *text,
                            Point at, TextAlign align)
{
    const Theme *colors = &diagram->colors;
    DiagramObject *object = diagram_object(diagram, OBJECT_FLAG, host, text);
    float width = diagram_flag_width(diagram, kind, text);
    Rect rect = {left_of(at, align, width), at.y - FLAG_HEIGHT / 2, width, FLAG_HEIGHT};
    object->state = kind;
    object->bounds = rect;
    TextStyle style = flag_style;
    style.on = kind == FLAG_NOTICE ? colors->text : colors->danger;
    style.color = kind == FLAG_NOTICE ? colors->ink : colors->danger_ink;
    draw_rect(&diagram->list, rect, 6, style.on, STROKE_NONE);
    if (kind == FLAG_WARNING)
        draw_warning(&diagram->list, (Point){rect.x + 21, at.y}, style.color, style.on);
    diagram_text(diagram, (Point){rect.x + (kind == FLAG_WARNING ? 39.0f : 11.0f), at.y}, style,
                 text);
    return object;
}
