/* runs.c -- divides a slot bar by owner, and places the tapering links (funnels) to the owners; see runs.h.
 *
 * Only the range with most of a node's slots has a funnel. The bar has no funnels at all if a node lacks such a range,
 * two funnels would cross, or one would be too slanted or run into another node. */
#include "viz/figures/cluster/runs.h"

#include <math.h>
#include <string.h>

/* A slot range gets a link to its owner only if the link's sideways offset is at most its height minus this. */
#define BEND_HEIGHT 24.0f

/* --- owners --- */

static bool is_on_side(const Cluster *self, const Side *side, HostId host)
{
    return cluster_host_model(self, host)->island == side->island;
}

static bool claims_before(const Cluster *self, const Side *side, uint32_t slot, HostId a, HostId b)
{
    if (b == HOST_NONE) return true;
    if (is_on_side(self, side, a) != is_on_side(self, side, b)) return is_on_side(self, side, a);
    HostId holder = self->model->holder_host[slot];
    if (a == holder || b == holder) return a == holder;
    return cluster_host_model(self, a)->epoch > cluster_host_model(self, b)->epoch;
}

static void find_owners(const Cluster *self, const Side *side, HostId *owners)
{
    memset(owners, 0xFF, SLOT_COUNT * sizeof(*owners)); /* sets every entry to HOST_NONE */
    for (uint32_t i = 0; i < self->model->hosts.count; i++) {
        HostId host = (HostId)i;
        SlotsId claim = cluster_host_model(self, host)->slots;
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

SlotRun cluster_run_at(const Cluster *self, const Side *side, uint32_t slot, HostId owner)
{
    SlotRun run = {(uint16_t)slot, (uint16_t)slot, owner, RANGE_NOT_SERVED, .is_contested = false};
    if (owner == HOST_NONE) return run;
    if (!is_on_side(self, side, owner)) run.state = RANGE_UNREACHABLE;
    else if (!figure_node_look(self->model, owner).is_down) run.state = RANGE_OWNED;
    run.is_contested = run.state == RANGE_OWNED && is_contested(self->model, slot, owner);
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
        SlotRun run = cluster_run_at(self, side, slot, bar->owners[slot]);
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

/* --- the ranges of a node --- */

/* Finds the host's claimed slot range that contains `slot`, or else its largest. Sets *first; returns its length. */
static uint32_t claimed_run(const Cluster *self, HostId host, int slot, uint32_t *first)
{
    SlotsId claim = cluster_host_model(self, host)->slots;
    const uint64_t *slots = bitpool_words(self->model->state.slots, claim);
    uint32_t most = 0;
    for (uint32_t at = bitset_next(slots, SLOT_COUNT, 0); at < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, at);
        bool contains = slot >= (int)at && slot < (int)end;
        if (contains || end - at > most) {
            *first = at;
            most = end - at;
        }
        if (contains) break;
        at = bitset_next(slots, SLOT_COUNT, end);
    }
    return most;
}

Rect cluster_range_of(const Cluster *self, const Side *side, HostId host, int slot)
{
    uint32_t first = 0, count = claimed_run(self, host, slot, &first);
    if (count == 0) return (Rect){0};
    return range_rect(side->bar, (uint16_t)first, (uint16_t)(first + count - 1));
}

static bool is_below_rival(const Cluster *self, const NodeBox *node)
{
    return node->row > 0 && self->zone_count == 0;
}

bool cluster_range_middle(const Cluster *self, const NodeBox *node, float *x)
{
    if (!self->has_bar || is_below_rival(self, node)) return false;
    Rect range =
        cluster_range_of(self, &self->sides[cluster_side_of(self, node)], node->look.host, -1);
    if (range.w > 0) *x = rect_center(range).x;
    return range.w > 0;
}

/* --- funnels --- */

static bool is_main(const Cluster *self, const SlotRun *run)
{
    const NodeBox *node = cluster_node(self, run->owner);
    if (!node || run->state == RANGE_UNREACHABLE || is_below_rival(self, node)) return false;
    uint32_t first = 0, count = claimed_run(self, run->owner, -1, &first);
    return 2 * count >= cluster_host_model(self, run->owner)->slot_count && run->first >= first &&
           run->first < first + count;
}

/* Several slot ranges can link to one owner, side by side in `mouth`. Returns the part of `mouth` for range `run`. */
static Rect part_of_mouth(const Bar *bar, const SlotRun *run, Rect mouth)
{
    float before = 0, own = 0, total = 0;
    for (const SlotRun *other = bar->runs; other < bar->runs + bar->count; other++) {
        if (other != run && (other->owner != run->owner || !other->is_main)) continue;
        float weight = fmaxf((float)(other->last - other->first), SLOT_COUNT / 64.0f);
        if (other < run) before += weight;
        if (other == run) own = weight;
        total += weight;
    }
    return (Rect){mouth.x + mouth.w * before / total, mouth.y, mouth.w * own / total, mouth.h};
}

static Rect mouth_of(const Cluster *self, const Side *side, const Bar *bar, const SlotRun *run)
{
    const NodeBox *node = cluster_node(self, run->owner);
    if (!run->is_main || !node) return (Rect){0};
    Rect target = node->rect;
    float width = node->is_open ? target.w - 24 : target.w * 0.7f, top = side->rows.y[0];
    if (self->zone_count > 0) width = fminf(width, BAND_WIDTH);
    return part_of_mouth(bar, run,
                         (Rect){target.x + (target.w - width) / 2, top, width, target.y - top});
}

static bool has_scattered_node(const Cluster *self, const Side *side)
{
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++) {
        uint32_t first, count = claimed_run(self, node->look.host, -1, &first);
        if (&self->sides[cluster_side_of(self, node)] == side &&
            2 * count < cluster_host_model(self, node->look.host)->slot_count)
            return true;
    }
    return false;
}

static bool meets_other_node(const Cluster *self, const SlotRun *run)
{
    for (const NodeBox *node = self->nodes; node < self->nodes + self->node_count; node++) {
        if (node->look.host != run->owner && rect_meets(node->rect, run->mouth)) return true;
    }
    return false;
}

static bool are_funnels_clear(const Cluster *self, const Side *side, const Bar *bar)
{
    float taken = -INFINITY;
    for (const SlotRun *run = bar->runs; run < bar->runs + bar->count; run++) {
        Rect range = range_rect(side->bar, run->first, run->last), mouth = run->mouth;
        if (mouth.w <= 0) continue;
        float gap = fmaxf(mouth.x - rect_right(range), range.x - rect_right(mouth));
        bool is_slanted =
            gap > mouth.y - rect_bottom(range) - (self->input->terminal ? 0 : BEND_HEIGHT);
        if (mouth.x < taken - 1 || is_slanted) return false;
        if (mouth.h > 0 && meets_other_node(self, run)) return false;
        taken = rect_right(mouth);
    }
    return true;
}

void cluster_find_runs(const Cluster *self, const Side *side, Bar *bar)
{
    find_runs(self, side, bar);
    for (uint32_t i = 0; i < bar->count; i++) bar->runs[i].is_main = is_main(self, &bar->runs[i]);
    for (uint32_t i = 0; i < bar->count; i++)
        bar->runs[i].mouth = mouth_of(self, side, bar, &bar->runs[i]);
    bar->has_funnels = !has_scattered_node(self, side) && are_funnels_clear(self, side, bar);
    for (uint32_t i = 0; i < bar->count && !bar->has_funnels; i++) bar->runs[i].mouth.w = 0;
}
