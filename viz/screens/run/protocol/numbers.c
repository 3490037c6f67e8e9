/* numbers.c -- writes the epoch and the replication offset beside the nodes for which they matter; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define LINE 21.0F
#define GAP  14.0F

/* Returns free room beside or below a node, or an empty rectangle. */
static Rect find_room(const ProtocolLayer *layer, const Diagram *still, Rect node, float width,
                      float height)
{
    Point center = rect_center(node);
    const Rect rooms[] = {{center.x - width / 2, rect_bottom(node) + GAP / 2, width, height},
                          {node.x - GAP - width, center.y - height / 2, width, height},
                          {rect_right(node) + GAP, center.y - height / 2, width, height}};
    for (size_t i = 0; i < ARRAY_LENGTH(rooms); i++) {
        if (protocol_is_free(layer, rect_inset(rooms[i], 1 - GAP, 0)) &&
            !diagram_covers(still, PROTOCOL_AVOIDED, rooms[i]))
            return rooms[i];
    }
    return (Rect){0};
}

static void draw_numbers(ProtocolLayer *layer, const Diagram *still, HostId host)
{
    if (host >= layer->places.count || layer->places.items[host].h < NAMED_SIZE) return;
    Diagram *diagram = &layer->diagram;
    const HostState *process = &layer->model->state.hosts.items[host];
    TextStyle style = {PROTOCOL_TEXT_SIZE, .align = ALIGN_CENTER, .color = diagram->colors.text2,
                       .on = diagram_tinted(diagram)};
    FigureText lines[2] = {0};
    uint32_t count = 0;
    if (host == layer->ui->selected)
        snprintf(lines[count++].chars, sizeof(lines->chars), "epoch %s",
                 count_text(process->current_epoch).chars);
    if (trace_header(layer->model->trace)->level == 2)
        snprintf(lines[count++].chars, sizeof(lines->chars), "offset %s",
                 count_text(process->repl_offset).chars);
    if (count == 0 || !state_runs_node(process)) return;
    /* The width depends only on the number of characters, so that a growing offset stays in its place. */
    float width = 10 * (float)strlen(lines[count - 1].chars);
    Rect room = find_room(layer, still, layer->places.items[host], width, LINE * (float)count);
    if (room.w <= 0) return;
    array_push(NULL, &layer->obstacles, room);
    for (uint32_t i = 0; i < count; i++)
        diagram_label(diagram, rect_center(rect_take_top(&room, LINE)), style, "%s", lines[i].chars)
            ->host = host;
}

/* Of two replicas that wait for their elections, the one with the higher offset asks first. */
void protocol_draw_numbers(ProtocolLayer *layer, const Diagram *still)
{
    const Model *model = layer->model;
    const HostState *hosts = model->state.hosts.items;
    HostId selected = layer->ui->selected, first = layer->meter.failover.candidate;
    if (trace_header(model->trace)->level > 0) draw_numbers(layer, still, selected);
    for (uint32_t host = 0; host < model->hosts.count && layer->meter.kind == METER_DELAY; host++) {
        if (model->hosts.items[host].deadline != DEADLINE_ELECTION ||
            model_shard_of(model, host) != model_shard_of(model, first) ||
            hosts[host].repl_offset == hosts[first].repl_offset)
            continue;
        if (first != selected) draw_numbers(layer, still, first);
        if (host != selected) draw_numbers(layer, still, (HostId)host);
        return;
    }
}
