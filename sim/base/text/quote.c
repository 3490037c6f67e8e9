/* quote.c -- This file quotes text for Lua, the shell, CSV, JSON, XML and terminals (quote.h). */
#include "sim/base/text/quote.h"

#include "sim/base/array.h"
#include "sim/base/text/scan.h"
#include "sim/base/text/utf8.h"

#include <string.h>

static bool is_word_character(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || scan_is_digit(c) || c == '_';
}

/* Returns the size of the character at `at` if a terminal or an editor displays it unchanged, otherwise 0. */
static uint32_t printable_size(Slice text, uint32_t at)
{
    uint32_t c, size = utf8_decode(text, at, &c);
    bool is_control = c < 0x20 || (c >= 0x7F && c <= 0x9F);
    bool changes_layout = (c >= 0x2028 && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
    return is_control || changes_layout || c == 0xFEFF ? 0 : size;
}

/* --- Lua --- */

void quote_lua(Text *out, Slice text)
{
    text_append(out, "\"");
    for (uint32_t at = 0; at < text.size;) {
        unsigned char c = (unsigned char)text.chars[at];
        uint32_t size = printable_size(text, at);
        if (c == '"' || c == '\\') text_append(out, "\\%c", c);
        else if (c == '\n') text_append(out, "\\n");
        else if (size == 0) text_append(out, "\\%03u", c);
        else text_append_bytes(out, text.chars + at, size);
        at += size > 0 ? size : 1;
    }
    text_append(out, "\"");
}

void quote_lua_lines(Text *out, Slice text)
{
    bool is_long = text.size > 0 && memchr(text.chars, '\n', text.size);
    for (uint32_t at = 0; at < text.size && is_long; at++) {
        char c = text.chars[at];
        bool closes = c == ']' && (at + 1 == text.size || text.chars[at + 1] == ']');
        is_long = ((c >= ' ' && c <= '~') || c == '\n' || c == '\t') && !closes;
    }
    if (is_long) text_append(out, "[[\n%.*s]]", (int)text.size, text.chars);
    else quote_lua(out, text);
}

static bool is_lua_identifier(Slice text)
{
    static const char *const keywords[] = {"and",   "break", "do",       "else", "elseif", "end",
                                           "false", "for",   "function", "goto", "if",     "in",
                                           "local", "nil",   "not",      "or",   "repeat", "return",
                                           "then",  "true",  "until",    "while"};
    if (text.size == 0 || scan_is_digit(text.chars[0])) return false;
    for (uint32_t at = 0; at < text.size; at++)
        if (!is_word_character(text.chars[at])) return false;
    for (size_t i = 0; i < ARRAY_LENGTH(keywords); i++)
        if (slice_equal(text, slice_of(keywords[i]))) return false;
    return true;
}

void quote_lua_key(Text *out, Slice text)
{
    if (is_lua_identifier(text)) {
        text_append_bytes(out, text.chars, text.size);
        return;
    }
    text_append(out, "[");
    quote_lua(out, text);
    text_append(out, "]");
}

/* --- shell --- */

static bool is_plain_word(Slice text)
{
    for (uint32_t at = 0; at < text.size; at++)
        if (!is_word_character(text.chars[at]) && !scan_is_in(text.chars[at], "%+,-./:=@"))
            return false;
    return text.size > 0 && text.chars[0] != '='; /* zsh expands =name */
}

/* The command may be printed on a terminal, so a control character is written as a call of the shell's printf. A line
 * feed stays literal, because command substitution would remove it. */
void quote_shell(Text *out, Slice text)
{
    quote_shell_keeping(out, text, '\n');
}

void quote_shell_keeping(Text *out, Slice text, char kept)
{
    if (is_plain_word(text)) {
        text_append_bytes(out, text.chars, text.size);
        return;
    }
    text_append(out, "'");
    for (uint32_t at = 0; at < text.size;) {
        unsigned char c = (unsigned char)text.chars[at];
        uint32_t size = c == '\n' || text.chars[at] == kept ? 1 : printable_size(text, at);
        if (c == '\'') text_append(out, "'\\''");
        else if (size == 0) text_append(out, "'\"$(printf '\\%03o')\"'", c);
        else text_append_bytes(out, text.chars + at, size);
        at += size > 0 ? size : 1;
    }
    text_append(out, "'");
}

void quote_shell_path(Text *out, const char *path)
{
    if (path[0] == '-' && path[1] != '\0') text_append(out, "./");
    quote_shell(out, slice_of(path));
}

void quote_shell_setting(Text *out, const char *name, const char *value)
{
    Text word = {0};
    text_append(&word, "%s=%s", name, value);
    text_append(out, " --set ");
    quote_shell(out, slice_of(text_chars(&word)));
    text_deinit(&word);
}

/* --- CSV --- */

/* Returns whether the text is a signed number such as -1, +2.5 or -3e-05, which CSV must not escape as a formula. */
static bool is_signed_number(Slice text)
{
    if (text.size < 2 || !scan_is_in(text.chars[0], "+-") || !scan_is_digit(text.chars[1]))
        return false;
    uint32_t at = scan_over(text, 1, SCAN_DIGITS);
    if (at < text.size && text.chars[at] == '.') at = scan_over(text, at + 1, SCAN_DIGITS);
    if (at + 2 < text.size && text.chars[at] == 'e' && scan_is_in(text.chars[at + 1], "+-"))
        at = scan_over(text, at + 2, SCAN_DIGITS);
    return at == text.size;
}

static bool needs_apostrophe(Slice text)
{
    uint32_t at = 0;
    while (at < text.size && scan_is_in(text.chars[at], "' \n")) at++;
    return at < text.size && scan_is_in(text.chars[at], "=+-@|\t\r") && !is_signed_number(text);
}

void quote_csv(Text *out, Slice text)
{
    bool is_guarded = needs_apostrophe(text), is_quoted = is_guarded;
    for (uint32_t at = 0; at < text.size && !is_quoted; at++)
        is_quoted = scan_is_in(text.chars[at], "\",;\t\r\n");
    if (is_quoted) text_append(out, is_guarded ? "\"'" : "\"");
    for (uint32_t at = 0; at < text.size; at++) {
        if (text.chars[at] == '"') text_append(out, "\"");
        text_append_bytes(out, text.chars + at, 1);
    }
    if (is_quoted) text_append(out, "\"");
}

/* --- JSON --- */

static void append_json_escape(Text *out, unsigned char c)
{
    if (c == '"' || c == '\\') text_append(out, "\\%c", c);
    else if (c == '\n') text_append(out, "\\n");
    else if (c == '\r') text_append(out, "\\r");
    else if (c == '\t') text_append(out, "\\t");
    else text_append(out, "\\u%04x", c < 0x80 ? c : QUOTE_JSON_BYTE + c);
}

void quote_json_contents(Text *out, Slice text)
{
    uint32_t at = 0, plain = 0; /* bytes `plain` to `at` are still to be copied unescaped */
    while (at < text.size) {
        uint32_t c, size = utf8_decode(text, at, &c);
        /* Invalid bytes are written as these private-use code points, so the real characters must be escaped. */
        bool is_reserved = c >= QUOTE_JSON_BYTE + 0x80 && c <= QUOTE_JSON_BYTE + 0xFF;
        if (size > 0 && c >= 0x20 && c != '"' && c != '\\' && c != 0x7F && !is_reserved) {
            at += size;
            continue;
        }
        text_append_bytes(out, text.chars + plain, at - plain);
        append_json_escape(out, (unsigned char)text.chars[at]);
        plain = ++at;
    }
    if (at > plain) text_append_bytes(out, text.chars + plain, at - plain);
}

void quote_json(Text *out, Slice text)
{
    text_append_bytes(out, "\"", 1);
    quote_json_contents(out, text);
    text_append_bytes(out, "\"", 1);
}

/* --- terminal --- */

void quote_terminal(Text *out, Slice text, TerminalText kind)
{
    for (uint32_t at = 0; at < text.size;) {
        unsigned char c = (unsigned char)text.chars[at];
        bool is_layout = kind == TERMINAL_LINES && (c == '\n' || c == '\t');
        uint32_t size = is_layout ? 1 : printable_size(text, at);
        if (c == '\\' && kind == TERMINAL_VALUE) text_append(out, "\\\\");
        else if (size > 0) text_append_bytes(out, text.chars + at, size);
        else if (c == '\n') text_append(out, "\\n");
        else text_append(out, "\\x%02x", c);
        at += size > 0 ? size : 1;
    }
}

/* --- XML --- */

/* Returns whether XML 1.0 allows the character. Surrogates need no test, since utf8_decode rejects them. */
static bool is_xml_character(uint32_t code_point)
{
    if (code_point < ' ') return code_point == '\t' || code_point == '\n' || code_point == '\r';
    return code_point != 0xFFFE && code_point != 0xFFFF;
}

void quote_xml(Text *out, Slice text)
{
    const char *chars = text.chars;
    for (uint32_t at = 0, size; at < text.size; at += size) {
        uint32_t code_point = 0;
        size = utf8_decode(text, at, &code_point);
        if (size == 0 || !is_xml_character(code_point)) {
            text_append(out, "\\x%02x", (unsigned char)chars[at]);
            size = 1;
        } else if (size == 1 && strchr("<>&\"\t\n\r", chars[at])) {
            text_append(out, "&#%u;", code_point);
        } else {
            text_append_bytes(out, chars + at, size);
        }
    }
}
