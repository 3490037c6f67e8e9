/* api.c -- This file implements the table `redis` of scripts: redis.call, redis.pcall, replies, log, and
 * redis.register_function while a library is loaded (redis-server 7.0: script_lua.c, function_lua.c). */
#include "lua/eval/interpreter.h"
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/server/admin/version.h"
#include "sim/store/number.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LOG_LEVELS 4

static bool has_rule(lua_State *L, Rule rule)
{
    return rule_on(redis_state(L)->rules, rule);
}

/* Raises a Lua error with this text. For Valkey, "redis.NAME" in the text becomes "server.NAME". */
static int raise_about(lua_State *L, const char *text)
{
    return redis_raise(
        L, has_rule(L, RULE_SERVER_IN_SCRIPTS) ? luaL_gsub(L, text, "redis.", "server.") : text);
}

/* --- redis.call --- */

static void append_argument(lua_State *L, lua_Number number, Text *out)
{
    if (isnan(number) || !has_rule(L, RULE_NEWER_SCRIPTS)) number_append_double(out, number);
    else number_append_shortest(out, number + 0.0); /* -0 becomes 0 */
}

/* Returns the arguments of redis.call as an array in a Lua userdata, or pushes an error and returns NULL. Numbers are
 * replaced by strings on the stack, which keeps all the strings alive. */
static Slice *take_words(lua_State *L, int count)
{
    bool is_valkey = has_rule(L, RULE_REPLIES_OF_VALKEY);
    if (count == 0) {
        redis_push_error(
            L,
            slice_of(is_valkey ? "Please specify at least one argument for this call"
                               : "Please specify at least one argument for this redis lib call"));
        return NULL;
    }
    for (int i = 1; i <= count; i++) {
        if (lua_type(L, i) == LUA_TNUMBER) {
            Text *digits = redis_scratch(L);
            append_argument(L, lua_tonumber(L, i), digits);
            lua_pushlstring(L, text_chars(digits), digits->size);
            lua_replace(L, i);
        } else if (lua_type(L, i) != LUA_TSTRING) {
            redis_push_error(
                L, slice_of(is_valkey
                                ? "Command arguments must be strings or integers"
                                : "Lua redis lib command arguments must be strings or integers"));
            return NULL;
        }
    }
    Slice *words = lua_newuserdata(L, (size_t)count * sizeof(Slice));
    for (int i = 0; i < count; i++) {
        size_t size;
        const char *chars = lua_tolstring(L, i + 1, &size);
        words[i] = (Slice){chars, (uint32_t)size};
        redis_charge_bytes(redis_state(L), size);
    }
    return words;
}

static int call(lua_State *L, bool raise)
{
    ScriptState *state = redis_state(L);
    ScriptCost cost;
    Slice reply;
    if (!state->has_script)
        return raise_about(L, "redis.call/pcall can only be called inside a script invocation");
    int count = lua_gettop(L);
    Slice *words = take_words(L, count);
    if (!words) return raise ? lua_error(L) : 1;
    bool answered = script_call(state->server, words, (uint32_t)count, &reply, &cost);
    redis_charge_bounded(L, cost.steps, cost.bytes);
    lua_settop(L, 0);
    if (!answered) {
        redis_push_error(L, reply);
        redis_mark_counted(L);
        return raise ? lua_error(L) : 1;
    }
    bool is_error = reply.size > 0 && reply.chars[0] == '-';
    redis_push_reply(L, reply, script_protocol(state->server));
    return raise && is_error ? lua_error(L) : 1;
}

static int l_call(lua_State *L)
{
    return call(L, true);
}

static int l_pcall(lua_State *L)
{
    return call(L, false);
}

/* --- replies --- */

static bool has_one_text(lua_State *L)
{
    if (lua_gettop(L) == 1 && lua_type(L, 1) == LUA_TSTRING) return true;
    redis_push_error(L, slice_of("wrong number or type of arguments"));
    return false;
}

static int l_error_reply(lua_State *L)
{
    if (!has_one_text(L)) return 1;
    const char *text = lua_tostring(L, 1);
    if (*text != '-') text = lua_pushfstring(L, "-%s", text);
    redis_push_error(L, slice_of(text));
    return 1;
}

static int l_status_reply(lua_State *L)
{
    if (!has_one_text(L)) return 1;
    lua_newtable(L);
    lua_pushvalue(L, 1);
    lua_setfield(L, -2, "ok");
    return 1;
}

static int l_sha1hex(lua_State *L)
{
    char hex[SHA1_HEX_SIZE + 1];
    size_t size = 0;
    if (lua_gettop(L) != 1) return raise_about(L, "wrong number of arguments");
    const char *bytes = lua_tolstring(L, 1, &size);
    redis_charge(L, size / 8);
    sha1_hex((Slice){bytes ? bytes : "", (uint32_t)size}, hex);
    lua_pushstring(L, hex);
    return 1;
}

/* --- the rest --- */

/* Simplified: redis.log checks its arguments, but writes nothing to the server's log. */
static int l_log(lua_State *L)
{
    if (lua_gettop(L) < 2) return raise_about(L, "redis.log() requires two arguments or more.");
    if (!lua_isnumber(L, 1)) return raise_about(L, "First argument must be a number (log level).");
    lua_Number level = lua_tonumber(L, 1);
    if (level <= -1 || level >= LOG_LEVELS)
        return raise_about(L, has_rule(L, RULE_NEWER_SCRIPTS) ? "Invalid log level."
                                                              : "Invalid debug level.");
    return 0;
}

static int l_setresp(lua_State *L)
{
    ScriptState *state = redis_state(L);
    if (!state->has_script)
        return raise_about(L, "redis.setresp can only be called inside a script invocation");
    if (lua_gettop(L) != 1) return raise_about(L, "redis.setresp() requires one argument.");
    lua_Number protocol = lua_tonumber(L, 1);
    if (!(protocol >= 2 && protocol < 4)) return raise_about(L, "RESP version must be 2 or 3.");
    script_set_protocol(state->server, (uint8_t)protocol);
    return 0;
}

static int l_set_repl(lua_State *L)
{
    ScriptState *state = redis_state(L);
    if (!state->has_script)
        return raise_about(L, "redis.set_repl can only be called inside a script invocation");
    if (lua_gettop(L) != 1)
        return raise_about(L, has_rule(L, RULE_NEWER_SCRIPTS)
                                  ? "redis.set_repl() requires one argument."
                                  : "redis.set_repl() requires two arguments.");
    lua_Number flags = lua_tonumber(L, 1);
    if (!(flags >= 0 && flags < 4))
        return raise_about(L, "Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or "
                              "REPL_NONE.");
    script_set_replication(state->server, (uint32_t)flags);
    return 0;
}

static int l_acl_check_cmd(lua_State *L)
{
    if (!redis_state(L)->has_script)
        return raise_about(L, "redis.acl_check_cmd can only be called inside a script invocation");
    int count = lua_gettop(L);
    Slice *words = take_words(L, count);
    if (!words) return lua_error(L);
    ScriptPermission permission = script_permission(redis_state(L)->server, words, (uint32_t)count);
    if (permission == SCRIPT_UNKNOWN_COMMAND)
        return raise_about(L, "Invalid command passed to redis.acl_check_cmd()");
    if (permission == SCRIPT_WRONG_ARITY)
        return raise_about(L, "Wrong number of args for redis.acl_check_cmd()");
    lua_pushboolean(L, permission == SCRIPT_ALLOWED);
    return 1;
}

static int l_true(lua_State *L)
{
    lua_pushboolean(L, 1);
    return 1;
}

/* redis.breakpoint always returns false, because there is no debugger. */
static int l_breakpoint(lua_State *L)
{
    lua_pushboolean(L, 0);
    return 1;
}

static int l_debug(lua_State *L)
{
    (void)L;
    return 0;
}

/* Sets fields such as REDIS_VERSION and REDIS_VERSION_NUM (a byte for each part) in the table on top of the stack. */
static void set_version(lua_State *L, const char *product, const char *version)
{
    lua_Integer number = 0;
    char *end;
    for (const char *part = version; part; part = *end == '.' ? end + 1 : NULL)
        number = number * 256 + strtol(part, &end, 10);
    lua_pushfstring(L, "%s_VERSION_NUM", product);
    lua_pushinteger(L, number);
    lua_rawset(L, -3);
    lua_pushfstring(L, "%s_VERSION", product);
    lua_pushstring(L, version);
    lua_rawset(L, -3);
}

static void set_versions(lua_State *L)
{
    ServerVersion version = version_of(redis_state(L)->rules);
    if (!has_rule(L, RULE_SERVER_IN_SCRIPTS)) {
        set_version(L, "REDIS", version.number.chars);
        return;
    }
    set_version(L, "REDIS", VERSION_REDIS_OF_VALKEY);
    set_version(L, "VALKEY", version.number.chars);
    lua_pushstring(L, version.name);
    lua_setfield(L, -2, "SERVER_NAME");
}

static void set_numbers(lua_State *L, bool replication)
{
    static const struct {
        const char *name;
        lua_Integer value;
    } numbers[] = {
        {"LOG_DEBUG", 0},    {"LOG_VERBOSE", 1}, {"LOG_NOTICE", 2},
        {"LOG_WARNING", 3},  {"REPL_NONE", 0},   {"REPL_AOF", 1},
        {"REPL_REPLICA", 2}, {"REPL_SLAVE", 2},  {"REPL_ALL", 3},
    };
    for (size_t i = 0; i < sizeof(numbers) / sizeof(numbers[0]); i++) {
        if (!replication && i >= LOG_LEVELS) continue;
        lua_pushinteger(L, numbers[i].value);
        lua_setfield(L, -2, numbers[i].name);
    }
    set_versions(L);
}

void redis_api_push(lua_State *L, ScriptKind kind)
{
    static const luaL_Reg all[] = {{"call", l_call},
                                   {"pcall", l_pcall},
                                   {"log", l_log},
                                   {"setresp", l_setresp},
                                   {"sha1hex", l_sha1hex},
                                   {"error_reply", l_error_reply},
                                   {"status_reply", l_status_reply},
                                   {"set_repl", l_set_repl},
                                   {"acl_check_cmd", l_acl_check_cmd},
                                   {NULL, NULL}};
    static const luaL_Reg eval[] = {{"breakpoint", l_breakpoint},
                                    {"debug", l_debug},
                                    {"replicate_commands", l_true},
                                    {NULL, NULL}};
    lua_newtable(L);
    luaL_register(L, NULL, all);
    if (kind == SCRIPT_EVAL) luaL_register(L, NULL, eval);
    set_numbers(L, true);
}

void redis_api_alias(lua_State *L)
{
    if (!has_rule(L, RULE_SERVER_IN_SCRIPTS)) return;
    lua_getfield(L, -1, "redis");
    lua_setfield(L, -2, "server");
}

/* Simplified: os.clock counts from the start of the script, not from that of the process. */
static int l_clock(lua_State *L)
{
    const ScriptState *state = redis_state(L);
    uint64_t microseconds = (script_elapsed(state->server) + state->steps * SCRIPT_STEP) / SIM_US;
    lua_pushnumber(L, (lua_Number)microseconds / 1e6);
    return 1;
}

void redis_os_open(lua_State *L)
{
    if (!has_rule(L, RULE_NEWER_SCRIPTS)) return;
    lua_newtable(L);
    lua_pushcfunction(L, l_clock);
    lua_setfield(L, -2, "clock");
    lua_setfield(L, -2, "os");
}

/* --- redis.register_function --- */

/* The arguments of redis.register_function. The strings point into values on the stack. */
typedef struct Registration {
    ScriptFunction function;
    bool has_name, has_callback;
} Registration;

static bool take_text(lua_State *L, int index, Slice *text)
{
    size_t size;
    if (!lua_isstring(L, index)) return false;
    const char *chars = lua_tolstring(L, index, &size);
    *text = (Slice){chars, (uint32_t)size};
    return true;
}

static bool take_flags(lua_State *L, int index, uint32_t *flags)
{
    for (int i = 1;; i++) {
        size_t size;
        lua_rawgeti(L, index, i);
        if (lua_isnil(L, -1)) break;
        if (!lua_isstring(L, -1)) return false;
        const char *name = lua_tolstring(L, -1, &size);
        uint32_t flag = script_flag((Slice){name, (uint32_t)size}, true);
        if (flag == 0) return false;
        *flags |= flag;
        lua_pop(L, 1);
    }
    lua_pop(L, 1);
    return true;
}

static const char *take_named(lua_State *L, Slice key, int value, Registration *to)
{
    if (slice_is(key, "function_name")) {
        to->has_name = take_text(L, value, &to->function.name);
        return to->has_name
                   ? NULL
                   : "function_name argument given to redis.register_function must be a string";
    }
    if (slice_is(key, "description")) {
        to->function.has_description = take_text(L, value, &to->function.description);
        return to->function.has_description
                   ? NULL
                   : "description argument given to redis.register_function must be a string";
    }
    if (slice_is(key, "callback")) {
        if (!lua_isfunction(L, value))
            return "callback argument given to redis.register_function must be a function";
        lua_pushvalue(L, value);
        lua_replace(L, 2);
        to->has_callback = true;
        return NULL;
    }
    if (slice_is(key, "flags")) {
        if (!lua_istable(L, value))
            return "flags argument to redis.register_function must be a table representing "
                   "function flags";
        return take_flags(L, value, &to->function.flags) ? NULL : "unknown flag given";
    }
    return "unknown argument given to redis.register_function";
}

/* Reads the table argument of redis.register_function, and puts the callback at stack index 2. Returns an error
 * message, or NULL. Keys and values stay on the stack, because *to points into them. */
static const char *take_table(lua_State *L, Registration *to)
{
    if (!lua_istable(L, 1))
        return "calling redis.register_function with a single argument is only applicable to Lua "
               "table (representing named arguments).";
    lua_pushnil(L); /* reserves stack index 2 for the callback */
    for (lua_pushnil(L); redis_next(L, 1); lua_pushvalue(L, -2)) {
        Slice key;
        if (!take_text(L, -2, &key))
            return "named argument key given to redis.register_function is not a string";
        const char *against = take_named(L, key, lua_gettop(L), to);
        if (against) return against;
    }
    if (!to->has_name) return "redis.register_function must get a function name argument";
    if (!to->has_callback) return "redis.register_function must get a callback argument";
    return NULL;
}

static const char *take_positions(lua_State *L, Registration *to)
{
    if (!take_text(L, 1, &to->function.name))
        return "first argument to redis.register_function must be a string";
    if (!lua_isfunction(L, 2))
        return "second argument to redis.register_function must be a function";
    return NULL;
}

static int l_register(lua_State *L)
{
    Registration registration = {.has_name = false};
    ScriptState *state = redis_state(L);
    int count = lua_gettop(L);
    const char *against = NULL;
    if (state->library == 0)
        return raise_about(L,
                           "redis.register_function can only be called on FUNCTION LOAD command");
    if (count < 1 || count > 2) against = "wrong number of arguments to redis.register_function";
    else against = count == 1 ? take_table(L, &registration) : take_positions(L, &registration);
    if (!against) against = script_register(state->server, &registration.function);
    if (against) return raise_about(L, against);
    lua_getfield(L, LUA_REGISTRYINDEX, REDIS_CALLABLES);
    lua_rawgeti(L, -1, (int)state->library);
    lua_pushlstring(L, registration.function.name.chars, registration.function.name.size);
    lua_pushvalue(L, 2);
    lua_rawset(L, -3);
    return 0;
}

void redis_api_push_loading(lua_State *L)
{
    lua_newtable(L);
    lua_pushcfunction(L, l_register);
    lua_setfield(L, -2, "register_function");
    lua_pushcfunction(L, l_log);
    lua_setfield(L, -2, "log");
    set_numbers(L, false);
}
