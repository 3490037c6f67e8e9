/* tokens.c -- see tokens.h. */
#include "lua/syntax/tokens.h"

#include "sim/base/text/scan.h"

#include <string.h>

/* --- tokens --- */

/* Signs of several letters, the longest first; the second is Lua's word for it, NULL: it is Lua's
 * own, or more than a word must change. */
static const char *const signs[][2] = {
    {"!==", "~="}, {"===", "=="}, {"...", NULL}, {"..=", NULL}, {"//=", NULL}, {"!=", "~="},
    {"<>", "~="},  {"&&", "and"}, {"||", "or"},  {"+=", NULL},  {"-=", NULL},  {"*=", NULL},
    {"/=", NULL},  {"%=", NULL},  {"^=", NULL},  {"++", NULL},  {"**", "^"},   {":=", "="},
    {"==", NULL},  {"~=", NULL},  {"<=", NULL},  {">=", NULL},  {"<<", NULL},  {">>", NULL},
    {"//", NULL},  {"::", NULL},  {"..", NULL},  {"=>", NULL},  {"->", NULL},  {"/*", NULL},
    {"!", "not"},
};

/* The row of the sign at `at`; NULL when it has one letter and is Lua's. */
static const char *const *find_sign(const char *at, size_t left)
{
    for (size_t i = 0; i < ARRAY_LENGTH(signs); i++) {
        size_t size = strlen(signs[i][0]);
        if (size <= left && memcmp(at, signs[i][0], size) == 0) return signs[i];
    }
    return NULL;
}

static bool is_name(char c)
{
    return scan_is_in(c, SCAN_ALNUM "_");
}

/* Returns the position after the long string or comment whose first bracket is at `at`, or NULL if there is none. */
static const char *long_end(const char *at, const char *end)
{
    size_t level = 0;
    if (at >= end || *at != '[') return NULL;
    for (at++; at < end && *at == '='; at++) level++;
    if (at >= end || *at != '[') return NULL;
    for (at++; at < end; at++) {
        size_t same = 0;
        if (*at != ']') continue;
        while (same < level && at + 1 + same < end && at[1 + same] == '=') same++;
        if (same == level && at + 1 + level < end && at[1 + level] == ']') return at + level + 2;
    }
    return end;
}

/* Returns the position after the quote that closes the string at `at`, or NULL if it does not end on its line. */
static const char *string_end(const char *at, const char *end)
{
    char quote = *at;
    for (at++; at < end && *at != '\n'; at++) {
        if (*at == quote) return at + 1;
        if (*at != '\\' || at + 1 == end) continue;
        if (*++at != 'z') continue;
        while (at + 1 < end && scan_is_in(at[1], " \t\n")) at++;
    }
    return NULL;
}

static const char *token_end(const char *at, const char *end, Kind *kind)
{
    const char *close;
    *kind = KIND_SIGN;
    if (end - at > 1 && at[0] == '-' && at[1] == '-') {
        *kind = KIND_COMMENT;
        close = long_end(at + 2, end);
        if (close) return close;
        close = memchr(at, '\n', (size_t)(end - at));
        return close ? close : end;
    }
    if (*at == '"' || *at == '\'' || (*at == '[' && long_end(at, end))) {
        *kind = KIND_VALUE;
        close = *at == '[' ? long_end(at, end) : string_end(at, end);
        if (!close) close = memchr(at, '\n', (size_t)(end - at));
        return close ? close : end;
    }
    if (is_name(*at)) {
        bool number = scan_is_in(*at, SCAN_DIGITS);
        *kind = number ? KIND_VALUE : KIND_NAME;
        while (at < end && (is_name(*at) || (number && at[0] == '.' && at[1] != '.'))) at++;
        return at;
    }
    const char *const *sign = find_sign(at, (size_t)(end - at));
    return at + (sign ? strlen(sign[0]) : 1);
}

void tokens_cut(Slice source, Tokens *tokens)
{
    const char *at = source.chars, *end = at + source.size;
    int line = 1;
    while (at < end) {
        Token token = {.chars = at, .line = line};
        if (strchr(" \t\n\v\f", *at)) {
            line += *at++ == '\n';
            continue;
        }
        at = token_end(at, end, &token.kind);
        token.size = (uint32_t)(at - token.chars);
        for (const char *c = token.chars; c < at; c++) line += *c == '\n';
        array_push(NULL, tokens, token);
    }
}

void tokens_strip_comments(Slice source, Indentation indentation, Text *out)
{
    Tokens tokens = {0};
    const char *end = source.chars; /* of the last token that was appended */
    tokens_cut(source, &tokens);
    for (uint32_t i = 0; i < tokens.count; i++) {
        const Token *token = &tokens.items[i];
        if (token->kind == KIND_COMMENT) continue;
        const char *start = token->chars;
        while (indentation == INDENTATION_KEPT && start > end && scan_is_in(start[-1], " \t"))
            start--;
        bool needs_space = end < start && start == token->chars;
        for (; end < start; end++) {
            if (*end != '\n') continue;
            text_append(out, "\n");
            needs_space = false;
        }
        if (needs_space) text_append(out, " ");
        end = token->chars + token->size;
        text_append_bytes(out, start, (uint32_t)(end - start));
    }
    text_append(out, "\n");
    array_deinit(NULL, &tokens);
}

bool token_is(const Tokens *tokens, uint32_t index, const char *text)
{
    if (index >= tokens->count) return false;
    const Token *token = &tokens->items[index];
    return token->size == strlen(text) && memcmp(token->chars, text, token->size) == 0;
}

bool token_is_any(const Tokens *tokens, uint32_t index, const char *const *texts, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (token_is(tokens, index, texts[i])) return true;
    }
    return false;
}

uint32_t token_before(const Tokens *tokens, uint32_t index)
{
    if (index > tokens->count) return NO_TOKEN;
    while (index-- > 0) {
        if (tokens->items[index].kind != KIND_COMMENT) return index;
    }
    return NO_TOKEN;
}

uint32_t token_after(const Tokens *tokens, uint32_t index)
{
    while (index < tokens->count && ++index < tokens->count) {
        if (tokens->items[index].kind != KIND_COMMENT) return index;
    }
    return NO_TOKEN;
}

/* --- where expressions begin and end --- */

static const char *const binary[] = {"+",  "-",  "*",  "/",  "//",  "%",   "^",   "..", "==", "~=",
                                     "<",  ">",  "<=", ">=", "&",   "|",   "~",   "<<", ">>", "**",
                                     "!=", "<>", "&&", "||", "!==", "===", "and", "or"};

uint32_t tokens_pass_brackets(const Tokens *tokens, uint32_t index)
{
    uint32_t depth = 0;
    for (; index < tokens->count; index = token_after(tokens, index)) {
        depth += token_is(tokens, index, "(") || token_is(tokens, index, "[") ||
                 token_is(tokens, index, "{");
        depth -= token_is(tokens, index, ")") || token_is(tokens, index, "]") ||
                 token_is(tokens, index, "}");
        if (depth == 0) return token_after(tokens, index);
    }
    return NO_TOKEN;
}

/* Behind the `end` of the function at `index`. */
static uint32_t pass_function(const Tokens *tokens, uint32_t index)
{
    static const char *const opens[] = {"function", "if", "do", "repeat"}, *const closes[] = {
                                                                               "end", "until"};
    uint32_t depth = 0;
    for (; index < tokens->count; index = token_after(tokens, index)) {
        bool is_else_if =
            token_is(tokens, index, "if") && token_is(tokens, token_before(tokens, index), "else");
        depth += !is_else_if && token_is_any(tokens, index, opens, ARRAY_LENGTH(opens));
        depth -= token_is_any(tokens, index, closes, ARRAY_LENGTH(closes));
        if (depth == 0) return token_after(tokens, index);
    }
    return NO_TOKEN;
}

uint32_t tokens_pass_expression(const Tokens *tokens, uint32_t index)
{
    static const char *const unary[] = {"not", "-", "#", "~", "!"};
    bool wanted = true;
    while (index < tokens->count) {
        const Token *token = &tokens->items[index];
        bool opens = token_is(tokens, index, "(") || token_is(tokens, index, "{") ||
                     token_is(tokens, index, "[");
        if (wanted && token_is_any(tokens, index, unary, ARRAY_LENGTH(unary))) {
            index = token_after(tokens, index);
        } else if (opens) {
            index = tokens_pass_brackets(tokens, index);
            wanted = false;
        } else if (wanted) {
            index = token_is(tokens, index, "function") ? pass_function(tokens, index)
                                                        : token_after(tokens, index);
            wanted = false;
        } else if (token_is(tokens, index, ".") || token_is(tokens, index, ":")) {
            index = token_after(tokens, token_after(tokens, index));
        } else if (token_is_binary(tokens, index)) {
            index = token_after(tokens, index);
            wanted = true;
        } else if (token->kind == KIND_VALUE && !scan_is_in(token->chars[0], SCAN_DIGITS)) {
            index = token_after(tokens, index); /* f "text" */
        } else {
            return index;
        }
    }
    return NO_TOKEN;
}

bool token_is_binary(const Tokens *tokens, uint32_t index)
{
    return token_is_any(tokens, index, binary, ARRAY_LENGTH(binary));
}

const char *tokens_meaning(const Token *token)
{
    const char *const *sign = find_sign(token->chars, token->size);
    return sign ? sign[1] : NULL;
}
