/* areas.h -- the room of a figure beside the terminal. Other heights work too (docs/internals/figures.md). */
#ifndef INPUT_AREAS_H
#define INPUT_AREAS_H

#include "viz/draw/draw.h"

#define FIGURE_TERMINAL       ((Rect){40, 68, 448, 476})
#define FIGURE_TERMINAL_PHONE ((Rect){40, 68, 448, 300})
#define FIGURE_TERMINAL_ROW   ((Rect){40, 68, 448, 88}) /* above the keyboard of a phone */
#define FIGURE_TALL_PHONE     370.0F                    /* the height in a lab, if there is room */
#define FIGURE_ROW_LIMIT      230.0F                    /* a lower area has one row of nodes */

#endif
