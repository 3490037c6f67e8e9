/* lab.c -- see lab.h. This file also has the Lua bindings that lua/api/lab uses. */
#include "lua/host/lab.h"

#include "lua/host/host.h"
#include "sim/world/query/stored.h"

bool script_is_lab(const Script *script)
{
    return script->is_lab;
}

bool script_has_end_card(const Script *script)
{
    return script_has_beats(script) || script_is_lab(script);
}

void script_attach_learner(Script *script)
{
    script->has_learner = true;
}

/* core.lab() -> whether the scenario is a lab (its source calls `goal`), and whether a learner is present */
static int l_lab(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->is_lab);
    lua_pushboolean(L, host_of(L)->has_learner);
    return 2;
}

/* core.record_settings(): writes the servers' non-default settings to the trace, if they have changed */
static int l_record_settings(lua_State *L)
{
    host_record_settings(L);
    return 0;
}

/* core.stored(host, key) -> the string value of the key in that node's memory, or nil */
static int l_stored(lua_State *L)
{
    Slice value;
    HostId host = host_check_host(L, 1);
    if (sim_stored_string(host_of(L)->sim, host, host_text(L, 2), &value))
        lua_pushlstring(L, value.chars, value.size);
    else lua_pushnil(L);
    return 1;
}

const luaL_Reg core_lab_functions[] = {
    {"lab", l_lab}, {"record_settings", l_record_settings}, {"stored", l_stored}, {NULL, NULL}};
