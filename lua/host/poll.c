/* poll.c -- see poll.h. */
#include "lua/host/poll.h"

#include "lua/host/bytecode.h"
#include "lua/host/host.h"
#include "sim/cluster/effect.h"

#define POLL_INTERVAL (10 * SIM_MS) /* wait_until checks its condition at least this often */
/* Limits the cache of which Lua functions lack side effects, since a wait_until condition can keep creating more. */
#define VERDICTS_MAX     64
#define UNOBSERVED_CALLS 15

static Task *current_task(Script *script)
{
    return &script->tasks.items[script->current];
}

static SimTime next_poll(SimTime now, SimTime deadline)
{
    return deadline - now < POLL_INTERVAL ? deadline : now + POLL_INTERVAL;
}

/* --- observing a call --- */

/* Returns true if the C function on top of the Lua stack is listed as read-only. poll->scope is then widened to include
 * the part of the simulator's state that the function reads. */
static bool is_reader(lua_State *L, Poll *poll)
{
    lua_rawgeti(L, LUA_REGISTRYINDEX, host_of(L)->readers);
    lua_pushvalue(L, -2);
    if (lua_rawget(L, -2) != LUA_TNUMBER) return false;
    RevisionScope scope = (RevisionScope)lua_tointeger(L, -1);
    if (scope > poll->scope) poll->scope = scope;
    return true;
}

/* Returns true if the Lua function on top of the stack has no assignment to a table or upvalue. Results are cached. */
static bool assigns_nothing(lua_State *L, const Poll *poll)
{
    int function = lua_gettop(L), verdicts = function + 1;
    lua_rawgeti(L, LUA_REGISTRYINDEX, poll->verdicts);
    lua_pushvalue(L, function);
    if (lua_rawget(L, verdicts) == LUA_TBOOLEAN) return lua_toboolean(L, -1);
    lua_pushvalue(L, function);
    bool verdict = !bytecode_may_assign(L);
    lua_rawgeti(L, verdicts, 1);
    lua_Integer count = lua_tointeger(L, -1);
    if (count == VERDICTS_MAX) return verdict;
    lua_pushinteger(L, count + 1);
    lua_rawseti(L, verdicts, 1);
    lua_pushvalue(L, function);
    lua_pushboolean(L, verdict);
    lua_rawset(L, verdicts);
    return verdict;
}

void poll_observe_call(lua_State *L, lua_Debug *call)
{
    Poll *poll = &current_task(host_of(L))->poll;
    int top = lua_gettop(L);
    lua_getinfo(L, "f", call);
    bool is_read_only = lua_iscfunction(L, -1) ? is_reader(L, poll) : assigns_nothing(L, poll);
    lua_settop(L, top);
    if (is_read_only) return;
    poll->unobserved = UNOBSERVED_CALLS;
    host_count_steps(L);
}

/* Returns true while the hook that checks the thread's function calls for side effects is still installed. */
static bool is_observed(lua_State *thread)
{
    return (lua_gethookmask(thread) & LUA_MASKCALL) != 0;
}

/* --- turns --- */

bool poll_skip_turn(Script *script, Task *task)
{
    const Poll *poll = &task->poll;
    if (!poll->is_read_only || poll->lua_revision != script->lua_revision) return false;
    if (!sim_is_unchanged(script->sim, poll->scope, poll->revision)) return false;
    SimTime now = sim_now(script->sim);
    if (now >= poll->deadline || next_poll(now, poll->deadline) > NODE_RUN_MAX) return false;
    task->time = next_poll(now, poll->deadline);
    task->order = ++script->orders;
    return true;
}

void poll_begin_turn(Task *task)
{
    Poll *poll = &task->poll;
    if (!poll->is_paused) return;
    poll->is_paused = poll->is_read_only = false;
    poll->scope = REVISION_NOTHING;
    if (poll->unobserved > 0) poll->unobserved--;
    else host_observe_calls(task->thread);
}

void poll_end_turn(Script *script, Task *task)
{
    Poll *poll = &task->poll;
    if (is_observed(task->thread)) host_count_steps(task->thread);
    if (!poll->is_read_only) script->lua_revision++;
    poll->lua_revision = script->lua_revision;
    poll->revision = sim_revision(script->sim, poll->scope);
    if (!poll->is_paused) poll_forget(script, poll);
}

void poll_forget(Script *script, Poll *poll)
{
    if (poll->verdicts != 0) luaL_unref(script->L, LUA_REGISTRYINDEX, poll->verdicts);
    *poll = (Poll){0};
}

/* --- core --- */

/* Keeps Lua argument 2 as this wait_until's cache of functions without side effects. True if it was kept already. */
static bool keep_verdicts(lua_State *L, Poll *poll)
{
    if (poll->verdicts != 0) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, poll->verdicts);
        if (lua_rawequal(L, 2, -1)) return true;
    }
    poll_forget(host_of(L), poll);
    lua_pushvalue(L, 2);
    poll->verdicts = luaL_ref(L, LUA_REGISTRYINDEX);
    return false;
}

/* core.poll(deadline, cache) -> true at the deadline. Before that it waits, and returns nothing when wait_until must
 * call its condition again. Each wait_until passes its own, initially empty, table as `cache`. */
static int l_poll(lua_State *L)
{
    Script *script = host_of(L);
    SimTime now = sim_now(script->sim), deadline = host_check_span(L, 1);
    luaL_checktype(L, 2, LUA_TTABLE);
    if (now >= deadline) {
        lua_pushboolean(L, true);
        return 1;
    }
    SimTime time = host_time_after(L, next_poll(now, deadline) - now);
    host_begin_wait(L, WAIT_NOTICE, time, 0);
    Poll *poll = &current_task(script)->poll;
    bool is_same_wait = keep_verdicts(L, poll);
    poll->is_read_only = is_same_wait && is_observed(L);
    poll->is_paused = true;
    poll->deadline = deadline;
    return lua_yield(L, 0);
}

/* core.readers(table): registers the C functions without side effects, each with the RevisionScope that it reads */
static int l_readers(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_settop(L, 1);
    host_of(L)->readers = luaL_ref(L, LUA_REGISTRYINDEX);
    return 0;
}

const luaL_Reg core_poll_functions[] = {{"poll", l_poll}, {"readers", l_readers}, {NULL, NULL}};
