/* autocorrect_words.c -- see autocorrect.h. Operators and words of other languages, in a source whose letters
 * are Lua's. The source is cut into tokens; what is not Lua is exchanged in place. */
#include "lua/syntax/autocorrect.h"
#include "lua/syntax/tokens.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* What stands in place of `size` letters at `chars`. */
typedef struct Change {
    const char *chars;
    uint32_t size;
    Text text;
} Change;

typedef struct Words {
    Slice source;
    Tokens tokens;
    ARRAY_OF(Change) changes; /* by place */
    SourceProblem *problem;
} Words;

/* --- changes --- */

__attribute__((format(printf, 4, 5))) static void change(Words *words, const char *at,
                                                         uint32_t size, const char *format, ...)
{
    Change one = {.chars = at, .size = size};
    char chars[256];
    va_list args;
    va_start(args, format);
    vsnprintf(chars, sizeof(chars), format, args);
    va_end(args);
    text_append(&one.text, "%s", chars);
    uint32_t place = words->changes.count;
    array_push(NULL, &words->changes, one);
    for (; place > 0 && words->changes.items[place - 1].chars > at; place--)
        words->changes.items[place] = words->changes.items[place - 1];
    words->changes.items[place] = one;
}

__attribute__((format(printf, 3, 4))) static bool refuse(Words *words, uint32_t index,
                                                         const char *format, ...)
{
    va_list args;
    va_start(args, format);
    error_vset(&words->problem->what, format, args);
    va_end(args);
    words->problem->line = words->tokens.items[index].line;
    return false;
}

/* Where the variable that ends at `index` begins: "i", "t.x", "t[i + 1]"; NO_TOKEN when it is
 * none, or when a call in it would happen twice. */
static uint32_t find_variable(const Words *words, uint32_t index)
{
    for (;;) {
        if (token_is(&words->tokens, index, "]")) {
            for (uint32_t depth = 0; index != NO_TOKEN;
                 index = token_before(&words->tokens, index)) {
                depth += token_is(&words->tokens, index, "]");
                depth -= token_is(&words->tokens, index, "[");
                if (token_is(&words->tokens, index, "(") ||
                    words->tokens.items[index].kind == KIND_COMMENT)
                    return NO_TOKEN;
                if (depth == 0) break;
            }
            index = token_before(&words->tokens, index);
            if (index == NO_TOKEN) return index;
            if (token_is(&words->tokens, index, "]")) continue;
        }
        if (index == NO_TOKEN || words->tokens.items[index].kind != KIND_NAME) return NO_TOKEN;
        uint32_t dot = token_before(&words->tokens, index);
        if (!token_is(&words->tokens, dot, ".")) return index;
        index = token_before(&words->tokens, dot);
    }
}

/* The same for a variable that a correction can repeat: a short one, on one line. */
static uint32_t variable_begin(const Words *words, uint32_t index)
{
    uint32_t first = find_variable(words, index);
    if (first == NO_TOKEN) return first;
    const char *chars = words->tokens.items[first].chars;
    size_t size =
        (size_t)(words->tokens.items[index].chars - chars) + words->tokens.items[index].size;
    return size <= 200 && !memchr(chars, '\n', size) ? first : NO_TOKEN;
}

/* Can a statement begin at `index`? */
static bool begins_statement(const Words *words, uint32_t index)
{
    static const char *const starts[] = {";", "then", "do", "else", "repeat", "end", ")"};
    static const char *const goes_on[] = {"(",      "{",   "[",     ",",     "=",
                                          "return", "not", "if",    "while", "until",
                                          "elseif", "in",  "local", "!",     "."};
    uint32_t last = token_before(&words->tokens, index);
    if (last == NO_TOKEN || token_is_any(&words->tokens, last, starts, ARRAY_LENGTH(starts)))
        return true;
    if (token_is_any(&words->tokens, last, goes_on, ARRAY_LENGTH(goes_on)) ||
        token_is_binary(&words->tokens, last))
        return false;
    return words->tokens.items[last].line < words->tokens.items[index].line;
}

/* Does the statement end before `index`: nothing there goes on with it? */
static bool ends_statement(const Words *words, uint32_t index)
{
    static const char *const goes_on[] = {"(", "{", "[", ",", "=", ".", ":", ")", "]", "}"};
    return !token_is_any(&words->tokens, index, goes_on, ARRAY_LENGTH(goes_on)) &&
           !token_is_binary(&words->tokens, index);
}

/* --- what is exchanged --- */

/* The variable as it stands: from token `first` to token `last`. */
static int span_of(const Words *words, uint32_t first, uint32_t last, const char **chars)
{
    const Token *end = &words->tokens.items[last];
    *chars = words->tokens.items[first].chars;
    return (int)(end->chars + end->size - *chars);
}

/* x += 1 -> x = x + (1) */
static bool change_assignment(Words *words, uint32_t index)
{
    const Token *token = &words->tokens.items[index];
    uint32_t last = token_before(&words->tokens, index), first = variable_begin(words, last);
    const char *name;
    int operator_size = (int)token->size - 1;
    if (first == NO_TOKEN || last == NO_TOKEN)
        return refuse(words, index, "%.*s is not Lua; write x = x %.*s ...", (int)token->size,
                      token->chars, operator_size, token->chars);
    int size = span_of(words, first, last, &name);
    uint32_t value = token_after(&words->tokens, index),
             stop = tokens_pass_expression(&words->tokens, value);
    uint32_t end = stop == NO_TOKEN ? words->tokens.count : stop;
    end = token_before(&words->tokens, end);
    if (value == NO_TOKEN || end < value) return true; /* Lua tells */
    change(words, token->chars, token->size, "= %.*s %.*s (", size, name, operator_size,
           token->chars);
    change(words, words->tokens.items[end].chars + words->tokens.items[end].size, 0, ")");
    return true;
}

/* i++ and ++i as statements */
static bool change_step(Words *words, uint32_t index)
{
    uint32_t last = token_before(&words->tokens, index), first = variable_begin(words, last);
    const Token *token = &words->tokens.items[index];
    const char *name;
    if (first != NO_TOKEN && begins_statement(words, first) &&
        ends_statement(words, token_after(&words->tokens, index)) &&
        words->tokens.items[last].line == token->line) {
        int size = span_of(words, first, last, &name);
        change(words, token->chars, token->size, " = %.*s + 1", size, name);
        return true;
    }
    uint32_t next = token_after(&words->tokens, index);
    if (next != NO_TOKEN && words->tokens.items[next].kind == KIND_NAME &&
        begins_statement(words, index) &&
        ends_statement(words, token_after(&words->tokens, next))) {
        int size = span_of(words, next, next, &name);
        change(words, token->chars, token->size, "%.*s = 1 + ", size, name);
        return true;
    }
    return refuse(words, index, "++ is not Lua; write i = i + 1 on a line of its own");
}

/* i-- as a statement: Lua takes the rest for a comment. */
static void change_step_down(Words *words, uint32_t index)
{
    const Token *token = &words->tokens.items[index];
    const char *name;
    if (index == 0 || token[-1].kind == KIND_COMMENT) return;
    uint32_t last = index - 1, said = 2;
    while (said < token->size && strchr(" \t;", token->chars[said])) said++;
    if (said < token->size) return;
    const Token *named = &words->tokens.items[last];
    uint32_t first = variable_begin(words, last);
    if (named->chars + named->size != token->chars || first == NO_TOKEN ||
        !begins_statement(words, first) ||
        !ends_statement(words, token_after(&words->tokens, index)))
        return;
    int size = span_of(words, first, last, &name);
    change(words, token->chars, token->size, " = %.*s - 1", size, name);
}

/* let x = 1, var x = 1, const x = 1; elif and elsif */
static void change_word(Words *words, uint32_t index, bool joins_else_if)
{
    static const char *const makers[] = {"let", "var", "const", "auto", "my"}, *const elses[] = {
                                                                                   "elif", "elsif"};
    const Token *token = &words->tokens.items[index];
    uint32_t next = token_after(&words->tokens, index);
    if (next == NO_TOKEN) return;
    bool names = words->tokens.items[next].kind == KIND_NAME;
    if (names && token_is_any(&words->tokens, index, makers, ARRAY_LENGTH(makers)) &&
        begins_statement(words, index) &&
        (token_is(&words->tokens, token_after(&words->tokens, next), "=") ||
         token_is(&words->tokens, token_after(&words->tokens, next), ":=")))
        change(words, token->chars, token->size, "local");
    else if (token_is_any(&words->tokens, index, elses, ARRAY_LENGTH(elses)) &&
             begins_statement(words, index) && !token_is(&words->tokens, next, "=") &&
             !token_is(&words->tokens, next, "."))
        change(words, token->chars, token->size, "elseif");
    else if (joins_else_if && token_is(&words->tokens, index, "else") &&
             token_is(&words->tokens, next, "if") &&
             token->line == words->tokens.items[next].line) {
        /* Two changes, because another one may lie between the words. */
        change(words, token->chars, token->size, "elseif");
        change(words, words->tokens.items[next].chars, 2, "%s", "");
    }
}

static bool change_sign(Words *words, uint32_t index)
{
    static const char *const assigns[] = {"+=", "-=", "*=", "/=", "%=", "^=", "..=", "//="};
    const Token *token = &words->tokens.items[index];
    const char *meaning = tokens_meaning(token);
    if (token_is_any(&words->tokens, index, assigns, ARRAY_LENGTH(assigns)))
        return change_assignment(words, index);
    if (token_is(&words->tokens, index, "++")) return change_step(words, index);
    if (meaning) change(words, token->chars, token->size, " %s ", meaning);
    return true;
}

static void write(const Words *words, Text *out)
{
    const char *at = words->source.chars, *end = at + words->source.size;
    for (uint32_t i = 0; i < words->changes.count; i++) {
        const Change *one = &words->changes.items[i];
        SIM_ASSERT(one->chars >= at);
        text_append_bytes(out, at, (uint32_t)(one->chars - at));
        text_append_bytes(out, text_chars(&one->text), one->text.size);
        at = one->chars + one->size;
    }
    text_append_bytes(out, at, (uint32_t)(end - at));
}

bool autocorrect_words(Slice source, bool joins_else_if, Text *out, SourceProblem *problem)
{
    Words words = {.source = source, .problem = problem};
    bool fine = true;
    tokens_cut(source, &words.tokens);
    for (uint32_t i = 0; i < words.tokens.count && fine; i++) {
        Kind kind = words.tokens.items[i].kind;
        if (kind == KIND_SIGN) fine = change_sign(&words, i);
        if (kind == KIND_NAME) change_word(&words, i, joins_else_if);
        if (kind == KIND_COMMENT) change_step_down(&words, i);
    }
    if (fine) write(&words, out);
    for (uint32_t i = 0; i < words.changes.count; i++) text_deinit(&words.changes.items[i].text);
    array_deinit(NULL, &words.changes);
    array_deinit(NULL, &words.tokens);
    return fine;
}
