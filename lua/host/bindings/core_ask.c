/* core_ask.c -- the Lua bindings for `ask` in lua/api/real_clients.lua; see script_ask.h. */
#include "lua/host/host.h"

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

const luaL_Reg core_ask_functions[] = {{"ask", l_ask}, {"answer", l_answer}, {NULL, NULL}};
