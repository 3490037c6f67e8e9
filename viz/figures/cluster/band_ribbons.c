/* band_ribbons.c -- joins the ranges of the slot bar to their owners; see bands.h. A near range has a curved ribbon.
 * The distant ranges that a node has received share a horizontal *lane*, because their curves would merge into
 * slivers. */
#include "viz/figures/cluster/bands.h"

#include <math.h>

constexpr uint32_t RIBBONS_MAX = 32; /* of more ranges, only the wide ones have a ribbon */
constexpr uint32_t LANES_MAX = 5;
constexpr float RIBBON_LEAST = 4; /* least width of a range with a ribbon */
constexpr float WIDE_RANGE = 24;  /* the owner of such a range must be recognisable */
constexpr float THICKNESS_MIN = 3;
constexpr float THICKNESS_MAX = 12; /* of a lane */
constexpr float NEARBY = 0.3F;      /* the share of the bar within which ribbons curve */
constexpr float NECK = 18;          /* the height in which a range narrows to its lane */
constexpr float LANES_HEIGHT_MIN = 56;

typedef struct Ribbon {
    Rect range;
    uint16_t first, last;
    bool is_received, is_distant;
} Ribbon;

typedef struct Ribbons {
    Ribbon items[RIBBONS_MAX];
    uint32_t count;
} Ribbons;

typedef enum Layer : uint8_t { LAYER_OWN, LAYER_RECEIVED, LAYER_LANES } Layer;

/* Finds the ranges that get a ribbon, apart from those below a width. Returns false if there are too many. */
static bool find_ribbons(const Bands *self, const Member *owner, float least, Ribbons *ribbons)
{
    const BandShard *shard = &self->shards.items[owner->shard];
    Rect bar = self->bands[owner->band].bar;
    bool has_all = owner->is_silent || owner->flag == FLAG_FAIL ||
                   figure_node_option(self->input, "select") == owner->look.host;
    ribbons->count = 0;
    for (uint32_t i = 0; i < self->ranges.count; i++) {
        ShardRange range = self->ranges.items[i];
        for (uint32_t first = range.first, end; range.shard == owner->shard && first <= range.last;
             first = end) {
            bool is_received = bitset_has(self->received, first);
            end = (is_received ? bitset_next_clear : bitset_next)(self->received, range.last + 1U,
                                                                  first);
            Ribbon ribbon = {bands_range_rect(self, bar, (uint16_t)first, (uint16_t)(end - 1)),
                             (uint16_t)first, (uint16_t)(end - 1), is_received, false};
            float distance = fabsf(rect_center(ribbon.range).x - rect_center(owner->rect).x);
            bool is_main = range.first == shard->first_slot &&
                           2 * (end - first) > range.last - range.first + 0U;
            bool is_wanted =
                has_all || is_received || (self->has_order && ribbon.range.w >= WIDE_RANGE);
            ribbon.is_distant = is_received && distance > NEARBY * bar.w;
            if (!is_main && (ribbon.range.w < least || !is_wanted)) continue;
            if (ribbons->count == RIBBONS_MAX) return false;
            ribbons->items[ribbons->count++] = ribbon;
        }
    }
    return true;
}

static Ribbons ribbons_of(const Bands *self, const Member *member)
{
    Ribbons ribbons;
    if (self->is_stage && !bands_is_gathered(self) && !member->is_replaced &&
        (find_ribbons(self, member, RIBBON_LEAST, &ribbons) ||
         find_ribbons(self, member, WIDE_RANGE, &ribbons)) &&
        ribbons.count > 0)
        return ribbons;
    const BandShard *shard = &self->shards.items[member->shard];
    return (Ribbons){{{self->bands[member->band].ranges[shard->column], shard->first_slot,
                       shard->last_slot, false, false}},
                     1};
}

/* Returns where the ribbons of a node end. If the rows are zones, they run straight down through them. */
static Rect mouth_of(const Bands *self, const Member *member)
{
    Rect node = member->rect;
    float top = self->bands[member->band].rows[0].y;
    return self->has_zone_rows ? (Rect){node.x - 3, top + 4, node.w + 6, rect_bottom(node) - top}
                               : (Rect){node.x + node.w * 0.08F, node.y + 2, node.w * 0.84F, 0};
}

static void begin_ribbon(const Bands *self, const Member *member, const Ribbon *ribbon)
{
    DiagramObject *object = diagram_object(self->diagram, OBJECT_FUNNEL, HOST_NONE, "");
    object->host = member->look.host;
    object->id += member->look.shard + (uint64_t)member->band * HOSTS_MAX;
    object->first_slot = ribbon->first;
    object->last_slot = ribbon->last;
}

static Color hue_of(const Bands *self, const Member *member, const Ribbon *ribbon)
{
    const Diagram *diagram = self->diagram;
    Color hue =
        member->is_replaced ? diagram->colors.text3 : diagram_fill(diagram, member->look.shard);
    /* Yellow alone would vanish in the light theme. */
    return ribbon->is_received ? color_mix(hue, diagram_stroke(diagram, member->look.shard), 0.3F)
                               : hue;
}

static void draw_curve_to(Bands *self, const Member *member, const Ribbon *ribbon, Rect part)
{
    Diagram *diagram = self->diagram;
    float alpha = (part.h > 0 ? 0.16F : 0.25F) * (ribbon->is_received ? 2.2F : 1.0F);
    bool is_opaque = ribbon->is_received && ribbon->range.w <= 2 * RANGE_WIDTH_MIN;
    if (is_opaque) alpha = 0.9F;
    begin_ribbon(self, member, ribbon);
    uint32_t first = diagram->list.points.count;
    symbol_funnel(
        diagram, ribbon->range, part,
        color_alpha(hue_of(self, member, ribbon), member->look.is_down ? alpha / 2 : alpha));
    if (is_opaque)
        bands_cover_path(&self->opaque_ribbons, diagram->list.points.items + first,
                         diagram->list.points.count - first, 0);
}

static void draw_lane(Bands *self, const Member *member, const Ribbon *ribbon, Rect part, float y)
{
    Diagram *diagram = self->diagram;
    Color color = color_mix(diagram->background, hue_of(self, member, ribbon),
                            member->look.is_down ? 0.35F : 0.7F);
    float width = fminf(part.w, fminf(THICKNESS_MAX, ribbon->range.w)),
          x = rect_center(ribbon->range).x;
    float top = rect_bottom(ribbon->range) + NECK;
    Point path[] = {{x, top - 1}, {x, y}, {rect_center(part).x, y}, {rect_center(part).x, part.y}};
    begin_ribbon(self, member, ribbon);
    symbol_funnel(diagram, ribbon->range, (Rect){x - width / 2, top, width, 0}, color);
    arrow_draw(&diagram->list, path, ARRAY_LENGTH(path),
               (ArrowStyle){color, .width = width, .has_no_head = true}, 1);
    bands_cover_path(&self->opaque_ribbons, path, ARRAY_LENGTH(path), width / 2);
}

/* The ribbons share the mouth by their widths. Once slots have moved, a node with fewer than its share of them fills
 * only a part of it. `lane_y` is 0 if the node has no lane. */
static void draw_ribbons(Bands *self, const Member *member, Layer layer, float lane_y)
{
    Ribbons ribbons = ribbons_of(self, member);
    Rect mouth = mouth_of(self, member);
    float total = 0, used = 0;
    for (uint32_t i = 0; i < ribbons.count; i++) total += ribbons.items[i].range.w;
    float share =
        self->has_order ? self->bands[member->band].bar.w / (float)self->owning_shards : 0;
    float scale = mouth.w / fmaxf(total, share);
    for (uint32_t i = 0; i < ribbons.count; i++)
        used += fmaxf(ribbons.items[i].range.w * scale, THICKNESS_MIN);
    float overlap = fminf(mouth.w / used, 1), x = rect_center(mouth).x - used * overlap / 2;
    for (const Ribbon *ribbon = ribbons.items; ribbon < ribbons.items + ribbons.count; ribbon++) {
        Rect part = {x, mouth.y, fmaxf(ribbon->range.w * scale, THICKNESS_MIN), mouth.h};
        x += part.w * overlap;
        bool has_lane = ribbon->is_distant && lane_y > 0;
        if (layer != (has_lane ? LAYER_LANES : ribbon->is_received ? LAYER_RECEIVED : LAYER_OWN))
            continue;
        if (has_lane) draw_lane(self, member, ribbon, part, lane_y);
        else if (!ribbon->is_distant || ribbon->range.w >= WIDE_RANGE)
            draw_curve_to(self, member, ribbon, part);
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

/* Returns the y of the node's lane, or 0 without room for lanes. With too many targets, the lanes are used in turn. */
static float lane_of(const Bands *self, const Member *member)
{
    const Band *band = &self->bands[member->band];
    float top = rect_bottom(band->bar) + NECK + 12, room = band->rows[0].y - 12 - top;
    if (self->has_zone_rows || room + NECK + 24 < LANES_HEIGHT_MIN) return 0;
    float step = fminf(room / (LANES_MAX - 1), 2 * THICKNESS_MAX);
    return top + step * (float)(self->shards.items[member->shard].column % LANES_MAX);
}

/* The ribbons of received slots cross the funnels of their sources, and are drawn over them. */
void bands_draw_ribbons(Bands *self)
{
    const Member *end = self->members.items + self->members.count;
    for (Layer layer = 0; layer <= (self->has_order ? LAYER_LANES : LAYER_OWN) && !self->is_grouped;
         layer++)
        for (const Member *member = self->members.items; member < end; member++)
            if (has_funnel(self, member)) draw_ribbons(self, member, layer, lane_of(self, member));
}
