/* compact_plan.c -- what --cluster create and reshard propose, read from their output; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "sim/base/text/scan.h"
#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"
#include "viz/terminal/event.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <string.h>

#define PLAN_CELL   56.0F  /* the least width for a node with its port */
#define PLAN_HEIGHT 330.0F /* greatest height of the drawing of a proposed cluster */

typedef struct PlannedNode {
    HostId host, primary; /* `primary` is HOST_NONE for a future primary of slots first..last */
    uint16_t first, last;
} PlannedNode;

typedef struct CreationPlan {
    PlannedNode nodes[CLUSTER_NODES_MAX];
    uint32_t count;
} CreationPlan;

typedef struct OutputLines {
    Text text;
    uint32_t at;
} OutputLines;

/* Joins the terminal's output after record `since`, as a line can span two records. The caller frees the text. */
static OutputLines read_output(const Cluster *cluster, uint64_t since)
{
    OutputLines lines = {0};
    Records records = figure_records(cluster->input, TRACE_TERMINAL, since);
    for (TraceRecord record; records_take_first(&records, &record);) {
        TerminalEvent event = terminal_event(&record);
        if (slice_is(event.kind, "output"))
            text_append_bytes(&lines.text, event.text.chars, event.text.size);
    }
    return lines;
}

static bool next_line(OutputLines *lines, Slice *line)
{
    if (lines->at >= lines->text.size) return false;
    const char *start = text_chars(&lines->text) + lines->at;
    *line = (Slice){start, (uint32_t)strcspn(start, "\n")};
    lines->at += line->size + 1;
    return true;
}

static bool is_asking(const TerminalHops *command, const char *tool)
{
    return command->tool_is_running && !command->is_running && strcmp(command->tool, tool) == 0;
}

/* Returns the host whose node ID occurs in the line, or HOST_NONE. */
static HostId host_in(const TraceState *state, Slice line)
{
    for (uint32_t i = 0; i < state->nodes.count; i++) {
        char id[NODE_ID_SIZE + 1] = {0};
        memcpy(id, state->nodes.items[i].id, NODE_ID_SIZE);
        if (scan_has(line, id)) return state_host_of(state, (NodeId)i);
    }
    return HOST_NONE;
}

static uint16_t slot_after(Slice line, const char *mark)
{
    return (uint16_t)scan_number_at(line, scan_until(line, 0, mark) + 1, SLOT_COUNT - 1);
}

static void read_line(CreationPlan *plan, const Cluster *cluster, Slice line)
{
    HostId host = host_in(&cluster->model->state, line);
    if ((scan_starts(line, "M: ") || scan_starts(line, "S: ")) && cluster_node(cluster, host) &&
        plan->count < CLUSTER_NODES_MAX)
        plan->nodes[plan->count++] = (PlannedNode){host, .primary = HOST_NONE};
    if (plan->count == 0) return;
    PlannedNode *node = &plan->nodes[plan->count - 1];
    if (scan_starts(line, "   replicates ")) node->primary = host;
    if (!scan_starts(line, "   slots:[")) return;
    node->first = slot_after(line, "[");
    node->last = slot_after(line, "-");
}

static CreationPlan read_plan(const Cluster *cluster)
{
    CreationPlan plan = {0};
    OutputLines lines = read_output(cluster, cluster->input->terminal->command.tool_seq);
    for (Slice line; next_line(&lines, &line);) read_line(&plan, cluster, line);
    text_deinit(&lines.text);
    return plan;
}

static uint32_t count_followers(const CreationPlan *plan, HostId primary)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan->count; i++) count += plan->nodes[i].primary == primary;
    return count;
}

static void draw_member(const Cluster *cluster, const PlannedNode *node, Point center, float size)
{
    Diagram *diagram = cluster->diagram;
    NodeLook look = figure_node_look(cluster->model, node->host);
    look.shard = SHARD_NONE;
    if (node->primary != HOST_NONE) look.role = NODE_REPLICATES;
    bool is_primary = node->primary == HOST_NONE;
    FigureText object = is_primary ? bands_text("slots %u to %u", node->first, node->last)
                                   : bands_text("%s", describe_host(cluster->model, node->primary));
    description_add(&diagram->description, (Statement){TOPIC_NODES, look.name,
                                                       is_primary ? "is to own" : "is to replicate",
                                                       .object = object.chars});
    uint32_t outline = diagram_node(diagram, look, center, size)->first;
    diagram->list.items.items[outline].stroke.dash = (Dash){7, 5, 0};
    figure_draw_address(diagram, cluster->input, node->host,
                        (Point){center.x, center.y + (size + COMPACT_LINE) / 2 + 2},
                        (TextStyle){TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .width = PLAN_CELL});
}

static void draw_shard(const Cluster *cluster, const CreationPlan *plan, const PlannedNode *primary,
                       Rect room)
{
    Rect column = range_rect(room, primary->first, primary->last);
    diagram_range(cluster->diagram,
                  (RangeLook){primary->host, primary->first, primary->last, SHARD_NONE,
                              .state = RANGE_PLANNED, .align = ALIGN_CENTER},
                  rect_take_top(&column, 28));
    float size = fminf(cluster->node_size, fmaxf(floorf(column.h / 5), 28));
    Point top = {rect_center(column).x, column.y + column.h / 16 + size / 2};
    draw_member(cluster, primary, top, size);
    for (uint32_t i = 0, placed = 0; i < plan->count; i++) {
        const PlannedNode *node = &plan->nodes[i];
        if (node->primary != primary->host) continue;
        Rect cell = rect_column(column, placed++, count_followers(plan, primary->host), 0);
        Point at = {rect_center(cell).x, rect_bottom(cell) - COMPACT_LINE - size / 2 - 2};
        diagram_link(cluster->diagram, node->host, SHARD_NONE,
                     (Point){top.x, top.y + size / 2 + COMPACT_LINE + 3},
                     (Point){at.x, at.y - size / 2 - 1}, false);
        draw_member(cluster, node, at, size);
    }
}

bool compact_draw_plan(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    const TerminalHops *command = &cluster->input->terminal->command;
    if (!self->is_unformed || !is_asking(command, "create")) return false;
    CreationPlan plan = read_plan(cluster);
    uint32_t primaries = count_followers(&plan, HOST_NONE), replicas = plan.count - primaries;
    if (primaries == 0 ||
        (float)(primaries > replicas ? primaries : replicas) * PLAN_CELL > cluster->area.w)
        return false;
    Rect room = rect_inset(cluster->area, 0, fmaxf(cluster->area.h - PLAN_HEIGHT, 0) / 2);
    diagram_focus(cluster->diagram, true);
    diagram_label(cluster->diagram, rect_center(rect_take_top(&room, room.h / 7)),
                  (TextStyle){18, WEIGHT_BOLD, .align = ALIGN_CENTER},
                  "The plan: %u %s, %u replica%s", primaries,
                  primaries == 1 ? "primary" : "primaries", replicas, replicas == 1 ? "" : "s");
    description_add_text(&cluster->diagram->description, TOPIC_OVERVIEW,
                         "This is the plan of redis-cli.");
    for (uint32_t i = 0; i < plan.count; i++) {
        if (plan.nodes[i].primary == HOST_NONE) draw_shard(cluster, &plan, &plan.nodes[i], room);
    }
    return true;
}

/* --- reshard --- */

typedef struct ReshardPlan {
    /* The number of slots that each node of Cluster.nodes would give away, and the sum of these numbers. */
    uint32_t given[CLUSTER_NODES_MAX], total;
    HostId target;
} ReshardPlan;

/* Counts the slots in a line such as "Moving slot 7 from", or Valkey's "Moving slot range 0-9 20-29 from". */
static uint32_t count_slots(Slice line)
{
    uint32_t count = 0;
    if (!scan_starts(line, "    Moving slot range")) return 1;
    for (line = scan_from(line, scan_until(line, 0, SCAN_DIGITS) - 1); scan_has(line, "-");
         line = scan_from(line, scan_until(line, 1, " ")))
        count += slot_after(line, "-") + 1U - slot_after(line, " ");
    return count;
}

/* Adds one output line of redis-cli --cluster reshard to the plan. The target is the last primary that it lists. */
static void read_move(ReshardPlan *plan, const Cluster *cluster, Slice line)
{
    const TraceState *state = &cluster->model->state;
    if (scan_starts(line, "    M: ")) plan->target = host_in(state, line);
    if (!scan_starts(line, "    Moving slot ") || line.size < NODE_ID_SIZE) return;
    line.size -= NODE_ID_SIZE;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        NodeId node = cluster_process(cluster, cluster->nodes[i].look.host)->node;
        if (node == NODE_NONE ||
            memcmp(state->nodes.items[node].id, line.chars + line.size, NODE_ID_SIZE) != 0)
            continue;
        uint32_t count = count_slots(line);
        plan->given[i] += count;
        plan->total += count;
    }
}

void compact_note_reshard(Compact *self)
{
    const Cluster *cluster = self->cluster;
    const TerminalHops *command = &cluster->input->terminal->command;
    if (!is_asking(command, "reshard")) return;
    ReshardPlan plan = {.target = HOST_NONE};
    OutputLines lines = read_output(cluster, command->input_seq);
    for (Slice line; next_line(&lines, &line);) read_move(&plan, cluster, line);
    text_deinit(&lines.text);
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        bool is_target = cluster->nodes[i].look.host == plan.target;
        uint32_t count = is_target ? plan.total : plan.given[i];
        if (count == 0) continue;
        remark_add(
            &self->labels[i].notes,
            (Remark){TONE_NOTICE,
                     {bands_text("%s %s", is_target ? "gets" : "gives", count_text(count).chars),
                      bands_text("%s%s", is_target ? "+" : "-", count_text(count).chars)}});
    }
}
