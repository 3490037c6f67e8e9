/* tokens.h -- This tokenizer extracts the strings and numbers of a nested reply, however a client has printed it: raw,
 * numbered, as RESP3 maps, CSV, JSON or a Python value. It drops the nesting, because the raw form does not show it. */
#ifndef TWIN_TOKENS_H
#define TWIN_TOKENS_H

#include "sim/twin/read/paste.h"

#define TOKEN_SIZE 256

typedef struct Token {
    char text[TOKEN_SIZE]; /* without quotes; cut if it is longer */
    uint32_t line;         /* index of the line in which it begins */
    bool is_quoted;
} Token;

/* A position in a paste. Copy it to look ahead. */
typedef struct Tokens {
    const Paste *paste;
    uint32_t line, at;
} Tokens;

/* Reads the next token, skipping punctuation, numbering, type names and nulls. Returns false at the end of the text. */
bool tokens_next(Tokens *tokens, Token *token);
/* Whether the rest of the current line has no token. */
bool tokens_at_line_end(Tokens tokens);

#endif
