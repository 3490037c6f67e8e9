/* client_map.c -- while slots move, a client has a card: its own small slot map, and what it knows. Of
 * many slots that is how many of the moves; the map is hatched where it is old. Of one slot it is
 * whose the slot is, by this map, and whether an answer has changed that. */
#include "viz/panels/stage/stage.h"
#include "viz/scene/secret.h"

#include "sim/base/bitset.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <stdio.h>

#define WIDTH_MANY 296.0f
#define WIDTH_ONE  276.0f
#define HEIGHT     84.0f
#define LINE       20.0f /* more with many slots: how often the client is sent on */
#define PADDING    10.0f
#define DROP       18.0f /* below the row of boxes, as far as the legend */
#define SIDE       64u   /* cells; each stands for 2 x 2 of the slot map */
#define HATCH      4u    /* cells from one stripe to the next */
#define FRAME      7.0f  /* round the slot that moves */

typedef struct Cards {
    uint32_t count;
    HostId clients[STAGE_CARDS_MAX];
} Cards;

/* Cards are for those who work now, where there is room for them. */
static Cards find_cards(const Stage *stage)
{
    uint64_t lately[BITSET_WORDS_HOSTS];
    Cards cards = {0};
    bool has_room = !stage->map.is_low && stage->map.seats.taken >= 1;
    if (!has_room || !(stage->many || stage->has_moving)) return cards;
    many_clients(stage->model, stage->state, lately);
    uint32_t end = stage->map.hosts + stage->map.clients;
    for (uint32_t i = 0; i < end; i++) {
        if (!bitset_has(lately, i)) continue;
        if (cards.count == STAGE_CARDS_MAX) return (Cards){0};
        cards.clients[cards.count++] = (HostId)i;
    }
    return cards;
}

/* Over the boxes of the clients, side by side. */
static Rect card_rect(const Stage *stage, const Cards *cards, uint32_t index)
{
    float middle = 0, bottom = 0, width = stage->many ? WIDTH_MANY : WIDTH_ONE;
    for (uint32_t i = 0; i < cards->count; i++) {
        Rect box = stage_client_box(stage, cards->clients[i]);
        middle += rect_center(box).x / (float)cards->count;
        bottom = rect_bottom(box) + DROP;
    }
    Rect boxes = stage->map.steps.boxes; /* of an operation in steps, below the clients */
    if (boxes.h > 0 && bottom > boxes.y - PADDING / 2) bottom = boxes.y - PADDING / 2;
    float all = (float)cards->count * (width + PADDING) - PADDING;
    float x = middle - all / 2 + (float)index * (width + PADDING);
    float height = HEIGHT + (stage->many ? LINE : 0);
    return (Rect){x, bottom - height, width, height};
}

uint32_t stage_client_cards(const Stage *stage, Rect out[STAGE_CARDS_MAX])
{
    Cards cards = find_cards(stage);
    for (uint32_t i = 0; i < cards.count; i++) out[i] = card_rect(stage, &cards, i);
    return cards.count;
}

Rect stage_client_area(const Stage *stage, HostId client)
{
    Cards cards = find_cards(stage);
    for (uint32_t i = 0; i < cards.count; i++) {
        if (cards.clients[i] == client) return card_rect(stage, &cards, i);
    }
    return stage_client_box(stage, client);
}

bool stage_has_client_card(const Stage *stage, HostId client)
{
    Cards cards = find_cards(stage);
    for (uint32_t i = 0; i < cards.count; i++) {
        if (cards.clients[i] == client) return true;
    }
    return false;
}

/* ---- the small map ---- */

static Color color_of(const Stage *stage, HostId host)
{
    const Theme *theme = stage->theme;
    if (host >= stage->model->hosts.count) return theme->well;
    Color fill, ink;
    shard_hue(&stage->palette, stage->model->hosts.items[host].shard, &fill, &ink);
    return color_mix(fill, theme->panel, 0.3f);
}

static void draw_map(const Stage *stage, const ClientMap *map, Point at)
{
    Color colors[SIDE * SIDE];
    for (uint32_t row = 0; row < SIDE; row++) {
        for (uint32_t column = 0; column < SIDE; column++) {
            uint16_t slot = (uint16_t)(row * 2 * 2 * SIDE + column * 2);
            HostId host = clientmap_host(map, slot);
            bool is_old = host != stage->model->holder_host[slot];
            Color color = color_of(stage, host);
            bool is_stripe = is_old && (row + column) % HATCH < HATCH / 2;
            colors[row * SIDE + column] =
                is_stripe ? color_mix(color, stage->theme->white, 0.7f) : color;
        }
    }
    draw_cells(stage->list, at, SIDE, SIDE, 1, colors, 0, stage->theme->panel);
}

/* The slot that moves, in the hue of whom the client holds for its owner. */
static void frame_slot(const Stage *stage, const ClientMap *map, Point at)
{
    uint16_t slot = stage->moving.slot;
    float x = at.x + (float)(slot % (2 * SIDE)) / 2, y = at.y + (float)(slot / (2 * SIDE)) / 2;
    Rect frame = {x - FRAME / 2, y - FRAME / 2, FRAME, FRAME};
    if (frame.x < at.x) frame.x = at.x;
    if (frame.y < at.y) frame.y = at.y;
    draw_rect(stage->list, frame, 0, color_of(stage, clientmap_host(map, slot)),
              stroke_solid(stage->theme->white, 1.5f));
}

/* ---- the words ---- */

/* How the client was sent on last for the slot that moves; NULL: it was not. */
static const Redirect *last_redirect(const Stage *stage, HostId client)
{
    const RunIndex *index = stage->state->index;
    if (!index || stage->model->migration.nodes.count == 0) return NULL;
    SimTime since = stage->model->migration.nodes.items[0].since;
    uint32_t end, first = run_index_redirects(index, stage->model->state.seq, since, &end);
    while (end-- > first) {
        const Redirect *redirect = &index->redirects.items[end];
        if (redirect->client == client && redirect->slot == stage->moving.slot) return redirect;
    }
    return NULL;
}

static const char *news_of(const Stage *stage, HostId client, HostId owner)
{
    const Redirect *last = last_redirect(stage, client);
    if (!stage->moving.is_over) return last ? "ASK does not change it" : "no redirect yet";
    if (owner != stage->moving.target) return "the entry is stale";
    return last && !last->ask ? "updated by MOVED" : "map refreshed";
}

static void one_slot_words(const Stage *stage, HostId client, Rect inside)
{
    char words[64];
    const ClientMap *map = &stage->model->state.hosts.items[client].client_map;
    HostId owner = clientmap_host(map, stage->moving.slot);
    if (secret_owners(stage->model, stage->state)) return;
    if (owner == HOST_NONE)
        snprintf(words, sizeof(words), "map: %u → no owner", stage->moving.slot);
    else
        snprintf(words, sizeof(words), "map: %u → %s", stage->moving.slot,
                 stage_host_name(stage, owner));
    label_in(&stage->ui, rect_take_top(&inside, 22), ALIGN_LEFT, 0, TYPE_BODY, stage->theme->text,
             words);
    label_in(&stage->ui, rect_take_top(&inside, 20), ALIGN_LEFT, 0, TYPE_BODY, stage->theme->text3,
             news_of(stage, client, owner));
}

uint32_t stage_known_moves(const Stage *stage, HostId client)
{
    uint32_t behind[HOSTS_MAX], moved = stage->many->moved;
    model_unheard(stage->model, behind);
    return behind[client] < moved ? moved - behind[client] : 0;
}

static void many_slots_words(const Stage *stage, HostId client, Rect inside)
{
    const Ui *ui = &stage->ui;
    uint32_t moved = stage->many->moved, known = stage_known_moves(stage, client);
    ManySentOn sent = many_sent_on(stage->model, stage->state, client);
    char words[48];
    snprintf(words, sizeof(words), "%u", known);
    Rect line = rect_take_top(&inside, 26);
    if (moved > 0) { /* slots that go at once have not gone at first */
        label_in(ui, line, ALIGN_LEFT, 0, TYPE_CLOCK, stage->theme->text, words);
        line.x += label_width(ui, TYPE_CLOCK, words) + 8;
        snprintf(words, sizeof(words), "of %u moves known", moved);
        label_draw(ui, (Point){line.x, label_middle(ui, line, TYPE_CLOCK)}, ALIGN_LEFT, TYPE_BODY,
                   stage->theme->text2, words);
    }
    label_in(ui, rect_take_top(&inside, 20), ALIGN_LEFT, 0, TYPE_BODY, stage->theme->text3,
             known < moved ? "hatched: stale entries" : "its map is up to date");
    snprintf(words, sizeof(words), "%u MOVED/s, %u ASK/s", sent.moved, sent.asked);
    label_in(ui, rect_take_top(&inside, LINE), ALIGN_LEFT, 0, TYPE_BODY, stage->theme->text2,
             words);
}

/* Its name, and how much it works. */
static void draw_head(const Stage *stage, HostId client, Rect line)
{
    char pace[32];
    const Theme *theme = stage->theme;
    bool is_bad = stage_client_pace(stage, client, pace);
    label_in(&stage->ui, line, ALIGN_RIGHT, 0, TYPE_TABLE,
             is_bad ? theme->danger_text : theme->text2, pace);
    line.w -= label_width(&stage->ui, TYPE_TABLE, pace) + 8;
    label_in(&stage->ui, line, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->text,
             stage_host_name(stage, client));
}

void stage_draw_client_cards(const Stage *stage)
{
    Cards cards = find_cards(stage);
    if (cards.count == 0) return;
    for (uint32_t i = 0; i < cards.count; i++) {
        HostId client = cards.clients[i];
        Rect card = card_rect(stage, &cards, i);
        bool is_chosen = stage->state->selected == client;
        const ClientMap *map = &stage->model->state.hosts.items[client].client_map;
        draw_rect(stage->list, card, 8, stage->theme->raised,
                  stroke_solid(is_chosen ? stage->theme->text : stage->theme->line2,
                               is_chosen ? 1.5f : 1));
        Rect inside = rect_inset(card, PADDING, PADDING);
        Point at = {inside.x, inside.y};
        draw_map(stage, map, at);
        if (!stage->many) frame_slot(stage, map, at);
        rect_take_left(&inside, (float)SIDE + 12);
        draw_head(stage, client, rect_take_top(&inside, 20));
        if (stage->many) many_slots_words(stage, client, inside);
        else one_slot_words(stage, client, inside);
    }
}
