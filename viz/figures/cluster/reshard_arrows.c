/* reshard_arrows.c -- draws arrows from sources to targets: their width shows the slots, their fill the progress. */
#include "viz/figures/cluster/reshard_parts.h"

#include <math.h>
#include <string.h>

#define CURVE_STEPS  14U
#define HEAD_HEIGHT  16.0F
#define HEAD_BARB    6.0F
#define WIDTH_MIN    3.0F
#define WIDTH_MAX    30.0F
#define LABELLED_MIN 48.0F  /* least length of an arrow that a label would not hide */
#define UNIT_ROOM    155.0F /* room that each arrow needs for labels with the word "slots" */
#define FLOWS_MAX    (RESHARD_COLUMNS_MAX * RESHARD_COLUMNS_MAX)

typedef struct Flow {
    PairProgress sum;    /* summed over the arrow's pairs; `from` and `to` are the first pair's */
    uint32_t columns[2]; /* the arrow's column in the row of sources, and in that of targets */
    float x[2], width;
    Rect label;
} Flow;

typedef struct Flows {
    Flow items[FLOWS_MAX];
    uint32_t count;
    Rect room;
    bool by_pair; /* nodes that share a column still get their own arrows */
} Flows;

static uint32_t slots_of(const PairProgress *sum)
{
    return sum->planned > sum->moved ? sum->planned : sum->moved;
}

/* Finds an arrow for each pair of source and target columns, sorted so that the arrows of a column do not cross. */
static void find_flows(const Reshard *self, Flows *flows)
{
    bool is_used[FLOWS_MAX] = {false};
    for (uint32_t i = 0; i < self->progress.pairs.count; i++) {
        const PairProgress *pair = &self->progress.pairs.items[i];
        uint32_t from = self->sources.column_of[pair->from], to = self->targets.column_of[pair->to];
        uint32_t at = from * RESHARD_COLUMNS_MAX + to;
        if (self->has_plan && slots_of(pair) == 0 && !pair->is_active) continue;
        if (is_used[at]) reshard_add(&flows->items[at].sum, pair);
        else flows->items[at] = (Flow){.sum = *pair, .columns = {from, to}};
        is_used[at] = true;
    }
    for (uint32_t i = 0; i < FLOWS_MAX; i++) {
        if (is_used[i]) flows->items[flows->count++] = flows->items[i];
    }
}

/* Finds an arrow for each pair of a source node and a target node between which slots move. */
static void find_pairs(const Reshard *self, Flows *flows)
{
    const PairProgress *pairs = self->progress.pairs.items;
    for (uint32_t i = 0; i < self->sources.host_count * self->targets.host_count; i++) {
        HostId from = self->sources.hosts[i / self->targets.host_count],
               to = self->targets.hosts[i % self->targets.host_count];
        for (const PairProgress *pair = pairs; pair < pairs + self->progress.pairs.count; pair++) {
            if (pair->from == from && pair->to == to && (slots_of(pair) > 0 || pair->is_active))
                flows->items[flows->count++] =
                    (Flow){.sum = *pair,
                           .columns = {self->sources.column_of[from], self->targets.column_of[to]}};
        }
    }
}

static void set_widths(const Reshard *self, Flows *flows)
{
    float unit = WIDTH_MAX;
    for (uint32_t i = 0; i < flows->count; i++) {
        const Flow *flow = &flows->items[i];
        const ReshardColumn *source = &self->sources.columns[flow->columns[0]],
                            *target = &self->targets.columns[flow->columns[1]];
        if (slots_of(&flow->sum) == 0) continue;
        unit =
            fminf(unit, (flows->by_pair ? WIDTH_MAX / 2 : WIDTH_MAX) / (float)slots_of(&flow->sum));
        if (!flows->by_pair || !self->sources.is_grouped)
            unit = fminf(unit, source->width / (float)slots_of(&source->sum));
        if (!flows->by_pair || !self->targets.is_grouped)
            unit = fminf(unit, target->width / 2 / (float)slots_of(&target->sum));
    }
    for (uint32_t i = 0; i < flows->count; i++)
        flows->items[i].width = fmaxf(unit * (float)slots_of(&flows->items[i].sum), WIDTH_MIN);
}

static bool ends_at(const Flow *flow, uint32_t end, uint32_t column, HostId member)
{
    if (member == HOST_NONE) return flow->columns[end] == column;
    return member == (end == 0 ? flow->sum.from : flow->sum.to);
}

/* Places the source ends (`end` 0) or the target ends (1) of all arrows, side by side in each column. */
static void place_ends(const ReshardRow *row, uint32_t end, Flows *flows)
{
    bool by_member = flows->by_pair && row->is_grouped;
    for (uint32_t index = 0; index < (by_member ? row->host_count : row->count); index++) {
        HostId host = by_member ? row->hosts[index] : HOST_NONE;
        ReshardColumn column = by_member
                                   ? (ReshardColumn){.x = row->x_of[host], .width = row->pitch - 16}
                                   : row->columns[index];
        float total = 0, count = 0;
        for (uint32_t i = 0; i < flows->count; i++) {
            if (!ends_at(&flows->items[i], end, index, host)) continue;
            total += flows->items[i].width;
            count++;
        }
        float gap = fminf((column.width - total) / fmaxf(count, 1), 36);
        float x = column.x - (total + gap * (count - 1)) / 2;
        for (uint32_t i = 0; i < flows->count; i++) {
            Flow *flow = &flows->items[i];
            if (!ends_at(flow, end, index, host)) continue;
            flow->x[end] = x + flow->width / 2;
            x += flow->width + gap;
        }
    }
}

/* Returns the point at fraction `t` along the centre line of an arrow's shaft. The line is vertical at both ends. */
static Point on_shaft(const Flow *flow, Rect room, float t)
{
    float across = t * t * (3 - 2 * t), down = 1.5F * t * (1 - t) + t * t * t;
    return (Point){flow->x[0] + (flow->x[1] - flow->x[0]) * across,
                   room.y + (room.h - HEAD_HEIGHT) * down};
}

/* Draws the first `part` of an arrow, with its head if `part` is 1. A nearly horizontal one is thickened. */
static void draw_shape(DrawList *list, const Flow *flow, Rect room, float part, Color fill,
                       Stroke stroke)
{
    Point points[2 * (CURVE_STEPS + 1) + 3];
    uint32_t count = ARRAY_LENGTH(points) - (part < 1 ? 3 : 0);
    float half = flow->width / 2,
          slant = fminf(fmaxf((flow->x[1] - flow->x[0]) / (3 * room.h), -1), 1);
    for (uint32_t i = 0; i <= CURVE_STEPS; i++) {
        float t = part * (float)i / CURVE_STEPS, swell = slant * half * 2 * t * (1 - t);
        Point at = on_shaft(flow, room, t);
        points[i] = (Point){at.x - half, at.y + swell};
        points[count - 1 - i] = (Point){at.x + half, at.y - swell};
    }
    if (part >= 1) {
        Point base = on_shaft(flow, room, 1);
        points[CURVE_STEPS + 1] = (Point){base.x - half - HEAD_BARB, base.y};
        points[CURVE_STEPS + 2] = (Point){base.x, rect_bottom(room)};
        points[CURVE_STEPS + 3] = (Point){base.x + half + HEAD_BARB, base.y};
    }
    draw_polygon(list, points, count, fill, stroke);
}

/* Returns the first slot that moves between the nodes of a pair, or SLOT_COUNT if there is none. */
static uint16_t first_slot(const Reshard *self, const PairProgress *pair)
{
    uint32_t slot = bitset_next(self->moving, SLOT_COUNT, 0);
    while (slot < SLOT_COUNT && (self->owners[BAR_BEFORE][slot] != pair->from ||
                                 self->owners[BAR_PLAN][slot] != pair->to))
        slot++;
    return (uint16_t)slot;
}

static bool is_active(const Flow *flow)
{
    return flow->sum.is_active && (flow->sum.planned == 0 || flow->sum.moved < flow->sum.planned);
}

static void draw_arrow(const Reshard *self, const Flow *flow, Rect room)
{
    Diagram *diagram = self->diagram;
    const PairProgress *sum = &flow->sum;
    Color hue = diagram_stroke(diagram, self->shards[sum->to]);
    for (uint32_t i = 0; self->targets.is_grouped && i < self->targets.host_count; i++) {
        if (diagram_stroke(diagram, self->shards[self->targets.hosts[i]]) != hue)
            hue = diagram->colors.text2; /* the targets that share this arrow differ in colour */
    }
    DiagramObject *object = diagram_object(diagram, OBJECT_ARROW, sum->to, RESHARD_MOVING);
    object->id += sum->from;
    object->first_slot = object->last_slot = first_slot(self, sum);
    memcpy(object->value, bands_text("%u/%u", sum->moved, sum->planned).chars,
           sizeof(object->value));
    if (sum->moved == 0 || sum->moved < sum->planned)
        draw_shape(&diagram->list, flow, room, 1, color_alpha(hue, 0.12F),
                   stroke_dashed(hue, 1.5F, 5, 4));
    if (sum->moved == 0 && sum->from == self->copy.source && sum->to == self->copy.target &&
        self->copy.part > 0)
        draw_shape(&diagram->list, flow, room, self->copy.part, color_alpha(hue, 0.5F),
                   STROKE_NONE);
    if (sum->moved > 0)
        draw_shape(&diagram->list, flow, room, (float)sum->moved / (float)slots_of(sum),
                   is_active(flow) ? hue : color_alpha(hue, 0.75F), STROKE_NONE);
}

/* Puts an arrow's label at the first free place along it, starting from the end where the arrows are further apart. */
static bool place_label(const Reshard *self, const Flows *flows, Flow *flow, float width)
{
    static const float places[] = {0.27F, 0.16F, 0.4F, 0.5F, 0.62F, 0.75F, 0.86F};
    Rect room = flows->room;
    float height = 23;
    bool spreads =
        flows->by_pair ? self->targets.is_grouped : self->sources.count < self->targets.count;
    for (size_t k = 0; k < ARRAY_LENGTH(places); k++) {
        Point at = on_shaft(flow, room, spreads ? 1 - places[k] : places[k]);
        /* The label of a single arrow goes beside it, to leave its fill visible. */
        if (flows->count == 1 && !figure_is_portrait(self->input))
            at = (Point){fmaxf(flow->x[0], flow->x[1]) + (flow->width + width) / 2 + 12,
                         rect_center(room).y};
        Rect rect = {fminf(fmaxf(at.x - width / 2, room.x), rect_right(room) - width),
                     fmaxf(at.y - height / 2, room.y + 1), width, height};
        bool is_free = true;
        for (uint32_t i = 0; i < flows->count; i++)
            is_free = is_free && !rect_meets(rect, flows->items[i].label);
        if (!is_free) continue;
        flow->label = rect;
        return true;
    }
    return false;
}

static void draw_label(const Reshard *self, const Flows *flows, Flow *flow)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    const PairProgress *sum = &flow->sum;
    if (slots_of(sum) == 0 || flows->room.h < LABELLED_MIN ||
        (flows->count > RESHARD_COLUMNS_MAX && !is_active(flow)))
        return;
    FigureText text = flows->room.w >= UNIT_ROOM * (float)flows->count
                          ? reshard_count(slots_of(sum), "slot")
                          : bands_text("%s", count_text(slots_of(sum)).chars);
    if (sum->moved > 0 && sum->moved == sum->planned &&
        flows->room.w >= UNIT_ROOM * (float)flows->count)
        text = bands_text("%s moved", count_text(sum->moved).chars);
    if (sum->moved > 0 && sum->moved < sum->planned)
        text = bands_text("%s of %s", count_text(sum->moved).chars, text.chars);
    TextStyle style = {18, WEIGHT_BOLD, .align = ALIGN_CENTER,
                       .on = is_active(flow) ? colors->text : colors->stage,
                       .color = is_active(flow)  ? colors->ink
                                : sum->moved > 0 ? colors->text
                                                 : colors->text2};
    if (!place_label(self, flows, flow, diagram_text_width(diagram, style, text.chars) + 14))
        return;
    diagram_object(diagram, OBJECT_LABEL, sum->to, text.chars)->id += sum->from;
    draw_rect(&diagram->list, flow->label, flow->label.h / 2, style.on, STROKE_NONE);
    diagram_text(diagram, rect_center(flow->label), style, text.chars);
}

/* Where the sources (`end` 0) or targets (1) form one group, aims each arrow at its own nodes, unless arrows touch. */
static void aim_at_members(const Reshard *self, uint32_t end, Flows *flows)
{
    const ReshardRow *group = end == 0 ? &self->sources : &self->targets,
                     *other = end == 0 ? &self->targets : &self->sources;
    float sums[RESHARD_COLUMNS_MAX] = {0}, last = 0;
    if (!group->is_grouped || other->count < 2) return;
    for (const PairProgress *pair = self->progress.pairs.items;
         pair < self->progress.pairs.items + self->progress.pairs.count; pair++)
        sums[other->column_of[end == 0 ? pair->to : pair->from]] +=
            group->x_of[end == 0 ? pair->from : pair->to] * (float)slots_of(pair);
    for (uint32_t i = 0; i < other->count; i++) {
        sums[i] /= fmaxf((float)slots_of(&other->columns[i].sum), 1);
        if (sums[i] < last + WIDTH_MAX + 2 * HEAD_BARB) return;
        last = sums[i];
    }
    for (Flow *flow = flows->items; flow < flows->items + flows->count; flow++)
        flow->x[end] = sums[flow->columns[1 - end]];
}

void reshard_draw_arrows(const Reshard *self, Rect room)
{
    Flows flows = {.room = {room.x, room.y, room.w, room.h - 3}};
    flows.by_pair = self->sources.pitch + self->targets.pitch > 0 &&
                    self->progress.pairs.count <= RESHARD_PAIRS_MAX;
    if (flows.by_pair) find_pairs(self, &flows);
    else find_flows(self, &flows);
    set_widths(self, &flows);
    place_ends(&self->sources, 0, &flows);
    place_ends(&self->targets, 1, &flows);
    for (uint32_t end = 0; end < 2 && !flows.by_pair; end++) aim_at_members(self, end, &flows);
    for (uint32_t i = 0; i < flows.count; i++) draw_arrow(self, &flows.items[i], flows.room);
    for (uint32_t i = 0; i < 2 * flows.count; i++) { /* label running moves first */
        Flow *flow = &flows.items[i % flows.count];
        if (is_active(flow) == (i < flows.count)) draw_label(self, &flows, flow);
    }
}
