/* band_key_arrows.c -- shows between which nodes a migration is moving keys; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/figure.h"

#include <math.h>
#include <string.h>

#define KEY_ARROW  "moving keys" /* the DiagramObject.value of these arrows */
#define ARC_POINTS 13U

/* Returns how far the arc hangs below two nodes. It stays above the middle of the gap to their replicas. */
static float depth_of(const Bands *self, const Member *from)
{
    float gap = rect_bottom(self->bands[from->band].body) - rect_bottom(from->rect);
    for (uint32_t i = 0; i < self->members.count; i++) {
        float below = self->members.items[i].rect.y - rect_bottom(from->rect);
        if (below > 0) gap = fminf(gap, below);
    }
    return fminf(fmaxf(gap * 0.42F, 10), 26);
}

/* The label names the slot and not its keys, because it may have none. */
static void label_arrow(Bands *self, Point lowest)
{
    Diagram *diagram = self->diagram;
    uint32_t slot = bands_current_slot(self);
    FigureText text = slot < SLOT_COUNT                    ? bands_text("slot %u", slot)
                      : self->migration.progress.moved > 0 ? bands_copy_text(self)
                                                           : (FigureText){""};
    TextStyle style = {BAND_TEXT, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .on = diagram->background};
    float width = diagram_text_width(diagram, style, text.chars) + 10;
    Rect plate = {fminf(fmaxf(lowest.x - width / 2, self->left), self->right - width), lowest.y + 8,
                  width, 22};
    for (uint32_t i = 0; i < self->members.count; i++)
        if (rect_meets(plate, self->members.items[i].rect)) return;
    if (self->is_grouped || self->has_zone_rows ||
        rect_bottom(plate) > rect_bottom(self->bands->body) ||
        !bands_reserve_words(self, text.chars))
        return;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "moving keys");
    draw_rect(&diagram->list, plate, 4, style.on, STROKE_NONE);
    diagram_text(diagram, rect_center(plate), style, text.chars);
    array_push(NULL, &self->taken, plate);
}

/* Returns where an arc meets a node: beside its replication link, or at its side if the other node is higher. */
static Point end_at(Rect node, Rect other)
{
    float way = other.x > node.x ? 1.0F : -1.0F;
    if (rect_bottom(other) < node.y)
        return (Point){rect_center(node).x + way * (node.w / 2 + 3), rect_bottom(node) - 6};
    return (Point){rect_center(node).x + way * node.w / 5, rect_bottom(node) + 2};
}

/* Draws an arc below the two nodes, and returns its middle. */
static Point draw_arrow(Bands *self, const Member *from, const Member *to)
{
    Diagram *diagram = self->diagram;
    float depth = depth_of(self, from);
    Point start = end_at(from->rect, to->rect), end = end_at(to->rect, from->rect);
    Point path[ARC_POINTS];
    for (uint32_t i = 0; i < ARC_POINTS; i++) {
        float t = (float)i / (ARC_POINTS - 1);
        path[i] = point_between(start, end, t * t * (3 - 2 * t) * 0.6F + t * 0.4F);
        path[i].y += 4 * depth * t * (1 - t);
    }
    DiagramObject *object =
        diagram_arrow(diagram, 0, path, ARC_POINTS,
                      (ArrowStyle){diagram_stroke(diagram, to->look.shard), .width = 4});
    object->id += (uint64_t)from->look.host * HOSTS_MAX + to->look.host;
    object->host = to->look.host;
    object->state = from->look.host;
    object->first_slot = object->last_slot = (uint16_t)bands_current_slot(self);
    memcpy(object->value, KEY_ARROW, sizeof(KEY_ARROW));
    bands_cover_path(&self->taken, path, ARC_POINTS, 2);
    return path[ARC_POINTS / 2];
}

void bands_draw_key_arrows(Bands *self)
{
    const MigrationProgress *progress = &self->migration.progress;
    uint32_t count = 0;
    Point middle = {0};
    if (!self->shows_migration || !bands_are_slots_moving(self) || bands_stall_text(self).chars[0])
        return;
    for (uint32_t i = 0; i < progress->pairs.count; i++) {
        const PairProgress *pair = &progress->pairs.items[i];
        const Member *from = bands_member(self, pair->from), *to = bands_member(self, pair->to);
        if (!pair->is_active || !from || !to || from->rect.w <= 0 || to->rect.w <= 0 ||
            from->band != to->band || from->is_silent || to->is_silent || from->is_replaced ||
            to->is_replaced)
            continue;
        middle = draw_arrow(self, from, to);
        if (count++ < BAND_FEW)
            description_add(&self->diagram->description,
                            (Statement){TOPIC_EVENTS, from->look.name, "is moving slots to",
                                        "are moving slots to", .object = to->look.name});
    }
    if (count == 1) label_arrow(self, middle);
}

const DiagramObject *cluster_key_arrow(const Diagram *still, HostId from, HostId to)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_ARROW && object->host == to && object->state == from &&
            strcmp(object->value, KEY_ARROW) == 0)
            return object;
    }
    return NULL;
}
