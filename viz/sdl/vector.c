/* vector.c -- draws a grid of coloured squares ("cells") as vector paths, for PDF and SVG. All cells of a colour are
 * one path, because viewers show a seam between two paths that touch. */
#include "viz/sdl/vector.h"

#include <stdlib.h>

/* Adjacent cells in one row of the grid that have the same colour, merged into one box. */
typedef struct CellRun {
    Color color;
    Box box;
} CellRun;

typedef ARRAY_OF(CellRun) CellRuns;

static Box cells_box(const Canvas *canvas, const DrawItem *item, Box cells)
{
    return (Box){canvas_snap(canvas, item->rect.x + (float)cells.left * item->cell),
                 canvas_snap(canvas, item->rect.y + (float)cells.top * item->cell),
                 canvas_snap(canvas, item->rect.x + (float)cells.right * item->cell),
                 canvas_snap(canvas, item->rect.y + (float)cells.bottom * item->cell)};
}

static void find_runs(const Canvas *canvas, const DrawItem *item, const Color *colors,
                      CellRuns *runs)
{
    for (int row = 0; row < item->rows; row++, colors += item->columns) {
        for (int first = 0, end; first < item->columns; first = end) {
            for (end = first + 1; end < item->columns && colors[end] == colors[first];) end++;
            CellRun run = {colors[first], cells_box(canvas, item, (Box){first, row, end, row + 1})};
            if ((run.color & 0xFF) != 0) array_push(NULL, runs, run);
        }
    }
}

static int compare_runs(const void *left, const void *right)
{
    const CellRun *a = left, *b = right;
    if (a->color != b->color) return a->color < b->color ? -1 : 1;
    return a->box.top != b->box.top ? a->box.top - b->box.top : a->box.left - b->box.left;
}

/* A hairline along the right and the lower edge of each cell that has a colour. */
static void shade_edges(const Canvas *canvas, const DrawItem *item, const CellRuns *runs)
{
    int width = (int)canvas_stroke_width(canvas, 1);
    cairo_save(canvas->cairo);
    for (uint32_t i = 0; i < runs->count; i++) canvas_box_path(canvas, runs->items[i].box);
    cairo_clip(canvas->cairo);
    for (int column = 1; column <= item->columns; column++) {
        Box line = cells_box(canvas, item, (Box){column, 0, column, item->rows});
        line.left -= width;
        canvas_box_path(canvas, line);
    }
    for (int row = 1; row <= item->rows; row++) {
        Box line = cells_box(canvas, item, (Box){0, row, item->columns, row});
        line.top -= width;
        canvas_box_path(canvas, line);
    }
    canvas_source(canvas, color_alpha(item->fill, item->shade));
    cairo_fill(canvas->cairo);
    cairo_restore(canvas->cairo);
}

void vector_cells(const Canvas *canvas, const DrawItem *item, const Color *colors)
{
    CellRuns runs = {0};
    find_runs(canvas, item, colors, &runs);
    if (runs.count == 0) return;
    qsort(runs.items, runs.count, sizeof(*runs.items), compare_runs);
    cairo_new_path(canvas->cairo);
    for (uint32_t i = 0; i < runs.count; i++) {
        canvas_box_path(canvas, runs.items[i].box);
        if (i + 1 < runs.count && runs.items[i + 1].color == runs.items[i].color) continue;
        canvas_source(canvas, runs.items[i].color);
        cairo_fill(canvas->cairo);
    }
    if (item->shade > 0) shade_edges(canvas, item, &runs);
    array_deinit(NULL, &runs);
}
