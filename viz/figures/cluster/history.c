/* history.c -- draws the writes of two nodes as a line that forks where the network cut them apart; see cluster.h. Each
 * of the two lines shows the periods before and after the promotion, not to scale. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/describe.h"
#include "viz/figures/cluster/bands.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define HEADING_HEIGHT 44.0F
#define PERIOD_HEIGHT  132.0F
#define HEAD_SIZE      64.0F

typedef struct History {
    const Cluster *cluster;
    HostId hosts[2];
    uint64_t cut;
    TraceRecord promotion;
    Point fork;
    Rect periods[2], heads; /* areas: writes before and after the promotion; the two nodes */
} History;

static bool find_fork(History *self)
{
    const FigureInput *input = self->cluster->input;
    if (figure_actors(input, self->hosts, 2) != 2) return false;
    TraceRecord record;
    Records records = figure_records(input, TRACE_NET_RULE_ADDED, 0);
    while (!self->cut && records_take_last(&records, &record)) {
        NetRuleState rule;
        Error err;
        if (rule_read(&record, &rule, &err) &&
            rule_cuts_path(&rule, self->hosts[0], self->hosts[1]))
            self->cut = record.seq;
    }
    records = figure_records(input, TRACE_ROLE_CHANGED, self->cut);
    while (self->cut && records_take_first(&records, &self->promotion)) {
        HostId host = self->promotion.host;
        if (self->promotion.u.ROLE_CHANGED.reason == ROLE_PROMOTED &&
            (host == self->hosts[0] || host == self->hosts[1]))
            return true;
    }
    return false;
}

static void draw_period(Diagram *diagram, HostId host, IsolatedWrites writes, Rect rect)
{
    if (writes.count == 0) return;
    const Theme *colors = &diagram->colors;
    TextStyle style = {rect.w > 160 ? TEXT_SIZE_LABEL : TEXT_SIZE_SMALL, WEIGHT_BOLD,
                       .align = ALIGN_CENTER,
                       .color = writes.is_lost ? colors->danger_text : colors->text,
                       .on = writes.is_lost ? colors->danger_bg : colors->well};
    const char *word = writes.count == 1 ? "write" : "writes";
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "%s %s", count_text(writes.count).chars,
             writes.is_lost ? "lost" : word);
    diagram_object(diagram, OBJECT_SHAPE, host, text);
    draw_rect(&diagram->list, rect, 10, style.on, stroke_solid(style.color, 2));
    diagram_text(diagram, rect_center(rect_take_top(&rect, 40)), style, text);
    cluster_draw_write_marks(diagram, writes, rect_inset(rect, 8, 3), style.color);
}

static void draw_branch(const History *self, HostId host, float y)
{
    const Cluster *cluster = self->cluster;
    Diagram *diagram = cluster->diagram;
    TraceRecord sync = records_last_of(
        figure_records(cluster->input, TRACE_REPL_SYNCED, self->promotion.seq), host);
    bool is_lost = sync.seq && sync.u.REPL_SYNCED.full;
    Stroke stroke = is_lost ? stroke_dashed(diagram->colors.danger_text, 3, 7, 6)
                            : stroke_solid(diagram->colors.text2, 5);
    Point head = {rect_center(self->heads).x, y};
    Point path[] = {self->fork,
                    {self->periods[0].x - 6, y},
                    {is_lost ? self->periods[1].x : head.x - HEAD_SIZE / 2, y}};
    diagram_object(diagram, OBJECT_SHAPE, host, "history")->state = is_lost;
    draw_polyline(&diagram->list, path, ARRAY_LENGTH(path), stroke);
    uint64_t limits[] = {self->cut, self->promotion.seq, cluster->model->state.seq};
    for (uint32_t i = 0; i < 2; i++) {
        IsolatedWrites writes = {cluster_count_writes(cluster, host, limits[i], limits[i + 1]),
                                 .is_lost = is_lost};
        draw_period(
            diagram, host, writes,
            (Rect){self->periods[i].x, y - PERIOD_HEIGHT / 2, self->periods[i].w, PERIOD_HEIGHT});
        if (writes.count > 0)
            description_add_text(
                &diagram->description, TOPIC_EVENTS, "%s accepts %s %s the takeover%s.",
                describe_host(cluster->model, host), bands_count(writes.count, "write").chars,
                i == 0 ? "before" : "after", is_lost ? ", and loses them" : "");
    }
    diagram_node(diagram, figure_node_look(cluster->model, host), head, HEAD_SIZE);
    float outward = copysignf(HEAD_SIZE / 2 + 20, y - self->fork.y);
    if (cluster_host_model(cluster, host)->is_primary && !cluster_hides(cluster, "epochs"))
        cluster_describe_note(diagram, describe_host(cluster->model, host),
                              diagram_label(diagram, (Point){head.x, y + outward},
                                            (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_CENTER},
                                            "epoch %" PRIu64,
                                            cluster_host_model(cluster, host)->epoch)
                                  ->name);
    if (!is_lost) return;
    Point copy[] = {{head.x, 2 * self->fork.y - y + outward * 0.75F},
                    {head.x, y - outward * 0.75F}};
    diagram_arrow(diagram, sync.seq, copy, 2, (ArrowStyle){0});
    cluster_describe_copy(diagram,
                          describe_host(cluster->model, self->hosts[host == self->hosts[0]]),
                          describe_host(cluster->model, host), sync.seq);
    diagram_label(diagram, (Point){head.x - 12, self->fork.y},
                  (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_RIGHT}, "full copy");
}

static void draw_event(Diagram *diagram, Rect area, float x, const char *subject, const char *verb)
{
    diagram_label(diagram, (Point){x, area.y - HEADING_HEIGHT / 2},
                  (TextStyle){TEXT_SIZE_SMALL, WEIGHT_BOLD, .align = ALIGN_CENTER}, "%s %s",
                  subject, verb);
    draw_line(&diagram->list, (Point){x, area.y}, (Point){x, rect_bottom(area)},
              stroke_dashed(diagram->colors.text3, 2, 6, 6));
}

bool cluster_draw_history(const Cluster *cluster)
{
    History self = {.cluster = cluster};
    if (!figure_lists(cluster->input, "show", "history") || !find_fork(&self)) return false;
    Diagram *diagram = cluster->diagram;
    Rect rest = rect_inset(cluster->area, 0, 8);
    float gap = rest.w * 0.03F;
    rect_take_top(&rest, HEADING_HEIGHT);
    Rect trunk = rect_take_left(&rest, rest.w * 0.18F);
    self.fork = (Point){rest.x, rect_center(rest).y};
    self.heads = rect_take_right(&rest, 70 + gap);
    rect_take_left(&rest, 2 * gap);
    for (uint32_t i = 0; i < 2; i++) self.periods[i] = rect_column(rest, i, 2, gap);

    diagram_focus(diagram, true);
    draw_event(diagram, rest, self.fork.x, "link", "fails");
    draw_event(diagram, rest, rect_center(rest).x,
               cluster_process(cluster, self.promotion.host)->name, "takes over");
    diagram_label(diagram, (Point){trunk.x, self.fork.y - 24}, (TextStyle){.size = TEXT_SIZE_SMALL},
                  "%s", figure_is_narrow(cluster->input) ? "shared" : "shared writes");
    draw_line(&diagram->list, (Point){trunk.x, self.fork.y}, self.fork,
              stroke_solid(diagram->colors.text2, 5));
    for (uint32_t i = 0; i < 2; i++)
        draw_branch(&self, self.hosts[i], rest.y + rest.h * (i == 0 ? 0.22F : 0.78F));
    description_add_text(&diagram->description, TOPIC_OVERVIEW,
                         "The writes of %s and %s form one line, which forks where their link "
                         "fails. Then %s takes over.",
                         describe_host(cluster->model, self.hosts[0]),
                         describe_host(cluster->model, self.hosts[1]),
                         describe_host(cluster->model, self.promotion.host));
    describe_nodes(diagram, cluster->input);
    return true;
}
