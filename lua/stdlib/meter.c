/* meter.c -- This file counts the work of C functions as Lua instructions (meter.h), for Lua 5.4 and Lua 5.1.
 *
 * The metered function is called directly, as plain C, so that it keeps its name in error messages and
 * may yield. It therefore sees the upvalues of the wrapper: its own come first there. */
#include "lua/stdlib/meter.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <lauxlib.h>
#include <limits.h>
#include <string.h>

enum { OWN_UPVALUES = 2, UPVALUE_FUNCTION, UPVALUE_METER, UPVALUE_READS };

/* The positions of the arguments that a Lua library function may read in full, and whose bytes thus count as work. */
typedef struct Reads {
    const char *name;
    int first, last;
} Reads;

/* A Lua library call normally counts all bytes of its string arguments against the instruction limit. These functions
 * count only the given range of arguments: they pass the others on unread, or count what they read themselves. */
static const Reads exceptions[] = {
    {"assert", 1, 0},   {"getmetatable", 1, 0}, {"pcall", 1, 0},     {"xpcall", 1, 0},
    {"tostring", 1, 0}, {"type", 1, 0},         {"pack", 1, 0},      {"rawset", 1, 0},
    {"rawget", 1, 0},   {"next", 1, 0},         {"meta", 1, 0},      {"spawn", 1, 0},
    {"insert", 1, 0},   {"select", 1, 1},       {"byte", 2, 3},      {"sub", 2, 3},
    {"len", 2, 3},      {"find", 2, 3},         {"match", 2, 3},     {"gmatch", 2, 3},
    {"gfind", 2, 3},    {"gsub", 2, 4},         {"codepoint", 2, 3}, {"codes", 1, 0},
    {"offset", 2, 3},   {"unpack", 3, 3}};

static int call_metered(lua_State *L)
{
    const Meter *meter = lua_touserdata(L, lua_upvalueindex(UPVALUE_METER));
    const Reads *reads = lua_touserdata(L, lua_upvalueindex(UPVALUE_READS));
    int count = lua_gettop(L);
    uint64_t steps = (uint64_t)count / meter->values_per_step;
    for (int i = reads->first; i <= count && i <= reads->last; i++) {
        size_t size = 0;
        if (lua_type(L, i) == LUA_TSTRING) lua_tolstring(L, i, &size);
        steps += size / meter->bytes_per_step;
    }
    if (steps > 0) meter->charge(L, steps);
    int results = lua_tocfunction(L, lua_upvalueindex(UPVALUE_FUNCTION))(L);
    if (results >= (int)meter->values_per_step)
        meter->charge(L, (uint64_t)results / meter->values_per_step);
    return results;
}

static const Reads *reads_of(const char *name)
{
    static const Reads all = {"", 1, INT_MAX};
    for (size_t i = 0; i < ARRAY_LENGTH(exceptions); i++) {
        if (strcmp(exceptions[i].name, name) == 0) return &exceptions[i];
    }
    return &all;
}

void meter_functions(lua_State *L, const Meter *meter)
{
    int table = lua_gettop(L);
    luaL_checkstack(L, 12, NULL);
    for (lua_pushnil(L); lua_next(L, table); lua_pop(L, 1)) {
        int key = table + 1, function = table + 2;
        if (!lua_iscfunction(L, function)) continue;
        SIM_ASSERT(lua_type(L, key) == LUA_TSTRING);
        SIM_ASSERT(!lua_getupvalue(L, function, OWN_UPVALUES + 1));
        lua_pushvalue(L, key);
        for (int i = 1; i <= OWN_UPVALUES; i++) {
            if (!lua_getupvalue(L, function, i)) lua_pushnil(L);
        }
        lua_pushvalue(L, function);
        lua_pushlightuserdata(L, (void *)(uintptr_t)meter);
        lua_pushlightuserdata(L, (void *)(uintptr_t)reads_of(lua_tostring(L, key)));
        lua_pushcclosure(L, call_metered, UPVALUE_READS);
        lua_rawset(L, table);
    }
}
