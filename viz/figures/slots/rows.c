/* rows.c -- positions a key, its hash, its slot and the arrows between them; see lookup.h. */
#include "viz/figures/slots/lookup.h"

#include "viz/ui/rect.h"

#include <math.h>

#define HEADING       40.0f
#define ROW_GAP       8.0f
#define TABLE_HEADING 60.0f
#define TABLE_ROW     52.0f
#define BITS_HEIGHT   26.0f
#define CHAIN_BOX     52.0f
#define CHAIN_ARROW   56.0f
#define CHAIN_HEIGHT  (3 * CHAIN_BOX + 2 * CHAIN_ARROW)

static PathRow wide_row(const Lookup *lookup, uint32_t index)
{
    Rect rest = lookup->top;
    float count = (float)lookup->path_count, unit = rest.w / 100;
    rect_take_top(&rest, HEADING);
    float height = floorf(fmaxf(fminf((rest.h - 4) / count - ROW_GAP, PATH_ROW_MAX), 26));
    if (lookup->stage < STAGE_SLOT) { /* the slot is not shown yet, so centre the key and hash */
        float room = lookup->bar.y - rest.y - (height + ROW_GAP) * count;
        bool has_bits = figure_lists(lookup->input, "show", "bits");
        rest.x += unit * (lookup->stage == STAGE_KEY ? 36.5f : has_bits ? 8.5f : 21.5f);
        rest.y += floorf(room * 0.4f);
    }
    rest = (Rect){rest.x, rest.y + (height + ROW_GAP) * (float)index, rest.w, height};
    PathRow row = {.size = roundf(fmaxf(fminf(height * 0.64f, unit * 4), TEXT_SIZE_SMALL))};
    row.key = rect_take_left(&rest, 27 * unit);
    row.first_arrow = rect_inset(rect_take_left(&rest, 15 * unit), unit, 0);
    row.hash = rect_take_left(&rest, 15 * unit);
    row.second_arrow = rect_inset(rect_take_left(&rest, 26 * unit), unit, 0);
    row.slot = rest;
    row.bits = rect_center(row.second_arrow);
    if (lookup->stage >= STAGE_SLOT) /* move the hash's binary digits off the arrow to the slot */
        row.bits.y += height < PATH_ROW_MAX - 12 ? -12.0f : 22.0f;
    return row;
}

static PathRow table_row(const Lookup *lookup, uint32_t index)
{
    Rect rest = lookup->top;
    float count = (float)lookup->path_count;
    float gap = ROW_GAP + (figure_lists(lookup->input, "show", "bits") ? BITS_HEIGHT : 0);
    float height = floorf(fmaxf(fminf((rest.h - TABLE_HEADING) / count - gap, TABLE_ROW), 26));
    float spare = fmaxf(rest.h - TABLE_HEADING - (height + gap) * count, 0);
    rest.y += TABLE_HEADING + floorf(spare / 2) + (height + gap) * (float)index;
    rest.h = height;
    PathRow row = {PATH_TABLE, .size = 24};
    if (lookup->stage < STAGE_SLOT) /* the slot is not shown yet, so centre the key and hash */
        rest.x += lookup->stage == STAGE_KEY ? 122.0f : 64.0f;
    row.slot = rect_take_right(&rest, 92);
    row.second_arrow = rect_inset(rect_take_right(&rest, 36), 4, 0);
    row.hash = rect_take_right(&rest, 78);
    row.first_arrow = rect_inset(rect_take_right(&rest, 36), 4, 0);
    row.key = rest;
    row.bits = (Point){rect_center(row.hash).x, rect_bottom(rest) + BITS_HEIGHT / 2 + 2};
    return row;
}

static PathRow chain_row(const Lookup *lookup)
{
    Rect rest = rect_inset(lookup->top, 74, 0); /* leaves room for the headings at the left */
    rect_take_top(&rest, floorf(fminf((rest.h - CHAIN_HEIGHT) / 2, 12)));
    PathRow row = {PATH_CHAIN, .size = 32};
    row.key = rect_take_top(&rest, CHAIN_BOX);
    row.first_arrow = rect_inset(rect_take_top(&rest, CHAIN_ARROW), 0, 6);
    row.hash = rect_take_top(&rest, CHAIN_BOX);
    row.second_arrow = rect_inset(rect_take_top(&rest, CHAIN_ARROW), 0, 6);
    row.second_arrow.y -= 6; /* the hash has no box around it, so its arrows may come closer */
    row.first_arrow.h += 6;
    row.second_arrow.h += 6;
    row.slot = rect_inset(rect_take_top(&rest, CHAIN_BOX), (rest.w - 150) / 2, 0);
    row.bits = rect_center(row.second_arrow);
    if (lookup->stage >= STAGE_SLOT) row.bits.x -= 116;
    return row;
}

PathRow slots_path_row(const Lookup *lookup, uint32_t index)
{
    if (!lookup->is_portrait) return wide_row(lookup, index);
    bool is_chain = lookup->path_count == 1 && lookup->top.h >= CHAIN_HEIGHT;
    return is_chain ? chain_row(lookup) : table_row(lookup, index);
}
