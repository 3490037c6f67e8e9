/* letters.h -- These functions give text layout the Unicode rules that it needs: where a character ends, where a line
 * may break without a space, and which texts run from right to left ("leftward").
 *
 * Texts are UTF-8. Character properties come from utf8proc. A painter with real fonts has better rules for line breaks
 * (TextMetrics.marks); these are the fallback. */
#ifndef DRAW_LETTERS_H
#define DRAW_LETTERS_H

#include "sim/base/slice.h"

#include <stdint.h>

#define LETTER_BEGINS 1u /* flags a byte that begins a character, not a combining mark or joiner */
#define LETTER_BREAKS 2u /* flags a byte at which a line may begin */

/* Decodes the first code point into *code, and returns its size in bytes, at least 1. Each byte of invalid UTF-8 yields
 * U+FFFD. `count` must not be 0. */
uint32_t letter_next(const char *chars, uint32_t count, uint32_t *code);
/* Returns the size in bytes of the first character, with its combining marks and joiners, and sets *columns to its
 * width in a terminal: 0, 1 or 2. `count` must not be 0. */
uint32_t letters_character(const char *chars, uint32_t count, uint32_t *columns);
/* Returns true for the letters of right-to-left scripts, such as Hebrew and Arabic. */
bool letter_is_leftward(uint32_t code);

/* Returns the size of the text without an incomplete UTF-8 sequence at its end, such as truncation can leave. */
uint32_t letters_whole(const char *chars, uint32_t count);
/* True if the text needs no shaping, so that it can be laid out code point by code point. */
bool letters_are_plain(const char *chars, uint32_t count);
/* Returns true if the text as a whole runs from right to left: its first word and most of its words do. So a Hebrew
 * name does not reverse the English words after it. Numbers, node names such as n1, and text in *stars* or `backticks`
 * may have either direction. */
bool letters_run_leftward(const char *chars, uint32_t count);
/* Sets marks[i] to the LETTER_* flags of byte i. A line may begin after a space, or beside a wide (CJK) character. */
void letters_mark(const char *chars, uint32_t count, uint8_t *marks);
/* Returns how many bytes fit into `columns` terminal columns, at least the first character. A wide character takes two
 * columns, and a combining mark none. */
uint32_t letters_fit(const char *chars, uint32_t count, uint32_t columns);
/* Computes the Unicode bidirectional level of each byte (odd: right to left), for texts without directional marks. */
void letters_level(const char *chars, uint32_t count, bool is_leftward, uint8_t *levels);

uint32_t letters_count_words(const char *text); /* as separated by spaces */

#endif
