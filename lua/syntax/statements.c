/* statements.c -- see statements.h. */
#include "lua/syntax/statements.h"

#include <string.h>

typedef struct Reader {
    Statements *found;
    uint32_t blocks;
} Reader;

static bool is(const Reader *reader, uint32_t index, const char *text)
{
    return token_is(&reader->found->tokens, index, text);
}

static uint32_t after(const Reader *reader, uint32_t index)
{
    return token_after(&reader->found->tokens, index);
}

static bool ends_block(const Reader *reader, uint32_t index)
{
    static const char *const words[] = {"end", "else", "elseif", "until"};
    return index >= reader->found->tokens.count ||
           token_is_any(&reader->found->tokens, index, words, ARRAY_LENGTH(words));
}

/* --- where a statement ends --- */

static uint32_t pass_expressions(const Reader *reader, uint32_t index)
{
    index = tokens_pass_expression(&reader->found->tokens, index);
    while (is(reader, index, ","))
        index = tokens_pass_expression(&reader->found->tokens, after(reader, index));
    return index;
}

/* Behind the end of "if", "for", "while", "do", "repeat" and "function". */
static uint32_t pass_blocks(const Reader *reader, uint32_t index)
{
    static const char *const opens[] = {"function", "if", "do", "repeat"};
    const Tokens *tokens = &reader->found->tokens;
    uint32_t depth = 0;
    for (; index < tokens->count; index = after(reader, index)) {
        if (token_is_any(tokens, index, opens, ARRAY_LENGTH(opens))) depth++;
        bool is_until = is(reader, index, "until");
        if (!is_until && !is(reader, index, "end")) continue;
        if (--depth > 0) continue;
        return is_until ? tokens_pass_expression(tokens, after(reader, index))
                        : after(reader, index);
    }
    return NO_TOKEN;
}

/* "local a <const>, b = 1, 2" */
static uint32_t pass_local(const Reader *reader, uint32_t index)
{
    if (is(reader, after(reader, index), "function")) return pass_blocks(reader, index);
    do {
        index = after(reader, after(reader, index));
        if (is(reader, index, "<")) index = after(reader, after(reader, after(reader, index)));
    } while (is(reader, index, ","));
    return is(reader, index, "=") ? pass_expressions(reader, after(reader, index)) : index;
}

static uint32_t pass_statement(const Reader *reader, uint32_t index)
{
    static const char *const compound[] = {"if", "for", "while", "do", "repeat", "function"};
    if (token_is_any(&reader->found->tokens, index, compound, ARRAY_LENGTH(compound)))
        return pass_blocks(reader, index);
    if (is(reader, index, "local")) return pass_local(reader, index);
    if (is(reader, index, ";") || is(reader, index, "break")) return after(reader, index);
    if (is(reader, index, "goto")) return after(reader, after(reader, index));
    if (is(reader, index, "::")) return after(reader, after(reader, after(reader, index)));
    if (is(reader, index, "return")) {
        index = after(reader, index);
        return ends_block(reader, index) || is(reader, index, ";")
                   ? index
                   : pass_expressions(reader, index);
    }
    index = pass_expressions(reader, index);
    return is(reader, index, "=") ? pass_expressions(reader, after(reader, index)) : index;
}

/* --- blocks --- */

static uint32_t byte_of(const Reader *reader, uint32_t index)
{
    const Statements *found = reader->found;
    if (index >= found->tokens.count) return found->source.size;
    return (uint32_t)(found->tokens.items[index].chars - found->source.chars);
}

/* Behind the last letter of the token before. */
static uint32_t byte_before(const Reader *reader, uint32_t index)
{
    const Tokens *tokens = &reader->found->tokens;
    uint32_t last = token_before(tokens, index < tokens->count ? index : tokens->count);
    return last == NO_TOKEN ? 0 : byte_of(reader, last) + tokens->items[last].size;
}

static uint32_t read_block(Reader *reader, uint32_t index);

/* The blocks inside a statement. */
static void read_inner(Reader *reader, uint32_t number)
{
    static const char *const opens[] = {"do", "then", "else", "repeat"};
    const Statement statement = reader->found->items.items[number];
    bool is_first = true;
    for (uint32_t i = statement.token; i < statement.token_end; i = after(reader, i)) {
        bool is_function = is(reader, i, "function");
        if (!is_function && !token_is_any(&reader->found->tokens, i, opens, ARRAY_LENGTH(opens)))
            continue;
        while (is_function && i < statement.token_end && !is(reader, i, "(")) i = after(reader, i);
        uint32_t begin =
            is_function ? tokens_pass_brackets(&reader->found->tokens, i) : after(reader, i);
        uint32_t end = read_block(reader, begin);
        if (end >= statement.token_end) return;
        Statement *self = &reader->found->items.items[number];
        if (is_first) self->inner_from = byte_of(reader, begin);
        if (is_first) self->inner_to = byte_of(reader, end);
        is_first = false;
        i = end;
        if (is(reader, i, "else"))
            i = token_before(&reader->found->tokens, i); /* it opens the next one */
    }
}

/* Returns the token that ends it. */
static uint32_t read_block(Reader *reader, uint32_t index)
{
    uint32_t block = reader->blocks++;
    while (!ends_block(reader, index)) {
        uint32_t next = pass_statement(reader, index);
        if (next <= index) break;
        if (next > reader->found->tokens.count) next = reader->found->tokens.count;
        Statement statement = {.from = byte_of(reader, index),
                               .to = byte_before(reader, next),
                               .token = index,
                               .token_end = next,
                               .block = block};
        uint32_t number = reader->found->items.count;
        array_push(NULL, &reader->found->items, statement);
        read_inner(reader, number);
        index = next;
    }
    return index;
}

void statements_find(Slice source, Statements *found)
{
    Reader reader = {.found = found};
    found->source = source;
    tokens_cut(source, &found->tokens);
    uint32_t first = 0;
    if (found->tokens.count > 0 && found->tokens.items[0].kind == KIND_COMMENT)
        first = token_after(&found->tokens, 0);
    read_block(&reader, first);
}

void statements_deinit(Statements *found)
{
    array_deinit(NULL, &found->tokens);
    array_deinit(NULL, &found->items);
}

bool statement_has(const Statements *found, const Statement *statement, const char *token)
{
    for (uint32_t i = statement->token; i < statement->token_end; i++)
        if (token_is(&found->tokens, i, token)) return true;
    return false;
}
