/* compact_fans.c -- a client with arrows to many nodes: redis-cli --cluster, or a workload; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"
#include "viz/figures/input/outcomes.h"
#include "viz/terminal/event.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>

#define CALLS_READ 128U          /* commands read at the start and at the end of a --cluster run */
#define TOOL_SPAN  (8 * SIM_SEC) /* how long the arrows of redis-cli --cluster outlast it */

/* Returns the moment of the prompt after the last command line, or the present moment if that line still runs. */
static Moment command_end(const FigureInput *input)
{
    const TerminalHops *command = &input->terminal->command;
    Records records = figure_records(input, TRACE_TERMINAL, command->input_seq);
    TraceRecord record;
    while (!command->is_running && records_take_last(&records, &record)) {
        if (slice_is(terminal_event(&record).kind, "prompt"))
            return (Moment){.seq = record.seq, .time = record.time};
    }
    return (Moment){.seq = input->model->state.seq, .time = input->model->time};
}

uint32_t compact_tool_hosts(const FigureInput *input, uint64_t hosts[BITSET_WORDS_HOSTS])
{
    const TerminalHops *command = &input->terminal->command;
    Records calls = records_between(&input->index->records, TRACE_CALL_SENT, command->tool_seq,
                                    command_end(input).seq);
    TraceRecord record;
    bitset_add(hosts, command->tool_host);
    for (uint32_t i = 0; i < 2 * CALLS_READ &&
                         (i < CALLS_READ ? records_take_first : records_take_last)(&calls, &record);
         i++) {
        if (record.host < HOSTS_MAX) bitset_add(hosts, record.host);
    }
    return bitset_count(hosts, BITSET_WORDS_HOSTS);
}

static bool is_long_over(const FigureInput *input)
{
    return !input->terminal->command.tool_is_running &&
           input->model->time >= command_end(input).time + TOOL_SPAN;
}

static void draw_branch(const Compact *self, const NodeBox *node, Point from, uint64_t message,
                        ArrowStyle style)
{
    Landing landing = compact_landing(self, node);
    float rail = fmaxf(rect_bottom(self->command) - 20, from.y + 12);
    Route route = {{from, {from.x, rail}, {landing.x, rail}}, 3};
    if (fabsf(landing.x - from.x) < 16) route = (Route){{{landing.x, from.y}}, 1};
    compact_land(&route, landing, landing.x);
    diagram_arrow(self->cluster->diagram, message, route.points, route.count, style)->id +=
        node->look.host;
}

static void draw_fan(const Compact *self, const uint64_t *hosts, Point from, uint64_t message)
{
    const Cluster *cluster = self->cluster;
    for (uint32_t i = 0; i < cluster->node_count;
         i++) { /* a node below the client gets a straight arrow */
        float x = compact_landing(self, &cluster->nodes[i]).x;
        if (cluster->nodes[i].row == 0 && fabsf(x - from.x) < 28) from.x = x;
    }
    for (const NodeBox *node = cluster->nodes; node < cluster->nodes + cluster->node_count;
         node++) {
        if (bitset_has(hosts, node->look.host))
            draw_branch(self, node, from, message,
                        (ArrowStyle){cluster->diagram->colors.text2, .width = 2});
    }
}

void compact_draw_tool(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    const FigureTerminal *terminal = cluster->input->terminal;
    Diagram *diagram = cluster->diagram;
    ClientLook client = figure_client_look(cluster->model, HOST_NONE);
    Rect room = self->command;
    float width = diagram_client_width(diagram, client);
    Rect screen = {rect_right(room) - width - 6, room.y + 2, width, fminf(room.h - 28, 52)};
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0}, message = terminal->command.tool_seq;
    FigureText text = bands_text("--cluster %s", terminal->command.tool);
    diagram_focus(diagram, true);
    diagram_client(diagram, client, screen);
    if (terminal->shown == 0 || is_long_over(cluster->input)) return;
    compact_tool_hosts(cluster->input, hosts);
    description_add_message(&diagram->description,
                            (MessageStatement){message, MESSAGE_SENDS, "redis-cli",
                                               cluster_names(cluster->model, hosts).chars,
                                               .text = text.chars});
    draw_fan(self, hosts, (Point){rect_center(screen).x, rect_bottom(screen) + 7}, message);
    diagram_pill(
        diagram,
        (PillLook){message, .text = text.chars, .align = ALIGN_RIGHT, .size = 18, .height = 32},
        (Point){screen.x - 12, rect_center(screen).y});
}

void compact_draw_workload(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    Rect room = self->command;
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    Rect screen =
        outcomes_draw(cluster->diagram, cluster->input,
                      rect_take_top(&room, room.h >= COMMAND_TIGHT ? OUTCOMES_HEIGHT : 30));
    if (self->command.h < COMMAND_LANES) return;
    if (outcomes_find_servers(cluster->input, hosts) != HOST_NONE)
        description_add_text(&cluster->diagram->description, TOPIC_RESULT,
                             "The workload sends requests to %s.",
                             cluster_names(cluster->model, hosts).chars);
    draw_fan(self, hosts, (Point){rect_center(screen).x, rect_bottom(screen) + 7}, 0);
    rect_take_left(&room, screen.w + 24);
    if (self->command.h >= COMMAND_LOW)
        outcomes_draw_map(cluster->diagram, cluster->input, rect_take_top(&room, 26), 66);
    if (self->command.h >= COMMAND_HIGH)
        outcomes_draw_redirect(cluster->diagram, cluster->input, rect_take_top(&room, 34));
}
