/* sandbox.c -- This file builds the globals of a script: the libraries that redis-server offers, all read-only. Reading
 * a global that does not exist is an error. */
#include "lua/eval/interpreter.h"
#include "lua/stdlib/meter.h"
#include "lua/stdlib/pattern.h"

#define LOADING_GLOBALS "redis.loading" /* the registry key of FUNCTION LOAD's globals */

static int l_missing(lua_State *L)
{
    if (lua_gettop(L) != 2 || !lua_isstring(L, 2))
        return luaL_error(L,
                          "Second argument to luaProtectedTableError must be a string or number");
    return luaL_error(L, "Script attempted to access nonexistent global variable '%s'",
                      lua_tostring(L, 2));
}

/* Makes the table on top of the Lua stack read-only, and makes reading a missing field of it an error. */
static void seal(lua_State *L)
{
    lua_newtable(L);
    lua_pushcfunction(L, l_missing);
    lua_setfield(L, -2, "__index");
    redis_set_readonly(L, -1);
    lua_setmetatable(L, -2);
    redis_set_readonly(L, -1);
}

static int fail_pattern(lua_State *L, const char *text)
{
    return luaL_error(L, "%s", text);
}

/* Pushes the globals, with the standard libraries that redis-server offers. */
static void open_standard(lua_State *L)
{
    static const lua_CFunction libraries[] = {luaopen_base, luaopen_table, luaopen_string,
                                              luaopen_math};
    static const char *const removed[] = {"dofile",  "loadfile", "print",
                                          "getfenv", "setfenv",  "newproxy"};
    static const PatternHost patterns = {.charge = redis_charge, .fail = fail_pattern};
    for (size_t i = 0; i < ARRAY_LENGTH(libraries); i++) {
        lua_pushcfunction(L, libraries[i]);
        lua_call(L, 0, 0);
    }
    lua_pushvalue(L, LUA_GLOBALSINDEX);
    for (size_t i = 0; i < ARRAY_LENGTH(removed); i++) {
        lua_pushnil(L);
        lua_setfield(L, -2, removed[i]);
    }
    lua_getfield(L, -1, "string");
    pattern_open(L, &patterns);
    lua_getfield(L, -1, "gmatch");
    lua_setfield(L, -2, "gfind");
    lua_pushnil(L);
    lua_setfield(L, -2, "dump"); /* bytecode depends on the machine, and cannot be loaded */
    lua_pop(L, 1);
}

/* Makes the globals (on top of the Lua stack) and their libraries read-only, and makes each library function count its
 * work as Lua instructions. The count is coarse: a call with small arguments costs one instruction. */
static void protect(lua_State *L)
{
    static const Meter meter = {
        .charge = redis_charge, .values_per_step = 32, .bytes_per_step = 256};
    for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) { /* each global, including _G itself */
        if (!lua_istable(L, -1)) continue;
        meter_functions(L, &meter);
        redis_set_readonly(L, -1);
    }
    lua_pushliteral(L, "");
    lua_getmetatable(L, -1);
    redis_set_readonly(L, -1);
    lua_pop(L, 2);
    seal(L);
}

/* A Redis function library sees only the table `redis` during FUNCTION LOAD, but all globals when its functions run. So
 * its environment is an empty table whose __index is switched between the two sets. */
static void open_for_functions(lua_State *L)
{
    lua_newtable(L);
    redis_api_push_loading(L);
    seal(L);
    lua_setfield(L, -2, "redis");
    redis_api_alias(L);
    seal(L);
    lua_setfield(L, LUA_REGISTRYINDEX, LOADING_GLOBALS);
    lua_newtable(L);
    seal(L);
    lua_replace(L, LUA_GLOBALSINDEX);
}

void redis_set_loading(lua_State *L, bool is_loading)
{
    lua_getmetatable(L, LUA_GLOBALSINDEX);
    lua_getfield(L, LUA_REGISTRYINDEX, is_loading ? LOADING_GLOBALS : REDIS_GLOBALS);
    lua_setfield(L, -2, "__index");
    lua_pop(L, 1);
}

void redis_sandbox_open(ScriptState *state)
{
    lua_State *L = state->L;
    open_standard(L);
    redis_library_open(L);
    redis_threads_open(L);
    redis_json_open(L);
    redis_msgpack_open(L);
    redis_struct_open(L);
    redis_os_open(L);
    redis_api_push(L, state->kind);
    lua_setfield(L, -2, "redis");
    protect(L);
    /* Adds Valkey's `server`; if done before protect(), calls would be charged twice. */
    redis_api_alias(L);
    lua_setfield(L, LUA_REGISTRYINDEX, REDIS_GLOBALS);
    if (state->kind == SCRIPT_FUNCTION) open_for_functions(L);
}
