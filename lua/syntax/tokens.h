/* tokens.h -- a script in pieces, for autocorrect_words.c and autocorrect_hints.c. The pieces are those of
 * Lua and of its neighbours: "!=" and "+=" are one sign each. */
#ifndef SYNTAX_TOKENS_H
#define SYNTAX_TOKENS_H

#include "sim/base/array.h"
#include "sim/base/slice.h"

#include <stdbool.h>

typedef enum Kind {
    KIND_NAME,
    KIND_VALUE, /* a number or a string */
    KIND_SIGN,
    KIND_COMMENT,
} Kind;

typedef struct Token {
    Kind kind;
    const char *chars;
    uint32_t size;
    int line;
} Token;

typedef ARRAY_OF(Token) Tokens;

#define NO_TOKEN UINT32_MAX

void tokens_cut(Slice source, Tokens *tokens); /* `tokens` is empty before */
/* Lua's word for a sign of another language; NULL when it is Lua's own, or when more than a word
 * must change. */
const char *tokens_meaning(const Token *token);

/* Is token `index` this text, or one of these? NO_TOKEN is none. */
bool token_is(const Tokens *tokens, uint32_t index, const char *text);
bool token_is_any(const Tokens *tokens, uint32_t index, const char *const *texts, size_t count);
bool token_is_binary(const Tokens *tokens, uint32_t index); /* an operator between two values */

/* The token before or behind that is no comment; NO_TOKEN when there is none. */
uint32_t token_before(const Tokens *tokens, uint32_t index);
uint32_t token_after(const Tokens *tokens, uint32_t index);
/* Behind the bracket that closes the one at `index`; behind the expression that begins there. */
uint32_t tokens_pass_brackets(const Tokens *tokens, uint32_t index);
uint32_t tokens_pass_expression(const Tokens *tokens, uint32_t index);

#endif
