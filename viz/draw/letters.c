/* letters.c -- see letters.h. */
#include "viz/draw/letters.h"

#include "sim/base/array.h"
#include "sim/base/text/utf8.h"

#include <utf8proc.h>

#include <string.h>

#define NO_LETTER 0xFFFDu /* U+FFFD, the replacement character */

uint32_t letter_next(const char *chars, uint32_t count, uint32_t *code)
{
    uint32_t size = utf8_decode((Slice){chars, count}, 0, code);
    if (size == 0) *code = NO_LETTER;
    return size > 0 ? size : 1;
}

uint32_t letters_whole(const char *chars, uint32_t count)
{
    uint32_t first = count;
    while (first > 0 && count - first < 3 && ((unsigned char)chars[first - 1] & 0xC0u) == 0x80u)
        first--;
    if (first == 0) return count;
    unsigned char lead = (unsigned char)chars[--first];
    uint32_t size = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1;
    return count - first < size ? first : count;
}

static const utf8proc_property_t *property_of(uint32_t code)
{
    return utf8proc_get_property((int32_t)code);
}

uint32_t letters_character(const char *chars, uint32_t count, uint32_t *columns)
{
    uint32_t code, next;
    int32_t state = 0;
    *columns = 1;
    if ((unsigned char)chars[0] < 0x80 && (count == 1 || (unsigned char)chars[1] < 0x80)) return 1;
    uint32_t size = letter_next(chars, count, &code);
    bool is_flag = property_of(code)->boundclass == UTF8PROC_BOUNDCLASS_REGIONAL_INDICATOR;
    if (code >= 0x80) *columns = is_flag ? 2 : property_of(code)->charwidth;
    for (; size < count; code = next) {
        uint32_t more = letter_next(chars + size, count - size, &next);
        if (utf8proc_grapheme_break_stateful((int32_t)code, (int32_t)next, &state)) break;
        size += more;
    }
    return size;
}

bool letter_is_leftward(uint32_t code)
{
    int bidi = property_of(code)->bidi_class;
    return bidi == UTF8PROC_BIDI_CLASS_R || bidi == UTF8PROC_BIDI_CLASS_AL ||
           bidi == UTF8PROC_BIDI_CLASS_AN;
}

/* Latin, Greek, Cyrillic, Armenian, Georgian and symbols. utf8proc does not know scripts. */
static bool is_plain(uint32_t code)
{
    static const uint32_t ranges[][2] = {{0x0000, 0x058F},      {0x10A0, 0x10FF}, {0x1E00, 0x2027},
                                         {0x202F, 0x2C7F},      {0xA720, 0xA7FF}, {0xFB00, 0xFB06},
                                         {NO_LETTER, NO_LETTER}};
    for (size_t i = 0; i < ARRAY_LENGTH(ranges) && ranges[i][0] <= code; i++) {
        if (code <= ranges[i][1]) return property_of(code)->charwidth == 1 || code <= 0xFF;
    }
    return false;
}

bool letters_are_plain(const char *chars, uint32_t count)
{
    uint32_t code;
    for (uint32_t at = 0; at < count;) {
        if ((unsigned char)chars[at] < 0x80) {
            at++;
            continue;
        }
        at += letter_next(chars + at, count - at, &code);
        if (!is_plain(code)) return false;
    }
    return true;
}

/* Digits, punctuation, arrows and emoji take the direction of what is around them. */
static bool has_direction(uint32_t code)
{
    return letter_is_leftward(code) || property_of(code)->bidi_class == UTF8PROC_BIDI_CLASS_L;
}

typedef struct Directions {
    int32_t first;        /* of the first word that is no name: 1 to the left, -1 to the right */
    int32_t words, names; /* those that run to the left, less the others */
} Directions;

/* Reads a word; `in_name` is the mark that has begun a name, or NUL. Returns its size. */
static uint32_t read_directions(Directions *all, const char *chars, uint32_t count, char *in_name)
{
    int32_t direction = 0;
    bool is_name = *in_name != '\0';
    uint32_t at = 0, code;
    while (at < count && chars[at] != ' ') {
        char c = chars[at];
        at += letter_next(chars + at, count - at, &code);
        if (c == '*' || c == '`') {
            is_name = true;
            *in_name = *in_name == c ? '\0' : c;
        }
        if (c >= '0' && c <= '9') is_name = true;
        if (direction == 0 && has_direction(code)) direction = letter_is_leftward(code) ? 1 : -1;
    }
    if (is_name) {
        all->names += direction;
        return at;
    }
    if (all->first == 0) all->first = direction;
    all->words += direction;
    return at;
}

bool letters_run_leftward(const char *chars, uint32_t count)
{
    Directions all = {0};
    char in_name = '\0';
    for (uint32_t at = 0; at < count; at++) {
        at += read_directions(&all, chars + at, count - at, &in_name);
        if (all.first < 0) return false;
    }
    return all.words > 0 || (all.words == 0 && all.names > 0);
}

void letters_level(const char *chars, uint32_t count, bool is_leftward, uint8_t *levels)
{
    const uint8_t leftwards = 1, rightwards = is_leftward ? 2 : 0, own = is_leftward ? 1 : 0;
    uint8_t before = own;
    uint32_t open = 0; /* from here on nothing has had a direction */
    for (uint32_t at = 0, size; at < count; at += size) {
        uint32_t code, columns;
        letter_next(chars + at, count - at, &code);
        size = letters_character(chars + at, count - at, &columns);
        bool is_digit = code >= '0' && code <= '9';
        if (!is_digit && !has_direction(code)) continue;
        uint8_t level = letter_is_leftward(code) ? leftwards : rightwards;
        memset(levels + open, level == before ? level : own, at - open);
        memset(levels + at, level, size);
        before = level;
        open = at + size;
    }
    memset(levels + open, own, count - open);
}

/* ---- marks ---- */

/* No line may begin with closing punctuation, an iteration or length mark, or a small kana. */
static bool is_closing(uint32_t code)
{
    static const uint32_t small_kana[] = {0x3041, 0x3043, 0x3045, 0x3047, 0x3049,
                                          0x3063, 0x3083, 0x3085, 0x3087};
    const uint32_t to_katakana = 0x60;
    for (size_t i = 0; i < ARRAY_LENGTH(small_kana); i++) {
        if (code == small_kana[i] || code == small_kana[i] + to_katakana) return true;
    }
    int category = property_of(code)->category;
    return category == UTF8PROC_CATEGORY_PE || category == UTF8PROC_CATEGORY_PF ||
           category == UTF8PROC_CATEGORY_PO || category == UTF8PROC_CATEGORY_LM;
}

static bool is_opening(uint32_t code)
{
    int category = property_of(code)->category;
    return category == UTF8PROC_CATEGORY_PS || category == UTF8PROC_CATEGORY_PI || code == '"' ||
           code == '\'';
}

void letters_mark(const char *chars, uint32_t count, uint8_t *marks)
{
    uint32_t before = 0, columns = 0, code;
    for (uint32_t at = 0, size; at < count; at += size, before = code) {
        bool has_wide = columns == 2;
        size = letters_character(chars + at, count - at, &columns);
        letter_next(chars + at, count - at, &code);
        has_wide = has_wide || columns == 2;
        bool may_break = before == ' ' || (has_wide && !is_closing(code) && !is_opening(before));
        memset(marks + at, 0, size);
        marks[at] =
            at > 0 && code != ' ' && may_break ? LETTER_BEGINS | LETTER_BREAKS : LETTER_BEGINS;
    }
}

uint32_t letters_fit(const char *chars, uint32_t count, uint32_t columns)
{
    for (uint32_t at = 0, used = 0, width, size; at < count; at += size) {
        size = letters_character(chars + at, count - at, &width);
        used += width;
        if (used > columns && at > 0) return at;
    }
    return count;
}

uint32_t letters_count_words(const char *text)
{
    uint32_t words = 0;
    for (; *text; text++) words += *text != ' ' && (text[1] == ' ' || text[1] == '\0');
    return words;
}
