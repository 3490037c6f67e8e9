/* json.c -- This file wraps lua-cjson for scripts, so that it obeys the limits of the interpreter.
 *
 * cjson takes its buffers from malloc, and frees them on its own errors only. A snapshot of the simulator does not
 * contain them. So no buffer may outlive a call, even one that a limit ends. */
#include "lua/eval/hooks.h"
#include "lua/eval/interpreter.h"

#define DEPTH_MAX   1000 /* the deepest nesting allowed, because cjson recurses on the C stack */
#define VALUE_BYTES 32   /* the approximate memory of a decoded value */

int luaopen_cjson(lua_State *L);

/* The upvalues of each wrapper of a cjson function. The configuration comes first, where cjson expects it. */
enum { UPVALUE_CONFIG = 1, UPVALUE_FUNCTIONS };

static void push_original(lua_State *L, const char *name)
{
    lua_getfield(L, lua_upvalueindex(UPVALUE_FUNCTIONS), name);
}

/* Calls cjson's function directly as C, so that error messages have the caller's name and position. */
static int call_original(lua_State *L, const char *name)
{
    push_original(L, name);
    lua_CFunction function = lua_tocfunction(L, -1);
    lua_pop(L, 1);
    return function(L);
}

/* Allocates or frees the encoding buffer in cjson's configuration, with the script's memory limit suspended. */
static void keep_buffer(lua_State *L, int functions, bool keep)
{
    ScriptState *state = redis_state(L);
    bool was_inside = state->is_inside;
    state->is_inside = false;
    lua_getfield(L, functions, "encode_keep_buffer");
    lua_pushboolean(L, keep);
    lua_call(L, 1, 0);
    state->is_inside = was_inside;
}

/* Enforces the script's memory and work limits during cjson.encode, which calls lua_type for every value. */
int hook_lua_type(lua_State *L, int index)
{
    ScriptState *state = redis_state(L);
    int type = lua_type(L, index);
    if (!state->is_encoding) return type;
    size_t size = type == LUA_TSTRING ? lua_objlen(L, index) : 0;
    state->json_size += 4 + size;
    redis_check_size(L, state->json_size);
    redis_charge(L, 1 + size / 8);
    return type;
}

/* Wraps cjson.encode. It uses the buffer in cjson's configuration, which can be freed even after an error. */
static int l_encode(lua_State *L)
{
    ScriptState *state = redis_state(L);
    int c_calls = state->c_calls;
    luaL_argcheck(L, lua_gettop(L) == 1, 1, "expected 1 argument");
    push_original(L, "encode");
    lua_insert(L, 1);
    keep_buffer(L, lua_upvalueindex(UPVALUE_FUNCTIONS), true);
    state->json_size = 0;
    state->is_encoding = true;
    int status = lua_pcall(L, 1, 1, 0);
    state->is_encoding = false;
    state->c_calls = c_calls;
    keep_buffer(L, lua_upvalueindex(UPVALUE_FUNCTIONS), false);
    if (status == 0) return 1;
    return lua_isstring(L, -1) ? luaL_error(L, "%s", lua_tostring(L, -1)) : lua_error(L);
}

/* Wraps cjson.decode, whose buffer would leak if a limit ended the call. So the script's memory and work limits are
 * checked in advance, and are off during the call. If cjson raises an error, threads.c turns them on again. */
static int l_decode(lua_State *L)
{
    size_t size = 0, values = 0;
    const char *json = lua_type(L, 1) == LUA_TSTRING ? lua_tolstring(L, 1, &size) : "";
    bool is_quoted = false;
    for (size_t i = 0; i < size; i++) {
        if (json[i] == '"') is_quoted = !is_quoted;
        else if (is_quoted) i += json[i] == '\\';
        else values += json[i] == ',' || json[i] == ':' || json[i] == '[' || json[i] == '{';
    }
    redis_charge_bytes(redis_state(L), size);
    if (values > REDIS_MEMORY_MAX / VALUE_BYTES) return luaL_error(L, "not enough memory");
    redis_charge(L, 2 * (uint64_t)values);
    redis_state(L)->is_inside = false;
    int results = call_original(L, "decode");
    redis_state(L)->is_inside = true;
    return results;
}

static int set_max_depth(lua_State *L, const char *name)
{
    if (lua_isnumber(L, 1) && luaL_checkint(L, 1) > DEPTH_MAX) {
        lua_pushinteger(L, DEPTH_MAX);
        lua_replace(L, 1);
    }
    return call_original(L, name);
}

static int l_encode_max_depth(lua_State *L)
{
    return set_max_depth(L, "encode_max_depth");
}

static int l_decode_max_depth(lua_State *L)
{
    return set_max_depth(L, "decode_max_depth");
}

/* cjson.encode_keep_buffer only remembers its setting. The buffer is never kept between calls. */
static int l_encode_keep_buffer(lua_State *L)
{
    bool is_query = lua_isnoneornil(L, 1);
    call_original(L, "encode_keep_buffer");
    keep_buffer(L, lua_upvalueindex(UPVALUE_FUNCTIONS), false);
    if (!is_query) lua_setfield(L, lua_upvalueindex(UPVALUE_FUNCTIONS), "is_kept");
    push_original(L, "is_kept");
    return 1;
}

/* Pushes a cjson module that has its own configuration. */
static int l_new(lua_State *L)
{
    static const luaL_Reg wrappers[] = {{"encode", l_encode},
                                        {"decode", l_decode},
                                        {"encode_max_depth", l_encode_max_depth},
                                        {"decode_max_depth", l_decode_max_depth},
                                        {"encode_keep_buffer", l_encode_keep_buffer},
                                        {"new", l_new}};
    ScriptState *state = redis_state(L);
    bool was_inside = state->is_inside;
    if (was_inside) redis_charge(L, 100);
    state->is_inside = false; /* a new configuration allocates a buffer, which must not fail */
    luaopen_cjson(L);
    int module = lua_gettop(L), functions = module + 1;
    keep_buffer(L, module, false);
    state->is_inside = was_inside;
    lua_newtable(L);
    lua_pushboolean(L, 1);
    lua_setfield(L, functions, "is_kept");
    for (size_t i = 0; i < ARRAY_LENGTH(wrappers); i++) {
        lua_getfield(L, module, wrappers[i].name);
        lua_getupvalue(L, -1, UPVALUE_CONFIG);
        lua_pushnil(L);
        lua_setmetatable(L, -2); /* removes __gc, so that garbage collection calls no function */
        lua_pushvalue(L, functions);
        lua_pushcclosure(L, wrappers[i].func, UPVALUE_FUNCTIONS);
        lua_setfield(L, module, wrappers[i].name);
        lua_setfield(L, functions, wrappers[i].name);
    }
    lua_pop(L, 1);
    return 1;
}

void redis_json_open(lua_State *L)
{
    l_new(L);
    lua_setfield(L, -2, "cjson");
}
