/* fit.c -- see fit.h. */
#include "viz/figures/motion/fit.h"

#include "viz/figures/input/input.h"
#include "viz/ui/rect.h"

#include <math.h>

#define MARGIN_X   (FIGURE_BLEED + 8)
#define MARGIN_Y   8.0f
#define WIDTH_MAX  1400.0f
#define HEIGHT_MAX 640.0f
#define WIDTH_MIN  700.0f /* no figure has a narrower layout; below this, text shrinks */
#define HEIGHT_MIN 280.0f
#define LEGIBLE    0.74F /* the least scale at which the text stays readable */

static float scale_for(Rect room, float width, float height)
{
    return fminf(room.w / (width + 2 * MARGIN_X), room.h / (height + 2 * MARGIN_Y));
}

FigureFit figure_fit(Rect room)
{
    Rect area = FIGURE_AREA;
    room.w = fmaxf(room.w, 1);
    room.h = fmaxf(room.h, 1);
    float scale = fmaxf(fminf(scale_for(room, area.w, area.h), 1), LEGIBLE);
    scale = fminf(scale, scale_for(room, WIDTH_MIN, HEIGHT_MIN));
    area.w = fminf(room.w / scale - 2 * MARGIN_X, WIDTH_MAX);
    area.h = fminf(room.h / scale - 2 * MARGIN_Y, HEIGHT_MAX);
    Point from = rect_center(area), to = rect_center(room);
    return (FigureFit){area, {scale, {to.x - from.x * scale, to.y - from.y * scale}}};
}

void figure_fit_draw(DrawList *list, const Diagram *still, FigureFit fit)
{
    draw_copy(list, &still->list, 0, still->list.items.count, fit.transform, 1);
}
