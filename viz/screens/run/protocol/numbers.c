/* numbers.c -- writes the epoch and the replication offset of each node beside it; see protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define LINE  18.0F
#define BADGE 16.0F /* how far a badge or a ring reaches above its node */
#define GAP   9.0F
/* Among more hosts, and on a slide, only the selected node and the candidates have their numbers. */
#define HOSTS_MOST 14U
/* The objects of the figure, besides its texts and hosts, that the numbers must not cover. */
#define AVOIDED                                                                                    \
    (1U << OBJECT_RANGE | 1U << OBJECT_LINK | 1U << OBJECT_ARROW | 1U << OBJECT_PILL |             \
     1U << OBJECT_KEY | 1U << OBJECT_PARTITION | 1U << OBJECT_SHAPE | 1U << OBJECT_NODE)

typedef struct NumberTexts {
    FigureText epoch, offset;
} NumberTexts;

static NumberTexts texts_of(const DrawnNumbers *numbers)
{
    NumberTexts texts;
    snprintf(texts.epoch.chars, sizeof(texts.epoch.chars), "epoch %s",
             count_text(numbers->epoch).chars);
    snprintf(texts.offset.chars, sizeof(texts.offset.chars), "offset %s",
             count_text(numbers->offset).chars);
    return texts;
}

/* Finds free room: one line above or below the node, where few messages fly, or else two lines beside or below it. */
static bool find_room(const ProtocolLayer *layer, const Diagram *still, DrawnNumbers *numbers)
{
    NumberTexts texts = texts_of(numbers);
    Rect node = layer->places.items[numbers->host];
    Point center = rect_center(node);
    TextStyle style = {.size = TEXT_SIZE_DENSE};
    /* Each digit counts as a 0, which is wide, so that a growing offset does not move the text back and forth. */
    for (char *at = texts.offset.chars; *at; at++) {
        if (*at >= '1' && *at <= '9') *at = '0';
    }
    float epoch = ceilf(diagram_text_width(&layer->diagram, style, texts.epoch.chars));
    float offset = numbers->has_offset
                       ? ceilf(diagram_text_width(&layer->diagram, style, texts.offset.chars)) + 2
                       : 0;
    float line = epoch + (numbers->has_offset ? GAP + offset : 0), width = fmaxf(epoch, offset);
    float height = numbers->has_offset ? 2 * LINE : LINE,
          left = fminf(fmaxf(center.x - line / 2, layer->frame.x + GAP),
                       rect_right(layer->frame) - GAP - line);
    const Rect rooms[] = {{left, node.y - LINE - BADGE, line, LINE},
                          {left, rect_bottom(node) + GAP, line, LINE},
                          {node.x - GAP - width, center.y - height / 2, width, height},
                          {rect_right(node) + GAP, center.y - height / 2, width, height},
                          {center.x - width / 2, rect_bottom(node) + 4, width, height}};
    bool is_too_long = numbers->has_offset && line > layer->frame.w / 4;
    for (size_t i = is_too_long ? 2 : 0; i < ARRAY_LENGTH(rooms); i++) {
        /* A text beside a node keeps its distance from the next node, to which it would seem to belong. */
        Rect clear = rect_inset(rooms[i], -4, 1);
        if (i == 2) clear.x -= 2 * GAP;
        if (i == 2 || i == 3) clear.w += 2 * GAP;
        numbers->bounds = rooms[i];
        if (protocol_is_free(layer, clear) && !diagram_covers(still, AVOIDED, rooms[i]))
            return true;
    }
    return false;
}

static void place_numbers(ProtocolLayer *layer, const Diagram *still, HostId host)
{
    const HostState *process = &layer->model->state.hosts.items[host];
    DrawnNumbers numbers = {host, process->current_epoch, process->repl_offset, .has_offset = true};
    bool has_room =
        trace_header(layer->model->trace)->level == 2 && find_room(layer, still, &numbers);
    numbers.has_offset = has_room;
    if (has_room || find_room(layer, still, &numbers)) array_push(NULL, &layer->numbers, numbers);
}

void protocol_place_numbers(ProtocolLayer *layer, const Diagram *still)
{
    const TraceState *state = &layer->model->state;
    uint32_t drawn = 0;
    if (trace_header(layer->model->trace)->level == 0) return;
    for (uint32_t host = 0; host < layer->places.count; host++)
        drawn += protocol_has_host(layer, (HostId)host);
    for (uint32_t host = 0; host < layer->places.count; host++) {
        bool is_wanted =
            host == layer->ui->selected ||
            (!layer->ui->is_simplified && ((drawn <= HOSTS_MOST && !layer->is_slide) ||
                                           hosts_has(&layer->progress.candidates, host)));
        if (is_wanted && layer->places.items[host].h >= NAMED_SIZE &&
            state_runs_node(&state->hosts.items[host]) &&
            (layer->observer == HOST_NONE || layer->observer == host))
            place_numbers(layer, still, (HostId)host);
    }
}

void protocol_draw_numbers(ProtocolLayer *layer)
{
    Diagram *diagram = &layer->diagram;
    TextStyle style = {TEXT_SIZE_DENSE, .color = diagram->colors.text3,
                       .on = color_mix(diagram_tinted(diagram), diagram->colors.text, 0.08F)};
    for (uint32_t i = 0; i < layer->numbers.count; i++) {
        const DrawnNumbers *numbers = &layer->numbers.items[i];
        NumberTexts texts = texts_of(numbers);
        Point at = {numbers->bounds.x, numbers->bounds.y + LINE / 2};
        if (!protocol_has_room(layer, rect_inset(numbers->bounds, 0, 2))) continue;
        /* Numbers at the left of their node end at it, so that they clearly belong to it. */
        bool is_left = rect_right(numbers->bounds) <= layer->places.items[numbers->host].x;
        style.align = is_left ? ALIGN_RIGHT : ALIGN_LEFT;
        if (is_left) at.x = rect_right(numbers->bounds);
        diagram_object(diagram, OBJECT_LABEL, numbers->host, "numbers");
        diagram_text(diagram, at, style, texts.epoch.chars);
        if (numbers->bounds.h > LINE) at.y += LINE;
        else at.x += diagram_text_width(diagram, style, texts.epoch.chars) + GAP;
        if (numbers->has_offset) diagram_text(diagram, at, style, texts.offset.chars);
    }
}
