/* redis_sandbox.c -- what a Redis script sees of Lua: the libraries that redis-server offers, all
 * of them readonly; globals that do not exist are errors.
 *
 * A readonly table is a proxy: empty, its metatable reads from the real one and refuses to write.
 * The real tables are found through REAL, a table in the registry. The environment of every chunk
 * is such a proxy, too; FUNCTION LOAD reads another real table through it than a running function.
 *
 * What is replaced: what Lua 5.1 did in another way (redis_library.c); find, match, gmatch and gsub
 * could search for ever (pattern.c); next, pairs and table.sort depend on the process
 * (redis_order.c); pcall hands on the text of Redis's errors, and must let a script be suspended
 * inside; setmetatable takes no finalizer, which would run at the collector's pleasure. */
#include "lua/eval/redis.h"
#include "lua/stdlib/meter.h"
#include "lua/stdlib/pattern.h"
#include "sim/base/assert.h"

#include <stdio.h>
#include <string.h>

#define REAL        "redis.real"
#define ENVIRONMENT "redis.environment"
#define GLOBALS     "redis.globals"
#define LOADING     "redis.loading"

/* --- readonly tables --- */

static int l_readonly(lua_State *L)
{
    return luaL_error(L, "Attempt to modify a readonly table");
}

void redis_protect(lua_State *L)
{
    int real = lua_gettop(L);
    lua_newtable(L);
    lua_newtable(L);
    lua_pushvalue(L, real);
    lua_setfield(L, -2, "__index");
    lua_pushcfunction(L, l_readonly);
    lua_setfield(L, -2, "__newindex");
    lua_setmetatable(L, -2);
    lua_getfield(L, LUA_REGISTRYINDEX, REAL);
    lua_pushvalue(L, -2);
    lua_pushvalue(L, real);
    lua_rawset(L, -3);
    lua_pop(L, 1);
    lua_replace(L, real);
}

bool redis_push_real(lua_State *L, int index)
{
    index = lua_absindex(L, index);
    lua_getfield(L, LUA_REGISTRYINDEX, REAL);
    lua_pushvalue(L, index);
    lua_rawget(L, -2);
    lua_remove(L, -2);
    if (lua_istable(L, -1)) return true;
    lua_pop(L, 1);
    return false;
}

void redis_refuse_readonly(lua_State *L, int index)
{
    if (!redis_push_real(L, index)) return;
    lua_pushliteral(L, "Attempt to modify a readonly table"); /* C code has no place */
    lua_error(L);
}

void redis_push_environment(lua_State *L)
{
    lua_getfield(L, LUA_REGISTRYINDEX, ENVIRONMENT);
}

void redis_set_globals(lua_State *L)
{
    redis_push_environment(L);
    lua_getmetatable(L, -1);
    lua_pushvalue(L, -3);
    lua_setfield(L, -2, "__index");
    lua_pop(L, 1);
    lua_getfield(L, LUA_REGISTRYINDEX, REAL);
    lua_insert(L, -2);
    lua_pushvalue(L, -3);
    lua_rawset(L, -3);
    lua_pop(L, 2);
}

static int l_missing(lua_State *L)
{
    if (lua_gettop(L) != 2 || !lua_isstring(L, 2))
        return luaL_error(L,
                          "Second argument to luaProtectedTableError must be a string or number");
    return luaL_error(L, "Script attempted to access nonexistent global variable '%s'",
                      lua_tostring(L, 2));
}

/* Reading what is not in the table on top is an error. */
static void refuse_missing(lua_State *L)
{
    lua_newtable(L);
    lua_pushcfunction(L, l_missing);
    lua_setfield(L, -2, "__index");
    lua_setmetatable(L, -2);
}

/* --- the base library --- */

static int l_rawget(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    luaL_checkany(L, 2);
    lua_settop(L, 2);
    if (redis_push_real(L, 1)) lua_replace(L, 1);
    lua_rawget(L, 1);
    return 1;
}

static int l_rawset(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    luaL_checkany(L, 3);
    lua_settop(L, 3);
    redis_refuse_readonly(L, 1);
    lua_rawset(L, 1);
    return 1;
}

/* A finalizer is left out while Lua looks at the metatable; the field itself stays. */
static int l_setmetatable(lua_State *L)
{
    int type = lua_type(L, 2);
    luaL_checktype(L, 1, LUA_TTABLE);
    luaL_argexpected(L, type == LUA_TNIL || type == LUA_TTABLE, 2, "nil or table");
    redis_refuse_readonly(L, 1);
    if (luaL_getmetafield(L, 1, "__metatable"))
        return luaL_error(L, "cannot change a protected metatable");
    lua_settop(L, 2);
    if (type == LUA_TTABLE) {
        lua_pushliteral(L, "__gc");
        lua_rawget(L, 2); /* 3 */
        lua_pushliteral(L, "__gc");
        lua_pushnil(L);
        lua_rawset(L, 2);
    }
    lua_pushvalue(L, 2);
    lua_setmetatable(L, 1);
    if (type == LUA_TTABLE) {
        lua_pushliteral(L, "__gc");
        lua_pushvalue(L, 3);
        lua_rawset(L, 2);
    }
    lua_settop(L, 1);
    return 1;
}

/* The metatable of a readonly table, and that of texts, are readonly themselves. */
static int l_getmetatable(lua_State *L)
{
    luaL_checkany(L, 1);
    bool readonly = lua_type(L, 1) == LUA_TSTRING;
    if (redis_push_real(L, 1)) {
        readonly = true;
        lua_pop(L, 1);
    }
    if (!lua_getmetatable(L, 1)) {
        lua_pushnil(L);
        return 1;
    }
    if (readonly) redis_protect(L);
    else luaL_getmetafield(L, 1, "__metatable");
    return 1;
}

/* luaRedisPcall: an error of Redis's, a table, is caught as its text. */
static int finish_pcall(lua_State *L, int status, lua_KContext context)
{
    (void)context;
    if (status == LUA_OK || status == LUA_YIELD) {
        lua_pushboolean(L, 1);
        lua_replace(L, 1);
        return lua_gettop(L);
    }
    if (lua_istable(L, -1)) {
        lua_getfield(L, -1, "err");
        if (!lua_isstring(L, -1)) lua_pop(L, 1);
    } else if (lua_type(L, -1) == LUA_TSTRING) {
        size_t size;
        const char *text = lua_tolstring(L, -1, &size);
        Text *out = redis_scratch(L);
        redis_translate((Slice){text, (uint32_t)size}, out);
        lua_pushlstring(L, text_chars(out), out->size);
    }
    lua_pushboolean(L, 0);
    lua_insert(L, -2);
    return 2;
}

static int l_pcall(lua_State *L)
{
    luaL_checkany(L, 1);
    lua_pushboolean(L, 1); /* the place of the result */
    lua_insert(L, 1);
    return finish_pcall(L, lua_pcallk(L, lua_gettop(L) - 2, LUA_MULTRET, 0, 0, finish_pcall), 0);
}

/* Lua calls the handler of an error that the hook raises with hooks switched off, where no limit
 * holds. So the script's handler, the upvalue, is skipped for the errors that end a script. */
static int call_handler(lua_State *L)
{
    const ScriptState *state = redis_state(L);
    if (state->killed || state->late) return 1;
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_insert(L, 1);
    lua_call(L, 1, 1);
    return 1;
}

/* The upvalue is Lua's own xpcall. */
static int l_xpcall(lua_State *L)
{
    luaL_checktype(L, 2, LUA_TFUNCTION);
    lua_pushvalue(L, 2);
    lua_pushcclosure(L, call_handler, 1);
    lua_replace(L, 2);
    return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

/* --- strings --- */

static int fail(lua_State *L, const char *text)
{
    return luaL_error(L, "%s", text);
}

/* --- putting it together --- */

static void remove_all(lua_State *L, const char *const *names)
{
    for (; *names; names++) {
        lua_pushnil(L);
        lua_setfield(L, -2, *names);
    }
}

static void open_libraries(lua_State *L)
{
    static const luaL_Reg libraries[] = {
        {LUA_GNAME, luaopen_base},          {LUA_TABLIBNAME, luaopen_table},
        {LUA_STRLIBNAME, luaopen_string},   {LUA_MATHLIBNAME, luaopen_math},
        {LUA_COLIBNAME, luaopen_coroutine}, {NULL, NULL}};
    for (const luaL_Reg *at = libraries; at->name; at++) {
        luaL_requiref(L, at->name, at->func, 1);
        lua_pop(L, 1);
    }
}

/* The globals are on top. */
static void replace_base(lua_State *L)
{
    static const luaL_Reg base[] = {{"rawget", l_rawget},
                                    {"rawset", l_rawset},
                                    {"setmetatable", l_setmetatable},
                                    {"getmetatable", l_getmetatable},
                                    {"pcall", l_pcall},
                                    {NULL, NULL}};
    static const char *const gone[] = {"dofile", "loadfile", "print", "warn", "rawlen", NULL};
    static const char *const gone_strings[] = {"dump", "pack", "unpack", "packsize", NULL};
    static const PatternHost patterns = {redis_charge, fail, redis_number_to_text};
    luaL_setfuncs(L, base, 0);
    lua_getfield(L, -1, "xpcall");
    lua_pushcclosure(L, l_xpcall, 1);
    lua_setfield(L, -2, "xpcall");
    remove_all(L, gone);
    lua_getfield(L, -1, "string");
    pattern_open(L, &patterns);
    remove_all(L, gone_strings);
    lua_pop(L, 1);
}

/* Every table among the globals on top becomes readonly; methods of texts come from the real one.
 * The functions are metered coarsely, so that those with small arguments cost one step. */
static void protect_libraries(lua_State *L)
{
    static const char *const names[] = {"string", "table",    "math",   "coroutine", "redis",
                                        "cjson",  "cmsgpack", "struct", "bit"};
    static const Meter meter = {
        .charge = redis_charge, .values_per_step = 32, .bytes_per_step = 256};
    meter_functions(L, &meter);
    lua_pushliteral(L, "");
    lua_getmetatable(L, -1);
    meter_functions(L, &meter);
    lua_pop(L, 2);
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        lua_getfield(L, -1, names[i]);
        SIM_ASSERT(lua_istable(L, -1));
        meter_functions(L, &meter);
        redis_protect(L);
        lua_setfield(L, -2, names[i]);
    }
}

/* What FUNCTION LOAD sees: the table `redis` and nothing else. */
static void make_loading(lua_State *L)
{
    lua_newtable(L);
    redis_api_push_loading(L);
    refuse_missing(L);
    redis_protect(L);
    lua_setfield(L, -2, "redis");
    refuse_missing(L);
    lua_setfield(L, LUA_REGISTRYINDEX, LOADING);
}

void redis_sandbox_open(ScriptState *state)
{
    lua_State *L = state->L;
    lua_newtable(L);
    lua_newtable(L);
    lua_pushliteral(L, "k"); /* proxies nobody has any more are forgotten */
    lua_setfield(L, -2, "__mode");
    lua_setmetatable(L, -2);
    lua_setfield(L, LUA_REGISTRYINDEX, REAL);
    open_libraries(L);
    lua_pushglobaltable(L);
    replace_base(L);
    redis_order_open(L);
    redis_library_open(L);
    redis_arithmetic_open(L);
    redis_legacy_open(L);
    redis_json_open(L);
    redis_msgpack_open(L);
    redis_struct_open(L);
    redis_api_push(L, state->kind);
    lua_setfield(L, -2, "redis");
    protect_libraries(L);
    lua_pushvalue(L, -1);
    lua_setfield(L, LUA_REGISTRYINDEX, GLOBALS);
    lua_pushvalue(L, -1);
    redis_protect(L); /* the environment */
    lua_pushvalue(L, -1);
    lua_setfield(L, LUA_REGISTRYINDEX, ENVIRONMENT);
    lua_setfield(L, -2, "_G");
    refuse_missing(L);
    lua_pop(L, 1);
    if (state->kind == SCRIPT_FUNCTION) make_loading(L);
}

/* --- messages --- */

static const char *last_of(Slice text, const char *word)
{
    size_t size = strlen(word);
    for (uint32_t at = text.size; at >= size; at--) {
        if (memcmp(text.chars + at - size, word, size) == 0) return text.chars + at - size;
    }
    return NULL;
}

/* "attempt to call a nil value (field 'x')" is "attempt to call field 'x' (a nil value)" in 5.1. */
static bool turn_around(Slice text, Text *out)
{
    static const char *const kinds[] = {"(global '",  "(local '",  "(field '",
                                        "(upvalue '", "(method '", "(constant '"};
    const char *attempt = last_of(text, "attempt to "), *end = text.chars + text.size;
    const char *value = attempt ? last_of(text, " value (") : NULL;
    if (!value || value < attempt || text.chars[text.size - 1] != ')') return false;
    const char *kind = value + strlen(" value "), *article = NULL;
    bool known = false;
    bool is_unnamed = strncmp(kind, "(for iterator", 13) == 0 || strncmp(kind, "(constant", 9) == 0;
    if (is_unnamed) { /* 5.1 has no name for it */
        text_append_bytes(out, text.chars, (uint32_t)(value + 6 - text.chars));
        return true;
    }
    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++)
        known |= strncmp(kind, kinds[i], strlen(kinds[i])) == 0;
    for (const char *at = attempt; at + 3 < value; at++) {
        if (memcmp(at, " a ", 3) == 0) article = at + 1;
    }
    if (!known || !article) return false;
    bool by_number = strstr(kind, "'integer index'") == kind + strlen("(field ");
    text_append_bytes(out, text.chars, (uint32_t)(article - text.chars));
    if (by_number) text_append(out, "field '?'");
    else text_append_bytes(out, kind + 1, (uint32_t)(end - kind - 2));
    text_append(out, " (%.*s value)", (int)(value - article), article);
    return true;
}

/* "bad 'for' limit (number expected, got nil)" is "'for' limit must be a number". */
static bool turn_for(Slice text, Text *out)
{
    const char *bad = last_of(text, "bad 'for' "), *why = last_of(text, " (number expected, got ");
    if (!bad || !why || why < bad) return false;
    text_append_bytes(out, text.chars, (uint32_t)(bad - text.chars));
    text_append(out, "%.*s must be a number", (int)(why - bad - 4), bad + 4);
    return true;
}

void redis_translate(Slice message, Text *out)
{
    static const char eof[] = "near <eof>";
    if (message.size == 0 || turn_around(message, out) || turn_for(message, out)) return;
    const char *at = last_of(message, eof);
    if (at && at + sizeof(eof) - 1 == message.chars + message.size) {
        text_append_bytes(out, message.chars, (uint32_t)(at - message.chars));
        text_append(out, "near '<eof>'");
    } else {
        text_append_bytes(out, message.chars, message.size);
    }
}
