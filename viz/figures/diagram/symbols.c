/* symbols.c -- draws the brick wall that shows a partition, and small symbols such as ticks; see vocabulary.h. */
#include "viz/figures/diagram/vocabulary.h"

#include "viz/ui/rect.h"

#include <math.h>

#define BRICK  20.0f
#define MORTAR 1.25f

Stroke stroke_round(Color color, float width)
{
    return (Stroke){.color = color, .width = width, .round_caps = true};
}

/* Draws a horizontal partition: two rows of bricks, laid from the left. */
static void draw_courses(Diagram *diagram, Rect rect)
{
    for (int row = 0; row < 2; row++) {
        for (int half = -row; (float)half * BRICK < rect.w - 4; half += 2) {
            float left = fmaxf((float)half * BRICK, 0);
            float right = fminf((float)(half + 2) * BRICK, rect.w);
            Rect brick = {rect.x + left, rect.y + (float)row * rect.h / 2, right - left,
                          rect.h / 2};
            draw_rect(&diagram->list, rect_inset(brick, MORTAR, MORTAR), 1.5f,
                      diagram->colors.text3, STROKE_NONE);
        }
    }
}

DiagramObject *diagram_partition(Diagram *diagram, Rect rect)
{
    static const float joints[2][4] = {{0, 0.5f, 1, 1}, {0, 0.25f, 0.75f, 1}};
    DiagramObject *object = diagram_object(diagram, OBJECT_PARTITION, HOST_NONE, "");
    object->entrance = ENTRANCE_RISE;
    object->bounds = rect;
    if (rect.w > rect.h) {
        draw_courses(diagram, rect);
        return object;
    }
    uint32_t rows = (uint32_t)fmaxf(roundf(rect.h / BRICK), 1);
    float height = rect.h / (float)rows;
    for (uint32_t row = 0; row < rows; row++) {
        const float *at = joints[row % 2];
        for (uint32_t i = 0; i < 2 + row % 2; i++) {
            Rect brick = {rect.x + at[i] * rect.w, rect.y + (float)row * height,
                          (at[i + 1] - at[i]) * rect.w, height};
            draw_rect(&diagram->list, rect_inset(brick, MORTAR, MORTAR), 1.5f,
                      diagram->colors.text3, STROKE_NONE);
        }
    }
    return object;
}

void symbol_tick(Diagram *diagram, Point center, float radius, Color color, float width)
{
    Point points[] = {{center.x - radius, center.y},
                      {center.x - radius * 0.3f, center.y + radius * 0.7f},
                      {center.x + radius, center.y - radius * 0.75f}};
    draw_polyline(&diagram->list, points, ARRAY_LENGTH(points), stroke_round(color, width));
}

void symbol_cross(Diagram *diagram, Point center, float radius, Color color, float width)
{
    float left = center.x - radius, right = center.x + radius;
    float top = center.y - radius, bottom = center.y + radius;
    Stroke stroke = stroke_round(color, width);
    draw_line(&diagram->list, (Point){left, top}, (Point){right, bottom}, stroke);
    draw_line(&diagram->list, (Point){right, top}, (Point){left, bottom}, stroke);
}

void symbol_chevron(Diagram *diagram, Point center, float direction, Color color)
{
    float x = center.x, y = center.y, half = 4 * direction;
    Point sideways[] = {{x - half, y - 8}, {x + half, y}, {x - half, y + 8}};
    Point down[] = {{x - 5, y - 2}, {x, y + 3}, {x + 5, y - 2}};
    draw_polyline(&diagram->list, direction == 0 ? down : sideways, ARRAY_LENGTH(down),
                  stroke_round(color, direction == 0 ? 2 : 3));
}

void symbol_diamond(Diagram *diagram, Point center, float radius, Color fill, Stroke stroke)
{
    Point points[] = {{center.x, center.y - radius},
                      {center.x + radius, center.y},
                      {center.x, center.y + radius},
                      {center.x - radius, center.y}};
    draw_polygon(&diagram->list, points, ARRAY_LENGTH(points), fill, stroke);
}

void symbol_success(Diagram *diagram, Point center, float radius)
{
    draw_disc(&diagram->list, center, radius, diagram->colors.text, STROKE_NONE);
    symbol_tick(diagram, center, radius * 0.48f, diagram->colors.ink, radius * 0.22f);
}

void symbol_waiting(Diagram *diagram, Point center, float radius)
{
    Stroke stroke = stroke_solid(diagram->colors.danger_text, radius * 0.2f);
    draw_disc(&diagram->list, center, radius * 0.9f, diagram->colors.danger_bg, stroke);
    draw_line(&diagram->list, center, (Point){center.x, center.y - radius * 0.55f}, stroke);
    draw_line(&diagram->list, center, (Point){center.x + radius * 0.42f, center.y + radius * 0.2f},
              stroke);
}

void symbol_error(Diagram *diagram, Point center, float radius)
{
    draw_disc(&diagram->list, center, radius, diagram->colors.danger, STROKE_NONE);
    symbol_cross(diagram, center, radius * 0.38f, diagram->colors.danger_ink, radius * 0.22f);
}
