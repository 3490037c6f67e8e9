/* figure.c -- see figure.h and cluster.h. */
#include "viz/figures/cluster/figure.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/cluster.h"

#define TITLE_HEIGHT 44.0f

static void find_keys(Cluster *self)
{
    while (self->key_count < CLUSTER_KEYS_MAX &&
           figure_option(self->input, "key", self->key_count, &self->keys[self->key_count]))
        self->key_count++;
}

static void draw_nodes_and_slots(const Cluster *self)
{
    cluster_draw_backgrounds(self);
    for (uint32_t i = 0; i < self->side_count && self->has_bar; i++) {
        cluster_draw_arrows_behind(self, &self->sides[i]);
        cluster_draw_bar(self, &self->sides[i]);
    }
    cluster_draw_nodes(self);
    cluster_draw_cuts(self);
}

void cluster_figure_draw(Diagram *diagram, const FigureInput *input)
{
    Cluster self = {.diagram = diagram, .input = input, .model = input->model, .area = input->area};
    TraceText title;
    if (figure_option(input, "title", 0, &title)) {
        Rect line = rect_take_top(&self.area, TITLE_HEIGHT);
        diagram_label(diagram, (Point){line.x, line.y + 20},
                      (TextStyle){28, WEIGHT_BOLD, .width = line.w}, "%s",
                      figure_text(title).chars);
    }
    find_keys(&self);
    cluster_lay_out(&self);
    if (self.side_count == 0) return;
    cluster_plan_requests(&self);
    draw_nodes_and_slots(&self);
    cluster_draw_writes(&self);
    cluster_draw_ballots(&self);
    for (uint32_t i = 0; i < self.client_count; i++)
        diagram_client(diagram, self.clients[i].look, self.clients[i].screen);
    cluster_draw_traffic(&self);
    for (uint32_t i = 0; i < self.side_count; i++) cluster_draw_requests(&self, &self.sides[i]);
    cluster_draw_flags(&self);
}

void cluster_overview_draw(Diagram *diagram, const FigureInput *input, Rect rect)
{
    Cluster self = {.diagram = diagram,
                    .input = input,
                    .model = input->model,
                    .area = rect,
                    .is_overview = true};
    Color background = diagram->background;
    cluster_lay_out(&self);
    if (self.side_count > 0) draw_nodes_and_slots(&self);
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
