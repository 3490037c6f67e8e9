/* font.c -- caches the widths and masks that the shaper makes; see font.h. */
#include "viz/sdl/font.h"

#include "sim/base/mem.h"
#include "sim/base/text/text.h"
#include "viz/draw/letters.h"
#include "viz/os/report.h"
#include "viz/sdl/font_search.h"
#include "viz/sdl/shaper.h"

#include <math.h>
#include <string.h>

#define STEPS_PER_PX  72    /* sizes within one step share their masks */
#define TEXT_SIZE_MAX 1024u /* bytes of one text; more is a paragraph and belongs wrapped */
#define MASK_BYTES    (24u << 20)
#define WIDTH_BYTES   (4u << 20)

struct FontSet {
    MaskCache *masks;
    MaskCache *widths;
    Shaper *shaper;
};

/* What a mask or a width was made from. */
typedef struct TextKey {
    int32_t face, steps;
    char chars[TEXT_SIZE_MAX];
} TextKey;

FontSet *font_set_create(void)
{
    Text names[FONT_FACE_COUNT] = {};
    const char *families[FONT_FACE_COUNT];
    for (int face = 0; face < FONT_FACE_COUNT; face++)
        families[face] =
            font_search((FontFace)face, &names[face]) ? text_chars(&names[face]) : NULL;
    if (families[FONT_SANS] == NULL)
        report_error("slotscope-view",
                     "fontconfig knows no font with Latin letters, so text is drawn with a "
                     "built-in one; install Inter and JetBrains Mono, or DejaVu");
    FontSet *fonts = mem_alloc(NULL, sizeof(*fonts));
    *fonts = (FontSet){mask_cache_create(MASK_BYTES), mask_cache_create(WIDTH_BYTES),
                       shaper_create(families)};
    for (int face = 0; face < FONT_FACE_COUNT; face++) text_deinit(&names[face]);
    return fonts;
}

void font_set_destroy(FontSet *fonts)
{
    if (fonts == NULL) return;
    mask_cache_destroy(fonts->masks);
    mask_cache_destroy(fonts->widths);
    shaper_destroy(fonts->shaper);
    mem_free(NULL, fonts, sizeof(*fonts));
}

void font_set_begin_frame(FontSet *fonts)
{
    mask_cache_trim(fonts->masks);
    mask_cache_trim(fonts->widths);
    shaper_prepare(fonts->shaper);
}

/* Fills in the key; returns its size. Longer texts are cut at a letter. */
static uint32_t key_init(TextKey *key, FontFace face, int steps, const char *chars, uint32_t count)
{
    uint32_t size = letters_whole(chars, count < TEXT_SIZE_MAX ? count : TEXT_SIZE_MAX - 1);
    key->face = (int32_t)face;
    key->steps = steps;
    memcpy(key->chars, chars, size);
    key->chars[size] = '\0';
    return (uint32_t)offsetof(TextKey, chars) + size + 1;
}

float font_width(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count)
{
    if (count == 0) return 0;
    TextKey key;
    uint32_t key_size = key_init(&key, face, 0, chars, count);
    const Mask *known = mask_cache_find(fonts->widths, &key, key_size);
    if (known != NULL) return known->advance * size;

    Mask *mask = mask_cache_add(fonts->widths, &key, key_size);
    /* Without this rounding, Pango's own would make a text too wide for a box of exactly its size. */
    mask->advance = roundf(shaper_width(fonts->shaper, face, key.chars) * 1000) / 1000;
    return mask->advance * size;
}

const Mask *font_mask(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count)
{
    int steps =
        (int)lroundf(fmaxf(size, 1) * STEPS_PER_PX); /* below 1 px there is nothing to see */
    TextKey key;
    uint32_t key_size = key_init(&key, face, steps, chars, count);
    const Mask *known = mask_cache_find(fonts->masks, &key, key_size);
    if (known != NULL) return known;

    Mask *mask = mask_cache_add(fonts->masks, &key, key_size);
    shaper_mask(fonts->shaper, face, (float)steps / STEPS_PER_PX, key.chars, fonts->masks, mask);
    return mask;
}

void font_show(FontSet *fonts, FontFace face, float size, const char *chars, uint32_t count,
               cairo_t *cairo)
{
    TextKey key;
    if (size < 1) return; /* cairo fails for good on a scale of 0 */
    key_init(&key, face, 0, chars, count);
    shaper_show(fonts->shaper, face, size, key.chars, cairo);
}
