/* autocorrect.h -- Autocorrection turns a script as people type and paste it into valid Lua. It is applied only to
 * scripts that Lua refuses.
 *
 * Word processors and chat programs insert curly quotes, dashes and unusual spaces, and people use the operators and
 * comments of other languages. Whatever has only one possible meaning is corrected. For the rest, an error message
 * names the character, the line and the remedy. Lines keep their numbers, and Lua's own strings and comments are not
 * changed. */
#ifndef SYNTAX_AUTOCORRECT_H
#define SYNTAX_AUTOCORRECT_H

#include "lua/syntax/source_text.h"

#include <lua.h>

/* Returns true if Lua compiles the text. Nothing is left on the stack. */
bool autocorrect_compiles(lua_State *L, const char *chars, size_t size);

/* Appends the UTF-8 source to *out with its characters corrected, or returns false and sets *problem if it is
 * ambiguous. autocorrect_words does likewise for words and operators, and takes this function's output as its input. */
bool autocorrect_characters(lua_State *L, Slice source, Text *out, SourceProblem *problem);
bool autocorrect_words(Slice source, bool joins_else_if, Text *out, SourceProblem *problem);

/* For a syntax error at `line`, seeks a known mistake up to that line. If found, sets *problem and returns true. */
bool autocorrect_hint(Slice source, int line, SourceProblem *problem);

/* Returns the position after the long string or comment whose first bracket is at `at`, or NULL if there is none. */
const char *autocorrect_long_end(const char *at, const char *end);
/* Returns the position after the quote that closes the string at `at`, or NULL if it does not end on its line. */
const char *autocorrect_string_end(const char *at, const char *end);
bool autocorrect_is_digit(char c);
bool autocorrect_is_name(char c); /* whether c can be in a Lua name: a letter, a digit or _ */

/* Appends the source to *out with its characters and words corrected. The result may still have syntax errors. */
bool autocorrect_repair(lua_State *L, Slice source, Text *out, SourceProblem *problem);

#endif
