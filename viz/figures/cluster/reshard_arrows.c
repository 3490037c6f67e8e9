/* reshard_arrows.c -- draws an arrow from each source to its targets: faint while it is planned, bold while slots
 * move, and plain afterwards. The arrows of one node merge into a *trunk* above the row of nodes. */
#include "viz/figures/cluster/reshard_parts.h"

#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <string.h>

#define TRUNKS_MAX 6U /* with more trunks or arrows, only the moves in progress are drawn */
#define ARROWS_MAX 40U
#define STEM       26.0F /* the least length of an arrow's vertical parts */

typedef enum ArrowPhase { ARROW_PLANNED, ARROW_DONE, ARROW_ACTIVE, ARROW_PHASES } ArrowPhase;

static ArrowPhase phase_of(const PairProgress *pair)
{
    if (pair->is_active && (pair->planned == 0 || pair->moved < pair->planned)) return ARROW_ACTIVE;
    return pair->moved > 0 && pair->moved >= pair->planned ? ARROW_DONE : ARROW_PLANNED;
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

/* `level` is the height of the trunk in `room`, from 0 to 1. It also separates the ends of two trunks at one node. */
static void draw_arrow(const Reshard *self, const PairProgress *pair, Rect room, float level)
{
    Diagram *diagram = self->diagram;
    Rect from = self->places[pair->from], to = self->places[pair->to];
    ArrowPhase phase = phase_of(pair);
    float y = rect_bottom(room) - STEM - (room.h - STEM) * level;
    float shift = (level - 0.5F) * from.h * (from.x < to.x ? -0.8F : 0.8F);
    float start = rect_center(from).x + shift, end = rect_center(to).x - shift;
    Point path[] = {{start, from.y - 2}, {start, y}, {end, y}, {end, to.y - 2}};
    bool is_direct = fabsf(from.y - to.y) > 1; /* the nodes are in different lines */
    if (is_direct) {
        Point source = rect_center(from), target = rect_center(to);
        float edge = from.h / 2 / point_distance(source, target);
        path[0] = point_between(source, target, edge);
        path[1] = point_between(target, source, edge);
    }
    ArrowStyle style = {diagram_stroke(diagram, self->shards[pair->to]),
                        .width = phase == ARROW_ACTIVE ? 6 : 3};
    if (phase == ARROW_PLANNED) style.color = color_mix(style.color, diagram->background, 0.55F);
    DiagramObject *object =
        diagram_arrow(diagram, 0, path, is_direct ? 2 : ARRAY_LENGTH(path), style);
    object->id += (uint64_t)pair->from * HOSTS_MAX + pair->to;
    object->host = pair->to;
    object->state = phase == ARROW_ACTIVE ? pair->from : HOST_NONE;
    object->first_slot = object->last_slot = first_slot(self, pair);
    memcpy(object->name, RESHARD_MOVING, sizeof(RESHARD_MOVING));
    memcpy(object->value, bands_text("%u/%u", pair->moved, pair->planned).chars,
           sizeof(object->value));
}

void reshard_draw_arrows(const Reshard *self, Rect room)
{
    bool by_target = self->targets.host_count <= self->sources.host_count;
    const ReshardSide *trunks = by_target ? &self->targets : &self->sources;
    uint32_t count = self->progress.pairs.count, active = 0;
    bool shows_all = trunks->host_count <= TRUNKS_MAX && count <= ARROWS_MAX;
    for (uint32_t i = 0; i < ARROW_PHASES * count; i++) {
        const PairProgress *pair = &self->progress.pairs.items[i % count];
        ArrowPhase phase = phase_of(pair);
        if (phase != i / count) continue;
        if (phase != ARROW_ACTIVE &&
            (!shows_all || (self->has_plan && pair->planned + pair->moved == 0)))
            continue;
        if (phase == ARROW_ACTIVE && active++ < BAND_FEW)
            description_add(&self->diagram->description,
                            (Statement){TOPIC_EVENTS, describe_host(self->input->model, pair->from),
                                        "is moving slots to", "are moving slots to",
                                        .object = describe_host(self->input->model, pair->to)});
        uint32_t trunk = 0;
        while (trunks->hosts[trunk] != (by_target ? pair->to : pair->from)) trunk++;
        draw_arrow(self, pair, room,
                   shows_all ? ((float)trunk + 0.5F) / (float)trunks->host_count : 0.5F);
    }
}

const DiagramObject *reshard_active_arrow(const Diagram *still, HostId from, HostId to)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_ARROW && object->host == to && object->state == from &&
            strcmp(object->name, RESHARD_MOVING) == 0)
            return object;
    }
    return NULL;
}
