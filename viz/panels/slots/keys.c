/* keys.c -- a picture follows keys to their slots: these cells have a frame and a name. */
#include "viz/panels/slots/slots.h"

#include "sim/base/keyslot.h"
#include "viz/panels/pictures/pictures.h"

#include <stdio.h>

/* By another key, or because it gets most requests. */
static bool has_name(const SlotView *view, const uint16_t *slots, uint32_t count, uint16_t slot)
{
    Rect frame;
    for (uint32_t i = 0; i < count; i++) {
        if (slots[i] == slot) return true;
    }
    return slots_hottest(view, &frame) && view->hottest == slot;
}

/* The slots that the picture has told already. */
static uint32_t slots_told(const SlotView *view, uint16_t slots[SLOTS_KEYS_MAX],
                           TraceText keys[SLOTS_KEYS_MAX])
{
    Picture picture = picture_now(view->model, view->state);
    PictureRow row;
    uint32_t count = 0;
    if (picture.kind != PICTURE_KEY || !picture_row(picture.rows, 0, &row)) return 0;
    if (picture_number(&row, 0, PART_OWNER) < PART_SLOT) return 0;
    for (uint32_t i = 1; i <= SLOTS_KEYS_MAX && picture_row(picture.rows, i, &row); i++) {
        uint16_t slot = keyslot_of(row.cells[0].chars, row.cells[0].size);
        if (has_name(view, slots, count, slot)) continue;
        keys[count] = row.cells[0];
        slots[count++] = slot;
    }
    return count;
}

uint32_t slots_key_frames(const SlotView *view, Rect frames[SLOTS_KEYS_MAX])
{
    uint16_t slots[SLOTS_KEYS_MAX];
    TraceText keys[SLOTS_KEYS_MAX];
    uint32_t count = slots_told(view, slots, keys);
    for (uint32_t i = 0; i < count; i++) frames[i] = slots_cell_frame(view, slots[i]);
    return count;
}

void slots_draw_keys(const SlotView *view, SlotWords *words)
{
    uint16_t slots[SLOTS_KEYS_MAX];
    TraceText keys[SLOTS_KEYS_MAX];
    char chars[80], short_chars[24];
    uint32_t count = slots_told(view, slots, keys);
    for (uint32_t i = 0; i < count; i++) {
        snprintf(chars, sizeof(chars), "%.*s: slot %u", keys[i].size < 40 ? (int)keys[i].size : 40,
                 keys[i].chars, slots[i]);
        snprintf(short_chars, sizeof(short_chars), "slot %u", slots[i]);
        slots_name_cell(view, words, slots_cell_frame(view, slots[i]),
                        slots_cell_color(view, slots[i]), chars, short_chars);
    }
}
