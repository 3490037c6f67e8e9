/* font.c -- opens faces by SDL_ttf, measures and rasterises texts, keeps both; see font.h. */
#include "viz/sdl/font.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/mem.h"
#include "sim/base/text/text.h"
#include "viz/draw/letters.h"
#include "viz/os/report.h"
#include "viz/sdl/font_search.h"
#include "viz/sdl/shaper.h"

#include <SDL_ttf.h>

#include <math.h>
#include <string.h>

/* SDL_ttf takes whole points at a whole resolution: one point at n dpi is n/72 px, which is how we
 * get 12.5 px. */
#define DPI_PER_PX    72
#define MEASURE_PX    1000
#define TEXT_SIZE_MAX 1024u /* bytes of one text; more is a paragraph and belongs wrapped */
#define SIZES_MAX     96u   /* open (face, size) pairs; a frame has about 20 */
#define MASK_BYTES    (24u << 20)
#define WIDTH_BYTES   (4u << 20)

typedef struct SizedFont {
    FontFace face;
    int dpi; /* stands for the size */
    TTF_Font *font;
} SizedFont;

/* A font file in memory: SDL_ttf would read the file anew for every character. */
typedef struct FontFile {
    void *bytes; /* of SDL_LoadFile; NULL: the machine has no font for the face */
    size_t size;
    int index; /* of the font in the file */
    Text family;
} FontFile;

struct FontSet {
    FontFile files[FONT_FACE_COUNT];
    TTF_Font *measure[FONT_FACE_COUNT];
    ARRAY_OF(SizedFont) sized;
    MaskCache *masks;
    MaskCache *widths;
    Shaper *shaper; /* NULL until a text needs it */
};

/* What a mask or a width was made from. */
typedef struct TextKey {
    int32_t face, dpi;
    char chars[TEXT_SIZE_MAX];
} TextKey;

static TTF_Font *open_font(const FontFile *file, int dpi)
{
    SDL_RWops *stream = SDL_RWFromConstMem(file->bytes, (int)file->size);
    TTF_Font *font =
        TTF_OpenFontIndexDPIRW(stream, 1, 1, file->index, (unsigned)dpi, (unsigned)dpi);
    if (font == NULL) return NULL;
    /* Stems keep their place in x, so advances are the same at all sizes; y snaps. */
    TTF_SetFontHinting(font, TTF_HINTING_LIGHT_SUBPIXEL);
    return font;
}

/* A FontAcceptor: loads the file into a FontFile. False if it cannot be read or is damaged. */
static bool load_file(void *state, const FontCandidate *candidate)
{
    FontFile file = {.index = candidate->index};
    file.bytes = SDL_LoadFile(candidate->path, &file.size);
    TTF_Font *font = file.bytes != NULL ? open_font(&file, DPI_PER_PX) : NULL;
    if (font == NULL) {
        SDL_free(file.bytes);
        return false;
    }
    TTF_CloseFont(font);
    text_append(&file.family, "%s", candidate->family);
    *(FontFile *)state = file;
    return true;
}

static void find_faces(FontSet *fonts)
{
    for (int face = 0; face < FONT_FACE_COUNT; face++) {
        if (font_search((FontFace)face, load_file, &fonts->files[face]))
            fonts->measure[face] = open_font(&fonts->files[face], MEASURE_PX * DPI_PER_PX);
    }
    if (fonts->measure[FONT_SANS] == NULL)
        report_error("slotscope-view",
                     "fontconfig knows no font with Latin letters, so text is drawn with a "
                     "built-in one; install Inter and JetBrains Mono, or DejaVu");
}

FontSet *font_set_create(Error *err)
{
    if (TTF_Init() != 0) {
        error_set(err, "SDL_ttf does not start: %s", TTF_GetError());
        return NULL;
    }
    FontSet *fonts = mem_alloc(NULL, sizeof(*fonts));
    fonts->masks = mask_cache_create(MASK_BYTES);
    fonts->widths = mask_cache_create(WIDTH_BYTES);
    find_faces(fonts);
    return fonts;
}

static void close_sized(FontSet *fonts)
{
    for (uint32_t i = 0; i < fonts->sized.count; i++) TTF_CloseFont(fonts->sized.items[i].font);
    array_clear(&fonts->sized);
}

void font_set_destroy(FontSet *fonts)
{
    if (fonts == NULL) return;
    close_sized(fonts);
    array_deinit(NULL, &fonts->sized);
    for (int face = 0; face < FONT_FACE_COUNT; face++) {
        if (fonts->measure[face] != NULL) TTF_CloseFont(fonts->measure[face]);
        SDL_free(fonts->files[face].bytes);
        text_deinit(&fonts->files[face].family);
    }
    mask_cache_destroy(fonts->masks);
    mask_cache_destroy(fonts->widths);
    shaper_destroy(fonts->shaper);
    mem_free(NULL, fonts, sizeof(*fonts));
    TTF_Quit();
}

void font_set_begin_frame(FontSet *fonts)
{
    mask_cache_trim(fonts->masks);
    mask_cache_trim(fonts->widths);
    if (fonts->sized.count > SIZES_MAX) close_sized(fonts);
    if (fonts->shaper != NULL) shaper_prepare(fonts->shaper);
}

/* The face at that size; opened when first asked for. */
static TTF_Font *sized_font(FontSet *fonts, FontFace face, int dpi)
{
    for (uint32_t i = 0; i < fonts->sized.count; i++) {
        SizedFont *sized = &fonts->sized.items[i];
        if (sized->face == face && sized->dpi == dpi) return sized->font;
    }
    TTF_Font *font = open_font(&fonts->files[face], dpi);
    SIM_ASSERT(font != NULL); /* the same file could be opened for measuring */
    array_push(NULL, &fonts->sized, (SizedFont){.face = face, .dpi = dpi, .font = font});
    return font;
}

/* Fills in the key; returns its size. Longer texts are cut at a letter. */
static uint32_t key_init(TextKey *key, FontFace face, int dpi, const char *chars, uint32_t count)
{
    uint32_t size = letters_whole(chars, count < TEXT_SIZE_MAX ? count : TEXT_SIZE_MAX - 1);
    key->face = (int32_t)face;
    key->dpi = dpi;
    memcpy(key->chars, chars, size);
    key->chars[size] = '\0';
    return (uint32_t)offsetof(TextKey, chars) + size + 1;
}

/* ---- texts of other scripts ---- */

/* Can the face draw the text by itself? It must have each letter, and letters that run to the left
 * need more than a face. Control characters and what is no UTF-8 matter to no font. */
static bool is_own(FontSet *fonts, FontFace face, const char *chars)
{
    uint32_t count = (uint32_t)strlen(chars), code;
    if (fonts->measure[face] == NULL) return false;
    for (uint32_t at = 0; at < count;) {
        if ((unsigned char)chars[at] < 0x80) {
            at++;
            continue;
        }
        uint32_t size = letter_next(chars + at, count - at, &code);
        bool is_letter = size > 1;
        if (is_letter && letter_is_leftward(code)) return false;
        if (is_letter && TTF_GlyphIsProvided32(fonts->measure[face], code) == 0) return false;
        at += size;
    }
    return true;
}

static Shaper *shaper_of(FontSet *fonts)
{
    if (fonts->shaper != NULL) return fonts->shaper;
    const char *families[FONT_FACE_COUNT];
    for (int face = 0; face < FONT_FACE_COUNT; face++)
        families[face] =
            fonts->measure[face] != NULL ? text_chars(&fonts->files[face].family) : NULL;
    fonts->shaper = shaper_create(families);
    return fonts->shaper;
}

/* ---- texts of our own fonts ---- */

/* How far the first character reaches to the left of the start, in px; 0 or negative. SDL_ttf
 * shifts the picture by it. */
static int overhang(TTF_Font *font, const char *chars)
{
    uint32_t first = 0;
    if (*chars != '\0') letter_next(chars, (uint32_t)strlen(chars), &first);
    int left = 0;
    if (TTF_GlyphMetrics32(font, first, &left, NULL, NULL, NULL, NULL) != 0) return 0;
    return left < 0 ? left : 0;
}

/* In em. */
static float own_width(TTF_Font *font, const char *chars)
{
    int width = 0;
    if (TTF_SizeUTF8(font, chars, &width, NULL) != 0) width = 0;
    return (float)(width + overhang(font, chars)) / MEASURE_PX;
}

float font_width(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count)
{
    if (count == 0) return 0;
    TextKey key;
    uint32_t key_size = key_init(&key, face, 0, chars, count);
    const Mask *known = mask_cache_find(fonts->widths, &key, key_size);
    if (known != NULL) return known->advance * size;

    Mask *mask = mask_cache_add(fonts->widths, &key, key_size);
    if (is_own(fonts, face, key.chars)) mask->advance = own_width(fonts->measure[face], key.chars);
    else mask->advance = shaper_width(shaper_of(fonts), face, key.chars);
    return mask->advance * size;
}

/* The smallest box that holds all of the surface's ink. */
static SDL_Rect ink_of(const SDL_Surface *surface)
{
    int left = surface->w, top = surface->h, right = 0, bottom = 0;
    for (int y = 0; y < surface->h; y++) {
        const uint32_t *row =
            (const uint32_t *)((const uint8_t *)surface->pixels + (ptrdiff_t)y * surface->pitch);
        for (int x = 0; x < surface->w; x++) {
            if ((row[x] >> 24) == 0) continue;
            if (x < left) left = x;
            if (x >= right) right = x + 1;
            if (y < top) top = y;
            bottom = y + 1;
        }
    }
    return (SDL_Rect){left, top, right - left, bottom - top};
}

static void copy_ink(Mask *mask, const SDL_Surface *surface, SDL_Rect ink)
{
    for (int y = 0; y < ink.h; y++) {
        const uint32_t *row = (const uint32_t *)((const uint8_t *)surface->pixels +
                                                 (ptrdiff_t)(y + ink.y) * surface->pitch);
        uint8_t *coverage = mask->coverage + (ptrdiff_t)y * ink.w;
        for (int x = 0; x < ink.w; x++) coverage[x] = (uint8_t)(row[x + ink.x] >> 24);
    }
}

static void own_mask(FontSet *fonts, TTF_Font *font, const char *chars, Mask *mask)
{
    SDL_Color white = {255, 255, 255, 255};
    SDL_Surface *surface = chars[0] == '\0' ? NULL : TTF_RenderUTF8_Blended(font, chars, white);
    if (surface == NULL) return; /* nothing but signs without width */
    SDL_Rect ink = ink_of(surface);
    if (ink.w > 0) {
        mask_cache_fill(fonts->masks, mask, ink.w, ink.h);
        copy_ink(mask, surface, ink);
        mask->left = ink.x + overhang(font, chars);
        mask->top = ink.y - TTF_FontAscent(font);
    }
    SDL_FreeSurface(surface);
}

const Mask *font_mask(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count)
{
    int dpi = (int)lroundf(size * DPI_PER_PX);
    if (dpi < DPI_PER_PX) dpi = DPI_PER_PX; /* below 1 px there is nothing to see */
    TextKey key;
    uint32_t key_size = key_init(&key, face, dpi, chars, count);
    const Mask *known = mask_cache_find(fonts->masks, &key, key_size);
    if (known != NULL) return known;

    Mask *mask = mask_cache_add(fonts->masks, &key, key_size);
    if (is_own(fonts, face, key.chars)) {
        own_mask(fonts, sized_font(fonts, face, dpi), key.chars, mask);
    } else {
        float px = (float)dpi / DPI_PER_PX;
        shaper_mask(shaper_of(fonts), face, px, key.chars, fonts->masks, mask);
    }
    return mask;
}

void font_show(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count,
               cairo_t *cairo)
{
    TextKey key;
    if (size < 1) return; /* cairo fails for good on a scale of 0 */
    key_init(&key, face, 0, chars, count);
    shaper_show(shaper_of(fonts), face, size, key.chars, cairo);
}
