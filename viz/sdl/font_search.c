/* font_search.c -- see font_search.h. */
#include "viz/sdl/font_search.h"

#include <fontconfig/fontconfig.h>

static const struct {
    bool is_monospaced;
    int weight;
} faces[FONT_FACE_COUNT] = {
    [FONT_SANS] = {false, 400},          [FONT_SANS_MEDIUM] = {false, 500},
    [FONT_SANS_SEMIBOLD] = {false, 600}, [FONT_SANS_BOLD] = {false, 700},
    [FONT_MONO] = {true, 400},           [FONT_MONO_MEDIUM] = {true, 500},
    [FONT_MONO_SEMIBOLD] = {true, 600},
};

const char *font_search_families(FontFace face)
{
    return faces[face].is_monospaced ? "JetBrains Mono,DejaVu Sans Mono" : "Inter,DejaVu Sans";
}

int font_search_weight(FontFace face)
{
    return faces[face].weight;
}

/* Returns all installed fonts, sorted by how well they match the face, the best first; NULL if there is none. */
static FcFontSet *sort_fonts(FontFace face)
{
    FcResult result;
    FcPattern *pattern = FcNameParse((const FcChar8 *)font_search_families(face));
    if (pattern == NULL) return NULL;
    const char *generic = faces[face].is_monospaced ? "monospace" : "sans-serif";
    FcPatternAddString(pattern, FC_FAMILY, (const FcChar8 *)generic);
    FcPatternAddInteger(pattern, FC_WEIGHT, FcWeightFromOpenType(faces[face].weight));
    FcConfigSubstitute(NULL, pattern, FcMatchPattern);
    FcDefaultSubstitute(pattern);
    FcFontSet *sorted = FcFontSort(NULL, pattern, FcFalse, NULL, &result);
    FcPatternDestroy(pattern);
    return sorted;
}

static bool has_ascii(const FcPattern *font)
{
    FcCharSet *characters = NULL;
    if (FcPatternGetCharSet(font, FC_CHARSET, 0, &characters) != FcResultMatch) return false;
    for (FcChar32 code = ' '; code <= '~'; code++)
        if (!FcCharSetHasChar(characters, code)) return false;
    return true;
}

/* A bitmap font is unusable, and so is one without all of ASCII, such as an emoji font. */
bool font_search(FontFace face, Text *family)
{
    FcFontSet *sorted = sort_fonts(face);
    bool is_found = false;
    if (sorted == NULL) return false;
    for (int i = 0; i < sorted->nfont && !is_found; i++) {
        FcChar8 *name = NULL;
        FcBool is_outline = FcFalse;
        FcPatternGetBool(sorted->fonts[i], FC_OUTLINE, 0, &is_outline);
        is_found = is_outline && has_ascii(sorted->fonts[i]) &&
                   FcPatternGetString(sorted->fonts[i], FC_FAMILY, 0, &name) == FcResultMatch;
        if (is_found) text_append(family, "%s", (const char *)name);
    }
    FcFontSetDestroy(sorted);
    return is_found;
}
