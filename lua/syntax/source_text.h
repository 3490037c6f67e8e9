/* source_text.h -- These functions convert the bytes of a user's file into UTF-8 with line feeds and without a byte
 * order mark. A file is UTF-8, unless such a mark names another encoding. Nothing is guessed. */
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

/* Stores the converted text in *out, which must be empty. On failure, *out has the text before the problem. */
bool source_text_read(Slice bytes, Text *out, SourceProblem *problem);
/* The same for the pasted description of a cluster, which may be HTML. */
bool source_text_read_pasted(Slice bytes, Text *out, SourceProblem *problem);
/* The same for a table. If it has no mark and no part of it is UTF-8, it is Windows-1252, which Excel writes. */
bool source_text_read_table(Slice bytes, Text *out, SourceProblem *problem);

#endif
