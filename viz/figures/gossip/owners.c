/* owners.c -- see owners.h.
 *
 * Each claim that some node believes is a card above its claimant, and an arrow leads to it from
 * each of these nodes. */
#include "viz/figures/gossip/owners.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/lineup.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define CLAIM_WIDTH  280.0f /* at most */
#define CLAIM_HEIGHT 116.0f
#define CLAIM_GAP    24.0f
#define ROW_HEIGHT   120.0f
#define ZONE_HEIGHT  56.0f

typedef struct Claim {
    HostId owner;
    uint64_t epoch;     /* the highest that a believer knows */
    uint64_t believers; /* a bit for each place in the lineup */
    float x;            /* of its claimant, or else of its first believer */
} Claim;

typedef struct Claims {
    Claim items[LINEUP_MAX];
    uint32_t count;
} Claims;

/* The owner of a slot in the table of a host; NODE_NONE if it knows none. */
static NodeId believed_owner(const TraceState *state, HostId host, uint32_t slot)
{
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        SlotsId slots = state_belief(state, host, (NodeId)node)->slots;
        if (slots != SLOTS_EMPTY && bitset_has(bitpool_words(state->slots, slots), slot))
            return (NodeId)node;
    }
    return NODE_NONE;
}

/* The claims are in the order of their places. */
static Claim *need_claim(Claims *claims, const Lineup *lineup, HostId owner, uint32_t believer)
{
    uint32_t place = believer;
    for (uint32_t i = 0; i < claims->count; i++) {
        if (claims->items[i].owner == owner) return &claims->items[i];
    }
    for (uint32_t i = 0; i < lineup->count; i++) {
        if (lineup->hosts[i] == owner) place = i;
    }
    Claim claim = {.owner = owner, .x = rect_center(lineup_cell(lineup, place)).x};
    uint32_t at = claims->count++;
    for (; at > 0 && claims->items[at - 1].x > claim.x; at--)
        claims->items[at] = claims->items[at - 1];
    claims->items[at] = claim;
    return &claims->items[at];
}

static Claims find_claims(const Model *model, const Lineup *lineup, uint32_t slot)
{
    Claims claims = {.count = 0};
    for (uint32_t i = 0; i < lineup->count; i++) {
        HostId host = lineup->hosts[i];
        if (figure_node_look(model, host).is_down) continue;
        NodeId node = believed_owner(&model->state, host, slot);
        HostId owner = figure_host_of(model, node);
        if (owner == HOST_NONE) continue;
        Claim *claim = need_claim(&claims, lineup, owner, i);
        uint64_t epoch = state_belief(&model->state, host, node)->epoch;
        if (epoch > claim->epoch) claim->epoch = epoch;
        bitset_add(&claim->believers, i);
    }
    return claims;
}

static void draw_claim(Diagram *diagram, const FigureInput *input, const Claim *claim, Rect card)
{
    NodeLook look = figure_node_look(input->model, claim->owner);
    char epoch[32];
    snprintf(epoch, sizeof(epoch), "epoch %" PRIu64, claim->epoch);
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, claim->owner, "claim");
    object->bounds = card;
    snprintf(object->value, sizeof(object->value), "%s", epoch);
    draw_rect(&diagram->list, card, 13, diagram->colors.panel,
              stroke_solid(diagram_stroke(diagram, look.shard), 4));
    TextStyle style = {34, WEIGHT_BOLD, .align = ALIGN_CENTER, .on = diagram->colors.panel,
                       .width = card.w - 12};
    diagram_text(diagram, (Point){rect_center(card).x, card.y + 38}, style, look.name);
    style.size = card.w < CLAIM_WIDTH ? TEXT_SIZE_SMALL : 28;
    diagram_text(diagram, (Point){rect_center(card).x, card.y + 82}, style, epoch);
}

static void draw_believers(Diagram *diagram, const Lineup *lineup, const Claim *claim, Rect card)
{
    float count = (float)bitset_count(&claim->believers, 1), done = 0;
    for (uint32_t i = 0; i < lineup->count; i++) {
        if (!bitset_has(&claim->believers, i)) continue;
        Point from = rect_center(lineup_cell(lineup, i));
        from.y -= lineup->node_size / 2 + 6;
        Point to = {card.x + card.w * (done++ + 0.5f) / count, rect_bottom(card) + 6};
        Point path[] = {from, {from.x, lineup->row.y - 12}, {to.x, to.y + 28}, to};
        uint64_t id = ((uint64_t)lineup->hosts[i] + 1) << 16 | claim->owner;
        diagram_arrow(diagram, id, path, ARRAY_LENGTH(path), (ArrowStyle){0})->host =
            lineup->hosts[i];
    }
}

/* A bracket and a name below the nodes of each zone. */
static void draw_zones(Diagram *diagram, const Model *model, const Lineup *lineup)
{
    const HostState *hosts = model->state.hosts.items;
    for (uint32_t first = 0, end = 0; first < lineup->count; first = end) {
        const char *zone = hosts[lineup->hosts[first]].zone;
        while (end < lineup->count && strcmp(hosts[lineup->hosts[end]].zone, zone) == 0) end++;
        if (!zone[0]) continue;
        char name[ZONE_NAME_SIZE];
        model_zone_name(zone, name);
        float left = lineup_cell(lineup, first).x + 24, y = rect_bottom(lineup->row);
        float right = rect_right(lineup_cell(lineup, end - 1)) - 24;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, name);
        draw_line(&diagram->list, (Point){left, y}, (Point){right, y},
                  stroke_round(diagram->colors.text3, 2));
        diagram_text(
            diagram, (Point){(left + right) / 2, y + 24},
            (TextStyle){24, WEIGHT_BOLD, .align = ALIGN_CENTER, .width = right - left + 40}, name);
    }
}

void owners_draw(Diagram *diagram, const FigureInput *input)
{
    uint32_t slot = 0;
    char title[OBJECT_TEXT_SIZE];
    figure_number(input, "slot", SLOT_COUNT - 1, &slot);
    snprintf(title, sizeof(title), "Who owns slot %u, according to each node?", slot);
    Rect area = figure_title(diagram, input, title);
    rect_take_bottom(&area, ZONE_HEIGHT);
    Lineup lineup = lineup_of(input, rect_take_bottom(&area, ROW_HEIGHT));
    Claims claims = find_claims(input->model, &lineup, slot);
    Rect cards = {area.x, area.y + 8, area.w, CLAIM_HEIGHT};
    for (uint32_t i = 0; i < claims.count; i++) {
        Rect card = rect_column(cards, i, claims.count, CLAIM_GAP);
        card = rect_inset(card, fmaxf(card.w - CLAIM_WIDTH, 0) / 2, 0);
        draw_claim(diagram, input, &claims.items[i], card);
        draw_believers(diagram, &lineup, &claims.items[i], card);
    }
    lineup_draw(diagram, input, &lineup);
    draw_zones(diagram, input->model, &lineup);
    lineup_draw_omitted(diagram, input, &lineup);
}

Cue owners_cue(const FigureInput *input, const TraceRecord *record)
{
    if (record->type == TRACE_SLOTS_MOVED)
        return figure_has_actor(input, record->host) ? CUE_MESSAGE : CUE_NONE;
    return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
}
