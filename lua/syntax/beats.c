/* beats.c -- This file recognises a lesson, a lab or an assignment by the calls in its source (beats.h). */
#include "lua/syntax/beats.h"

#include "lua/syntax/tokens.h"

/* Returns true if the name at `index` is a field, as in "t.beat", "t:beat" or "{ beat = 1 }". */
static bool is_field(const Tokens *tokens, uint32_t index)
{
    uint32_t before = token_before(tokens, index);
    if (token_is(tokens, before, ".") || token_is(tokens, before, ":")) return true;
    return token_is(tokens, before, "{") && token_is(tokens, token_after(tokens, index), "=");
}

static bool is_call(const Tokens *tokens, uint32_t index)
{
    static const char *const declarations[] = {"function", "local"};
    uint32_t after = token_after(tokens, index);
    if (token_is_any(tokens, token_before(tokens, index), declarations, ARRAY_LENGTH(declarations)))
        return false;
    return token_is(tokens, after, "(") || token_is(tokens, after, "{") ||
           (after != NO_TOKEN && tokens->items[after].kind == KIND_VALUE);
}

/* Counts the calls of a built-in function. Returns 0 if the script may define this name itself. */
static uint32_t count_builtin_calls(const Tokens *tokens, const char *name)
{
    uint32_t calls = 0;
    for (uint32_t i = 0; i < tokens->count; i++) {
        if (token_is(tokens, i, "_ENV")) return 0;
        if (!token_is(tokens, i, name) || is_field(tokens, i)) continue;
        if (!is_call(tokens, i)) return 0;
        calls++;
    }
    return calls;
}

uint32_t beats_count(Slice source)
{
    Tokens tokens = {0};
    tokens_cut(source, &tokens);
    uint32_t count = count_builtin_calls(&tokens, "beat");
    for (uint32_t i = 0; count > 0 && i < tokens.count; i++)
        count += token_is(&tokens, i, "predict") && !is_field(&tokens, i) && is_call(&tokens, i);
    array_deinit(NULL, &tokens);
    return count;
}

static bool calls_builtin(Slice source, const char *name)
{
    Tokens tokens = {0};
    tokens_cut(source, &tokens);
    bool calls = count_builtin_calls(&tokens, name) > 0;
    array_deinit(NULL, &tokens);
    return calls;
}

bool beats_has_goals(Slice source)
{
    return calls_builtin(source, "goal");
}

bool beats_has_asks(Slice source)
{
    return calls_builtin(source, "ask");
}
