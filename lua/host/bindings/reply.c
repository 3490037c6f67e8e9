/* reply.c -- the part of `core` that lets a script show values: what Redis replied looks as in
 * redis-cli (lua/api/base/resp.lua), other tables as in Lua (base/errors.lua). It also scans the large
 * replies that operations read. */
#include "lua/host/host.h"
#include "sim/base/text/quote.h"
#include "sim/base/resp/resp.h"

#include <string.h>

static int push_quoted(lua_State *L, void (*quote)(Text *, Slice))
{
    Text *text = host_scratch(L);
    quote(text, host_text(L, 1));
    lua_pushlstring(L, text_chars(text), text->size);
    return 1;
}

/* core.quoted(text) -> the text in quotes, with the escapes of redis-cli */
static int l_quoted(lua_State *L)
{
    return push_quoted(L, resp_append_quoted);
}

static bool is_plain(const char *chars, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        unsigned char c = (unsigned char)chars[i];
        if (c <= ' ' || c > '~' || c == '"' || c == '\'' || c == '\\') return false;
    }
    return size > 0;
}

/* core.are_plain(words) -> true if all are printable ASCII that needs no quotes in a command line */
static int l_are_plain(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    bool are_plain = true;
    for (lua_Integer i = 1; are_plain && lua_rawgeti(L, 1, i) != LUA_TNIL; i++) {
        size_t size = 0;
        const char *chars = lua_tolstring(L, -1, &size);
        are_plain = chars && is_plain(chars, size);
        lua_pop(L, 1);
    }
    lua_pushboolean(L, are_plain);
    return 1;
}

static bool contains(Slice text, Slice needle)
{
    if (needle.size == 0) return true;
    for (const char *at = text.chars, *end = at + text.size; (size_t)(end - at) >= needle.size;
         at++) {
        at = memchr(at, needle.chars[0], (size_t)(end - at) - needle.size + 1);
        if (!at) return false;
        if (memcmp(at, needle.chars, needle.size) == 0) return true;
    }
    return false;
}

/* core.lines_with(text, needle) -> the lines of the text that are not empty and contain the needle */
static int l_lines_with(lua_State *L)
{
    Slice text = host_text(L, 1), needle = host_text(L, 2);
    lua_Integer count = 0;
    lua_newtable(L);
    for (uint32_t at = 0; at < text.size;) {
        const char *end = memchr(text.chars + at, '\n', text.size - at);
        Slice line = {text.chars + at, end ? (uint32_t)(end - text.chars) - at : text.size - at};
        at += line.size + 1;
        if (line.size == 0 || !contains(line, needle)) continue;
        lua_pushlstring(L, line.chars, line.size);
        lua_rawseti(L, -2, ++count);
    }
    return 1;
}

/* core.lua_literal(text) -> a string literal of Lua */
static int l_lua_literal(lua_State *L)
{
    return push_quoted(L, quote_lua);
}

/* core.lua_key(text) -> a key of a table constructor */
static int l_lua_key(lua_State *L)
{
    return push_quoted(L, quote_lua_key);
}

/* core.table_text(fn): tostring calls it for a table without __tostring */
static int l_table_text(lua_State *L)
{
    lua_settop(L, 1);
    host_of(L)->table_text = luaL_ref(L, LUA_REGISTRYINDEX);
    return 0;
}

/* core.shows_contents() -> false while a student's text runs: an error message could reveal the
 * replies in a table */
static int l_shows_contents(lua_State *L)
{
    lua_pushboolean(L, !host_of(L)->has_given_text);
    return 1;
}

/* Sets the metatable at `meta` for the table on top and for the tables in it. */
static void mark(lua_State *L, int meta)
{
    luaL_checkstack(L, 4, "a reply is nested too deeply");
    lua_pushvalue(L, meta);
    lua_setmetatable(L, -2);
    lua_pushnil(L);
    while (lua_next(L, -2) != 0) {
        if (lua_istable(L, -1)) mark(L, meta);
        lua_pop(L, 1);
    }
}

/* core.marked(value, metatable) -> the same value; a table and those in it have the metatable */
static int l_marked(lua_State *L)
{
    lua_settop(L, 2);
    lua_pushvalue(L, 1);
    if (lua_istable(L, 1)) mark(L, 2);
    return 1;
}

const luaL_Reg reply_functions[] = {{"quoted", l_quoted},
                                    {"are_plain", l_are_plain},
                                    {"lines_with", l_lines_with},
                                    {"lua_literal", l_lua_literal},
                                    {"lua_key", l_lua_key},
                                    {"table_text", l_table_text},
                                    {"shows_contents", l_shows_contents},
                                    {"marked", l_marked},
                                    {NULL, NULL}};
