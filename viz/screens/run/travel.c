/* travel.c -- moves the hosts of the stage to a new layout; see travel.h. */
#include "viz/screens/run/travel.h"

#include "viz/draw/transform.h"
#include "viz/ui/rect.h"

#include <math.h>

#define DISTANCE_MIN 4.0F  /* a shorter move is not animated */
#define BADGE_ROOM   0.15F /* the share of its height by which a badge reaches beyond a host */

static bool is_apart(Rect a, Rect b)
{
    return a.w > 0 && b.w > 0 && point_distance(rect_center(a), rect_center(b)) >= DISTANCE_MIN;
}

static bool is_moving(const Travel *travel, HostId host)
{
    return host < travel->paths.count &&
           is_apart(travel->paths.items[host].from, travel->paths.items[host].to);
}

bool travel_aim(Travel *travel, const Diagram *still)
{
    uint64_t drawn[BITSET_WORDS_HOSTS] = {0};
    bool has_changed = false;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!diagram_is_host(object) || bitset_has(drawn, object->host)) continue;
        while (travel->paths.count <= object->host)
            array_push(NULL, &travel->paths, (TravelPath){0});
        has_changed |= is_apart(travel->paths.items[object->host].to, object->bounds);
        travel->paths.items[object->host].to = object->bounds;
        bitset_add(drawn, object->host);
    }
    for (uint32_t host = 0; host < travel->paths.count; host++) {
        TravelPath *path = &travel->paths.items[host];
        if (!bitset_has(drawn, host)) *path = (TravelPath){0};
        else if (has_changed) path->from = path->now;
    }
    return has_changed;
}

void travel_advance(Travel *travel, float part)
{
    float eased = part * part * (3 - 2 * part);
    array_clear(&travel->swept);
    for (uint32_t host = 0; host < travel->paths.count; host++) {
        TravelPath *path = &travel->paths.items[host];
        if (part >= 1 || !is_moving(travel, (HostId)host)) {
            path->from = path->now = path->to;
            continue;
        }
        Point from = rect_center(path->from), to = rect_center(path->to),
              at = point_between(from, to, eased);
        float first = path->from.h / path->to.h, scale = first + (1 - first) * eased;
        float reach = fmaxf(first, 1) * (0.5F + BADGE_ROOM);
        path->now =
            rect_inset((Rect){at.x, at.y, 0, 0}, -scale * path->to.w / 2, -scale * path->to.h / 2);
        array_push(NULL, &travel->swept,
                   rect_inset(diagram_box(from, to, 0), -reach * path->to.w, -reach * path->to.h));
    }
}

bool travel_crosses(const Travel *travel, Rect rect)
{
    return rect_meets_any(rect, travel->swept.items, travel->swept.count);
}

/* A host keeps its name, so that the eye can follow it, except while it passes another. */
static bool hides_name(const Travel *travel, HostId host, Rect name)
{
    for (uint32_t other = 0; other < travel->paths.count; other++) {
        Rect now = travel->paths.items[other].now;
        if (other != host && (is_moving(travel, host) || is_moving(travel, (HostId)other)) &&
            rect_meets(name, rect_inset(now, -BADGE_ROOM * now.h, -BADGE_ROOM * now.h)))
            return true;
    }
    return false;
}

static void draw_object(DrawList *list, const Travel *travel, const Diagram *still,
                        const DiagramObject *object)
{
    bool is_host = diagram_is_host(object);
    Transform move = is_host ? transform_fit(travel->paths.items[object->host].to,
                                             travel->paths.items[object->host].now)
                             : TRANSFORM_NONE;
    for (uint32_t i = object->first; i < object->first + object->count; i++) {
        const DrawItem *item = &still->list.items.items[i];
        if (item->kind == DRAW_TEXT) {
            Rect box =
                transform_rect(move, diagram_item_bounds(&still->list, item, still->metrics));
            bool is_small = move.scale < 0.999F && item->size * move.scale < TEXT_SIZE_SMALL;
            if (is_host ? is_small || hides_name(travel, object->host, box)
                        : travel_crosses(travel, box))
                continue;
        }
        draw_copy(list, &still->list, i, 1, move, 1);
    }
}

void travel_draw(DrawList *list, const Travel *travel, const Diagram *still)
{
    const unsigned attached =
        1U << OBJECT_LABEL | 1U << OBJECT_PILL | 1U << OBJECT_FLAG | 1U << OBJECT_LINK;
    const DiagramObject *end = still->objects.items + still->objects.count;
    for (const DiagramObject *object = still->objects.items; object < end; object++) {
        bool is_hidden = (object->kind != OBJECT_RANGE && is_moving(travel, object->host)) ||
                         (attached >> object->kind & 1 && travel_crosses(travel, object->bounds));
        if (!is_hidden) draw_object(list, travel, still, object);
    }
    for (const DiagramObject *object = still->objects.items; object < end; object++) {
        if (diagram_is_host(object) && is_moving(travel, object->host))
            draw_object(list, travel, still, object);
    }
}

void travel_deinit(Travel *travel)
{
    array_deinit(NULL, &travel->paths);
    array_deinit(NULL, &travel->swept);
}
