/* tokens.h -- This tokenizer extracts the strings and numbers of a nested reply, however a client has printed it: raw,
 * numbered, as RESP3 maps, CSV, JSON or a Python value. It drops the nesting, because the raw form does not show it. */
#ifndef TWIN_TOKENS_H
#define TWIN_TOKENS_H

#include "sim/twin/read/paste.h"

#define TOKEN_SIZE 256

typedef struct Token {
    char text[TOKEN_SIZE]; /* the string or number without quotes, truncated to fit */
    uint32_t line;         /* the index of the pasted line in which the token begins */
    bool is_quoted;
} Token;

/* The tokenizer's position in a pasted text. Copy it to look ahead. */
typedef struct Tokens {
    const Paste *paste;
    uint32_t line, at;
} Tokens;

/* Reads the next token, skipping punctuation, numbering, type names and nulls. Returns false at the end of the text. */
bool tokens_next(Tokens *tokens, Token *token);
/* Whether the rest of the current line has no token. */
bool tokens_at_line_end(Tokens tokens);

#endif
