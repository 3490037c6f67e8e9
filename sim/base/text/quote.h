/* quote.h -- These functions quote a user's text for Lua, a shell command, CSV, JSON or a terminal.
 *
 * Each function appends any bytes so that the reader of that language takes them as data, never as
 * code, and can recover them exactly (tests/unit/base/test_quote.c). Every writer uses these functions;
 * documents built with cJSON go through sim/analysis/export/json.h. */
#ifndef BASE_QUOTE_H
#define BASE_QUOTE_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* A Lua string literal on one line, with its quotation marks. */
void quote_lua(Text *out, Slice text);
/* Appends a Lua string literal: a [[long string]] if the text has several lines and allows it, else a quoted one. */
void quote_lua_lines(Text *out, Slice text);
/* A key in a Lua table constructor: `name` if the text is an identifier, else `["text"]`. */
void quote_lua_key(Text *out, Slice text);

/* Appends one word of a POSIX shell command, quoted only if it is empty or has special characters. It has no NUL. */
void quote_shell(Text *out, Slice text);
/* Quotes one word for a shell, but leaves the control character `kept` unescaped, for the caller to replace later. */
void quote_shell_keeping(Text *out, Slice text, char kept);
/* Quotes a file name for a shell. A leading "-" gets the prefix "./", so that it is not taken for an option. */
void quote_shell_path(Text *out, const char *path);
/* Appends " --set name=value", quoted for a shell, to a command line that repeats a run. */
void quote_shell_setting(Text *out, const char *name, const char *value);

/* One field of a CSV record (RFC 4180), safe with comma, semicolon and tab as the separator.
 * A text that a spreadsheet would evaluate as a formula gets a leading apostrophe. So does one that
 * already has apostrophes before such a formula, which keeps the rule reversible. */
void quote_csv(Text *out, Slice text);

/* A byte that is not valid UTF-8 is written to JSON as this private-use code point plus its value. */
#define QUOTE_JSON_BYTE 0xEF00u
/* A JSON string, with its quotation marks. The result is always valid UTF-8. */
void quote_json(Text *out, Slice text);
/* Appends the text escaped for JSON, without quotation marks, for a string that is written in pieces. */
void quote_json_contents(Text *out, Slice text);

typedef enum TerminalText {
    TERMINAL_VALUE, /* a key or value: on one line, with backslashes doubled to stay unambiguous */
    TERMINAL_LINE,  /* a name or a message, on one line; also safe in a Lua comment after "-- " */
    TERMINAL_LINES, /* a text of several lines, whose line feeds and tabs are not escaped */
} TerminalText;

/* Escapes text for an attribute or for content of XML. Line feeds are escaped too, since a parser would turn them into
 * spaces in an attribute. */
void quote_xml(Text *out, Slice text);

/* Appends text for a terminal: control characters, bidirectional overrides and invalid UTF-8 become \n or \xNN. */
void quote_terminal(Text *out, Slice text, TerminalText kind);

#endif
