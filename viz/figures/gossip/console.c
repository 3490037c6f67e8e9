/* console.c -- see console.h.
 *
 * The same command to several nodes shares a line. An operation of redis-cli --cluster is one line,
 * without the commands that it sends. */
#include "viz/figures/gossip/console.h"

#include "sim/trace/record.h"
#include "viz/figures/input/describe.h"
#include "viz/scene/exchanges.h"
#include "viz/scene/request.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define LINES_MAX     3u
#define EXCHANGES_MAX 24u
#define NAMES_MAX     6u /* most node names in front of one command; more nodes are only counted */
#define LINE_HEIGHT   28.0f
#define ID_DIGITS     12 /* digits of a node ID that a narrow figure shows */
#define PADDING       16.0f

typedef struct Line {
    uint64_t seq; /* the record at which the command was first sent */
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

/* Adds one line for the last redis-cli --cluster operation, in place of the commands that it sent. Returns the number
 * of the record after which the operator's commands are listed individually again. */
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

/* Sets line->reply to the first line of the server's reply. exchange->reply has two spaces for each line break. */
static void set_reply(const FigureInput *input, Line *line, const Exchange *exchange)
{
    const char *reply = exchange->has_reply ? exchange->reply : exchange->ended ? "no reply" : "";
    const char *end = strstr(reply, "  ");
    bool is_id = strlen(reply) == NODE_ID_SIZE && strspn(reply, "0123456789abcdef") == NODE_ID_SIZE;
    if (is_id && figure_is_narrow(input)) end = reply + ID_DIGITS;
    snprintf(line->reply, sizeof(line->reply), "%.*s%s",
             (int)(end ? (size_t)(end - reply) : strlen(reply)), reply,
             !end    ? ""
             : is_id ? "..."
                     : " ...");
    line->is_error = exchange->reply_type == '-' || (exchange->ended && !exchange->has_reply);
}

/* Sets line->command. A CLUSTER command is shown with real addresses and IDs, not with the simulator's node names. */
static void set_command(const FigureInput *input, Line *line, const Exchange *exchange)
{
    TraceRecord call;
    trace_get(input->model->trace, exchange->sent, &call);
    snprintf(line->command, sizeof(line->command), "%s", exchange->request);
    if (call.type != TRACE_CALL_SENT ||
        !request_is_word(request_word(call.u.CALL_SENT.command, 0), "cluster"))
        return;
    size_t used = 0;
    for (uint32_t i = 0; used < sizeof(line->command); i++) {
        TraceText word = request_word(call.u.CALL_SENT.command, i);
        if (word.size == 0) break;
        bool is_id = word.size == NODE_ID_SIZE;
        used += (size_t)snprintf(line->command + used, sizeof(line->command) - used, "%s%.*s%s",
                                 i > 0 ? " " : "", is_id ? ID_DIGITS / 2 : (int)word.size,
                                 word.chars, is_id ? "..." : "");
    }
}

static void add_exchange(Console *self, const Exchange *exchange)
{
    const FigureInput *input = self->input;
    Line own = {0}, *line = self->count > 0 ? &self->lines[self->count - 1] : NULL;
    set_command(input, &own, exchange);
    set_reply(input, &own, exchange);
    bool joins = line && !bitset_has(line->hosts, exchange->node) &&
                 strcmp(line->command, own.command) == 0 &&
                 (line->seq > input->messages) == (exchange->sent > input->messages) &&
                 (!exchange->ended || strcmp(line->reply, own.reply) == 0);
    if (!joins) {
        line = add_line(self, exchange->sent);
        set_command(input, line, exchange);
        set_reply(input, line, exchange);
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

typedef struct LineLayout {
    Paragraph command;
    float reply_x; /* where the reply begins, measured from the left edge of the console */
    uint32_t rows; /* rows of text for the command and its reply, which is in the last row */
} LineLayout;

/* Wraps a command and places its reply. The commands of earlier beats are dimmed. */
static LineLayout lay_out(const Diagram *diagram, const FigureInput *input, const Line *line,
                          float width)
{
    char text[sizeof(line->names) + sizeof(line->command) + 8];
    snprintf(text, sizeof(text), line->nodes > 0 ? "To %s: %s" : "%s$ %s", line->names,
             line->command);
    TextStyle style = {.size = figure_is_narrow(input) ? TEXT_SIZE_SMALL : TEXT_SIZE_LABEL,
                       .is_mono = true,
                       .color = line->seq > input->messages ? diagram->colors.text
                                                            : diagram->colors.text3,
                       .width = width};
    LineLayout layout = {paragraph_wrap(diagram, style, text), 0, 0};
    layout.rows = layout.command.count;
    layout.reply_x = diagram_text_width(diagram, style, layout.command.lines[layout.rows - 1]) + 18;
    if (figure_is_narrow(input) && line->reply[0] &&
        layout.reply_x + 24 + diagram_text_width(diagram, style, line->reply) > width) {
        layout.rows++;
        layout.reply_x = 0;
    }
    return layout;
}

static void describe_line(Diagram *diagram, const FigureInput *input, const Line *line)
{
    char verb[sizeof(line->command) + 16], tail[sizeof(line->reply) + 24] = "";
    snprintf(verb, sizeof(verb), line->nodes > 0 ? "sends \"%s\" to" : "runs \"%s\"",
             line->command);
    if (line->reply[0]) snprintf(tail, sizeof(tail), ", with the result \"%s\"", line->reply);
    Statement statement = {TOPIC_OVERVIEW, "The operator", verb, NULL, line->names, .tail = tail};
    if (line->nodes == 0 || line->nodes > NAMES_MAX) {
        description_add(&diagram->description, statement);
        return;
    }
    for (uint32_t host = 0; host < input->model->hosts.count; host++) {
        statement.object = describe_host(input->model, (HostId)host);
        if (bitset_has(line->hosts, host)) description_add(&diagram->description, statement);
    }
}

static void draw_line_of(Diagram *diagram, const FigureInput *input, const Line *line,
                         const LineLayout *layout, Rect rows)
{
    TextStyle style = layout->command.style;
    float pitch = rows.h / (float)layout->rows;
    if (line->seq > input->messages) describe_line(diagram, input, line);
    for (uint32_t i = 0; i < layout->command.count; i++)
        diagram_label(diagram, (Point){rows.x, rows.y + ((float)i + 0.5f) * pitch}, style, "%s",
                      layout->command.lines[i]);
    Point at = {rows.x + layout->reply_x, rect_bottom(rows) - pitch / 2};
    style.width = rect_right(rows) - at.x;
    style.weight = WEIGHT_BOLD;
    if (line->seq > input->messages && line->is_error) style.color = diagram->colors.danger_text;
    if (line->reply[0] && style.width > 40)
        diagram_label(diagram, at, style, "\xE2\x86\x92 %s", line->reply);
}

/* Draws the operator's latest commands that fit. In a narrow figure, a spare row says which program sent them. */
static void draw_lines(Diagram *diagram, const Console *self, Rect rect)
{
    bool is_narrow = figure_is_narrow(self->input);
    uint32_t most = (uint32_t)(rect.h / LINE_HEIGHT), rows = 0, first = self->count;
    LineLayout layouts[LINES_MAX];
    rect = rect_inset(rect, is_narrow ? PADDING / 2 - 1 : PADDING, 0);
    for (; first > 0; first--) {
        LineLayout *layout = &layouts[first - 1];
        *layout = lay_out(diagram, self->input, &self->lines[first - 1], rect.w);
        if (rows + layout->rows > most) break;
        rows += layout->rows;
    }
    rect = rect_inset(rect, 0, (rect.h - LINE_HEIGHT * (float)(is_narrow ? most : rows)) / 2);
    if (is_narrow && rows < most) {
        diagram_label(diagram, (Point){rect.x, rect.y + LINE_HEIGHT / 2},
                      (TextStyle){TEXT_SIZE_SMALL, WEIGHT_BOLD, .is_mono = true,
                                  .color = diagram->colors.text2},
                      OPERATOR_NAME);
        rect_take_top(&rect, LINE_HEIGHT);
    }
    for (uint32_t i = first; i < self->count; i++)
        draw_line_of(diagram, self->input, &self->lines[i], &layouts[i],
                     rect_take_top(&rect, LINE_HEIGHT * (float)layouts[i].rows));
}

float console_height(uint32_t rows)
{
    return LINE_HEIGHT * (float)rows + PADDING;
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

    if (!figure_is_narrow(input)) {
        ClientLook look = figure_client_look(input->model, HOST_NONE);
        float width = diagram_client_width(diagram, look);
        Rect room = rect_take_left(&rect, width + 44);
        diagram_client(diagram, look, (Rect){room.x + 12, room.y + 14, width, CLIENT_HEIGHT});
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "console");
    draw_rect(&diagram->list, rect, 10, diagram->colors.well,
              stroke_solid(diagram->colors.line2, 1.5f));
    diagram->background = diagram->colors.well;
    draw_lines(diagram, &self, rect);
    diagram->background = diagram->colors.stage;
}
