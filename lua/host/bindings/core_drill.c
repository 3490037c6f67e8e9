/* core_drill.c -- the part of `core` for drills: it connects the scenario with a DrillRun (drill_run.h). */
#include "lua/host/host.h"

#include "sim/analysis/drill/drill_run.h"
#include "sim/base/bitset.h"

#include <stdio.h>
#include <string.h>

#define WARM_UP (2 * SIM_SEC) /* of the load, before the fault */

static const char *const after_words[] = {"repair", "fault", NULL}; /* by After */

/* Returns the setting that asks for `after`, unless the scenario has read it for its own use. */
static const ScriptSetting *unread_setting(const Script *script, After after)
{
    for (uint32_t i = 0; i < script->options.setting_count; i++) {
        const ScriptSetting *setting = &script->options.settings[i];
        if (strcmp(setting->name, after_words[after]) != 0) continue;
        return bitset_has(&script->settings_used, i) ? NULL : setting;
    }
    const SavedSetting *saved = host_saved_setting(script, after_words[after]);
    return saved && !saved->is_used ? &saved->setting : NULL;
}

const char *host_after(const Script *script, After after)
{
    const ScriptSetting *setting = unread_setting(script, after);
    if (!setting || script->replay.is_pending) return NULL;
    return !setting->value && script->is_warming_up ? "" : setting->value;
}

const ScriptOperation *script_first_operation(const Script *script)
{
    return &script->first_operation;
}

/* core.note_operation(name) -> the setting `fault` and the seed, if a drill is to observe the operation that begins */
static int l_note_operation(lua_State *L)
{
    Script *script = host_of(L);
    const char *name = luaL_checkstring(L, 1);
    ScriptOperation *first = &script->first_operation;
    bool has_scenario_ended = script->after[AFTER_REPAIR] == 0 || script->after[AFTER_FAULT] == 0;
    if (has_scenario_ended || strcmp(name, "create") == 0) return 0;
    if (first->name[0] == '\0') {
        snprintf(first->name, sizeof(first->name), "%s", name);
        first->time = sim_now(script->sim);
    }
    const ScriptSetting *fault = unread_setting(script, AFTER_FAULT);
    if (!fault || !fault->value) return 0;
    lua_pushstring(L, fault->value);
    lua_pushinteger(L, (lua_Integer)script->options.seed);
    return 2;
}

/* core.skip_scenario(): see host_skip_scenario */
static int l_skip_scenario(lua_State *L)
{
    host_skip_scenario(host_of(L));
    return 0;
}

DrillRun *script_drill_run(const Script *script)
{
    return script->drill;
}

static DrillRun *need_drill_run(Script *script)
{
    uint64_t members[BITSET_WORDS_HOSTS];
    if (script->drill) return script->drill;
    script_drilled_hosts(script, members);
    return script->drill = drill_run_create(script->sim, members);
}

void script_warm_up_drill(Script *script)
{
    Error err; /* the next script_run reports it again */
    if (script->is_warming_up) return;
    script->is_warming_up = true;
    script_run(script, sim_now(script->sim) + WARM_UP - 1, &err);
    drill_run_read(need_drill_run(script));
}

static bool is_cluster_node(const Sim *sim, HostId host)
{
    return !sim_host_is_client(sim, host) && sim_host_config(sim, host)->cluster_enabled;
}

void script_drilled_hosts(const Script *script, uint64_t hosts[BITSET_WORDS_HOSTS])
{
    memcpy(hosts, script->cluster_hosts, sizeof(script->cluster_hosts));
    sim_add_acquainted(script->sim, hosts);
    for (uint32_t i = 0; i < sim_host_count(script->sim); i++)
        if (!is_cluster_node(script->sim, (HostId)i)) bitset_remove(hosts, i);
}

/* core.drilled() -> the hosts of script_drilled_hosts */
static int l_drilled(lua_State *L)
{
    const Script *script = host_of(L);
    uint64_t hosts[BITSET_WORDS_HOSTS];
    lua_Integer count = 0;
    script_drilled_hosts(script, hosts);
    lua_newtable(L);
    for (uint32_t i = 0; i < sim_host_count(script->sim); i++) {
        if (!bitset_has(hosts, i)) continue;
        lua_pushinteger(L, i);
        lua_rawseti(L, -2, ++count);
    }
    return 1;
}

/* core.warm_up(): waits while the load of a drill starts */
static int l_warm_up(lua_State *L)
{
    return host_wait(L, WAIT_TIME, host_time_after(L, WARM_UP), 0);
}

/* core.await_fault(ns): like core.sleep, but script_postpone_fault can extend it */
static int l_await_fault(lua_State *L)
{
    Script *script = host_of(L);
    host_begin_wait(L, WAIT_TIME, host_wake_time(L), 0);
    script->fault_order = script->tasks.items[script->current].order;
    return lua_yield(L, 0);
}

void script_postpone_fault(Script *script, SimTime time)
{
    for (uint32_t i = 0; i < script->tasks.count; i++)
        if (script->tasks.items[i].order == script->fault_order) script->tasks.items[i].time = time;
}

/* core.after("repair" or "fault", fn): called at the end of a script whose run has this setting */
static int l_after(lua_State *L)
{
    int which = luaL_checkoption(L, 1, NULL, after_words);
    luaL_checktype(L, 2, LUA_TFUNCTION);
    lua_settop(L, 2);
    host_of(L)->after[which] = luaL_ref(L, LUA_REGISTRYINDEX);
    return 0;
}

/* core.note_unknown("fit" or "persistence", reason) */
static int l_note_unknown(lua_State *L)
{
    static const char *const subjects[] = {"fit", "persistence", NULL}; /* by ScriptUnknown */
    Script *script = host_of(L);
    snprintf(script->unknowns[luaL_checkoption(L, 1, NULL, subjects)], sizeof(*script->unknowns),
             "%s", luaL_checkstring(L, 2));
    return 0;
}

const char *script_unknown(const Script *script, ScriptUnknown subject)
{
    return script->unknowns[subject];
}

void script_expect_import(Script *script, const uint64_t slots[BITSET_WORDS(SLOT_COUNT)])
{
    memcpy(script->imported_slots, slots, sizeof(script->imported_slots));
}

/* core.next_imported(slot) -> the first slot from there on in which an RDB file has keys, or nil */
static int l_next_imported(lua_State *L)
{
    uint32_t slot = bitset_next(host_of(L)->imported_slots, SLOT_COUNT,
                                (uint16_t)luaL_checkinteger(L, 1) % SLOT_COUNT);
    lua_pushinteger(L, slot);
    return slot < SLOT_COUNT;
}

/* core.memory_use(host) -> used, limit; see sim_memory_use */
static int l_memory_use(lua_State *L)
{
    MemoryUse use = sim_memory_use(host_of(L)->sim, host_check_host(L, 1));
    lua_pushinteger(L, (lua_Integer)use.used);
    lua_pushinteger(L, (lua_Integer)use.limit);
    return 2;
}

/* The next functions stand for those of drill_run.h. */

/* core.drill_begin("after", "during" or "undisturbed") */
static int l_drill_begin(lua_State *L)
{
    static const char *const modes[] = {"after", "during", "undisturbed", NULL}; /* by DrillMode */
    DrillMode mode = (DrillMode)luaL_checkoption(L, 1, NULL, modes);
    drill_run_begin(need_drill_run(host_of(L)), mode);
    return 0;
}

/* core.drill_disturb(fault) */
static int l_drill_disturb(lua_State *L)
{
    drill_run_disturb(need_drill_run(host_of(L)), luaL_checkstring(L, 1));
    return 0;
}

/* core.drill_note_stop() */
static int l_drill_note_stop(lua_State *L)
{
    drill_run_note_stop(need_drill_run(host_of(L)));
    return 0;
}

/* core.drill_choose(part, fault) */
static int l_drill_choose(lua_State *L)
{
    const char *part = luaL_checkstring(L, 1);
    drill_run_choose(need_drill_run(host_of(L)), part, luaL_checkstring(L, 2));
    return 0;
}

/* core.drill_is_decided(is_busy) -> boolean */
static int l_drill_is_decided(lua_State *L)
{
    lua_pushboolean(L, drill_run_is_decided(need_drill_run(host_of(L)), lua_toboolean(L, 1)));
    return 1;
}

/* core.drill_conclude() -> how the cluster has not survived, or nil */
static int l_drill_conclude(lua_State *L)
{
    Text *harm = host_scratch(L);
    if (drill_run_conclude(need_drill_run(host_of(L)), harm)) return 0;
    lua_pushstring(L, text_chars(harm));
    return 1;
}

const luaL_Reg core_drill_functions[] = {{"after", l_after},
                                         {"warm_up", l_warm_up},
                                         {"await_fault", l_await_fault},
                                         {"drilled", l_drilled},
                                         {"note_operation", l_note_operation},
                                         {"skip_scenario", l_skip_scenario},
                                         {"note_unknown", l_note_unknown},
                                         {"next_imported", l_next_imported},
                                         {"memory_use", l_memory_use},
                                         {"drill_begin", l_drill_begin},
                                         {"drill_disturb", l_drill_disturb},
                                         {"drill_note_stop", l_drill_note_stop},
                                         {"drill_choose", l_drill_choose},
                                         {"drill_is_decided", l_drill_is_decided},
                                         {"drill_conclude", l_drill_conclude},
                                         {NULL, NULL}};
