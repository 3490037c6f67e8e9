/* case_fold.h -- This function prepares UTF-8 texts for a comparison that ignores case and Unicode normalization. */
#ifndef COURSE_CASE_FOLD_H
#define COURSE_CASE_FOLD_H

#include "sim/base/text/text.h"

/* Appends the text in one case, in the form NFKC, and without invisible characters. */
void case_fold_append(const char *text, Text *out);

#endif
