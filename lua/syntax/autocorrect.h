/* autocorrect.h -- a script as people type and paste it, made into Lua.
 *
 * Only a script that Lua refuses comes here. Word processors and chats put curly quotes, dashes and
 * blanks of other widths in it; people bring the operators and comments of other languages. What
 * can mean one thing only is taken so; for the rest one sentence names the letter, the line and the
 * remedy. Lines keep their numbers. Strings and comments of Lua stay as they are.
 *
 *   autocorrect_characters.c  quotes, dashes, blanks, signs; where a comment begins (autocorrect_reader.h)
 *   autocorrect_words.c    operators and words
 *   autocorrect_hints.c    what is left, told better than by Lua
 *   autocorrect.c          both, judged by whether Lua takes the result */
#ifndef SYNTAX_AUTOCORRECT_H
#define SYNTAX_AUTOCORRECT_H

#include "lua/syntax/source_text.h"

#include <lua.h>

/* Does Lua take the text? Nothing stays on the stack. */
bool autocorrect_compiles(lua_State *L, const char *chars, size_t size);

/* Each appends to *out what Lua would write; false and *problem for what is unclear. The source is
 * UTF-8; for autocorrect_words it has been through autocorrect_characters. */
bool autocorrect_characters(lua_State *L, Slice source, Text *out, SourceProblem *problem);
bool autocorrect_words(Slice source, bool joins_else_if, Text *out, SourceProblem *problem);

/* A sentence for what Lua refuses at `line` or found out there; false when Lua's own is as good. */
bool autocorrect_hint(Slice source, int line, SourceProblem *problem);

/* Behind the long string or comment whose first bracket is at `at`; NULL when there is none. */
const char *autocorrect_long_end(const char *at, const char *end);
/* Behind the quote that closes the string at `at`; NULL when it does not end on its line. */
const char *autocorrect_string_end(const char *at, const char *end);
bool autocorrect_is_digit(char c);
bool autocorrect_is_name(char c); /* a letter, a digit or _ */

/* Both. The result is what comes nearest to Lua: a mistake that is left is for Lua to tell. */
bool autocorrect_repair(lua_State *L, Slice source, Text *out, SourceProblem *problem);

#endif
