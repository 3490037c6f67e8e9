/* viewpoint.c -- see forms.h. */
#include "viz/figures/election/forms.h"

#include "viz/figures/election/arrows.h"
#include "viz/figures/election/meters.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>

#define SILENT_MAX  2u
#define REACHED_MAX 3u
#define TRUTH_WIDTH 150.0f
#define CUT_WIDTH   32.0f
#define SIZE        64.0f

typedef struct Viewpoint {
    Diagram *diagram;
    const FigureInput *input;
    HostId observer, silent[SILENT_MAX], reached[REACHED_MAX];
    uint32_t silent_count, reached_count;
    bool has_cut;
    Rect inside; /* area of the node whose view is shown, and of the nodes that it reaches */
    Point at;    /* position of the node whose view is shown */
} Viewpoint;

static bool read_nodes(Viewpoint *self)
{
    const Model *model = self->input->model;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostId host = (HostId)i;
        if (host == self->observer || model->hosts.items[i].cluster == CLUSTER_NONE ||
            !figure_has_actor(self->input, host))
            continue;
        bool runs = model->state.hosts.items[i].status == PROCESS_RUNNING;
        if (runs && model_reachable(model, self->observer, host)) {
            if (self->reached_count == REACHED_MAX) return false;
            self->reached[self->reached_count++] = host;
        } else {
            if (self->silent_count == SILENT_MAX) return false;
            self->silent[self->silent_count++] = host;
            self->has_cut |= runs;
        }
    }
    return self->silent_count > 0;
}

static float row_y(Rect rect, uint32_t index, uint32_t count)
{
    return rect.y + rect.h * ((float)index + 0.5f) / (float)count;
}

static const char *truth_of(const Model *model, HostId host)
{
    NodeLook look = figure_node_look(model, host);
    if (look.is_down) return "crashed";
    if (look.is_frozen) return "frozen";
    return model->hosts.items[host].accepts ? "accepts writes" : "running";
}

static void draw_silent(const Viewpoint *self, uint32_t index)
{
    Diagram *diagram = self->diagram;
    HostId host = self->silent[index];
    float y = row_y(rect_inset(self->inside, 0, -20), index, self->silent_count),
          edge = self->inside.x;
    Point node = {edge - CUT_WIDTH - TRUTH_WIDTH / 2, y}, end = {edge - CUT_WIDTH / 2, y};
    form_node(diagram, self->input, host, node, SIZE);
    diagram_label(diagram, (Point){node.x, y + SIZE / 2 + 20},
                  (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_CENTER}, "%s",
                  truth_of(self->input->model, host))
        ->host = host;
    Point path[] = {
        {self->at.x, self->at.y + copysignf(SIZE / 2 + 4, y - self->at.y)}, {self->at.x, y}, end};
    uint32_t skipped = self->silent_count == 1;
    if (skipped) path[1].x -= SIZE / 2 + 4;
    diagram_arrow(
        diagram, 0, path + skipped, 3 - skipped,
        (ArrowStyle){.color = diagram->colors.text2, .is_dashed = true, .has_no_head = true});
    diagram_object(diagram, OBJECT_SHAPE, host, "blocked");
    symbol_error(diagram, end, 12);
    diagram_pill(diagram,
                 (PillLook){.text = "PING", .align = ALIGN_CENTER, .size = TEXT_SIZE_SMALL},
                 (Point){(edge + self->at.x - SIZE / 2) / 2, y});
    arrows_describe(diagram, self->input, (Arrow){ARROW_UNANSWERED, self->observer, host, 0, 0});
    NodeLook look = figure_node_look(self->input->model, host);
    if (look.is_down || look.is_frozen) return;
    relation_state_cut(diagram, self->input, self->observer, host, 0);
    if (self->input->model->hosts.items[host].accepts)
        relation_state(
            diagram, self->input,
            (Relation){TOPIC_KEYS, host, "accepts writes", "accept writes", .object = HOST_NONE});
}

static void draw_reach(const Viewpoint *self, Rect rect)
{
    Voters meter = voters_of_reach(self->input, self->observer);
    meters_draw_boxes(self->diagram, self->input->model, &meter,
                      (Rect){rect.x + 10, rect.y + 10, rect.w - 20, 40});
    diagram_label(self->diagram, (Point){rect_center(rect).x, rect.y + 74},
                  (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_CENTER}, "%u of %u: %s quorum",
                  meter.counted, meter.size, meter.is_harm ? "no" : "a");
    meters_describe(self->diagram, self->input, &meter);
    voters_deinit(&meter);
}

bool viewpoint_draw(Diagram *diagram, const FigureInput *input, const Failover *failover)
{
    Viewpoint self = {diagram, input, .observer = failover->observer};
    if (self.observer == HOST_NONE || !read_nodes(&self)) return false;
    Rect box = rect_inset(input->area, fmaxf(input->area.w - 640, 0) / 2,
                          fmaxf(input->area.h - 440, 4) / 2);
    rect_take_left(&box, TRUTH_WIDTH + CUT_WIDTH);
    diagram_object(diagram, OBJECT_SHAPE, self.observer, "view");
    draw_rect(&diagram->list, box, 12, COLOR_NONE, stroke_solid(diagram->colors.text3, 2));
    if (self.has_cut)
        diagram_partition(diagram, (Rect){box.x - CUT_WIDTH + 2, box.y, CUT_WIDTH - 6, box.h});
    diagram_label(diagram, (Point){box.x + 16, box.y + 26},
                  (TextStyle){.weight = WEIGHT_BOLD, .width = box.w - 32}, "What %s sees",
                  form_name(input, self.observer));
    description_add_text(
        &diagram->description, TOPIC_OVERVIEW,
        "The picture compares what %s sees with the true state of the other nodes.",
        form_name(input, self.observer));
    rect_take_top(&box, 44);
    if (!figure_lists(input, "hide", "quorum")) draw_reach(&self, rect_take_bottom(&box, 96));
    Rect others = rect_take_right(&box, self.reached_count > 0 ? box.w * 0.27f : 20);
    self.inside = box;
    self.at = (Point){rect_right(box) - SIZE / 2 - 6, rect_center(box).y};
    for (uint32_t i = 0; i < self.silent_count; i++) draw_silent(&self, i);
    form_node(diagram, input, self.observer, self.at, SIZE);
    diagram_label(diagram,
                  (Point){(box.x + self.at.x - SIZE / 2) / 2,
                          self.at.y + (self.silent_count == 1 ? 44.0f : 0)},
                  (TextStyle){.align = ALIGN_CENTER, .color = diagram->colors.text2}, "no reply");
    for (uint32_t i = 0; i < self.reached_count; i++)
        form_node(diagram, input, self.reached[i],
                  (Point){rect_center(others).x, row_y(others, i, self.reached_count)}, 54);
    return true;
}
