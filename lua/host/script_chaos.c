/* script_chaos.c -- This file starts and stops the random faults of `serve --chaos` (script_chaos.h). */
#include "lua/host/script_chaos.h"

#include "lua/host/host.h"
#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/drill/drill.h"
#include "sim/trace/record.h"
#include "sim/world/audit/audit_usage.h"

/* After losing a slot, a node deletes the slot's keys within this time. */
#define DELETION_DELAY (100 * SIM_MS)

/* The kinds of faults in chaos_kinds.lua. Changing their order changes which faults a seed selects. */
static const char *const kind_names[] = {"kill",    "power",      "failover",  "reshard",
                                         "latency", "lost-reply", "partition", "lag",
                                         "replace", "all"};
#define KIND_COUNT ((uint32_t)ARRAY_LENGTH(kind_names) - 1)

bool script_chaos_read_kinds(const char *list, uint32_t *kinds, Error *err)
{
    *kinds = CHAOS_DEFAULT_KINDS;
    if (!drill_read_names(list, kind_names, KIND_COUNT + 1, kinds, err)) return false;
    if (*kinds >> KIND_COUNT) *kinds = (1u << KIND_COUNT) - 1;
    return true;
}

/* --- the part of `core` --- */

/* core.used_slot(from, since, access) -> the first slot at or after `from`, wrapping around, that had an access of this
 * kind (audit_usage.h; "any" by default) after the time `since`; nil if there is none */
static int l_used_slot(lua_State *L)
{
    static const char *const names[SLOT_ACCESS_COUNT + 1] = {[SLOT_ACCESS_ANY] = "any",
                                                             [SLOT_ACCESS_WRITE] = "write",
                                                             [SLOT_ACCESS_REVISIT] = "revisit",
                                                             [SLOT_ACCESS_ASK] = "ask"};
    SlotAccess access = (SlotAccess)luaL_checkoption(L, 3, "any", names);
    uint32_t slot = sim_audit_used_slot(host_of(L)->sim, (uint32_t)luaL_checkinteger(L, 1), access,
                                        (SimTime)luaL_checkinteger(L, 2));
    if (slot == SLOT_COUNT) return 0;
    lua_pushinteger(L, slot);
    return 1;
}

/* core.compile_step(line) -> a function that runs `line`, one step of a repair in Lua, with the scenario API */
static int l_compile_step(lua_State *L)
{
    Slice line = host_text(L, 1);
    if (luaL_loadbufferx(L, line.chars, line.size, "=command", "t") != LUA_OK) return lua_error(L);
    api_push_require(L);
    lua_pushliteral(L, "init");
    lua_call(L, 1, 1);
    lua_setupvalue(L, -2, 1);
    return 1;
}

const luaL_Reg core_chaos_functions[] = {
    {"used_slot", l_used_slot}, {"compile_step", l_compile_step}, {NULL, NULL}};

/* --- calls of the module --- */

static int call_begin(lua_State *L)
{
    const uint32_t *kinds = lua_touserdata(L, 1);
    api_push_function(L, "control.chaos", "begin");
    if (*kinds == CHAOS_DEFAULT_KINDS) lua_pushnil(L);
    else lua_newtable(L);
    for (uint32_t i = 0, count = 0; i < KIND_COUNT; i++) {
        if (!(*kinds >> i & 1)) continue;
        lua_pushstring(L, kind_names[i]);
        lua_rawseti(L, -2, ++count);
    }
    lua_call(L, 1, 0);
    return 0;
}

bool script_chaos_begin(Script *script, uint32_t kinds, Error *err)
{
    return host_call_by_hand(script, call_begin, &kinds, err);
}

static int do_nothing(lua_State *L)
{
    (void)L;
    return 0;
}

void script_chaos_continue(Script *script)
{
    if (script->failed) (void)host_call_by_hand(script, do_nothing, NULL, NULL);
}

static int call_stop(lua_State *L)
{
    bool *is_repairing = lua_touserdata(L, 1);
    api_push_function(L, "control.chaos", "stop");
    lua_call(L, 0, 1);
    *is_repairing = lua_toboolean(L, -1);
    return 0;
}

bool script_chaos_stop(Script *script)
{
    bool is_repairing = false;
    (void)host_call_by_hand(script, call_stop, &is_repairing,
                            NULL); /* after an error, nothing repairs */
    return is_repairing;
}

static void add_text(ChaosTexts *texts, const char *chars)
{
    Text text = {0};
    text_append(&text, "%s", chars);
    array_push(NULL, texts, text);
}

static int call_outcome(lua_State *L)
{
    enum { FAULTS = -4, TRIED, REPAIRS, FAILURE };
    ChaosOutcome *outcome = lua_touserdata(L, 1);
    api_push_function(L, "control.chaos", "outcome");
    lua_call(L, 0, 4);
    outcome->faults = (uint32_t)lua_tointeger(L, FAULTS);
    if (!lua_isnil(L, FAILURE)) text_append(&outcome->failure, "%s", lua_tostring(L, FAILURE));
    for (uint32_t i = 0; i < KIND_COUNT; i++) {
        bool is_tried = lua_getfield(L, TRIED, kind_names[i]) != LUA_TNIL;
        add_text(is_tried ? &outcome->tried : &outcome->not_tried, kind_names[i]);
        lua_pop(L, 1);
    }
    for (lua_Integer i = 1; lua_rawgeti(L, REPAIRS, i) != LUA_TNIL; i++) {
        add_text(&outcome->repairs, lua_tostring(L, -1));
        lua_pop(L, 1);
    }
    return 0;
}

static bool has_deleted_keys(const Trace *trace, const DefectEvent *event)
{
    uint64_t last = trace_last_at(trace, event->time + DELETION_DELAY);
    for (uint64_t seq = trace_last_at(trace, event->time - 1) + 1; seq <= last; seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_DATA_DROPPED && record.host == event->host) return true;
    }
    return false;
}

/* Reports keys that a known server defect has deleted. No repair restores them, and no application can protect them. */
static void describe_deleted_keys(const Sim *sim, Text *failure)
{
    DefectEvents events = defect_events_find(sim_trace(sim), trace_count(sim_trace(sim)));
    for (uint32_t i = 0; i < events.count && failure->size == 0; i++) {
        const DefectEvent *event = &events.items[i];
        if (event->slot == SLOT_COUNT || !has_deleted_keys(sim_trace(sim), event)) continue;
        text_append(failure, "%s deleted the keys of slot %u at ", sim_host_name(sim, event->host),
                    event->slot);
        text_append_time(failure, event->time);
        text_append(failure, " s, through the known defect %s (" DEFECTS_PAGE ").",
                    defect_id(event->defect));
    }
    defect_events_deinit(&events);
}

void script_chaos_outcome(Script *script, ChaosOutcome *outcome)
{
    (void)host_call_by_hand(script, call_outcome, outcome,
                            NULL); /* after an error, the outcome stays empty */
    describe_deleted_keys(script->sim, &outcome->failure);
}

static void texts_deinit(ChaosTexts *texts)
{
    for (uint32_t i = 0; i < texts->count; i++) text_deinit(&texts->items[i]);
    array_deinit(NULL, texts);
}

void script_chaos_outcome_deinit(ChaosOutcome *outcome)
{
    texts_deinit(&outcome->tried);
    texts_deinit(&outcome->not_tried);
    texts_deinit(&outcome->repairs);
    text_deinit(&outcome->failure);
}
