/* vantage.c -- groups clients by what their requests would get, and summarises that in a line; see vantage.h. */
#include "viz/figures/cluster/vantage.h"

#include "sim/base/hash/hash.h"
#include "viz/scene/real.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define IDLE_CLIENT (3 * SIM_SEC) /* outside a lesson, how long a stopped client stays drawn */
/* The host id of a hypothetical client, which is affected only by network rules that apply to all hosts. */
#define NEW_HOST      (HOSTS_MAX - 1)
#define RECENT_EVENTS 256U

bool cluster_client_has_stopped(const FigureInput *input, HostId client)
{
    uint64_t seq = input->model->state.seq;
    const IndexEntry *rest = run_index_last(&input->index->rests, seq, client);
    if (input->beats || !rest || !rest->is_end) return false;
    const IndexEntry *call = run_index_last(&input->index->calls, seq, client);
    SimTime last = call && call->time > rest->time ? call->time : rest->time;
    return input->model->time > last + IDLE_CLIENT;
}

HostId cluster_client_contact(const FigureInput *input, HostId client)
{
    const TraceState *state = &input->model->state;
    uint32_t end = array_until(&input->index->clients, state->seq);
    for (uint32_t i = end; i-- > 0 && end - i <= RECENT_EVENTS;) {
        const ClientEvent *event = &input->index->clients.items[i];
        if (event->client == client && event->operation.to < state->hosts.count)
            return event->operation.to;
    }
    const ClientMap *map = &state->hosts.items[client].client_map;
    return map->count > 0 ? map->items[0].host : HOST_NONE;
}

/* --- the list --- */

static uint64_t signature_of(const TraceState *state, HostId from)
{
    uint64_t hash = HASH_START;
    if (from == HOST_NONE) return hash;
    const ClientMap *map = &state->hosts.items[from].client_map;
    for (uint32_t i = 0; i < map->count; i++)
        hash = hash_u64(hash, (uint64_t)map->items[i].first << 16 | map->items[i].host);
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        hash = hash_u64(hash_u64(hash, bitset_has(rule->from, from)), bitset_has(rule->to, from));
    }
    return hash;
}

static bool has_same_states(const Availability *a, const Availability *b)
{
    for (uint32_t i = 0, k = 0; i < a->ranges.count && k < b->ranges.count;) {
        const ServiceRange *one = &a->ranges.items[i], *other = &b->ranges.items[k];
        if (one->state != other->state) return false;
        i += one->last <= other->last;
        k += other->last <= one->last;
    }
    return true;
}

static Vantage *need_vantage(Vantages *all, const TraceState *state, HostId from, HostId observer)
{
    Vantage added = {.signature = signature_of(state, from)};
    for (uint32_t i = 0; i < all->count; i++) {
        if (all->items[i].signature == added.signature) return &all->items[i];
    }
    availability_from(&added.availability, state, from == HOST_NONE ? NEW_HOST : from, observer);
    for (uint32_t i = 0; i < all->count; i++) {
        if (!has_same_states(&all->items[i].availability, &added.availability)) continue;
        availability_deinit(&added.availability);
        all->items[i].signature = added.signature;
        return &all->items[i];
    }
    uint32_t at = all->count, served = added.availability.slots[SERVICE_SERVED];
    array_push(NULL, all, added);
    for (; at > 0 && all->items[at - 1].availability.slots[SERVICE_SERVED] > served; at--)
        all->items[at] = all->items[at - 1];
    all->items[at] = added;
    return &all->items[at];
}

static void add_name(Vantage *vantage, ClientLook look)
{
    if (vantage->client_count < VANTAGE_NAMES) vantage->clients[vantage->client_count] = look;
    vantage->client_count++;
}

void vantages_add(Vantages *all, const FigureInput *input, HostId from, HostId observer)
{
    Vantage *vantage = need_vantage(all, &input->model->state, from, observer);
    if (!figure_is_client(input, from)) return;
    add_name(vantage, figure_client_look(input->model, from));
    vantage->has_waiting |= input->model->state.hosts.items[from].observed.waiting > 0;
}

void vantages_add_real(Vantages *all, const FigureInput *input, HostId observer)
{
    const TraceState *state = &input->model->state;
    const RealIndex *real = &input->index->real;
    /* Do not add the real clients if the scenario has a host that stands for them (made by real_clients()). */
    for (uint32_t i = 0; i < state->hosts.count && real->programs.count > 0; i++) {
        if (figure_is_client(input, (HostId)i) &&
            strncmp(state->hosts.items[i].name, "real_", 5) == 0)
            return;
    }
    for (uint32_t i = 0; i < array_until(&real->programs, state->seq); i++)
        add_name(need_vantage(all, state, HOST_NONE, observer),
                 (ClientLook){(HostId)(REAL_FIRST + i), real->programs.items[i].name, false});
}

uint32_t vantages_keep(Vantages *all, uint32_t count)
{
    uint32_t clients = 0;
    while (all->count > count) {
        Vantage *last = &all->items[--all->count];
        clients += last->client_count;
        availability_deinit(&last->availability);
    }
    return clients;
}

void vantages_deinit(Vantages *all)
{
    vantages_keep(all, 0);
    array_deinit(NULL, all);
}

/* --- the line --- */

typedef struct Form {
    float size;
    uint32_t names, states; /* most client names and most states shown */
    bool has_words, has_symbols;
} Form;

/* The position in a summary line, which is written from right to left: first to measure it, then to draw it. */
typedef struct Pen {
    Diagram *diagram;
    Point at;
    bool draws;
} Pen;

static void put_text(Pen *pen, TextStyle style, const char *text)
{
    pen->at.x -= diagram_text_width(pen->diagram, style, text);
    if (pen->draws) diagram_label(pen->diagram, pen->at, style, "%s", text);
    pen->at.x -= 10;
}

static void put_share(Pen *pen, const Vantage *vantage, ServiceState state, Form form)
{
    const Theme *colors = &pen->diagram->colors;
    RangeState range = range_state_of(state);
    TextStyle style = {form.size, WEIGHT_BOLD,
                       .color = range_is_harm(range) ? colors->danger_text : colors->text};
    if (vantage->client_count == 0)
        style = (TextStyle){form.size > 18 ? 18 : form.size, .color = colors->text2};
    char text[48];
    bool names_unit = form.states > 1; /* only the leftmost share says what it counts */
    for (uint32_t better = 0; better < state; better++)
        names_unit &= vantage->availability.slots[better] == 0;
    uint32_t slots = vantage->availability.slots[state];
    if (slots == vantage->availability.partial[state])
        snprintf(text, sizeof(text), "%u slot%s: new keys %s", slots, slots == 1 ? "" : "s",
                 range_word(range));
    else if (200 * slots < SLOT_COUNT) /* the percentage would round to 0% */
        snprintf(text, sizeof(text), "%u slot%s %s", slots, slots == 1 ? "" : "s",
                 range_word(range));
    else
        snprintf(text, sizeof(text), "%u%% %s%s",
                 availability_percent(&vantage->availability, state), names_unit ? "of slots " : "",
                 range_word(range));
    put_text(pen, style, text);
    if (!form.has_symbols) return;
    Rect symbol = {pen->at.x - 16, pen->at.y - 9, 18, 18};
    pen->at.x -= 32;
    if (!pen->draws) return;
    if (state == SERVICE_SERVED) symbol_success(pen->diagram, rect_center(symbol), 10);
    else if (state == SERVICE_DEGRADED) symbol_waiting(pen->diagram, rect_center(symbol), 10);
    else symbol_availability(pen->diagram, symbol, range, colors->shard[HUE_AFFECTED]);
}

static void put_line(Pen *pen, const Vantage *vantage, uint32_t others, const char *words,
                     Form form)
{
    TextStyle plain = {form.size > 18 ? 18 : form.size, .color = pen->diagram->colors.text2};
    uint32_t names = vantage->client_count < form.names ? vantage->client_count : form.names;
    char text[32];
    if (vantage->has_waiting && vantage->availability.slots[SERVICE_SERVED] == SLOT_COUNT &&
        form.states > 1)
        put_text(pen,
                 (TextStyle){plain.size, WEIGHT_BOLD, .color = pen->diagram->colors.danger_text},
                 "earlier requests still wait");
    for (uint32_t state = SERVICE_STATE_COUNT, shown = 0; state-- > 0;) {
        if (vantage->availability.slots[state] > 0 && shown++ < form.states)
            put_share(pen, vantage, (ServiceState)state, form);
    }
    if (form.has_words && words[0]) put_text(pen, plain, words);
    else if (vantage->client_count == 0 && form.names > 0) put_text(pen, plain, "From here:");
    snprintf(text, sizeof(text), "+%u", vantage->client_count - names);
    if (names > 0 && names < vantage->client_count) put_text(pen, plain, text);
    for (uint32_t i = names; i-- > 0;) {
        float width = diagram_client_width(pen->diagram, vantage->clients[i]);
        pen->at.x -= width + 18;
        if (pen->draws)
            diagram_client(pen->diagram, vantage->clients[i],
                           (Rect){pen->at.x + 11, pen->at.y - 15, width, 26});
    }
    snprintf(text, sizeof(text), "worst of %u:", vantage->client_count + others);
    if (others > 0 && names > 0) put_text(pen, plain, text);
}

float vantage_draw(Diagram *diagram, const FigureInput *input, const Vantage *vantage,
                   uint32_t others, Rect row)
{
    static const Form forms[] = {{22, VANTAGE_NAMES, 5, true, true},
                                 {18, VANTAGE_NAMES, 5, true, true},
                                 {16, VANTAGE_NAMES, 5, true, true},
                                 {18, 2, 5, false, true},
                                 {18, 2, 5, false, false},
                                 {16, 1, 5, false, false},
                                 {16, 1, 2, false, false},
                                 {16, 1, 1, false, false},
                                 {16, 0, 1, false, false}};
    const char *words = !model_has_observations(input->model) ? "at best:"
                        : vantage->client_count > 0           ? ""
                                                              : "A client here would get:";
    const TraceState *state = &input->model->state;
    HostId client = vantage->clients[0].host;
    char located[OBJECT_TEXT_SIZE];
    /* Add the client's zone: without a partition, nothing else shows at which end of a faulty link the client is. */
    if (vantage->client_count == 1 && client < state->hosts.count &&
        state->hosts.items[client].zone[0] && state->rules.count > 0 &&
        input->model->islands.count <= 1) {
        snprintf(located, sizeof(located), "in %.32s%s%s", state->hosts.items[client].zone,
                 words[0] ? ", " : ":", words);
        words = located;
    }
    Point end = {rect_right(row), rect_center(row).y};
    for (size_t i = 0; i < ARRAY_LENGTH(forms); i++) {
        Pen pen = {diagram, end, false};
        put_line(&pen, vantage, others, words, forms[i]);
        if (pen.at.x + 6 < row.x) continue;
        put_line(&(Pen){diagram, end, true}, vantage, others, words, forms[i]);
        return pen.at.x;
    }
    return end.x;
}

float vantage_draw_worst(Diagram *diagram, const FigureInput *input, Rect row)
{
    const Model *model = input->model;
    HostId observer = model->factions.count > 0 ? model->factions.items[0].first : HOST_NONE;
    Vantages all = {0};
    if (model->is_belief) return rect_right(row);
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostId host = (HostId)i;
        if (!figure_is_client(input, host) || cluster_client_has_stopped(input, host)) continue;
        HostId contact = cluster_client_contact(input, host);
        if (contact == HOST_NONE || !model->hosts.items[contact].is_apart)
            vantages_add(&all, input, host, observer);
    }
    vantages_add_real(&all, input, observer);
    if (all.count == 0) vantages_add(&all, input, HOST_NONE, observer);
    uint32_t others = vantages_keep(&all, 1);
    float left = vantage_draw(diagram, input, all.items, others, row);
    vantages_deinit(&all);
    return left;
}
