/* core_lesson.c -- This file detects whether a script is a lesson, and has the Lua bindings for lua/api/lesson.lua. */
#include "lua/host/host.h"
#include "lua/syntax/beats.h"
#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"
#include "sim/world/query/changed_settings.h"

void host_begin_lesson(Script *script)
{
    Slice source = {text_chars(&script->source), script->source.size};
    script->asks = script->options.real_ip != 0 && beats_has_asks(source);
    script->beat_estimate = beats_count(source);
    script->is_lab = script->beat_estimate == 0 && beats_has_goals(source);
    if (script->beat_estimate == 0) return;
    /* A lesson needs at least trace level 1, because its beats wait for records that level 0 omits. */
    if (script->options.has_level && script->options.level == 0) {
        script->options.level = 1;
        sim_set_level(script->sim, 1);
    }
    Command command = {.kind = CMD_NOTE, .host = HOST_NONE, .u.note.type = TRACE_BACKSTAGE};
    bool is_accepted = sim_submit(script->sim, &command, NULL, NULL);
    SIM_ASSERT(is_accepted);
}

void host_note_settings(lua_State *L, TraceType next)
{
    bool ends_motion = next == TRACE_BEAT || next == TRACE_PREDICT || next == TRACE_FIGURE ||
                       next == TRACE_BACKSTAGE || next == TRACE_TURN || next == TRACE_SCENE ||
                       next == TRACE_VERDICT || next == TRACE_TAKEAWAY;
    if (ends_motion && script_has_beats(host_of(L))) host_record_settings(L);
}

void host_record_settings(lua_State *L)
{
    Script *script = host_of(L);
    Text *rows = host_scratch(L);
    sim_changed_settings(script->sim, rows);
    uint64_t hash = hash_bytes(HASH_START, text_chars(rows), rows->size);
    Command command = {.kind = CMD_NOTE,
                       .host = HOST_NONE,
                       .text = {rows->chars, rows->size},
                       .u.note.type = TRACE_SETTINGS};
    bool is_new = rows->size > 0 && hash != script->settings_hash;
    script->settings_hash = hash;
    if (is_new) host_submit(L, &command);
}

bool script_has_beats(const Script *script)
{
    return script->beat_estimate > 0;
}

uint32_t script_beat_estimate(const Script *script)
{
    return script->beat_estimate;
}

/* core.has_beats() -> whether the scenario is a lesson, that is, whether its source calls `beat` */
static int l_has_beats(lua_State *L)
{
    lua_pushboolean(L, script_has_beats(host_of(L)));
    return 1;
}

/* core.watch(keys one per line, slot or nil, hosts, heartbeats, load): makes the trace record these keys, the keys of
 * this slot and, if the two flags are set, the heartbeats and the load of the hosts, so that a figure can show them */
static int l_watch(lua_State *L)
{
    Command command = {.kind = CMD_WATCH, .host = HOST_NONE, .text = host_text(L, 1)};
    lua_Integer slot = luaL_optinteger(L, 2, 0);
    luaL_argcheck(L, slot >= 0 && slot < SLOT_COUNT, 2, "not a slot");
    command.u.watch = (WatchRequest){.heartbeats = lua_toboolean(L, 4) != 0,
                                     .load = lua_toboolean(L, 5) != 0,
                                     .has_slot = !lua_isnoneornil(L, 2),
                                     .slot = (uint16_t)slot};
    host_check_group(L, 3, command.u.watch.hosts);
    host_submit(L, &command);
    return 0;
}

/* core.data_file(host, key) -> the server's data file ("aof", "rdb" or nil), and whether that file has the key */
static int l_data_file(lua_State *L)
{
    HostId host = host_check_host(L, 1);
    lua_pushstring(L, sim_data_file(host_of(L)->sim, host));
    lua_pushboolean(L, sim_is_key_saved(host_of(L)->sim, host, host_text(L, 2)));
    return 2;
}

const luaL_Reg core_lesson_functions[] = {
    {"data_file", l_data_file}, {"has_beats", l_has_beats}, {"watch", l_watch}, {NULL, NULL}};
