/* core_terminal.c -- These Lua bindings serve the interpreter of typed commands (lua/api/terminal): they run its
 * coroutine, and parse command lines and regular expressions. */
#include "lua/host/host.h"

#include "lua/stdlib/regex.h"
#include "sim/base/keyslot.h"
#include "sim/commands/command.h"
#include "sim/world/query/terminal.h"

#include <ctype.h>
#include <string.h>

/* --- the task --- */

/* core.spawn_terminal(fn) -> the terminal's new coroutine, which outlives the script and does not keep it running */
static int l_spawn_terminal(lua_State *L)
{
    Script *script = host_of(L);
    luaL_checktype(L, 1, LUA_TFUNCTION);
    lua_settop(L, 1);
    if (!host_spawn(script, L, 0, TASK_TERMINAL, 0))
        return host_error(L, "more than %d concurrent tasks", TASKS_MAX);
    Task *task = &script->tasks.items[script->tasks.count - 1];
    task->by_hand = true;
    lua_rawgeti(L, LUA_REGISTRYINDEX, task->reference);
    return 1;
}

/* core.is_user() -> whether the user, rather than the scenario, started the running Lua code */
static int l_is_user(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->by_hand);
    return 1;
}

/* core.act_for_user(is_user): sets whether the user or the script typed the line that the terminal runs next */
static int l_act_for_user(lua_State *L)
{
    Script *script = host_of(L);
    script->by_hand = lua_toboolean(L, 1);
    script->tasks.items[script->current].acts_for_script = !script->by_hand;
    return 0;
}

/* core.task() -> the running coroutine */
static int l_task(lua_State *L)
{
    lua_pushthread(L);
    return 1;
}

/* core.park(): suspends the running coroutine until core.wake is called for it */
static int l_park(lua_State *L)
{
    return host_wait(L, WAIT_TIME, SIM_TIME_NEVER, 0);
}

/* core.wake(task): ends that coroutine's wait now. If the user calls it (Ctrl-C) while the terminal runs a line that
 * the scenario typed, the rest of that line counts as the user's action. */
static int l_wake(lua_State *L)
{
    Script *script = host_of(L);
    for (uint32_t i = 0; i < script->tasks.count; i++) {
        Task *task = &script->tasks.items[i];
        if (task->thread != lua_tothread(L, 1)) continue;
        task->time = sim_now(script->sim);
        if (script->by_hand) task->acts_for_script = false;
        task->exemptions = script->exemptions;
    }
    return 0;
}

static int after_protected(lua_State *L, int status, lua_KContext context)
{
    (void)context;
    if (host_of(L)->steps > STEPS_MAX) host_of(L)->steps = 0;
    lua_pushboolean(L, status == LUA_OK || status == LUA_YIELD);
    lua_insert(L, -2);
    return 2;
}

/* core.protect(fn, argument): like pcall with one result, but it also recovers from the limit on Lua instructions */
static int l_protect(lua_State *L)
{
    lua_settop(L, 2);
    return after_protected(L, lua_pcallk(L, 1, 1, 0, 0, after_protected), 0);
}

/* --- command lines --- */

static void push_slice(lua_State *L, Slice text)
{
    lua_pushlstring(L, text.size > 0 ? text.chars : "", text.size);
}

/* core.split_line(line) -> its words, as at the prompt of redis-cli; nil if a quote is wrong */
static int l_split_line(lua_State *L)
{
    Slices words = {0};
    bool is_split = resp_split_line(host_text(L, 1), &words, host_scratch(L), NULL);
    if (is_split) lua_createtable(L, (int)words.count, 0);
    else lua_pushnil(L);
    for (uint32_t i = 0; is_split && i < words.count; i++) {
        push_slice(L, words.items[i]);
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    array_deinit(NULL, &words);
    return 1;
}

/* Looks up a Redis command in any server version. An unknown subcommand gives its parent's entry, such as CLUSTER. */
static const CommandRow *row_of(const Slices *words)
{
    const CommandRow *row = words->count > 0 ? command_find_any(words->items[0]) : NULL;
    if (!row || strchr(row->name, '|')) return NULL;
    for (uint32_t i = 0; words->count > 1; i++) {
        const CommandRow *sub = command_sub_any(row, i);
        if (!sub) break;
        if (slice_is(words->items[1], sub->name + strlen(row->name) + 1)) return sub;
    }
    return row;
}

#define DESCRIBED_KEYS 4U

/* core.describe_request(line) -> the command's name, such as "CLUSTER NODES", the slot of its first key, and up to four
 * keys; nothing for an unknown command */
static int l_describe_request(lua_State *L)
{
    Slices words = {0};
    KeyPositions keys = {0};
    bool is_split = resp_split_line(host_text(L, 1), &words, host_scratch(L), NULL);
    const CommandRow *row = is_split ? row_of(&words) : NULL;
    bool has_key = row && command_arity_ok(row, words.count) &&
                   command_keys(row, words.items, words.count, &keys, NULL) && keys.count > 0;
    Slice first[DESCRIBED_KEYS];
    uint32_t count = 0;
    for (; has_key && count < keys.count && count < DESCRIBED_KEYS; count++)
        first[count] = words.items[keys.items[count]];
    array_deinit(NULL, &words);
    array_deinit(NULL, &keys);
    if (!row) return 0;
    luaL_Buffer name;
    luaL_buffinit(L, &name);
    for (const char *at = row->name; *at; at++)
        luaL_addchar(&name, (char)(*at == '|' ? ' ' : toupper((unsigned char)*at)));
    luaL_pushresult(&name);
    if (count == 0) return 1;
    lua_pushinteger(L, keyslot_of(first[0].chars, first[0].size));
    for (uint32_t i = 0; i < count; i++) push_slice(L, first[i]);
    return 2 + (int)count;
}

/* core.redis_conf(host) -> the text of the redis.conf on that host's disk */
static int l_redis_conf(lua_State *L)
{
    push_slice(L, sim_redis_conf(host_of(L)->sim, host_check_host(L, 1)));
    return 1;
}

/* --- regular expressions --- */

/* core.regex(pattern, option letters of grep) -> the compiled expression; or nil and an error message */
static int l_regex(lua_State *L)
{
    const char *letters = luaL_checkstring(L, 2);
    RegexOptions options = {.is_extended = strchr(letters, 'E') != NULL,
                            .is_fixed = strchr(letters, 'F') != NULL,
                            .ignores_case = strchr(letters, 'i') != NULL,
                            .whole_words = strchr(letters, 'w') != NULL,
                            .whole_lines = strchr(letters, 'x') != NULL};
    Regex *regex = lua_newuserdatauv(L, sizeof(*regex), 0);
    const char *problem = regex_compile(regex, host_text(L, 1), options);
    if (!problem) return 1;
    lua_pushnil(L);
    lua_pushstring(L, problem);
    return 2;
}

/* core.regex_find(expression, text, from) -> the work that matching took, and a match's first and last position */
static int l_regex_find(lua_State *L)
{
    Slice text = host_text(L, 2);
    lua_Integer from = luaL_checkinteger(L, 3) - 1;
    luaL_checktype(L, 1, LUA_TUSERDATA);
    luaL_argcheck(L, from >= 0 && from <= text.size, 3, "outside the text");
    RegexMatch match = regex_find(lua_touserdata(L, 1), text, (uint32_t)from);
    lua_pushinteger(L, (lua_Integer)match.work);
    if (!match.is_found) return 1;
    lua_pushinteger(L, (lua_Integer)match.start + 1);
    lua_pushinteger(L, match.end);
    return 3;
}

const luaL_Reg core_terminal_functions[] = {{"spawn_terminal", l_spawn_terminal},
                                            {"is_user", l_is_user},
                                            {"act_for_user", l_act_for_user},
                                            {"task", l_task},
                                            {"park", l_park},
                                            {"wake", l_wake},
                                            {"protect", l_protect},
                                            {"split_line", l_split_line},
                                            {"describe_request", l_describe_request},
                                            {"redis_conf", l_redis_conf},
                                            {"regex", l_regex},
                                            {"regex_find", l_regex_find},
                                            {NULL, NULL}};
