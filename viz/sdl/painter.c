/* painter.c -- from a draw list to pixels: owns the surface, walks the items, keeps the clip.
 *
 * Always holds: canvas.pixels are the surface's, except while a vector page is painted; the clip lies
 * inside the canvas; cairo's clip and canvas.clip are the same box. */
#include "viz/sdl/painter.h"

#include "sim/base/assert.h"
#include "sim/base/bytes.h"
#include "sim/base/mem.h"
#include "viz/os/output.h"
#include "viz/sdl/canvas.h"
#include "viz/sdl/font.h"
#include "viz/sdl/shape.h"
#include "viz/sdl/shaper.h"
#include "viz/sdl/tile.h"
#include "viz/sdl/vector.h"

#include <SDL.h>

#define CLIP_DEPTH_MAX 32u
#define FRAME_PX_MAX   16384 /* a side; cairo's limit is 32767 */
#define VECTOR_PARTS   32    /* of a px: the device px of a vector canvas */

struct Painter {
    SDL_Surface *surface; /* XRGB8888 */
    cairo_surface_t *target;
    Canvas canvas;
    FontSet *fonts;
    ShapeCache *shapes;
    TileSet *tiles;
    Box clips[CLIP_DEPTH_MAX];
    uint32_t clip_count;
};

static void surface_open(Painter *painter, int width, int height, float scale)
{
    SIM_ASSERT(width > 0);
    SIM_ASSERT(height > 0);
    SIM_ASSERT(width <= FRAME_PX_MAX);
    SIM_ASSERT(height <= FRAME_PX_MAX);
    SIM_ASSERT(scale > 0);
    painter->surface = SDL_CreateRGBSurfaceWithFormat(0, width, height, 32, SDL_PIXELFORMAT_RGB888);
    SIM_ASSERT(painter->surface != NULL); /* out of memory */
    SDL_Surface *surface = painter->surface;
    painter->target = cairo_image_surface_create_for_data(surface->pixels, CAIRO_FORMAT_RGB24,
                                                          width, height, surface->pitch);
    painter->canvas = (Canvas){.pixels = surface->pixels,
                               .width = width,
                               .height = height,
                               .stride = surface->pitch / (int)sizeof(uint32_t),
                               .scale = scale,
                               .clip = {0, 0, width, height},
                               .cairo = cairo_create(painter->target)};
    SIM_ASSERT(cairo_status(painter->canvas.cairo) == CAIRO_STATUS_SUCCESS);
}

static void surface_close(Painter *painter)
{
    if (painter->surface == NULL) return;
    cairo_destroy(painter->canvas.cairo);
    cairo_surface_destroy(painter->target);
    SDL_FreeSurface(painter->surface);
    painter->surface = NULL;
}

Painter *painter_create(int width, int height, float scale)
{
    Painter *painter = mem_alloc(NULL, sizeof(*painter));
    painter->fonts = font_set_create();
    painter->shapes = shape_cache_create();
    painter->tiles = tile_set_create();
    surface_open(painter, width, height, scale);
    return painter;
}

void painter_destroy(Painter *painter)
{
    if (painter == NULL) return;
    surface_close(painter);
    tile_set_destroy(painter->tiles);
    shape_cache_destroy(painter->shapes);
    font_set_destroy(painter->fonts);
    mem_free(NULL, painter, sizeof(*painter));
}

void painter_resize(Painter *painter, int width, int height, float scale)
{
    const Canvas *canvas = &painter->canvas;
    if (canvas->width == width && canvas->height == height && canvas->scale == scale) return;
    surface_close(painter);
    surface_open(painter, width, height, scale);
}

static float measure(void *state, FontFace face, float size, const char *chars, uint32_t count)
{
    return font_width(state, face, size, chars, count);
}

static void mark(void *state, const char *chars, uint32_t count, uint8_t *marks)
{
    (void)state;
    shaper_marks(chars, count, marks);
}

static void find_levels(void *state, const char *chars, uint32_t count, bool is_leftward,
                        uint8_t *levels)
{
    (void)state;
    shaper_levels(chars, count, is_leftward, levels);
}

TextMetrics painter_metrics(Painter *painter)
{
    return (TextMetrics){
        .state = painter->fonts, .width = measure, .marks = mark, .levels = find_levels};
}

/* ---- painting ---- */

static void set_clip(Painter *painter, Box box)
{
    Canvas *canvas = &painter->canvas;
    if (box_is_empty(box)) box = (Box){0, 0, 0, 0};
    canvas->clip = box;
    cairo_reset_clip(canvas->cairo);
    cairo_new_path(canvas->cairo);
    canvas_box_path(canvas, box);
    cairo_clip(canvas->cairo);
}

static void push_clip(Painter *painter, Rect rect)
{
    SIM_ASSERT(painter->clip_count < CLIP_DEPTH_MAX);
    painter->clips[painter->clip_count++] = painter->canvas.clip;
    set_clip(painter, box_intersect(painter->canvas.clip, canvas_box(&painter->canvas, rect)));
}

static void pop_clip(Painter *painter)
{
    SIM_ASSERT(painter->clip_count > 0);
    set_clip(painter, painter->clips[--painter->clip_count]);
}

static void paint_text(Painter *painter, const DrawItem *item, const char *chars)
{
    if (item->count == 0 || (item->fill & 0xFF) == 0) return;
    float x = item->rect.x;
    if (item->align != ALIGN_LEFT) {
        float width = font_width(painter->fonts, item->face, item->size, chars, item->count);
        x -= item->align == ALIGN_CENTER ? width / 2 : width;
    }
    Canvas *canvas = &painter->canvas;
    int left = canvas_snap(canvas, x), baseline = canvas_snap(canvas, item->rect.y);
    float size = item->size * canvas->scale;
    if (canvas_is_vector(canvas)) {
        cairo_save(canvas->cairo);
        cairo_translate(canvas->cairo, left, baseline);
        canvas_source(canvas, item->fill);
        font_show(painter->fonts, item->face, size, chars, item->count, canvas->cairo);
        cairo_restore(canvas->cairo);
        return;
    }
    const Mask *mask = font_mask(painter->fonts, item->face, size, chars, item->count);
    canvas_mask(canvas, mask, left, baseline, item->fill);
}

static void paint_cells(Canvas *canvas, const DrawItem *item, const Color *colors)
{
    if (canvas_is_vector(canvas)) vector_cells(canvas, item, colors);
    else canvas_cells(canvas, item, colors);
}

static void paint_item(Painter *painter, const DrawList *list, const DrawItem *item)
{
    Canvas *canvas = &painter->canvas;
    const Point *points = list->points.items + item->first;
    switch (item->kind) {
    case DRAW_RECT: shape_rect(canvas, painter->shapes, item); break;
    case DRAW_DISC: shape_disc(canvas, painter->shapes, item); break;
    case DRAW_PIE: shape_pie(canvas, item); break;
    case DRAW_ARC: shape_arc(canvas, painter->shapes, item); break;
    case DRAW_LINE: shape_line(canvas, painter->shapes, item, points); break;
    case DRAW_CURVE: shape_curve(canvas, painter->shapes, item, points); break;
    case DRAW_POLYGON: shape_polygon(canvas, item, points); break;
    case DRAW_TEXT: paint_text(painter, item, list->chars.items + item->first); break;
    case DRAW_PATTERN: tile_paint(canvas, painter->tiles, item); break;
    case DRAW_CELLS: paint_cells(canvas, item, list->colors.items + item->first); break;
    case DRAW_CLIP: push_clip(painter, item->rect); break;
    case DRAW_UNCLIP: pop_clip(painter); break;
    }
}

/* Filling the window is the most expensive item of a frame, so it is not done twice. */
static bool repeats_background(const DrawItem *item, Color background)
{
    return item->kind == DRAW_RECT && item->fill == background && (item->stroke.color & 0xFF) == 0;
}

static void paint_tags(Painter *painter, PageTags *tags, const DrawList *list, uint32_t index)
{
    DrawList invisible = {0};
    page_tags_advance(tags, list, index, &invisible);
    for (uint32_t i = 0; i < invisible.items.count; i++)
        paint_item(painter, &invisible, &invisible.items.items[i]);
    draw_deinit(&invisible);
}

/* `tags` is NULL except on a page of a PDF. */
static void paint_list(Painter *painter, const DrawList *list, Color background, PageTags *tags)
{
    Canvas *canvas = &painter->canvas;
    Box all = {0, 0, canvas->width, canvas->height};
    font_set_begin_frame(painter->fonts);
    shape_cache_begin_frame(painter->shapes);
    set_clip(painter, all);
    canvas_fill_box(canvas, all, background | 0xFF);
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (tags) paint_tags(painter, tags, list, i);
        if (i > 0 || !repeats_background(item, background | 0xFF)) paint_item(painter, list, item);
    }
    if (tags) paint_tags(painter, tags, list, list->items.count);
    SIM_ASSERT(painter->clip_count == 0); /* every draw_clip has its draw_unclip */
}

void painter_paint(Painter *painter, const DrawList *list, Color background)
{
    cairo_surface_flush(painter->target);
    paint_list(painter, list, background, NULL);
    cairo_surface_flush(painter->target);
}

void painter_paint_vector(Painter *painter, const DrawList *list, Color background, cairo_t *cairo,
                          PageTags *tags)
{
    Canvas pixels = painter->canvas;
    painter->canvas = (Canvas){.width = pixels.width * VECTOR_PARTS,
                               .height = pixels.height * VECTOR_PARTS,
                               .scale = pixels.scale * VECTOR_PARTS,
                               .cairo = cairo};
    cairo_save(cairo);
    cairo_scale(cairo, 1.0 / VECTOR_PARTS, 1.0 / VECTOR_PARTS);
    paint_list(painter, list, background, tags);
    cairo_restore(cairo);
    painter->canvas = pixels;
}

const uint32_t *painter_pixels(const Painter *painter, int *width, int *height, int *pitch)
{
    *width = painter->canvas.width;
    *height = painter->canvas.height;
    *pitch = painter->surface->pitch;
    return painter->canvas.pixels;
}

static cairo_status_t append_png(void *bytes, const unsigned char *data, unsigned int size)
{
    bytes_put_raw(bytes, data, size);
    return CAIRO_STATUS_SUCCESS;
}

bool painter_save_png(const Painter *painter, const char *path, Error *err)
{
    ByteWriter png = {0};
    cairo_surface_mark_dirty(painter->target);
    cairo_status_t status = cairo_surface_write_to_png_stream(painter->target, append_png, &png);
    bool ok = status == CAIRO_STATUS_SUCCESS ? file_write(path, png.bytes, png.size, err)
                                             : error_set(err, "%s cannot be written: %s", path,
                                                         cairo_status_to_string(status));
    bytes_deinit(&png);
    return ok;
}
