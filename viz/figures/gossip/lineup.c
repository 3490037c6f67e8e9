/* lineup.c -- see lineup.h. */
#include "viz/figures/gossip/lineup.h"

#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define BRICKS_WIDTH  24.0f
#define BRICKS_HEIGHT 14.0f /* height of the wall that shows a partition in a column of nodes */
#define PITCH_MIN     60.0f

static bool stands_before(const Model *model, HostId a, HostId b)
{
    int zones = strcmp(model->state.hosts.items[a].zone, model->state.hosts.items[b].zone);
    uint16_t island_a = model->hosts.items[a].island, island_b = model->hosts.items[b].island;
    if (zones != 0) return zones < 0;
    return island_a != island_b ? island_a < island_b : a < b;
}

static void add(Lineup *lineup, const Model *model, HostId host)
{
    float length = lineup->is_column ? lineup->row.h : lineup->row.w;
    if (lineup->count == LINEUP_MAX || (float)(lineup->count + 1) * PITCH_MIN > length) {
        lineup->omitted++;
        return;
    }
    uint32_t at = lineup->count++;
    for (; at > 0 && stands_before(model, host, lineup->hosts[at - 1]); at--)
        lineup->hosts[at] = lineup->hosts[at - 1];
    lineup->hosts[at] = host;
}

Lineup lineup_of(const FigureInput *input, Rect row)
{
    Lineup lineup = {.row = row, .is_column = figure_is_portrait(input)};
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < input->model->hosts.count; i++) {
            HostId host = (HostId)i;
            if (figure_has_actor(input, host) && !figure_is_client(input, host) &&
                bitset_has(input->named, host) == (turn == 0))
                add(&lineup, input->model, host);
        }
    }
    float pitch = (lineup.is_column ? row.h : row.w) / fmaxf((float)lineup.count, 1);
    float gap = lineup.is_column ? BRICKS_HEIGHT + 10 : BRICKS_WIDTH + 12;
    lineup.node_size = fminf(NODE_SIZE, fmaxf(floorf(pitch - gap), 44));
    return lineup;
}

Rect lineup_cell(const Lineup *lineup, uint32_t index)
{
    Rect row = lineup->row;
    if (!lineup->is_column) return rect_column(row, index, lineup->count, 0);
    row.h /= (float)lineup->count;
    row.y += row.h * (float)index;
    return row;
}

void lineup_draw(Diagram *diagram, const FigureInput *input, const Lineup *lineup)
{
    const Model *model = input->model;
    for (uint32_t i = 0; i < lineup->count; i++) {
        HostId host = lineup->hosts[i];
        Rect cell = lineup_cell(lineup, i);
        diagram_focus(diagram, true);
        diagram_node(diagram, figure_node_look(model, host), rect_center(cell), lineup->node_size);
        for (uint32_t k = i + 1; k < lineup->count; k++) {
            if (model->hosts.items[host].island != model->hosts.items[lineup->hosts[k]].island &&
                !model_reachable(model, host, lineup->hosts[k]))
                relation_state_cut(diagram, input, host, lineup->hosts[k], 0);
        }
        if (i > 0 &&
            model->hosts.items[host].island != model->hosts.items[lineup->hosts[i - 1]].island)
            diagram_partition(
                diagram, lineup->is_column
                             ? (Rect){cell.x, cell.y - BRICKS_HEIGHT / 2, cell.w, BRICKS_HEIGHT}
                             : (Rect){cell.x - BRICKS_WIDTH / 2, cell.y, BRICKS_WIDTH, cell.h});
    }
}

void lineup_draw_omitted(Diagram *diagram, const FigureInput *input, const Lineup *lineup)
{
    TextStyle style = {
        .size = TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = diagram->colors.text2};
    if (lineup->omitted == 0) return;
    diagram_label(diagram, (Point){rect_right(input->area), rect_bottom(input->area) - 10}, style,
                  "Not shown: %s node%s", count_text(lineup->omitted).chars,
                  lineup->omitted == 1 ? "" : "s");
}
