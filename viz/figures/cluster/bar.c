/* bar.c -- slot bars and funnels; see cluster.h.
 *
 * The bar of a side shows the claims of its own primaries. Slots that only a node on another side
 * claims are unreachable. */
#include "viz/figures/cluster/cluster.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define RUNS_MAX   32u   /* a bar with more is drawn as a texture */
#define BAND_WIDTH 48.0f /* of a funnel that runs down through zones */
#define SMALL      16.0f /* narrower ranges are drawn above their neighbours */

typedef struct SlotRun {
    uint16_t first, last;
    HostId owner; /* HOST_NONE: none, or several that are not drawn */
    RangeState state;
    bool is_contested;
} SlotRun;

typedef struct Bar {
    HostId owners[SLOT_COUNT];
    SlotRun runs[RUNS_MAX];
    uint32_t count;
    bool is_texture; /* it has too many runs */
} Bar;

/* --- owners --- */

static bool is_on_side(const Cluster *self, const Side *side, HostId host)
{
    return cluster_facts(self, host)->island == side->island;
}

static bool claims_before(const Cluster *self, const Side *side, uint32_t slot, HostId a, HostId b)
{
    if (b == HOST_NONE) return true;
    if (is_on_side(self, side, a) != is_on_side(self, side, b)) return is_on_side(self, side, a);
    HostId holder = self->model->holder_host[slot];
    if (a == holder || b == holder) return a == holder;
    return cluster_facts(self, a)->epoch > cluster_facts(self, b)->epoch;
}

static void find_owners(const Cluster *self, const Side *side, HostId *owners)
{
    memset(owners, 0xFF, SLOT_COUNT * sizeof(*owners)); /* HOST_NONE */
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        HostId host = (HostId)i;
        SlotsId claim = cluster_facts(self, host)->slots;
        if (claim == SLOTS_EMPTY || self->group_of[host] != side->group) continue;
        const uint64_t *slots = bitpool_words(self->model->state.slots, claim);
        for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;) {
            uint32_t end = bitset_next_clear(slots, SLOT_COUNT, slot);
            for (; slot < end; slot++) {
                if (claims_before(self, side, slot, host, owners[slot])) owners[slot] = host;
            }
            slot = bitset_next(slots, SLOT_COUNT, end);
        }
    }
}

static bool is_contested(const Model *model, uint32_t slot, HostId owner)
{
    return model->second_host[slot] != HOST_NONE &&
           (owner == model->owner_host[slot] || owner == model->second_host[slot]);
}

static SlotRun run_at(const Cluster *self, const Side *side, uint32_t slot, HostId owner)
{
    SlotRun run = {(uint16_t)slot, (uint16_t)slot, owner, RANGE_NOT_SERVED, false};
    if (owner == HOST_NONE) return run;
    if (!is_on_side(self, side, owner)) run.state = RANGE_UNREACHABLE;
    else if (!figure_node_look(self->model, owner).is_down) run.state = RANGE_OWNED;
    run.is_contested = run.state == RANGE_OWNED && is_contested(self->model, slot, owner);
    if (figure_has_actor(self->input, owner) && !cluster_node(self, owner)) run.owner = HOST_NONE;
    return run;
}

static void find_runs(const Cluster *self, const Side *side, Bar *bar)
{
    const HostId *second = self->model->second_host;
    find_owners(self, side, bar->owners);
    bar->count = 0;
    bar->is_texture = false;
    for (uint32_t slot = 0, end = 0; slot < SLOT_COUNT; slot = end) {
        while (end < SLOT_COUNT && bar->owners[end] == bar->owners[slot] &&
               second[end] == second[slot])
            end++;
        SlotRun run = run_at(self, side, slot, bar->owners[slot]);
        SlotRun *last = bar->count > 0 ? &bar->runs[bar->count - 1] : NULL;
        if (!last || last->owner != run.owner || last->state != run.state ||
            last->is_contested != run.is_contested) {
            bar->is_texture = bar->count == RUNS_MAX;
            if (bar->is_texture) return;
            last = &bar->runs[bar->count++];
            *last = run;
        }
        last->last = (uint16_t)(end - 1);
    }
}

bool cluster_range_middle(const Cluster *self, const NodeBox *node, float *x)
{
    const Side *side = &self->sides[cluster_side_of(self, node)];
    const HostModel *facts = cluster_facts(self, node->look.host);
    const uint64_t *slots = bitpool_words(self->model->state.slots, facts->slots);
    uint32_t most = 0;
    if (!self->has_bar || (node->row > 0 && self->zone_count == 0)) return false;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, slot);
        if (end - slot > most) {
            *x = rect_center(range_rect(side->bar, (uint16_t)slot, (uint16_t)(end - 1))).x;
            most = end - slot;
        }
        slot = bitset_next(slots, SLOT_COUNT, end);
    }
    return most > 0;
}

/* --- drawing --- */

static bool is_in_focus(const Cluster *self, SlotRun run)
{
    if (run.state == RANGE_NOT_SERVED || run.is_contested) return true;
    return cluster_node(self, run.owner) && cluster_in_focus(self, run.owner);
}

/* The ranges of one owner share the mouth of its funnel, in their order. */
static Rect part_of_mouth(const Bar *bar, const SlotRun *run, Rect mouth)
{
    float before = 0, own = 0, total = 0;
    for (const SlotRun *other = bar->runs; other < bar->runs + bar->count; other++) {
        if (other->owner != run->owner || other->state != run->state) continue;
        float weight = fmaxf((float)(other->last - other->first), SLOT_COUNT / 64.0f);
        if (other < run) before += weight;
        if (other == run) own = weight;
        total += weight;
    }
    return (Rect){mouth.x + mouth.w * before / total, mouth.y, mouth.w * own / total, mouth.h};
}

static void draw_funnel(const Cluster *self, const Side *side, const Bar *bar, const SlotRun *run)
{
    Diagram *diagram = self->diagram;
    const NodeBox *node = cluster_node(self, run->owner);
    bool is_stacked = run->owner == HOST_NONE && run->state == RANGE_OWNED && side->hidden > 0;
    if (run->state == RANGE_UNREACHABLE || (!node && !is_stacked)) return;
    if (node && node->row > 0 && self->zone_count == 0) return;
    Rect target = node ? node->rect : side->stack,
         range = range_rect(side->bar, run->first, run->last);
    float width = node && node->is_open ? target.w - 24 : target.w * 0.7f;
    if (self->zone_count > 0) width = fminf(width, BAND_WIDTH);
    Rect mouth = part_of_mouth(bar, run,
                               (Rect){target.x + (target.w - width) / 2, self->row_y[0], width, 0});
    uint16_t shard = model_shard_of(self->model, run->owner);
    diagram_focus(diagram, run->state == RANGE_OWNED && is_in_focus(self, *run));
    DiagramObject *funnel = diagram_funnel(diagram, run->owner, shard, range, mouth);

    DrawItem *shape = &diagram->list.items.items[funnel->first];
    if (range.w < SMALL) shape->stroke = stroke_solid(diagram_stroke(diagram, shard), 1.5f);
    mouth.h = target.y - mouth.y;
    if (mouth.h > 0) draw_rect(&diagram->list, mouth, 0, shape->fill, STROKE_NONE);
}

static bool is_crossed(const Side *side, float left, float right)
{
    for (uint32_t i = 0; i < side->request_count; i++) {
        const Descent *descent = &side->requests[i].descent;
        float margin = LANE_DISTANCE + 6;
        if (!descent->is_blocked && descent->x > left - margin && descent->x < right + margin)
            return true;
    }
    return false;
}

/* Aligns a label so that no arrow crosses it; false if it does not fit. */
static bool place_label(const Cluster *self, const Side *side, RangeLook *look, Rect rect)
{
    static const TextAlign aligns[] = {ALIGN_CENTER, ALIGN_LEFT, ALIGN_RIGHT};
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD, .is_mono = !look->is_prose};
    float width = diagram_text_width(self->diagram, style, look->label), spare = rect.w - width;
    for (size_t i = 0; i < ARRAY_LENGTH(aligns) && spare >= 8; i++) {
        float inset = fminf(10, spare / 2);
        float x = rect.x + (i == 0 ? spare / 2 : i == 1 ? inset : spare - inset);
        look->align = aligns[i];
        if (!is_crossed(side, x, x + width)) return true;
    }
    return false;
}

static bool is_split(const Bar *bar, HostId owner)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < bar->count; i++) count += bar->runs[i].owner == owner;
    return count > 1;
}

static void range_label(SlotRun run, const char *name, char label[OBJECT_TEXT_SIZE])
{
    char last[12] = "";
    if (run.last > run.first) snprintf(last, sizeof(last), "\xE2\x80\x93%u", run.last);
    snprintf(label, OBJECT_TEXT_SIZE, "%s%s%u%s", name, name[0] ? ": " : "", run.first, last);
}

/* A served range shows its numbers, and its owner where the funnel does not say it plainly. */
static void draw_range(const Cluster *self, const Side *side, const Bar *bar, SlotRun run)
{
    Rect rect = range_rect(side->bar, run.first, run.last);
    RangeLook look = {run.owner, run.first, run.last, model_shard_of(self->model, run.owner),
                      .state = run.state};
    const char *name = run.owner == HOST_NONE ? "" : cluster_process(self, run.owner)->name;
    const NodeBox *node = cluster_node(self, run.owner);
    bool needs_name =
        name[0] && (!node || (node->row > 0 && self->zone_count == 0) || is_split(bar, run.owner));
    char label[OBJECT_TEXT_SIZE];
    range_label(run, needs_name ? name : "", label);
    look.is_prose = run.state != RANGE_OWNED;
    look.label = run.state == RANGE_OWNED        ? label
                 : run.state == RANGE_NOT_SERVED ? "not served"
                                                 : "";
    if (!place_label(self, side, &look, rect)) {
        look.label = run.state == RANGE_OWNED ? name : "";
        look.is_prose = true;
        if (!place_label(self, side, &look, rect)) look.label = "";
    }
    diagram_focus(self->diagram, is_in_focus(self, run));
    diagram_range(self->diagram, look, rect)->id += run.state == RANGE_UNREACHABLE;
}

/* One label for each stretch of unreachable ranges. */
static void draw_unreachable_labels(const Cluster *self, const Side *side, const Bar *bar)
{
    Diagram *diagram = self->diagram;
    diagram_focus(diagram, true);
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .color = diagram->colors.text2};
    float width = diagram_text_width(diagram, style, "unreachable") + 14;
    for (uint32_t first = 0, end = 0; first < bar->count; first = ++end) {
        while (end < bar->count && bar->runs[end].state == RANGE_UNREACHABLE) end++;
        if (end == first) continue;
        Rect rect = range_rect(side->bar, bar->runs[first].first, bar->runs[end - 1].last);
        Rect plate = rect_inset(rect, (rect.w - width) / 2, 4);
        if (rect.w < width || is_crossed(side, plate.x, rect_right(plate))) continue;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "unreachable");
        draw_rect(&diagram->list, plate, 4, diagram->background, STROKE_NONE);
        diagram_text(diagram, rect_center(rect), style, "unreachable");
    }
}

/* Whether bulk traffic may descend between two places. */
static bool is_above_descent(const Cluster *self, float left, float right)
{
    for (uint32_t i = 0; i < self->node_count; i++) {
        float x = rect_center(self->nodes[i].rect).x;
        cluster_range_middle(self, &self->nodes[i], &x);
        if (x > left - 12 && x < right + 12) return true;
    }
    return self->clients[0].has_neighbours;
}

/* Small ranges are named above the bar, where no arrows are. */
static void draw_small_labels(const Cluster *self, const Side *side, const Bar *bar)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .is_mono = true};
    float y = side->bar.y - 16, free = side->bar.x;
    if (side->request_count > 0 || y - 10 < self->area.y) return;
    diagram_focus(diagram, true);
    for (const SlotRun *run = bar->runs; run < bar->runs + bar->count; run++) {
        Rect rect = range_rect(side->bar, run->first, run->last);
        if (rect.w >= SMALL || run->state == RANGE_UNREACHABLE ||
            (run->owner == HOST_NONE && run->state == RANGE_OWNED))
            continue;
        char label[OBJECT_TEXT_SIZE];
        const char *name =
            run->state == RANGE_OWNED ? cluster_process(self, run->owner)->name : "not served";
        range_label(*run, name, label);
        float width = diagram_text_width(diagram, style, label);
        float x = fminf(fmaxf(rect_center(rect).x - width / 2, side->bar.x),
                        rect_right(side->bar) - width);
        if (x < free || (self->client_count > 0 && is_above_descent(self, x, x + width))) continue;
        diagram_label(diagram, (Point){x, y}, style, "%s", label);
        free = x + width + 16;
    }
}

static void draw_cell(const Cluster *self, const Side *side, const Bar *bar, uint32_t slot,
                      Rect rect)
{
    Diagram *diagram = self->diagram;
    SlotRun run = run_at(self, side, slot, bar->owners[slot]);
    diagram_focus(diagram, run.state == RANGE_OWNED);
    draw_rect(&diagram->list, rect, 0,
              diagram_fill(diagram, model_shard_of(self->model, run.owner)), STROKE_NONE);
    if (run.state == RANGE_OWNED) return;
    Pattern pattern = run.state == RANGE_NOT_SERVED ? PATTERN_CROSS_HATCH : PATTERN_HATCH;
    draw_pattern(&diagram->list, rect, 0, pattern, diagram->colors.stage, 9, 2.5f);
}

static uint32_t slots_of(const Cluster *self, HostId owner)
{
    return owner == HOST_NONE ? 0 : cluster_facts(self, owner)->slot_count;
}

/* Each few px of the bar show the largest and the smallest owner of their slots. */
static void draw_texture(const Cluster *self, const Side *side, const Bar *bar)
{
    uint32_t count = (uint32_t)fmaxf(side->bar.w / RANGE_WIDTH_MIN, 1);
    diagram_object(self->diagram, OBJECT_SHAPE, HOST_NONE, "fragmented slots");
    for (uint32_t i = 0; i < count; i++) {
        uint32_t largest = i * SLOT_COUNT / count, smallest = largest;
        for (uint32_t slot = largest; slot < (i + 1) * SLOT_COUNT / count; slot++) {
            uint32_t slots = slots_of(self, bar->owners[slot]);
            if (slots >= slots_of(self, bar->owners[largest])) largest = slot;
            if (slots < slots_of(self, bar->owners[smallest])) smallest = slot;
        }
        Rect rect = rect_column(side->bar, i, count, 0);
        draw_cell(self, side, bar, largest, rect);
        if (bar->owners[smallest] != bar->owners[largest])
            draw_cell(self, side, bar, smallest, rect_take_left(&rect, rect.w / 2));
    }
}

void cluster_draw_bar(const Cluster *self, const Side *side)
{
    Bar bar;
    find_runs(self, side, &bar);
    if (bar.is_texture) {
        draw_texture(self, side, &bar);
        return;
    }
    for (uint32_t i = 0; i < bar.count; i++) draw_funnel(self, side, &bar, &bar.runs[i]);
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < bar.count; i++) {
            SlotRun run = bar.runs[i];
            if ((range_rect(side->bar, run.first, run.last).w < SMALL) == (turn == 1))
                draw_range(self, side, &bar, run);
        }
    }
    draw_unreachable_labels(self, side, &bar);
    draw_small_labels(self, side, &bar);
    for (uint32_t i = 0; i < bar.count; i++) {
        if (!bar.runs[i].is_contested) continue;
        diagram_object(self->diagram, OBJECT_SHAPE, bar.runs[i].owner, "contested");
        symbol_contested(self->diagram, range_rect(side->bar, bar.runs[i].first, bar.runs[i].last));
    }
}
