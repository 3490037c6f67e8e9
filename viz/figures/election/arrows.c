/* arrows.c -- routes and labels the arrows of the election figure; see arrows.h. */
#include "viz/figures/election/arrows.h"

#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define CLEARANCE      7.0f /* gap between an arrow's ends and its nodes */
#define LANE_COUNT     3u
#define MERGED_MIN     3u    /* from this many on, the arrows of votes for one candidate merge */
#define STRAIGHT_MIN   90.0f /* a shorter straight arrow has no room for a label */
#define DIAMOND_RADIUS 21.0f
#define PATH_POINTS    4u

typedef struct Path {
    Point points[PATH_POINTS];
    uint32_t count;
    bool is_blocked; /* the arrow ends at a partition */
    bool is_merged;  /* the arrow joins those of other votes for the same candidate */
} Path;

typedef struct RouteLane {
    bool is_taken;
    HostId candidate; /* the candidate whose vote arrows share this line, or HOST_NONE */
} RouteLane;

void arrows_add(Arrows *arrows, const Diagram *diagram, Arrow arrow)
{
    if (arrows->count < ARROWS_MAX && arrow.from != arrow.to && arrow.from != HOST_NONE &&
        arrow.to != HOST_NONE && diagram_find(diagram, OBJECT_NODE, arrow.from, NULL) &&
        diagram_find(diagram, OBJECT_NODE, arrow.to, NULL))
        arrows->items[arrows->count++] = arrow;
}

/* --- geometry --- */

/* Returns the fraction of the way from a to b at which the line enters the rectangle; negative if it misses. */
static float entry_into(Rect rect, Point a, Point b)
{
    float enters = 0, leaves = 1;
    const float from[] = {a.x, a.y}, way[] = {b.x - a.x, b.y - a.y};
    const float low[] = {rect.x, rect.y}, high[] = {rect_right(rect), rect_bottom(rect)};
    for (int i = 0; i < 2; i++) {
        if (fabsf(way[i]) < 0.001f) {
            if (from[i] < low[i] || from[i] > high[i]) return -1;
            continue;
        }
        float first = (low[i] - from[i]) / way[i], second = (high[i] - from[i]) / way[i];
        enters = fmaxf(enters, fminf(first, second));
        leaves = fminf(leaves, fmaxf(first, second));
    }
    return enters <= leaves ? enters : -1;
}

static bool path_meets(const Path *path, Rect rect)
{
    for (uint32_t i = 1; i < path->count; i++) {
        if (entry_into(rect, path->points[i - 1], path->points[i]) >= 0) return true;
    }
    return false;
}

static bool is_obstacle(const DiagramObject *object)
{
    return object->kind == OBJECT_NODE || object->kind == OBJECT_FLAG ||
           object->kind == OBJECT_PILL || object->kind == OBJECT_RANGE ||
           object->kind == OBJECT_LABEL;
}

/* Returns an object's bounds or, if diagram_finish has yet to compute them, those of its first draw item. */
static Rect bounds_of(const Diagram *diagram, const DiagramObject *object)
{
    if (object->bounds.w > 0 || object->first >= diagram->list.items.count) return object->bounds;
    return diagram_item_bounds(&diagram->list, &diagram->list.items.items[object->first],
                               diagram->metrics);
}

bool arrows_have_room(const Diagram *diagram, Rect rect)
{
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *object = &diagram->objects.items[i];
        if ((is_obstacle(object) || object->kind == OBJECT_PARTITION) &&
            rect_meets(rect, bounds_of(diagram, object)))
            return false;
    }
    return true;
}

/* --- routes --- */

static bool is_clear(const Diagram *diagram, const Path *path)
{
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *object = &diagram->objects.items[i];
        if (is_obstacle(object) && path_meets(path, rect_inset(bounds_of(diagram, object), -3, -3)))
            return false;
    }
    return true;
}

/* The line between two nodes, moved down by `drop`. */
static Path straight(Rect from, Rect to, float drop)
{
    Point a = rect_center(from), b = rect_center(to);
    if (fabsf(a.x - b.x) < 1) { /* a vertical arrow runs beside the replication link */
        a.x += from.w / 4;
        b.x += from.w / 4;
    }
    a.y += drop;
    b.y += drop;
    Point start = point_between(b, a, entry_into(rect_inset(from, -CLEARANCE, -CLEARANCE), b, a));
    Point end = point_between(a, b, entry_into(rect_inset(to, -CLEARANCE, -CLEARANCE), a, b));
    return (Path){.points = {start, end}, .count = 2};
}

/* Returns a path that runs along a horizontal lane in the gap between the rows of primaries and replicas. */
static Path detour(Rect from, Rect to, Rect room, uint32_t lane)
{
    static const float distances[LANE_COUNT] = {32, 58, 45}, insets[LANE_COUNT] = {0.34f, 0, 0.17f};
    float side = to.x > from.x ? 1 : -1;
    Rect upper = from.y <= to.y ? from : to;
    bool is_last_row = fabsf(from.y - to.y) < 1 && rect_bottom(upper) + upper.h > rect_bottom(room);
    float y = is_last_row ? upper.y - distances[lane] : rect_bottom(upper) + distances[lane];
    Point a = {rect_center(from).x + side * from.w * 0.3f,
               y > from.y ? rect_bottom(from) + CLEARANCE : from.y - CLEARANCE};
    Point b = {rect_center(to).x - side * to.w * insets[lane],
               y > to.y ? rect_bottom(to) + CLEARANCE : to.y - CLEARANCE};
    return (Path){.points = {a, {a.x, y}, {b.x, y}, b}, .count = 4};
}

static void stop_at_partition(const Diagram *diagram, Path *path)
{
    for (uint32_t k = 0; k < diagram->objects.count; k++) {
        const DiagramObject *object = &diagram->objects.items[k];
        for (uint32_t i = 1; object->kind == OBJECT_PARTITION && i < path->count; i++) {
            float part = entry_into(rect_inset(object->bounds, -12, 0), path->points[i - 1],
                                    path->points[i]);
            if (part < 0) continue;
            path->points[i] = point_between(path->points[i - 1], path->points[i], part);
            path->count = i + 1;
            path->is_blocked = true;
        }
    }
}

static bool merges(const Arrows *arrows, Arrow arrow)
{
    uint32_t votes = 0;
    for (uint32_t i = 0; i < arrows->count; i++)
        votes += arrow_is_vote(arrows->items[i]) && arrows->items[i].to == arrow.to;
    return arrow_is_vote(arrow) && votes >= MERGED_MIN;
}

/* Sets *path to a straight line or a detour that avoids nodes and texts. Returns false if every path is blocked. */
static bool route(const Diagram *diagram, const Arrows *all, Arrow arrow, Rect room,
                  RouteLane *lanes, Path *path)
{
    Rect from = diagram_find(diagram, OBJECT_NODE, arrow.from, NULL)->bounds;
    Rect to = diagram_find(diagram, OBJECT_NODE, arrow.to, NULL)->bounds;
    bool is_level = fabsf(from.y - to.y) < 1;

    *path = straight(from, to, is_level ? from.h * 0.2f : 0);
    if (!is_clear(diagram, path)) *path = straight(from, to, from.h * 0.2f);
    bool is_found = is_clear(diagram, path) &&
                    (!is_level || point_distance(path->points[0], path->points[1]) >= STRAIGHT_MIN);
    for (uint32_t lane = 0; !is_found && lane < LANE_COUNT; lane++) {
        *path = detour(from, to, room, lane);
        path->is_merged = merges(all, arrow);
        bool is_free =
            !lanes[lane].is_taken || (path->is_merged && lanes[lane].candidate == arrow.to);
        is_found = is_free && is_clear(diagram, path);
        if (is_found) lanes[lane] = (RouteLane){true, path->is_merged ? arrow.to : HOST_NONE};
    }
    if (arrow.kind == ARROW_UNANSWERED || arrow.kind == ARROW_REQUEST)
        stop_at_partition(diagram, path);
    return is_found;
}

/* Separates arrow `index` from the others: it stays merged only with votes that end at the same point, and a vertical
 * arrow moves aside if another ends near it. */
static void adjust_path(const Diagram *diagram, const Arrows *arrows, Path *paths, uint32_t index)
{
    Path *path = &paths[index], mirrored = *path;
    bool is_shared = false, is_crowded = false;
    for (uint32_t i = 0; i < arrows->count; i++) {
        if (i == index || paths[i].count < PATH_POINTS) continue;
        float gap = point_distance(paths[i].points[PATH_POINTS - 1], path->points[path->count - 1]);
        is_shared |= gap < 1;
        is_crowded |= gap < 2 * CLEARANCE;
    }
    path->is_merged &= is_shared;
    if (!is_crowded || path->count != 2 || fabsf(path->points[0].x - path->points[1].x) >= 1)
        return;
    Rect from = diagram_find(diagram, OBJECT_NODE, arrows->items[index].from, NULL)->bounds;
    mirrored.points[0].x = mirrored.points[1].x = 2 * rect_center(from).x - path->points[0].x;
    if (is_clear(diagram, &mirrored)) *path = mirrored;
}

/* --- drawing --- */

static void draw_shaft(Diagram *diagram, Arrow arrow, const Path *path)
{
    bool is_open = arrow.kind == ARROW_UNANSWERED || arrow.kind == ARROW_VOTE_SENT;
    ArrowStyle style = {.background = diagram->background,
                        .color = is_open || arrow.kind == ARROW_REFUSED ? diagram->colors.text2
                                 : arrow.kind == ARROW_FAIL ? diagram->colors.danger_text
                                                            : COLOR_NONE,
                        .is_dashed = is_open,
                        .has_no_head = path->is_blocked};
    diagram_arrow(diagram, arrow.message, path->points, path->count, style)->host = arrow.from;
    if (!path->is_blocked) return;
    diagram_object(diagram, OBJECT_SHAPE, arrow.from, "blocked");
    symbol_error(diagram, path->points[path->count - 1], 11);
}

/* Finds a point on paths[own] where a label of this size covers nothing, and if possible no replication link either. */
static bool find_place(const Diagram *diagram, const Path *paths, uint32_t count, uint32_t own,
                       Point size, Point *at)
{
    static const float parts[] = {0.5f, 0.45f, 0.55f, 0.36f, 0.64f, 0.3f,
                                  0.7f, 0.25f, 0.75f, 0.18f, 0.82f};
    Point tip = paths[own].points[paths[own].count - 1];
    float length = path_length(paths[own].points, paths[own].count);
    for (size_t i = 0; i < 2 * ARRAY_LENGTH(parts); i++) {
        *at = path_point(paths[own].points, paths[own].count,
                         length * parts[i % ARRAY_LENGTH(parts)]);
        Rect rect = {at->x - size.x / 2, at->y - size.y / 2, size.x, size.y};
        bool is_free = (i >= ARRAY_LENGTH(parts) ||
                        !diagram_covers(diagram, 1U << OBJECT_LINK, rect_inset(rect, -6, 0))) &&
                       arrows_have_room(diagram, rect_inset(rect, -2, -2)) &&
                       !rect_contains(rect_inset(rect, -12, -12), tip);
        for (uint32_t k = 0; is_free && k < count; k++)
            is_free = k == own || !path_meets(&paths[k], rect);
        if (is_free) return true;
    }
    return false;
}

void arrows_draw_ballot(Diagram *diagram, Arrow arrow, Point at)
{
    const Theme *colors = &diagram->colors;
    DiagramObject *object = diagram_object(diagram, OBJECT_PILL, arrow.from, "V");
    object->entrance = ENTRANCE_TRAVEL;
    object->state = PILL_REPLY;
    object->message = arrow.message;
    object->bounds = (Rect){at.x - DIAMOND_RADIUS, at.y - DIAMOND_RADIUS, 2 * DIAMOND_RADIUS,
                            2 * DIAMOND_RADIUS};
    Color fill = arrow.kind == ARROW_VOTE ? colors->text : colors->text2;
    symbol_diamond(diagram, at, DIAMOND_RADIUS + 1, fill, stroke_solid(diagram->background, 3));
    diagram_text(diagram, at,
                 (TextStyle){.size = TEXT_SIZE_SMALL,
                             .weight = WEIGHT_BOLD,
                             .align = ALIGN_CENTER,
                             .color = colors->ink,
                             .on = fill},
                 "V");
}

/* Draws the label of an arrow. Returns false if there is no room for it. */
static bool draw_label(Diagram *diagram, const Arrows *arrows, const Path *paths, uint32_t index)
{
    static const char *const words[] = {[ARROW_UNANSWERED] = "PING",
                                        [ARROW_REPORT] = "report",
                                        [ARROW_FAIL] = "FAIL",
                                        [ARROW_REFUSED] = "refused"};
    Arrow arrow = arrows->items[index];
    Point at;
    if (arrow_is_vote(arrow)) {
        Point size = {1.7f * DIAMOND_RADIUS, 1.7f * DIAMOND_RADIUS};
        at = paths[index].points[1];
        bool fits_corner =
            paths[index].is_merged &&
            arrows_have_room(diagram, (Rect){at.x - size.x / 2, at.y - size.y / 2, size.x, size.y});
        if (!fits_corner && !find_place(diagram, paths, arrows->count, index, size, &at))
            return false;
        arrows_draw_ballot(diagram, arrow, at);
        return true;
    }
    char epoch[32] = "Vote?";
    if (arrow.epoch > 0) snprintf(epoch, sizeof(epoch), "epoch %" PRIu64, arrow.epoch);
    PillLook look = {.message = arrow.message,
                     .kind = arrow.kind == ARROW_FAIL || arrow.kind == ARROW_REFUSED ? PILL_ERROR
                                                                                     : PILL_REQUEST,
                     .text = arrow.kind == ARROW_REQUEST ? epoch : words[arrow.kind],
                     .align = ALIGN_CENTER,
                     .color = arrow.kind == ARROW_UNANSWERED ? diagram->colors.text2 : COLOR_NONE,
                     .size = TEXT_SIZE_SMALL};
    Point size = {diagram_pill_width(diagram, look), PILL_HEIGHT};
    if (!find_place(diagram, paths, arrows->count, index, size, &at)) return false;
    diagram_pill(diagram, look, at);
    return true;
}

static bool is_broadcast(Arrow arrow)
{
    return arrow.kind == ARROW_FAIL || arrow.kind == ARROW_REQUEST;
}

void arrows_describe(Diagram *diagram, const FigureInput *input, Arrow arrow)
{
    static const char *const words[][3] = {
        [ARROW_UNANSWERED] = {"sends a PING to", "send a PING to", ", without a reply"},
        [ARROW_REPORT] = {"sends a failure report to", "send a failure report to", ""},
        [ARROW_FAIL] = {"sends FAIL to", "send FAIL to", ""},
        [ARROW_REQUEST] = {"asks", "ask", "for a vote"},
        [ARROW_REFUSED] = {"is refused a vote by", "are refused a vote by", ""},
        [ARROW_VOTE_SENT] = {"sends a vote to", "send a vote to", ", which has not counted it"},
        [ARROW_VOTE] = {"has voted for", "have voted for", ""}};
    const char *const *word = words[arrow.kind];
    /* Votes are results, so that they merge with the statements of the quorum meter. */
    Relation relation = {arrow.kind >= ARROW_REFUSED ? TOPIC_RESULT : TOPIC_EVENTS,
                         arrow.from,
                         word[0],
                         word[1],
                         arrow.to,
                         arrow.message};
    if (arrow.kind == ARROW_REQUEST && arrow.epoch > 0)
        relation_state_with(diagram, input, relation, "%s in epoch %" PRIu64, word[2], arrow.epoch);
    else relation_state_with(diagram, input, relation, "%s", word[2]);
}

void arrows_draw(Diagram *diagram, const FigureInput *input, Arrows *arrows, Rect room)
{
    Path paths[ARROWS_MAX];
    RouteLane lanes[LANE_COUNT] = {0};
    const Arrows all = *arrows;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < arrows->count; i++) {
        if (route(diagram, &all, all.items[i], room, lanes, &paths[kept]))
            arrows->items[kept++] = arrows->items[i];
    }
    arrows->count = kept;
    for (uint32_t i = 0; i < arrows->count; i++) adjust_path(diagram, arrows, paths, i);
    for (uint32_t i = 0; i < arrows->count; i++) {
        draw_shaft(diagram, arrows->items[i], &paths[i]);
        arrows_describe(diagram, input, arrows->items[i]);
    }
    for (uint32_t i = 0; i < arrows->count; i++) {
        if (!is_broadcast(arrows->items[i])) draw_label(diagram, arrows, paths, i);
    }
    HostId labelled = HOST_NONE; /* the sender whose broadcast already has its one label */
    for (uint32_t i = arrows->count; i-- > 0;) {
        Arrow arrow = arrows->items[i];
        bool is_short =
            paths[i].count == 2 && point_distance(paths[i].points[0], paths[i].points[1]) < 100;
        if (is_broadcast(arrow) && arrow.from != labelled && !is_short &&
            draw_label(diagram, arrows, paths, i))
            labelled = arrow.from;
    }
}
