/* tokens.h -- This tokenizer serves the hints and the other modules that inspect a script's source. It also knows
 * the operators of similar languages, so "!=" and "+=" are one token each. */
#ifndef SYNTAX_TOKENS_H
#define SYNTAX_TOKENS_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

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

void tokens_cut(Slice source, Tokens *tokens); /* splits Lua source; `tokens` must be empty */
typedef enum Indentation { INDENTATION_KEPT, INDENTATION_DROPPED } Indentation;
/* Appends Lua source without its comments. Every token keeps its line number. */
void tokens_strip_comments(Slice source, Indentation indentation, Text *out);
/* Returns Lua's equivalent of an operator from another language. Returns NULL if the token is Lua's own, or if
 * replacing it alone is not enough. */
const char *tokens_meaning(const Token *token);

/* These test whether token `index` equals the text, or one of the texts. They return false for NO_TOKEN. */
bool token_is(const Tokens *tokens, uint32_t index, const char *text);
bool token_is_any(const Tokens *tokens, uint32_t index, const char *const *texts, size_t count);
bool token_is_binary(const Tokens *tokens, uint32_t index); /* an operator between two values */

/* These return the previous or the next token that is not a comment, or NO_TOKEN. */
uint32_t token_before(const Tokens *tokens, uint32_t index);
uint32_t token_after(const Tokens *tokens, uint32_t index);
/* These two return the first token after the pair of brackets, or the expression, that begins at token `index`. */
uint32_t tokens_pass_brackets(const Tokens *tokens, uint32_t index);
uint32_t tokens_pass_expression(const Tokens *tokens, uint32_t index);

#endif
