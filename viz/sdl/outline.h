/* outline.h -- This module builds cairo paths for ellipses and rounded rects, in device px, for the other files of the
 * painter. */
#ifndef SDL_OUTLINE_H
#define SDL_OUTLINE_H

#include <cairo.h>

#define PI 3.14159265358979323846 /* strict C17 has no M_PI */

typedef struct Outline {
    double left, top, right, bottom;
    double radius; /* the corner radius, at most half a side; if negative, this is an ellipse */
} Outline;

/* Sets cairo's path to the outline, clockwise from the top of an ellipse or the top right corner of a rounded rect. */
void outline_path(cairo_t *cairo, const Outline *outline);

#endif
