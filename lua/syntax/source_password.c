/* source_password.c -- see source_password.h. The search evaluates literals, variables that were assigned one, defaults
 * of settings, and their concatenations. Only a run shows any other value (sim/world/query/recorded_credentials.h). */
#include "lua/syntax/source_password.h"

#include "lua/syntax/source_text.h"
#include "lua/syntax/tokens.h"
#include "sim/base/resp/resp.h"
#include "sim/base/text/password_search.h"
#include "sim/base/text/redact.h"
#include "sim/base/text/scan.h"

/* These bound the work for one expression, and for comments within comments. */
static constexpr uint32_t TERMS_MAX = 64;
static constexpr uint32_t COMMENT_DEPTH_MAX = 3;

typedef struct SourceSearch {
    Tokens tokens;
    ARRAY_OF(uint32_t) assigned; /* the names before the present token that "=" follows */
    uint32_t terms_left;
} SourceSearch;

static int search_source(Slice source, uint32_t depth);
static void append_expression(SourceSearch *search, uint32_t index, Text *out);

/* --- tokens --- */

static Slice token_text(const Tokens *tokens, uint32_t index)
{
    if (index >= tokens->count) return slice_of("");
    return (Slice){tokens->items[index].chars, tokens->items[index].size};
}

static bool is_string(const Tokens *tokens, uint32_t index)
{
    return index < tokens->count && tokens->items[index].kind == KIND_VALUE &&
           !scan_at(token_text(tokens, index), 0, SCAN_DIGITS);
}

/* Returns the text without [[ and ]], or [=[ and ]=], if it begins with them. */
static Slice without_long_brackets(Slice text)
{
    uint32_t size = scan_over(text, 1, "=") + 1;
    if (!scan_at(text, 0, "[") || !scan_at(text, size - 1, "[") || text.size < 2 * size)
        return text;
    return (Slice){text.chars + size, text.size - 2 * size};
}

/* Appends the value of a literal. Escapes by number stay undecoded, which still leaves a value. */
static void append_literal(Slice literal, Text *out)
{
    if (!scan_at(literal, 0, "\"'")) {
        literal = without_long_brackets(literal);
        text_append_bytes(out, literal.chars, literal.size);
        return;
    }
    for (uint32_t at = 1; at + 1 < literal.size; at++) {
        char c = literal.chars[at];
        if (c == '\\') {
            c = literal.chars[++at];
            if (scan_is_in(c, "nr")) c = '\n';
            if (c == 't') c = '\t';
        }
        text_append_bytes(out, &c, 1);
    }
}

/* Returns the token after the comma that ends the expression at `index`, or NO_TOKEN. */
static uint32_t next_argument(const Tokens *tokens, uint32_t index)
{
    index = tokens_pass_expression(tokens, index);
    return token_is(tokens, index, ",") ? token_after(tokens, index) : NO_TOKEN;
}

/* --- values --- */

static void append_variable(SourceSearch *search, uint32_t index, Text *out)
{
    const Tokens *tokens = &search->tokens;
    for (uint32_t i = search->assigned.count; i-- > 0;) {
        uint32_t name = search->assigned.items[i];
        uint32_t value = token_after(tokens, token_after(tokens, name));
        if (value >= index || !slice_equal(token_text(tokens, name), token_text(tokens, index)))
            continue;
        append_expression(search, value, out);
        return;
    }
}

/* Appends the value of the operand at `index`, and returns the token after it; NO_TOKEN if the value is unknown. */
static uint32_t append_term(SourceSearch *search, uint32_t index, Text *out)
{
    const Tokens *tokens = &search->tokens;
    if (index >= tokens->count || search->terms_left == 0) return NO_TOKEN;
    search->terms_left--;
    uint32_t next = token_after(tokens, index);
    Kind kind = tokens->items[index].kind;
    if (kind == KIND_VALUE) {
        append_literal(token_text(tokens, index), out);
        return next;
    }
    if (token_is(tokens, index, "setting") && token_is(tokens, next, "(")) {
        append_expression(search, next_argument(tokens, token_after(tokens, next)), out);
        return tokens_pass_brackets(tokens, next);
    }
    if (kind != KIND_NAME || is_string(tokens, next) ||
        scan_is_one_of(token_text(tokens, next), ". : ( [ { == ~= and"))
        return NO_TOKEN;
    append_variable(search, index, out);
    return next;
}

/* Appends as much of the expression's value as is known. Of `a or b` it appends both, since either may be used. */
static void append_expression(SourceSearch *search, uint32_t index, Text *out)
{
    const Tokens *tokens = &search->tokens;
    index = append_term(search, index, out);
    while (token_is(tokens, index, "..") || token_is(tokens, index, "or"))
        index = append_term(search, token_after(tokens, index), out);
}

static Slice evaluate(SourceSearch *search, uint32_t index, Text *value)
{
    text_clear(value);
    search->terms_left = TERMS_MAX;
    append_expression(search, index, value);
    return (Slice){text_chars(value), value->size};
}

/* --- the places of a password --- */

/* Searches `name = value`, `["name"] = value` and `setting("name", value)`, whose name is at `index`. */
static bool search_assignment(SourceSearch *search, uint32_t index)
{
    const Tokens *tokens = &search->tokens;
    Slice name = scan_trim(token_text(tokens, index), "\"'");
    uint32_t sign = token_after(tokens, index);
    if (is_string(tokens, index) && token_is(tokens, sign, "]")) sign = token_after(tokens, sign);
    bool is_setting =
        token_is(tokens, token_before(tokens, token_before(tokens, index)), "setting");
    if (!redact_is_secret_name(name) || !token_is(tokens, sign, is_setting ? "," : "="))
        return false;
    Text value = {};
    bool found = password_in_assignment(name, evaluate(search, token_after(tokens, sign), &value));
    text_deinit(&value);
    return found;
}

/* Whether the string at `index` begins a request: it is given to a function that sends one, or is a command's name at
 * the start of a list. */
static bool begins_request(const Tokens *tokens, uint32_t index)
{
    uint32_t before = token_before(tokens, index);
    bool is_first = scan_is_one_of(token_text(tokens, before), "( {");
    Slice function = token_text(tokens, is_first ? token_before(tokens, before) : before);
    return scan_is_one_of(function, "call admin cli terminal") ||
           (is_first && !scan_is_one_of(function, "find match gsub") &&
            scan_is_all(scan_trim(token_text(tokens, index), "\"'"), SCAN_UPPER));
}

static bool search_request(SourceSearch *search, uint32_t index)
{
    const Tokens *tokens = &search->tokens;
    Text line = {}, argument = {};
    evaluate(search, index, &line);
    bool has_list = scan_is_one_of(token_text(tokens, token_before(tokens, index)), "( {");
    while (has_list && (index = next_argument(tokens, index)) != NO_TOKEN) {
        text_append(&line, " ");
        resp_append_quoted(&line, evaluate(search, index, &argument));
    }
    bool found = password_in_commands((Slice){text_chars(&line), line.size});
    text_deinit(&line);
    text_deinit(&argument);
    return found;
}

static bool search_string(SourceSearch *search, uint32_t index)
{
    Text value = {};
    bool found = password_in_text(evaluate(search, index, &value)) ||
                 (begins_request(&search->tokens, index) && search_request(search, index));
    text_deinit(&value);
    return found;
}

/* A comment may be prose, or code that is switched off. */
static bool search_comment(Slice comment, uint32_t depth)
{
    Slice text = without_long_brackets(scan_from(comment, scan_over(comment, 0, "-")));
    return password_in_text(text) ||
           (depth < COMMENT_DEPTH_MAX && search_source(text, depth + 1) > 0);
}

static int search_source(Slice source, uint32_t depth)
{
    SourceSearch search = {};
    const Tokens *tokens = &search.tokens;
    int line = 0;
    tokens_cut(source, &search.tokens);
    for (uint32_t i = 0; i < tokens->count && line == 0; i++) {
        const Token *token = &tokens->items[i];
        bool found = token->kind == KIND_COMMENT
                         ? search_comment(token_text(tokens, i), depth)
                         : search_assignment(&search, i) ||
                               (is_string(tokens, i) && search_string(&search, i));
        if (found) line = token->line;
        if (token->kind == KIND_NAME && token_is(tokens, token_after(tokens, i), "="))
            array_push(nullptr, &search.assigned, i);
    }
    array_deinit(nullptr, &search.tokens);
    array_deinit(nullptr, &search.assigned);
    return line;
}

int source_password_line(Slice bytes)
{
    Text text = {};
    SourceProblem problem;
    bool is_decoded = source_text_read(bytes, &text, &problem);
    int line = search_source(is_decoded ? (Slice){text_chars(&text), text.size} : bytes, 0);
    text_deinit(&text);
    return line;
}
