/* step_row.c -- draws the steps of a procedure side by side; see step_row.h. */
#include "viz/figures/diagram/step_row.h"

#include "viz/ui/rect.h"

#include <math.h>

#define MARK_SIZE   18.0F
#define MARK_WIDTH  28.0F /* width of a step's symbol and the gap after it */
#define JOINT_WIDTH 52.0F

static void draw_mark(Diagram *diagram, StepState state, Point at, Color color)
{
    if (state == STEP_DONE) symbol_tick(diagram, at, 7, color, 2.5F);
    else if (state == STEP_FAILED) symbol_cross(diagram, at, 6, color, 3);
    else
        draw_disc(&diagram->list, at, 7, state == STEP_CURRENT ? color : COLOR_NONE,
                  stroke_solid(color, 2));
}

/* The last step that has begun. */
static uint32_t latest_step(const Step *steps, uint32_t count)
{
    uint32_t latest = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (steps[i].state != STEP_AHEAD) latest = i;
    }
    return latest;
}

void step_row_draw(Diagram *diagram, const StepRow *self, Rect row)
{
    const Theme *colors = &diagram->colors;
    TextStyle style = {.size = TEXT_SIZE_SMALL, .is_mono = self->is_mono};
    const Step *steps = self->steps;
    float widths[STEP_ROW_MAX], total = 0, y = rect_center(row).y;
    bool is_short = self->is_short;
    uint32_t count = self->count, latest = latest_step(steps, count);
    for (uint32_t i = 0; i < count; i++) {
        widths[i] = is_short && i != latest
                        ? MARK_SIZE
                        : MARK_WIDTH + diagram_text_width(diagram, style, steps[i].name);
        total += widths[i];
    }
    float joint = fminf(is_short ? 12 : JOINT_WIDTH, (row.w - total) / (float)(count - 1));
    float x = row.x + (row.w - total - joint * (float)(count - 1)) / (is_short ? 1.0F : 2.0F);
    for (uint32_t i = 0; i < count; i++) {
        StepState state = steps[i].state;
        bool is_known = state != STEP_AHEAD || !self->hides_plan;
        bool is_named = is_known && (!is_short || i == latest);
        style.color = state == STEP_CURRENT  ? colors->text
                      : state == STEP_FAILED ? colors->danger_text
                                             : colors->text3;
        DiagramObject *object =
            diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, is_known ? steps[i].name : "step");
        object->state = state;
        draw_mark(diagram, state, (Point){x + MARK_SIZE / 2, y}, style.color);
        if (is_named) diagram_text(diagram, (Point){x + MARK_WIDTH, y}, style, steps[i].name);
        float from = x + (is_named ? widths[i] + 12 : MARK_WIDTH);
        x += widths[i] + joint;
        if (i + 1 < count && x - 12 > from)
            draw_line(&diagram->list, (Point){from, y}, (Point){x - 12, y},
                      stroke_solid(colors->line2, 2));
    }
}
