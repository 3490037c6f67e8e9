/* lab.c -- see lab.h; also the part of `core` that lua/api/lab uses. */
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

/* core.lab() -> whether the source calls the built-in goal; whether a learner is present */
static int l_lab(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->is_lab);
    lua_pushboolean(L, host_of(L)->has_learner);
    return 2;
}

/* core.record_settings(): writes a SETTINGS record if the settings have changed */
static int l_record_settings(lua_State *L)
{
    host_record_settings(L);
    return 0;
}

/* core.stored(host, key) -> the string in the memory of that node, or nil */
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
