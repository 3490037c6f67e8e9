/* canvas.c -- our own pixel loops: boxes, masks, cells; and the rounding to device px. */
#include "viz/sdl/canvas.h"

#include "sim/base/assert.h"

#include <math.h>
#include <string.h>

int canvas_snap(const Canvas *canvas, float value)
{
    /* floor(x + 0.5) and not lround: halves must go the same way left and right of zero. */
    return (int)floorf(value * canvas->scale + 0.5f);
}

float canvas_stroke_width(const Canvas *canvas, float width)
{
    if (width == 1.0f) return fmaxf(1, floorf(canvas->scale));
    return width * canvas->scale;
}

Box canvas_box(const Canvas *canvas, Rect rect)
{
    return (Box){canvas_snap(canvas, rect.x), canvas_snap(canvas, rect.y),
                 canvas_snap(canvas, rect.x + rect.w), canvas_snap(canvas, rect.y + rect.h)};
}

Box canvas_box_rigid(const Canvas *canvas, Rect rect)
{
    int width = canvas_snap(canvas, rect.w);
    int height = canvas_snap(canvas, rect.h);
    /* Rounded from the centre, so that a square stays centred on its node as well as it can. */
    float center_x = (rect.x + rect.w / 2) * canvas->scale;
    float center_y = (rect.y + rect.h / 2) * canvas->scale;
    int left = (int)floorf(center_x - (float)width / 2 + 0.5f);
    int top = (int)floorf(center_y - (float)height / 2 + 0.5f);
    return (Box){left, top, left + width, top + height};
}

static int least(int a, int b)
{
    return a < b ? a : b;
}

static int most(int a, int b)
{
    return a > b ? a : b;
}

Box box_intersect(Box a, Box b)
{
    return (Box){most(a.left, b.left), most(a.top, b.top), least(a.right, b.right),
                 least(a.bottom, b.bottom)};
}

bool box_is_empty(Box box)
{
    return box.left >= box.right || box.top >= box.bottom;
}

void canvas_source(const Canvas *canvas, Color color)
{
    cairo_set_source_rgba(canvas->cairo, ((color >> 24) & 0xFF) / 255.0,
                          ((color >> 16) & 0xFF) / 255.0, ((color >> 8) & 0xFF) / 255.0,
                          (color & 0xFF) / 255.0);
}

void canvas_box_path(const Canvas *canvas, Box box)
{
    cairo_rectangle(canvas->cairo, box.left, box.top, box.right - box.left, box.bottom - box.top);
}

/* ---- blending: red and blue in one word, green in another ---- */

#define RED_BLUE 0x00FF00FFu
#define GREEN    0x0000FF00u

/* source over destination with weight 0..256. */
static inline uint32_t blend(uint32_t destination, uint32_t source, uint32_t weight)
{
    uint32_t rest = 256 - weight;
    uint32_t red_blue =
        ((source & RED_BLUE) * weight + (destination & RED_BLUE) * rest + 0x00800080u) >> 8;
    uint32_t green = ((source & GREEN) * weight + (destination & GREEN) * rest + 0x00008000u) >> 8;
    return 0xFF000000u | (red_blue & RED_BLUE) | (green & GREEN);
}

/* 0..255 to 0..256, so that full coverage is exact. */
static uint32_t weight_of(uint32_t coverage)
{
    return coverage + (coverage >> 7);
}

static uint32_t rgb_of(Color color)
{
    return 0xFF000000u | (color >> 8);
}

static uint32_t alpha_of(Color color)
{
    return color & 0xFFu;
}

#define NARROW 4 /* px below which a call of memcpy does not pay */

/* One row is written px by px, the others are copies of it. */
static void fill_opaque(Canvas *canvas, Box box, uint32_t rgb)
{
    uint32_t *first = canvas->pixels + (ptrdiff_t)box.top * canvas->stride + box.left;
    int width = box.right - box.left;
    for (int y = 0; y < box.bottom - box.top; y++) {
        uint32_t *row = first + (ptrdiff_t)y * canvas->stride;
        if (y > 0 && width >= NARROW) memcpy(row, first, (size_t)width * sizeof(*first));
        else
            for (int x = 0; x < width; x++) row[x] = rgb;
    }
}

#define RUN 8 /* px that are treated at once: most runs of a mask are empty or full */

/* blend() for RUN pixels, byte by byte, in a form that compilers vectorise. */
static inline void blend_run(uint32_t *pixels, uint32_t rgb, uint32_t weight)
{
    uint32_t source[RUN];
    uint8_t over[sizeof(source)], under[sizeof(source)];
    uint16_t part = (uint16_t)weight, rest = (uint16_t)(256 - weight);
    for (int i = 0; i < RUN; i++) source[i] = rgb;
    memcpy(over, source, sizeof(over));
    memcpy(under, pixels, sizeof(under));
    for (size_t i = 0; i < sizeof(under); i++)
        under[i] = (uint8_t)((uint16_t)(over[i] * part + under[i] * rest + 0x80) >> 8);
    memcpy(pixels, under, sizeof(under));
}

/* A translucent box mostly covers a plain background. Of each series of equal rows, only the first is blended. */
static void fill_translucent(Canvas *canvas, Box box, uint32_t rgb, uint32_t weight)
{
    int width = box.right - box.left;
    size_t size = (size_t)width * sizeof(uint32_t);
    for (int y = box.top, count; y < box.bottom; y += count) {
        uint32_t *row = canvas->pixels + (ptrdiff_t)y * canvas->stride + box.left;
        for (count = 1; width >= 2 * RUN && y + count < box.bottom; count++)
            if (memcmp(row, row + (ptrdiff_t)count * canvas->stride, size) != 0) break;
        int x = 0;
        for (; x + RUN <= width; x += RUN) blend_run(row + x, rgb, weight);
        for (; x < width; x++) row[x] = blend(row[x], rgb, weight);
        for (int i = 1; i < count; i++) memcpy(row + (ptrdiff_t)i * canvas->stride, row, size);
    }
}

void canvas_fill_box(Canvas *canvas, Box box, Color color)
{
    Box inside = box_intersect(box, canvas->clip);
    if (box_is_empty(inside) || alpha_of(color) == 0) return;
    if (canvas_is_vector(canvas)) {
        canvas_source(canvas, color);
        cairo_new_path(canvas->cairo);
        canvas_box_path(canvas, inside);
        cairo_fill(canvas->cairo);
        return;
    }
    uint32_t rgb = rgb_of(color);
    uint32_t weight = weight_of(alpha_of(color));
    if (weight == 256) {
        fill_opaque(canvas, inside, rgb);
        return;
    }
    fill_translucent(canvas, inside, rgb, weight);
}

/* A colour that is already multiplied by its alpha, over the destination; `part` is 0..256. */
static uint32_t blend_premultiplied(uint32_t destination, uint32_t source, uint32_t part)
{
    uint32_t result = 0xFF000000u;
    uint32_t rest = 256 - ((weight_of(source >> 24) * part) >> 8);
    for (uint32_t shift = 0; shift < 24; shift += 8) {
        uint32_t over = ((source >> shift) & 0xFFu) * part;
        uint32_t under = ((destination >> shift) & 0xFFu) * rest;
        uint32_t channel = (over + under + 0x80u) >> 8;
        result |= (channel > 0xFF ? 0xFF : channel) << shift;
    }
    return result;
}

/* The part of a mask that has colours of its own; `inside` is where it may be painted. */
static void paint_colors(Canvas *canvas, const Mask *mask, int left, int top, Box inside,
                         uint32_t alpha)
{
    for (int row = inside.top; row < inside.bottom; row++) {
        const uint32_t *colors = mask->colors + (ptrdiff_t)(row - top) * mask->width - left;
        uint32_t *pixels = canvas->pixels + (ptrdiff_t)row * canvas->stride;
        for (int column = inside.left; column < inside.right; column++) {
            if (colors[column] == 0) continue;
            pixels[column] = blend_premultiplied(pixels[column], colors[column], alpha);
        }
    }
}

#define QUAD 4 /* px in a vector */
typedef uint32_t Quad __attribute__((vector_size(QUAD * sizeof(uint32_t))));
typedef uint16_t QuadHalves __attribute__((vector_size(QUAD * sizeof(uint32_t))));

/* One half of blend(): the two channels of each px that lie in RED_BLUE. */
static inline Quad blend_halves(Quad under, uint32_t over, QuadHalves weight)
{
    QuadHalves source = (QuadHalves)((Quad){0} + (over & RED_BLUE));
    return (Quad)((source * weight + (QuadHalves)(under & RED_BLUE) * (256 - weight) + 0x80) >> 8);
}

/* blend() for QUAD pixels, each with its own coverage. */
static inline void blend_quad(uint32_t *pixels, const uint8_t *coverage, uint32_t rgb,
                              uint32_t alpha)
{
    Quad under, covered = {coverage[0], coverage[1], coverage[2], coverage[3]};
    QuadHalves weight = (QuadHalves)(covered | covered << 16);
    weight += weight >> 7;
    if (alpha < 256) weight = weight * (uint16_t)alpha >> 8;
    memcpy(&under, pixels, sizeof(under));
    under = blend_halves(under, rgb, weight) | blend_halves(under >> 8, rgb >> 8, weight) << 8 |
            0xFF000000u;
    memcpy(pixels, &under, sizeof(under));
}

static void blend_row(uint32_t *pixels, const uint8_t *coverage, int count, uint32_t rgb,
                      uint32_t alpha)
{
    Quad opaque = (Quad){0} + rgb;
    int x = 0;
    for (; x + QUAD <= count; x += QUAD) {
        uint32_t any;
        memcpy(&any, coverage + x, sizeof(any));
        if (any == UINT32_MAX && alpha == 256) memcpy(pixels + x, &opaque, sizeof(opaque));
        else if (any != 0) blend_quad(pixels + x, coverage + x, rgb, alpha);
    }
    for (; x < count; x++) {
        if (coverage[x] != 0)
            pixels[x] = blend(pixels[x], rgb, (weight_of(coverage[x]) * alpha) >> 8);
    }
}

void canvas_mask(Canvas *canvas, const Mask *mask, int x, int y, Color color)
{
    int left = x + mask->left;
    int top = y + mask->top;
    Box inside =
        box_intersect((Box){left, top, left + mask->width, top + mask->height}, canvas->clip);
    if (box_is_empty(inside) || alpha_of(color) == 0) return;
    uint32_t rgb = rgb_of(color);
    uint32_t alpha = weight_of(alpha_of(color));
    for (int row = inside.top; row < inside.bottom; row++) {
        const uint8_t *coverage = mask->coverage + (ptrdiff_t)(row - top) * mask->width - left;
        uint32_t *pixels = canvas->pixels + (ptrdiff_t)row * canvas->stride;
        blend_row(pixels + inside.left, coverage + inside.left, inside.right - inside.left, rgb,
                  alpha);
    }
    if (mask->colors != NULL) paint_colors(canvas, mask, left, top, inside, alpha);
}

static void fill_covered(Canvas *canvas, Box box, Color color, uint32_t coverage)
{
    canvas_fill_box(canvas, box, (color & ~0xFFu) | (alpha_of(color) * coverage + 127) / 255);
}

void canvas_mask_stretched(Canvas *canvas, const Mask *mask, Box origins, Color color)
{
    Box clip = canvas->clip;
    int left = origins.left + mask->left, top = origins.top + mask->top;
    int column = mask->width / 2, row = mask->height / 2;
    int more_x = origins.right - origins.left, more_y = origins.bottom - origins.top;
    Box gap = {left + column, top + row, left + column + more_x, top + row + more_y};
    for (int corner = 0; corner < 4; corner++) {
        bool is_right = corner % 2 == 1, is_low = corner >= 2;
        canvas->clip = box_intersect(
            clip, (Box){is_right ? gap.right : clip.left, is_low ? gap.bottom : clip.top,
                        is_right ? clip.right : gap.left, is_low ? clip.bottom : gap.top});
        canvas_mask(canvas, mask, is_right ? origins.right : origins.left,
                    is_low ? origins.bottom : origins.top, color);
    }
    canvas->clip = clip;
    const uint8_t *middle = mask->coverage + (ptrdiff_t)row * mask->width;
    for (int y = 0; y < mask->height && more_x > 0; y++) {
        int at = top + y + (y < row ? 0 : more_y);
        fill_covered(canvas, (Box){gap.left, at, gap.right, at + 1}, color,
                     mask->coverage[(ptrdiff_t)y * mask->width + column]);
    }
    for (int x = 0, end; x < mask->width && more_y > 0; x = end) {
        for (end = x + 1; end < mask->width && middle[end] == middle[x];) end++;
        /* The run that has the middle column includes the gap. */
        fill_covered(canvas,
                     (Box){left + x + (x <= column ? 0 : more_x), gap.top,
                           left + end + (end <= column ? 0 : more_x), gap.bottom},
                     color, middle[x]);
    }
}

/* ---- cells ---- */

/* One row of cells, written once: columns of the cells with their shaded last column. */
static void cells_row(Canvas *canvas, uint32_t *pixels, const DrawItem *item, const Color *colors,
                      bool is_last_line, int shade_px)
{
    uint32_t shade_to = rgb_of(item->fill);
    uint32_t shade = (uint32_t)(item->shade * 256 + 0.5f);
    int left = canvas_snap(canvas, item->rect.x);
    for (uint32_t column = 0; column < item->columns; column++) {
        int right = canvas_snap(canvas, item->rect.x + (float)(column + 1) * item->cell);
        Color color = colors[column];
        int from = most(left, canvas->clip.left);
        int to = least(right, canvas->clip.right);
        uint32_t weight = weight_of(alpha_of(color));
        uint32_t rgb = rgb_of(color);
        uint32_t shaded = shade == 0 ? rgb : blend(rgb, shade_to, shade);
        for (int x = from; x < to; x++) {
            uint32_t source = is_last_line || x >= right - shade_px ? shaded : rgb;
            pixels[x] = weight == 256 ? source : blend(pixels[x], source, weight);
        }
        left = right;
    }
}

static bool are_opaque(const Color *colors, uint32_t count)
{
    Color all = 0xFF;
    for (uint32_t i = 0; i < count; i++) all &= colors[i];
    return all == 0xFF;
}

void canvas_cells(Canvas *canvas, const DrawItem *item, const Color *colors)
{
    SIM_ASSERT(item->count == (uint32_t)item->columns * item->rows);
    /* The shaded line is as thick as a hairline on the screen the theme was drawn for. */
    int shade_px = item->shade > 0 ? most(1, (int)canvas->scale) : 0;
    int top = canvas_snap(canvas, item->rect.y);
    int left = most(canvas_snap(canvas, item->rect.x), canvas->clip.left);
    int right = least(canvas_snap(canvas, item->rect.x + (float)item->columns * item->cell),
                      canvas->clip.right);
    if (left >= right) return;
    for (uint32_t row = 0; row < item->rows; row++) {
        int bottom = canvas_snap(canvas, item->rect.y + (float)(row + 1) * item->cell);
        const Color *row_colors = colors + (size_t)row * item->columns;
        bool is_opaque = are_opaque(row_colors, item->columns);
        int first = most(top, canvas->clip.top);
        for (int y = first; y < least(bottom, canvas->clip.bottom); y++) {
            uint32_t *pixels = canvas->pixels + (ptrdiff_t)y * canvas->stride;
            if (is_opaque && y > first && y != bottom - shade_px)
                memcpy(pixels + left, pixels + left - canvas->stride,
                       (size_t)(right - left) * sizeof(*pixels));
            else cells_row(canvas, pixels, item, row_colors, y >= bottom - shade_px, shade_px);
        }
        top = bottom;
    }
}
