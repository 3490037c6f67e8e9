/* axis.h -- These functions choose tick spacing and draw grid lines and labels. All charts and timelines use them, so
 * that their axes look alike. */
#ifndef UI_AXIS_H
#define UI_AXIS_H

#include "sim/base/time.h"
#include "viz/ui/ui.h"

#include <stddef.h>

typedef struct Axis {
    double from, to;
    double step; /* the tick spacing; 0 for a logarithmic axis with ticks at powers of ten */
    Rect area;   /* the plot area, which the grid lines cross */
    bool is_vertical;
    float label_at; /* the labels' baseline y; on a vertical axis, the x of their right edge */
    void (*format)(double value, double step, char *out, size_t size); /* for labels; may be NULL */
    const char *unit; /* follows the leftmost or topmost label; may be NULL */
} Axis;

/* The smallest of 1, 2 or 5 times a power of ten that is at least `least`. */
double axis_step(double least);
/* Returns a round tick spacing for a time axis, at least `least` and 1 us; above 20 s, in minutes, hours or days. */
SimSpan axis_time_step(SimSpan least);

/* The x of a value, or its y on a vertical axis; clamped to the area. */
float axis_position(const Axis *axis, double value);
/* Draws a grid line for each tick, and each label that has room. */
void axis_draw(const Ui *ui, const Axis *axis);

#endif
