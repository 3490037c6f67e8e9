/* route.c -- the way of a line from a client to a node: round the nodes that stand between, since a
 * line that runs behind a node seems to end there. */
#include "viz/panels/stage/stage.h"

#include "viz/ui/rect.h"

#include <math.h>

#define SAMPLES 24u
#define CLEAR   4.0f /* px between a line and a node that it passes */

static bool is_near(Point a, Point b, float distance)
{
    float dx = a.x - b.x, dy = a.y - b.y;
    return dx * dx + dy * dy < distance * distance;
}

static float reach_of(const Stage *stage, HostId host)
{
    return stage->plan->places.items[host].radius * 1.2f;
}

static bool touches(const StagePath *path, Point node, float reach)
{
    for (uint32_t i = 0; i <= SAMPLES; i++) {
        if (is_near(path_at(path, (float)i / SAMPLES), node, reach)) return true;
    }
    return false;
}

/* Does the line run behind the box of another client, or below the row of them? */
static bool passes_boxes(const Stage *stage, const StagePath *path, HostId client)
{
    Rect own = stage_client_box(stage, client);
    for (uint32_t i = 0; i <= SAMPLES; i++) {
        Point at = path_at(path, (float)i / SAMPLES);
        if (at.y > rect_bottom(own)) return true;
        if (at.y <= own.y) continue;
        for (HostId other = REAL_FIRST; other < REAL_FIRST + stage->plan->program_count; other++) {
            if (other != client && rect_contains(stage_client_box(stage, other), at)) return true;
        }
    }
    return false;
}

static uint32_t count_in_the_way(const Stage *stage, const StagePath *path, HostId client,
                                 HostId to)
{
    uint32_t count = passes_boxes(stage, path, client) ? stage->map.hosts : 0;
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        if (i == to || stage->model->state.hosts.items[i].status == PROCESS_NEVER) continue;
        Point node = stage->plan->places.items[i].at;
        count += touches(path, node, reach_of(stage, (HostId)i) + CLEAR);
    }
    return count;
}

/* Sideways from the straight way, as far as the stage is wide. */
static StagePath bent(const Stage *stage, Point a, Point b, float by)
{
    float dx = b.x - a.x, dy = b.y - a.y, length = sqrtf(dx * dx + dy * dy) + 0.001f;
    Point control = {(a.x + b.x) / 2 - dy / length * by, (a.y + b.y) / 2 + dx / length * by};
    float left = stage->rect.x + 4, right = stage->rect.x + stage->rect.w - 4;
    control.x = fminf(fmaxf(control.x, left), right);
    return (StagePath){.a = a, .control = control, .b = b};
}

StagePath stage_client_path(const Stage *stage, HostId client, HostId to)
{
    static const float bends[] = {0, 50, -50, 100, -100, 150, -150, 210, -210, 280, -280};
    Rect box = stage_client_box(stage, client);
    Point a = {box.x + box.w / 2, box.y}, b = stage->plan->places.items[to].at;
    StagePath best = bent(stage, a, b, 0);
    uint32_t least = UINT32_MAX;
    bool can_pass = !stage->map.has_many_nodes; /* else there is no way round */
    for (uint32_t i = 0; i < ARRAY_LENGTH(bends) && can_pass && least > 0; i++) {
        StagePath path = bent(stage, a, b, bends[i]);
        uint32_t count = count_in_the_way(stage, &path, client, to);
        if (count < least) best = path;
        if (count < least) least = count;
    }
    best.to = 1;
    while (best.to > 0.5f && is_near(path_at(&best, best.to), b, reach_of(stage, to)))
        best.to -= 0.5f / SAMPLES;
    return best;
}
