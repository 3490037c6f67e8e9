/* emphasis.h -- This module has the rules for *emphasis* and `code` markup in narration. The code that writes such text
 * and the code that displays it must agree on them. */
#ifndef BASE_EMPHASIS_H
#define BASE_EMPHASIS_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

#include <stdint.h>

/* Appends plain text with its asterisks, backticks and backslashes escaped, so that they are not read as markup. */
void emphasis_escape(Slice plain, Text *out);
/* Removes the marks of emphasis from a text in which all other asterisks are escaped, and then the escapes. */
void emphasis_strip(Text *text);

/* The state of a reader of markup. Set `start` to the text, which must end with a NUL, and leave the rest zero. */
typedef struct EmphasisReader {
    const char *start; /* where the current stretch of plain text begins */
    const char *close; /* the closing mark of the open *name*, **term** or `code`; NULL if none */
    uint32_t size;     /* of that mark */
} EmphasisReader;

/* Returns the size of the opening or closing mark at `at`, which the caller must skip, or 0 if that is text. Call it
 * for the characters in order, except for those that a backslash escapes. */
uint32_t emphasis_read_mark(EmphasisReader *reader, const char *at);

#endif
