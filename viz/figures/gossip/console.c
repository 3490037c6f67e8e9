/* console.c -- see console.h.
 *
 * The same command to several nodes shares a line. An operation of redis-cli --cluster is one line,
 * without the commands that it sends. */
#include "viz/figures/gossip/console.h"

#include "sim/trace/record.h"
#include "viz/scene/exchanges.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define LINES_MAX     3u
#define EXCHANGES_MAX 24u
#define NAMES_MAX     6u /* in one prompt; more nodes are counted */
#define LINE_HEIGHT   28.0f
#define WIDTH_LAPTOP  900.0f /* a narrower figure has only the lines */
#define PADDING       16.0f

typedef struct Line {
    uint64_t seq; /* of its first command */
    uint64_t hosts[BITSET_WORDS_HOSTS];
    uint32_t nodes;
    char names[NAMES_MAX * sizeof(((HostState *)0)->name)];
    char command[EXCHANGE_LABEL_SIZE], reply[EXCHANGE_LABEL_SIZE + 4];
    bool is_error;
} Line;

typedef struct Console {
    const FigureInput *input;
    Line lines[LINES_MAX];
    uint32_t count;
} Console;

static Line *add_line(Console *self, uint64_t seq)
{
    if (self->count == LINES_MAX)
        memmove(self->lines, self->lines + 1, --self->count * sizeof(Line));
    self->lines[self->count] = (Line){.seq = seq};
    return &self->lines[self->count++];
}

/* Adds the last operation of the figure. Returns the record after which commands are the script's. */
static uint64_t add_operation(Console *self)
{
    const FigureInput *input = self->input;
    TraceRecord begun, ended;
    Records records = figure_records(input, TRACE_OPERATION_BEGUN, input->scene.seq);
    if (!records_take_last(&records, &begun)) return input->scene.seq;
    records = figure_records(input, TRACE_OPERATION_ENDED, begun.seq);
    bool has_ended = records_take_last(&records, &ended);
    if (figure_shows_record(input, begun.seq)) {
        Line *line = add_line(self, begun.seq);
        snprintf(line->command, sizeof(line->command), "redis-cli --cluster %.24s",
                 figure_text(begun.u.OPERATION_BEGUN.name).chars);
        for (char *sign = strchr(line->command, '_'); sign; sign = strchr(sign, '_')) *sign = '-';
        line->is_error = has_ended && !ended.u.OPERATION_ENDED.done;
        if (has_ended)
            snprintf(line->reply, sizeof(line->reply), "%s", line->is_error ? "failed" : "done");
    }
    return has_ended ? ended.seq : input->model->state.seq;
}

/* The label of a reply has spaces for its line breaks. Only the first line is kept. */
static void set_reply(Line *line, const Exchange *exchange)
{
    const char *reply = exchange->has_reply ? exchange->reply : exchange->ended ? "no reply" : "";
    const char *end = strstr(reply, "  ");
    snprintf(line->reply, sizeof(line->reply), "%.*s%s",
             (int)(end ? (size_t)(end - reply) : strlen(reply)), reply, end ? " ..." : "");
    line->is_error = exchange->reply_type == '-' || (exchange->ended && !exchange->has_reply);
}

static void add_exchange(Console *self, const Exchange *exchange)
{
    const FigureInput *input = self->input;
    Line own = {0}, *line = self->count > 0 ? &self->lines[self->count - 1] : NULL;
    set_reply(&own, exchange);
    bool joins = line && !bitset_has(line->hosts, exchange->node) &&
                 strcmp(line->command, exchange->request) == 0 &&
                 (line->seq > input->messages) == (exchange->sent > input->messages) &&
                 (!exchange->ended || strcmp(line->reply, own.reply) == 0);
    if (!joins) {
        line = add_line(self, exchange->sent);
        snprintf(line->command, sizeof(line->command), "%s", exchange->request);
        set_reply(line, exchange);
    }
    bitset_add(line->hosts, exchange->node);
    size_t used = strlen(line->names);
    if (++line->nodes > NAMES_MAX)
        snprintf(line->names, sizeof(line->names), "%u nodes", line->nodes);
    else
        snprintf(line->names + used, sizeof(line->names) - used, "%s%s", used > 0 ? " " : "",
                 input->model->state.hosts.items[exchange->node].name);
}

static bool is_shown(const Exchange *exchange, const void *context)
{
    const FigureInput *input = context;
    return exchange->client == HOST_NONE && figure_has_actor(input, exchange->node) &&
           figure_shows_record(input, exchange->sent);
}

/* Lines of earlier beats are dimmed. */
static void draw_line_of(Diagram *diagram, const FigureInput *input, const Line *line, Rect row)
{
    const Theme *colors = &diagram->colors;
    bool is_new = line->seq > input->messages;
    char text[sizeof(line->names) + sizeof(line->command) + 2];
    snprintf(text, sizeof(text), "%s%s %s", line->names, line->nodes > 0 ? ">" : "$",
             line->command);
    TextStyle style = {.size = TEXT_SIZE_SMALL,
                       .is_mono = true,
                       .color = is_new ? colors->text : colors->text3,
                       .width = row.w};
    Point at = {row.x, rect_center(row).y};
    diagram_label(diagram, at, style, "%s", text);
    at.x += diagram_text_width(diagram, style, text) + 18;
    style.width = rect_right(row) - at.x;
    style.weight = WEIGHT_BOLD;
    if (is_new && line->is_error) style.color = colors->danger_text;
    if (line->reply[0] && style.width > 48)
        diagram_label(diagram, at, style, "\xE2\x86\x92 %s", line->reply);
}

void console_draw(Diagram *diagram, const FigureInput *input, Rect rect)
{
    Console self = {.input = input};
    Exchange exchanges[EXCHANGES_MAX];
    ExchangeQuery query = {add_operation(&self), input->model->state.seq, .filter = is_shown,
                           .context = input};
    uint32_t count =
        exchanges_last(input->index, &input->model->state, &query, exchanges, EXCHANGES_MAX);
    for (uint32_t i = 0; i < count; i++) add_exchange(&self, &exchanges[i]);
    if (self.count == 0) return;

    if (rect.w >= WIDTH_LAPTOP) {
        ClientLook look = figure_client_look(input->model, HOST_NONE);
        float width = diagram_client_width(diagram, look);
        Rect room = rect_take_left(&rect, width + 44);
        diagram_client(diagram, look, (Rect){room.x + 12, room.y + 14, width, CLIENT_HEIGHT});
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "console");
    draw_rect(&diagram->list, rect, 10, diagram->colors.well,
              stroke_solid(diagram->colors.line2, 1.5f));
    diagram->background = diagram->colors.well;
    Rect rest = rect_inset(rect, PADDING, (rect.h - LINE_HEIGHT * (float)self.count) / 2);
    for (uint32_t i = 0; i < self.count; i++)
        draw_line_of(diagram, input, &self.lines[i], rect_take_top(&rest, LINE_HEIGHT));
    diagram->background = diagram->colors.stage;
}
