/* api.c -- This file loads the modules of lua/api, which lua/api/api.mk embeds as bytecode or as source. */
#include "lua/host/host.h"

#include "lua/host/try.h"
#include "sim/trace/narration/steps.h"
#include "sim/trace/narration/turn.h"

#include <string.h>

static const struct {
    const char *name;       /* as passed to require, such as "admin.cli" */
    const char *chunk_name; /* for Lua's error messages, such as "@lua/api/admin/cli.lua" */
    const unsigned char *code;
    size_t size;
} modules[] = {
#include "api.inc"
};

/* Implements require(name). Its upvalues are the globals of the modules, and the table of loaded modules. */
static int l_require(lua_State *L)
{
    const char *name = luaL_checkstring(L, 1);
    int type = lua_getfield(L, lua_upvalueindex(2), name);
    if (type == LUA_TBOOLEAN) return luaL_error(L, "module %s depends on itself", name);
    if (type != LUA_TNIL) return 1;
    size_t i = 0;
    while (i < ARRAY_LENGTH(modules) && strcmp(modules[i].name, name) != 0) i++;
    if (i == ARRAY_LENGTH(modules)) return luaL_error(L, "module %s does not exist", name);
    if (luaL_loadbuffer(L, (const char *)modules[i].code, modules[i].size, modules[i].chunk_name) !=
        LUA_OK)
        return lua_error(L);
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_setupvalue(L, -2, 1); /* sets the module's globals (_ENV) */
    lua_pushboolean(L, false);
    lua_setfield(L, lua_upvalueindex(2), name);
    lua_call(L, 0, 1);
    if (lua_isnil(L, -1)) lua_newtable(L);
    lua_pushvalue(L, -1);
    lua_setfield(L, lua_upvalueindex(2), name);
    return 1;
}

void api_push_require(lua_State *L)
{
    lua_getfield(L, LUA_REGISTRYINDEX, "api.require");
}

void api_push_function(lua_State *L, const char *module, const char *name)
{
    api_push_require(L);
    lua_pushstring(L, module);
    lua_call(L, 1, 1);
    lua_getfield(L, -1, name);
}

static void push_core(lua_State *L)
{
    static const luaL_Reg *const parts[] = {
        core_functions,          core_node_functions,      core_event_functions,
        core_call_functions,     core_client_functions,    core_measure_functions,
        core_twin_functions,     core_drill_functions,     core_grade_functions,
        core_judge_functions,    core_invariant_functions, core_nemesis_functions,
        core_warnings_functions, core_operands_functions,  core_lesson_functions,
        core_try_functions,      core_explain_functions,   core_text_functions,
        core_poll_functions,     reply_functions,          core_control_functions,
        core_terminal_functions, core_audit_functions,     core_lab_functions,
        core_replay_functions,   core_chaos_functions,     core_ask_functions,
        core_operation_functions};
    lua_newtable(L);
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) luaL_setfuncs(L, parts[i], 0);
    sandbox_meter_core(L);
    luaL_setfuncs(L, core_scalar_functions, 0);
    luaL_setfuncs(L, core_state_functions, 0);
    host_set_integer(L, "hosts_max", HOSTS_MAX);
    host_set_integer(L, "turn_moves_max", TURN_MOVES_MAX);
    host_set_integer(L, "turn_cards_max", TURN_CARDS_MAX);
    host_set_integer(L, "turn_measures_max", TURN_MEASURES_MAX);
    host_set_integer(L, "turn_forecasts_max", TURN_FORECASTS_MAX);
    host_set_integer(L, "try_text_max", TRY_TEXT_MAX);
    host_set_text(L, "operation_killed", OPERATION_KILLED);
    host_set_text(L, "operation_paused", OPERATION_PAUSED);
    host_set_text(L, "operation_stops", OPERATION_STOPS);
    host_set_text(L, "no_reply_format", "%s" OPERATION_NO_REPLY "%s (%s)");
    host_set_text(L, "error_reply_format",
                  "%s" OPERATION_REPLY_BEGIN "%s" OPERATION_REPLY_END "%s");
}

bool api_open(lua_State *L, Error *err)
{
    push_core(L);
    int core = lua_gettop(L), globals = core - 1;
    lua_pushglobaltable(L);
    lua_setfield(L, core, "scenario_globals");
    lua_pushvalue(L, globals);
    lua_setfield(L, core, "api_globals");
    lua_pushvalue(L, globals);
    lua_newtable(L);
    lua_pushvalue(L, core);
    lua_setfield(L, -2, "core");
    lua_pushcclosure(L, l_require, 2);
    lua_pushvalue(L, -1);
    lua_setfield(L, globals, "require");
    lua_setfield(L, LUA_REGISTRYINDEX, "api.require");
    api_push_require(L);
    lua_pushliteral(L, "init");
    bool ok = lua_pcall(L, 1, 0, 0) == LUA_OK;
    if (!ok) error_set(err, "%s", lua_tostring(L, -1));
    lua_settop(L, globals - 1);
    return ok;
}
