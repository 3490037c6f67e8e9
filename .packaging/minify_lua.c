/* minify_lua.c -- copies Lua source from stdin to stdout without comments and indentation, for lua/api/api.mk.
 * Every token keeps its line number. */
#include "lua/syntax/tokens.h"
#include "sim/base/text/text.h"

#include <stdio.h>

static void print_tokens(const Tokens *tokens, const char *source)
{
    const char *end = source; /* of the last token that was printed */
    for (uint32_t i = 0; i < tokens->count; i++) {
        const Token *token = &tokens->items[i];
        if (token->kind == KIND_COMMENT) continue;
        bool needs_space = end < token->chars;
        for (; end < token->chars; end++) {
            if (*end != '\n') continue;
            putchar('\n');
            needs_space = false;
        }
        if (needs_space) putchar(' ');
        fwrite(token->chars, 1, token->size, stdout);
        end += token->size;
    }
    putchar('\n');
}

int main(void)
{
    Text source = {0};
    Tokens tokens = {0};
    char block[4096];
    while (!feof(stdin) && !ferror(stdin)) {
        size_t size = fread(block, 1, sizeof(block), stdin);
        text_append_bytes(&source, block, (uint32_t)size);
    }
    tokens_cut((Slice){text_chars(&source), source.size}, &tokens);
    print_tokens(&tokens, text_chars(&source));
    array_deinit(NULL, &tokens);
    text_deinit(&source);
    return ferror(stdin) || fflush(stdout) != 0;
}
