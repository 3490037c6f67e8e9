/* tile.c -- renders and keeps the pattern tiles; see tile.h. */
#include "viz/sdl/tile.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/mem.h"
#include "viz/sdl/outline.h"

#include <math.h>

#define TILES_MAX   64u /* a frame has about 10; above this all are made anew */
#define TILE_PX_MAX 160
#define BEND_MAX    0.02 /* of a period */

typedef struct Tile {
    Pattern pattern;
    float period, weight; /* device px */
    Color color;
    cairo_surface_t *surface;
} Tile;

struct TileSet {
    ARRAY_OF(Tile) tiles;
};

TileSet *tile_set_create(void)
{
    return mem_alloc(NULL, sizeof(TileSet));
}

static void tiles_clear(TileSet *tiles)
{
    for (uint32_t i = 0; i < tiles->tiles.count; i++) {
        cairo_surface_destroy(tiles->tiles.items[i].surface);
    }
    array_clear(&tiles->tiles);
}

void tile_set_destroy(TileSet *tiles)
{
    if (tiles == NULL) return;
    tiles_clear(tiles);
    array_deinit(NULL, &tiles->tiles);
    mem_free(NULL, tiles, sizeof(*tiles));
}

/* The smallest number of px that holds a whole number of periods well enough; *count is that
 * number. */
static int tile_size(double period, int *count)
{
    int best = 1;
    double best_bend = 1e9;
    for (int n = 1; n * period <= TILE_PX_MAX || n == 1; n++) {
        double bend = fabs(n * period - round(n * period)) / (n * period);
        if (bend >= best_bend) continue;
        best = n;
        best_bend = bend;
        if (bend <= BEND_MAX / 4) break;
    }
    *count = best;
    int size = (int)round(best * period);
    return size < 1 ? 1 : size;
}

/* An area that begins at cairo's origin, in squares of `step` px. */
typedef struct Grid {
    int columns, rows;
    double step;
} Grid;

/* Lines at 45 (direction -1) or 135 degrees (+1), one step apart along x. */
static void tile_lines(cairo_t *cairo, Grid grid, double width, int direction)
{
    /* They reach beyond the area on all sides, so that corners are covered as the middle is. */
    int top = -2, bottom = grid.rows + 2;
    int first = direction < 0 ? -2 : -bottom, last = grid.columns + (direction < 0 ? bottom : 2);
    cairo_set_line_width(cairo, width);
    for (int x = first; x <= last; x++) {
        cairo_move_to(cairo, (x + direction * top) * grid.step, top * grid.step);
        cairo_line_to(cairo, (x + direction * bottom) * grid.step, bottom * grid.step);
    }
    cairo_stroke(cairo);
}

static void tile_render(cairo_t *cairo, const Tile *tile, Grid grid)
{
    double weight = (double)tile->weight;
    canvas_source(&(Canvas){.cairo = cairo}, tile->color);
    switch (tile->pattern) {
    case PATTERN_NONE: break;
    case PATTERN_HATCH: tile_lines(cairo, grid, weight, -1); break;
    case PATTERN_CROSS_HATCH:
        tile_lines(cairo, grid, weight, -1);
        tile_lines(cairo, grid, weight, 1);
        break;
    }
}

/* The period of a hatch is across its lines; along x it is longer. */
static double tile_step(const Tile *tile)
{
    return (double)tile->period * sqrt(2.0);
}

static cairo_surface_t *tile_create(const Tile *tile)
{
    int count = 1;
    int size = tile_size(tile_step(tile), &count);
    cairo_surface_t *surface = cairo_image_surface_create(CAIRO_FORMAT_ARGB32, size, size);
    cairo_t *cairo = cairo_create(surface);
    tile_render(cairo, tile, (Grid){count, count, (double)size / count});
    cairo_destroy(cairo);
    return surface;
}

static cairo_surface_t *tile_find(TileSet *tiles, Tile wanted)
{
    for (uint32_t i = 0; i < tiles->tiles.count; i++) {
        const Tile *tile = &tiles->tiles.items[i];
        bool is_same = tile->pattern == wanted.pattern && tile->period == wanted.period &&
                       tile->weight == wanted.weight && tile->color == wanted.color;
        if (is_same) return tile->surface;
    }
    if (tiles->tiles.count >= TILES_MAX) tiles_clear(tiles);
    wanted.surface = tile_create(&wanted);
    array_push(NULL, &tiles->tiles, wanted);
    return wanted.surface;
}

/* Fills cairo's path, which lies in the box, with the marks themselves. Viewers would rasterise a
 * repeated tile, and show its seams. */
static void fill_with_marks(cairo_t *cairo, const Tile *tile, Box box)
{
    double step = tile_step(tile);
    double left = floor(box.left / step) * step;
    double top = floor(box.top / step) * step;
    cairo_save(cairo);
    cairo_clip(cairo);
    cairo_translate(cairo, left, top);
    cairo_set_dash(cairo, NULL, 0, 0);
    cairo_set_line_cap(cairo, CAIRO_LINE_CAP_BUTT);
    tile_render(
        cairo, tile,
        (Grid){(int)ceil((box.right - left) / step), (int)ceil((box.bottom - top) / step), step});
    cairo_restore(cairo);
}

void tile_paint(Canvas *canvas, TileSet *tiles, const DrawItem *item)
{
    if (item->period * canvas->scale < 1 || (item->fill & 0xFF) == 0) return;
    Box box = canvas_box(canvas, item->rect);
    Box visible = box_intersect(box, canvas->clip);
    if (box_is_empty(visible)) return;
    cairo_t *cairo = canvas->cairo;
    Tile tile = {.pattern = item->pattern,
                 .period = item->period * canvas->scale,
                 .weight = item->weight * canvas->scale,
                 .color = item->fill};
    double radius = (double)(item->radius * canvas->scale);
    outline_path(cairo,
                 &(Outline){box.left, box.top, box.right, box.bottom, radius < 0 ? 0 : radius});
    if (canvas_is_vector(canvas)) {
        fill_with_marks(cairo, &tile, visible);
        return;
    }
    cairo_set_source_surface(cairo, tile_find(tiles, tile), 0, 0);
    cairo_pattern_set_extend(cairo_get_source(cairo), CAIRO_EXTEND_REPEAT);
    cairo_pattern_set_filter(cairo_get_source(cairo), CAIRO_FILTER_NEAREST);
    cairo_fill(cairo);
}
