/* hints.h -- A hint explains a syntax error whose cause is the spelling of another language or of a word processor.
 * It names the line and the correct spelling. The source is never changed. */
#ifndef SYNTAX_HINTS_H
#define SYNTAX_HINTS_H

#include "lua/syntax/source_text.h"

/* For Lua's `message` about `line`, seeks a known mistake up to that line. If found, sets *problem and returns true. */
bool hints_find(Slice source, int line, const char *message, SourceProblem *problem);

#endif
