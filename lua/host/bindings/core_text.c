/* core_text.c -- These Lua bindings build and parse strings with many small parts, which would be slow in Lua. */
#include "lua/host/host.h"

#include "sim/base/text/format.h"

#include <string.h>

#define INTEGER_SIZE 24

static void add_integer(luaL_Buffer *out, lua_Integer value)
{
    char *digits = luaL_prepbuffsize(out, INTEGER_SIZE);
    luaL_addsize(out, (size_t)format_into(digits, INTEGER_SIZE, "%lld", (long long)value));
}

/* core.slots_between(first, last) -> all slot numbers of that range in one string, such as "5 6 7" */
static int l_slots_between(lua_State *L)
{
    luaL_Buffer out;
    lua_Integer first = luaL_checkinteger(L, 1), last = luaL_checkinteger(L, 2);
    luaL_argcheck(L, first >= 0 && first <= last && last < SLOT_COUNT, 1, "not a range of slots");
    host_charge(L, (uint64_t)(last - first));
    char *start = luaL_buffinitsize(L, &out, (size_t)(last - first + 1) * sizeof("16383")),
         *end = start;
    for (uint32_t slot = (uint32_t)first; slot <= (uint32_t)last; slot++) {
        end += 1 + (slot >= 10) + (slot >= 100) + (slot >= 1000) + (slot >= 10000);
        char *digit = end;
        for (uint32_t rest = slot; digit == end || rest > 0; rest /= 10)
            *--digit = (char)('0' + rest % 10);
        *end++ = ' ';
    }
    luaL_pushresultsize(&out, (size_t)(end - start) - 1);
    return 1;
}

/* Returns true if the word needs no quotes in a command line. */
static bool is_plain(Slice word)
{
    for (uint32_t i = 0; i < word.size; i++) {
        unsigned char c = (unsigned char)word.chars[i];
        if (c <= ' ' || c >= 0x7F || c == '"' || c == '\'' || c == '\\') return false;
    }
    return word.size > 0;
}

/* core.plain_line(...) -> the arguments joined by spaces; nil unless all are integers or strings needing no quotes */
static int l_plain_line(lua_State *L)
{
    luaL_Buffer out;
    int count = lua_gettop(L);
    for (int arg = 1; arg <= count; arg++) {
        if (lua_isinteger(L, arg)) continue;
        if (lua_type(L, arg) != LUA_TSTRING || !is_plain(host_text(L, arg))) return 0;
    }
    host_charge(L, (uint64_t)count);
    luaL_buffinit(L, &out);
    for (int arg = 1; arg <= count; arg++) {
        if (arg > 1) luaL_addchar(&out, ' ');
        if (lua_isinteger(L, arg)) add_integer(&out, lua_tointeger(L, arg));
        else luaL_addlstring(&out, lua_tostring(L, arg), lua_rawlen(L, arg));
    }
    luaL_pushresult(&out);
    return 1;
}

/* core.fields(text) -> a table from the "name:value" lines of a text such as INFO; numeric values become numbers */
static int l_fields(lua_State *L)
{
    const char *line = luaL_checkstring(L, 1);
    lua_createtable(L, 0, 24);
    for (size_t size; *line; line += size + (line[size] != '\0')) {
        size = strcspn(line, "\r\n");
        const char *colon = memchr(line, ':', size);
        if (!colon) continue;
        lua_pushlstring(L, line, (size_t)(colon - line));
        const char *value = lua_pushlstring(L, colon + 1, (size_t)(line + size - colon - 1));
        if (lua_stringtonumber(L, value) != 0) lua_replace(L, -2);
        lua_rawset(L, -3);
    }
    return 1;
}

const luaL_Reg core_text_functions[] = {{"slots_between", l_slots_between},
                                        {"plain_line", l_plain_line},
                                        {"fields", l_fields},
                                        {NULL, NULL}};
