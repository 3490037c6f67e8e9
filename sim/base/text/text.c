/* text.c -- a growing text, durations, ranges and near names. */
#include "sim/base/text/text.h"

#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/text/duration.h"
#include "sim/base/text/format.h"
#include "sim/base/text/scan.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define FORMAT_BUFFER_SIZE 512 /* a longer text is formatted twice */

static void grow(Text *text, uint32_t extra)
{
    uint32_t grown = text->capacity < 64 ? 64 : text->capacity;
    while (grown < text->size + extra + 1) grown *= 2;
    text->chars = mem_resize(text->mem, text->chars, text->capacity, grown);
    text->capacity = grown;
}

static inline void reserve(Text *text, uint32_t extra)
{
    SIM_ASSERT(extra < UINT32_MAX / 4 && text->size < UINT32_MAX / 4);
    if (text->size + extra + 1 > text->capacity) grow(text, extra);
}

void text_vappend(Text *text, const char *format, va_list args)
{
    char buffer[FORMAT_BUFFER_SIZE];
    va_list first;
    va_copy(first, args);
    uint32_t size = (uint32_t)format_into_v(buffer, sizeof(buffer), format, first);
    va_end(first);
    if (size < sizeof(buffer)) {
        text_append_bytes(text, buffer, size);
        return;
    }
    reserve(text, size);
    vsnprintf(text->chars + text->size, (size_t)size + 1, format, args);
    text->size += size;
}

void text_append(Text *text, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    text_vappend(text, format, args);
    va_end(args);
}

void text_append_bytes(Text *text, const void *bytes, uint32_t size)
{
    reserve(text, size);
    if (size > 0) memcpy(text->chars + text->size, bytes, size);
    text->size += size;
    text->chars[text->size] = '\0';
}

char *text_room(Text *text, uint32_t size)
{
    reserve(text, size);
    return text->chars + text->size;
}

void text_wrote(Text *text, uint32_t size)
{
    SIM_ASSERT(text->size + size < text->capacity);
    text->size += size;
    text->chars[text->size] = '\0';
}

void text_cut(Text *text, uint32_t size)
{
    SIM_ASSERT(size <= text->size);
    if (size == text->size) return;
    text->size = size;
    text->chars[size] = '\0';
}

void text_deinit(Text *text)
{
    if (!text->chars) return;
    mem_free(text->mem, text->chars, text->capacity);
    text->chars = NULL;
    text->size = text->capacity = 0;
}

/* --- durations --- */

static const struct {
    const char *name;
    uint64_t ns;
} units[] = {
    {"ns", 1},
    {"us", SIM_US},
    {"ms", SIM_MS},
    {"s", SIM_SEC},
    {"min", 60 * SIM_SEC},
    {"h", 3600 * SIM_SEC},
    {"d", 86400 * SIM_SEC},
};

static bool find_unit(const char *name, uint64_t *ns)
{
    for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
        if (strcmp(units[i].name, name) == 0) {
            *ns = units[i].ns;
            return true;
        }
    }
    return false;
}

/* A number with up to nine decimals, as whole + fraction / scale. Returns what follows it, NULL when
 * there is none. */
static const char *read_decimal(const char *at, uint64_t *whole, uint64_t *fraction,
                                uint64_t *scale)
{
    Slice text = slice_of(at);
    uint32_t end = 0;
    *fraction = 0;
    *scale = 1;
    if (!scan_number(text, &end, UINT64_C(999999999999999999), whole)) return NULL;
    if (at[end] != '.') return at + end;
    uint32_t point = end;
    for (; scan_is_digit(at[end + 1]) && end - point < 9; end++) *scale *= 10;
    *fraction = scan_number_at((Slice){at, end + 1}, point + 1, UINT64_MAX);
    return end > point ? at + scan_over(text, point + 1, SCAN_DIGITS) : NULL;
}

bool text_parse_span(const char *chars, SimSpan *span, Error *err)
{
    uint64_t whole, fraction, scale, unit = 0;
    const char *at = read_decimal(chars, &whole, &fraction, &scale);
    while (at && *at == ' ') at++;
    if (!at || !find_unit(at, &unit)) {
        return error_set(
            err,
            "\"%s\" is not a duration: write a number and one of ns, us, ms, s, min, h, d, as in "
            "\"500ms\" or \"1.5s\"",
            chars);
    }
    if (whole > SIM_TIME_MAX / unit) {
        return error_set(err, "\"%s\" is longer than the limit of 104 days", chars);
    }
    *span =
        whole * unit + fraction * (unit / (unit < scale ? 1 : scale)) / (unit < scale ? scale : 1);
    return true;
}

bool text_parse_time(const char *chars, SimTime *time, Error *err)
{
    uint64_t whole, fraction, scale, unit;
    if (strcmp(chars, "end") == 0) {
        *time = SIM_TIME_MAX;
        return true;
    }
    const char *rest = read_decimal(chars, &whole, &fraction, &scale);
    while (rest && *rest == ' ') rest++;
    if (rest && find_unit(rest, &unit)) return text_parse_span(chars, time, err);
    if (!rest || *rest != '\0')
        return error_set(err,
                         "\"%s\" is not a time: write seconds, a duration or end, as in 12.5, "
                         "800ms, end",
                         chars);
    if (whole > SIM_TIME_MAX / SIM_SEC)
        return error_set(err, "\"%s\" is longer than the limit of 104 days", chars);
    *time = whole * SIM_SEC + fraction * (SIM_SEC / scale);
    return true;
}

void text_append_span(Text *text, SimSpan span)
{
    text_append(text, "%s", duration_text(span, DURATION_EXACT).chars);
}

void text_append_time(Text *text, SimTime time)
{
    text_append(text, "%" PRIu64 ".%03" PRIu64, time / SIM_SEC, time % SIM_SEC / SIM_MS);
}

/* --- near names --- */

#define WORD_MAX 64

/* Edit distance with neighbouring letters swapped counting as one, ignoring case. */
static uint32_t distance(const char *a, const char *b)
{
    uint32_t rows[3][WORD_MAX + 1];
    uint32_t a_size = (uint32_t)strlen(a), b_size = (uint32_t)strlen(b);
    if (a_size > WORD_MAX || b_size > WORD_MAX) return UINT32_MAX;
    for (uint32_t j = 0; j <= b_size; j++) rows[0][j] = j;
    for (uint32_t i = 1; i <= a_size; i++) {
        uint32_t *row = rows[i % 3], *above = rows[(i + 2) % 3], *above2 = rows[(i + 1) % 3];
        row[0] = i;
        for (uint32_t j = 1; j <= b_size; j++) {
            uint32_t change = (a[i - 1] | 32) == (b[j - 1] | 32) ? 0 : 1;
            uint32_t best = above[j - 1] + change;
            if (above[j] + 1 < best) best = above[j] + 1;
            if (row[j - 1] + 1 < best) best = row[j - 1] + 1;
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] &&
                above2[j - 2] + 1 < best) {
                best = above2[j - 2] + 1;
            }
            row[j] = best;
        }
    }
    return rows[a_size % 3][b_size];
}

const char *text_file_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash ? slash + 1 : path;
}

/* Of two words that are equally near, people mean the one that begins as theirs does. */
static bool is_nearer(const char *word, const char *name, const char *other)
{
    return (word[0] | 32) == (name[0] | 32) && (word[0] | 32) != (other[0] | 32);
}

const char *text_nearest(const char *word, const char *const *names, uint32_t count)
{
    const char *nearest = NULL;
    uint32_t best = (uint32_t)strlen(word) / 3 + 2; /* one more than is accepted */
    for (uint32_t i = 0; i < count; i++) {
        uint32_t far = distance(word, names[i]);
        if (far < best || (far == best && nearest && is_nearer(word, names[i], nearest))) {
            best = far;
            nearest = names[i];
        }
    }
    return nearest;
}

/* --- ranges --- */

void text_append_ranges(Text *text, const uint64_t *words, uint32_t bit_count, char separator)
{
    bool first = true;
    uint32_t from = bitset_next(words, bit_count, 0);
    while (from < bit_count) {
        uint32_t to = bitset_next_clear(words, bit_count, from) - 1;
        if (!first) text_append_bytes(text, &separator, 1);
        if (from == to) text_append(text, "%" PRIu32, from);
        else text_append(text, "%" PRIu32 "-%" PRIu32, from, to);
        first = false;
        from = bitset_next(words, bit_count, to + 1);
    }
}

/* One number below `limit`; false when there is none. */
static bool take_number(const char **at, uint32_t limit, uint32_t *number)
{
    uint32_t size = 0;
    uint64_t value;
    if (!scan_number((Slice){*at, (uint32_t)strspn(*at, SCAN_DIGITS)}, &size, UINT32_MAX, &value))
        return false;
    *at += size;
    *number = (uint32_t)value;
    return value < limit;
}

bool text_parse_ranges(const char *chars, uint64_t *words, uint32_t bit_count, Error *err)
{
    memset(words, 0, BITSET_WORDS(bit_count) * sizeof(uint64_t));
    const char *at = chars;
    while (*at == ' ' || *at == ',') at++;
    while (*at != '\0') {
        uint32_t from, to;
        bool ok = take_number(&at, bit_count, &from);
        to = from;
        if (ok && *at == '-') {
            at++;
            ok = take_number(&at, bit_count, &to) && to >= from;
        }
        if (!ok || (*at != '\0' && *at != ' ' && *at != ',')) {
            return error_set(err,
                             "\"%.60s\" is not a list of numbers and ranges from 0 to %" PRIu32
                             ", as in \"0-5460,7000\"",
                             chars, bit_count - 1);
        }
        bitset_add_range(words, from, to + 1);
        while (*at == ' ' || *at == ',') at++;
    }
    return true;
}
