/* shaper.c -- Pango on cairo, see shaper.h. */
#include "viz/sdl/shaper.h"

#include "sim/base/assert.h"
#include "sim/base/mem.h"
#include "viz/draw/letters.h"
#include "viz/sdl/font_search.h"
#include "viz/sdl/stroke_font.h"

#include <pango/pangocairo.h>

#include <math.h>
#include <string.h>

/* Each text is laid out at this size, and cairo scales it: to find fonts for one more size would
 * take Pango longer than a frame may last. */
#define LAYOUT_PX 64
#define WIDTH_MAX 16384 /* px of a text; no frame is wider */

/* A part of a text in one font and one direction. */
typedef struct Stretch {
    PangoItem *item;
    PangoGlyphString *glyphs;
    int width; /* in units of Pango, as all its lengths */
} Stretch;

struct Shaper {
    PangoFontMap *map;
    PangoContext *context;
    PangoFontDescription *fonts[FONT_FACE_COUNT]; /* NULL: stroke_font.h draws this face */
    PangoAttrList *no_ligatures;                  /* for code, which must look as it is typed */
    char *text;                                   /* the last one, as valid UTF-8 */
    FontFace face;                                /* of that text */
    ARRAY_OF(Stretch) stretches;                  /* of that text, from left to right */
    uint32_t prepared;                            /* how many steps of shaper_prepare are done */
};

/* Letters keep their place in x at all sizes; y snaps. */
static void set_options(PangoContext *context)
{
    cairo_font_options_t *options = cairo_font_options_create();
    cairo_font_options_set_antialias(options, CAIRO_ANTIALIAS_GRAY);
    cairo_font_options_set_hint_style(options, CAIRO_HINT_STYLE_SLIGHT);
    cairo_font_options_set_hint_metrics(options, CAIRO_HINT_METRICS_OFF);
    pango_cairo_context_set_font_options(context, options);
    cairo_font_options_destroy(options);
    pango_context_set_round_glyph_positions(context, FALSE);
}

/* The family of the face comes first, and the others supply the characters that it lacks. */
static PangoFontDescription *describe(FontFace face, const char *family)
{
    PangoFontDescription *font = pango_font_description_new();
    char *families = g_strconcat(family, ",", font_search_families(face), NULL);
    pango_font_description_set_family(font, families);
    g_free(families);
    pango_font_description_set_weight(font, (PangoWeight)font_search_weight(face));
    pango_font_description_set_absolute_size(font, LAYOUT_PX * PANGO_SCALE);
    return font;
}

Shaper *shaper_create(const char *const families[FONT_FACE_COUNT])
{
    Shaper *shaper = mem_alloc(NULL, sizeof(*shaper));
    shaper->map = pango_cairo_font_map_new_for_font_type(CAIRO_FONT_TYPE_FT);
    SIM_ASSERT(shaper->map != NULL); /* every cairo that has fontconfig has FreeType */
    shaper->context = pango_font_map_create_context(shaper->map);
    set_options(shaper->context);
    /* No language: else Pango looks for fonts anew for each script. That of the user still counts. */
    pango_context_set_language(shaper->context, pango_language_from_string("xx"));
    shaper->no_ligatures = pango_attr_list_new();
    pango_attr_list_insert(shaper->no_ligatures, pango_attr_font_features_new("liga 0, calt 0"));
    for (int face = 0; face < FONT_FACE_COUNT; face++)
        if (families[face] != NULL) shaper->fonts[face] = describe((FontFace)face, families[face]);
    return shaper;
}

static void clear(Shaper *shaper)
{
    for (uint32_t i = 0; i < shaper->stretches.count; i++) {
        pango_glyph_string_free(shaper->stretches.items[i].glyphs);
        pango_item_free(shaper->stretches.items[i].item);
    }
    array_clear(&shaper->stretches);
    g_free(shaper->text);
    shaper->text = NULL;
}

void shaper_destroy(Shaper *shaper)
{
    if (shaper == NULL) return;
    for (int face = 0; face < FONT_FACE_COUNT; face++)
        pango_font_description_free(shaper->fonts[face]);
    clear(shaper);
    array_deinit(NULL, &shaper->stretches);
    pango_attr_list_unref(shaper->no_ligatures);
    g_object_unref(shaper->context);
    g_object_unref(shaper->map);
    mem_free(NULL, shaper, sizeof(*shaper));
}

static void shape(Shaper *shaper, PangoItem *item, const char *chars, int size)
{
    PangoGlyphString *glyphs = pango_glyph_string_new();
    pango_shape_full(chars + item->offset, item->length, chars, size, &item->analysis, glyphs);
    Stretch stretch = {item, glyphs, pango_glyph_string_get_width(glyphs)};
    array_push(NULL, &shaper->stretches, stretch);
}

char *shaper_make_valid(const char *chars)
{
    char *valid = g_utf8_make_valid(chars, -1);
    GString *text = g_string_sized_new(strlen(valid));
    for (char *at = valid; *at != '\0'; at = g_utf8_next_char(at)) {
        gunichar c = g_utf8_get_char(at);
        bool is_noncharacter = (c >= 0xFDD0 && c <= 0xFDEF) || (c & 0xFFFE) == 0xFFFE;
        g_string_append_unichar(text, is_noncharacter ? 0xFFFD : c);
    }
    g_free(valid);
    return g_string_free(text, FALSE);
}

/* Finds the stretches of a text. PangoLayout would do it, too, but it measures each font by a text
 * of its own first, and that takes longer than a frame may last. */
static void lay_out(Shaper *shaper, FontFace face, const char *chars)
{
    bool is_leftward = letters_run_leftward(chars, (uint32_t)strlen(chars));
    char *valid = shaper_make_valid(chars); /* a key may hold any bytes */
    int size = (int)strlen(valid);
    clear(shaper);
    shaper->text = valid;
    shaper->face = face;
    if (shaper->fonts[face] == NULL) return;
    pango_context_set_font_description(shaper->context, shaper->fonts[face]);
    bool is_mono = face == FONT_MONO || face == FONT_MONO_MEDIUM || face == FONT_MONO_SEMIBOLD;
    GList *items = pango_itemize_with_base_dir(
        shaper->context, is_leftward ? PANGO_DIRECTION_RTL : PANGO_DIRECTION_LTR, valid, 0, size,
        is_mono ? shaper->no_ligatures : NULL, NULL);
    GList *seen = pango_reorder_items(items);
    for (GList *next = seen; next != NULL; next = next->next)
        shape(shaper, next->data, valid, size);
    g_list_free(items);
    g_list_free(seen);
}

/* Of the last text, in px at LAYOUT_PX. */
static double laid_out_width(const Shaper *shaper)
{
    double width = 0;
    if (shaper->fonts[shaper->face] == NULL)
        return stroke_font_width(shaper->face, shaper->text) * LAYOUT_PX;
    for (uint32_t i = 0; i < shaper->stretches.count; i++)
        width += shaper->stretches.items[i].width;
    return width / PANGO_SCALE;
}

float shaper_width(Shaper *shaper, FontFace face, const char *chars)
{
    lay_out(shaper, face, chars);
    return (float)laid_out_width(shaper) / LAYOUT_PX;
}

void shaper_prepare(Shaper *shaper)
{
    static const char *const samples[] = {"\xE4\xB8\xAD", "\xF0\x9F\x98\x80"}; /* 中 and 😀 */
    static const char thai[] = "\xE0\xB9\x84\xE0\xB8\x97\xE0\xB8\xA2"; /* has a dictionary */
    const uint32_t last = ARRAY_LENGTH(samples) * FONT_FACE_COUNT;
    uint32_t step = shaper->prepared;
    if (step > last) return;
    shaper->prepared++;
    if (step < last) {
        lay_out(shaper, (FontFace)(step % FONT_FACE_COUNT), samples[step / FONT_FACE_COUNT]);
    } else {
        uint8_t marks[sizeof(thai)];
        shaper_marks(thai, (uint32_t)sizeof(thai) - 1, marks);
    }
}

static void show_stretches(const Shaper *shaper, double scale, cairo_t *cairo)
{
    double x = 0;
    cairo_save(cairo);
    cairo_scale(cairo, scale, scale);
    if (shaper->fonts[shaper->face] == NULL)
        stroke_font_show(shaper->face, LAYOUT_PX, shaper->text, cairo);
    for (uint32_t i = 0; i < shaper->stretches.count; i++) {
        const Stretch *stretch = &shaper->stretches.items[i];
        PangoGlyphItem glyphs = {.item = stretch->item, .glyphs = stretch->glyphs};
        cairo_move_to(cairo, x / PANGO_SCALE, 0);
        pango_cairo_show_glyph_item(cairo, shaper->text, &glyphs);
        x += stretch->width;
    }
    cairo_restore(cairo);
}

void shaper_show(Shaper *shaper, FontFace face, float size, const char *chars, cairo_t *cairo)
{
    lay_out(shaper, face, chars);
    show_stretches(shaper, (double)size / LAYOUT_PX, cairo);
}

/* ---- masks ---- */

/* A place that surely has room for the text: marks may stand above and below a line. */
static Mask paper_for(const Shaper *shaper, double scale)
{
    double width = laid_out_width(shaper), em = LAYOUT_PX * scale;
    return (Mask){.left = -(int)ceil(em),
                  .top = -(int)ceil(2.5 * em),
                  .width = (int)ceil(fmin(width * scale + 2 * em, WIDTH_MAX)),
                  .height = (int)ceil(4 * em)};
}

/* The text in one colour, grey 0 or 1, on nothing. */
static cairo_surface_t *paint(const Shaper *shaper, const Mask *paper, double scale, double grey)
{
    cairo_surface_t *surface =
        cairo_image_surface_create(CAIRO_FORMAT_ARGB32, paper->width, paper->height);
    cairo_t *cairo = cairo_create(surface);
    cairo_set_source_rgb(cairo, grey, grey, grey);
    cairo_translate(cairo, -paper->left, -paper->top);
    show_stretches(shaper, scale, cairo);
    cairo_destroy(cairo);
    cairo_surface_flush(surface);
    return surface;
}

static const uint32_t *row_of(cairo_surface_t *surface, int y)
{
    const unsigned char *pixels = cairo_image_surface_get_data(surface);
    return (const uint32_t *)(const void *)(pixels +
                                            (ptrdiff_t)y * cairo_image_surface_get_stride(surface));
}

/* The smallest box of the paper that holds all ink; width 0 if there is none. */
static cairo_rectangle_int_t find_ink(cairo_surface_t *black, const Mask *paper)
{
    int left = paper->width, top = paper->height, right = 0, bottom = 0;
    for (int y = 0; y < paper->height; y++) {
        const uint32_t *row = row_of(black, y);
        for (int x = 0; x < paper->width; x++) {
            if (row[x] == 0) continue;
            if (x < left) left = x;
            if (x >= right) right = x + 1;
            if (y < top) top = y;
            bottom = y + 1;
        }
    }
    if (right == 0) return (cairo_rectangle_int_t){0};
    return (cairo_rectangle_int_t){left, top, right - left, bottom - top};
}

/* Takes the coverage from a text in black; returns whether a pixel has a colour of its own. */
static bool copy_coverage(Mask *mask, cairo_surface_t *black, cairo_rectangle_int_t ink)
{
    uint32_t colors = 0;
    for (int y = 0; y < ink.height; y++) {
        const uint32_t *row = row_of(black, ink.y + y) + ink.x;
        uint8_t *coverage = mask->coverage + (ptrdiff_t)y * ink.width;
        for (int x = 0; x < ink.width; x++) {
            coverage[x] = (uint8_t)(row[x] >> 24);
            colors |= row[x] & 0xFFFFFFu;
        }
    }
    return colors != 0;
}

/* Emoji look the same in black and in white; letters differ by as much as they cover. */
static void split_colors(Mask *mask, cairo_surface_t *black, cairo_surface_t *white,
                         cairo_rectangle_int_t ink)
{
    for (int y = 0; y < ink.height; y++) {
        const uint32_t *dark = row_of(black, ink.y + y) + ink.x;
        const uint32_t *bright = row_of(white, ink.y + y) + ink.x;
        ptrdiff_t first = (ptrdiff_t)y * ink.width;
        for (int x = 0; x < ink.width; x++) {
            uint32_t letters = (bright[x] & 0xFFu) - (dark[x] & 0xFFu);
            uint32_t alpha = dark[x] >> 24;
            if (letters > alpha) letters = alpha;
            mask->coverage[first + x] = (uint8_t)letters;
            mask->colors[first + x] = ((alpha - letters) << 24) | (dark[x] & 0xFFFFFFu);
        }
    }
}

void shaper_mask(Shaper *shaper, FontFace face, float size, const char *chars, MaskCache *masks,
                 Mask *mask)
{
    double scale = (double)size / LAYOUT_PX;
    lay_out(shaper, face, chars);
    Mask paper = paper_for(shaper, scale);
    cairo_surface_t *black = paint(shaper, &paper, scale, 0);
    cairo_rectangle_int_t ink = find_ink(black, &paper);
    if (ink.width > 0) {
        mask->left = paper.left + ink.x;
        mask->top = paper.top + ink.y;
        mask_cache_fill(masks, mask, ink.width, ink.height);
        if (copy_coverage(mask, black, ink)) {
            cairo_surface_t *white = paint(shaper, &paper, scale, 1);
            mask_cache_color(masks, mask);
            split_colors(mask, black, white, ink);
            cairo_surface_destroy(white);
        }
    }
    cairo_surface_destroy(black);
}

/* ---- for layout ---- */

void shaper_marks(const char *chars, uint32_t count, uint8_t *marks)
{
    if (!g_utf8_validate(chars, count, NULL)) {
        letters_mark(chars, count, marks);
        return;
    }
    int letters = (int)g_utf8_strlen(chars, count);
    PangoLogAttr *attributes = g_new0(PangoLogAttr, (gsize)letters + 1);
    pango_get_log_attrs(chars, (int)count, -1, pango_language_get_default(), attributes,
                        letters + 1);
    const PangoLogAttr *next = attributes;
    for (uint32_t at = 0, size; at < count; at += size, next++) {
        uint32_t code;
        size = letter_next(chars + at, count - at, &code);
        memset(marks + at, 0, size);
        if (next->is_cursor_position) marks[at] |= LETTER_BEGINS;
        if (next->is_line_break) marks[at] |= LETTER_BREAKS;
    }
    g_free(attributes);
}

void shaper_levels(const char *chars, uint32_t count, bool is_leftward, uint8_t *levels)
{
    memset(levels, is_leftward ? 1 : 0, count);
    if (!g_utf8_validate(chars, count, NULL)) return;
    PangoDirection direction = is_leftward ? PANGO_DIRECTION_RTL : PANGO_DIRECTION_LTR;
    uint8_t *letters = pango_log2vis_get_embedding_levels(chars, (int)count, &direction);
    const uint8_t *next = letters;
    for (uint32_t at = 0, size; at < count; at += size, next++) {
        uint32_t code;
        size = letter_next(chars + at, count - at, &code);
        memset(levels + at, *next, size);
    }
    g_free(letters);
}
