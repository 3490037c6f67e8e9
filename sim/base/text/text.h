/* text.h -- A Text is a growable string, in which most messages and replies are built. This module also parses and
 * formats durations and slot ranges, and suggests a name for a misspelled word. */
#ifndef BASE_TEXT_H
#define BASE_TEXT_H

#include "sim/base/error.h"
#include "sim/base/mem.h"
#include "sim/base/time.h"

#include <stdarg.h>
#include <stdint.h>

/* A growable, NUL-terminated string. All zero is empty; `chars` is then NULL, so read it with text_chars. */
typedef struct Text {
    char *chars;
    uint32_t size; /* without the NUL */
    uint32_t capacity;
    Mem *mem;
} Text;

void text_append(Text *text, const char *format, ...) __attribute__((format(printf, 2, 3)));
void text_vappend(Text *text, const char *format, va_list args)
    __attribute__((format(printf, 2, 0)));
void text_append_bytes(Text *text, const void *bytes, uint32_t size);
/* text_room reserves `size` more bytes and returns where to write them. text_wrote then adds them to the text. */
char *text_room(Text *text, uint32_t size);
void text_wrote(Text *text, uint32_t size);
void text_cut(Text *text, uint32_t size); /* truncates the text to `size` bytes */
void text_deinit(Text *text);

/* Returns the text as a C string, never NULL. */
static inline const char *text_chars(const Text *text)
{
    return text->chars ? text->chars : "";
}

static inline void text_clear(Text *text)
{
    text->size = 0;
    if (text->chars) text->chars[0] = '\0';
}

/* Parses a duration: "5s", "500ms", "1.5s", "250us", "10ns", "2min" or "1h". Else returns false and sets *err. */
[[nodiscard]] bool text_parse_span(const char *chars, SimSpan *span, Error *err);
/* Parses an option's moment of a run: seconds ("12.5"), a duration ("500ms"), or "end" (SIM_TIME_MAX). */
[[nodiscard]] bool text_parse_time(const char *chars, SimTime *time, Error *err);
/* Appends a duration for users: "5 s", "612 ms", "1.234 s", "250 us". */
void text_append_span(Text *text, SimSpan span);
/* Writes a point of time as seconds with three decimals: "19.460". */
void text_append_time(Text *text, SimTime time);

/* Returns the part of a path after its last slash. */
const char *text_file_name(const char *path);

/* Returns the entry of `names` that is nearest to `word` by edit distance, or NULL if none is near enough for `word` to
 * be a likely typo. */
const char *text_nearest(const char *word, const char *const *names, uint32_t count);

/* Appends the set bits as Redis prints slots: "0-5460 5462", separated by `separator`. */
void text_append_ranges(Text *text, const uint64_t *words, uint32_t bit_count, char separator);
/* Clears `words` and parses ranges such as "0-5460 5462" (separated by ' ' or ',') into it. Returns false and sets *err
 * for any other text. */
[[nodiscard]] bool text_parse_ranges(const char *chars, uint64_t *words, uint32_t bit_count,
                                     Error *err);

#endif
