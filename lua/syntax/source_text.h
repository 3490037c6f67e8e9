/* source_text.h -- This module converts the bytes of a scenario's file into one form: UTF-8 with line feeds and without
 * a byte order mark. Files may therefore come from any editor.
 *
 * It accepts UTF-8, UTF-16 and UTF-32, with a byte order mark or without one if the bytes are unambiguous, and
 * Windows-1252, which includes Latin-1. Other encodings are refused, because they would silently turn into wrong
 * characters. */
#ifndef SYNTAX_SOURCE_TEXT_H
#define SYNTAX_SOURCE_TEXT_H

#include "sim/base/error.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* Why a source is refused, and where. */
typedef struct SourceProblem {
    int line; /* the line of the problem; 0 if it concerns the whole file */
    Error what;
} SourceProblem;

/* Appends the converted text to *out. Returns false and sets *problem if the encoding cannot be determined. */
bool source_text_read(Slice bytes, Text *out, SourceProblem *problem);
/* Appends the pasted description of a cluster to *out as UTF-8. Unlike a scenario, that text may be HTML. */
bool source_text_read_pasted(Slice bytes, Text *out, SourceProblem *problem);

/* Returns the code point of the UTF-8 character at `chars`, or -1 if it is invalid. Sets *used to its length. */
int32_t source_letter(const char *chars, size_t size, uint32_t *used);

#endif
