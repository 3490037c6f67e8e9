/* core_ask.c -- the Lua bindings with which lua/api/real_clients.lua tests a program; see script_ask.h. */
#include "lua/host/host.h"
#include "sim/server/allow_list.h"
#include "sim/world/external/gate.h"

#include <stdio.h>

ProgramExchange *script_exchange(Script *script)
{
    return &script->exchange;
}

/* core.ask(line, timeout in ns) -> nothing, or why the request cannot be made */
static int l_ask(lua_State *L)
{
    Script *script = host_of(L);
    ProgramExchange *exchange = &script->exchange;
    const char *line = luaL_checkstring(L, 1);
    lua_Integer timeout = luaL_checkinteger(L, 2);
    const char *why = NULL;
    if (script->options.real_ip == 0)
        why = "this scenario tests a program; run it as `slotscope serve SCENARIO -- PROGRAM`";
    else if (!script->asks) why = "call it by its name, and give that name to nothing else";
    else if (exchange->state != EXCHANGE_IDLE) why = "another task is still waiting for its answer";
    if (why) {
        lua_pushstring(L, why);
        return 1;
    }
    snprintf(exchange->text, sizeof(exchange->text), "%s", line);
    exchange->timeout = (SimSpan)timeout;
    exchange->state = EXCHANGE_REQUESTED;
    return 0;
}

/* core.answer() -> nothing while the program works; then the answer or why there is none, and whether it is an
 * answer */
static int l_answer(lua_State *L)
{
    ProgramExchange *exchange = &host_of(L)->exchange;
    if (exchange->state < EXCHANGE_ANSWERED) return 0;
    lua_pushstring(L, exchange->text);
    lua_pushboolean(L, exchange->state == EXCHANGE_ANSWERED);
    exchange->state = EXCHANGE_IDLE;
    return 2;
}

/* core.allow_commands(names, each followed by a space) -> nothing, or why not */
static int l_allow_commands(lua_State *L)
{
    Error err = {{0}};
    Command command = {.kind = CMD_ALLOW_COMMANDS, .host = HOST_NONE};
    command.text = slice_of(luaL_checkstring(L, 1));
    if (host_try(L, &command, NULL, &err)) return 0;
    lua_pushstring(L, err.text);
    return 1;
}

/* core.command_counts() -> a list of { host, command, key, error, count } since the last call; nothing without an allow
 * list */
static int l_command_counts(lua_State *L)
{
    AllowList *list = sim_gate_allow_list(host_of(L)->sim);
    if (!list->is_on) return 0;
    lua_newtable(L);
    for (uint32_t i = 0; i < list->counts.count; i++) {
        const CommandCount *each = &list->counts.items[i];
        lua_newtable(L);
        host_set_integer(L, "host", each->host);
        host_set_text(L, "command", each->row->name);
        host_set_integer(L, "count", each->count);
        if (each->error[0]) host_set_text(L, "error", each->error);
        if (each->has_key) {
            lua_pushlstring(L, each->key, each->key_size);
            lua_setfield(L, -2, "key");
        }
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    array_clear(&list->counts);
    return 1;
}

const luaL_Reg core_ask_functions[] = {{"ask", l_ask},
                                       {"answer", l_answer},
                                       {"allow_commands", l_allow_commands},
                                       {"command_counts", l_command_counts},
                                       {NULL, NULL}};
