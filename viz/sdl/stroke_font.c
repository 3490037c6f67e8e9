/* stroke_font.c -- see stroke_font.h. */
#include "viz/sdl/stroke_font.h"

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "viz/draw/letters.h"
#include "viz/sdl/font_search.h"

#include <string.h>

#define MEASURE_PX 1000.0
/* cairo's font is scaled down, because it is wider than the fonts that the layouts are designed for. */
#define SIZE_RATIO 0.85

static const char *substitute(uint32_t code)
{
    static const struct {
        uint32_t code;
        const char *ascii;
    } signs[] = {{0x00A0, " "},  {0x00B5, "u"},   {0x00B7, "-"},  {0x00D7, "x"}, {0x2009, " "},
                 {0x2013, "-"},  {0x2014, "-"},   {0x2018, "'"},  {0x2019, "'"}, {0x201C, "\""},
                 {0x201D, "\""}, {0x2026, "..."}, {0x202F, " "},  {0x2039, "<"}, {0x203A, ">"},
                 {0x2190, "<-"}, {0x2192, "->"},  {0x2212, "-"},  {0x2248, "~"}, {0x2260, "!="},
                 {0x2264, "<="}, {0x2265, ">="},  {0x2713, "ok"}, {0x2717, "x"}};
    for (size_t i = 0; i < ARRAY_LENGTH(signs); i++)
        if (signs[i].code == code) return signs[i].ascii;
    return "?";
}

static Text to_ascii(const char *chars)
{
    Text ascii = {0};
    uint32_t count = (uint32_t)strlen(chars);
    for (uint32_t at = 0, size, code; at < count; at += size) {
        size = letter_next(chars + at, count - at, &code);
        if (code >= ' ' && code <= '~') text_append_bytes(&ascii, chars + at, 1);
        else text_append(&ascii, "%s", substitute(code));
    }
    return ascii;
}

static void select_font(cairo_t *cairo, FontFace face, double size)
{
    cairo_font_weight_t weight =
        font_search_weight(face) >= 600 ? CAIRO_FONT_WEIGHT_BOLD : CAIRO_FONT_WEIGHT_NORMAL;
    cairo_font_options_t *options = cairo_font_options_create();
    /* Without hinting, widths are proportional to the size. */
    cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_NONE);
    cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF);
    cairo_set_font_options(cairo, options);
    cairo_font_options_destroy(options);
    cairo_select_font_face(cairo, "@cairo:", CAIRO_FONT_SLANT_NORMAL, weight);
    cairo_set_font_size(cairo, size * SIZE_RATIO);
}

double stroke_font_width(FontFace face, const char *chars)
{
    cairo_text_extents_t extents;
    Text ascii = to_ascii(chars);
    cairo_surface_t *surface = cairo_image_surface_create(CAIRO_FORMAT_A8, 1, 1);
    cairo_t *cairo = cairo_create(surface);
    select_font(cairo, face, MEASURE_PX);
    cairo_text_extents(cairo, text_chars(&ascii), &extents);
    cairo_destroy(cairo);
    cairo_surface_destroy(surface);
    text_deinit(&ascii);
    return extents.x_advance / MEASURE_PX;
}

void stroke_font_show(FontFace face, double size, const char *chars, cairo_t *cairo)
{
    Text ascii = to_ascii(chars);
    cairo_save(cairo);
    select_font(cairo, face, size);
    cairo_move_to(cairo, 0, 0);
    cairo_show_text(cairo, text_chars(&ascii));
    cairo_restore(cairo);
    text_deinit(&ascii);
}
