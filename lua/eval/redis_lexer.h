/* redis_lexer.h -- the words of Lua 5.1, for redis_parser.c.
 *
 * The source itself is not changed: what Lua 5.4 must read in another way is noted as an edit. */
#ifndef EVAL_REDIS_LEXER_H
#define EVAL_REDIS_LEXER_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text.h"

/* Single characters are themselves. */
enum {
    TOKEN_AND = 257, /* the reserved words in this order: word_names in redis_lexer.c */
    TOKEN_BREAK,
    TOKEN_DO,
    TOKEN_ELSE,
    TOKEN_ELSEIF,
    TOKEN_END,
    TOKEN_FALSE,
    TOKEN_FOR,
    TOKEN_FUNCTION,
    TOKEN_IF,
    TOKEN_IN,
    TOKEN_LOCAL,
    TOKEN_NIL,
    TOKEN_NOT,
    TOKEN_OR,
    TOKEN_REPEAT,
    TOKEN_RETURN,
    TOKEN_THEN,
    TOKEN_TRUE,
    TOKEN_UNTIL,
    TOKEN_WHILE,
    TOKEN_CONCAT,
    TOKEN_DOTS,
    TOKEN_EQUAL,
    TOKEN_GREATER_EQUAL,
    TOKEN_LESS_EQUAL,
    TOKEN_UNEQUAL,
    TOKEN_END_OF_SOURCE,
    TOKEN_NUMBER,
    TOKEN_NAME,
    TOKEN_STRING
};

typedef struct Token {
    int kind;
    uint32_t start, end; /* bytes of the source */
} Token;

/* Where several stand at one place: what closes, then what opens (the last noted is the outermost),
 * then what replaces. */
typedef enum EditKind { EDIT_CLOSE, EDIT_OPEN, EDIT_REPLACE } EditKind;

typedef struct Edit {
    uint32_t at, cut; /* from here on so many bytes go */
    uint32_t rank;
    uint32_t text, text_size; /* in Lexer.texts: what comes instead */
} Edit;

typedef struct Lexer {
    Mem *mem;
    Slice source;
    uint32_t at;
    int line;      /* of `at` */
    int last_line; /* where the token before the current one ended */
    Token last, now, ahead;
    bool has_ahead;
    ARRAY_OF(Edit) edits;
    Text texts;
    Text error; /* the first one; from then on there are no tokens */
    int error_line;
} Lexer;

void lexer_init(Lexer *lexer, Slice source, Mem *mem); /* the first token is `now` */
void lexer_deinit(Lexer *lexer);
void lexer_next(Lexer *lexer);
int lexer_peek(Lexer *lexer); /* the kind of the token behind `now` */
Slice lexer_text(const Lexer *lexer, Token token);
/* An error ends the source. Its message is `what`, or "what near 'token'". */
void lexer_stop(Lexer *lexer, const char *what);
void lexer_fail(Lexer *lexer, const char *what);
void lexer_expected(Lexer *lexer, int kind);
const char *lexer_name_of(int kind, char *one); /* of a kind; `one` has room for 2 bytes */

void lexer_edit(Lexer *lexer, EditKind kind, uint32_t at, uint32_t cut, const char *text);
/* The source with its edits. */
void lexer_result(Lexer *lexer, Text *out);

#endif
