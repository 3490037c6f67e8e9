/* source_text.h -- the bytes of a scenario's file as one kind of text: UTF-8, lines that end with a
 * line feed, no byte order mark.
 *
 * Taken are UTF-8, UTF-16 and UTF-32, with a mark or without where the bytes leave no doubt, and
 * Windows-1252, of which Latin-1 is a part. Text in other encodings is refused: it would turn into
 * other letters without a word. */
#ifndef SYNTAX_SOURCE_TEXT_H
#define SYNTAX_SOURCE_TEXT_H

#include "sim/base/error.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* What cannot be taken, and where. */
typedef struct SourceProblem {
    int line; /* 0: the whole file */
    Error what;
} SourceProblem;

/* Appends the text to *out; false and *problem when it cannot be told what the bytes mean. */
bool source_text_read(Slice bytes, Text *out, SourceProblem *problem);
/* The same, but HTML is accepted: for the text of a cluster, whose reader removes markup. */
bool source_text_read_pasted(Slice bytes, Text *out, SourceProblem *problem);

/* The letter that begins at chars[0], of `size` bytes in all; *used is how many bytes it has. -1
 * when they are no UTF-8. */
int32_t source_letter(const char *chars, size_t size, uint32_t *used);

#endif
