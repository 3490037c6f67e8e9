/* compact.c -- chooses and draws the form of the cluster figure that fits beside the terminal; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/bands.h"
#include "viz/figures/input/areas.h"
#include "viz/figures/input/outcomes.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>

#define ROW_NODE     34.0F
#define ROW_PITCH    (ROW_NODE + COMPACT_LINE + 3)
#define ROW_CELL     48.0F
#define BANDS_HEIGHT 300.0F /* a command gets arrows only if this height remains for nodes */
#define CONCEALED    "Only what your commands have shown"

static void draw_caption(Diagram *diagram, Rect row, const char *text)
{
    diagram_focus(diagram, true);
    diagram_label(
        diagram, rect_center(row),
        (TextStyle){18, .align = ALIGN_CENTER, .color = diagram->colors.text2, .width = row.w},
        "%s", text);
}

/* --- up to twelve nodes --- */

static void draw_command(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    HostId hosts[COMPACT_HOPS] = {0};
    Landing landings[COMPACT_HOPS] = {0};
    const TerminalHops *command = &cluster->input->terminal->command;
    bool has_arrows = self->command.h >= COMMAND_LANES;
    for (uint32_t i = compact_hop_hosts(cluster, hosts); has_arrows && i-- > 0;) {
        const NodeBox *node = cluster_node(cluster, hosts[i]);
        if (node) landings[i] = compact_landing(self, node);
        else has_arrows = false;
    }
    if (self->shows_workload && (self->footer.h > 0 || figure_message_count(command) == 0))
        compact_draw_workload(self);
    else if (!has_arrows) compact_draw_hop_pills(cluster, self->command);
    else if (command->count == 0 && figure_message_count(command) > 0) compact_draw_tool(self);
    else compact_draw_hops(cluster, self->command, landings);
}

static void draw_typed_row(const Cluster *cluster, Rect row)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    if (figure_message_count(&terminal->command) == 0 ||
        (terminal->subject.is_met && terminal->command.count == 0))
        return;
    rect_take_top(&row, 4);
    draw_caption(cluster->diagram, rect_take_left(&row, 48), "you");
    compact_draw_hop_pills(cluster, row);
}

static void draw_footer(const Compact *self)
{
    const Cluster *cluster = self->cluster;
    if (cluster->input->terminal->revealed) draw_caption(cluster->diagram, self->footer, CONCEALED);
    else if (self->shows_workload) draw_typed_row(cluster, self->footer);
    else if (!self->is_unformed) outcomes_draw(cluster->diagram, cluster->input, self->footer);
    else
        draw_caption(cluster->diagram, self->footer,
                     cluster->node_count == 1 ? "An empty node"
                                              : "Empty nodes that do not know each other");
}

/* Draws the slot bar and marks refused slots, since under CLUSTERDOWN even a running owner does not serve its slots. */
static void draw_bar(Cluster *cluster, Side *side)
{
    const FigureInput *input = cluster->input;
    FigureInput with_refusals = *input;
    with_refusals.rows = trace_text("show\trefusals\n");
    if (!input->terminal->revealed && cluster->model->states_new == 0)
        cluster->input = &with_refusals;
    cluster_draw_bar(cluster, side);
    cluster->input = input;
}

static void draw_columns(const Compact *self)
{
    Cluster *cluster = self->cluster;
    cluster_describe_sides(cluster);
    if (!compact_draw_mesh(self)) draw_command(self);
    for (Side *side = cluster->sides; side < cluster->sides + cluster->side_count; side++) {
        Rect gap = {side->rect.x - COMPACT_SIDE_GAP, side->rect.y, COMPACT_SIDE_GAP,
                    side->rect.h - 6};
        diagram_focus(cluster->diagram, true);
        if (side > cluster->sides && side->island != side[-1].island)
            diagram_partition(cluster->diagram, rect_inset(gap, 5, 0));
        if (side->bar.h > 0) draw_bar(cluster, side);
    }
    if (self->bar_title.w > 0) draw_caption(cluster->diagram, self->bar_title, "slots");
    cluster_draw_cuts(cluster);
    compact_draw_pins(self);
    compact_draw_nodes(self);
    compact_draw_tallies(self);
    if (self->footer.h > 0) draw_footer(self);
    if (!cluster->input->terminal->revealed) cluster_draw_degraded_links(cluster);
}

/* --- only nodes --- */

/* Chooses the nodes to draw if only `places` fit: the first ones, and the one that the user points at. Returns their
 * number. *others counts the omitted nodes; one of the places is kept for showing that count. */
static uint32_t choose_nodes(const FigureInput *input, uint32_t places, HostId *hosts,
                             uint32_t *others)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < input->model->hosts.count; i++) {
        if (figure_has_node(input, i)) hosts[count++] = (HostId)i;
    }
    *others = 0;
    if (count <= places || places == 0) return count;
    uint32_t kept = places - 1;
    *others = count - kept;
    for (uint32_t i = kept; kept > 0 && i < count; i++) {
        if (hosts[i] == input->terminal->pointed) hosts[kept - 1] = hosts[i];
    }
    return kept;
}

static void draw_headline(const Cluster *cluster, Rect row)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    const OperationModel *operation = &cluster->model->operation;
    if (!terminal->revealed && terminal->command.count == 0 && operation->planned > 0 &&
        operation->ended == 0)
        draw_caption(cluster->diagram, row,
                     bands_text("%s of %s slots moved", count_text(operation->moved).chars,
                                count_text(operation->planned).chars)
                         .chars);
    else if (figure_message_count(&terminal->command) > 0) compact_draw_hop_pills(cluster, row);
    else if (terminal->revealed) draw_caption(cluster->diagram, row, CONCEALED);
    else compact_draw_only_path(cluster, row);
}

static void draw_rows(Compact *self)
{
    const Cluster *cluster = self->cluster;
    Diagram *diagram = cluster->diagram;
    Rect room = cluster->area;
    HostId hosts[HOSTS_MAX] = {0};
    float width = ROW_CELL;
    if (compact_draw_paths(cluster)) return;
    if (room.h >= COMMAND_PILLS + ROW_PITCH) {
        Rect headline = rect_take_top(&room, COMMAND_PILLS);
        self->tally_room = (Rect){headline.x, headline.y - 5, headline.w, COMPACT_TALLY};
        if (self->tally_count > 0) compact_draw_tallies(self);
        else draw_headline(cluster, headline);
    }
    uint32_t others, count = choose_nodes(cluster->input, HOSTS_MAX, hosts, &others);
    for (uint32_t i = 0; i < count; i++)
        width = fmaxf(
            width,
            diagram_node_width(diagram, figure_node_look(cluster->model, hosts[i]), ROW_NODE) + 6);
    uint32_t across = (uint32_t)fmaxf(fminf(room.w / width, (float)count), 1);
    count = choose_nodes(cluster->input, across * (uint32_t)fmaxf(room.h / ROW_PITCH, 1), hosts,
                         &others);
    for (uint32_t i = 0; i < count + (others > 0); i++) {
        uint32_t row = i / across;
        Rect cell = rect_column(room, i % across, across, 0);
        Point at = {rect_center(cell).x, room.y + ROW_PITCH * (float)row + ROW_NODE / 2 + 1};
        TextStyle style = {TEXT_SIZE_DENSE, .align = ALIGN_CENTER};
        if (i == count) {
            diagram_label(diagram, at, style, "+%u", others);
            break;
        }
        compact_draw_node(cluster, hosts[i], at, ROW_NODE);
        style.width = cell.w - 3;
        figure_draw_address(diagram, cluster->input, hosts[i],
                            (Point){at.x, at.y + ROW_PITCH / 2 + 2}, style);
    }
}

/* --- any number of nodes --- */

/* Draws the typed command and its nodes above a large cluster, in which those nodes may be too small for a name. */
static void draw_addressed(const Cluster *cluster, Rect *room, const HostId *hosts, uint32_t count)
{
    Rect command = rect_take_top(room, COMMAND_LOW), row = rect_take_top(room, ROW_NODE);
    Landing landings[COMPACT_HOPS] = {0};
    for (uint32_t i = 0; i < count; i++) {
        Rect cell = rect_column(row, i, COMPACT_HOPS, 8);
        NodeLook look = figure_node_look(cluster->model, hosts[i]);
        Rect node = rect_take_left(&cell, diagram_node_width(cluster->diagram, look, ROW_NODE));
        landings[i] = (Landing){rect_center(node).x, node};
        compact_draw_node(cluster, hosts[i], rect_center(node), ROW_NODE)->id += 1;
        figure_draw_address(cluster->diagram, cluster->input, hosts[i],
                            (Point){cell.x + 10, rect_center(cell).y},
                            (TextStyle){TEXT_SIZE_DENSE, .width = fmaxf(cell.w - 10, 1)});
    }
    compact_draw_hops(cluster, command, landings);
}

/* Draws a large cluster, and then the typed command above it, in the shard colours that the cluster has chosen. */
static void draw_bands(const Cluster *cluster)
{
    Rect room = cluster->area, top = room;
    HostId hosts[COMPACT_HOPS] = {0};
    uint32_t count = compact_hop_hosts(cluster, hosts);
    bool has_arrows = room.h >= BANDS_HEIGHT + COMMAND_LOW + ROW_NODE;
    if (count > 0)
        rect_take_top(&room, has_arrows ? COMMAND_LOW + ROW_NODE + 16 : COMMAND_PILLS + 8);
    bands_draw(cluster->diagram, cluster->input, figure_frame(room), false);
    cluster->diagram->background = cluster->diagram->colors.stage;
    if (count > 0 && has_arrows) draw_addressed(cluster, &top, hosts, count);
    else compact_draw_hop_pills(cluster, rect_take_top(&top, COMMAND_PILLS));
}

void compact_draw(Cluster *cluster)
{
    Compact self = {.cluster = cluster};
    bool is_low = cluster->area.h < FIGURE_ROW_LIMIT;
    cluster->is_overview = true; /* the shared drawing code must omit clients and node texts */
    cluster->diagram->is_dense = true;
    bool fits = compact_lay_out(&self) && !is_low, is_plan = fits && compact_draw_plan(&self);
    if (cluster->input->terminal->revealed)
        description_add_text(&cluster->diagram->description, TOPIC_OVERVIEW,
                             "The picture has only what your commands have shown.");
    if (!is_plan) {
        if (fits) draw_columns(&self);
        else if (is_low || cluster->input->terminal->revealed) draw_rows(&self);
        else draw_bands(cluster);
        cluster_describe_nodes(cluster->diagram, cluster->input);
        describe_ranges(cluster->diagram, cluster->input);
    }
    figure_draw_pointed(cluster->diagram, cluster->input);
}
