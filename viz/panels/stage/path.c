/* path.c -- the curve between two nodes. */
#include "viz/panels/stage/stage.h"

#include "viz/ui/rect.h"

#include <math.h>

#define ARC 0.32f /* control point above the chord, of its length: apex at half of it */

/* The point of the curve that belongs to two parameters (its blossom): for equal ones the point on
 * the curve, for two the control point of the part between them. */
static Point blossom(const StagePath *path, float s, float t)
{
    Point left = point_between(path->a, path->control, s);
    Point right = point_between(path->control, path->b, s);
    return point_between(left, right, t);
}

Point path_at(const StagePath *path, float t)
{
    return blossom(path, t, t);
}

void path_draw(const Stage *stage, const StagePath *path, float from, float to, Stroke stroke)
{
    if (to <= from) return;
    draw_curve(stage->list, blossom(path, from, from), blossom(path, from, to),
               blossom(path, to, to), stroke);
}

StagePath stage_path(const Stage *stage, HostId a, HostId b)
{
    const HostPlace *places = stage->plan->places.items;
    StagePath path = {.a = places[a].at, .b = places[b].at};
    float chord = hypotf(path.b.x - path.a.x, path.b.y - path.a.y), length = chord * 1.1f + 1;
    path.control = point_between(path.a, path.b, 0.5f);
    if (stage->map.figure != FIGURE_GOSSIP) /* below the nodes, away from the slot bar */
        path.control.y += ARC * fabsf(path.b.x - path.a.x);
    path.from = fminf((places[a].radius + 3) / length, 0.45f);
    path.to = 1 - fminf((places[b].radius + 3) / length, 0.45f);
    return path;
}
