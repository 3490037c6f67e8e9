/* autocorrect_reader.h -- A Reader holds the state of autocorrect_characters() while it copies a script and corrects
 * its characters. The files that handle signs, quotes and comments share it. */
#ifndef SYNTAX_AUTOCORRECT_READER_H
#define SYNTAX_AUTOCORRECT_READER_H

#include "lua/syntax/autocorrect.h"

/* The kind of token before the reader's position. It tells an operator from a comment: an operator follows a value. */
typedef enum Before { BEFORE_START, BEFORE_VALUE, BEFORE_OPERATOR } Before;

typedef struct Reader {
    lua_State *L;
    const char *at, *end;
    int line;
    Text *out;
    Before before;
    bool fresh;         /* the present line has had only blanks so far */
    uint32_t line_from; /* the offset in `out` of the present line */
    uint32_t said_from; /* the offset in `out` of the last non-blank line before the present one */
    const char *balanced_to; /* before this position, no curly quote is taken to close a string */
    SourceProblem *problem;
} Reader;

/* Sets r->problem to the formatted message, and returns false. */
__attribute__((format(printf, 2, 3))) bool autocorrect_refuse(Reader *r, const char *format, ...);
void autocorrect_put(Reader *r, const char *chars, size_t size);
void autocorrect_put_token(Reader *r, const char *chars, size_t size, Before before);
/* Copies the rest of the line as a Lua comment. The characters that opened the comment are already consumed. */
void autocorrect_put_comment(Reader *r);
bool autocorrect_is_in_word(char c);
bool autocorrect_is_one_of(const char *const *words, size_t count, const char *word, size_t size);
const char *autocorrect_line_end(const char *at, const char *end);

/* What a special character in a script, such as a curly quote or a long dash, stands for in Lua. */
typedef enum Meaning {
    MEANS_TEXT,   /* the character is replaced by Sign.text */
    MEANS_DOUBLE, /* the character stands for a double quote */
    MEANS_SINGLE, /* the character stands for a single quote */
    MEANS_DASH,
} Meaning;

typedef struct Sign {
    int32_t first, last;
    Meaning meaning;
    const char *text;
} Sign;

const Sign *autocorrect_sign(int32_t letter); /* what a code point stands for in Lua, or NULL */
/* Returns what the special character at `at` stands for in Lua; NULL for an ordinary one, including an ASCII quote. */
const Sign *autocorrect_sign_at(const char *at, const char *end, uint32_t *used);

/* Reads a string that opens with a typographic quote, and writes it with ASCII quotes. Fails if it is not closed. */
bool autocorrect_read_curly(Reader *r, Meaning kind, uint32_t size, int32_t letter);
void autocorrect_read_plain(Reader *r);
bool autocorrect_read_backtick(Reader *r);
void autocorrect_put_string(Reader *r, const char *at, const char *stop);

/* These four read a comment in the style of another language, or an operator that looks like one (//, #, a dash). */
bool autocorrect_read_slashes(Reader *r);
bool autocorrect_read_hash(Reader *r);
bool autocorrect_read_dash(Reader *r, uint32_t size, int32_t letter);
bool autocorrect_read_block_comment(Reader *r);

#endif
