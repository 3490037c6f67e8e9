/* maps.c -- where clients believe the slots to be, side by side: a slot map for each, hatched where it is
 * old. A workload has a map of its own in the trace; the script tells that of a client which it plays
 * itself. */
#include "viz/panels/pictures/pictures.h"

#include "viz/scene/panel.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CLIENTS_MAX 3u
#define SIDE        128u /* cells, as the large slot map has */
#define GAP         24.0f
#define HEAD        28.0f
#define HATCH       6u   /* cells from one stripe to the next */
#define FEW         400u /* so few slots that are known get larger squares, to be seen */

typedef struct Known { /* one client */
    char name[48], words[64];
    HostId host; /* HOST_NONE: the script plays it */
    ClientMap told;
    const ClientMap *map;
    uint32_t known, old; /* slots */
} Known;

/* How often it was sent on by MOVED since the picture began. */
static uint32_t moved(const Picture *picture, HostId client)
{
    const RunIndex *index = picture->state->index;
    uint32_t end, count = 0;
    uint32_t i = run_index_redirects(index, picture->model->state.seq, picture->since, &end);
    for (; i < end; i++)
        count += index->redirects.items[i].client == client && !index->redirects.items[i].ask;
    return count;
}

static bool read_client(const Picture *picture, uint32_t index, Known *known)
{
    PictureRow row;
    const TraceState *state = &picture->model->state;
    if (!picture_row(picture->rows, index, &row)) return false;
    *known = (Known){.host = HOST_NONE};
    known->map = &known->told;
    if (row.count == 1) {
        known->host = (HostId)picture_number(&row, 0, HOSTS_MAX - 1);
        if (known->host >= state->hosts.count) return false;
        known->map = &state->hosts.items[known->host].client_map;
        snprintf(known->name, sizeof(known->name), "%s", panel_host(picture->model, known->host));
        snprintf(known->words, sizeof(known->words), "%u MOVED", moved(picture, known->host));
        return true;
    }
    ClientMap nothing = {0};
    picture_chars(&row, 0, known->name, sizeof(known->name));
    picture_chars(&row, 1, known->words, sizeof(known->words));
    if (row.count < 3 || row.cells[2].size == 0) return true;
    return clientmap_change(NULL, &nothing, row.cells[2], state->hosts.count, &known->told);
}

static void color_cells(const Picture *picture, Known *known, Color colors[SLOT_COUNT])
{
    const Theme *theme = picture->ui.theme;
    uint32_t part = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        const ClientMap *map = known->map;
        while (part < map->count && map->items[part].first <= slot) part++;
        HostId host = part > 0 ? map->items[part - 1].host : HOST_NONE;
        colors[slot] = theme->well;
        if (host == HOST_NONE) continue;
        Color ink;
        bool is_old = host != picture->model->holder_host[slot];
        bool is_stripe = is_old && (slot / SIDE + slot % SIDE) % HATCH < HATCH / 2;
        Color hue = picture_hue(picture, host, &ink);
        colors[slot] = is_stripe ? color_mix(hue, theme->white, 0.7f) : hue;
        known->known++;
        known->old += is_old;
    }
}

/* Each known cell also fills its neighbours that are not known. */
static void enlarge(const Picture *picture, Color colors[SLOT_COUNT])
{
    Color empty = picture->ui.theme->well, from[SLOT_COUNT];
    memcpy(from, colors, sizeof(from));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        uint32_t column = slot % SIDE, row = slot / SIDE;
        if (from[slot] == empty) continue;
        for (uint32_t i = row > 0 ? row - 1 : 0; i <= row + 1 && i < SIDE; i++) {
            for (uint32_t k = column > 0 ? column - 1 : 0; k <= column + 1 && k < SIDE; k++)
                if (colors[i * SIDE + k] == empty) colors[i * SIDE + k] = from[slot];
        }
    }
}

static void draw_client(const Picture *picture, Known *known, Rect column)
{
    const Ui *ui = &picture->ui;
    static const float cells[] = {4, 3, 2.5f, 2, 1.5f, 1};
    Color colors[SLOT_COUNT];
    char words[64];
    float cell = 1, room = fminf(column.w, column.h - 2 * HEAD);
    for (uint32_t i = ARRAY_LENGTH(cells); i-- > 0;)
        cell = cells[i] * (float)SIDE <= room ? cells[i] : cell;
    color_cells(picture, known, colors);
    if (known->known <= FEW) enlarge(picture, colors);
    float side = cell * (float)SIDE;
    Rect block = {column.x + (column.w - side) / 2, column.y + (column.h - side - 2 * HEAD) / 2,
                  side, side + 2 * HEAD};
    Rect head = rect_take_top(&block, HEAD), foot = rect_take_bottom(&block, HEAD);
    label_in(ui, head, ALIGN_LEFT, 0, TYPE_VALUE, ui->theme->text, known->name);
    head.x += label_width(ui, TYPE_VALUE, known->name) + 12;
    head.w = rect_right(block) - head.x;
    if (label_width(ui, TYPE_BODY_STRONG, known->words) <= head.w)
        label_in(ui, head, ALIGN_RIGHT, 0, TYPE_BODY_STRONG, ui->theme->text, known->words);
    draw_cells(ui->list, (Point){block.x, block.y}, SIDE, SIDE, cell, colors, 0, ui->theme->panel);
    draw_rect(ui->list, block, 0, COLOR_NONE, stroke_solid(ui->theme->line2, 1));
    if (known->old > 0) snprintf(words, sizeof(words), "stale: %u", known->old);
    else if (known->known == SLOT_COUNT) snprintf(words, sizeof(words), "knows all slots");
    else if (known->known == 0) snprintf(words, sizeof(words), "knows no slot");
    else snprintf(words, sizeof(words), "knows %u slots", known->known);
    label_in(ui, foot, ALIGN_LEFT, 0, TYPE_BODY, ui->theme->text2, words);
}

void picture_draw_maps(const Picture *picture)
{
    Known known[CLIENTS_MAX];
    uint32_t count = 0;
    picture_title(picture, "What the clients know", "each has its own slot map; hatched: stale");
    while (count < CLIENTS_MAX && read_client(picture, count, &known[count])) count++;
    Rect field = picture_field(picture);
    for (uint32_t i = 0; i < count; i++) {
        draw_client(picture, &known[i], rect_column(field, i, count, GAP));
        array_deinit(NULL, &known[i].told);
    }
}
