/* metrics.c -- how wide a text would be, without any font: close to Inter and JetBrains Mono, so
 * that layout in tests and in the headless library behaves like the real one. */
#include "viz/draw/draw.h"
#include "viz/draw/letters.h"

#include <stddef.h>
#include <string.h>

/* Advance in thousandths of an em. JetBrains Mono is 600 everywhere. */
#define MONO_ADVANCE   600u
#define WIDER_PER_BOLD 15u /* each step of weight above 400 */

typedef struct WidthClass {
    const char *chars;
    uint32_t advance;
} WidthClass;

static const WidthClass classes[] = {
    {"ijl|'.,:;!I ", 270},
    {"frt()[]{}/\\\"-1*`", 385},
    {"mwMW@%", 880},
    {"ABCDEFGHKLNOPQRSTUVXYZ&+<>=~_#$0", 665},
};

#define ADVANCE_OTHER 590u  /* most lower case letters and digits */
#define ADVANCE_WIDE  1000u /* Chinese, Japanese, Korean, emoji, in every face */

static bool is_mono(FontFace face)
{
    return face >= FONT_MONO;
}

static uint32_t sans_advance(char c)
{
    for (size_t i = 0; i < ARRAY_LENGTH(classes); i++) {
        if (c != '\0' && strchr(classes[i].chars, c) != NULL) return classes[i].advance;
    }
    return ADVANCE_OTHER;
}

static float plain_width(void *state, FontFace face, float size, const char *chars, uint32_t count)
{
    (void)state;
    uint32_t thousandths = 0, bold = (uint32_t)face * WIDER_PER_BOLD;
    for (uint32_t at = 0, bytes; at < count; at += bytes) {
        uint32_t columns;
        bytes = letters_character(chars + at, count - at, &columns);
        if (columns != 1) thousandths += columns == 2 ? ADVANCE_WIDE : 0;
        else if (is_mono(face)) thousandths += MONO_ADVANCE;
        else thousandths += (bytes == 1 ? sans_advance(chars[at]) : ADVANCE_OTHER) + bold;
    }
    return (float)thousandths * size / 1000;
}

TextMetrics draw_metrics_plain(void)
{
    return (TextMetrics){.state = NULL, .width = plain_width};
}

float text_width(const TextMetrics *metrics, FontFace face, float size, const char *chars)
{
    return metrics->width(metrics->state, face, size, chars, (uint32_t)strlen(chars));
}

void text_marks(const TextMetrics *metrics, const char *chars, uint32_t count, uint8_t *marks)
{
    if (metrics->marks == NULL || letters_are_plain(chars, count))
        letters_mark(chars, count, marks);
    else metrics->marks(metrics->state, chars, count, marks);
    /* Unicode lets a line break inside order:1 or redis-cli. Such a name stays whole, as it does in English text. */
    for (uint32_t at = 1; at < count; at++) {
        bool is_ascii = (unsigned char)chars[at - 1] < 0x80 && (unsigned char)chars[at] < 0x80;
        if (is_ascii && chars[at - 1] > ' ') marks[at] &= LETTER_BEGINS;
    }
}

void text_levels(const TextMetrics *metrics, const char *chars, uint32_t count, bool is_leftward,
                 uint8_t *levels)
{
    if (metrics->levels == NULL) letters_level(chars, count, is_leftward, levels);
    else metrics->levels(metrics->state, chars, count, is_leftward, levels);
}
