/* minify_lua.c -- copies Lua source from stdin to stdout without comments and indentation, for lua/api/api.mk.
 * Every token keeps its line number. */
#include "lua/syntax/tokens.h"
#include "sim/base/text/text.h"

#include <stdio.h>

int main(void)
{
    Text source = {0}, code = {0};
    char block[4096];
    while (!feof(stdin) && !ferror(stdin)) {
        size_t size = fread(block, 1, sizeof(block), stdin);
        text_append_bytes(&source, block, (uint32_t)size);
    }
    tokens_strip_comments((Slice){text_chars(&source), source.size}, INDENTATION_DROPPED, &code);
    fwrite(code.chars, 1, code.size, stdout);
    text_deinit(&code);
    text_deinit(&source);
    return ferror(stdin) || fflush(stdout) != 0;
}
