/* control_loop.c -- see control_loop.h. "Observe", "Decide" and "Act" are left of the figure, or above a narrow one. */
#include "viz/figures/motion/control_loop.h"

#include "viz/figures/diagram/paragraph.h"
#include "viz/ui/rect.h"

#define STEPS         3U
#define WIDTH         270.0F
#define NARROW_HEIGHT 88.0F

/* Draws the box "Observe", "Decide" or "Act". The last one for which the option `loop` has a text is highlighted. */
static void draw_step(Diagram *diagram, const FigureInput *input, uint32_t step, Rect box)
{
    static const char *const names[STEPS] = {"Observe", "Decide", "Act"};
    const Theme *colors = &diagram->colors;
    TraceText text, next;
    bool has_text = figure_option(input, "loop", step, &text), is_line = figure_is_narrow(input);
    bool is_current = has_text && !figure_option(input, "loop", step + 1, &next);
    TextStyle style = {is_line ? TEXT_SIZE_SMALL : 24, WEIGHT_BOLD,
                       .color = is_current ? colors->stage : colors->text,
                       .on = is_current ? colors->text : colors->raised};
    Point at = {box.x + (is_line ? 8.0F : 16.0F), is_line ? rect_center(box).y : box.y + 26};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, names[step]);
    draw_rect(&diagram->list, box, is_line ? 6 : 13, style.on, stroke_solid(colors->line, 1.5F));
    diagram_text(diagram, at, style, names[step]);
    if (!has_text) return;
    description_add_text(&diagram->description, TOPIC_VERDICT,
                         "The operator's step %s says \"%s\".", names[step],
                         figure_text(text).chars);
    at = is_line ? (Point){at.x + 92, at.y} : (Point){at.x, rect_center(box).y + 18};
    style.size = is_line ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL;
    style.weight = WEIGHT_MEDIUM;
    style.width = rect_right(box) - at.x - 6;
    if (is_line) diagram_label(diagram, at, style, "%s", figure_text(text).chars);
    else paragraph_label(diagram, at, style, figure_text(text).chars);
}

Rect control_loop_draw(Diagram *diagram, const FigureInput *input)
{
    Rect rest = input->area;
    TraceText text;
    if (!figure_option(input, "loop", 0, &text)) return rest;
    bool is_narrow = figure_is_narrow(input);
    Rect room = is_narrow ? rect_take_top(&rest, NARROW_HEIGHT)
                          : rect_inset(rect_take_left(&rest, WIDTH), 0, 8);
    float left = rect_take_left(&room, 30).x, gap = is_narrow ? 2 : 36;
    if (is_narrow) {
        rect_take_top(&rest, 8);
    } else {
        rect_take_left(&rest, 30);
        diagram_label(diagram, rect_center(rect_take_top(&room, 44)),
                      (TextStyle){24, WEIGHT_BOLD, .align = ALIGN_CENTER}, "The operator");
    }
    float height = (room.h - (STEPS - 1) * gap) / STEPS, x = rect_center(room).x;
    for (uint32_t step = 0; step < STEPS; step++) {
        float y = room.y + (float)step * (height + gap);
        Point down[] = {{x, y - gap + 3}, {x, y - 3}};
        if (step > 0 && !is_narrow) diagram_arrow(diagram, 0, down, 2, (ArrowStyle){0});
        draw_step(diagram, input, step, (Rect){room.x, y, room.w, height});
    }
    float top = room.y + height / 2, bottom = rect_bottom(room) - height / 2;
    Point back[] = {{room.x - 3, bottom}, {left - 4, bottom}, {left - 4, top}, {room.x - 3, top}};
    diagram_arrow(diagram, 0, back, ARRAY_LENGTH(back), (ArrowStyle){0});
    return rest;
}
