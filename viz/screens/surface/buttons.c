/* buttons.c -- draws large buttons, and symbols of keyboard keys; see surface.h. */
#include "viz/screens/surface/surface.h"

#include "viz/ui/rect.h"

#define PADDING 30.0f
#define CHEVRON 20.0f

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
