/* grid.c -- draws the slot's keys as a grid of cells on the source and the target. A key has the same cell on both. */
#include "viz/figures/migration/parts.h"

#include "viz/figures/migration/orders.h"
#include "viz/scene/request.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define ROWS_MAX        3u
#define COLUMNS_MIN     2u
#define CELL_HEIGHT_MIN 28.0f
#define CELL_HEIGHT_MAX 56.0f
#define RULE_HEIGHT     54.0f
#define WORDS_MAX       16u /* most words of a request that are searched for keys */

/* --- highlights --- */

static bool names_key(const Exchange *exchange, const char *name)
{
    if (name[0] == '\0') return false;
    if (strcmp(figure_text(exchange->key).chars, name) == 0) return true;
    for (uint32_t i = 1; i < WORDS_MAX; i++) {
        if (strcmp(figure_text(request_word(exchange->command, i)).chars, name) == 0) return true;
    }
    return false;
}

/* Whether the node looks up the request's key. It does unless it replies MOVED, for which it needs only the slot. */
static bool looks_up(const MigrationScene *scene, const Exchange *exchange)
{
    if (exchange->has_reply) return exchange->end != CLIENT_REDIRECT || exchange->is_ask;
    const Model *model = scene->input->model;
    return state_runs_node(&model->state.hosts.items[exchange->node]) &&
           (exchange->is_asking || migration_claims(model, exchange->node, scene->migration.slot));
}

static KeyStyle style_of(const MigrationScene *scene, const MigrationKey *key, Side side)
{
    const Chain *chains[] = {&scene->traffic.requests, &scene->traffic.commands};
    KeyStyle state = key->state[side];
    if (state != KEY_SHOWN && state != KEY_ABSENT) return state;
    for (size_t c = 0; c < ARRAY_LENGTH(chains); c++) {
        for (uint32_t i = 0; i < chains[c]->count; i++) {
            const Exchange *exchange = &chains[c]->items[i];
            if (!names_key(exchange, key->name.chars) || !looks_up(scene, exchange)) continue;
            bool is_here = exchange->node == scene->migration.hosts[side];
            if (state == KEY_SHOWN && (is_here || exchange->end == CLIENT_ERROR))
                return KEY_HIGHLIGHTED;
            if (is_here && order_key(exchange->command, scene->migration.slot, 0).size == 0)
                return KEY_MISSED;
        }
    }
    bool is_lit = key->is_new[side] || figure_names(scene->input, key->name.chars);
    return state == KEY_SHOWN && is_lit ? KEY_HIGHLIGHTED : state;
}

/* Adds the key that the client requests to the drawn keys, even if it does not exist, if all keys have names. */
static void add_requested(MigrationScene *scene)
{
    MigrationKeys *keys = &scene->keys;
    const Chain *requests = &scene->traffic.requests;
    if (!keys->counts.is_known || keys->count < counts_total(&keys->counts)) return;
    for (uint32_t i = 0; i < keys->count; i++) {
        if (keys->items[i].name.chars[0] == '\0') return;
    }
    if (requests->count > 0 && request_key_slot(requests->items[0].key) == scene->migration.slot)
        migration_keys_need(keys, requests->items[0].key);
}

/* --- layout --- */

/* Returns the length of the prefix that all names share, up to a separator: that of "{cart58}" in "{cart58}:1". */
static uint32_t shared_prefix(const MigrationKeys *keys)
{
    const char *first = NULL;
    uint32_t size = 0;
    for (uint32_t i = 0; i < keys->count; i++) {
        const char *name = keys->items[i].name.chars;
        uint32_t same = 0;
        if (name[0] == '\0') continue;
        if (!first) size = (uint32_t)strlen(first = name);
        while (same < size && name[same] == first[same]) same++;
        size = same;
    }
    while (size > 0 && !strchr(":}./_-", first[size - 1])) size--;
    return size > 0 && first[size - 1] != '}' ? size - 1 : size;
}

static const char *label_of(const MigrationScene *scene, const MigrationKey *key)
{
    return key->name.chars[0] ? key->name.chars + scene->prefix : "key";
}

static CountText stack_label(uint32_t keys)
{
    CountText label = {""};
    if (keys > 0) snprintf(label.chars, sizeof(label.chars), "+%.20s", count_text(keys).chars);
    return label;
}

static Rect cell_of(const Grid *grid, uint32_t index)
{
    float rows = (float)grid->rows;
    float height = fminf((grid->room.h - grid->gap * (rows - 1)) / rows, CELL_HEIGHT_MAX);
    uint32_t row = index / grid->columns;
    Rect cell = rect_column(grid->room, index % grid->columns, grid->columns, grid->gap);
    cell.y += (float)row * (height + grid->gap);
    cell.h = height;
    return cell;
}

/* Lays out the grid of keys with this many columns, and returns whether the keys' names fit into their cells. */
static bool try_columns(const MigrationScene *scene, uint32_t columns, Grid *grid)
{
    uint32_t total = counts_total(&scene->keys.counts);
    uint32_t count = total > scene->keys.count ? total : scene->keys.count;
    uint32_t most = (uint32_t)fmaxf((grid->room.h + grid->gap) / (CELL_HEIGHT_MIN + grid->gap), 1);
    if (most > ROWS_MAX && columns > 1) most = ROWS_MAX;
    grid->columns = columns;
    grid->rows = count > most * columns ? most : count > 0 ? (count - 1) / columns + 1 : 1;
    grid->shown = count > most * columns ? most * columns - 1 : scene->keys.count;
    if (grid->shown > scene->keys.count) grid->shown = scene->keys.count;
    float widest = 0, room = cell_of(grid, 0).w - 12;
    for (uint32_t i = 0; i < grid->shown; i++)
        widest = fmaxf(widest, diagram_text_width(scene->diagram, (TextStyle){.is_mono = true},
                                                  label_of(scene, &scene->keys.items[i])));
    if (grid->shown < total) {
        TextStyle small = {.size = TEXT_SIZE_SMALL, .is_mono = true};
        widest = fmaxf(widest, diagram_text_width(scene->diagram, small,
                                                  stack_label(total - grid->shown).chars) *
                                       TEXT_SIZE_LABEL / TEXT_SIZE_SMALL +
                                   6);
    }
    grid->text_size = widest <= room ? TEXT_SIZE_LABEL : TEXT_SIZE_SMALL;
    grid->fits = widest * grid->text_size / TEXT_SIZE_LABEL <= room;
    return grid->fits;
}

/* Gives the grid the fewest columns that hold all keys, and returns whether the keys' names fit into their cells. */
static bool fit_columns(const MigrationScene *scene, Grid *grid)
{
    uint32_t total = counts_total(&scene->keys.counts);
    for (uint32_t columns = COLUMNS_MIN;; columns++) {
        bool fits = try_columns(scene, columns, grid);
        if (columns == grid->columns_max ||
            (grid->shown >= total && grid->shown == scene->keys.count))
            return fits;
    }
}

static Grid empty_grid(const MigrationLayout *layout)
{
    Rect card = layout->cards[SIDE_SOURCE];
    float above = CARD_HEADER + 2, below = layout->has_rules ? RULE_HEIGHT : 12;
    Grid grid = {.gap = 8, .columns_max = 4};
    if (card.h < 230) below -= 6;
    if (layout->is_portrait) { /* the boxes of the two nodes are low and wide */
        grid = (Grid){.gap = 5, .columns_max = 6};
        above = CARD_HEADER - 3;
        below = layout->has_rules ? 40 : 12;
    }
    grid.room = (Rect){card.x + CARD_INSET, card.y + above, card.w - 2 * CARD_INSET,
                       fmaxf(card.h - above - below, CELL_HEIGHT_MIN)};
    return grid;
}

/* Lays out the grid of keys. If their names do not fit, the common prefix is removed, and then the cells are widened;
 * the prefix is restored if the wider cells have room for it. */
static Grid lay_out(MigrationScene *scene)
{
    Grid grid = empty_grid(&scene->layout);
    scene->prefix = 0;
    if (fit_columns(scene, &grid)) return grid;
    scene->prefix = shared_prefix(&scene->keys);
    bool fits = fit_columns(scene, &grid);
    while (!fits && grid.columns > COLUMNS_MIN) fits = try_columns(scene, grid.columns - 1, &grid);
    Grid single = grid; /* try a single column, in case the node's box is narrow */
    if (!fits && try_columns(scene, 1, &single) && single.shown >= grid.shown) return single;
    Grid whole = grid;
    uint32_t prefix = scene->prefix;
    scene->prefix = 0;
    if (try_columns(scene, grid.columns, &whole)) return whole;
    scene->prefix = prefix;
    return grid;
}

void migration_plan_grids(MigrationScene *scene)
{
    add_requested(scene);
    scene->grid = lay_out(scene);
    bool shows_all = scene->grid.shown == scene->keys.count && scene->grid.fits;
    if (scene->stream.key) scene->prefix = 0; /* show = "stream" uses unabridged key names */
    if (shows_all || scene->stream.key || scene->layout.frame.w >= FIGURE_AREA.w) return;
    scene->layout.has_rules = false;
    scene->grid = lay_out(scene);
}

/* --- drawing --- */

static Rect on_side(const MigrationScene *scene, Rect cell, Side side)
{
    cell.x += scene->layout.cards[side].x - scene->layout.cards[SIDE_SOURCE].x;
    cell.y += scene->layout.cards[side].y - scene->layout.cards[SIDE_SOURCE].y;
    return cell;
}

static void draw_stack(const MigrationScene *scene, const Grid *grid, Side side, Color on)
{
    const KeyCounts *counts = &scene->keys.counts;
    uint32_t rest = counts_held(counts, side);
    for (uint32_t i = 0; i < grid->shown; i++)
        rest -= rest > 0 && scene->keys.items[i].state[side] != KEY_ABSENT;
    CountText label = stack_label(rest);
    KeyStyle state = rest == 0                   ? KEY_ABSENT
                     : counts->stored[side] > 0  ? KEY_SHOWN
                     : counts->at_risk[side] > 0 ? KEY_AT_RISK
                                                 : KEY_LOST;
    char more[48];
    snprintf(more, sizeof(more), "%s more key%s", count_text(rest).chars, rest == 1 ? "" : "s");
    if (scene->keys.items[0].name.chars[0])
        migration_describe_key(scene, (KeyLook){scene->migration.hosts[side], .state = state},
                               more);
    Rect cell = on_side(scene, cell_of(grid, grid->shown), side);
    diagram_key(scene->diagram,
                (KeyLook){.host = scene->migration.hosts[side],
                          .name = "",
                          .label = label.chars,
                          .state = state,
                          .is_stack = true,
                          .on = on,
                          .size = TEXT_SIZE_SMALL},
                (Rect){cell.x, cell.y, cell.w - 5, cell.h - 5});
}

static void draw_side(const MigrationScene *scene, const Grid *grid, Side side)
{
    Diagram *diagram = scene->diagram;
    HostId host = scene->migration.hosts[side];
    TextStyle text = diagram_card_text(diagram, figure_node_look(scene->input->model, host));
    for (uint32_t i = 0; i < grid->shown; i++) {
        const MigrationKey *key = &scene->keys.items[i];
        KeyLook look = {.host = host,
                        .name = key->name.chars,
                        .state = style_of(scene, key, side),
                        .on = text.on,
                        .size = grid->text_size};
        look.label = look.state == KEY_ABSENT ? "" : label_of(scene, key);
        DiagramObject *object = diagram_key(diagram, look, on_side(scene, cell_of(grid, i), side));
        migration_describe_key(scene, look, look.name);
        if (look.name[0] == '\0') object->id += i + 1;
        if (key->state[side] != KEY_SHOWN) continue;
        snprintf(object->value, sizeof(object->value), "%s", key->values[side].chars);
        if (!key->is_imported[side] || (!key->is_new[side] && look.name[0])) continue;
        object->entrance = ENTRANCE_FLY;
        object->origin = rect_center(on_side(scene, cell_of(grid, i), side == SIDE_SOURCE));
    }
    uint32_t total = counts_total(&scene->keys.counts);
    if (grid->shown < total) draw_stack(scene, grid, side, text.on);
    if (scene->keys.count > 0 || (side == SIDE_TARGET && !scene->keys.counts.is_known)) return;
    if (scene->keys.counts.is_known)
        description_add_text(&diagram->description, TOPIC_KEYS, "The slot has no keys.");
    text.align = ALIGN_CENTER;
    text.width = grid->room.w;
    diagram_label(diagram, rect_center(on_side(scene, grid->room, side)), text, "%s",
                  scene->keys.counts.is_known ? "no keys" : "keys not counted yet")
        ->id += side;
}

void migration_draw_grids(const MigrationScene *scene)
{
    draw_side(scene, &scene->grid, SIDE_SOURCE);
    draw_side(scene, &scene->grid, SIDE_TARGET);
}
