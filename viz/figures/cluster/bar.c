/* bar.c -- slot bars and funnels; see cluster.h.
 *
 * The bar of a side shows the claims of its own primaries. Slots that only a node on another side
 * claims are unreachable. */
#include "viz/figures/cluster/cluster.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define BAND_WIDTH 48.0f /* of a funnel that runs down through zones */
#define SMALL      16.0f /* narrower ranges are drawn above their neighbours */

typedef struct Bar {
    HostId owners[SLOT_COUNT];
    SlotRun runs[CLUSTER_RANGES_MAX];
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
            bar->is_texture = bar->count == CLUSTER_RANGES_MAX;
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
    uint32_t most = facts->slot_count / 2u;
    if (!self->has_bar || (node->row > 0 && self->zone_count == 0)) return false;
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, slot);
        if (end - slot > most) {
            *x = rect_center(range_rect(side->bar, (uint16_t)slot, (uint16_t)(end - 1))).x;
            return true;
        }
        slot = bitset_next(slots, SLOT_COUNT, end);
    }
    return false;
}

/* --- drawing --- */

static bool is_in_focus(const Cluster *self, SlotRun run)
{
    if (run.state == RANGE_NOT_SERVED || run.is_contested) return true;
    return cluster_node(self, run.owner) && figure_in_focus(self->input, run.owner);
}

static void draw_funnel(const Cluster *self, const Side *side, SlotRun run)
{
    Diagram *diagram = self->diagram;
    const NodeBox *node = cluster_node(self, run.owner);
    bool is_stacked = run.owner == HOST_NONE && run.state == RANGE_OWNED && side->hidden > 0;
    if (run.state == RANGE_UNREACHABLE || (!node && !is_stacked)) return;
    if (node && node->row > 0 && self->zone_count == 0) return;
    Rect target = node ? node->rect : side->stack,
         range = range_rect(side->bar, run.first, run.last);
    Rect mouth = rect_inset(target, node && node->is_open ? 12 : target.w * 0.15f, 0);
    if (self->zone_count > 0)
        mouth = rect_inset(target, fmaxf(target.w - BAND_WIDTH, target.w * 0.3f) / 2, 0);
    float width = fminf(mouth.w, range.w);
    if (width < mouth.w && range.w < 60) {
        mouth.x = fminf(fmaxf(range.x, mouth.x), rect_right(mouth) - width);
        mouth.w = width;
    }
    mouth.y = self->row_y[0];
    uint16_t shard = model_shard_of(self->model, run.owner);
    diagram_focus(diagram, run.state == RANGE_OWNED && is_in_focus(self, run));
    DiagramObject *funnel = diagram_funnel(diagram, run.owner, shard, range, mouth);
    funnel->id += (uint64_t)(side - self->sides) << 32;
    const DrawItem *shape = &diagram->list.items.items[funnel->first];
    if (target.y > mouth.y)
        draw_rect(&diagram->list, (Rect){mouth.x, mouth.y, mouth.w, target.y - mouth.y}, 0,
                  shape->fill, STROKE_NONE);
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
    snprintf(label, sizeof(label), "%s%s%u\xE2\x80\x93%u", needs_name ? name : "",
             needs_name ? ": " : "", run.first, run.last);
    look.is_prose = run.state != RANGE_OWNED;
    look.label = run.state == RANGE_OWNED        ? label
                 : run.state == RANGE_NOT_SERVED ? "not served"
                                                 : "unreachable";
    if (!place_label(self, side, &look, rect)) {
        look.label = run.state == RANGE_OWNED ? name : "";
        look.is_prose = true;
        if (!place_label(self, side, &look, rect)) look.label = "";
    }
    diagram_focus(self->diagram, is_in_focus(self, run));
    diagram_range(self->diagram, look, rect)->id += (uint64_t)(side - self->sides);
}

/* Each few px of the bar have the hue of the slot in their middle. */
static void draw_texture(const Cluster *self, const Side *side, const Bar *bar)
{
    Diagram *diagram = self->diagram;
    uint32_t count = (uint32_t)(side->bar.w / RANGE_WIDTH_MIN);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "fragmented slots");
    for (uint32_t i = 0; i < count; i++) {
        uint32_t slot = (2 * i + 1) * SLOT_COUNT / (2 * count);
        SlotRun run = run_at(self, side, slot, bar->owners[slot]);
        Rect rect = rect_column(side->bar, i, count, 0);
        diagram_focus(diagram, run.state == RANGE_OWNED);
        draw_rect(&diagram->list, rect, 0,
                  diagram_fill(diagram, model_shard_of(self->model, run.owner)), STROKE_NONE);
        if (run.state != RANGE_OWNED)
            draw_pattern(&diagram->list, rect, 0,
                         run.state == RANGE_NOT_SERVED ? PATTERN_CROSS_HATCH : PATTERN_HATCH,
                         diagram->colors.stage, 9, 2.5f);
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
    for (uint32_t i = 0; i < bar.count; i++) draw_funnel(self, side, bar.runs[i]);
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < bar.count; i++) {
            SlotRun run = bar.runs[i];
            if ((range_rect(side->bar, run.first, run.last).w < SMALL) == (turn == 1))
                draw_range(self, side, &bar, run);
        }
    }
    for (uint32_t i = 0; i < bar.count; i++) {
        if (!bar.runs[i].is_contested) continue;
        diagram_object(self->diagram, OBJECT_SHAPE, bar.runs[i].owner, "contested");
        symbol_contested(self->diagram, range_rect(side->bar, bar.runs[i].first, bar.runs[i].last));
    }
}
