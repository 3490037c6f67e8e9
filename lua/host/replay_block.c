/* replay_block.c -- the host's side of lua/api/replay.lua; see replay_block.h. */
#include "lua/host/replay_block.h"

#include "lua/host/host.h"
#include "lua/syntax/source_text.h"
#include "lua/syntax/tokens.h"

#include <stdlib.h>
#include <string.h>

/* --- the seed and the settings --- */

static bool read_seed(const Tokens *tokens, uint64_t *seed)
{
    static const char *const opening[] = {"replay", "{", "seed", "="};
    uint32_t at = tokens->count > 0 ? 0 : NO_TOKEN;
    if (at == 0 && tokens->items[0].kind == KIND_COMMENT) at = token_after(tokens, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(opening); i++, at = token_after(tokens, at)) {
        if (!token_is(tokens, at, opening[i])) return false;
    }
    if (at == NO_TOKEN || token_is_binary(tokens, token_after(tokens, at))) return false;
    const Token *number = &tokens->items[at];
    if (strspn(number->chars, "0123456789") != number->size) return false;
    *seed = strtoull(number->chars, NULL, 10);
    return true;
}

bool replay_block_seed(Slice source, uint64_t *seed)
{
    Text plain = {0};
    Tokens tokens = {0};
    SourceProblem ignored;
    if (source.size <= SOURCE_MAX) source_text_read(source, &plain, &ignored);
    const char *text = text_chars(&plain);
    if (text[0] == '#') text += strcspn(text, "\n");
    if (strstr(text, "replay")) tokens_cut(slice_of(text), &tokens);
    bool is_found = read_seed(&tokens, seed);
    array_deinit(NULL, &tokens);
    text_deinit(&plain);
    return is_found;
}

SavedSetting *host_saved_setting(const Script *script, const char *name)
{
    for (uint32_t i = 0; i < script->replay.settings.count; i++) {
        SavedSetting *setting = &script->replay.settings.items[i];
        if (strcmp(setting->name, name) == 0) return setting;
    }
    return NULL;
}

/* core.has_saved_seed() -> whether replay_block_seed finds a seed in this scenario */
static int l_has_saved_seed(lua_State *L)
{
    uint64_t seed;
    lua_pushboolean(L, replay_block_seed(slice_of(text_chars(&host_of(L)->source)), &seed));
    return 1;
}

/* core.save_setting(name, value) -> true, unless the command line or an earlier block has this setting */
static int l_save_setting(lua_State *L)
{
    Script *script = host_of(L);
    SavedSetting setting = {luaL_checkstring(L, 1), luaL_checkstring(L, 2), false};
    for (uint32_t i = 0; i < script->options.setting_count; i++) {
        if (strcmp(script->options.settings[i].name, setting.name) == 0) return 0;
    }
    if (host_saved_setting(script, setting.name)) return 0;
    if (script->replay.settings.count == SCRIPT_SETTINGS_MAX)
        return host_error(L, "replay: more than %u settings", (unsigned)SCRIPT_SETTINGS_MAX);
    while (lua_gettop(L) > 0) luaL_ref(L, LUA_REGISTRYINDEX); /* keeps both strings alive */
    array_push(NULL, &script->replay.settings, setting);
    lua_pushboolean(L, true);
    return 1;
}

/* --- actions --- */

bool replay_block_act(Script *script, const char *line, Error *err)
{
    script->replay.is_acting = !script->is_lab; /* grading repeats a lab's lines with script_do */
    return script_do(script, line, err);
}

uint32_t replay_block_next_fault(const Script *script)
{
    return SCRIPT_INTERACTIVE_FAULTS + script->change.fault_count;
}

const char *replay_block_cluster_name(const Script *script)
{
    return script->cluster ? script->cluster_name : "";
}

static int call_next(lua_State *L)
{
    Script *script = host_of(L);
    int line = 0;
    api_push_function(L, "replay", "perform_next");
    if (script->cluster) lua_rawgeti(L, LUA_REGISTRYINDEX, script->cluster);
    if (lua_pcall(L, script->cluster != 0, 0, 0) == LUA_OK) return 0;
    const char *text = host_after_place(script, luaL_tolstring(L, -1, NULL), &line);
    host_fail(script, line, "%s", text);
    return 0;
}

void host_replay_action(Script *script)
{
    Replay *replay = &script->replay;
    if (script->failed && !replay->error.text[0]) replay->error = script->error;
    replay->is_pending = false; /* until the module names the next time */
    replay->is_acting = replay->is_used = true;
    host_call_by_hand(script, call_next, NULL, NULL);
    script->round.follows_notice = false;
    if (replay->is_pending || !replay->error.text[0]) return;
    script->failed = true;
    script->error = replay->error;
}

/* core.replay_at(ns or nil): sets the time of the next action */
static int l_replay_at(lua_State *L)
{
    Replay *replay = &host_of(L)->replay;
    replay->is_pending = !lua_isnoneornil(L, 1);
    if (replay->is_pending) replay->due = host_check_span(L, 1);
    return 0;
}

/* core.share_globals(fn, holder): the upvalue of `holder` becomes the _ENV of `fn`, if the scenario defined that */
static int l_share_globals(lua_State *L)
{
    lua_Debug about;
    const char *name;
    lua_pushvalue(L, 1);
    lua_getinfo(L, ">S", &about);
    if (strncmp(about.source, "@lua/api/", strlen("@lua/api/")) == 0) return 0;
    for (int i = 1; (name = lua_getupvalue(L, 1, i)) != NULL; i++) {
        lua_pop(L, 1);
        if (strcmp(name, "_ENV") == 0) lua_upvaluejoin(L, 1, i, 2, 1);
    }
    return 0;
}

/* core.user_fault() -> within a user's action, the ID for a new network fault; otherwise nil */
static int l_user_fault(lua_State *L)
{
    if (!host_of(L)->replay.is_acting) return 0;
    lua_pushinteger(L, replay_block_next_fault(host_of(L)));
    return 1;
}

/* core.is_acting() -> whether a user's action is running, as opposed to the script or a task that an action began */
static int l_is_acting(lua_State *L)
{
    lua_pushboolean(L, host_of(L)->replay.is_acting);
    return 1;
}

const luaL_Reg core_replay_functions[] = {{"has_saved_seed", l_has_saved_seed},
                                          {"save_setting", l_save_setting},
                                          {"replay_at", l_replay_at},
                                          {"user_fault", l_user_fault},
                                          {"is_acting", l_is_acting},
                                          {"share_globals", l_share_globals},
                                          {NULL, NULL}};
