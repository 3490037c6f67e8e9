/* redis_script.c -- This ScriptEngine creates the interpreters of a virtual server, compiles and starts their scripts,
 * and turns results and errors into replies.
 *
 * While a script is running or suspended, its thread is on top of the stack of state->L. */
#include "lua/eval/redis_script.h"

#include "lua/eval/interpreter.h"
#include "sim/base/assert.h"
#include "sim/config/rule.h"

#include <string.h>

#define RANDOM_START UINT64_C(0x1234ABCD330E)

static ScriptState *create(Mem *mem, ScriptKind kind, Server *server)
{
    ScriptState *state = mem_alloc(mem, sizeof(*state));
    state->mem = state->scratch.mem = mem;
    state->kind = kind;
    state->server = server;
    state->rules = script_rules(server);
    state->random = RANDOM_START;
    redis_memory_open(state);
    lua_newtable(state->L);
    lua_setfield(state->L, LUA_REGISTRYINDEX, REDIS_CALLABLES);
    redis_sandbox_open(state);
    return state;
}

static void destroy(ScriptState *state)
{
    Mem *mem = state->mem;
    lua_close(state->L);
    text_deinit(&state->scratch);
    array_deinit(mem, &state->values);
    SIM_ASSERT(state->memory == 0);
    mem_free(mem, state, sizeof(*state));
}

/* --- errors --- */

/* Pops the value on top of the Lua stack, and appends it to *out if it is a string or a number. */
static void take_string(lua_State *L, Text *out)
{
    size_t size;
    const char *text = lua_tolstring(L, -1, &size);
    if (text) text_append_bytes(out, text, (uint32_t)size);
    lua_pop(L, 1);
}

/* Pops the error on top of the Lua stack, and appends its message: a table's field `err`, or "ERR " and the value. */
static void take_error(lua_State *L, Text *out)
{
    if (lua_istable(L, -1)) {
        lua_pushliteral(L, "err");
        lua_rawget(L, -2);
        lua_remove(L, -2);
        if (!lua_isstring(L, -1) && rule_on(redis_state(L)->rules, RULE_NEWER_SCRIPTS))
            text_append(out, "ERR unknown error");
    } else {
        text_append(out, "ERR ");
        if (lua_isboolean(L, -1)) text_append(out, lua_toboolean(L, -1) ? "true" : "false");
        else if (!lua_isstring(L, -1)) text_append(out, "%s", luaL_typename(L, -1));
    }
    take_string(L, out);
}

/* --- compiling --- */

/* Compiles a script and pushes it as a function, or appends the compiler's message to *error. The source is never taken
 * for bytecode: eval.mk replaces the loader of bytecode by the parser, as Redis does. */
static bool compile_chunk(ScriptState *state, Slice source, const char *name, Text *error)
{
    state->garbage += source.size;
    if (luaL_loadbuffer(state->L, source.chars, source.size, name) == 0) return true;
    take_string(state->L, error);
    return false;
}

static bool compile(ScriptState *state, Slice sha, Slice source, Text *error)
{
    lua_State *L = state->L;
    if (!compile_chunk(state, source, "@user_script", error)) return false;
    lua_getfield(L, LUA_REGISTRYINDEX, REDIS_CALLABLES);
    lua_pushlstring(L, sha.chars, sha.size);
    lua_pushvalue(L, -3);
    lua_rawset(L, -3);
    lua_pop(L, 2);
    return true;
}

/* --- FUNCTION LOAD --- */

/* Pops a table of functions (or nil) from the Lua stack, and stores it in the registry under this library's number. */
static void set_library(lua_State *L, uint32_t library)
{
    lua_getfield(L, LUA_REGISTRYINDEX, REDIS_CALLABLES);
    lua_insert(L, -2);
    lua_rawseti(L, -2, (int)library);
    lua_pop(L, 1);
}

static bool load(ScriptState *state, uint32_t library, Slice source, uint64_t steps, uint64_t *used,
                 Text *error)
{
    lua_State *L = state->L;
    Text message = {.mem = state->mem};
    *used = 0;
    if (!compile_chunk(state, source, "@user_function", &message)) {
        text_append(error, "Error compiling function: %s", text_chars(&message));
        text_deinit(&message);
        return false;
    }
    lua_newtable(L);
    set_library(L, library);
    state->library = library;
    redis_set_loading(L, true);
    redis_start(state, 0);
    int status = redis_run(state, 0, steps);
    redis_set_loading(L, false);
    state->library = 0;
    *used = state->steps;
    if (status != 0) {
        lua_xmove(lua_tothread(L, -1), L, 1);
        take_error(L, &message);
        text_append(error, "Error registering functions: %s", text_chars(&message));
    }
    lua_pop(L, 1);
    text_deinit(&message);
    return status == 0;
}

static void unload(ScriptState *state, uint32_t library)
{
    lua_pushnil(state->L);
    set_library(state->L, library);
}

/* --- runs --- */

static void push_strings(lua_State *L, const Slice *strings, uint32_t count)
{
    lua_createtable(L, (int)count, 0);
    for (uint32_t i = 0; i < count; i++) {
        lua_pushlstring(L, strings[i].size ? strings[i].chars : "", strings[i].size);
        lua_rawseti(L, -2, (int)i + 1);
    }
}

/* Prepares a script to run. EVAL passes its keys and arguments in KEYS and ARGV; FCALL passes them as parameters. */
static void start(ScriptState *state, const ScriptStart *start)
{
    lua_State *L = state->L;
    bool is_eval = state->kind == SCRIPT_EVAL;
    SIM_ASSERT(lua_gettop(L) == 0);
    lua_getfield(L, LUA_REGISTRYINDEX, REDIS_CALLABLES);
    if (!is_eval) lua_rawgeti(L, -1, (int)start->library);
    lua_pushlstring(L, start->name.chars, start->name.size);
    lua_rawget(L, -2);
    SIM_ASSERT(lua_isfunction(L, -1));
    push_strings(L, start->keys, start->key_count);
    push_strings(L, start->args, start->arg_count);
    if (is_eval) {
        lua_setglobal(L, "ARGV");
        lua_setglobal(L, "KEYS");
    }
    redis_start(state, is_eval ? 0 : 2);
    state->has_script = true;
}

/* Finds where the script failed: in the function that raised the error, or in its caller if that function is in C. A
 * thread that failed keeps its stack. */
static bool find_position(lua_State *thread, lua_Debug *where)
{
    for (int level = 0; level < 2; level++) {
        if (!lua_getstack(thread, level, where)) return false;
        lua_getinfo(thread, "Sl", where);
        if (strcmp(where->what, "C") != 0) return true;
    }
    return true;
}

/* Replies with the error on top of the Lua stack, adding the line at which `thread` failed unless that is NULL. */
static void reply_failure(ScriptState *state, Reply *reply, Slice name, lua_State *thread)
{
    Text text = {.mem = state->mem};
    lua_Debug where;
    bool is_counted = redis_is_counted(state->L);
    take_error(state->L, &text);
    if (thread && find_position(thread, &where))
        text_append(&text, " script: %.*s%son %s:%d.", (int)name.size, name.chars,
                    name.size ? ", " : "", where.source, where.currentline);
    if (is_counted) redis_repeat_error(reply, (Slice){text_chars(&text), text.size});
    else redis_reply_error(reply, (Slice){text_chars(&text), text.size});
    text_deinit(&text);
}

static int l_reply(lua_State *L)
{
    ScriptState *state = redis_state(L);
    state->reply_depth = 0;
    redis_reply_value(L, lua_touserdata(L, 1), script_protocol(state->server));
    return 0;
}

/* Replies with the script's first return value, or with an error if that value is too large. */
static void reply_success(ScriptState *state, Reply *reply, lua_State *thread)
{
    lua_State *L = state->L;
    uint32_t mark = reply->out.size;
    lua_pushcfunction(L, l_reply);
    lua_pushlightuserdata(L, reply);
    lua_settop(thread, 1);
    lua_xmove(thread, L, 1);
    if (lua_pcall(L, 2, 0, 0) == 0) return;
    reply->out.size = mark;
    reply_failure(state, reply, slice_of(""), NULL);
}

static bool go_on(ScriptState *state, Slice name, uint64_t steps, uint64_t *used, Reply *reply)
{
    lua_State *L = state->L, *thread = lua_tothread(L, -1);
    int status = redis_run(state, steps, 0);
    if (status != REDIS_SUSPENDED) {
        state->fatal = NULL;
        state->has_script = false;
        if (status != 0) lua_xmove(thread, L, 1);
        if (status != 0) reply_failure(state, reply, name, thread);
        else reply_success(state, reply, thread);
        lua_settop(L, 0);
    }
    *used = state->steps;
    return status != REDIS_SUSPENDED;
}

static void kill_script(ScriptState *state)
{
    if (!rule_on(state->rules, RULE_REPLIES_OF_VALKEY))
        state->fatal = "Script killed by user with SCRIPT KILL...";
    else if (state->kind == SCRIPT_EVAL) state->fatal = "Script killed by user with SCRIPT KILL.";
    else state->fatal = "Script killed by user with FUNCTION KILL.";
}

const struct ScriptEngine *redis_script_engine(void)
{
    static const ScriptEngine engine = {.create = create,
                                        .destroy = destroy,
                                        .compile = compile,
                                        .load = load,
                                        .unload = unload,
                                        .start = start,
                                        .go_on = go_on,
                                        .kill = kill_script};
    return &engine;
}
