/* boxes.c -- which server has which keys: a box each, with a square for each key.
 *
 * Without a cluster a client divides the hash of a key by the number of servers, and the remainder names
 * the server: keys fall into their boxes. When there are more servers than the keys were placed for, many
 * keys are looked up on another server than their own: they turn dark.
 *
 * In a cluster the owner of its slot has a key, as the run has it now. Keys of slots that have just moved
 * are bright. */
#include "viz/panels/pictures/pictures.h"

#include "sim/base/bitset.h"
#include "sim/base/keyslot.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define SERVERS_MAX 8u
#define KEYS_MAX    100000u
#define KEY_SIZE    160u
#define GAP         16.0f
#define PADDING     12.0f
#define FALL_ROOM   70.0f /* between the rule and the boxes */
#define FALL_LOW    24.0f
#define RULE        40.0f
#define HEAD        28.0f
#define FALLS       (2000 * SIM_MS)
#define DOTS        10u
#define DOT         5.0f

typedef struct Boxes {
    char before[KEY_SIZE / 2], after[KEY_SIZE / 2];
    uint32_t low, keys, servers, filled;
    bool is_one;
    BoxRule rule;
    HostId hosts[SERVERS_MAX]; /* BOX_SLOTS */
    char names[SERVERS_MAX][32];
    uint32_t held[SERVERS_MAX], missed[SERVERS_MAX]; /* as far as the motion has come */
    ARRAY_OF(Color) cells[SERVERS_MAX];
} Boxes;

static uint32_t hash_of(const Boxes *boxes, uint32_t index, char key[KEY_SIZE])
{
    if (boxes->is_one) snprintf(key, KEY_SIZE, "%s", boxes->before);
    else snprintf(key, KEY_SIZE, "%s%u%s", boxes->before, boxes->low + index, boxes->after);
    KeyPart part = keyslot_part(key, (uint32_t)strlen(key));
    return keyslot_crc16(key + part.start, part.size);
}

static bool read_boxes(const Picture *picture, Boxes *boxes)
{
    PictureRow rule, names;
    if (!picture_row(picture->rows, 0, &rule) || !picture_row(picture->rows, 1, &names))
        return false;
    picture_chars(&rule, 0, boxes->before, sizeof(boxes->before));
    picture_chars(&rule, 1, boxes->after, sizeof(boxes->after));
    boxes->low = (uint32_t)picture_number(&rule, 2, UINT32_MAX);
    uint32_t high = (uint32_t)picture_number(&rule, 3, UINT32_MAX);
    boxes->is_one = high == 0 && boxes->low == 0;
    if (high < boxes->low || high - boxes->low >= KEYS_MAX) return false;
    boxes->keys = high - boxes->low + 1;
    boxes->servers = names.count;
    boxes->rule = (BoxRule)picture_number(&rule, 4, BOX_SLOTS);
    boxes->filled = (uint32_t)picture_number(&rule, 5, names.count);
    for (uint32_t i = 0; i < names.count; i++) {
        picture_chars(&names, i, boxes->names[i], sizeof(boxes->names[i]));
        boxes->hosts[i] = picture_host(picture, boxes->names[i]);
    }
    return boxes->filled > 0;
}

static void place_key(Boxes *boxes, uint32_t server, Color color)
{
    boxes->held[server]++;
    array_push(NULL, &boxes->cells[server], color);
}

/* Keys fall in their order. Once more servers are there, they lie, and those that a client would now
 * look up elsewhere turn dark, in the same order. */
static void place_by_remainder(const Picture *picture, Boxes *boxes, float motion)
{
    const Theme *theme = picture->ui.theme;
    bool falls = boxes->filled == boxes->servers;
    uint32_t until = (uint32_t)(motion * (float)boxes->keys);
    char key[KEY_SIZE];
    for (uint32_t i = 0; i < boxes->keys; i++) {
        if (falls && i >= until) return;
        uint32_t hash = hash_of(boxes, i, key), server = hash % boxes->filled;
        bool is_missed = boxes->rule == BOX_MISSES && i < until && hash % boxes->servers != server;
        boxes->missed[server] += is_missed;
        place_key(boxes, server,
                  is_missed ? theme->line2 : color_mix(theme->invert, theme->panel, 0.2f));
    }
}

/* As the run has it now. What has just come lies on top. */
static void place_by_slot(const Picture *picture, Boxes *boxes, float motion)
{
    uint32_t until = boxes->keys;
    if (boxes->filled == boxes->servers) until = (uint32_t)(motion * (float)boxes->keys);
    const Theme *theme = picture->ui.theme;
    const OperationModel *operation = &picture->model->operation;
    char key[KEY_SIZE];
    ARRAY_OF(uint16_t) slots = {0};
    for (uint32_t i = 0; i < until; i++)
        array_push(NULL, &slots, (uint16_t)(hash_of(boxes, i, key) % SLOT_COUNT));
    for (int turn = 0; turn < 3; turn++) { /* what was here, what has come, what comes now */
        for (uint32_t i = 0; i < until; i++) {
            uint16_t slot = slots.items[i];
            bool has_moved = bitset_has(operation->moved_slots, slot);
            bool is_recent = bitset_has(operation->recent_slots, slot);
            if (turn != (is_recent ? 2 : has_moved ? 1 : 0)) continue;
            for (uint32_t server = 0; server < boxes->servers; server++) {
                Color ink;
                if (boxes->hosts[server] != picture->model->holder_host[slot]) continue;
                Color hue = picture_hue(picture, boxes->hosts[server], &ink);
                boxes->missed[server] += has_moved;
                place_key(boxes, server, is_recent ? color_mix(hue, theme->white, 0.72f) : hue);
                break;
            }
        }
    }
    array_deinit(NULL, &slots);
}

static float choose_cell(const Boxes *boxes, float width, float height)
{
    static const float cells[] = {14, 10, 8, 6, 5, 4, 3, 2, 1.5f, 1};
    uint32_t most = boxes->keys / boxes->filled + boxes->keys / 20 + 1;
    for (uint32_t i = 0; i < ARRAY_LENGTH(cells); i++) {
        uint32_t columns = (uint32_t)(width / cells[i]);
        if (columns == 0) continue;
        if ((float)((most + columns - 1) / columns) * cells[i] <= height) return cells[i];
    }
    return 1;
}

/* They pile up from the bottom. */
static void draw_pile(const Picture *picture, const Boxes *boxes, uint32_t server, Rect inside,
                      float cell)
{
    const Theme *theme = picture->ui.theme;
    ARRAY_OF(Color) pile = {0};
    uint32_t columns = (uint32_t)(inside.w / cell), count = boxes->cells[server].count;
    if (count == 0 || columns == 0) return;
    uint32_t rows = (count + columns - 1) / columns, room = (uint32_t)(inside.h / cell);
    if (rows > room) rows = room;
    for (uint32_t row = rows; row-- > 0;) {
        for (uint32_t i = row * columns; i < (row + 1) * columns; i++)
            array_push(NULL, &pile, i < count ? boxes->cells[server].items[i] : theme->panel);
    }
    Point at = {inside.x, rect_bottom(inside) - (float)rows * cell};
    draw_cells(picture->ui.list, at, (uint16_t)columns, (uint16_t)rows, cell, pile.items,
               cell >= 3 ? 0.35f : 0, theme->panel);
    array_deinit(NULL, &pile);
}

static void slots_words(const Picture *picture, const Boxes *boxes, uint32_t server, char *out,
                        size_t size)
{
    uint32_t slots = 0;
    for (uint32_t i = 0; i < SLOT_COUNT; i++)
        slots += picture->model->holder_host[i] == boxes->hosts[server];
    snprintf(out, size, "%u slots", slots);
}

static void draw_box(const Picture *picture, const Boxes *boxes, uint32_t server, Rect box,
                     float cell)
{
    const Ui *ui = &picture->ui;
    char words[48];
    draw_rect(ui->list, box, 8, ui->theme->panel, stroke_solid(ui->theme->line2, 1));
    Rect inside = rect_inset(box, PADDING, 4);
    Rect head = rect_take_top(&inside, HEAD), foot = rect_take_bottom(&inside, HEAD);
    label_in(ui, head, ALIGN_LEFT, 0, TYPE_VALUE, ui->theme->text, boxes->names[server]);
    if (boxes->rule == BOX_SLOTS) slots_words(picture, boxes, server, words, sizeof(words));
    else snprintf(words, sizeof(words), "remainder %u", server);
    if (label_width(ui, TYPE_BODY, words) + label_width(ui, TYPE_VALUE, boxes->names[server]) + 12 <
        head.w)
        label_in(ui, head, ALIGN_RIGHT, 0, TYPE_BODY, ui->theme->text2, words);
    if (boxes->is_one) return;
    draw_pile(picture, boxes, server, inside, cell);
    snprintf(words, sizeof(words), "%u keys", boxes->held[server]);
    label_in(ui, foot, ALIGN_LEFT, 0, TYPE_BODY_STRONG, ui->theme->text, words);
    if (boxes->missed[server] == 0) return;
    foot.x += label_width(ui, TYPE_BODY_STRONG, words) + 10;
    foot.w = rect_right(inside) - foot.x;
    const char *what = boxes->rule == BOX_SLOTS ? "moved in" : "not found";
    snprintf(words, sizeof(words), "%u %s", boxes->missed[server], what);
    if (label_width(ui, TYPE_BODY, words) <= foot.w)
        label_in(ui, foot, ALIGN_LEFT, 0, TYPE_BODY, ui->theme->text2, words);
}

/* The one key on its way: with its name, from the rule into its box. */
static void draw_key(const Picture *picture, const Boxes *boxes, Rect rule, const Rect *columns,
                     float motion)
{
    char key[KEY_SIZE];
    uint32_t server = hash_of(boxes, 0, key) % boxes->filled;
    Point from = {rect_center(rule).x, rect_bottom(rule) + 14}, to = rect_center(columns[server]);
    Point at = {from.x + (to.x - from.x) * motion, from.y + (to.y - from.y) * motion};
    control_pill_at(&picture->ui, at, 30, false, key);
}

static void draw_falling(const Picture *picture, Rect column, float top, float motion)
{
    float way = column.y - top;
    if (motion <= 0 || motion >= 1 || way <= DOT) return;
    for (uint32_t i = 0; i < DOTS; i++) {
        float part = fmodf(motion * 12 + (float)i / DOTS, 1);
        float x = column.x + column.w * (0.2f + 0.6f * (float)(i * 7 % DOTS) / DOTS);
        draw_rect(picture->ui.list, (Rect){x, top + way * part - DOT, DOT, DOT}, 1,
                  picture->ui.theme->invert, STROKE_NONE);
    }
}

static void rule_words(const Boxes *boxes, char *out, size_t size)
{
    char key[KEY_SIZE];
    if (boxes->rule == BOX_SLOTS) {
        snprintf(out, size, "slot = hash of the key mod 16384");
        return;
    }
    if (!boxes->is_one) {
        snprintf(out, size, "server = hash of the key mod %u", boxes->servers);
        return;
    }
    uint32_t hash = hash_of(boxes, 0, key), by = boxes->servers;
    snprintf(out, size, "hash of %s = %u = %u × %u + %u", key, hash, by, hash / by, hash % by);
}

void picture_draw_boxes(const Picture *picture)
{
    const Ui *ui = &picture->ui;
    Boxes boxes = {0};
    Rect columns[SERVERS_MAX];
    char words[KEY_SIZE + 80];
    if (!read_boxes(picture, &boxes)) return;
    float motion = picture_motion(picture, 0, FALLS);
    bool has_slots = boxes.rule == BOX_SLOTS;
    if (has_slots) place_by_slot(picture, &boxes, motion);
    else place_by_remainder(picture, &boxes, motion);
    picture_title(picture, "Which server has the key?",
                  has_slots ? "a cluster: each slot has an owner"
                            : "no cluster: each client computes the server");
    Rect field = picture_field(picture);
    bool is_low = field.h < STAGE_LOW;
    Rect rule = rect_take_top(&field, RULE);
    rule_words(&boxes, words, sizeof(words));
    draw_rect(ui->list, rule, 8, ui->theme->raised, STROKE_NONE);
    label_in(ui, rule, ALIGN_CENTER, 8, TYPE_VALUE, ui->theme->text, words);
    rect_take_top(&field, is_low ? FALL_LOW : FALL_ROOM);
    for (uint32_t i = 0; i < boxes.servers; i++)
        columns[i] = rect_column(field, i, boxes.servers, GAP);
    float cell = choose_cell(&boxes, columns[0].w - 2 * PADDING, field.h - 2 * HEAD - 8);
    for (uint32_t i = 0; i < boxes.servers; i++) {
        draw_box(picture, &boxes, i, columns[i], cell);
        bool falls = !boxes.is_one && boxes.filled == boxes.servers;
        if (falls) draw_falling(picture, columns[i], rect_bottom(rule) + 4, motion);
        array_deinit(NULL, &boxes.cells[i]);
    }
    if (boxes.is_one) draw_key(picture, &boxes, rule, columns, motion);
}
