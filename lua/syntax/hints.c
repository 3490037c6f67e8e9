/* hints.c -- see hints.h. Each rule matches only what no valid script contains. */
#include "lua/syntax/hints.h"

#include "lua/syntax/tokens.h"
#include "sim/base/text/scan.h"
#include "sim/base/text/utf8.h"

#include <string.h>
#include <strings.h>

static const char *const keywords[] = {
    "and",      "break",  "do",   "else", "elseif", "end",   "false", "for",
    "function", "goto",   "if",   "in",   "local",  "nil",   "not",   "or",
    "repeat",   "return", "then", "true", "until",  "while",
};

/* --- what the rules ask --- */

typedef struct Place {
    const Tokens *tokens;
    uint32_t at, next, last; /* a token, and those behind and before it that are no comments */
    const Token *token;
    Slice rest;    /* the source from that token on */
    Slice message; /* Lua's error message, if it is about this token's line; otherwise empty */
    Error *what;
} Place;

static bool is_keyword(const Tokens *tokens, uint32_t index)
{
    return token_is_any(tokens, index, keywords, ARRAY_LENGTH(keywords));
}

static bool is_word(const Tokens *tokens, uint32_t index)
{
    return index != NO_TOKEN && tokens->items[index].kind == KIND_NAME &&
           !is_keyword(tokens, index);
}

static bool is_number(const Tokens *tokens, uint32_t index)
{
    return index != NO_TOKEN && tokens->items[index].kind == KIND_VALUE &&
           scan_is_digit(tokens->items[index].chars[0]);
}

static bool is_string(const Tokens *tokens, uint32_t index)
{
    return index != NO_TOKEN && tokens->items[index].kind == KIND_VALUE &&
           !is_number(tokens, index);
}

static bool on_line(const Place *place, uint32_t index)
{
    return index != NO_TOKEN && place->tokens->items[index].line == place->token->line;
}

static int size_of(const Token *token)
{
    return token->size < 40 ? (int)token->size : 40;
}

/* --- the rules: true when *what says what is wrong --- */

/* if (x) { ... } and if x: */
static bool hint_block(const Place *place)
{
    static const char *const opens[] = {"if", "while", "for", "else", "elseif", "function"},
                             *const goes_on[] = {"then", "do", ".", ")", ",",
                                                 "[",    "(",  ":", "=", "}"};
    const Tokens *tokens = place->tokens;
    const char *sign = NULL;
    if (!token_is_any(tokens, place->at, opens, ARRAY_LENGTH(opens))) return false;
    bool is_function = token_is(tokens, place->at, "function");
    for (uint32_t i = place->next; on_line(place, i) && !sign;) {
        uint32_t next = token_after(tokens, i);
        if (token_is_any(tokens, i, goes_on, 2)) return false;
        bool apart =
            !on_line(place, next) || (next != NO_TOKEN && tokens->items[next].chars[-1] == ' ');
        if (token_is(tokens, i, ":") && apart) sign = ":";
        bool opens_list =
            token_is(tokens, i, "(") || token_is(tokens, i, "{") || token_is(tokens, i, "[");
        uint32_t behind = opens_list ? tokens_pass_brackets(tokens, i) : next;
        if (is_function && !token_is(tokens, i, "(") && !token_is(tokens, i, ".") &&
            !token_is(tokens, i, ":") && !is_word(tokens, i) && !token_is(tokens, i, "{"))
            return false;
        if (token_is(tokens, i, "{") && !token_is_binary(tokens, behind) &&
            !token_is_any(tokens, behind, goes_on, ARRAY_LENGTH(goes_on)))
            sign = "{";
        i = behind;
    }
    if (!sign) return false;
    bool is_else = token_is(tokens, place->at, "else");
    bool is_loop = token_is(tokens, place->at, "for") || token_is(tokens, place->at, "while");
    return !error_set(place->what, "%s does not open a block in Lua; write %.*s%s ... end", sign,
                      size_of(place->token), place->token->chars,
                      is_function ? " f()"
                      : is_else   ? ""
                      : is_loop   ? " ... do"
                                  : " ... then");
}

/* Signs that Lua does not have. */
static bool hint_sign(const Place *place)
{
    static const struct {
        const char *sign, *says;
    } rows[] = {
        {"=>", "=> is not Lua; a function is function(x) ... end, a field is name = value"},
        {"->", "-> is not Lua; call a method with a colon, as in c.NODE:kill()"},
        {"?", "Lua has no ? : operator; write a and b or c"},
        {"$", "$ is not Lua; variable names have no prefix"},
        {"@", "@ is not Lua; variable names have no prefix"},
        {"\\", "\\ is only valid inside a string"},
        {"`", "` is not Lua; write a string as \"...\", and join strings with .."},
        {"++", "++ is not Lua; write i = i + 1"},
        {"/*", "/* does not begin a comment in Lua; write --[[ ... ]]"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (token_is(place->tokens, place->at, rows[i].sign))
            return !error_set(place->what, "%s", rows[i].says);
    }
    static const char *const assignments[] = {"+=", "-=", "*=", "/=", "%=", "^=", "..=", "//="};
    const Token *token = place->token;
    if (token_is_any(place->tokens, place->at, assignments, ARRAY_LENGTH(assignments)))
        return !error_set(place->what, "%.*s is not Lua; write x = x %.*s ...", size_of(token),
                          token->chars, size_of(token) - 1, token->chars);
    return tokens_meaning(token) && !error_set(place->what, "%.*s is not Lua; write %s",
                                               size_of(token), token->chars, tokens_meaning(token));
}

/* // and # are operators in Lua, so a comment is assumed only if Lua fails at the sign, or if words follow it. */
static bool hint_comment(const Place *place)
{
    const Tokens *tokens = place->tokens;
    bool is_slashes = token_is(tokens, place->at, "//");
    bool is_hash =
        token_is(tokens, place->at, "#") && !scan_at(place->rest, 1, SCAN_ALNUM "_({\"'");
    if (place->message.size == 0 || (!is_slashes && !is_hash)) return false;
    uint32_t second = token_after(tokens, place->next);
    bool is_prose = is_word(tokens, place->next) && on_line(place, second) &&
                    (is_word(tokens, second) || is_string(tokens, second));
    return (is_prose || scan_ends(place->message, is_slashes ? "near '//'" : "near '#'")) &&
           !error_set(place->what, "%.*s does not begin a comment in Lua; write --",
                      size_of(place->token), place->token->chars);
}

/* Characters that word processors, chat programs and terminals insert. */
static bool hint_character(const Place *place)
{
    static const struct {
        uint32_t first, last;
        const char *remedy;
    } rows[] = {
        {0x0001, 0x001F, "delete it"},
        {0x00A0, 0x00A0, "write an ordinary space"},
        {0x00AB, 0x00AB, "write \""},
        {0x00B4, 0x00B4, "write '"},
        {0x00BB, 0x00BB, "write \""},
        {0x00D7, 0x00D7, "write *"},
        {0x2000, 0x200A, "write an ordinary space"},
        {0x200B, 0x200F, "delete it"},
        {0x2010, 0x2015, "write - for a minus, or -- for a comment"},
        {0x2018, 0x201B, "write '"},
        {0x201C, 0x201F, "write \""},
        {0x2026, 0x2026, "write ..."},
        {0x202F, 0x202F, "write an ordinary space"},
        {0x2212, 0x2212, "write -"},
        {0x2260, 0x2260, "write ~="},
        {0x2264, 0x2264, "write <="},
        {0x2265, 0x2265, "write >="},
        {0x3000, 0x3000, "write an ordinary space"},
        {0xFEFF, 0xFEFF, "delete it"},
        {0xFF01, 0xFF5E, "write its ASCII form"},
    };
    uint32_t code = 0, size = utf8_decode(place->rest, 0, &code);
    if (size == 0 || (code >= ' ' && code < 0x7F)) return false;
    const char *remedy = "names consist of a-z, A-Z, 0-9 and _, and strings require quotes";
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        if (code >= rows[i].first && code <= rows[i].last) remedy = rows[i].remedy;
    bool is_visible = code > 0xA0 && !strstr(remedy, "delete") && !strstr(remedy, "space");
    return !error_set(place->what, "unexpected character %.*s%s(U+%04X); %s",
                      is_visible ? (int)size : 0, place->rest.chars, is_visible ? " " : "", code,
                      remedy);
}

/* A string that begins with a straight quote and ends with a curly one. */
static bool hint_quote(const Place *place)
{
    Slice text = {place->token->chars, place->token->size};
    bool is_open =
        scan_at(text, 0, "\"'") && (text.size == 1 || text.chars[text.size - 1] != text.chars[0]);
    const char *curly = text.chars[0] == '"' ? "”" : "’";
    return is_open && scan_has(text, curly) &&
           !error_set(place->what, "%s does not end a string; write %c", curly, text.chars[0]);
}

/* [1, 2, 3] and { name: "x" } */
static bool hint_table(const Place *place)
{
    static const char *const values[] = {"=", "(", "return", "in"};
    const Tokens *tokens = place->tokens;
    if (token_is(tokens, place->at, "[") &&
        token_is_any(tokens, place->last, values, ARRAY_LENGTH(values)))
        return !error_set(place->what, "write a list with braces, as in { 1, 2, 3 }");
    if (!token_is(tokens, place->at, ":")) return false;
    uint32_t before = token_before(tokens, place->last), behind = token_after(tokens, place->next);
    bool is_field = token_is(tokens, before, "{") || token_is(tokens, before, ",");
    bool calls = is_word(tokens, place->next) &&
                 (token_is(tokens, behind, "(") || token_is(tokens, behind, "{") ||
                  is_string(tokens, behind));
    return is_field && !calls &&
           !error_set(place->what, "write a table field as name = value, without a colon");
}

/* wait 5, c.n1:cli PING, c.n1:kill */
static bool hint_call(const Place *place)
{
    const Tokens *tokens = place->tokens;
    const Token *next = place->next != NO_TOKEN ? &tokens->items[place->next] : NULL;
    if (!is_word(tokens, place->at) || token_is(tokens, place->at, "to")) return false;
    if (is_number(tokens, place->next) && !scan_is_digit(next->chars[next->size - 1]))
        return false; /* hint_word explains the unit */
    bool is_wait = token_is(tokens, place->at, "wait");
    int size = size_of(place->token);
    const char *name = place->token->chars;
    if (is_number(tokens, place->next) && on_line(place, place->next)) {
        if (is_wait)
            return !error_set(place->what, "a duration requires quotes and a unit: wait \"%.*ss\"",
                              size_of(next), next->chars);
        return !error_set(place->what, "a numeric argument requires parentheses: %.*s(%.*s)", size,
                          name, size_of(next), next->chars);
    }
    return false;
}

static bool hint_method(const Place *place)
{
    const Tokens *tokens = place->tokens;
    int size = size_of(place->token);
    const char *name = place->token->chars;
    if (!is_word(tokens, place->at) || !token_is(tokens, place->last, ":")) return false;
    if (token_is(tokens, place->next, "(") || token_is(tokens, place->next, "{") ||
        is_string(tokens, place->next))
        return false;
    if (is_word(tokens, place->next) && on_line(place, place->next))
        return !error_set(place->what, "a string requires quotes: %.*s \"%.*s ...\"", size, name,
                          size_of(&tokens->items[place->next]), tokens->items[place->next].chars);
    return !error_set(place->what, "a function call requires parentheses: %.*s()", size, name);
}

/* if x = 5 then, and expect(x = 5) */
static bool hint_equals(const Place *place)
{
    static const char *const asks[] = {"if", "elseif", "while"};
    const Tokens *tokens = place->tokens;
    bool is_expect = token_is(tokens, place->at, "(") && token_is(tokens, place->last, "expect");
    if (!is_expect && !token_is_any(tokens, place->at, asks, ARRAY_LENGTH(asks))) return false;
    uint32_t behind = tokens_pass_expression(tokens, place->next);
    return token_is(tokens, behind, "=") &&
           !error_set(place->what, "compare values with ==, not with =");
}

/* for i = 1 to 3, 1..3, 1.000.000, local my-node, If */
static bool hint_word(const Place *place)
{
    const Tokens *tokens = place->tokens;
    const Token *token = place->token;
    int size = size_of(token);
    if (token_is(tokens, place->at, "to") && is_number(tokens, place->last) &&
        is_number(tokens, place->next))
        return !error_set(place->what, "write a numeric loop as for i = 1, 3 do");
    if (is_number(tokens, place->at)) {
        Slice text = {token->chars, token->size};
        Slice unit = scan_from(text, scan_over(text, 0, SCAN_DIGITS "."));
        if (scan_is_one_of(unit, "ns us ms s sec min h d b kb mb gb"))
            return !error_set(place->what, "a number with a unit requires quotes: \"%.*s\"", size,
                              token->chars);
        const char *dot = memchr(token->chars, '.', token->size);
        uint32_t rest = dot ? token->size - (uint32_t)(dot - token->chars) - 1 : 0;
        if ((rest > 0 && memchr(dot + 1, '.', rest)) || scan_starts(unit, "_"))
            return !error_set(place->what,
                              "%.*s is not a valid number; write the digits without separators",
                              size, token->chars);
        if (token_is(tokens, place->next, "..") &&
            is_number(tokens, token_after(tokens, place->next)))
            return !error_set(place->what, "write a numeric loop as for i = 1, 3 do");
    }
    if (token_is(tokens, place->last, "local") && token_is(tokens, place->next, "-"))
        return !error_set(place->what, "a name cannot contain -; write _, as in %.*s_x", size,
                          token->chars);
    for (size_t i = 0; i < ARRAY_LENGTH(keywords) && is_word(tokens, place->at); i++) {
        if (strlen(keywords[i]) != token->size ||
            strncasecmp(keywords[i], token->chars, token->size) != 0)
            continue;
        return !error_set(place->what, "Lua keywords are lowercase: %s, not %.*s", keywords[i],
                          size, token->chars);
    }
    return false;
}

/* Words that begin a statement elsewhere. */
static bool hint_statement(const Place *place)
{
    static const struct {
        const char *word, *says;
    } rows[] = {
        {"def", "function f() ... end"},
        {"func", "function f() ... end"},
        {"fn", "function f() ... end"},
        {"let", "local"},
        {"var", "local"},
        {"const", "local"},
        {"elif", "elseif"},
        {"elsif", "elseif"},
        {"switch", "if ... then ... elseif ... then ... end"},
        {"case", "if ... then ... elseif ... then ... end"},
        {"foreach", "for _, x in ipairs(list) do ... end"},
        {"unless", "if not ... then ... end"},
        {"try", "local ok, err = pcall(f)"},
        {"catch", "local ok, err = pcall(f)"},
    };
    bool begins = place->last == NO_TOKEN || !on_line(place, place->last);
    bool is_own = token_is(place->tokens, place->next, "=") ||
                  token_is(place->tokens, place->next, ".") ||
                  token_is(place->tokens, place->next, ":");
    bool is_suspect = place->message.size > 0 || is_word(place->tokens, place->next) ||
                      token_is(place->tokens, place->next, "{"); /* not a function called const */
    for (size_t i = 0; i < ARRAY_LENGTH(rows) && begins && is_suspect && !is_own; i++) {
        if (token_is(place->tokens, place->at, rows[i].word))
            return !error_set(place->what, "Lua has no %s; write %s", rows[i].word, rows[i].says);
    }
    return false;
}

#define LINE_TOKENS_MAX                                                                            \
    500 /* nobody writes longer lines, and each word looks at the rest of its own */

/* Which tokens stand on lines that are too long for the rules: those before the result. */
static uint32_t pass_long_line(const Tokens *tokens, uint32_t index)
{
    uint32_t end = index;
    while (end < tokens->count && tokens->items[end].line == tokens->items[index].line) end++;
    return end - index > LINE_TOKENS_MAX ? end : index;
}

bool hints_find(Slice source, int line, const char *message, SourceProblem *problem)
{
    static bool (*const rules[])(const Place *place) = {
        hint_character, hint_quote, hint_comment, hint_statement, hint_block, hint_sign,
        hint_table,     hint_call,  hint_method,  hint_equals,    hint_word,
    };
    Tokens tokens = {0};
    bool found = false;
    tokens_cut(source, &tokens);
    for (uint32_t i = 0; i < tokens.count && !found && tokens.items[i].line <= line; i++) {
        bool begins_line = i == 0 || tokens.items[i - 1].line != tokens.items[i].line;
        if (begins_line) i = pass_long_line(&tokens, i);
        if (i == tokens.count) break;
        Place place = {.tokens = &tokens,
                       .at = i,
                       .next = token_after(&tokens, i),
                       .last = token_before(&tokens, i),
                       .token = &tokens.items[i],
                       .rest = scan_from(source, (uint32_t)(tokens.items[i].chars - source.chars)),
                       .message = slice_of(tokens.items[i].line == line ? message : ""),
                       .what = &problem->what};
        if (tokens.items[i].kind == KIND_COMMENT) continue;
        for (size_t rule = 0; rule < ARRAY_LENGTH(rules) && !found; rule++)
            found = rules[rule](&place);
        if (found) problem->line = tokens.items[i].line;
    }
    array_deinit(NULL, &tokens);
    return found;
}
