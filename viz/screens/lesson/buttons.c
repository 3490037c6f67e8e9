/* buttons.c -- draws the buttons of the lesson screen, and symbols of keyboard keys; see parts.h. */
#include "viz/screens/lesson/parts.h"

#include "viz/ui/rect.h"

#include <math.h>

#define PADDING       30.0f
#define RING_SEGMENTS 24u
#define CHEVRON       20.0f

static const TextStyle label_style = {
    .weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .width = 520};

float button_width(const Surface *surface, const char *label, ViewAction action)
{
    return diagram_text_width(&surface->page, label_style, label) + 2 * PADDING +
           (action == LESSON_NEXT ? CHEVRON : 0);
}

void button_draw(Surface *surface, Rect rect, ButtonKind kind, const char *label, ViewAction action)
{
    Diagram *page = &surface->page;
    const Theme *colors = &page->colors;
    TextStyle style = label_style;
    hit_add(&surface->hits, rect, action, 0);
    if (surface->is_export) return;
    style.color = kind == BUTTON_FILLED     ? colors->ink
                  : kind == BUTTON_DISABLED ? colors->text3
                                            : colors->text;
    style.on = kind == BUTTON_FILLED ? colors->text : colors->stage;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, label)->state = SHAPE_BUTTON;
    draw_rect(&page->list, rect, rect.h / 2, style.on,
              kind == BUTTON_FILLED
                  ? STROKE_NONE
                  : stroke_solid(kind == BUTTON_DISABLED ? colors->line2 : colors->text3, 2));
    Point center = rect_center(rect);
    if (action == LESSON_BACK) symbol_chevron(page, center, -1, colors->text2);
    if (action == LESSON_NEXT) {
        float half = diagram_text_width(page, style, label) / 2;
        symbol_chevron(page, (Point){center.x + half + (label[0] ? 6.0f : 0), center.y}, 1,
                       style.color);
        center.x -= CHEVRON / 2;
    }
    diagram_text(page, center, style, label);
}

void keycap_draw(Surface *surface, Point center, const char *key, Color on)
{
    Diagram *page = &surface->page;
    TextStyle style = {.size = 18,
                       .weight = WEIGHT_SEMIBOLD,
                       .align = ALIGN_CENTER,
                       .color = page->colors.text3,
                       .on = on};
    draw_rect(&page->list, (Rect){center.x - 14, center.y - 14, 28, 28}, 6, COLOR_NONE,
              stroke_solid(style.color, 1.5f));
    diagram_text(page, center, style, key);
}

void navigation_buttons_draw(LessonScreen *screen, bool is_done)
{
    if (lesson_screen_has_back(screen))
        button_draw(&screen->surface, (Rect){1048, 630, BUTTON_HEIGHT, BUTTON_HEIGHT},
                    BUTTON_OUTLINED, "", LESSON_BACK);
    button_draw(&screen->surface, (Rect){1112, 630, 128, BUTTON_HEIGHT},
                is_done ? BUTTON_FILLED : BUTTON_OUTLINED, "Next", LESSON_NEXT);
}

/* Draws an arc clockwise from the top, or counterclockwise if `turns` is negative. */
static void draw_ring_part(Diagram *page, Point center, float radius, float turns)
{
    Point points[RING_SEGMENTS + 1];
    for (uint32_t i = 0; i < ARRAY_LENGTH(points); i++) {
        float angle = 6.2832f * turns * (float)i / (float)RING_SEGMENTS;
        points[i] = (Point){center.x + radius * sinf(angle), center.y - radius * cosf(angle)};
    }
    draw_polyline(&page->list, points, ARRAY_LENGTH(points), stroke_round(page->colors.text, 2));
}

static void draw_triangle(Diagram *page, Point at, float size)
{
    Point points[] = {{at.x - size, at.y - size},
                      {at.x + size, at.y},
                      {at.x - size, at.y + size},
                      {at.x - size, at.y - size}};
    draw_polyline(&page->list, points, ARRAY_LENGTH(points),
                  stroke_round(page->colors.text, 1.3f * size));
}

/* Draws the pause, resume or replay button. Its ring fills while the animation waits for the learner to read. */
void motion_button_draw(LessonScreen *screen, Point center)
{
    Diagram *page = &screen->surface.page;
    MotionControl control = lesson_screen_control(screen);
    uint32_t left = lesson_screen_reading_ms(screen);
    if (control == MOTION_NO_CONTROL) return;
    hit_add(&screen->surface.hits, (Rect){center.x - 20, center.y - 18, 40, 40}, LESSON_MOTION, 0);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "motion");
    draw_disc(&page->list, center, 16, COLOR_NONE, stroke_solid(page->colors.text3, 1.5f));
    if (left > 0)
        draw_ring_part(page, center, 16, (float)screen->waited / (float)(screen->waited + left));
    if (control == MOTION_REPLAY) {
        draw_ring_part(page, center, 7.5f, -0.78f);
        draw_triangle(page, (Point){center.x + 2, center.y - 7.5f}, 2);
    } else if (control == MOTION_RESUME) {
        draw_triangle(page, (Point){center.x + 1, center.y}, 4);
    } else {
        draw_rect(&page->list, (Rect){center.x - 6, center.y - 7, 4, 14}, 1, page->colors.text,
                  STROKE_NONE);
        draw_rect(&page->list, (Rect){center.x + 2, center.y - 7, 4, 14}, 1, page->colors.text,
                  STROKE_NONE);
    }
}

void option_draw(Surface *surface, Rect rect, TraceText label, float size, bool is_chosen)
{
    Diagram *page = &surface->page;
    const Theme *colors = &page->colors;
    Prose prose = {size, size + 2, rect.w - 20, FONT_SANS_MEDIUM,
                   is_chosen ? colors->ink : colors->text};
    Point center = rect_center(rect);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "option");
    draw_rect(&page->list, rect, 12, is_chosen ? colors->text : colors->raised,
              stroke_solid(is_chosen ? colors->text : colors->ghost, 2));
    prose_draw(surface, prose,
               (Point){center.x - prose_width(surface, prose, label) / 2,
                       center.y - (float)prose_lines(surface, prose, label) * prose.line / 2},
               label);
}
