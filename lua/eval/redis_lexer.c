/* redis_lexer.c -- the words of Lua 5.1 and how Lua 5.4 must read them.
 *
 * In texts 5.1 lets a backslash before any letter stand for that letter ('\.' is "."), which 5.4
 * refuses: the backslash is cut. `goto` and `_ENV` are plain names in 5.1. Messages are 5.1's. */
#include "lua/eval/redis_lexer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const word_names[] = {
    "and",      "break", "do",   "else",  "elseif",   "end",    "false",   "for",
    "function", "if",    "in",   "local", "nil",      "not",    "or",      "repeat",
    "return",   "then",  "true", "until", "while",    "..",     "...",     "==",
    ">=",       "<=",    "~=",   "<eof>", "<number>", "<name>", "<string>"};

void lexer_deinit(Lexer *lexer)
{
    array_deinit(lexer->mem, &lexer->edits);
    text_deinit(&lexer->texts);
    text_deinit(&lexer->error);
}

const char *lexer_name_of(int kind, char *one)
{
    if (kind >= TOKEN_AND) return word_names[kind - TOKEN_AND];
    one[0] = (char)kind;
    one[1] = '\0';
    return one;
}

Slice lexer_text(const Lexer *lexer, Token token)
{
    return (Slice){lexer->source.chars + token.start, token.end - token.start};
}

/* --- errors --- */

void lexer_stop(Lexer *lexer, const char *what)
{
    if (lexer->error.size > 0) return;
    lexer->error_line = lexer->line;
    text_append(&lexer->error, "%s", what);
    lexer->now.kind = lexer->ahead.kind = TOKEN_END_OF_SOURCE;
}

static void fail_near(Lexer *lexer, const char *what, Token near)
{
    char one[2];
    if (lexer->error.size > 0) return;
    lexer_stop(lexer, what);
    text_append(&lexer->error, " near '");
    Slice text = lexer_text(lexer, near);
    if (near.kind >= TOKEN_NUMBER) text_append_bytes(&lexer->error, text.chars, text.size);
    else text_append(&lexer->error, "%s", lexer_name_of(near.kind, one));
    text_append(&lexer->error, "'");
}

void lexer_fail(Lexer *lexer, const char *what)
{
    fail_near(lexer, what, lexer->now);
}

void lexer_expected(Lexer *lexer, int kind)
{
    char one[2], what[40];
    snprintf(what, sizeof(what), "'%s' expected", lexer_name_of(kind, one));
    lexer_fail(lexer, what);
}

/* --- edits --- */

void lexer_edit(Lexer *lexer, EditKind kind, uint32_t at, uint32_t cut, const char *text)
{
    uint32_t order = lexer->edits.count;
    uint32_t rank = kind == EDIT_CLOSE  ? order
                    : kind == EDIT_OPEN ? UINT32_MAX - 1 - order
                                        : UINT32_MAX;
    Edit edit = {at, cut, rank, lexer->texts.size, (uint32_t)strlen(text)};
    text_append_bytes(&lexer->texts, text, edit.text_size);
    array_push(lexer->mem, &lexer->edits, edit);
}

static int compare_edits(const void *a, const void *b)
{
    const Edit *x = a, *y = b;
    if (x->at != y->at) return x->at < y->at ? -1 : 1;
    return x->rank < y->rank ? -1 : x->rank > y->rank;
}

void lexer_result(Lexer *lexer, Text *out)
{
    uint32_t at = 0;
    if (lexer->edits.count > 0)
        qsort(lexer->edits.items, lexer->edits.count, sizeof(Edit), compare_edits);
    for (uint32_t i = 0; i < lexer->edits.count; i++) {
        const Edit *edit = &lexer->edits.items[i];
        text_append_bytes(out, lexer->source.chars + at, edit->at - at);
        text_append_bytes(out, lexer->texts.chars + edit->text, edit->text_size);
        at = edit->at + edit->cut;
    }
    text_append_bytes(out, lexer->source.chars + at, lexer->source.size - at);
}

/* --- reading --- */

/* The byte `ahead` of the current place; -1 behind the end. */
static int byte_at(const Lexer *lexer, uint32_t ahead)
{
    uint32_t at = lexer->at + ahead;
    return at < lexer->source.size ? (unsigned char)lexer->source.chars[at] : -1;
}

static bool is_digit(int c)
{
    return c >= '0' && c <= '9';
}

static bool is_word(int c)
{
    return is_digit(c) || c == '_' || ((c | 32) >= 'a' && (c | 32) <= 'z' && c > 0);
}

static bool ends_line(int c)
{
    return c == '\n' || c == '\r';
}

/* "\r\n" and "\n\r" are one end of a line. */
static void skip_line_end(Lexer *lexer)
{
    int first = byte_at(lexer, 0), second = byte_at(lexer, 1);
    lexer->at += ends_line(second) && second != first ? 2 : 1;
    lexer->line++;
}

/* How many '=' the bracket at the current place has; -1: it is no long bracket. */
static int long_level(const Lexer *lexer)
{
    uint32_t count = 0;
    while (byte_at(lexer, count + 1) == '=') count++;
    return byte_at(lexer, count + 1) == '[' ? (int)count : -1;
}

static bool skip_long(Lexer *lexer, uint32_t level)
{
    lexer->at += level + 2;
    for (;;) {
        int c = byte_at(lexer, 0);
        if (c < 0) return false;
        if (ends_line(c)) {
            skip_line_end(lexer);
            continue;
        }
        lexer->at++;
        if (c != ']') continue;
        uint32_t count = 0;
        while (byte_at(lexer, count) == '=') count++;
        if (count == level && byte_at(lexer, count) == ']') {
            lexer->at += level + 1;
            return true;
        }
    }
}

/* What stands between two tokens. */
static void skip_blank(Lexer *lexer)
{
    for (;;) {
        int c = byte_at(lexer, 0);
        if (ends_line(c)) {
            skip_line_end(lexer);
        } else if (c == ' ' || c == '\t' || c == '\v' || c == '\f') {
            lexer->at++;
        } else if (c == '-' && byte_at(lexer, 1) == '-') {
            lexer->at += 2;
            int level = byte_at(lexer, 0) == '[' ? long_level(lexer) : -1;
            if (level >= 0) {
                Token end = {.kind = TOKEN_END_OF_SOURCE};
                if (!skip_long(lexer, (uint32_t)level))
                    fail_near(lexer, "unfinished long comment", end);
            } else {
                while (byte_at(lexer, 0) >= 0 && !ends_line(byte_at(lexer, 0))) lexer->at++;
            }
        } else {
            return;
        }
    }
}

static void read_escape(Lexer *lexer, uint32_t start)
{
    int c = byte_at(lexer, 1);
    Token before = {TOKEN_STRING, start, lexer->at};
    lexer->at++;
    if (c < 0) return;
    if (ends_line(c)) {
        skip_line_end(lexer);
    } else if (is_digit(c)) {
        int code = 0;
        for (int i = 0; i < 3 && is_digit(byte_at(lexer, 0)); i++, lexer->at++)
            code = code * 10 + byte_at(lexer, 0) - '0';
        if (code > 255) fail_near(lexer, "escape sequence too large", before);
    } else {
        if (!strchr("abfnrtv\\\"'", c) || c == 0)
            lexer_edit(lexer, EDIT_REPLACE, lexer->at - 1, 1, "");
        lexer->at++;
    }
}

static int read_text(Lexer *lexer, int quote)
{
    uint32_t start = lexer->at++;
    for (;;) {
        int c = byte_at(lexer, 0);
        if (c < 0 || ends_line(c)) {
            Token near = {c < 0 ? TOKEN_END_OF_SOURCE : TOKEN_STRING, start, lexer->at};
            fail_near(lexer, "unfinished string", near);
            return TOKEN_END_OF_SOURCE;
        }
        if (c == '\\') {
            read_escape(lexer, start);
            continue;
        }
        lexer->at++;
        if (c == quote) return TOKEN_STRING;
    }
}

static int read_number(Lexer *lexer)
{
    while (is_digit(byte_at(lexer, 0)) || byte_at(lexer, 0) == '.') lexer->at++;
    if ((byte_at(lexer, 0) | 32) == 'e') {
        lexer->at++;
        if (byte_at(lexer, 0) == '+' || byte_at(lexer, 0) == '-') lexer->at++;
    }
    while (is_word(byte_at(lexer, 0))) lexer->at++;
    return TOKEN_NUMBER;
}

static int read_word(Lexer *lexer)
{
    uint32_t start = lexer->at;
    while (is_word(byte_at(lexer, 0))) lexer->at++;
    Slice word = {lexer->source.chars + start, lexer->at - start};
    for (int kind = TOKEN_AND; kind <= TOKEN_WHILE; kind++) {
        if (slice_equal(word, slice_of(word_names[kind - TOKEN_AND]))) return kind;
    }
    return TOKEN_NAME;
}

static int read_sign(Lexer *lexer, int c)
{
    static const struct {
        char text[4];
        int kind;
    } signs[] = {{"...", TOKEN_DOTS},         {"..", TOKEN_CONCAT},     {"==", TOKEN_EQUAL},
                 {">=", TOKEN_GREATER_EQUAL}, {"<=", TOKEN_LESS_EQUAL}, {"~=", TOKEN_UNEQUAL}};
    for (size_t i = 0; i < ARRAY_LENGTH(signs); i++) {
        uint32_t size = (uint32_t)strlen(signs[i].text);
        if (lexer->source.size - lexer->at < size ||
            memcmp(lexer->source.chars + lexer->at, signs[i].text, size) != 0)
            continue;
        lexer->at += size;
        return signs[i].kind;
    }
    lexer->at++;
    return c;
}

static Token read_token(Lexer *lexer)
{
    skip_blank(lexer);
    Token token = {.kind = TOKEN_END_OF_SOURCE, .start = lexer->at, .end = lexer->at};
    int c = byte_at(lexer, 0);
    if (c < 0 || lexer->error.size > 0) return token;
    int level = c == '[' ? long_level(lexer) : -1;
    if (level >= 0) {
        token.kind = TOKEN_STRING;
        if (!skip_long(lexer, (uint32_t)level))
            fail_near(lexer, "unfinished long string", (Token){.kind = TOKEN_END_OF_SOURCE});
    } else if (c == '[' && byte_at(lexer, 1) == '=') {
        while (byte_at(lexer, 1) == '=') lexer->at++;
        fail_near(lexer, "invalid long string delimiter",
                  (Token){TOKEN_STRING, token.start, lexer->at + 1});
    } else if (c == '"' || c == '\'') {
        token.kind = read_text(lexer, c);
    } else if (is_digit(c) || (c == '.' && is_digit(byte_at(lexer, 1)))) {
        token.kind = read_number(lexer);
    } else if (is_word(c)) {
        token.kind = read_word(lexer);
    } else {
        token.kind = read_sign(lexer, c);
    }
    token.end = lexer->at;
    if (lexer->error.size > 0) token.kind = TOKEN_END_OF_SOURCE;
    return token;
}

void lexer_next(Lexer *lexer)
{
    lexer->last = lexer->now;
    lexer->last_line = lexer->line;
    lexer->now = lexer->has_ahead ? lexer->ahead : read_token(lexer);
    lexer->has_ahead = false;
    if (lexer->error.size > 0) lexer->now.kind = TOKEN_END_OF_SOURCE;
}

int lexer_peek(Lexer *lexer)
{
    if (!lexer->has_ahead) lexer->ahead = read_token(lexer);
    lexer->has_ahead = true;
    return lexer->ahead.kind;
}

void lexer_init(Lexer *lexer, Slice source, Mem *mem)
{
    *lexer = (Lexer){.mem = mem, .source = source, .line = 1, .last_line = 1};
    lexer->texts.mem = lexer->error.mem = mem;
    lexer_next(lexer);
}
