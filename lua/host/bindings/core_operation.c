/* core_operation.c -- These functions of `core` decide whether a failed operation fails the run. It does if the script
 * discards its result and has injected no fault (lua/api/admin/operation.lua). */
#include "lua/host/host.h"

#include "sim/world/injection.h"

#include <stddef.h>
#include <string.h>

/* Lua's API does not show how many results a call expects, so it is read from the record of the call. This is the start
 * of that struct, CallInfo in lstate.h, which has the same layout in all releases of 5.4. */
static_assert(LUA_VERSION_NUM == 504);
typedef struct CallRecord {
    void *function, *top, *previous, *next;
    lua_KFunction continuation;
    ptrdiff_t error_handler;
    lua_KContext context;
    int transfer;
    short result_count;
} CallRecord;

static bool expects_no_result(const lua_Debug *call)
{
    short count;
    memcpy(&count, (const char *)call->i_ci + offsetof(CallRecord, result_count), sizeof(count));
    return count == 0;
}

/* core.discarded_call() -> the function that the script's running line has called as a statement, or nil. A function
 * that was reached by a tail call, such as `return f()`, does not count, and neither do the user's actions. */
static int l_discarded_call(lua_State *L)
{
    lua_Debug caller;
    lua_Debug call;
    if (host_of(L)->by_hand || !host_frame(L, &caller)) return 0;
    lua_Debug above;
    for (int level = 0; lua_getstack(L, level + 1, &above); level++) {
        if (above.i_ci != caller.i_ci) continue;
        lua_getstack(L, level, &call);
        lua_getinfo(L, "tf", &call);
        return !call.istailcall && expects_no_result(&call);
    }
    return 0;
}

/* core.has_injected_fault() -> whether the script or the user has injected a fault so far */
static int l_has_injected_fault(lua_State *L)
{
    const Trace *trace = sim_trace(host_of(L)->sim);
    FaultList faults = {};
    faults_read_trace(&faults, trace, trace_count(trace));
    FaultInjections injections = injections_find(&faults, trace);
    bool has_any = injections.count > 0;
    array_deinit(nullptr, &injections);
    faults_deinit(&faults);
    lua_pushboolean(L, has_any);
    return 1;
}

const luaL_Reg core_operation_functions[] = {{"discarded_call", l_discarded_call},
                                             {"has_injected_fault", l_has_injected_fault},
                                             {nullptr, nullptr}};
