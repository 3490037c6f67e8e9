/* outcomes.c -- see outcomes.h. */
#include "viz/figures/input/outcomes.h"

#include "viz/figures/input/terminal.h"
#include "viz/scene/measured.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>
#include <stdio.h>

#define CACHED_TICKS        100U
#define MARKS               12U
#define MARK_SPAN           ((SimSpan)250 * SIM_MS)
#define MARK_RADIUS         10.0F
#define RECENT_EVENTS       256U
#define MAP_PARTS           256U /* a client's slot map with more ranges than this is not drawn */
#define MAP_PARTS_DESCRIBED 6U
#define CLIENT_WIDTH        110.0F /* largest width of the client's laptop */

/* Counts failed requests. Summing a whole run is too slow for one frame, so all but the latest part is cached. */
static uint64_t count_errors(const RunIndex *index, SimTime from, SimTime now)
{
    SimSpan tick = metrics_tick(index->measure);
    SimTime end = now - now % tick, cut = now - now % (CACHED_TICKS * tick);
    const MetricsRows *old =
        from == 0 ? measured_series(&(UiState){.index = index}, 0, cut, cut) : NULL;
    uint64_t errors = 0;
    if (old && old->count > 0) {
        errors = old->items[0].failed - old->items[0].pending;
        from = cut;
    }
    if (end <= from) return errors;
    MetricsRow rest = metrics_row(index->measure, METRIC_ALL, 0, from, end);
    return errors + rest.failed - rest.pending;
}

Outcomes outcomes_since(const FigureInput *input, Moment since)
{
    const RunIndex *index = input->index;
    const Model *model = input->model;
    Stretch window = {since.time, model->time + 1};
    return (Outcomes){.redirects = array_until(&index->redirects, model->state.seq) -
                                   array_until(&index->redirects, since.seq),
                      .errors = count_errors(index, since.time, model->time),
                      .lost = discards_within(&index->facts->discards, HOST_NONE, window)};
}

/* Counts the clients that sent the latest requests of workloads, and sets *first to the lowest HostId among them. */
static uint32_t find_clients(const FigureInput *input, HostId *first)
{
    uint64_t clients[BITSET_WORDS_HOSTS] = {0};
    uint32_t end = array_until(&input->index->clients, input->model->state.seq);
    for (uint32_t i = end; i-- > 0 && end - i <= RECENT_EVENTS;) {
        const ClientEvent *event = &input->index->clients.items[i];
        if (event->operation.is_workload && event->client < input->model->hosts.count)
            bitset_add(clients, event->client);
    }
    *first = (HostId)bitset_next(clients, HOSTS_MAX, 0);
    return bitset_count(clients, BITSET_WORDS_HOSTS);
}

bool outcomes_exist(const FigureInput *input)
{
    HostId first;
    return find_clients(input, &first) > 0;
}

/* Draws a symbol for each recent quarter second: an error if a request failed, a dot if none ended, else a success. */
static void draw_marks(Diagram *diagram, const FigureInput *input, Rect row)
{
    uint64_t now = input->model->time / MARK_SPAN, first = now > MARKS ? now - MARKS : 0;
    bool has_ended[MARKS + 1] = {0}, has_failed[MARKS + 1] = {0};
    uint32_t end,
        begin = run_index_clients(input->index, input->model->state.seq, first * MARK_SPAN, &end);
    for (uint32_t i = begin; i < end; i++) {
        const ClientEvent *event = &input->index->clients.items[i];
        uint64_t mark = event->time / MARK_SPAN - first;
        if (mark > MARKS) continue;
        has_ended[mark] = true;
        if (event->operation.end != CLIENT_OK) has_failed[mark] = true;
    }
    row.w = fminf(row.w, MARKS * 28.0F);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "outcomes");
    for (uint32_t i = 0; i < MARKS; i++) {
        Point at = {rect_column(row, i, MARKS, 0).x + MARK_RADIUS, rect_center(row).y};
        if (has_failed[i]) symbol_error(diagram, at, MARK_RADIUS);
        else if (has_ended[i]) symbol_success(diagram, at, MARK_RADIUS);
        else draw_disc(&diagram->list, at, 3, diagram->colors.text3, STROKE_NONE);
    }
}

/* Counts the ASKs among the run's first `redirects` redirects. For speed, it returns 0 if that number is large. */
static uint32_t count_asks(const RunIndex *index, uint64_t redirects)
{
    uint32_t asks = 0;
    for (uint32_t i = 0; redirects <= RECENT_EVENTS && i < redirects; i++)
        asks += index->redirects.items[i].ask;
    return asks;
}

/* Draws the run's totals of redirects (or of waiting requests, while there are any), errors and lost writes. */
static void draw_counts(Diagram *diagram, const FigureInput *input, Rect row)
{
    const TraceState *state = &input->model->state;
    Outcomes got = outcomes_since(input, (Moment){0});
    uint64_t waiting = 0;
    char lost[48] = "", asked[24] = "";
    for (uint32_t i = 0; i < state->hosts.count; i++)
        waiting += state->hosts.items[i].observed.waiting;
    if (model_has_observations(input->model))
        snprintf(lost, sizeof(lost), ", %s lost", count_text(got.lost).chars);
    uint32_t asks = waiting > 0 ? 0 : count_asks(input->index, got.redirects);
    if (asks > 0) snprintf(asked, sizeof(asked), "%u ASK, ", asks);
    bool is_harm = waiting + got.errors + got.lost > 0;
    TextStyle style = {TEXT_SIZE_DENSE + 1, .width = row.w,
                       .color = is_harm ? diagram->colors.danger_text : diagram->colors.text2};
    const DiagramObject *totals =
        diagram_label(diagram, (Point){row.x, rect_center(row).y}, style, "%s%s %s, %s error%s%s",
                      asked, count_text(waiting > 0 ? waiting : got.redirects - asks).chars,
                      waiting > 0          ? "waiting"
                      : asks > 0           ? "MOVED"
                      : got.redirects == 1 ? "redirect"
                                           : "redirects",
                      count_text(got.errors).chars, got.errors == 1 ? "" : "s", lost);
    description_add_text(&diagram->description, TOPIC_RESULT, "The totals of the workload are: %s.",
                         totals->name);
}

Rect outcomes_draw(Diagram *diagram, const FigureInput *input, Rect row)
{
    HostId first;
    uint32_t count = find_clients(input, &first);
    ClientLook look = figure_client_look(input->model, first);
    char name[24];
    snprintf(name, sizeof(name), "%u clients", count);
    if (count > 1) look.name = name;
    diagram_focus(diagram, true);
    Rect place =
        rect_take_left(&row, fminf(diagram_client_width(diagram, look) + 8, CLIENT_WIDTH) + 24);
    Rect screen = {place.x + 6, place.y + 1, place.w - 24, place.h - 7};
    diagram_client(diagram, look, screen);
    if (row.h >= OUTCOMES_HEIGHT) draw_marks(diagram, input, rect_take_top(&row, row.h / 2 + 2));
    draw_counts(diagram, input, row);
    return screen;
}

HostId outcomes_find_servers(const FigureInput *input, uint64_t hosts[BITSET_WORDS_HOSTS])
{
    const Model *model = input->model;
    uint32_t end = array_until(&input->index->clients, model->state.seq);
    HostId last = HOST_NONE;
    for (uint32_t i = end > RECENT_EVENTS ? end - RECENT_EVENTS : 0; i < end; i++) {
        ClientOperation operation = input->index->clients.items[i].operation;
        if (!operation.is_workload || operation.to >= model->hosts.count ||
            !figure_is_voter(model, operation.to))
            continue;
        last = operation.to;
        bitset_add(hosts, last);
    }
    return last;
}

void outcomes_draw_map(Diagram *diagram, const FigureInput *input, Rect row, float title)
{
    HostId client;
    if (find_clients(input, &client) != 1) return;
    const ClientMap *map = &input->model->state.hosts.items[client].client_map;
    if (map->count == 0 || map->count > MAP_PARTS) return;
    diagram_label(diagram, (Point){row.x, rect_center(row).y},
                  (TextStyle){TEXT_SIZE_DENSE + 1, .color = diagram->colors.text2}, "its map");
    rect_take_left(&row, title);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "map");
    for (uint32_t i = 0; i < map->count; i++) {
        uint16_t last =
            (uint16_t)((i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT) - 1U);
        if (map->items[i].host == HOST_NONE) continue;
        if (map->count <= MAP_PARTS_DESCRIBED)
            description_add_text(
                &diagram->description, TOPIC_RESULT, "The map of %s has %s for slots %u to %u.",
                describe_host(input->model, client),
                describe_host(input->model, map->items[i].host), map->items[i].first, last);
        draw_rect(&diagram->list, range_rect(rect_inset(row, 0, 6), map->items[i].first, last), 0,
                  diagram_fill(diagram, model_shard_of(input->model, map->items[i].host)),
                  STROKE_NONE);
    }
}

static bool is_current(const FigureInput *input, const Redirect *redirect)
{
    const Model *model = input->model;
    return redirect->seq >= model->operation.seq &&
           redirect->seq >= input->terminal->subject.begun && redirect->by < model->hosts.count &&
           redirect->to < model->hosts.count;
}

static void describe_redirect(Diagram *diagram, const Model *model, const Redirect *redirect,
                              const char *text)
{
    description_add_message(
        &diagram->description,
        (MessageStatement){0, MESSAGE_REPLIES, describe_host(model, redirect->by),
                           describe_host(model, redirect->client), .text = text});
}

void outcomes_draw_redirect(Diagram *diagram, const FigureInput *input, Rect row)
{
    const Model *model = input->model;
    uint32_t count = array_until(&input->index->redirects, model->state.seq);
    if (count == 0) return;
    const Redirect *last = &input->index->redirects.items[count - 1];
    if (!is_current(input, last)) return;
    char text[OBJECT_TEXT_SIZE], lead[OBJECT_TEXT_SIZE];
    snprintf(lead, sizeof(lead), "%s redirected:", model->state.hosts.items[last->by].name);
    snprintf(text, sizeof(text), "%s %u %s", last->ask ? "ASK" : "MOVED", last->slot,
             model->state.hosts.items[last->to].name);
    TextStyle style = {TEXT_SIZE_DENSE + 1, .color = diagram->colors.text2};
    PillLook pill = {.kind = last->ask ? PILL_ASK : PILL_REPLY,
                     .text = text,
                     .size = TEXT_SIZE_DENSE,
                     .height = 24};
    float width = diagram_text_width(diagram, style, lead) + 8, y = rect_center(row).y;
    if (width + diagram_pill_width(diagram, pill) > row.w) return;
    diagram_label(diagram, (Point){row.x, y}, style, "%s", lead);
    describe_redirect(diagram, model, last, text);
    /* Mark the redirect's text as a plain label, or it would be animated like a message in transit. */
    diagram_pill(diagram, pill, (Point){row.x + width, y})->kind = OBJECT_LABEL;
}

const Redirect *outcomes_last_ask(const FigureInput *input)
{
    for (uint32_t i = array_until(&input->index->redirects, input->model->state.seq); i-- > 0;) {
        const Redirect *redirect = &input->index->redirects.items[i];
        if (!is_current(input, redirect)) break;
        if (redirect->ask && redirect->client < input->model->hosts.count) return redirect;
    }
    return NULL;
}

/* Draws the original request (`number` 1) or the retry (2) of an ASK redirect, as an arrow from the client to the node.
 * Returns the unused part of `row`. */
static Rect draw_hop(Diagram *diagram, const Model *model, const Redirect *ask, uint32_t number,
                     Rect row)
{
    const float node_size = 28;
    NodeLook look = figure_node_look(model, number == 1 ? ask->by : ask->to);
    float y = rect_center(row).y;
    Rect name = rect_take_left(&row, 48), way = rect_take_left(&row, 212),
         place = rect_take_left(&row, diagram_node_width(diagram, look, node_size) + 10);
    Point ends[] = {{way.x, y}, {rect_right(way), y}};
    TextStyle style = {TEXT_SIZE_DENSE, .weight = WEIGHT_BOLD};
    const char *client = model->state.hosts.items[ask->client].name;
    diagram_label(diagram, (Point){name.x, y}, style, "%s",
                  diagram_text_width(diagram, style, client) < name.w ? client : "app");
    diagram_arrow(diagram, 0, ends, ARRAY_LENGTH(ends), (ArrowStyle){.width = 2})->kind =
        OBJECT_SHAPE;
    diagram_pill(diagram,
                 (PillLook){.text = number == 1 ? "request" : "ASKING + retry",
                            .number = number,
                            .size = TEXT_SIZE_DENSE,
                            .height = 26},
                 (Point){way.x + 10, y})
        ->kind = OBJECT_LABEL;
    DiagramObject *node = diagram_node(diagram, look, rect_center(place), node_size);
    node->kind = OBJECT_SHAPE;
    node->id += 1;
    return row;
}

void outcomes_draw_ask(Diagram *diagram, const FigureInput *input, Rect room)
{
    const Model *model = input->model;
    const Redirect *ask = outcomes_last_ask(input);
    char text[OBJECT_TEXT_SIZE];
    snprintf(text, sizeof(text), "ASK %u %s", ask->slot, model->state.hosts.items[ask->to].name);
    PillLook pill = {.kind = PILL_ASK, .text = text, .size = TEXT_SIZE_DENSE, .height = 24};
    diagram_focus(diagram, true);
    Rect rest = draw_hop(diagram, model, ask, 1, rect_take_top(&room, room.h / 2));
    if (diagram_pill_width(diagram, pill) > rest.w) pill.text = "ASK";
    diagram_pill(diagram, pill, (Point){rest.x, rect_center(rest).y})->kind = OBJECT_LABEL;
    rest = draw_hop(diagram, model, ask, 2, room);
    describe_redirect(diagram, model, ask, text);
    description_add_text(&diagram->description, TOPIC_EVENTS,
                         "%s sends ASKING and the request again to %s.",
                         describe_host(model, ask->client), describe_host(model, ask->to));
    if (!model_slot_is_open(model, ask->slot, ask->by, NULL))
        diagram_label(diagram, (Point){rest.x + 4, rect_center(rest).y},
                      (TextStyle){TEXT_SIZE_DENSE, .color = diagram->colors.text2, .width = rest.w},
                      "(earlier)");
}
