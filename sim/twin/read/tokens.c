/* tokens.c -- see tokens.h. */
#include "sim/twin/read/tokens.h"

#include "sim/base/text/scan.h"
#include "sim/twin/read/lines.h"

#define SEPARATORS       " \t,[]{}"
#define QUOTES           "\"'"
#define STRING_LINES_MAX 6 /* lines that a wrapped string may span */

/* Recognises what redis-cli prints around values: "1)", "12#", "(integer)", "(empty array)", "=>". */
static bool is_decoration(Slice word)
{
    uint32_t digits = scan_over(word, 0, SCAN_DIGITS);
    if (digits > 0) return digits + 1 == word.size && scan_at(word, digits, ")#~");
    return scan_is_one_of(word, "(integer) (nil) (empty array) hash) list or set) => null none -");
}

/* Skips punctuation, numbering and type names, up to the next token of the current line or to its end. */
static void skip_decoration(Tokens *tokens)
{
    Slice line = paste_line(tokens->paste, tokens->line);
    for (uint32_t at = tokens->at;;) {
        at = scan_over(line, at, SEPARATORS);
        bool is_colon = scan_at(line, at, ":") &&
                        (scan_at(line, at - 1, QUOTES) || scan_at(line, at + 1, QUOTES "["));
        bool is_integer = at == 0 && scan_at(line, 0, ":") &&
                          scan_is_all(scan_from(line, 1), SCAN_DIGITS); /* RESP integer, as ":7" */
        bool is_bytes = scan_at(line, at, "b") && scan_at(line, at + 1, "'");
        uint32_t end = scan_until(line, at, SEPARATORS);
        if (is_colon || is_integer || is_bytes) {
            at++;
        } else if (end > at && is_decoration((Slice){line.chars + at, end - at})) {
            at = end;
        } else {
            tokens->at = at;
            return;
        }
    }
}

bool tokens_at_line_end(Tokens tokens)
{
    skip_decoration(&tokens);
    return tokens.at >= paste_line(tokens.paste, tokens.line).size;
}

static uint32_t find_quote(Slice line, uint32_t at, char quote)
{
    while (at < line.size && line.chars[at] != quote) at += line.chars[at] == '\\' ? 2 : 1;
    return at < line.size ? at : line.size;
}

static void append(Token *token, Slice part)
{
    uint32_t used = (uint32_t)strlen(token->text);
    line_copy(part, token->text + used, TOKEN_SIZE - used);
}

/* Returns whether line `i` was wrapped in the middle of a word, so that the next line continues it without a blank. */
static bool is_cut(const Paste *paste, uint32_t i)
{
    const PasteLine *line = &paste->lines.items[i];
    return !line->ends_blank && !line[1].begins_blank &&
           (scan_has(paste_line(paste, i), "\",\"") || scan_has(paste_line(paste, i), "\":\""));
}

static void take_string(Tokens *tokens, Token *token)
{
    const Paste *paste = tokens->paste;
    char quote = paste_line(paste, tokens->line).chars[tokens->at++];
    for (uint32_t lines = 1;; lines++) {
        Slice line = paste_line(paste, tokens->line), next = paste_line(paste, tokens->line + 1);
        uint32_t end = find_quote(line, tokens->at, quote),
                 digits = scan_over(next, 0, SCAN_DIGITS);
        append(token, (Slice){line.chars + tokens->at, end - tokens->at});
        tokens->at = end + (end < line.size);
        bool is_numbered = digits > 0 && scan_at(next, digits, ")#");
        if (end < line.size || lines == STRING_LINES_MAX || next.size == 0 || is_numbered) return;
        if (!is_cut(paste, tokens->line)) append(token, slice_of(" "));
        tokens->line++;
        tokens->at = 0;
    }
}

bool tokens_next(Tokens *tokens, Token *token)
{
    for (; tokens->line < tokens->paste->lines.count; tokens->line++, tokens->at = 0) {
        Slice line = paste_line(tokens->paste, tokens->line);
        skip_decoration(tokens);
        if (tokens->at >= line.size) continue;
        token->text[0] = '\0';
        token->line = tokens->line;
        token->is_quoted = scan_at(line, tokens->at, QUOTES);
        if (token->is_quoted) {
            take_string(tokens, token);
            return true;
        }
        uint32_t end = scan_until(line, tokens->at, SEPARATORS);
        append(token, (Slice){line.chars + tokens->at, end - tokens->at});
        tokens->at = end;
        return true;
    }
    return false;
}
