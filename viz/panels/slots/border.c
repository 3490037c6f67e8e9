/* border.c -- lines between cells of the slot map: borders between owners, and outlines. */
#include "viz/panels/slots/slots.h"

#define OUTLINE 2

typedef struct Pencil {
    const SlotView *view;
    float thickness;
    Color color;
    uint16_t only;         /* just the outline of this shard, or SHARD_NONE */
    uint32_t first, count; /* just the outline of these slots; count 0: between all owners */
} Pencil;

static uint32_t slot_of(const SlotView *view, uint32_t column, uint32_t row)
{
    return view->slot_at[row * MAP_SIDE + column];
}

/* Is the slot one of those that are outlined? */
static bool is_inside(const Pencil *pencil, uint32_t slot)
{
    if (pencil->count > 0) return slot - pencil->first < pencil->count;
    return pencil->view->shard[slot] == pencil->only;
}

/* Between two cells whose sides differ there is a border. */
static uint32_t side_of(const Pencil *pencil, uint32_t slot)
{
    bool is_outline = pencil->count > 0 || pencil->only != SHARD_NONE;
    return is_outline ? is_inside(pencil, slot) : pencil->view->owner[slot];
}

/* A straight piece of border between two columns or rows, `from` to `to` in cells. */
static void draw_piece(const Pencil *pencil, bool is_vertical, uint32_t at, uint32_t from,
                       uint32_t to)
{
    const SlotView *view = pencil->view;
    float t = pencil->thickness, cell = view->cell;
    float across = (float)at * cell - t / 2;
    float along = (float)from * cell - t / 2, length = (float)(to - from) * cell + t;
    Rect rect = {view->map.x + (is_vertical ? across : along),
                 view->map.y + (is_vertical ? along : across), is_vertical ? t : length,
                 is_vertical ? length : t};
    draw_rect(view->ui.list, rect, 0, pencil->color, STROKE_NONE);
}

/* All borders of one direction, straight pieces joined. `line` runs over the gaps between columns
 * (or rows), and over both edges of the map for an outline. */
static void draw_borders(const Pencil *pencil, bool is_vertical)
{
    const SlotView *view = pencil->view;
    uint32_t before[MAP_SIDE]; /* the sides of the line before */
    for (uint32_t line = 0; line < MAP_SIDE; line++) {
        uint32_t start = MAP_SIDE;
        for (uint32_t i = 0; i < MAP_SIDE; i++) {
            uint32_t slot = is_vertical ? slot_of(view, line, i) : slot_of(view, i, line);
            uint32_t side = side_of(pencil, slot);
            bool border = line > 0 && before[i] != side;
            before[i] = side;
            if (border && start == MAP_SIDE) start = i;
            if (!border && start != MAP_SIDE) {
                draw_piece(pencil, is_vertical, line, start, i);
                start = MAP_SIDE;
            }
        }
        if (start != MAP_SIDE) draw_piece(pencil, is_vertical, line, start, MAP_SIDE);
    }
}

/* Rects in the map that lie on its edge have no neighbour there; an outline closes them. */
static void close_outline(const Pencil *pencil)
{
    const SlotView *view = pencil->view;
    for (uint32_t i = 0; i < MAP_SIDE; i++) {
        if (is_inside(pencil, slot_of(view, 0, i))) draw_piece(pencil, true, 0, i, i + 1);
        if (is_inside(pencil, slot_of(view, MAP_SIDE - 1, i)))
            draw_piece(pencil, true, MAP_SIDE, i, i + 1);
        if (is_inside(pencil, slot_of(view, i, 0))) draw_piece(pencil, false, 0, i, i + 1);
        if (is_inside(pencil, slot_of(view, i, MAP_SIDE - 1)))
            draw_piece(pencil, false, MAP_SIDE, i, i + 1);
    }
}

void slots_draw_borders(const SlotView *view, float thickness)
{
    Pencil pencil = {view, thickness, view->palette.theme->panel, SHARD_NONE, 0, 0};
    draw_borders(&pencil, true);
    draw_borders(&pencil, false);
}

static void outline(const Pencil *pencil)
{
    draw_borders(pencil, true);
    draw_borders(pencil, false);
    close_outline(pencil);
}

void slots_outline_shard(const SlotView *view, uint16_t shard)
{
    outline(&(Pencil){view, OUTLINE, view->palette.theme->text, shard, 0, 0});
}

void slots_outline(const SlotView *view, uint32_t first, uint32_t last)
{
    outline(
        &(Pencil){view, OUTLINE, view->palette.theme->text, SHARD_NONE, first, last - first + 1});
}
