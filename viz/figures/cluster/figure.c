/* figure.c -- chooses a layout for the cluster figure, and draws its parts in order; see figure.h and cluster.h. */
#include "viz/figures/cluster/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/compact.h"
#include "viz/figures/cluster/disk.h"
#include "viz/figures/cluster/probes.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/cluster/describe.h"

#define TITLE_HEIGHT 44.0f

static void find_keys(Cluster *self)
{
    while (self->key_count < CLUSTER_KEYS_MAX &&
           figure_option(self->input, "key", self->key_count, &self->keys[self->key_count]))
        self->key_count++;
}

static void draw_nodes_and_slots(Cluster *self)
{
    cluster_draw_backgrounds(self);
    for (uint32_t i = 0; i < self->side_count && self->has_bar; i++)
        cluster_draw_arrows_behind(self, &self->sides[i]);
    for (uint32_t i = 0; i < self->side_count && self->has_bar; i++)
        cluster_draw_bar(self, &self->sides[i]);
    cluster_draw_nodes(self);
    cluster_draw_cuts(self);
}

static void draw_title(Cluster *self)
{
    TraceText title;
    if (!figure_option(self->input, "title", 0, &title)) return;
    FigureText text = figure_text(title);
    TextStyle style = {.size = 28, .weight = WEIGHT_BOLD};
    if (diagram_text_width(self->diagram, style, text.chars) > self->area.w)
        style.size = TEXT_SIZE_LABEL;
    style.width = self->area.w;
    Paragraph lines = paragraph_wrap(self->diagram, style, text.chars);
    Rect room = rect_take_top(&self->area, lines.count > 1 ? lines.height + 12 : TITLE_HEIGHT);
    diagram_object(self->diagram, OBJECT_LABEL, HOST_NONE, text.chars);
    paragraph_draw(self->diagram, &lines, (Point){room.x, rect_center(room).y - 2});
    description_add_text(&self->diagram->description, TOPIC_OVERVIEW, "The title is \"%s\".",
                         text.chars);
}

static bool has_card(const Cluster *self)
{
    for (uint32_t i = 0; i < self->node_count; i++) {
        if (self->nodes[i].is_open) return true;
    }
    return false;
}

/* Lays out the figure, and once more if the requests need extra rows for their labels, unless the nodes would then lose
 * the room for their keys. Returns false if the nodes do not fit. */
static bool lay_out_with_requests(Cluster *self)
{
    if (!cluster_lay_out(self)) return false;
    if (cluster_plan_requests(self)) return true;
    Cluster higher = *self;
    if (cluster_lay_out(&higher) && higher.has_fields == self->has_fields &&
        has_card(&higher) == has_card(self)) {
        *self = higher;
        cluster_plan_requests(self);
    }
    return true;
}

/* Lays out the figure, and again with arrows below the clients if one would run through another side's client. */
static bool lay_out_with_crossings(Cluster *self)
{
    if (!lay_out_with_requests(self)) return false;
    self->shares_lanes = cluster_request_passes_client(self);
    if (self->shares_lanes && !lay_out_with_requests(self)) return false;
    cluster_resolve_crossings(self);
    return true;
}

static Cluster cluster_of(Diagram *diagram, const FigureInput *input, Rect area)
{
    return (Cluster){.diagram = diagram,
                     .input = input,
                     .model = input->model,
                     .area = area,
                     .is_portrait = figure_is_portrait(input),
                     .is_compact = figure_is_narrow(input) && input->area.h >= FIGURE_AREA.h};
}

/* Whether show = "service" selects the layout for many nodes. It is ignored if no server is in cluster mode. */
static bool wants_bands(const FigureInput *input)
{
    const TraceState *state = &input->model->state;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (state_in_cluster(&state->hosts.items[i])) return figure_lists(input, "show", "service");
    }
    return false;
}

void cluster_figure_draw(Diagram *diagram, const FigureInput *input)
{
    Cluster self = cluster_of(diagram, input, input->area);
    if (input->terminal) {
        compact_draw(&self);
        return;
    }
    draw_title(&self);
    if (probes_figure_draw(diagram, input, self.area)) return;
    if (disk_figure_draw(diagram, input, self.area)) return;
    find_keys(&self);
    if (cluster_draw_history(&self)) return;
    if (wants_bands(input) || !lay_out_with_crossings(&self)) {
        if (self.area.y > input->area.y) rect_take_top(&self.area, 8);
        bands_draw(diagram, input, figure_frame(self.area), false);
        cluster_describe_nodes(diagram, input);
        return;
    }
    if (self.side_count == 0) return;
    draw_nodes_and_slots(&self);
    describe_nodes(diagram, input);
    describe_ranges(diagram, input);
    cluster_draw_writes(&self);
    cluster_draw_ballots(&self);
    for (uint32_t i = 0; i < self.client_count; i++)
        diagram_client(diagram, self.clients[i].look, self.clients[i].screen);
    cluster_draw_traffic(&self);
    for (uint32_t i = 0; i < self.side_count; i++) cluster_draw_requests(&self, &self.sides[i]);
    cluster_draw_flags(&self);
    cluster_draw_degraded_links(&self);
}

void cluster_overview_draw(Diagram *diagram, const FigureInput *input, Rect rect)
{
    Cluster self = cluster_of(diagram, input, rect);
    self.is_overview = true;
    Color background = diagram->background;
    uint32_t stated = diagram->description.statements.count;
    if (!cluster_lay_out(&self)) bands_draw(diagram, input, rect, true);
    else if (self.side_count > 0) draw_nodes_and_slots(&self);
    diagram->description.statements.count = stated; /* the other figure states what it needs */
    diagram->background = background;
    diagram_focus(diagram, true);
}

Cue cluster_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    bool is_actor = figure_has_actor(input, record->host);
    switch ((int)record->type) {
    case TRACE_CALL_SENT:
    case TRACE_CALL_REPLIED:
        if (figure_lists(input, "hide", "operator") || cluster_call_is_bookkeeping(input, record))
            return CUE_NONE;
        return figure_usual_cue(input, record);
    case TRACE_FAILED: return figure_lists(input, "hide", "flags") ? CUE_NONE : CUE_CONCURRENT;
    case TRACE_SLOTS_MOVED: return is_actor ? CUE_CONCURRENT : CUE_NONE;
    case TRACE_REPL_SYNCED: return is_actor ? CUE_CHANGE : CUE_NONE;
    default: return figure_usual_cue(input, record);
    }
}
