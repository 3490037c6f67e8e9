/* replay_block.c -- the host's side of lua/api/replay.lua; see replay_block.h. */
#include "lua/host/replay_block.h"

#include "lua/host/host.h"
#include "lua/syntax/tokens.h"
#include "sim/base/text/scan.h"
#include "sim/config/profile.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* --- the seed and the settings --- */

/* Returns false only for plain ASCII without the word, which no decoding can change into a call. */
static bool may_call_replay(Slice source)
{
    for (uint32_t i = 0; i < source.size; i++) {
        unsigned char byte = (unsigned char)source.chars[i];
        if (byte == 0 || byte > 127 || (byte == 'r' && scan_starts(scan_from(source, i), "replay")))
            return true;
    }
    return false;
}

bool replay_block_seed(Slice source, const ScriptSetting *settings, uint32_t setting_count,
                       uint64_t *seed)
{
    if (!may_call_replay(source)) return false;
    Error ignored; /* the real run reports it */
    ScriptOptions options = {.seed = 1,
                             .settings = settings,
                             .setting_count = setting_count,
                             .is_strict = true,
                             .skips_keyframes = true};
    Script *script = script_create("scenario", source.chars, source.size, &options, &ignored);
    if (!script) return false;
    script->replay.seeks_seed = true;
    script_run(script, 0, &ignored);
    bool has_seed = script->replay.has_seed;
    if (has_seed) *seed = script->replay.seed;
    script_destroy(script);
    return has_seed;
}

void host_close_seed(lua_State *L)
{
    Replay *replay = &host_of(L)->replay;
    replay->is_seed_closed = true;
    if (replay->seeks_seed) host_error(L, "the search for the seed has ended");
}

/* Lua rounds a decimal numeral of 2^63 or more to a float, and wraps a hexadecimal one to a negative integer. So the
 * exact value of such a seed, which is Lua's argument `arg`, must come from its numeral. */
static bool read_large_seed(lua_State *L, int arg, uint64_t *seed)
{
    const Text *source = &host_of(L)->source;
    Tokens tokens = {0};
    bool is_found = false;
    tokens_cut((Slice){text_chars(source), source->size}, &tokens);
    for (uint32_t i = 0; i < tokens.count && !is_found; i++) {
        const Token *token = &tokens.items[i];
        if (token->kind != KIND_VALUE) continue;
        char *end;
        errno = 0;
        *seed = strtoull(token->chars, &end, lua_isinteger(L, arg) ? 16 : 10);
        is_found = errno == 0 && end == token->chars + token->size &&
                   (lua_isinteger(L, arg) ? *seed == (uint64_t)lua_tointeger(L, arg)
                                          : (lua_Number)*seed == lua_tonumber(L, arg));
    }
    array_deinit(NULL, &tokens);
    return is_found;
}

/* core.save_seed(number): stores the seed, unless an earlier block has one */
static int l_save_seed(lua_State *L)
{
    Script *script = host_of(L);
    Replay *replay = &script->replay;
    if (replay->has_seed) return 0;
    if (replay->is_seed_closed || sim_now(script->sim) > 0)
        return host_error(L, "replay: the seed cannot be set once the run has begun; move this "
                             "call to the top of the file");
    int is_integer;
    lua_Integer number = lua_tointegerx(L, 1, &is_integer);
    if (is_integer && number >= 0) replay->seed = (uint64_t)number;
    else if (!read_large_seed(L, 1, &replay->seed))
        return host_error(L, "replay: the seed must be an integer from 0 to %" PRIu64 ", not %s",
                          UINT64_MAX, luaL_tolstring(L, 1, NULL));
    replay->has_seed = true;
    host_close_seed(L);
    return 0;
}

/* core.save_edition(number): that of the first block applies, unless the command line names a release */
static int l_save_edition(lua_State *L)
{
    Script *script = host_of(L);
    lua_Integer edition = luaL_checkinteger(L, 1);
    if (edition < RULES_EDITION_FIRST || edition > RULES_EDITION)
        return host_error(L, "replay: edition %d is unknown; use a newer Slotscope", (int)edition);
    bool has_given_release = script->given_profile && !host_saved_setting(script, "profile");
    bool is_first = !script->has_saved_edition;
    script->has_saved_edition = true;
    if (!is_first || edition >= script->edition || has_given_release || script->has_hosts) return 0;
    script->edition = (RulesEdition)edition;
    lua_pushboolean(L, true);
    return 1;
}

SavedSetting *host_saved_setting(const Script *script, const char *name)
{
    for (uint32_t i = 0; i < script->replay.settings.count; i++) {
        SavedSetting *saved = &script->replay.settings.items[i];
        if (strcmp(saved->setting.name, name) == 0) return saved;
    }
    return NULL;
}

/* core.save_setting(name, value) -> true, unless the command line or an earlier block has this setting */
static int l_save_setting(lua_State *L)
{
    Script *script = host_of(L);
    ScriptSetting setting = {luaL_checkstring(L, 1), luaL_checkstring(L, 2)};
    for (uint32_t i = 0; i < script->options.setting_count; i++) {
        if (strcmp(script->options.settings[i].name, setting.name) == 0) return 0;
    }
    if (host_saved_setting(script, setting.name)) return 0;
    if (script->replay.settings.count == SCRIPT_SETTINGS_MAX)
        return host_error(L, "replay: more than %u settings", (unsigned)SCRIPT_SETTINGS_MAX);
    while (lua_gettop(L) > 0) luaL_ref(L, LUA_REGISTRYINDEX); /* keeps both strings alive */
    Release release; /* a server version applies without being read, as --profile does */
    bool is_profile =
        strcmp(setting.name, "profile") == 0 && release_find(setting.value, &release, NULL);
    if (is_profile) script->given_profile = setting.value;
    array_push(NULL, &script->replay.settings,
               ((SavedSetting){.setting = setting, .is_used = is_profile}));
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
    (void)host_call_by_hand(script, call_next, NULL, NULL); /* the module records its own error */
    script->round.follows_notice = false;
    if (replay->is_pending || !replay->error.text[0]) return;
    script->failed = true;
    script->error = replay->error;
}

/* core.replay_at(ns or nil): sets the time of the next action */
static int l_replay_at(lua_State *L)
{
    Replay *replay = &host_of(L)->replay;
    bool is_pending = !lua_isnoneornil(L, 1);
    SimTime due = is_pending ? host_check_span(L, 1) : 0, now = sim_now(host_of(L)->sim);
    if (due > now) host_time_after(L, due - now); /* raises an error beyond the longest run */
    replay->is_pending = is_pending;
    replay->due = due;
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

const luaL_Reg core_replay_functions[] = {
    {"save_seed", l_save_seed},         {"save_edition", l_save_edition},
    {"save_setting", l_save_setting},   {"replay_at", l_replay_at},
    {"user_fault", l_user_fault},       {"is_acting", l_is_acting},
    {"share_globals", l_share_globals}, {NULL, NULL}};
