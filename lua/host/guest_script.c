/* guest_script.c -- see guest_script.h. */
#include "lua/host/guest_script.h"

#include "lua/host/host.h"

#include <string.h>

/* The globals of the script lie in its own table, not in that of the language. */
static void push_global(lua_State *L, const char *name)
{
    lua_pushglobaltable(L);
    lua_pushstring(L, name);
    lua_rawget(L, -2);
    lua_remove(L, -2);
}

/* The script's own name and line mean nothing to the author of the text. */
static bool refuse(Script *script, Error *err)
{
    size_t size = strlen(script->name);
    const char *text = script->error.text;
    bool has_name = strncmp(text, script->name, size) == 0 && text[size] == ':';
    const char *rest = has_name ? text + size + 1 : text;
    script->failed = false;
    return error_set(err, "%s%s", *rest == ' ' ? "" : "line ", *rest == ' ' ? rest + 1 : rest);
}

bool script_give(Script *script, const char *taker, const char *words, Slice text, Error *err)
{
    lua_State *L = script->L;
    Text source = {0};
    Error later; /* of the script itself, which tells it when it runs on */
    int top = lua_gettop(L);
    script->has_given_text = true;
    bool fine = host_compile(script, "=repair", text, &source);
    if (!fine) {
        refuse(script, err);
    } else {
        push_global(L, words);
        if (!lua_setupvalue(L, -2, 1)) lua_pop(L, 1); /* it uses no global name */
        push_global(L, taker);
        lua_insert(L, -2);
        lua_pushlstring(L, text_chars(&source), source.size);
        script->is_inside = script->by_hand = true;
        script->steps = 0;
        fine = lua_pcall(L, 2, 0, 0) == LUA_OK;
        script->is_inside = script->by_hand = false;
        if (!fine) error_set(err, "%s", lua_tostring(L, -1));
    }
    lua_settop(L, top);
    text_deinit(&source);
    if (fine) script_run(script, sim_now(script->sim), &later);
    return fine;
}

void script_read_global(Script *script, const char *name, Text *out)
{
    size_t size;
    push_global(script->L, name);
    const char *chars = lua_tolstring(script->L, -1, &size);
    if (chars) text_append_bytes(out, chars, (uint32_t)size);
    lua_pop(script->L, 1);
}
