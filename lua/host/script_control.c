/* script_control.c -- This file passes the command SLOTSCOPE to its Lua modules (script_control.h). */
#include "lua/host/script_control.h"

#include "lua/host/host.h"

/* --- the part of `core` --- */

/* core.node_timeout(host) -> the host's cluster-node-timeout in nanoseconds; nil for a server without cluster mode */
static int l_node_timeout(lua_State *L)
{
    Sim *sim = host_of(L)->sim;
    HostId host = host_check_host(L, 1);
    const HostState *self = sim_self(sim, host);
    uint32_t ms = self ? self->node_timeout_ms : node_timeout_told(sim_host_config(sim, host));
    if (ms == 0) return 0;
    lua_pushinteger(L, (lua_Integer)ms * (lua_Integer)SIM_MS);
    return 1;
}

static int l_has_partition(lua_State *L)
{
    lua_pushboolean(L, sim_has_partition(host_of(L)->sim));
    return 1;
}

/* core.next_pid(number): sets the process ID that the next server to start will have */
static int l_next_pid(lua_State *L)
{
    Command command = {.kind = CMD_NEXT_PID, .host = HOST_NONE};
    command.u.number = (uint32_t)luaL_checkinteger(L, 1);
    (void)sim_submit(host_of(L)->sim, &command, NULL, NULL); /* the ID is only a preference */
    return 0;
}

const luaL_Reg core_control_functions[] = {{"node_timeout", l_node_timeout},
                                           {"has_partition", l_has_partition},
                                           {"next_pid", l_next_pid},
                                           {NULL, NULL}};

/* --- calls of the modules --- */

typedef struct ControlRequest {
    const Slices *words;
    int64_t *ticket;
    Reply *reply;
    bool is_answered;
} ControlRequest;

static void reply_lines(lua_State *L, int list, bool as_status, Reply *reply)
{
    uint32_t count = (uint32_t)lua_rawlen(L, list);
    reply_array(reply, count);
    for (uint32_t i = 1; i <= count; i++) {
        lua_rawgeti(L, list, i);
        if (as_status) reply_status(reply, lua_tostring(L, -1));
        else reply_bulk_text(reply, lua_tostring(L, -1));
        lua_pop(L, 1);
    }
}

/* Runs a subcommand of SLOTSCOPE through lua/api/control/verbs.lua, and converts its Lua results into a RESP reply. */
static int run_verb(lua_State *L)
{
    ControlRequest *request = lua_touserdata(L, 1);
    api_push_function(L, "control.verbs", "run");
    lua_createtable(L, (int)request->words->count, 0);
    for (uint32_t i = 1; i < request->words->count; i++) {
        lua_pushlstring(L, request->words->items[i].chars, request->words->items[i].size);
        lua_rawseti(L, -2, i);
    }
    if (*request->ticket == 0) lua_pushnil(L);
    else lua_pushinteger(L, *request->ticket);
    lua_call(L, 2, 2);
    int result = lua_gettop(L) - 1;
    request->is_answered = !lua_isinteger(L, result);
    if (!request->is_answered) *request->ticket = lua_tointeger(L, result);
    else if (lua_isnil(L, result)) reply_status(request->reply, "OK");
    else if (lua_istable(L, result)) reply_lines(L, result, lua_toboolean(L, -1), request->reply);
    else reply_verbatim(request->reply, "txt", host_text(L, result));
    return 0;
}

bool script_control(Script *script, const Slices *words, int64_t *ticket, Reply *reply)
{
    Error err = {{0}};
    ControlRequest request = {words, ticket, reply, false};
    if (host_call_by_hand(script, run_verb, &request, &err)) return request.is_answered;
    reply_error(reply, "ERR %s", err.text);
    return true;
}
