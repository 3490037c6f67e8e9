/* figure.c -- see figure.h. */
#include "viz/figures/election/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/figure.h"
#include "viz/figures/election/forms.h"
#include "viz/figures/election/meters.h"
#include "viz/figures/election/outage.h"
#include "viz/figures/election/protocol.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>

#define METERS_WIDTH  420.0f
#define COLUMN_GAP    90.0f /* largest gap between the nodes and the quorum meters beside them */
#define NODES_WIDTH   690.0f
#define NODES_HEIGHT  330.0f
#define NODES_SNUG    290.0f /* above this height, room is left for labels below the replicas */
#define NOTE_ROOM     28.0f
#define TOP_MARGIN    12.0f
#define ROW_GAP       14.0f /* gap above the bar that shows the phases of the outage */
#define RANGES_STATED 3U    /* with more shards, their slots would crowd the description */

typedef struct Places {
    Rect nodes, meters;
} Places;

/* Puts the nodes that take part in the failover in focus (not dimmed), like those that the lesson's sentence names. */
static void add_focus(FigureInput *input, const Failover *failover)
{
    const Model *model = input->model;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *host_model = &model->hosts.items[host];
        bool has_heard = failover->failed.seq && !failover->asked.seq &&
                         figure_records(input, TRACE_FAIL_HEARD, input->messages).count > 0;
        bool takes_part = figure_is_voter(model, (HostId)host) || host == failover->subject ||
                          host == failover->candidate || host_model->deadline == DEADLINE_VOTES;
        if (takes_part || has_heard) bitset_add(input->active, host);
    }
    if (failover->subject == HOST_NONE) return;
    input->names_node = true;
    bitset_add(input->named, failover->subject);
}

static uint32_t count_meters(const FigureInput *input)
{
    return (uint32_t)(!figure_lists(input, "hide", "quorum") +
                      !figure_lists(input, "hide", "votes"));
}

/* Draws the time bar of the outage, and returns the areas for the nodes and, below them, the quorum meters. */
static Places lay_out_portrait(Diagram *diagram, const FigureInput *input, const Failover *failover)
{
    Rect room = input->area;
    outage_draw(diagram, input, failover, &room);
    Rect meters = rect_take_bottom(&room, (float)count_meters(input) * METERS_PITCH);
    rect_take_bottom(&room, ROW_GAP);
    float spare = fmaxf(room.h - NODES_HEIGHT, 0);
    rect_take_top(&room, floorf(spare / 2));
    room.h = fminf(room.h, NODES_HEIGHT);
    return (Places){room, meters};
}

/* Draws the time bar of the outage, and returns the areas for the nodes and, beside them, the quorum meters. */
static Places lay_out_landscape(Diagram *diagram, const FigureInput *input,
                                const Failover *failover)
{
    Rect nodes = input->area;
    rect_take_top(&nodes, TOP_MARGIN);
    Rect timeline = input->area;
    float spare = fmaxf(timeline.h - FIGURE_AREA.h, 0); /* extra height widens the margins */
    rect_take_top(&nodes, spare / 3);
    rect_take_bottom(&timeline, spare / 3);
    outage_draw(diagram, input, failover, &timeline);
    nodes.h = rect_bottom(timeline) - ROW_GAP - nodes.y;

    bool has_meters = count_meters(input) > 0;
    Rect meters = rect_take_right(&nodes, has_meters ? fminf(METERS_WIDTH, nodes.w * 0.465f) : 0);
    bool is_crowded = input->model->islands.count > 1 || input->model->shards.count > 3;
    if (has_meters)
        rect_take_right(&nodes,
                        is_crowded ? 40 : fminf(fmaxf(nodes.w - NODES_WIDTH, 18), COLUMN_GAP));
    nodes.h = fminf(nodes.h - (nodes.h > NODES_SNUG ? NOTE_ROOM : 0), NODES_HEIGHT + spare / 3);
    return (Places){nodes, meters};
}

/* States which of the named nodes cannot reach each other. The nodes of one side share a sentence. */
static void describe_cuts(Diagram *diagram, const FigureInput *input)
{
    const Model *model = input->model;
    const DiagramObject *objects = diagram->objects.items, *end = objects + diagram->objects.count;
    for (const DiagramObject *a = objects; a < end; a++) {
        for (const DiagramObject *b = a + 1; b < end && a->kind == OBJECT_NODE && a->zoom == 0;
             b++) {
            if (b->kind == OBJECT_NODE && b->zoom == 0 &&
                !model_reachable(model, a->host, b->host)) {
                bool is_first =
                    model->hosts.items[a->host].island <= model->hosts.items[b->host].island;
                relation_state_cut(diagram, input, (is_first ? a : b)->host,
                                   (is_first ? b : a)->host, 0);
            }
        }
    }
}

void election_figure_draw(Diagram *diagram, const FigureInput *input)
{
    Failover failover = failover_find(input);
    diagram_focus(diagram, true);
    diagram->description.has_roles_last = true;
    if ((figure_lists(input, "show", "candidates") && candidates_draw(diagram, input, &failover)) ||
        (figure_lists(input, "show", "copies") && copies_draw(diagram, input, &failover)) ||
        (figure_lists(input, "show", "frames") && overlap_draw(diagram, input, &failover)) ||
        (figure_lists(input, "show", "rounds") && rounds_draw(diagram, input, &failover)) ||
        (figure_lists(input, "show", "view") && viewpoint_draw(diagram, input, &failover))) {
        describe_nodes(diagram, input);
        return;
    }
    Places places = figure_is_portrait(input) ? lay_out_portrait(diagram, input, &failover)
                                              : lay_out_landscape(diagram, input, &failover);
    FigureInput focused = *input;
    add_focus(&focused, &failover);
    cluster_overview_draw(diagram, &focused, places.nodes);
    describe_nodes(diagram, input);
    describe_cuts(diagram, input);
    if (input->model->shards.count <= RANGES_STATED) describe_ranges(diagram, input);
    diagram->background = diagram->colors.stage;
    protocol_draw(diagram, input, &failover, places.nodes);
    meters_draw(diagram, input, &failover, places.meters);
}

Cue election_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_PEER_FLAGS: /* PFAIL appears with this record, just before the SUSPECTED record */
        return record->u.PEER_FLAGS.flags & FLAG_PFAIL &&
                       figure_is_voter(input->model, record->host)
                   ? CUE_CONCURRENT
                   : CUE_NONE;
    case TRACE_MSG_RECEIVED:
        return record->u.MSG_RECEIVED.kind == MSG_FAIL ? CUE_CONCURRENT : CUE_NONE;
    case TRACE_FAILED:
    case TRACE_VOTE_GRANTED:
    case TRACE_VOTE_COUNTED:
    case TRACE_CLEARED: return CUE_CONCURRENT;
    case TRACE_VOTE_REFUSED:
        return record->u.VOTE_REFUSED.reason == VOTE_NOT_A_VOTER ? CUE_NONE : CUE_CONCURRENT;
    case TRACE_ELECTION_STARTED:
    case TRACE_ROLE_CHANGED: return CUE_MESSAGE;
    case TRACE_ELECTION_EXPIRED: return CUE_CHANGE;
    case TRACE_KEY_CHANGED: return figure_lists(input, "show", "copies") ? CUE_CHANGE : CUE_NONE;
    default: return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
    }
}
