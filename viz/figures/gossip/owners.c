/* owners.c -- see owners.h.
 *
 * Each claim that some node believes is a card above its claimant, and an arrow leads to it from each believer. In
 * portrait the cards are to the right of the nodes. */
#include "viz/figures/gossip/owners.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/fact.h"
#include "viz/figures/gossip/lineup.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define CLAIM_WIDTH   280.0f /* largest width of the card that shows a node's claim to the slot */
#define CLAIM_HEIGHT  116.0f
#define CLAIM_GAP     24.0f
#define MARK_OFFSET   28.0f
#define ROW_HEIGHT    120.0f
#define ZONE_HEIGHT   56.0f
#define ZONE_WIDTH    84.0f /* in portrait, the width of the column of zone names */
#define COLUMN_WIDTH  96.0f /* in portrait, the width of the column of nodes */
#define CLAIM_UPRIGHT 150.0f

typedef struct Claim {
    HostId owner;
    uint64_t epoch;     /* the claimant's highest epoch among the nodes that believe the claim */
    uint64_t believers; /* a bit for each drawn node that believes this claim to the slot */
    /* Where the claim to the slot is drawn: the index of its claimant or, if not drawn, of its first believer. */
    uint32_t place;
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

/* Returns the entry for the claim that `owner` owns the shown slot. A new one is inserted in the nodes' drawn order. */
static Claim *need_claim(Claims *claims, const Lineup *lineup, HostId owner, uint32_t believer)
{
    uint32_t place = believer;
    for (uint32_t i = 0; i < claims->count; i++) {
        if (claims->items[i].owner == owner) return &claims->items[i];
    }
    for (uint32_t i = 0; i < lineup->count; i++) {
        if (lineup->hosts[i] == owner) place = i;
    }
    Claim claim = {.owner = owner, .place = place};
    uint32_t at = claims->count++;
    for (; at > 0 && claims->items[at - 1].place > claim.place; at--)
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
    description_add_text(&diagram->description, TOPIC_RESULT, "The claim of %s has %s.", look.name,
                         epoch);
    Point center = rect_center(card);
    bool is_low = card.h < CLAIM_HEIGHT;
    TextStyle style = {is_low ? 24 : 34, WEIGHT_BOLD, .align = ALIGN_CENTER,
                       .on = diagram->colors.panel, .width = card.w - 12};
    diagram_text(diagram, (Point){center.x, center.y - (is_low ? 13.0f : 20.0f)}, style, look.name);
    style.size = is_low || card.w < CLAIM_UPRIGHT ? TEXT_SIZE_SMALL : 28;
    diagram_text(diagram, (Point){center.x, center.y + (is_low ? 13.0f : 24.0f)}, style, epoch);
}

static void draw_believers(Diagram *diagram, const FigureInput *input, const Lineup *lineup,
                           const Claim *claim, uint32_t slot, Rect card)
{
    float count = (float)bitset_count(&claim->believers, 1), done = 0;
    for (uint32_t i = 0; i < lineup->count; i++) {
        if (!bitset_has(&claim->believers, i)) continue;
        Point from = rect_center(lineup_cell(lineup, i));
        float part = (done++ + 0.5f) / count, edge = lineup->node_size / 2 + 6;
        Point to = {card.x + card.w * part, rect_bottom(card) + 6};
        Point path[] = {
            {from.x, from.y - edge}, {from.x, lineup->row.y - 12}, {to.x, to.y + 28}, to};
        if (lineup->is_column) {
            to = (Point){card.x - 6, card.y + card.h * part};
            path[0] = (Point){from.x + edge, from.y};
            path[1] = (Point){rect_right(lineup->row) + 12, from.y};
            path[2] = (Point){to.x - 28, to.y};
            path[3] = to;
        }
        uint64_t id = ((uint64_t)lineup->hosts[i] + 1) << 16 | claim->owner;
        diagram_arrow(diagram, id, path, ARRAY_LENGTH(path), (ArrowStyle){0})->host =
            lineup->hosts[i];
        relation_state_with(diagram, input,
                            (Relation){TOPIC_SLOTS, lineup->hosts[i], "believes that",
                                       "believe that", claim->owner, id},
                            "owns slot %u", slot);
    }
}

/* Whether the host has noticed that the node that it takes for the slot's owner no longer claims the slot. The figure's
 * option `unclaimed` lists such hosts at its start; an exit, or a new claim by that owner, ends this state. */
static bool is_unclaimed(const FigureInput *input, HostId host, uint32_t slot)
{
    char number[8];
    snprintf(number, sizeof(number), "%u", (unsigned)host);
    if (!figure_lists(input, "unclaimed", number)) return false;
    TraceRecord record;
    Records records = figure_records(input, TRACE_PROCESS_EXITED, input->scene.seq);
    while (records_take_first(&records, &record)) {
        if (record.host == host) return false;
    }
    NodeId owner = believed_owner(&input->model->state, host, slot);
    records = figure_records(input, TRACE_SLOTS_MOVED, input->scene.seq);
    while (records_take_first(&records, &record)) {
        if (record.host == host && record.u.SLOTS_MOVED.peer == owner) return false;
    }
    return owner != NODE_NONE;
}

static void draw_unclaimed(Diagram *diagram, const FigureInput *input, const Lineup *lineup,
                           uint32_t slot)
{
    for (uint32_t i = 0; i < lineup->count; i++) {
        const TraceState *state = &input->model->state;
        HostId host = lineup->hosts[i];
        bool has_gap = state_runs_node(&state->hosts.items[host]) &&
                       believed_owner(state, host, slot) == NODE_NONE;
        if (!has_gap && !is_unclaimed(input, host, slot)) continue;
        Point at = rect_center(lineup_cell(lineup, i));
        at.y += lineup->node_size / 2 + MARK_OFFSET;
        diagram_flag(diagram, host, has_gap ? FLAG_HARM : FLAG_NOTICE,
                     has_gap ? "no owner" : "unclaimed", at, ALIGN_CENTER);
        relation_state_with(
            diagram, input, (Relation){TOPIC_SLOTS, host, "knows", "know", .object = HOST_NONE},
            has_gap ? "no owner of slot %u" : "that the owner no longer claims slot %u", slot);
    }
}

/* Draws a line and a zone's name below the zone's nodes, or in portrait at their left. */
static void draw_zone(Diagram *diagram, const Lineup *lineup, Rect first, Rect last,
                      const char *name)
{
    Point from = {first.x + 24, rect_bottom(first)}, to = {rect_right(last) - 24, from.y};
    Point at = {(from.x + to.x) / 2, from.y + 38}; /* below a node's flag "no owner" */
    TextStyle style = {24, WEIGHT_BOLD, .align = ALIGN_CENTER, .width = to.x - from.x + 40};
    if (lineup->is_column) {
        from = (Point){first.x, first.y + 16};
        to = (Point){first.x, rect_bottom(last) - 16};
        at = (Point){first.x - 10, (from.y + to.y) / 2};
        style.align = ALIGN_RIGHT;
        style.width = ZONE_WIDTH + FIGURE_BLEED - 10;
    }
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, name);
    draw_line(&diagram->list, from, to, stroke_round(diagram->colors.text3, 2));
    diagram_text(diagram, at, style, name);
}

static void draw_zones(Diagram *diagram, const FigureInput *input, const Lineup *lineup)
{
    const HostState *hosts = input->model->state.hosts.items;
    for (uint32_t first = 0, end = 0; first < lineup->count; first = end) {
        const char *zone = hosts[lineup->hosts[first]].zone;
        while (end < lineup->count && strcmp(hosts[lineup->hosts[end]].zone, zone) == 0) end++;
        if (!zone[0]) continue;
        char name[ZONE_NAME_SIZE];
        model_zone_name(zone, name);
        for (uint32_t i = first; i < end; i++)
            relation_state_with(diagram, input,
                                (Relation){TOPIC_NETWORK, lineup->hosts[i], "stands in", "stand in",
                                           .object = HOST_NONE},
                                "%s", name);
        draw_zone(diagram, lineup, lineup_cell(lineup, first), lineup_cell(lineup, end - 1), name);
    }
}

/* Draws, below the row of nodes, the last message of the beat that changed a slot's owner. */
static void draw_correction(Diagram *diagram, const FigureInput *input, const Lineup *lineup)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_SLOTS_MOVED, input->messages);
    if (lineup->is_column || !records_take_last(&records, &record)) return;
    HostId sender = fact_sender(input->model, &record);
    HostId owner = figure_host_of(input->model, record.u.SLOTS_MOVED.peer);
    Point from = {0}, to = {0};
    for (uint32_t i = 0; i < lineup->count; i++) {
        if (lineup->hosts[i] == sender) from = rect_center(lineup_cell(lineup, i));
        if (lineup->hosts[i] == record.host) to = rect_center(lineup_cell(lineup, i));
    }
    if (from.y == 0 || to.y == 0 || owner == HOST_NONE) return;
    float y = to.y + lineup->node_size / 2 + 6;
    Point path[] = {{from.x, y}, {from.x, y + 28}, {to.x, y + 28}, {to.x, y}};
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "%s, epoch %" PRIu64, figure_node_look(input->model, owner).name,
             record.u.SLOTS_MOVED.epoch);
    relation_state_with(
        diagram, input,
        (Relation){TOPIC_EVENTS, sender, "informs", "inform", record.host, record.seq},
        "of the claim of %s", text);
    diagram_arrow(diagram, record.seq, path, ARRAY_LENGTH(path), (ArrowStyle){0});
    diagram_pill(
        diagram,
        (PillLook){record.seq, PILL_REPLY, text, .align = ALIGN_CENTER, .size = TEXT_SIZE_SMALL},
        (Point){(from.x + to.x) / 2, y + 52});
}

static Rect claim_rect(const Lineup *lineup, Rect area, uint32_t index, uint32_t count)
{
    if (!lineup->is_column) {
        Rect card =
            rect_column((Rect){area.x, area.y + 8, area.w, CLAIM_HEIGHT}, index, count, CLAIM_GAP);
        return rect_inset(card, fmaxf(card.w - CLAIM_WIDTH, 0) / 2, 0);
    }
    float pitch = area.h / (float)count, height = fminf(pitch - 6, CLAIM_UPRIGHT);
    return (Rect){rect_right(area) - CLAIM_UPRIGHT,
                  area.y + pitch * ((float)index + 0.5f) - height / 2, CLAIM_UPRIGHT, height};
}

void owners_draw(Diagram *diagram, const FigureInput *input)
{
    uint32_t slot = 0;
    char title[OBJECT_TEXT_SIZE];
    figure_number(input, "slot", SLOT_COUNT - 1, &slot);
    snprintf(title, sizeof(title), "Who owns slot %u, according to each node?", slot);
    Rect area = figure_title(diagram, input, title);
    bool is_portrait = figure_is_portrait(input);
    rect_take_bottom(&area, is_portrait ? 24 : ZONE_HEIGHT);
    if (is_portrait) rect_take_left(&area, ZONE_WIDTH);
    Lineup lineup = lineup_of(input, is_portrait ? rect_take_left(&area, COLUMN_WIDTH)
                                                 : rect_take_bottom(&area, ROW_HEIGHT));
    Claims claims = find_claims(input->model, &lineup, slot);
    for (uint32_t i = 0; i < claims.count; i++) {
        Rect card = claim_rect(&lineup, area, i, claims.count);
        draw_claim(diagram, input, &claims.items[i], card);
        draw_believers(diagram, input, &lineup, &claims.items[i], slot, card);
    }
    lineup_draw(diagram, input, &lineup);
    if (figure_lists(input, "show", "news")) draw_correction(diagram, input, &lineup);
    else draw_zones(diagram, input, &lineup);
    draw_unclaimed(diagram, input, &lineup, slot);
    lineup_draw_omitted(diagram, input, &lineup);
}

Cue owners_cue(const FigureInput *input, const TraceRecord *record)
{
    if (record->type == TRACE_SLOTS_MOVED)
        return figure_has_actor(input, record->host) ? CUE_MESSAGE : CUE_NONE;
    return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
}
