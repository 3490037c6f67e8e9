/* areas.h -- These constants give the room of a figure beside the terminal, for the screens that place it and the
 * layouts that fill it. Other heights work too (docs/internals/figures.md). */
#ifndef INPUT_AREAS_H
#define INPUT_AREAS_H

#include "viz/draw/draw.h"

#define FIGURE_TERMINAL       ((Rect){40, 68, 448, 476})
#define FIGURE_TERMINAL_PHONE ((Rect){40, 68, 448, 300})
#define FIGURE_TERMINAL_ROW   ((Rect){40, 68, 448, 88}) /* one row, above a phone's keyboard */
#define FIGURE_TALL_PHONE     370.0F /* height of a lab's figure on a phone, if there is room */
#define FIGURE_ROW_LIMIT      230.0F /* an area of less height shows only one row of nodes */

#endif
