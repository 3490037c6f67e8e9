/* scan.h -- These functions search and test slices, for the parsers of free-form text such as pasted output. An index
 * past the end is allowed and matches nothing, so callers need no bounds checks. */
#ifndef BASE_SCAN_H
#define BASE_SCAN_H

#include "sim/base/slice.h"

#include <stdckdint.h>

#define SCAN_DIGITS "0123456789"
#define SCAN_HEX    SCAN_DIGITS "abcdef"
#define SCAN_LOWER  "abcdefghijklmnopqrstuvwxyz"
#define SCAN_UPPER  "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define SCAN_ALNUM  SCAN_LOWER SCAN_UPPER SCAN_DIGITS
#define SCAN_SPACES " \t\r\n"

static inline bool scan_is_digit(char c)
{
    return c >= '0' && c <= '9';
}

static inline char scan_lower(char c)
{
    return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

/* Advances *at over the digits there, and stores their value. Returns false if there are none, or if the value exceeds
 * `most`; *number then is 0 or `most`. */
static inline bool scan_number(Slice text, uint32_t *at, uint64_t most, uint64_t *number)
{
    uint32_t first = *at, end = first;
    uint64_t value = 0;
    bool overflows = false;
    for (; end < text.size && scan_is_digit(text.chars[end]); end++)
        overflows |= ckd_mul(&value, value, 10U) || ckd_add(&value, value, text.chars[end] - '0');
    overflows |= value > most;
    *at = end;
    *number = overflows ? most : value;
    return end > first && !overflows;
}

/* The same for a text that has only digits. */
static inline bool scan_whole_number(Slice text, uint64_t most, uint64_t *number)
{
    uint32_t at = 0;
    return scan_number(text, &at, most, number) && at == text.size;
}

/* Returns the value of the digits at `at`, but at most `most`. Returns 0 if there are none. */
static inline uint64_t scan_number_at(Slice text, uint32_t at, uint64_t most)
{
    uint64_t number;
    scan_number(text, &at, most, &number);
    return number;
}

static inline bool scan_is_in(char c, const char *set)
{
    return c != '\0' && strchr(set, c) != NULL;
}

/* Whether `at` is inside the text, and the character there is in the set. */
static inline bool scan_at(Slice text, uint32_t at, const char *set)
{
    return at < text.size && scan_is_in(text.chars[at], set);
}

/* Returns the index of the first character from `at` on that is not in the set, or text.size if there is none. */
uint32_t scan_over(Slice text, uint32_t at, const char *set);

/* Returns the index of the first character from `at` on that is in the set, or text.size if there is none. */
uint32_t scan_until(Slice text, uint32_t at, const char *set);

/* Whether the text is not empty and has only characters of the set. */
static inline bool scan_is_all(Slice text, const char *set)
{
    return text.size > 0 && scan_over(text, 0, set) == text.size;
}

static inline Slice scan_from(Slice text, uint32_t at)
{
    return at < text.size ? (Slice){text.chars + at, text.size - at} : (Slice){"", 0};
}

/* Returns the text without the characters of the set at both of its ends. */
static inline Slice scan_trim(Slice text, const char *set)
{
    text = scan_from(text, scan_over(text, 0, set));
    while (text.size > 0 && scan_at(text, text.size - 1, set)) text.size--;
    return text;
}

static inline bool scan_starts(Slice text, const char *start)
{
    size_t size = strlen(start);
    return text.size >= size && memcmp(text.chars, start, size) == 0;
}

static inline bool scan_ends(Slice text, const char *end)
{
    size_t size = strlen(end);
    return text.size >= size && memcmp(text.chars + text.size - size, end, size) == 0;
}

/* Returns the index of the first occurrence of `part` from `at` on, or text.size if there is none. */
uint32_t scan_find(Slice text, uint32_t at, const char *part);

static inline bool scan_has(Slice text, const char *part)
{
    return scan_find(text, 0, part) < text.size;
}

/* Whether `word` is in `list`, a blank-separated list of lower-case words. The case of `word` is ignored. */
static inline bool scan_is_one_of(Slice word, const char *list)
{
    for (size_t size = 0; *list != '\0'; list += size + (list[size] == ' ')) {
        size = strcspn(list, " ");
        uint32_t same = 0;
        while (size == word.size && same < size && list[same] == scan_lower(word.chars[same]))
            same++;
        if (same == size) return true;
    }
    return false;
}

#endif
