/* words.h -- compares headings and choices as people write them: case, punctuation and markup do not count. */
#ifndef GRADING_WORDS_H
#define GRADING_WORDS_H

#include "sim/base/text/word_fold.h"

/* These functions take texts from words_fold. */
uint32_t words_count(const char *words);
/* Where `part` stands in `words` as whole words; NULL if it does not. */
const char *words_find(const char *words, const char *part);
/* `list` is "first name|vorname". Is `words` one of its entries; does it contain one? */
bool words_are_any(const char *words, const char *list);
bool words_contain_any(const char *words, const char *list);

/* Takes texts that are not folded: equal but for ASCII case, spaces and markup. Punctuation counts. */
bool words_same(const char *a, const char *b);

#endif
