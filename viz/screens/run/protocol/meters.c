/* meters.c -- draws the quorum meters and the key of the layer's symbols, as a column or as one line; see
 * protocol.h. */
#include "viz/screens/run/protocol/protocol.h"

#include "sim/base/text/duration.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/election/meters.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define PADDING     14.0F
#define SYMBOL_ROOM 32.0F
#define BAR_WIDTH   70.0F

static TextStyle answer_style(const Diagram *diagram, const Voters *meter)
{
    return (TextStyle){TEXT_SIZE_DENSE, .color = meter->is_harm ? diagram->colors.danger_text
                                                                : diagram->colors.text};
}

/* --- the column --- */

/* Draws a text in as many lines as it needs, at the top of *room. Returns false and draws nothing if it does not
 * fit. */
static bool take_lines(Diagram *diagram, Rect *room, float indent, TextStyle style,
                       const char *text)
{
    style.width = room->w - indent;
    Paragraph paragraph = paragraph_wrap(diagram, style, text);
    if (paragraph.is_clipped || paragraph.height > room->h) return false;
    Rect place = rect_take_top(room, paragraph.height + 2);
    paragraph_label(diagram, (Point){place.x + indent, rect_center(place).y}, style, text);
    return true;
}

static void take_meter(ProtocolLayer *layer, const Voters *meter, Rect *room)
{
    Diagram *diagram = &layer->diagram;
    take_lines(diagram, room, 0, (TextStyle){17, .weight = WEIGHT_BOLD}, meter->question);
    if (meter->placeholder)
        take_lines(diagram, room, 0, answer_style(diagram, meter), meter->placeholder);
    else
        meters_draw_boxes(diagram, layer->model, meter, rect_inset(rect_take_top(room, 54), 0, 10));
    take_lines(diagram, room, 0, answer_style(diagram, meter), meter->answer);
    rect_take_top(room, PADDING);
}

static void describe_timer(const Model *model, const DrawnTimer *timer, Text *out)
{
    DurationText span = duration_text((timer->to - timer->from) / SIM_MS * SIM_MS, DURATION_EXACT);
    const char *name = panel_host(model, timer->host);
    if (timer->kind == DEADLINE_PONG)
        text_append(out, "How long a ping has had no reply, out of the node timeout of %s",
                    span.chars);
    else if (timer->kind == DEADLINE_VOTES)
        text_append(out, "The election of %s expires after %s", name, span.chars);
    else text_append(out, "The delay of %s: %s", name, span.chars);
}

/* Explains one ring: that of an election if there is one. */
static void take_timer(ProtocolLayer *layer, Rect *room)
{
    Diagram *diagram = &layer->diagram;
    const DrawnTimer *timer = layer->timers.items;
    Point center = {room->x + 11, room->y + 12};
    Text text = {0};
    if (layer->timers.count == 0) return;
    for (uint32_t i = 0; i < layer->timers.count; i++) {
        if (layer->timers.items[i].host == layer->progress.failover.candidate &&
            layer->timers.items[i].kind != DEADLINE_PONG)
            timer = &layer->timers.items[i];
    }
    describe_timer(layer->model, timer, &text);
    if (take_lines(diagram, room, SYMBOL_ROOM,
                   (TextStyle){TEXT_SIZE_DENSE, .color = diagram->colors.text2},
                   text_chars(&text))) {
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "legend");
        protocol_draw_ring(diagram, center, 0.7F, timer->kind);
    }
    text_deinit(&text);
}

/* Explains the picture, while no failover needs the column. */
static void take_introduction(ProtocolLayer *layer, Rect *room)
{
    /* Each row has a text for the simplified screen, and one for the complete one. The last two need motion. */
    static const char *const lines[][2] = {
        {"Every key belongs to one of the 16,384 slots in the bar.",
         "The epoch orders elections and claims of slots. Each node shows the highest that it "
         "knows."},
        {"A square is a primary, which owns slots. The circle below it is its replica, which "
         "copies its data.",
         "The offset counts the bytes of writes. A replica with a lower one than its primary lacks "
         "some."},
        {"Check marks are served requests of a client, the shop.",
         "Check marks and crosses are the results of requests."},
        {"The dots between the nodes are their heartbeats.",
         "The dots are heartbeats: a PING, and the PONG that answers it. Both carry gossip about "
         "other nodes."}};
    Diagram *diagram = &layer->diagram;
    take_lines(diagram, room, 0, (TextStyle){17, .weight = WEIGHT_BOLD}, "What you see");
    for (size_t i = 0; i < (layer->mode == PROTOCOL_STILL ? 2 : ARRAY_LENGTH(lines)); i++) {
        rect_take_top(room, PADDING);
        take_lines(diagram, room, 0, (TextStyle){TEXT_SIZE_DENSE, .color = diagram->colors.text2},
                   lines[i][!layer->ui->is_simplified]);
    }
}

void protocol_draw_column(ProtocolLayer *layer, Rect column)
{
    Diagram *diagram = &layer->diagram;
    const ProtocolProgress *progress = &layer->progress;
    Rect room = rect_inset(column, PADDING, PADDING);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "meters");
    draw_rect(&diagram->list, column, 12, diagram->background,
              stroke_solid(diagram->colors.line, 1));
    for (uint32_t i = 0; i < progress->meter_count; i++)
        take_meter(layer, &progress->meters[i], &room);
    Point center = {room.x + 11, room.y + 11};
    if (progress->informed > 0 && !progress->is_settled && !layer->ui->is_simplified &&
        take_lines(diagram, &room, SYMBOL_ROOM,
                   (TextStyle){TEXT_SIZE_DENSE, .color = diagram->colors.text2},
                   progress->counter.chars)) {
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "legend");
        protocol_draw_light(diagram, progress->spread, center, 11);
        rect_take_top(&room, PADDING / 2);
    }
    take_timer(layer, &room);
    if (progress->meter_count == 0) take_introduction(layer, &room);
}

/* --- the line --- */

bool protocol_has_line(const ProtocolLayer *layer)
{
    return layer->progress.spread != SPREAD_NONE && !layer->has_column;
}

/* Draws a text after `indent` at the left of *row, and removes both from it. False if they do not fit. */
static bool take_text(Diagram *page, Rect *row, float indent, TextStyle style, const char *text)
{
    float width = indent + diagram_text_width(page, style, text);
    if (width > row->w) return false;
    diagram_label(page, (Point){row->x + indent, rect_center(*row).y}, style, "%s", text);
    rect_take_left(row, width + 14);
    return true;
}

/* Draws a meter as a bar, with its question and the sentences of its answer as far as there is room. */
static void take_bar(Diagram *page, const Voters *meter, Rect *row)
{
    TextStyle style = answer_style(page, meter), bold = {TEXT_SIZE_DENSE, .weight = WEIGHT_BOLD};
    char answer[VOTERS_TEXT_SIZE];
    memcpy(answer, meter->answer, sizeof(answer));
    for (char *space;
         diagram_text_width(page, style, answer) > row->w && (space = strrchr(answer, ' '));) {
        while (space > answer && !(space[0] == ' ' && space[-1] == '.')) space--;
        *space = '\0';
    }
    float spare = row->w - diagram_text_width(page, style, answer) - BAR_WIDTH - 8;
    if (answer[0] && diagram_text_width(page, bold, meter->question) + 14 <= spare)
        take_text(page, row, 0, bold, meter->question);
    Rect bar = {row->x, rect_center(*row).y - 5, BAR_WIDTH, 10};
    bool has_bar = !meter->placeholder && spare >= 0;
    if (!answer[0] || !take_text(page, row, has_bar ? BAR_WIDTH + 8 : 0, style, answer) || !has_bar)
        return;
    float size = fmaxf((float)meter->size, 1),
          x = bar.x + bar.w * fminf((float)voters_quorum(meter) / size, 1);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, meter->name);
    draw_rect(&page->list, bar, 3, page->colors.line2, STROKE_NONE);
    bar.w *= fminf((float)meter->counted / size, 1);
    draw_rect(&page->list, bar, 3,
              meter->counts_votes ? page->colors.text : page->colors.danger_text, STROKE_NONE);
    draw_line(&page->list, (Point){x, bar.y - 4}, (Point){x, rect_bottom(bar) + 4},
              stroke_solid(page->colors.text, 2));
}

void protocol_draw_key(const ProtocolLayer *layer, Diagram *page, Rect row)
{
    TextStyle style = {TEXT_SIZE_DENSE, .color = page->colors.text2};
    if (trace_header(layer->model->trace)->level < 2 && !layer->ui->bus) {
        take_text(page, &row, 0, style, "This trace has no heartbeats.");
        return;
    }
    for (MsgKind kind = MSG_PING; kind <= MSG_PONG && row.w >= (kind == MSG_PING ? 190.0F : 0.0F);
         kind++) {
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, "legend");
        protocol_draw_disc(page, (Point){row.x + 7, rect_center(row).y}, rect_center(row), kind,
                           page->colors.text);
        take_text(page, &row, 28, style, msg_word(kind));
    }
    style.color = page->colors.text3;
    take_text(page, &row, 0, style,
              layer->ui->paused  ? "click one to read it"
              : layer->is_sample ? "a sample, drawn slower"
                                 : "drawn slower than they are");
}

void protocol_draw_line(const ProtocolLayer *layer, Diagram *page, Rect row)
{
    const ProtocolProgress *progress = &layer->progress;
    if (!protocol_has_line(layer)) {
        if (layer->mode == PROTOCOL_EXACT || layer->mode == PROTOCOL_TRAILING)
            protocol_draw_key(layer, page, row);
        return;
    }
    /* The counter comes first, because it is also the key to the lights on the nodes. */
    Point center = {row.x + 5, rect_center(row).y};
    if (progress->informed > 0 && !progress->is_settled &&
        take_text(page, &row, 16, (TextStyle){TEXT_SIZE_DENSE, .color = page->colors.text2},
                  progress->counter.chars)) {
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, "legend");
        protocol_draw_light(page, progress->spread, center, 5);
    }
    if (progress->meter_count > 0)
        take_bar(page, &progress->meters[progress->meter_count - 1], &row);
}

/* --- as text --- */

void protocol_content(const ProtocolLayer *layer, Content *content)
{
    const ProtocolProgress *progress = &layer->progress;
    Text text = {0};
    if (layer->mode == PROTOCOL_OFF) return;
    bool is_short = layer->ui->is_simplified && progress->meter_count > 0;
    for (uint32_t i = is_short ? progress->meter_count - 1 : 0; i < progress->meter_count; i++)
        text_append(&text, "%s %s ", progress->meters[i].question, progress->meters[i].answer);
    if (progress->spread != SPREAD_NONE) {
        if (!is_short) text_append(&text, "%s.", progress->counter.chars);
        markup_escape(text_chars(&text),
                      &content_add(content, layer->has_column ? CONTENT_ALTERNATIVE : CONTENT_NOTE,
                                   trace_text(""))
                           ->text);
    }
    text_clear(&text);
    protocol_describe_decisive(layer, &text);
    if (text.size > 0)
        markup_escape(text_chars(&text),
                      &content_add(content, CONTENT_ALTERNATIVE, trace_text(""))->text);
    text_deinit(&text);
}
