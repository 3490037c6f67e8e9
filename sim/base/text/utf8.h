/* utf8.h -- These functions decode UTF-8 as strictly as RFC 3629 requires, so that callers can measure, cut and escape
 * text that may contain invalid bytes. */
#ifndef BASE_UTF8_H
#define BASE_UTF8_H

#include "sim/base/slice.h"

/* Decodes the character at byte `at` of the text into *code_point and returns its size in bytes.
 * Returns 0 for an invalid or truncated sequence, an overlong form and a surrogate. */
uint32_t utf8_decode(Slice text, uint32_t at, uint32_t *code_point);

/* The size in bytes of the character at byte `at`; 1 for an invalid byte. */
uint32_t utf8_size_at(Slice text, uint32_t at);

/* The size of the longest prefix of at most `size_max` bytes that does not split a character. */
uint32_t utf8_prefix(Slice text, uint32_t size_max);

/* The number of characters; each invalid byte counts as one. */
uint32_t utf8_length(Slice text);

#endif
