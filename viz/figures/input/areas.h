/* areas.h -- These constants give the room of a figure beside the terminal, for the screens that place it and the
 * layouts that fill it. Other heights work too. */
#ifndef INPUT_AREAS_H
#define INPUT_AREAS_H

#include "viz/draw/draw.h"

#define FIGURE_TERMINAL       ((Rect){40, 68, 448, 476})
#define FIGURE_TERMINAL_PHONE ((Rect){40, 68, 448, 300})
#define FIGURE_TERMINAL_ROW   ((Rect){40, 68, 448, 88}) /* one row, above a phone's keyboard */
#define FIGURE_TALL_PHONE     370.0F /* height of a lab's figure on a phone, if there is room */
#define FIGURE_ROW_LIMIT      230.0F /* an area of less height shows only one row of nodes */

#define FIGURE_METER_WIDTH  440.0F
#define FIGURE_METER_BESIDE 900.0F /* in a narrower frame, the meter has the first row to itself */

/* Returns the place of the run screen's meter in `frame`, which the cluster figure keeps free. */
static inline Rect figure_meter_rect(Rect frame)
{
    float width = frame.w < FIGURE_METER_BESIDE ? frame.w - 40 : FIGURE_METER_WIDTH;
    return (Rect){frame.x + frame.w - 20 - width, frame.y + 6, width, 40};
}

#endif
