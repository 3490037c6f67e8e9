/* autocorrect.c -- see autocorrect.h. */
#include "lua/syntax/autocorrect.h"

#include <lauxlib.h>
#include <string.h>

bool autocorrect_compiles(lua_State *L, const char *chars, size_t size)
{
    bool fine = luaL_loadbufferx(L, chars, size, "=typed", "t") == LUA_OK;
    lua_pop(L, 1);
    return fine;
}

bool autocorrect_is_digit(char c)
{
    return c >= '0' && c <= '9';
}

bool autocorrect_is_name(char c)
{
    return autocorrect_is_digit(c) || c == '_' || ((c | 32) >= 'a' && (c | 32) <= 'z');
}

const char *autocorrect_long_end(const char *at, const char *end)
{
    size_t level = 0;
    if (at >= end || *at != '[') return NULL;
    for (at++; at < end && *at == '='; at++) level++;
    if (at >= end || *at != '[') return NULL;
    for (at++; at < end; at++) {
        size_t same = 0;
        if (*at != ']') continue;
        while (same < level && at + 1 + same < end && at[1 + same] == '=') same++;
        if (same == level && at + 1 + level < end && at[1 + level] == ']') return at + level + 2;
    }
    return end;
}

const char *autocorrect_string_end(const char *at, const char *end)
{
    char quote = *at;
    for (at++; at < end && *at != '\n'; at++) {
        if (*at == '\\' && at + 1 < end) {
            if (at[1] == 'z') {
                for (at += 2; at < end && strchr(" \t\n", *at);) at++;
                at--;
            } else {
                at++;
            }
        } else if (*at == quote) {
            return at + 1;
        }
    }
    return NULL;
}

bool autocorrect_repair(lua_State *L, Slice source, Text *out, SourceProblem *problem)
{
    Text letters = {0}, joined = {0};
    bool fine = autocorrect_characters(L, source, &letters, problem);
    Slice ready = {text_chars(&letters), letters.size};
    fine = fine && autocorrect_words(ready, false, out, problem);
    /* `else if` is Lua, too, with an `end` more. */
    if (fine && !autocorrect_compiles(L, text_chars(out), out->size) &&
        autocorrect_words(ready, true, &joined, problem) &&
        autocorrect_compiles(L, text_chars(&joined), joined.size)) {
        text_clear(out);
        text_append_bytes(out, text_chars(&joined), joined.size);
    }
    text_deinit(&letters);
    text_deinit(&joined);
    return fine;
}
