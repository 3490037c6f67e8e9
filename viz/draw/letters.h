/* letters.h -- what layout must know of the world's scripts: where a character ends, where a line
 * may begin without a space before it, and which texts run from right to left.
 *
 * Texts are UTF-8. Character properties come from utf8proc. A painter with real fonts has better rules
 * for line breaks (TextMetrics.marks); these serve where there is none. */
#ifndef DRAW_LETTERS_H
#define DRAW_LETTERS_H

#include <stdbool.h>
#include <stdint.h>

/* Marks of a byte of a text. */
#define LETTER_BEGINS 1u /* a character begins here, as people see it: with its marks and joiners */
#define LETTER_BREAKS 2u /* a line may begin here */

/* The code point at `chars` and its size in bytes, at least 1 (count > 0). What is no UTF-8 is
 * U+FFFD, byte by byte. */
uint32_t letter_next(const char *chars, uint32_t count, uint32_t *code);
/* The size in bytes of the first character with its marks and joiners (count > 0), and its width in
 * terminal columns: 0, 1 or 2. */
uint32_t letters_character(const char *chars, uint32_t count, uint32_t *columns);
/* Hebrew, Arabic and the others that run from right to left. */
bool letter_is_leftward(uint32_t code);

/* The size without the first bytes of a letter whose last ones are missing: a text that had no room
 * in a buffer may end so. */
uint32_t letters_whole(const char *chars, uint32_t count);
/* True if the text needs no shaping, so that it can be laid out code point by code point. */
bool letters_are_plain(const char *chars, uint32_t count);
/* Does the text as a whole run from right to left? It does when it begins so and most of its words
 * do. Then a name in Hebrew does not turn round the English words behind it. Numbers, names of
 * nodes such as n1, and what stands in *stars* or `backticks` may be in either direction. */
bool letters_run_leftward(const char *chars, uint32_t count);
/* Marks for each of the bytes; behind a space a line may begin, too. */
void letters_mark(const char *chars, uint32_t count, uint8_t *marks);
/* How many of the bytes find room in so many columns of a terminal, at least the first character: a
 * wide one takes two columns, a mark none. */
uint32_t letters_fit(const char *chars, uint32_t count, uint32_t columns);
/* The level of each byte (text_levels in draw.h), for texts without marks of direction. */
void letters_level(const char *chars, uint32_t count, bool is_leftward, uint8_t *levels);

#endif
