/* inspector.c -- the selected node's CLUSTER NODES text (protocol.md §11.4) as a table, with names for IDs. */
#include "viz/panels/dock/dock.h"

#include "sim/base/bitset.h"
#include "sim/cluster/admin/nodestext.h"
#include "viz/scene/real.h"

/* A node's clock shows NODE_CLOCK_BASE_MS at the start of the run, if it is right. */
double dock_clock_seconds(const HostState *host, uint64_t node_ms)
{
    uint64_t start_ms = NODE_CLOCK_BASE_MS + (uint64_t)(int64_t)host->clock_ms;
    if (node_ms <= start_ms) return 0;
    return (double)(node_ms - start_ms) / 1000.0;
}

static void draw_clock(DockRow *row, const HostState *host, uint64_t node_ms)
{
    if (trace_header(row->scene->model->trace)->level < 2)
        dock_cell(row, dock_colors(row->scene)->text3, "no data");
    else if (node_ms == 0) dock_cell(row, COLOR_NONE, "0");
    else dock_cell(row, COLOR_NONE, "%.3f", dock_clock_seconds(host, node_ms));
}

/* Draws a text as the next cell, and empties it. */
static void give_cell(DockRow *row, Color color, Text *text)
{
    dock_cell(row, color, "%s", text_chars(text));
    text_clear(text);
}

/* A replica's line shows its primary's epoch, as CLUSTER NODES does (protocol.md §11.4). */
static uint64_t shown_epoch(const TraceState *state, HostId host, const Belief *belief)
{
    bool has_primary = belief->flags & FLAG_REPLICA && belief->primary < state->nodes.count;
    if (!has_primary) return belief->epoch;
    const Belief *primary = state_belief(state, host, belief->primary);
    return primary->known ? primary->epoch : belief->epoch;
}

static void draw_belief(DockRow row, HostId host, NodeId node, const Belief *belief)
{
    const Model *model = row.scene->model;
    const TraceState *state = &model->state;
    Color danger = dock_colors(row.scene)->danger_text;
    bool is_myself = (belief->flags & FLAG_MYSELF) != 0, is_up = belief->up || is_myself;
    Text text = {0};
    if (is_myself) dock_highlight(row.scene, row.rest);
    panel_node_name(model, node, &text);
    give_cell(&row, COLOR_NONE, &text);
    if (belief->addr < state->addrs.count && belief->addr != ADDR_NONE) {
        const AddrState *addr = &state->addrs.items[belief->addr];
        text_append(&text, "%s:%u", nodestext_ip(addr).chars, addr->port);
    }
    give_cell(&row, COLOR_NONE, &text);
    nodestext_flags(belief->flags, &text);
    give_cell(&row, belief->flags & (FLAG_PFAIL | FLAG_FAIL) ? danger : COLOR_NONE, &text);
    if (belief->primary < state->nodes.count) panel_node_name(model, belief->primary, &text);
    else text_append(&text, "-");
    give_cell(&row, COLOR_NONE, &text);
    draw_clock(&row, &state->hosts.items[host], belief->ping_ms);
    draw_clock(&row, &state->hosts.items[host], belief->pong_ms);
    dock_cell(&row, COLOR_NONE, "%llu", (unsigned long long)shown_epoch(state, host, belief));
    dock_cell(&row, is_up ? COLOR_NONE : danger, "%s", is_up ? "connected" : "disconnected");
    text_append_ranges(&text, bitpool_words(state->slots, belief->slots), SLOT_COUNT, ' ');
    give_cell(&row, COLOR_NONE, &text);
    text_deinit(&text);
}

static void draw_nodes(const Scene *scene, Rect room, HostId host)
{
    bool is_wide = room.w >= 900;
    const DockColumn columns[] = {{"node", 60, false},
                                  {"address", 151, false},
                                  {"flags", 143, true},
                                  {"primary", 77, false},
                                  {"ping-sent", is_wide ? 98 : 0, false},
                                  {"pong-recv", is_wide ? 98 : 0, false},
                                  {"epoch", 61, false},
                                  {"link", 133, false},
                                  {"slots", DOCK_REST, true}};
    uint32_t skip = scene->ui->dock_first;
    dock_titles(scene, &room, columns);
    for (uint32_t i = 0; i < scene->model->state.nodes.count && room.h >= DOCK_LINE; i++) {
        const Belief *belief = panel_belief(scene->model, host, (NodeId)i);
        if (!belief->known || (skip > 0 && skip--)) continue;
        draw_belief(dock_row(scene, &room, columns), host, (NodeId)i, belief);
    }
}

void dock_inspector(const Scene *scene, Rect rect)
{
    HostId host = scene->ui->selected;
    if (real_is_program(host)) {
        dock_program(scene, rect, host);
        return;
    }
    bool is_host = host < scene->model->state.hosts.count;
    if (is_host && scene->model->state.hosts.items[host].status == PROCESS_NEVER)
        dock_client(scene, rect, host);
    else if (is_host && panel_is_running(scene->model, host))
        draw_nodes(scene, rect_inset(rect, 5, 8), host);
    else dock_sentence(scene, rect, "Select a running node to see its `CLUSTER NODES`.");
}
