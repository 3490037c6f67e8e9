/* key.c -- from a key to its owner: letters, their CRC16, its last 14 bits, the slot, the node that
 * owns it (protocol.md §1.1, §1.2). Two or three keys stand side by side. */
#include "viz/panels/pictures/pictures.h"

#include "sim/base/keyslot.h"
#include "sim/base/utf8.h"
#include "viz/scene/panel.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define KEYS_MAX   3u
#define PARTS      5u
#define NAMES      150.0f /* column of words at the left */
#define NAMES_LOW  96.0f
#define LETTER     54.0f
#define LETTER_LOW 14.0f /* with less room the key is one text */
#define BIT        36.0f
#define BITS       16u
#define BITS_CUT   2u
#define COLUMN_GAP 24.0f
#define APPEARS    (400 * SIM_MS)
#define FALLS      (900 * SIM_MS)
#define FALL_WAY   0.30f /* of a row's height */

typedef struct KeyWay { /* all that the picture tells of one key */
    TraceText key;
    KeyPart part;
    uint16_t number, slot;
    HostId owner;
    uint32_t first, last; /* the slots of the owner round this one */
} KeyWay;

static KeyWay way_of(const Picture *picture, TraceText key)
{
    const HostId *holder = picture->model->holder_host;
    KeyWay way = {.key = key, .part = keyslot_part(key.chars, key.size)};
    way.number = keyslot_crc16(key.chars + way.part.start, way.part.size);
    way.slot = keyslot_of(key.chars, key.size);
    way.owner = holder[way.slot];
    way.first = way.last = way.slot;
    while (way.first > 0 && holder[way.first - 1] == way.owner) way.first--;
    while (way.last + 1 < SLOT_COUNT && holder[way.last + 1] == way.owner) way.last++;
    return way;
}

static void draw_letters(const Picture *picture, const KeyWay *way, Rect cell)
{
    const Theme *theme = picture->ui.theme;
    Slice key = {way->key.chars, way->key.size};
    uint32_t letters = utf8_length(key), at = 0;
    float side = fminf(fminf(LETTER, cell.h * 0.7f), cell.w / (float)(letters ? letters : 1));
    float x = cell.x + (cell.w - side * (float)letters) / 2, y = cell.y + (cell.h - side) / 2;
    if (side < LETTER_LOW) {
        char chars[256];
        snprintf(chars, sizeof(chars), "%.*s", (int)way->key.size, way->key.chars);
        label_in(&picture->ui, cell, ALIGN_CENTER, 0, TYPE_VALUE_MONO, theme->text, chars);
        return;
    }
    while (at < way->key.size) {
        char letter[5] = {0};
        uint32_t size = utf8_size_at(key, at);
        memcpy(letter, way->key.chars + at, size);
        bool is_hashed = at >= way->part.start && at < way->part.start + way->part.size;
        Rect box = {x + 1, y, side - 2, side};
        draw_rect(picture->ui.list, box, 4, is_hashed ? theme->raised : COLOR_NONE,
                  is_hashed ? STROKE_NONE : stroke_dashed(theme->line2, 1, 3, 3));
        label_in(&picture->ui, box, ALIGN_CENTER, 0,
                 side > 40   ? TYPE_METRIC
                 : side > 26 ? TYPE_CLOCK
                             : TYPE_VALUE_MONO,
                 is_hashed ? theme->text : theme->text3, letter);
        x += side;
        at += size;
    }
}

/* The first two of 16 bits fall off. */
static void draw_bits(const Picture *picture, const KeyWay *way, Rect cell, bool is_new)
{
    const Theme *theme = picture->ui.theme;
    float side = fminf(fminf(BIT, cell.h * 0.6f), cell.w / BITS);
    float x = cell.x + (cell.w - side * BITS) / 2, y = cell.y + (cell.h - side) / 2;
    float fallen = is_new ? picture_motion(picture, APPEARS, FALLS) : 1;
    TypeRole role = side > 22 ? TYPE_HEADER_MONO : TYPE_TABLE;
    for (uint32_t i = 0; i < BITS; i++) {
        bool is_cut = i < BITS_CUT;
        Rect box = {x + side * (float)i + 1, y, side - 2, side};
        if (is_cut) box.y += fallen * cell.h * FALL_WAY;
        bool is_pale = is_cut && fallen > 0;
        draw_rect(picture->ui.list, box, 3, is_pale ? COLOR_NONE : theme->raised,
                  is_pale ? stroke_dashed(theme->line2, 1, 3, 3) : STROKE_NONE);
        label_in(&picture->ui, box, ALIGN_CENTER, 0, role, is_pale ? theme->text3 : theme->text,
                 way->number >> (BITS - 1 - i) & 1 ? "1" : "0");
    }
}

static void draw_owner(const Picture *picture, const KeyWay *way, Rect cell)
{
    const Ui *ui = &picture->ui;
    char name[64], range[32];
    Color ink;
    if (way->owner == HOST_NONE) {
        label_in(ui, cell, ALIGN_CENTER, 0, TYPE_VALUE, ui->theme->text2, "no owner");
        return;
    }
    Color fill = picture_hue(picture, way->owner, &ink);
    snprintf(name, sizeof(name), "%s", panel_host(picture->model, way->owner));
    snprintf(range, sizeof(range), "owns %u–%u", way->first, way->last);
    float side = fminf(64, cell.h * 0.8f), words = label_width(ui, TYPE_BODY, range);
    float x = cell.x + (cell.w - side - 12 - words) / 2;
    Rect body = {x, cell.y + (cell.h - side) / 2, side, side};
    draw_rect(ui->list, body, side * 0.18f, fill, STROKE_NONE);
    label_in(ui, body, ALIGN_CENTER, 2, TYPE_VALUE, ink, name);
    Rect beside = {x + side + 12, cell.y, words + 4, cell.h};
    label_in(ui, beside, ALIGN_LEFT, 0, TYPE_BODY, ui->theme->text2, range);
}

static void draw_part(const Picture *picture, const KeyWay *way, PicturePart part, Rect cell,
                      bool is_new)
{
    const Theme *theme = picture->ui.theme;
    char number[16];
    switch (part) {
    case PART_KEY: draw_letters(picture, way, cell); break;
    case PART_NUMBER:
        snprintf(number, sizeof(number), "%u", way->number);
        label_in(&picture->ui, cell, ALIGN_CENTER, 0, TYPE_LEDGER, theme->text, number);
        break;
    case PART_BITS: draw_bits(picture, way, cell, is_new); break;
    case PART_SLOT:
        snprintf(number, sizeof(number), "%u", way->slot);
        label_in(&picture->ui, cell, ALIGN_CENTER, 0, TYPE_LEDGER, theme->text, number);
        break;
    case PART_OWNER: draw_owner(picture, way, cell); break;
    }
}

void picture_draw_key(const Picture *picture)
{
    static const char *const names[PARTS] = {"Key", "CRC16", "Last 14 bits", "Slot",
                                             "Owner of the slot"};
    static const char *const short_names[PARTS] = {"key", "CRC16", "last 14 bits", "slot", "owner"};
    const Ui *ui = &picture->ui;
    PictureRow row;
    KeyWay ways[KEYS_MAX];
    uint32_t count = 0;
    if (!picture_row(picture->rows, 0, &row)) return;
    uint32_t upto = (uint32_t)picture_number(&row, 0, PARTS - 1);
    while (count < KEYS_MAX && picture_row(picture->rows, count + 1, &row)) {
        ways[count] = way_of(picture, row.cells[0]);
        count++;
    }
    if (count == 0) return;
    picture_title(picture, count > 1 ? "From keys to their owners" : "From a key to its owner",
                  "each client computes this for itself");
    Rect field = picture_field(picture);
    bool is_narrow = field.w < 700;
    Rect words = rect_take_left(&field, is_narrow ? NAMES_LOW : NAMES + 30);
    float high = field.h / PARTS;
    for (uint32_t part = 0; part <= upto; part++) {
        float y = field.y + high * (float)part;
        bool is_new = part == upto;
        /* The key stands there at once: time may stand at a question about it. */
        float shown = is_new && part > 0 ? picture_motion(picture, 0, APPEARS) : 1;
        if (part > 0) ui_divider_h(ui, words.x, y, words.w + field.w);
        label_in(ui, (Rect){words.x, y, words.w, high}, ALIGN_LEFT, 0, TYPE_BODY, ui->theme->text2,
                 is_narrow ? short_names[part] : names[part]);
        if (shown <= 0) continue;
        for (uint32_t i = 0; i < count; i++) {
            Rect column = rect_column(field, i, count, COLUMN_GAP);
            Rect cell = {column.x, y - (1 - shown) * high / 3, column.w, high};
            draw_part(picture, &ways[i], (PicturePart)part, cell, is_new);
        }
    }
}
