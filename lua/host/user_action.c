/* user_action.c -- a line of Lua that a person gives by hand, while the script runs or after it. */
#include "lua/host/host.h"

#include <string.h>

/* The line with the script's word for its first cluster, which is a local name there. */
static void write_chunk(const Script *script, const char *line, Text *chunk)
{
    if (script->cluster && script->cluster_name[0])
        text_append(chunk, "local %s = ... ", script->cluster_name);
    text_append(chunk, "%s", line);
}

/* A script that has failed is over: its error stands in the way of nothing else. */
static void forget_failure(Script *script)
{
    if (!script->failed) return;
    host_end_script(script);
    script->failed = false;
}

static bool call_chunk(Script *script, const Text *chunk)
{
    lua_State *L = script->L;
    script->is_inside = script->by_hand = true;
    script->steps = 0;
    int status = luaL_loadbufferx(L, chunk->chars, chunk->size, "=command", "t");
    if (status == LUA_OK) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, script->cluster);
        status = lua_pcall(L, 1, 0, 0);
    }
    script->is_inside = script->by_hand = false;
    return status == LUA_OK;
}

bool script_do(Script *script, const char *line, Error *err)
{
    Text chunk = {0};
    int place;
    Error later; /* of the script itself, which tells it when it runs on */
    write_chunk(script, line, &chunk);
    forget_failure(script);
    bool done = call_chunk(script, &chunk);
    text_deinit(&chunk);
    if (!done) {
        const char *why = lua_tostring(script->L, -1);
        error_set(err, "%s", why ? host_after_place(script, why, &place) : "the command failed");
        lua_pop(script->L, 1);
        return false;
    }
    /* What it has spawned begins at this moment. */
    script_run(script, sim_now(script->sim), &later);
    return true;
}
