/* user_action.c -- a line of Lua that a person gives by hand, while the script runs or after it. */
#include "lua/host/host.h"

#include <string.h>

/* The line with the script's word for its first cluster, which is a local name there. */
static void write_chunk(const Script *script, const char *line, Text *chunk)
{
    if (script->cluster && script->cluster_name[0])
        text_append(chunk, "local %s = ... ", script->cluster_name);
    /* The view enters typed lines in this form, also if the scenario has its own `terminal`. */
    if (strncmp(line, "terminal(", 9) == 0)
        text_append(chunk, "local terminal = select(2, ...).terminal ");
    text_append(chunk, "%s", line);
}

/* A script that has failed is over: its error stands in the way of nothing else. */
static void forget_failure(Script *script)
{
    if (!script->failed) return;
    host_end_script(script);
    script->failed = false;
}

bool host_call_by_hand(Script *script, lua_CFunction function, void *argument, Error *err)
{
    lua_State *L = script->L;
    int place;
    forget_failure(script);
    script->is_inside = script->by_hand = true;
    script->steps = 0;
    script->lua_revision++;
    lua_pushcfunction(L, function);
    lua_pushlightuserdata(L, argument);
    int status = lua_pcall(L, 1, 0, 0);
    script->is_inside = script->by_hand = script->replay.is_acting = false;
    if (status == LUA_OK) return true;
    const char *why = lua_tostring(L, -1);
    error_set(err, "%s", why ? host_after_place(script, why, &place) : "the command failed");
    lua_pop(L, 1);
    return false;
}

static int call_chunk(lua_State *L)
{
    const Text *chunk = lua_touserdata(L, 1);
    bool is_action = host_of(L)->replay.is_acting;
    if (is_action) api_push_function(L, "replay", "perform");
    if (luaL_loadbufferx(L, chunk->chars, chunk->size, "=command", "t") != LUA_OK)
        return lua_error(L);
    lua_rawgeti(L, LUA_REGISTRYINDEX, host_of(L)->cluster);
    api_push_require(L);
    lua_pushliteral(L, "init");
    lua_call(L, 1, 1); /* the built-in globals */
    lua_call(L, 2 + is_action, 0);
    return 0;
}

bool script_do(Script *script, const char *line, Error *err)
{
    Text chunk = {0};
    Error later; /* of the script itself, which tells it when it runs on */
    write_chunk(script, line, &chunk);
    bool done = host_call_by_hand(script, call_chunk, &chunk, err);
    text_deinit(&chunk);
    /* What it has spawned begins at this moment. */
    if (done) script_run(script, sim_now(script->sim), &later);
    return done;
}
