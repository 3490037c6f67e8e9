/* prelude.c -- loads prelude.lua, whose lines the Makefile turns into an array of texts. */
#include "lua/host/host.h"

#include <string.h>

static const char *const lines[] = {
#include "prelude.inc"
    NULL,
};

static const char *read_line(lua_State *L, void *state, size_t *size)
{
    const char *const **at = state;
    (void)L;
    const char *line = **at;
    if (!line) return NULL;
    (*at)++;
    *size = strlen(line);
    return line;
}

static int keep(lua_State *L, const void *bytes, size_t size, void *state)
{
    (void)L;
    text_append_bytes(state, bytes, (uint32_t)size);
    return 0;
}

void script_compile_prelude(Text *out)
{
    const char *const *at = lines;
    lua_State *L = luaL_newstate();
    SIM_ASSERT(L != NULL);
    if (lua_load(L, read_line, &at, "=prelude", "t") == LUA_OK) lua_dump(L, keep, out, 0);
    lua_close(L);
}

bool prelude_run(lua_State *L, Error *err)
{
    const char *const *at = lines;
    Slice compiled = host_of(L)->options.prelude;
    bool ok = compiled.size > 0
                  ? luaL_loadbufferx(L, compiled.chars, compiled.size, "=prelude", "b") == LUA_OK
                  : lua_load(L, read_line, &at, "=prelude", "t") == LUA_OK;
    if (ok) {
        lua_insert(L, -2);
        ok = lua_pcall(L, 1, 0, 0) == LUA_OK;
    }
    if (!ok) error_set(err, "%s", lua_tostring(L, -1));
    return ok;
}
