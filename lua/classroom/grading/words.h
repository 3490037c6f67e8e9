/* words.h -- These functions compare headings and choices as people write them, ignoring case, punctuation and
 * markup. */
#ifndef GRADING_WORDS_H
#define GRADING_WORDS_H

#include "sim/base/text/word_fold.h"

/* Here and below, `words` must come from words_fold: lower case, without punctuation, and with single spaces. */
uint32_t words_count(const char *words);
/* Returns where `part` occurs in `words` as whole words, or NULL. */
const char *words_find(const char *words, const char *part);
/* `list` has the form "first name|vorname". These return whether `words` equals, or contains, one of its entries. */
bool words_are_any(const char *words, const char *list);
bool words_contain_any(const char *words, const char *list);

/* Compares two texts as they were typed, ignoring ASCII case, spaces and markup, but not punctuation. */
bool words_same(const char *a, const char *b);

#endif
