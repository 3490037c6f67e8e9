/* autocorrect_signs.c -- what letters beyond ASCII mean outside of strings. */
#include "lua/syntax/autocorrect_reader.h"

#include "sim/base/array.h"

static const Sign signs[] = {
    {0x0085, 0x0085, MEANS_TEXT, "\n"},   {0x00A0, 0x00A0, MEANS_TEXT, " "},
    {0x00AB, 0x00AB, MEANS_DOUBLE, "\""}, {0x00AC, 0x00AC, MEANS_TEXT, " not "},
    {0x00AD, 0x00AD, MEANS_TEXT, ""},     {0x00B4, 0x00B4, MEANS_SINGLE, "'"},
    {0x00B7, 0x00B7, MEANS_TEXT, "*"},    {0x00BB, 0x00BB, MEANS_DOUBLE, "\""},
    {0x00D7, 0x00D7, MEANS_TEXT, "*"},    {0x00F7, 0x00F7, MEANS_TEXT, "/"},
    {0x037E, 0x037E, MEANS_TEXT, ";"},    {0x061C, 0x061C, MEANS_TEXT, ""},
    {0x1680, 0x1680, MEANS_TEXT, " "},    {0x180E, 0x180E, MEANS_TEXT, ""},
    {0x2000, 0x200A, MEANS_TEXT, " "},    {0x200B, 0x200F, MEANS_TEXT, ""},
    {0x2010, 0x2015, MEANS_DASH, "-"},    {0x2018, 0x201B, MEANS_SINGLE, "'"},
    {0x201C, 0x201F, MEANS_DOUBLE, "\""}, {0x2026, 0x2026, MEANS_TEXT, "..."},
    {0x2028, 0x2029, MEANS_TEXT, "\n"},   {0x202A, 0x202E, MEANS_TEXT, ""},
    {0x202F, 0x202F, MEANS_TEXT, " "},    {0x2032, 0x2032, MEANS_SINGLE, "'"},
    {0x2033, 0x2033, MEANS_DOUBLE, "\""}, {0x2039, 0x203A, MEANS_SINGLE, "'"},
    {0x2044, 0x2044, MEANS_TEXT, "/"},    {0x205F, 0x205F, MEANS_TEXT, " "},
    {0x2060, 0x2064, MEANS_TEXT, ""},     {0x2066, 0x206F, MEANS_TEXT, ""},
    {0x2212, 0x2212, MEANS_DASH, "-"},    {0x2215, 0x2215, MEANS_TEXT, "/"},
    {0x2217, 0x2217, MEANS_TEXT, "*"},    {0x2227, 0x2227, MEANS_TEXT, " and "},
    {0x2228, 0x2228, MEANS_TEXT, " or "}, {0x2260, 0x2260, MEANS_TEXT, "~="},
    {0x2264, 0x2264, MEANS_TEXT, "<="},   {0x2265, 0x2265, MEANS_TEXT, ">="},
    {0x22C5, 0x22C5, MEANS_TEXT, "*"},    {0x3000, 0x3000, MEANS_TEXT, " "},
    {0x3001, 0x3001, MEANS_TEXT, ","},    {0x300C, 0x300F, MEANS_DOUBLE, "\""},
    {0xFE00, 0xFE0F, MEANS_TEXT, ""},     {0xFEFF, 0xFEFF, MEANS_TEXT, ""},
    {0xFF02, 0xFF02, MEANS_DOUBLE, "\""}, {0xFF07, 0xFF07, MEANS_SINGLE, "'"},
    {0xFF0D, 0xFF0D, MEANS_DASH, "-"},
};

const Sign *autocorrect_sign(int32_t letter)
{
    for (size_t i = 0; i < ARRAY_LENGTH(signs); i++) {
        if (letter >= signs[i].first && letter <= signs[i].last) return &signs[i];
    }
    return NULL;
}

const Sign *autocorrect_sign_at(const char *at, const char *end, uint32_t *used)
{
    *used = 1;
    if (at >= end || (unsigned char)*at < 0x80) return NULL;
    return autocorrect_sign(source_letter(at, (size_t)(end - at), used));
}
