/* band_ribbons.c -- joins the ranges of the slot bar to their owners; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include <math.h>

#define RIBBONS_MAX  8U    /* an owner of more ranges has only its funnel */
#define RIBBON_LEAST 4.0F  /* least width of a range with a ribbon */
#define NEARBY       0.36F /* the share of the bar within which a target's ranges have ribbons */

typedef struct Ribbon {
    Rect range;
    bool has_moved; /* the migration that is shown has moved some of its slots */
} Ribbon;

typedef struct Ribbons {
    Ribbon items[RIBBONS_MAX];
    uint32_t count;
} Ribbons;

/* Finds the ranges that get a ribbon. Returns false if there are too many. */
static bool find_ribbons(const Bands *self, const Member *owner, Ribbons *ribbons)
{
    const BandShard *shard = &self->shards.items[owner->shard];
    Rect bar = self->bands[owner->band].bar;
    bool has_all = owner->is_silent || owner->flag == FLAG_FAIL ||
                   figure_node_option(self->input, "select") == owner->look.host;
    for (uint32_t i = 0; i < self->ranges.count; i++) {
        ShardRange range = self->ranges.items[i];
        if (range.shard != owner->shard) continue;
        Ribbon ribbon = {bands_range_rect(self, bar, range.first, range.last),
                         bitset_next(self->moved, SLOT_COUNT, range.first) <= range.last};
        float distance = fabsf(rect_center(ribbon.range).x - rect_center(owner->rect).x);
        bool is_gain = shard->is_target && ribbon.has_moved && distance <= NEARBY * bar.w;
        if (range.first != shard->first_slot &&
            (ribbon.range.w < RIBBON_LEAST || (!has_all && !is_gain)))
            continue;
        if (ribbons->count == RIBBONS_MAX) return false;
        ribbons->items[ribbons->count++] = ribbon;
    }
    return true;
}

/* Returns where the ribbons of a node end. If the rows are zones, they run straight down through them. */
static Rect mouth_of(const Bands *self, const Member *member)
{
    Rect node = member->rect;
    float top = self->bands[member->band].rows[0].y;
    return self->has_zone_rows ? (Rect){node.x - 3, top + 4, node.w + 6, rect_bottom(node) - top}
                               : (Rect){node.x + node.w * 0.08F, node.y + 2, node.w * 0.84F, 0};
}

/* Draws those ribbons of a node whose slots have moved, or the others. They share the mouth by their widths. */
static void draw_ribbons(Bands *self, const Member *member, bool have_moved)
{
    Diagram *diagram = self->diagram;
    const BandShard *shard = &self->shards.items[member->shard];
    Rect largest = self->bands[member->band].ranges[shard->column], mouth = mouth_of(self, member);
    Ribbons ribbons = {0};
    if (!self->is_stage || bands_is_gathered(self) || member->is_replaced ||
        !find_ribbons(self, member, &ribbons))
        ribbons = (Ribbons){{{largest, false}}, 1};
    float total = 0;
    for (uint32_t i = 0; i < ribbons.count; i++) total += sqrtf(ribbons.items[i].range.w);
    for (uint32_t i = 0; i < ribbons.count; i++) {
        Ribbon ribbon = ribbons.items[i];
        Rect part = rect_take_left(&mouth, mouth.w * sqrtf(ribbon.range.w) / total);
        total -= sqrtf(ribbon.range.w);
        if (ribbon.has_moved != have_moved) continue;
        float alpha = (part.h > 0 ? 0.16F : 0.25F) * (ribbon.has_moved ? 2.2F : 1.0F);
        bool is_opaque = ribbon.has_moved && ribbon.range.w <= 2 * RANGE_WIDTH_MIN;
        if (is_opaque) alpha = 0.9F;
        DiagramObject *object = diagram_object(diagram, OBJECT_FUNNEL, HOST_NONE, "");
        object->host = member->look.host;
        object->id += member->look.shard + (uint64_t)member->band * HOSTS_MAX;
        Color hue =
            member->is_replaced ? diagram->colors.text3 : diagram_fill(diagram, member->look.shard);
        /* Yellow alone would vanish in the light theme. */
        if (ribbon.has_moved)
            hue = color_mix(hue, diagram_stroke(diagram, member->look.shard), 0.3F);
        uint32_t first = diagram->list.points.count;
        symbol_funnel(diagram, ribbon.range, part,
                      color_alpha(hue, member->look.is_down ? alpha / 2 : alpha));
        if (is_opaque)
            bands_cover_path(&self->opaque_ribbons, diagram->list.points.items + first,
                             diagram->list.points.count - first, 0);
    }
}

static bool has_funnel(const Bands *self, const Member *member)
{
    const BandShard *shard = &self->shards.items[member->shard];
    const Band *band = &self->bands[member->band];
    if (member->rect.w <= 0 || member->look.role != NODE_OWNS_SLOTS ||
        shard->column == INDEX_NONE || band->ranges[shard->column].w <= 0)
        return false;
    if (member->is_replaced) return !member->look.is_down && shard->members->band != member->band;
    return !member->look.is_down || band->marks.h > 0;
}

/* The ribbons of moved slots cross the funnels of their sources, and are drawn over them. */
void bands_draw_ribbons(Bands *self)
{
    const Member *end = self->members.items + self->members.count;
    for (uint32_t turn = 0; turn < (self->shows_migration ? 2U : 1U) && !self->is_grouped; turn++)
        for (const Member *member = self->members.items; member < end; member++)
            if (has_funnel(self, member)) draw_ribbons(self, member, turn == 1);
}
