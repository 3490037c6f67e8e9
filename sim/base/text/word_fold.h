/* word_fold.h -- This function reduces a text to its words, so that case, punctuation and markup do not count when two
 * texts, such as answers, are compared. */
#ifndef BASE_WORD_FOLD_H
#define BASE_WORD_FOLD_H

#include "sim/base/text/text.h"

/* Appends the words of a text in lower case, with one space between them: "E-Mail *Address*" is "e mail address". */
void words_fold(const char *text, Text *out);

#endif
