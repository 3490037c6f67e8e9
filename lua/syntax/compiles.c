/* compiles.c -- This file checks a scenario for syntax errors without running it (compiles.h). */
#include "lua/syntax/compiles.h"

#include "lua/syntax/source_text.h"
#include "sim/base/assert.h"
#include "sim/base/text/scan.h"

#include <lauxlib.h>

static bool text_compiles(Slice source)
{
    lua_State *L = luaL_newstate();
    SIM_ASSERT(L != NULL);
    if (scan_starts(source, "#")) source = scan_from(source, scan_until(source, 0, "\n"));
    bool ok = luaL_loadbufferx(L, source.chars, source.size, "=scenario", "t") == LUA_OK;
    lua_close(L);
    return ok;
}

bool scenario_compiles(Slice bytes)
{
    Text source = {0};
    SourceProblem problem = {0};
    bool ok = source_text_read(bytes, &source, &problem) &&
              text_compiles((Slice){text_chars(&source), source.size});
    text_deinit(&source);
    return ok;
}
