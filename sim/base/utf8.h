/* utf8.h -- decoding of UTF-8, as strict as RFC 3629. */
#ifndef BASE_UTF8_H
#define BASE_UTF8_H

#include "sim/base/slice.h"

/* Decodes the character at byte `at` of the text into *code_point and returns its size in bytes.
 * Returns 0 for an invalid or truncated sequence, an overlong form and a surrogate. */
uint32_t utf8_decode(Slice text, uint32_t at, uint32_t *code_point);

/* The number of characters; each invalid byte counts as one. */
uint32_t utf8_length(Slice text);

#endif
