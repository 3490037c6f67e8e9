/* connections.c -- see connections.h. A node sends on its own connection, except that a PONG returns
 * on that of its PING (protocol.md §3.1). */
#include "viz/figures/gossip/connections.h"

#include "sim/trace/record.h"
#include "viz/figures/diagram/paragraph.h"
#include "viz/figures/gossip/fact.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define HEADER_HEIGHT 112.0F
#define PORT_HEIGHT   64.0F
#define PIPE_HEIGHT   96.0F
#define CHIP_SIZE     36.0F

typedef struct Message {
    uint64_t seq; /* the message's record; 0 if there is no message */
    const char *word;
    bool names_subject;
    char meaning[24]; /* an explanation after the type, such as ": are you there?"; may be "" */
} Message;

typedef struct Connection {
    HostId from, to; /* `from` opens the connection */
    bool is_open, is_blocked;
    const AddrState *outdated; /* the old address that the connecting node still tries, or NULL */
    Message sent, reply;
} Connection;

/* --- reading the trace --- */

static const HostState *host_at(const FigureInput *input, HostId host)
{
    return &input->model->state.hosts.items[host];
}

static bool find_pair(const FigureInput *input, HostId pair[2])
{
    return figure_actors(input, pair, 2) == 2 && !figure_is_client(input, pair[0]) &&
           !figure_is_client(input, pair[1]);
}

/* Describes a heartbeat for drawing. A PONG reads "I am <ID>": that is how a node learns an ID (protocol.md §4.2). */
static Message message_of(const FigureInput *input, const TraceRecord *record, HostId subject)
{
    const TraceHEARTBEAT *heartbeat = &record->u.HEARTBEAT;
    const TraceState *state = &input->model->state;
    Message message = {record->seq, msg_word(heartbeat->kind),
                       fact_gossip_names(input->model, record, subject), ""};
    if (!figure_lists(input, "show", "ids") || figure_is_portrait(input)) return message;
    NodeId sender = host_at(input, heartbeat->from)->node;
    if (heartbeat->kind != MSG_PONG)
        snprintf(message.meaning, sizeof(message.meaning), ": %s",
                 heartbeat->kind == MSG_MEET ? "add me" : "are you there?");
    else if (sender < state->nodes.count)
        snprintf(message.meaning, sizeof(message.meaning), ": I am %.6s...",
                 state->nodes.items[sender].id);
    return message;
}

/* Finds the beat's first PING or MEET on the connection, and the PONG after it. If the option `subject` names a node,
 * the gossip in one of the two messages must mention that node. */
static void find_heartbeats(const FigureInput *input, Connection *self)
{
    HostId subject = figure_node_option(input, "subject");
    TraceRecord record;
    Records records = figure_records(input, TRACE_HEARTBEAT, input->messages);
    while (records_take_first(&records, &record)) {
        bool is_reply = record.u.HEARTBEAT.kind == MSG_PONG;
        if (record.host != (is_reply ? self->from : self->to) ||
            record.u.HEARTBEAT.from != (is_reply ? self->to : self->from) ||
            (is_reply && !self->sent.seq))
            continue;
        *(is_reply ? &self->reply : &self->sent) = message_of(input, &record, subject);
        if (!is_reply) continue;
        if (subject == HOST_NONE || self->sent.names_subject || self->reply.names_subject) return;
        self->sent = self->reply = (Message){0};
    }
}

static void find_votes(const FigureInput *input, Connection *self)
{
    TraceRecord record;
    Records records = figure_records(input, TRACE_ELECTION_STARTED, input->messages);
    while (records_take_first(&records, &record)) {
        if (record.host == self->from) self->sent = (Message){record.seq, .word = "vote request"};
    }
    records = figure_records(input, TRACE_VOTE_GRANTED, input->messages);
    while (records_take_first(&records, &record)) {
        if (record.host == self->from &&
            record.u.VOTE_GRANTED.candidate == host_at(input, self->to)->node)
            self->sent = (Message){record.seq, .word = "vote"};
    }
}

static Connection connection_of(const FigureInput *input, HostId from, HostId to)
{
    const TraceState *state = &input->model->state;
    NodeId node = host_at(input, to)->node;
    Belief belief = node < state->nodes.count ? *state_belief(state, from, node) : belief_blank();
    Connection self = {.from = from, .to = to};
    if (figure_lists(input, "show", "votes")) find_votes(input, &self);
    else find_heartbeats(input, &self);
    self.is_blocked =
        rules_close_port(state->rules.items, state->rules.count, from, to, PORT_BUS) ||
        !state_reachable(state, from, to);
    if (belief.known && fact_is_outdated(state, &belief, to))
        self.outdated = &state->addrs.items[belief.addr];
    self.is_open = (belief.up || self.sent.seq) && !self.is_blocked && !self.outdated &&
                   state_runs_node(host_at(input, from)) && state_runs_node(host_at(input, to));
    return self;
}

/* --- drawing --- */

static void draw_port(Diagram *diagram, HostId host, uint32_t number, const char *users, Rect rect)
{
    const Theme *colors = &diagram->colors;
    Point at = rect_center(rect);
    char text[16];
    snprintf(text, sizeof(text), "%s%u", rect.w > 140 ? "port " : "", number);
    diagram_object(diagram, OBJECT_SHAPE, host, users);
    draw_rect(&diagram->list, rect, 8, colors->well, stroke_solid(colors->text3, 2));
    diagram_text(
        diagram, (Point){at.x, at.y - 13},
        (TextStyle){TEXT_SIZE_LABEL, WEIGHT_BOLD, .align = ALIGN_CENTER, .on = colors->well}, text);
    diagram_text(diagram, (Point){at.x, at.y + 14},
                 (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = colors->text2,
                             .on = colors->well},
                 users);
}

/* Draws a host with its node, address and ports. The bus port is at y = `bus_y`. */
static void draw_machine(Diagram *diagram, const FigureInput *input, HostId host, Rect rect,
                         float bus_y)
{
    const AddrState *addr = &input->model->state.addrs.items[host_at(input, host)->addr];
    float x = rect_center(rect).x;
    diagram_object(diagram, OBJECT_SHAPE, host, "machine");
    draw_rect(&diagram->list, rect, 12, diagram->colors.panel,
              stroke_solid(diagram->colors.line2, 1.5F));
    diagram_node(diagram, figure_node_look(input->model, host), (Point){x, rect.y + 42}, 64);
    diagram_label(diagram, (Point){x, rect.y + 93},
                  (TextStyle){TEXT_SIZE_SMALL, .is_mono = true, .align = ALIGN_CENTER,
                              .on = diagram->colors.panel, .width = rect.w},
                  "%s", addr_ip(addr).chars);
    Rect port = {rect.x + 4, rect.y + HEADER_HEIGHT, rect.w - 8, PORT_HEIGHT};
    draw_port(diagram, host, addr->port, "for clients", port);
    port.y = bus_y - PORT_HEIGHT / 2;
    draw_port(diagram, host, addr->bus_port, "for nodes", port);
    if (figure_node_look(input->model, host).is_down) return;
    relation_state_with(
        diagram, input, (Relation){TOPIC_NODES, host, "listens", "listen", .object = HOST_NONE},
        "on port %u for clients and on port %u for nodes", addr->port, addr->bus_port);
}

static void draw_message(Diagram *diagram, const FigureInput *input, Message message, PillKind kind,
                         Point from, Point to)
{
    if (!message.seq) return;
    char text[32];
    snprintf(text, sizeof(text), "%s%s", message.word,
             message.names_subject && !figure_is_narrow(input) ? ", which names" : message.meaning);
    Point ends[] = {from, to},
          at = {(from.x + to.x) / 2 - (message.names_subject ? CHIP_SIZE / 2 : 0), from.y};
    PillLook pill = {message.seq, kind, text, .align = ALIGN_CENTER,
                     .size = figure_is_narrow(input) ? TEXT_SIZE_SMALL : 0};
    diagram_arrow(
        diagram, message.seq, ends, 2,
        (ArrowStyle){.color = kind == PILL_ERROR ? diagram->colors.danger_text : COLOR_NONE});
    diagram_pill(diagram, pill, at);
    if (!message.names_subject) return;
    NodeLook look = figure_node_look(input->model, figure_node_option(input, "subject"));
    at.x +=
        (diagram_pill_width(diagram, pill) + diagram_node_width(diagram, look, CHIP_SIZE)) / 2 + 2;
    diagram_node(diagram, look, at, CHIP_SIZE);
}

static void draw_caption(Diagram *diagram, const FigureInput *input, const Connection *self,
                         Rect pipe)
{
    const char *from = host_at(input, self->from)->name;
    char text[160];
    if (self->outdated)
        snprintf(text, sizeof(text), "%s tries the old address %s", from,
                 addr_ip(self->outdated).chars);
    else if (self->is_blocked) snprintf(text, sizeof(text), "%s's connection is blocked", from);
    else
        snprintf(text, sizeof(text),
                 self->is_open ? "Connection opened by %s" : "%s has no connection", from);
    TextStyle style = {TEXT_SIZE_LABEL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .width = pipe.w - 8,
                       .color = self->outdated || self->is_blocked ? diagram->colors.danger_text
                                                                   : diagram->colors.text2};
    paragraph_label(
        diagram,
        (Point){rect_center(pipe).x, pipe.y - 4 - paragraph_wrap(diagram, style, text).height / 2},
        style, text);
}

/* Draws a bus connection as a pipe with its messages. `direction` is 1 if it leads to the right, else -1. */
static void draw_connection(Diagram *diagram, const FigureInput *input, const Connection *self,
                            Rect pipe, float direction)
{
    const Theme *colors = &diagram->colors;
    Point center = rect_center(pipe);
    float start = center.x - direction * pipe.w / 2, end = center.x + direction * pipe.w / 2;
    bool is_stopped = self->is_blocked || self->outdated;
    Point obstacle = {end - direction * (PARTITION_WIDTH / 2 + 2), center.y};
    if (is_stopped) end -= direction * (PARTITION_WIDTH + 6);
    float neck = end - direction * fminf(36, pipe.w / 16);
    Point outline[] = {{start, pipe.y},
                       {neck, pipe.y},
                       {end, center.y},
                       {neck, rect_bottom(pipe)},
                       {start, rect_bottom(pipe)}};
    draw_caption(diagram, input, self, pipe);
    diagram_object(diagram, OBJECT_SHAPE, self->from, "connection")->state = self->is_open;
    draw_polygon(&diagram->list, outline, ARRAY_LENGTH(outline),
                 self->is_open ? colors->raised : colors->stage,
                 self->is_open ? stroke_solid(colors->text3, 2)
                               : stroke_dashed(colors->ghost, 2, 8, 7));
    if (self->outdated) symbol_cross(diagram, obstacle, 12, colors->danger_text, 5);
    else if (self->is_blocked)
        diagram_partition(
            diagram, (Rect){obstacle.x - PARTITION_WIDTH / 2, pipe.y, PARTITION_WIDTH, pipe.h});
    float offset = figure_lists(input, "show", "votes") ? 0 : 22;
    start += direction * 4;
    draw_message(diagram, input, self->sent, is_stopped ? PILL_ERROR : PILL_REQUEST,
                 (Point){start, center.y - offset}, (Point){neck, center.y - offset});
    draw_message(diagram, input, self->reply, PILL_REPLY, (Point){neck, center.y + offset},
                 (Point){start, center.y + offset});
}

static void describe_message(Diagram *diagram, const FigureInput *input, Message message,
                             HostId from, HostId to)
{
    char text[48], tail[OBJECT_TEXT_SIZE] = "";
    if (!message.seq) return;
    snprintf(text, sizeof(text), "%s%s", message.word, message.meaning);
    if (message.names_subject)
        snprintf(tail, sizeof(tail), ", with gossip about %s",
                 host_at(input, figure_node_option(input, "subject"))->name);
    description_add_message(&diagram->description,
                            (MessageStatement){message.seq, MESSAGE_SENDS,
                                               host_at(input, from)->name, host_at(input, to)->name,
                                               text, tail});
}

static void describe_connection(Diagram *diagram, const FigureInput *input, const Connection *self)
{
    Relation relation = {TOPIC_KEYS, self->from,
                         self->is_open ? "has opened a connection to" : "has no connection to",
                         .object = self->to};
    if (self->outdated)
        relation_state_with(diagram, input, relation, ", because it tries the old address %s",
                            addr_ip(self->outdated).chars);
    else
        relation_state_with(diagram, input, relation, "%s",
                            self->is_blocked ? ", because the path is blocked" : "");
    describe_message(diagram, input, self->sent, self->from, self->to);
    describe_message(diagram, input, self->reply, self->to, self->from);
}

void connections_draw(Diagram *diagram, const FigureInput *input)
{
    HostId pair[2];
    if (!find_pair(input, pair)) return;
    Rect rest =
        rect_inset(figure_title(diagram, input, NULL), figure_is_portrait(input) ? -10 : 0, 4);
    float width = figure_is_narrow(input) ? 116 : 190;
    Rect machines[2];
    machines[0] = rect_take_left(&rest, width);
    machines[1] = rect_take_right(&rest, width);
    float top = rest.y + HEADER_HEIGHT + PORT_HEIGHT - 6;
    float pitch = fminf(rect_bottom(rest) - 8 - PIPE_HEIGHT - top, 2 * PIPE_HEIGHT);
    Connection both[2];
    for (uint32_t i = 0; i < 2; i++) {
        Rect pipe = {rest.x, top + pitch * (float)i, rest.w, PIPE_HEIGHT};
        both[i] = connection_of(input, pair[i], pair[1 - i]);
        draw_machine(diagram, input, both[i].to, machines[1 - i], rect_center(pipe).y);
        draw_connection(diagram, input, &both[i], pipe, i == 0 ? 1 : -1);
    }
    uint32_t earlier = both[1].sent.seq < both[0].sent.seq;
    describe_connection(diagram, input, &both[earlier]);
    describe_connection(diagram, input, &both[1 - earlier]);
}

/* Returns whether a record gets its own step in the animation. Of the heartbeats, only a beat's first six do. */
Cue connections_cue(const FigureInput *input, const TraceRecord *record)
{
    bool is_message =
        figure_lists(input, "show", "votes")
            ? record->type == TRACE_ELECTION_STARTED || record->type == TRACE_VOTE_GRANTED
            : record->type == TRACE_HEARTBEAT &&
                  records_between(&input->index->records, TRACE_HEARTBEAT, input->begin.seq,
                                  record->seq)
                          .count <= 6;
    if (is_message) return figure_has_actor(input, record->host) ? CUE_MESSAGE : CUE_NONE;
    return figure_usual_cue(input, record) == CUE_CHANGE ? CUE_CHANGE : CUE_NONE;
}
