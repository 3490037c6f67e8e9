/* beats.c -- see beats.h. */
#include "lua/syntax/beats.h"

#include "lua/syntax/tokens.h"

/* "t.beat", "t:beat" or "{ beat = 1 }". */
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

uint32_t beats_count(Slice source)
{
    Tokens tokens = {0};
    uint32_t beats = 0, questions = 0;
    bool may_define = false;
    tokens_cut(source, &tokens);
    for (uint32_t i = 0; i < tokens.count; i++) {
        may_define |= token_is(&tokens, i, "_ENV");
        if (token_is(&tokens, i, "predict"))
            questions += !is_field(&tokens, i) && is_call(&tokens, i);
        if (!token_is(&tokens, i, "beat") || is_field(&tokens, i)) continue;
        beats++;
        may_define |= !is_call(&tokens, i);
    }
    array_deinit(NULL, &tokens);
    return beats == 0 || may_define ? 0 : beats + questions;
}
