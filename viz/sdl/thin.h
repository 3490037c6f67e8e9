/* thin.h -- These functions paint thin lines and curves without dashes, many times faster than cairo does.
 *
 * A pixel's coverage follows from its distance to the line. All segments of a line are first drawn into a coverage
 * plane, keeping the larger value, so that joints do not show in translucent colours. Then the touched part of the
 * plane is painted and cleared. */
#ifndef SDL_THIN_H
#define SDL_THIN_H

#include "viz/sdl/canvas.h"

#define THIN_WIDTH_MAX 3.0f /* device px; wider lines need proper joins and caps */

typedef struct ThinPlane ThinPlane; /* a scratch buffer for a line's pixel coverage */

ThinPlane *thin_plane_create(void);
void thin_plane_destroy(ThinPlane *plane); /* NULL is allowed */

/* An open polyline; points in device px. */
void thin_line(Canvas *canvas, ThinPlane *plane, const Point *points, uint32_t count,
               const Stroke *stroke);
/* A quadratic curve from a to b. */
void thin_curve(Canvas *canvas, ThinPlane *plane, Point a, Point control, Point b,
                const Stroke *stroke);

#endif
