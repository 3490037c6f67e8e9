/* slider.c -- converts between the selectable values of a slider and positions on its track; see slider.h. */
#include "viz/screens/lesson/slider.h"

#include "viz/figures/input/input.h"

#include <math.h>
#include <stdlib.h>

/* Returns the value at the slider's position number `stop`: a number, or a duration in seconds. */
static double value_of(const Turn *turn, uint32_t stop)
{
    FigureText text = figure_text(turn->choices.items[stop].value);
    char *unit;
    SimSpan span;
    double number = strtod(text.chars, &unit);
    return *unit && text_parse_span(text.chars, &span, NULL) ? (double)span / SIM_SEC : number;
}

float slider_position(const Turn *turn, uint32_t stop)
{
    if (stop >= turn->choices.count) return 0;
    double first = value_of(turn, 0), range = value_of(turn, turn->choices.count - 1) - first;
    return range > 0 ? (float)fmin(fmax((value_of(turn, stop) - first) / range, 0), 1) : 0;
}

uint32_t slider_nearest_stop(const Turn *turn, float position)
{
    uint32_t stop = 0;
    while (stop + 1 < turn->choices.count &&
           slider_position(turn, stop) + slider_position(turn, stop + 1) <= 2 * position)
        stop++;
    return stop;
}
