/* notes.c -- places the labels of arrows and periods; see sequence.h.
 *
 * These labels have no fixed place when time runs downwards, or on messages between nodes. After everything else has
 * been drawn, each goes to the free place nearest to what it labels. */
#include "viz/figures/sequence/sequence.h"

#include "viz/figures/diagram/paragraph.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define STEP      4.0f   /* distance between the positions that are tried for a label */
#define REACH     240.0f /* how far above and below its arrow or line a label may be placed */
#define ARROW_END 40.0f  /* a label must reach beyond this much of its arrow's end */

/* Penalties for a label's position. They are added to its distance from what it labels, and so are in px. */
#define COST_LINE_BREAK 8.0f
#define COST_BACKGROUND 30.0f /* penalty for a label that covers a lane or other background */
#define COST_BAND       90.0f /* between vertical lanes, there is often no room beside the bands */
#define COST_ARROW      200.0f
#define COST_LABEL      2000.0f
#define COST_PER_PX_ASIDE                                                                          \
    8.0f /* beside its arrow, a label seems to belong to other vertical lanes */

typedef struct Obstacle {
    Point from, to; /* the ends of a line, or opposite corners of a box */
    bool is_line;
    float cost;
} Obstacle;

typedef ARRAY_OF(Obstacle) Obstacles;

typedef struct Spot {
    Paragraph text;
    Rect box;
    float cost;
    bool covers;
} Spot;

void sequence_note(const Sequence *self, Point from, Point to, TextStyle style, const char *text)
{
    Note note = {sequence_point(self, from), sequence_point(self, to), .style = style};
    snprintf(note.text, sizeof(note.text), "%s", text);
    array_push(NULL, self->notes, note);
}

void sequence_label(const Sequence *self, Point at, TextStyle style, const char *text)
{
    sequence_note(self, at, at, style, text);
    self->notes->items[self->notes->count - 1].has_place = true;
}

static void add_item(const Diagram *diagram, const DiagramObject *object, const DrawItem *item,
                     float band_cost, Obstacles *obstacles)
{
    bool is_band = object->host != HOST_NONE && item->kind != DRAW_TEXT &&
                   (object->kind == OBJECT_KEY || object->kind == OBJECT_SHAPE);
    bool is_background = object->kind == OBJECT_PARTITION || strcmp(object->name, "lane") == 0 ||
                         strcmp(object->name, "waiting") == 0;
    Rect box = diagram_item_bounds(&diagram->list, item, diagram->metrics);
    if (item->kind != DRAW_LINE) {
        Obstacle solid = {{box.x, box.y},
                          {rect_right(box), rect_bottom(box)},
                          false,
                          is_background ? COST_BACKGROUND
                          : is_band     ? band_cost
                                        : COST_LABEL};
        array_push(NULL, obstacles, solid);
        return;
    }
    const Point *points = diagram->list.points.items + item->first;
    for (uint32_t i = 1; i < item->count; i++) {
        Obstacle line = {points[i - 1], points[i], true,
                         is_background ? COST_BACKGROUND : COST_ARROW};
        array_push(NULL, obstacles, line);
    }
}

static void find_obstacles(const Diagram *diagram, float band_cost, Obstacles *obstacles)
{
    array_clear(obstacles);
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *object = &diagram->objects.items[i];
        uint32_t end = i + 1 < diagram->objects.count ? object[1].first : diagram->list.items.count;
        for (uint32_t k = object->first; k < end && strcmp(object->name, "period") != 0; k++)
            add_item(diagram, object, &diagram->list.items.items[k], band_cost, obstacles);
    }
}

/* The distance from a box to the line through two points; negative if the line passes through it. */
static float clearance(Rect box, Point a, Point b)
{
    Point center = rect_center(box);
    float dx = b.x - a.x, dy = b.y - a.y;
    float away = fabsf(dx * (center.y - a.y) - dy * (center.x - a.x));
    return (away - (fabsf(dx) * box.h + fabsf(dy) * box.w) / 2) / fmaxf(hypotf(dx, dy), 1);
}

static float covering_cost(const Obstacles *obstacles, Rect box)
{
    float cost = 0;
    for (uint32_t i = 0; i < obstacles->count; i++) {
        const Obstacle *item = &obstacles->items[i];
        if (rect_meets(box, diagram_box(item->from, item->to, 0)) &&
            (!item->is_line || clearance(box, item->from, item->to) < 0))
            cost += item->cost;
    }
    return cost;
}

static void find_in_row(const Obstacles *all, Rect row, Obstacles *found)
{
    array_clear(found);
    for (uint32_t i = 0; i < all->count; i++) {
        if (rect_meets(row, diagram_box(all->items[i].from, all->items[i].to, 0)))
            array_push(NULL, found, all->items[i]);
    }
}

/* Returns the penalty for a label that is not above or below its arrow, when time runs downwards. */
static float aside_cost(const Note *note, Rect box)
{
    float half = fmaxf(fabsf(note->from.x - note->to.x) / 2 - ARROW_END, 0);
    float away = fabsf(rect_center(box).x - (note->from.x + note->to.x) / 2) - half - box.w / 2;
    return note->is_of_link ? COST_PER_PX_ASIDE * fmaxf(away, 0) : 0;
}

static void try_places(const Sequence *self, const Note *note, const Obstacles *obstacles,
                       const Paragraph *text, Spot *best)
{
    Rect plot = sequence_rect(self, self->plot), box = {0, 0, text->width + 6, text->height + 4};
    Point middle = point_between(note->from, note->to, 0.5f);
    float top = fmaxf(plot.y, middle.y - box.h / 2 - REACH);
    float bottom = fminf(rect_bottom(plot), middle.y + box.h / 2 + REACH);
    Obstacles in_row = {0};
    for (uint32_t row = 0; top + STEP * (float)row + box.h <= bottom; row++) {
        box.y = top + STEP * (float)row;
        if (fabsf(rect_center(box).y - middle.y) / 4 >= best->cost) continue;
        find_in_row(obstacles, (Rect){plot.x, box.y, plot.w + 1, box.h}, &in_row);
        for (uint32_t column = 0; 2 + STEP * (float)column + box.w <= plot.w; column++) {
            box.x = plot.x + 2 + STEP * (float)column;
            float cost =
                COST_LINE_BREAK * (float)text->count +
                fmaxf(clearance(box, note->from, note->to), 0) +
                point_distance(rect_center(box), middle) / 4 +
                (self->has_columns ? aside_cost(note, box) : fabsf(rect_center(box).y - middle.y));
            if (cost >= best->cost) continue;
            float covering = covering_cost(&in_row, box);
            if (cost + covering < best->cost)
                *best = (Spot){*text, box, cost + covering, covering > 0};
        }
    }
    array_deinit(NULL, &in_row);
}

static bool is_place_free(const Sequence *self, const Note *note, const Obstacles *obstacles)
{
    float width = diagram_text_width(self->diagram, note->style, note->text);
    Rect box = {note->from.x, note->from.y - TEXT_SIZE_LABEL / 2, width, TEXT_SIZE_LABEL};
    if (note->style.align == ALIGN_RIGHT) box.x -= width;
    if (note->style.align == ALIGN_CENTER) box.x -= width / 2;
    return rect_right(box) <= rect_right(self->plot) + FIGURE_BLEED &&
           covering_cost(obstacles, box) < COST_ARROW;
}

static void draw_note(const Sequence *self, const Note *note, const Obstacles *obstacles)
{
    Diagram *diagram = self->diagram;
    TextStyle style = note->style;
    Spot best = {.cost = INFINITY};
    if (note->has_place && is_place_free(self, note, obstacles)) {
        diagram_label(diagram, note->from, style, "%s", note->text);
        return;
    }
    if (note->pill.text) {
        Paragraph size = {.width = diagram_pill_width(diagram, note->pill) + 6,
                          .height = PILL_HEIGHT};
        try_places(self, note, obstacles, &size, &best);
        if (best.box.w > 0) diagram_pill(diagram, note->pill, rect_center(best.box));
        return;
    }
    style.size = TEXT_SIZE_SMALL;
    style.align = ALIGN_CENTER;
    style.width = self->plot.h - 12;
    for (;;) { /* wrap the label ever more narrowly, until a word does not fit */
        Paragraph text = paragraph_wrap(diagram, style, note->text);
        if (text.is_clipped || style.width < 1) break;
        try_places(self, note, obstacles, &text, &best);
        style.width = text.width - 1;
    }
    if (best.text.count == 0) return;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, note->text);
    if (best.covers || style.on)
        draw_rect(&diagram->list, best.box, 6, style.on ? style.on : diagram->background,
                  STROKE_NONE);
    paragraph_draw(diagram, &best.text, rect_center(best.box));
}

/* Places the queued labels in reverse order, because later ones are shorter and must be nearer to what they label. */
void sequence_draw_notes(const Sequence *self)
{
    Obstacles obstacles = {0};
    for (uint32_t i = self->notes->count; i-- > 0;) {
        const Note *note = &self->notes->items[i];
        find_obstacles(self->diagram,
                       self->has_columns && note->is_of_link ? COST_BAND : COST_LABEL, &obstacles);
        draw_note(self, note, &obstacles);
    }
    array_deinit(NULL, &obstacles);
}
