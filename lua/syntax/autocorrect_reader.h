/* autocorrect_reader.h -- the inside of autocorrect_characters(), shared by its files only:
 *
 *   autocorrect_characters.c   words, numbers, all else
 *   autocorrect_signs.c     what letters beyond ASCII mean
 *   autocorrect_quotes.c    texts in quotes of any kind
 *   autocorrect_comments.c  where a comment begins
 *   autocorrect_reader.c    what is copied to the result */
#ifndef SYNTAX_AUTOCORRECT_READER_H
#define SYNTAX_AUTOCORRECT_READER_H

#include "lua/syntax/autocorrect.h"

/* What stands before: an operator follows a value only, and no statement begins with one. */
typedef enum Before { BEFORE_START, BEFORE_VALUE, BEFORE_OPERATOR } Before;

typedef struct Reader {
    lua_State *L;
    const char *at, *end;
    int line;
    Text *out;
    Before before;
    bool fresh;         /* nothing but blanks on this line so far */
    uint32_t line_from; /* where in `out` this line begins; the last one that says something, */
    uint32_t said_from; /* before this one */
    const char *balanced_to; /* up to here every plain quote has its partner on its line */
    SourceProblem *problem;
} Reader;

/* autocorrect_reader.c; all return false for a source that is refused */
__attribute__((format(printf, 2, 3))) bool autocorrect_refuse(Reader *r, const char *format, ...);
void autocorrect_put(Reader *r, const char *chars, size_t size);
void autocorrect_put_token(Reader *r, const char *chars, size_t size, Before before);
void autocorrect_put_comment(
    Reader *r); /* the rest of the line; what opened it is passed already */
bool autocorrect_is_in_word(char c);
bool autocorrect_is_one_of(const char *const *words, size_t count, const char *word, size_t size);
const char *autocorrect_line_end(const char *at, const char *end);

/* autocorrect_signs.c */
typedef enum Meaning {
    MEANS_TEXT,   /* the same as `text` */
    MEANS_DOUBLE, /* a quote like " */
    MEANS_SINGLE, /* a quote like ' */
    MEANS_DASH,
} Meaning;

typedef struct Sign {
    int32_t first, last;
    Meaning meaning;
    const char *text;
} Sign;

const Sign *autocorrect_sign(int32_t letter); /* NULL for a letter without a meaning of its own */
/* The sign at `at`; NULL for anything else, also for plain quotes. */
const Sign *autocorrect_sign_at(const char *at, const char *end, uint32_t *used);

/* autocorrect_quotes.c */
bool autocorrect_read_curly(Reader *r, Meaning kind, uint32_t size, int32_t letter);
void autocorrect_read_plain(Reader *r);
bool autocorrect_read_backtick(Reader *r);
void autocorrect_put_string(Reader *r, const char *at, const char *stop);

/* autocorrect_comments.c: a comment, or the operator that looks like one */
bool autocorrect_read_slashes(Reader *r);
bool autocorrect_read_hash(Reader *r);
bool autocorrect_read_dash(Reader *r, uint32_t size, int32_t letter);
bool autocorrect_read_block_comment(Reader *r);

#endif
