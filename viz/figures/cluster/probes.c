/* probes.c -- draws a client that examines and restarts the two nodes of a shard; see probes.h.
 *
 * Each node keeps its row, whatever its role and its side of a partition. The client stands beside all rows, because it
 * may reach both sides. A row shows the beat's last request or restart. */
#include "viz/figures/cluster/probes.h"

#include "sim/base/keyslot.h"
#include "sim/trace/record.h"
#include "viz/figures/cluster/remarks.h"
#include "viz/scene/exchanges.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"
#include "viz/figures/cluster/describe.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#define ROWS          4U
#define MEMBERS       2U /* the first two rows hold the nodes of the shard */
#define EXCHANGES_MAX 16U
#define MEMBER_HEIGHT 98.0F
#define CARD_WIDTH    220.0F /* the least width, at which a key fits with its value */
#define VOTER_HEIGHT  58.0F
#define LANE_OFFSET   15.0F

typedef struct Probes {
    Diagram *diagram;
    const FigureInput *input;
    HostId client;
    const HostId *nodes;
    TraceText key;
    Rect cards[ROWS];
    float left; /* x at which the arrows begin */
} Probes;

static bool find_last(const FigureInput *input, int type, HostId host, uint64_t after,
                      TraceRecord *record)
{
    Records records = figure_records(input, type, after);
    while (records_take_last(&records, record)) {
        if (record->host == host) return true;
    }
    return false;
}

static FigureText note_of(const Probes *self, uint32_t row)
{
    const FigureInput *input = self->input;
    const HostModel *host_model = &input->model->hosts.items[self->nodes[row]];
    FigureText note = {""};
    TraceRecord vote;
    if (row >= MEMBERS) {
        if (!figure_lists(input, "show", "voters") ||
            !find_last(input, TRACE_VOTE_GRANTED, self->nodes[row], 0, &vote))
            return note;
        HostId candidate = figure_host_of(input->model, vote.u.VOTE_GRANTED.candidate);
        if (candidate != HOST_NONE)
            snprintf(note.chars, sizeof(note.chars), "voted for %s",
                     figure_node_look(input->model, candidate).name);
    } else if (figure_lists(input, "show", "epochs") && host_model->is_primary) {
        snprintf(note.chars, sizeof(note.chars), "epoch %" PRIu64, host_model->epoch);
    } else if (!figure_lists(input, "hide", "flags") && host_model->worst_flag == FLAG_FAIL) {
        note = figure_text(trace_text("FAIL"));
    }
    return note;
}

static void draw_key(const Probes *self, NodeLook node, Rect card)
{
    const FigureInput *input = self->input;
    uint64_t now = input->model->state.seq;
    KeyState state = watched_state(&input->index->watched, self->key, node.host, now), last;
    bool is_lost =
        watched_is_lost(&input->index->watched, self->key, now, &last) && last.host == node.host;
    FigureText name = figure_text(self->key),
               value = figure_text(is_lost ? last.value : state.value);
    KeyLook look = {node.host, name.chars, .value = value.chars, .size = TEXT_SIZE_SMALL,
                    .on = diagram_card_text(self->diagram, node).on};
    if (is_lost) {
        look.state = KEY_LOST;
    } else if (!state.exists) {
        look.state = KEY_ABSENT;
        look.label = "empty";
        look.value = NULL;
    } else if (state.seq > input->begin.seq) {
        look.state = KEY_HIGHLIGHTED;
    }
    diagram_key(self->diagram, look, (Rect){card.x + 20, card.y + 54, card.w - 40, 32});
    describe_key(self->diagram, input->model, look);
}

static void draw_node(const Probes *self, uint32_t row)
{
    NodeLook look = figure_node_look(self->input->model, self->nodes[row]);
    FigureText note = note_of(self, row);
    diagram_focus(self->diagram,
                  row < MEMBERS || note.chars[0] || figure_in_focus(self->input, look.host));
    diagram_card(self->diagram, look, self->cards[row], remark_on_role(self->input, look).chars,
                 note.chars);
    cluster_describe_note(self->diagram, look.name, note.chars);
    diagram_focus(self->diagram, true);
    if (row < MEMBERS) draw_key(self, look, self->cards[row]);
}

/* Draws a partition between the shard's two nodes if they are cut off, or else their replication link. */
static void draw_link(const Probes *self)
{
    const Model *model = self->input->model;
    Rect first = self->cards[0];
    float x = rect_center(first).x;
    Point ends[MEMBERS] = {{x, rect_bottom(first) + 4}, {x, self->cards[1].y - 4}};
    float y = (ends[0].y + ends[1].y) / 2;
    if (!state_reachable_both_ways(&model->state, self->nodes[0], self->nodes[1])) {
        diagram_partition(self->diagram, (Rect){first.x - 12, y - 12, first.w + 24, 24});
        bool is_open = state_reachable(&model->state, self->nodes[0], self->nodes[1]);
        cluster_describe_link(
            self->diagram, describe_host(model, self->nodes[is_open]),
            describe_host(model, self->nodes[!is_open]),
            is_open || state_reachable(&model->state, self->nodes[1], self->nodes[0]), NULL);
        return;
    }
    for (uint32_t i = 0; i < MEMBERS; i++) {
        NodeLook replica = figure_node_look(model, self->nodes[i]);
        NodeLook primary = figure_node_look(model, self->nodes[1 - i]);
        if (figure_host_of(model, model->hosts.items[replica.host].primary) != primary.host)
            continue;
        diagram_link(self->diagram, replica.host, replica.shard, ends[1 - i], ends[i],
                     replica.is_down || primary.is_down);
        TraceRecord copy;
        if (!find_last(self->input, TRACE_REPL_SYNCED, replica.host, self->input->begin.seq,
                       &copy) ||
            !copy.u.REPL_SYNCED.full)
            continue;
        diagram_label(self->diagram, (Point){x + 18, y}, (TextStyle){.size = TEXT_SIZE_SMALL},
                      "full copy");
        cluster_describe_copy(self->diagram, primary.name, replica.name, 0);
    }
}

static void draw_message(const Probes *self, uint32_t row, uint64_t seq, PillKind kind,
                         const char *text)
{
    bool is_request = kind == PILL_REQUEST;
    float y = rect_center(self->cards[row]).y + (is_request ? -LANE_OFFSET : LANE_OFFSET);
    Point client = {self->left, y}, node = {self->cards[row].x - 5, y};
    Point path[] = {is_request ? client : node, is_request ? node : client};
    diagram_arrow(self->diagram, seq, path, 2, (ArrowStyle){0});
    PillLook look = {seq,
                     kind,
                     text,
                     .align = ALIGN_CENTER,
                     .size = TEXT_SIZE_SMALL,
                     .width = node.x - client.x,
                     .height = 2 * LANE_OFFSET - 2};
    diagram_pill(self->diagram, look, (Point){(client.x + node.x) / 2, y});
}

/* Returns the text of a reply. CLUSTER NODES is reduced to the key's owner in the replying node's present table. */
static FigureText reply_of(const Probes *self, const Exchange *exchange)
{
    const TraceState *state = &self->input->model->state;
    FigureText text = figure_text(trace_text(exchange->reply));
    if (exchange->end != CLIENT_OK || !request_is_word(request_word(exchange->command, 1), "nodes"))
        return text;
    for (uint32_t i = 0; i < ROWS; i++) {
        NodeId node = state->hosts.items[self->nodes[i]].node;
        if (node == NODE_NONE) continue;
        const Belief *belief = state_belief(state, exchange->node, node);
        if (bitset_has(bitpool_words(state->slots, belief->slots),
                       keyslot_of(self->key.chars, self->key.size)))
            snprintf(text.chars, sizeof(text.chars), "%s, epoch %" PRIu64,
                     figure_node_look(self->input->model, self->nodes[i]).name, belief->epoch);
    }
    return text;
}

static void draw_exchange(const Probes *self, uint32_t row, const Exchange *exchange)
{
    Description *description = &self->diagram->description;
    const char *client = describe_host(self->input->model, self->client),
               *node = describe_host(self->input->model, exchange->node);
    bool is_frozen = figure_node_look(self->input->model, exchange->node).is_frozen;
    draw_message(self, row, exchange->sent, PILL_REQUEST, exchange->request);
    description_add_message(
        description,
        (MessageStatement){exchange->sent, MESSAGE_SENDS, client, node, exchange->request,
                           is_frozen && !exchange->has_reply ? ", but gets no reply" : NULL});
    if (exchange->is_refused) {
        draw_message(self, row, exchange->ended, PILL_ERROR, "refused");
        description_add(description, (Statement){TOPIC_EVENTS, node, "refuses the connection of",
                                                 .object = client, .message = exchange->ended});
    } else if (exchange->has_reply) {
        FigureText reply = reply_of(self, exchange);
        draw_message(self, row, exchange->ended,
                     exchange->end == CLIENT_OK ? PILL_REPLY : PILL_ERROR, reply.chars);
        description_add_message(description, (MessageStatement){exchange->ended, MESSAGE_REPLIES,
                                                                node, client, .text = reply.chars});
    } else if (is_frozen) {
        Rect card = self->cards[row];
        TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_BOLD, .align = ALIGN_CENTER,
                           .color = self->diagram->colors.danger_text};
        diagram_label(self->diagram,
                      (Point){(self->left + card.x) / 2, rect_center(card).y + LANE_OFFSET}, style,
                      "no reply");
    }
}

static void draw_messages(const Probes *self)
{
    const FigureInput *input = self->input;
    Exchange exchanges[EXCHANGES_MAX];
    ExchangeQuery query = {input->messages, input->model->state.seq, .skips_operator = true};
    uint32_t count =
        exchanges_last(input->index, &input->model->state, &query, exchanges, EXCHANGES_MAX);
    for (uint32_t row = 0; row < ROWS; row++) {
        const Exchange *last = NULL;
        for (uint32_t i = 0; i < count; i++) {
            if (exchanges[i].client == self->client && exchanges[i].node == self->nodes[row])
                last = &exchanges[i];
        }
        TraceRecord start;
        if (find_last(input, TRACE_PROCESS_STARTED, self->nodes[row],
                      last ? last->sent : input->messages, &start)) {
            draw_message(self, row, start.seq, PILL_REQUEST, "restart");
            description_add(&self->diagram->description,
                            (Statement){TOPIC_EVENTS, describe_host(input->model, self->client),
                                        "restarts",
                                        .object = describe_host(input->model, self->nodes[row]),
                                        .message = start.seq});
        } else if (last) {
            draw_exchange(self, row, last);
        }
    }
}

/* Draws the client, in portrait above a vertical line from which its arrows start. Returns the remaining area. */
static Rect draw_client(const Probes *self, Rect area)
{
    ClientLook look = figure_client_look(self->input->model, self->client);
    Rect screen = {area.x + 12, area.y + 4, diagram_client_width(self->diagram, look), area.h - 8};
    if (figure_is_portrait(self->input)) {
        screen.h = CLIENT_HEIGHT;
        rect_take_top(&area, CLIENT_HEIGHT + 16);
        Point line[] = {{area.x + 2, area.y}, {area.x + 2, rect_bottom(area)}};
        diagram_arrow(self->diagram, 0, line, 2, (ArrowStyle){.has_no_head = true});
    } else {
        rect_take_left(&area, screen.w + 14);
    }
    diagram_client(self->diagram, look, screen);
    return area;
}

bool probes_figure_draw(Diagram *diagram, const FigureInput *input, Rect area)
{
    HostId actors[1 + ROWS];
    Probes self = {diagram, input, .nodes = actors + 1};
    if (!figure_lists(input, "show", "probes") || !figure_option(input, "key", 0, &self.key) ||
        figure_actors(input, actors, 1 + ROWS) != 1 + ROWS)
        return false;
    self.client = actors[0];
    rect_take_bottom(&area, 8);
    area = draw_client(&self, area);
    self.left = area.x + 4;
    Rect column = rect_take_right(&area, fminf(fmaxf(area.w / 2 + 8, CARD_WIDTH), 350));
    float spare = fmaxf(column.h - MEMBERS * MEMBER_HEIGHT - (ROWS - MEMBERS) * VOTER_HEIGHT, 0);
    static const float gaps[ROWS] = {0.04F, 0.64F, 0.2F,
                                     0.1F}; /* share of the spare height put above each row */
    for (uint32_t row = 0; row < ROWS; row++) {
        rect_take_top(&column, gaps[row] * spare);
        self.cards[row] = rect_take_top(&column, row < MEMBERS ? MEMBER_HEIGHT : VOTER_HEIGHT);
    }
    draw_link(&self);
    for (uint32_t row = 0; row < ROWS; row++) draw_node(&self, row);
    describe_nodes(diagram, input);
    draw_messages(&self);
    return true;
}
