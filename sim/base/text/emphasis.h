/* emphasis.h -- This module has the rules for *emphasis* and `code` markup in narration. The code that writes such text
 * and the code that displays it must agree on them. */
#ifndef BASE_EMPHASIS_H
#define BASE_EMPHASIS_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

#include <stdbool.h>

/* Appends plain text with its asterisks, backticks and backslashes escaped, so that they are not read as markup. */
void emphasis_escape(Slice plain, Text *out);

/* An asterisk directly after an operand, as in N*(N-1) or 2**14, does not begin an emphasis. */
static inline bool emphasis_is_operator(const char *text, const char *at)
{
    if (*at != '*') return false;
    if (at > text && at[-1] == '*') at--;
    if (at == text) return false;
    char c = at[-1];
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == ')';
}

#endif
