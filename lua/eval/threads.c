/* threads.c -- This file runs a Redis script in slices of a limited number of Lua instructions, and suspends it between
 * them. It also implements pcall, xpcall and coroutines.
 *
 * A script runs in a Lua thread. A hook counts its instructions and yields at the end of a slice. Lua 5.1 cannot yield
 * across a C function such as pcall or coroutine.resume, so these functions do not call anything themselves. They push
 * a frame with another thread and yield. The loop in `run` runs that thread, and then resumes the caller with the
 * results. */
#include "lua/eval/hooks.h"
#include "lua/eval/interpreter.h"

#define HOOK_INTERVAL 100 /* Lua instructions between two calls of the hook that counts them */
/* Each pcall or resume counts as this many Lua instructions, because the counting hook misses very short threads. */
#define FRAME_STEPS 10
#define STEP_BYTES  32 /* the bytes of garbage that one Lua instruction is assumed to leave */
/* Hashing and copying this many bytes takes about as long as simulating SCRIPT_STEP. */
#define BYTES_PER_STEP 32
/* The bytes of a slice that its instructions already pay for. Most scripts never handle more. */
#define BYTES_FREE (UINT64_C(256) << 10)

/* Where pcall, xpcall and coroutine.resume keep the called thread and the error handler on their Lua stack. */
enum { SLOT_THREAD = 1, SLOT_HANDLER };

/* --- steps --- */

/* The interpreter that is in redis_run. It is NULL between two slices, so it is no part of a simulator's state. */
static ScriptState *running;

static void on_count(lua_State *L, lua_Debug *where);

bool redis_is_overdue(const ScriptState *state)
{
    return state->steps_end > 0 && state->steps >= 2 * state->steps_end;
}

/* Adds to the script's work. One instruction can do the work of many slices, so a script that is overdue or must fail
 * does not get the rest of its HOOK_INTERVAL. */
static void add_steps(ScriptState *state, uint64_t steps)
{
    state->steps += steps;
    if (state->steps_limit > 0 && state->steps > state->steps_limit)
        state->fatal = "FUNCTION LOAD timeout";
    if (!(state->fatal || redis_is_overdue(state)) || state->frame_count == 0) return;
    lua_State *thread = state->frames[state->frame_count - 1].thread;
    if (lua_gethookmask(thread) == LUA_MASKCOUNT) lua_sethook(thread, on_count, LUA_MASKCOUNT, 1);
}

static void count_steps(ScriptState *state, uint64_t steps)
{
    state->garbage += steps * STEP_BYTES;
    add_steps(state, steps);
}

static bool is_slice_over(const ScriptState *state)
{
    return state->steps_end > 0 && state->steps >= state->steps_end;
}

void redis_charge_bytes(ScriptState *state, uint64_t size)
{
    uint64_t paid = state->bytes > BYTES_FREE ? state->bytes : BYTES_FREE;
    state->bytes += size;
    if (state == running && state->bytes > paid)
        add_steps(state, state->bytes / BYTES_PER_STEP - paid / BYTES_PER_STEP);
}

void redis_charge_running(uint64_t size)
{
    if (running) redis_charge_bytes(running, size);
}

void redis_charge_bounded(lua_State *L, uint64_t steps, uint64_t bytes)
{
    ScriptState *state = redis_state(L);
    uint64_t before = state->steps;
    count_steps(state, steps);
    redis_charge_bytes(state, bytes);
    state->steps_bounded += state->steps - before;
}

void redis_charge(lua_State *L, uint64_t steps)
{
    ScriptState *state = redis_state(L);
    count_steps(state, steps < 2 * REDIS_STEPS_OVER ? steps : 2 * REDIS_STEPS_OVER);
    if (state->fatal) redis_raise(L, state->fatal);
    if (state->steps_end > 0 &&
        state->steps - state->steps_bounded > state->steps_end + REDIS_STEPS_OVER)
        luaL_error(L, "a library function runs for too long: it cannot be suspended");
}

/* Counts the active calls from C into Lua, during which a script cannot be suspended. An error skips the decrement,
 * which is harmless because it also ends the thread. */
void hook_luaD_call(lua_State *L, void *function, int results)
{
    ScriptState *state = redis_state(L);
    state->c_calls++;
    luaD_call(L, function, results);
    state->c_calls--;
}

/* Counts Lua instructions, and suspends a script that has run long enough, as soon as its thread is able to yield. */
static void on_count(lua_State *L, lua_Debug *where)
{
    (void)where;
    ScriptState *state = redis_state(L);
    count_steps(state, (uint64_t)lua_gethookcount(L));
    bool is_over = is_slice_over(state), can_yield = state->c_calls + state->nested_runs == 0;
    if (is_over && !can_yield && state->steps > state->steps_end + REDIS_STEPS_OVER)
        state->fatal = "a function called back from inside a library runs for too long: it "
                       "cannot be suspended";
    if (state->fatal) redis_raise(L, state->fatal);
    lua_sethook(L, on_count, LUA_MASKCOUNT, is_over && !can_yield ? 1 : HOOK_INTERVAL);
    if (!is_over || !can_yield) return;
    state->is_suspending = true;
    lua_yield(L, 0);
}

/* --- frames --- */

/* Replaces the function at a positive index by a new thread that will call it. */
static lua_State *replace_by_thread(lua_State *L, int index)
{
    lua_State *thread = redis_new_thread(L);
    lua_sethook(thread, on_count, LUA_MASKCOUNT, HOOK_INTERVAL);
    lua_pushvalue(L, index);
    lua_xmove(L, thread, 1);
    lua_replace(L, index);
    return thread;
}

/* A return hook that raises the returned value as an error, since Lua 5.1 cannot resume a thread with an error. */
static void raise_on_return(lua_State *L, lua_Debug *where)
{
    (void)where;
    lua_error(L);
}

/* As luaRedisPcall does, replaces a Redis error table on top of the stack by its message. */
static void unwrap_error(lua_State *L)
{
    if (!lua_istable(L, -1)) return;
    lua_pushliteral(L, "err");
    lua_rawget(L, -2);
    lua_remove(L, lua_isstring(L, -1) ? -2 : -1);
}

/* Pushes onto `caller` what its pcall, xpcall or resume returns once `frame` has stopped, and returns the count. */
static int push_results(lua_State *caller, Frame frame, int status)
{
    bool is_ok = status == 0 || status == LUA_YIELD;
    int count = is_ok ? lua_gettop(frame.thread) : 1;
    const char *failure = NULL;
    if (frame.kind == FRAME_HANDLER) {
        /* Simplified: a handler that fails is not called again. */
        if (is_ok) lua_settop(frame.thread, count = 1);
        else failure = "error in error handling";
        is_ok = false;
    } else if (!lua_checkstack(caller, count + 1)) {
        failure = "too many results to resume";
        is_ok = false;
        count = 1;
    }
    if (frame.kind != FRAME_WRAP) lua_pushboolean(caller, is_ok);
    if (failure) lua_pushstring(caller, failure);
    else lua_xmove(frame.thread, caller, count);
    if (!is_ok && frame.kind == FRAME_PCALL) unwrap_error(caller);
    if (frame.kind != FRAME_WRAP) return count + 1;
    if (is_ok) return count;
    if (lua_isstring(caller, -1)) {
        luaL_where(caller, 1);
        lua_insert(caller, -2);
        lua_concat(caller, 2);
    }
    lua_sethook(caller, raise_on_return, LUA_MASKRET, 0);
    return 1;
}

/* After the function of an xpcall has failed, replaces its frame by a new thread that calls the error handler. */
static void start_handler(ScriptState *state, Frame *frame)
{
    lua_State *handler = replace_by_thread(frame[-1].thread, SLOT_HANDLER);
    lua_xmove(frame->thread, handler, 1);
    *frame = (Frame){handler, FRAME_HANDLER};
    state->arguments = 1;
}

/* Resumes the script's innermost Lua thread, and returns its status. `host` is the Lua thread that makes this call. */
static int resume(ScriptState *state, lua_State *host)
{
    lua_Debug level;
    lua_State *thread = state->frames[state->frame_count - 1].thread;
    bool is_raising = lua_gethookmask(thread) == LUA_MASKRET;
    /* Lua cannot resume a thread whose only call is a C function, as in pcall(pcall, f). That function has nothing left
     * to do but return, so its results are returned here. */
    if (lua_status(thread) == LUA_YIELD && !lua_getstack(thread, 1, &level) &&
        lua_getstack(thread, 0, &level) && lua_getinfo(thread, "S", &level) && *level.what == 'C') {
        while (lua_gettop(thread) > state->arguments) lua_remove(thread, 1);
        return is_raising ? LUA_ERRRUN : 0;
    }
    if (state->fatal && !is_raising) lua_sethook(thread, on_count, LUA_MASKCOUNT, 1);
    lua_setlevel(host, thread);
    state->c_calls = 0;
    state->is_inside = true;
    int status = lua_resume(thread, state->arguments);
    state->is_inside = false;
    return status;
}

/* Runs the script's nested Lua threads until only `base` of them are left. If `base` is 0, it also stops when the
 * script is due to be suspended. Returns REDIS_SUSPENDED, or the status of the last thread. */
static int run(ScriptState *state, lua_State *host, int base)
{
    for (;;) {
        if (base == 0 && is_slice_over(state)) return REDIS_SUSPENDED;
        int count = state->frame_count, status = resume(state, host);
        Frame *frame = &state->frames[count - 1];
        if (state->frame_count > count) continue;
        if (state->is_suspending) {
            state->is_suspending = false;
            state->arguments = 0;
        } else if (frame->kind == FRAME_XPCALL && status == LUA_ERRRUN && !state->fatal) {
            start_handler(state, frame);
        } else {
            state->frame_count--;
            if (count > 1) state->arguments = push_results(frame[-1].thread, *frame, status);
            if (state->frame_count == base) return status;
        }
    }
}

/* Runs the thread at stack index SLOT_THREAD for pcall, xpcall or resume, with `arguments` values from the top of the
 * stack. The calling C function must return this call's result, and so returns the thread's results. */
static int wait_for(lua_State *L, FrameKind kind, int arguments)
{
    ScriptState *state = redis_state(L);
    lua_State *thread = lua_tothread(L, SLOT_THREAD);
    int base = state->frame_count, c_calls = state->c_calls;
    redis_charge(L, FRAME_STEPS);
    if (base == REDIS_FRAMES_MAX) return luaL_error(L, "C stack overflow");
    state->is_inside = false; /* turns off the memory limit; nothing would catch its error */
    bool has_room = lua_checkstack(thread, arguments);
    state->is_inside = true;
    if (!has_room) return luaL_error(L, "too many arguments to resume");
    lua_xmove(L, thread, arguments);
    state->frames[state->frame_count++] = (Frame){thread, kind};
    state->arguments = arguments;
    if (c_calls == 0) return lua_yield(L, lua_gettop(L));
    state->nested_runs++; /* L cannot yield here, so the called thread is run from this C call */
    run(state, L, base);
    state->nested_runs--;
    state->c_calls = c_calls;
    state->is_inside = true;
    return state->arguments;
}

void redis_start(ScriptState *state, int arguments)
{
    lua_State *thread = replace_by_thread(state->L, lua_gettop(state->L) - arguments);
    lua_xmove(state->L, thread, arguments);
    state->frames[0] = (Frame){thread, FRAME_SCRIPT};
    state->frame_count = 1;
    state->arguments = arguments;
    state->fatal = NULL;
    redis_memory_begin(state);
}

int redis_run(ScriptState *state, uint64_t end, uint64_t limit)
{
    state->steps = state->steps_bounded = state->bytes = 0;
    state->steps_end = end;
    state->steps_limit = limit;
    running = state;
    int status = run(state, state->L, 0);
    running = NULL;
    return status;
}

/* --- pcall and xpcall --- */

static int l_pcall(lua_State *L)
{
    luaL_checkany(L, 1);
    replace_by_thread(L, SLOT_THREAD);
    return wait_for(L, FRAME_PCALL, lua_gettop(L) - 1);
}

static int l_xpcall(lua_State *L)
{
    luaL_checkany(L, 2);
    lua_settop(L, 2);
    replace_by_thread(L, SLOT_THREAD);
    return wait_for(L, FRAME_XPCALL, 0);
}

/* --- coroutines: the threads of the script itself and of pcall are hidden --- */

static bool is_coroutine(const Frame *frame)
{
    return frame->kind == FRAME_RESUME || frame->kind == FRAME_WRAP;
}

static lua_State *running_coroutine(const ScriptState *state)
{
    for (int i = state->frame_count - 1; i >= 0; i--) {
        if (is_coroutine(&state->frames[i])) return state->frames[i].thread;
    }
    return NULL;
}

/* Returns the status of the coroutine in argument 1, as coroutine.status does. */
static const char *check_status(lua_State *L)
{
    const ScriptState *state = redis_state(L);
    lua_State *thread = lua_tothread(L, 1);
    luaL_argcheck(L, thread, 1, "coroutine expected");
    if (thread == running_coroutine(state)) return "running";
    for (int i = 0; i < state->frame_count; i++) {
        if (state->frames[i].thread == thread) return "normal";
    }
    bool is_new = lua_status(thread) == 0 && lua_gettop(thread) > 0;
    return is_new || lua_status(thread) == LUA_YIELD ? "suspended" : "dead";
}

static int resume_coroutine(lua_State *L, FrameKind kind)
{
    const char *status = check_status(L);
    if (!slice_is(slice_of(status), "suspended")) {
        if (kind == FRAME_WRAP) return luaL_error(L, "cannot resume %s coroutine", status);
        lua_pushboolean(L, 0);
        lua_pushfstring(L, "cannot resume %s coroutine", status);
        return 2;
    }
    return wait_for(L, kind, lua_gettop(L) - 1);
}

static int l_resume(lua_State *L)
{
    return resume_coroutine(L, FRAME_RESUME);
}

static int call_wrapped(lua_State *L)
{
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_insert(L, SLOT_THREAD);
    return resume_coroutine(L, FRAME_WRAP);
}

static int l_create(lua_State *L)
{
    luaL_argcheck(L, lua_isfunction(L, 1) && !lua_iscfunction(L, 1), 1, "Lua function expected");
    lua_settop(L, 1);
    replace_by_thread(L, 1);
    return 1;
}

static int l_wrap(lua_State *L)
{
    l_create(L);
    lua_pushcclosure(L, call_wrapped, 1);
    return 1;
}

static int l_yield(lua_State *L)
{
    const ScriptState *state = redis_state(L);
    if (is_coroutine(&state->frames[state->frame_count - 1])) return lua_yield(L, lua_gettop(L));
    lua_pushliteral(L, "attempt to yield across metamethod/C-call boundary");
    return lua_error(L);
}

static int l_running(lua_State *L)
{
    lua_State *thread = running_coroutine(redis_state(L));
    if (!thread) lua_pushnil(L);
    else {
        lua_pushthread(thread);
        lua_xmove(thread, L, 1);
    }
    return 1;
}

static int l_status(lua_State *L)
{
    lua_pushstring(L, check_status(L));
    return 1;
}

void redis_threads_open(lua_State *L)
{
    static const luaL_Reg base[] = {{"pcall", l_pcall}, {"xpcall", l_xpcall}, {NULL, NULL}};
    static const luaL_Reg coroutines[] = {
        {"create", l_create},   {"resume", l_resume}, {"wrap", l_wrap}, {"yield", l_yield},
        {"running", l_running}, {"status", l_status}, {NULL, NULL}};
    luaL_register(L, NULL, base);
    luaL_register(L, LUA_COLIBNAME, coroutines);
    lua_pop(L, 1);
}
