/* figure.c -- see figure.h. */
#include "viz/figures/gossip/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/gossip/connections.h"
#include "viz/figures/gossip/heartbeat.h"
#include "viz/figures/gossip/lists.h"
#include "viz/figures/gossip/mesh.h"
#include "viz/figures/gossip/owners.h"
#include "viz/figures/gossip/reports.h"
#include "viz/figures/gossip/ring.h"
#include "viz/figures/gossip/spread.h"
#include "viz/figures/input/describe.h"
#include "viz/ui/rect.h"

#define CARD_WIDTH  520.0f
#define CARD_NARROW 290.0f
#define TOP_MARGIN  8.0f

static void draw_fact(Diagram *diagram, const FigureInput *input)
{
    Fact fact = fact_find(input);
    TraceRecord record;
    if (fact.heartbeat) trace_get(input->model->trace, fact.heartbeat, &record);
    const TraceRecord *heartbeat = fact.heartbeat ? &record : NULL;
    Rect rest = input->area;
    Rect card = {0};
    if (figure_lists(input, "hide", "card")) {
        heartbeat = NULL;
        rest = rect_inset(rest, 0, 12);
    } else if (figure_is_portrait(input)) {
        card = rect_take_bottom(&rest, HEARTBEAT_HEIGHT_COMPACT);
        rest = rect_inset(rest, 0, 8);
    } else {
        rect_take_top(&rest, TOP_MARGIN);
        card = rect_take_left(&rest, figure_is_narrow(input) ? CARD_NARROW : CARD_WIDTH);
        rect_take_left(&rest, figure_is_narrow(input) ? 6 : 12);
    }
    ring_draw(diagram, input, &fact, heartbeat, card, rest);
    if (card.w > 0) heartbeat_draw(diagram, input, &fact, heartbeat, card);
    fact_deinit(&fact);
}

void gossip_figure_draw(Diagram *diagram, const FigureInput *input)
{
    if (figure_lists(input, "show", "mesh")) mesh_draw(diagram, input);
    else if (figure_lists(input, "show", "lists")) lists_draw(diagram, input);
    else if (figure_lists(input, "show", "owners")) owners_draw(diagram, input);
    else if (figure_lists(input, "show", "reports")) reports_draw(diagram, input);
    else if (figure_lists(input, "show", "connections")) connections_draw(diagram, input);
    else if (figure_lists(input, "show", "spread")) spread_draw(diagram, input);
    else draw_fact(diagram, input);
    describe_nodes(diagram, input);
}

static Cue mesh_cue(const FigureInput *input, const TraceRecord *record)
{
    if (record->type == TRACE_PEER_UP || record->type == TRACE_SUSPECTED ||
        record->type == TRACE_FAILED || record->type == TRACE_CALL_SENT)
        return figure_has_actor(input, record->host) ? CUE_CONCURRENT : CUE_NONE;
    return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
}

/* Returns whether a record gets its own step in the animation. A beat's first heartbeat does, since its contents are
 * shown if no heartbeat carries the fact that the figure follows. */
Cue gossip_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    if (figure_lists(input, "show", "mesh")) return mesh_cue(input, record);
    if (figure_lists(input, "show", "lists")) return lists_cue(input, record);
    if (figure_lists(input, "show", "owners")) return owners_cue(input, record);
    if (figure_lists(input, "show", "reports")) return reports_cue(input, record);
    if (figure_lists(input, "show", "connections")) return connections_cue(input, record);
    if (figure_lists(input, "show", "spread")) return CUE_NONE;
    if (record->type == TRACE_HEARTBEAT)
        return records_between(&input->index->records, TRACE_HEARTBEAT, input->begin.seq,
                               record->seq)
                           .count == 1
                   ? CUE_MESSAGE
                   : CUE_NONE;
    if (record->type == TRACE_PEER_REMOVED) return CUE_CONCURRENT;
    if (fact_is_learned(record) && fact_sender(input->model, record) != HOST_NONE)
        return figure_has_actor(input, record->host) ? CUE_MESSAGE : CUE_NONE;
    return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
}
