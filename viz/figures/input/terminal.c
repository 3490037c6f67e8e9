/* terminal.c -- see terminal.h. */
#include "viz/figures/input/terminal.h"

#include "viz/ui/rect.h"

#include <stdio.h>

#define RING_GAP 4.0F

uint32_t figure_message_count(const TerminalHops *command)
{
    if (command->count == 0) return command->tool[0] && command->tool_host != HOST_NONE;
    return 2 * command->count - (command->hops[command->count - 1].reply_seq == 0);
}

FigureText figure_address(const Diagram *diagram, const Model *model, HostId host, TextStyle style)
{
    const TraceState *state = &model->state;
    const AddrState *own = &state->addrs.items[state->hosts.items[host].addr];
    bool has_other_ip = false, has_other_port = false;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const AddrState *other = &state->addrs.items[state->hosts.items[i].addr];
        if (state->hosts.items[i].status == PROCESS_NEVER) continue;
        has_other_ip = has_other_ip || !addr_same_ip(other, own);
        has_other_port = has_other_port || other->port != own->port;
    }
    FigureText text = {""};
    AddrText full = addr_text(own);
    float room = style.width;
    style.width = 0;
    snprintf(text.chars, sizeof(text.chars), "%u", own->port);
    if (!has_other_ip) return text;
    if (!has_other_port && diagram_text_width(diagram, style, full.chars) > room)
        snprintf(full.chars, sizeof(full.chars), "%s", addr_ip(own).chars);
    text = figure_text(trace_text(full.chars));
    if (addr_is_name(own)) return text; /* host names differ at the start, so keep the start */
    for (const char *rest = strpbrk(full.chars, ".:");
         rest && diagram_text_width(diagram, style, text.chars) > room;
         rest = strpbrk(rest + 1, ".:"))
        text = figure_text(trace_text(rest));
    return text;
}

void figure_draw_plate(Diagram *diagram, HostId host, Point at, TextStyle style, const char *text)
{
    float width = diagram_text_width(diagram, style, text), height = style.size + 2;
    float left = at.x - (style.align == ALIGN_CENTER  ? width / 2
                         : style.align == ALIGN_RIGHT ? width
                                                      : 0);
    diagram_object(diagram, OBJECT_LABEL, host, text);
    draw_rect(&diagram->list, (Rect){left - 3, at.y - height / 2, width + 6, height}, 4,
              style.on ? style.on : diagram->background, STROKE_NONE);
    diagram_text(diagram, at, style, text);
}

void figure_draw_address(Diagram *diagram, const FigureInput *input, HostId host, Point at,
                         TextStyle style)
{
    bool is_pointed = host == input->terminal->pointed;
    style.color = is_pointed ? diagram->colors.ink : diagram->colors.text2;
    if (is_pointed) style.on = diagram->colors.text;
    figure_draw_plate(diagram, host, at, style,
                      figure_address(diagram, input->model, host, style).chars);
}

void figure_draw_pointed(Diagram *diagram, const FigureInput *input)
{
    HostId host = input->terminal->pointed;
    diagram_focus(diagram, true);
    for (uint32_t i = 0; host != HOST_NONE && i < diagram->objects.count; i++) {
        const DiagramObject *node = &diagram->objects.items[i];
        if (node->kind != OBJECT_NODE || node->host != host) continue;
        Rect ring = rect_inset(node->bounds, -RING_GAP, -RING_GAP);
        bool is_round = (node->state & ~NODE_STATE_DOWN) == NODE_REPLICATES;
        diagram_object(diagram, OBJECT_SHAPE, host, FIGURE_POINTED);
        draw_rect(&diagram->list, ring, ring.h * (is_round ? 0.5F : 0.21F), COLOR_NONE,
                  stroke_solid(diagram->colors.text, 3));
    }
}
