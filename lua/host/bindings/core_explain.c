/* core_explain.c -- These Lua bindings implement c:explain(), the diagnosis of the cluster's present state. */
#include "lua/host/host.h"

#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/diagnosis/diagnosis_text.h"
#include "sim/analysis/verdict/verdict.h"

/* The Lua instructions that one diagnosis counts as, so that a loop without a wait soon reaches the script's limit. */
#define DIAGNOSIS_STEPS 20000
#define BRANCH_STEPS    80000
#define REPAIR_STEPS    400000

static void set_boolean(lua_State *L, const char *name, bool value)
{
    lua_pushboolean(L, value);
    lua_setfield(L, -2, name);
}

static void set_hosts(lua_State *L, const char *name, const Hosts *hosts)
{
    lua_newtable(L);
    for (uint32_t i = 0; i < hosts->count; i++) {
        lua_pushinteger(L, hosts->items[i]);
        lua_rawseti(L, -2, i + 1);
    }
    lua_setfield(L, -2, name);
}

/* Pushes a table with the fields that a cause and a recorded reason have in common. */
static void push_recorded(lua_State *L, const Cause *cause)
{
    lua_newtable(L);
    if (cause->recorded.form != RECORDED_NONE)
        host_set_text(L, "reason_id", recorded_id(cause->recorded.form));
    host_set_text(L, "short", text_chars(&cause->brief));
    host_set_text(L, "text", text_chars(&cause->text));
    set_hosts(L, "nodes", &cause->hosts);
}

static void set_causes(lua_State *L, const Diagnosis *diagnosis)
{
    lua_newtable(L);
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        push_recorded(L, cause);
        host_set_text(L, "id", cause_id(cause->kind));
        host_set_text(L, "rule", cause_rule(cause->kind));
        set_boolean(L, "decisive", cause->is_decisive);
        if (cause->defect != DEFECT_NONE) {
            host_set_text(L, "defect", defect_id(cause->defect));
            host_set_text(L, "defect_text", text_chars(&cause->defect_text));
        }
        lua_rawseti(L, -2, i + 1);
    }
    lua_setfield(L, -2, "causes");
    lua_newtable(L);
    for (uint32_t i = 0; i < diagnosis->reasons.count; i++) {
        push_recorded(L, &diagnosis->reasons.items[i]);
        lua_rawseti(L, -2, i + 1);
    }
    lua_setfield(L, -2, "reasons");
}

static void set_quorum(lua_State *L, const Quorum *quorum)
{
    lua_newtable(L);
    host_set_integer(L, "needed", quorum->needed);
    set_hosts(L, "able", &quorum->able);
    set_hosts(L, "unable", &quorum->unable);
    lua_setfield(L, -2, "quorum");
}

static void push_repair(lua_State *L, const Repair *repair)
{
    lua_newtable(L);
    host_set_text(L, "title", text_chars(&repair->title));
    host_set_text(L, "script", text_chars(&repair->script));
    set_boolean(L, "tested", repair->is_tested);
    if (repair->is_tested) host_set_integer(L, "takes", repair->takes);
    host_set_integer(L, "lost_keys", repair->lost_keys);
    if (repair->loss.size > 0) host_set_text(L, "loss", text_chars(&repair->loss));
    if (repair->warning.size > 0) host_set_text(L, "warning", text_chars(&repair->warning));
    lua_newtable(L);
    for (uint32_t i = 0; i < repair->steps.count; i++) {
        const RepairStep *step = &repair->steps.items[i];
        lua_newtable(L);
        if (step->host != HOST_NONE) host_set_integer(L, "node", step->host);
        host_set_integer(L, "after", step->after);
        host_set_text(L, "command", text_chars(&step->command));
        host_set_text(L, "lua", text_chars(&step->lua));
        lua_rawseti(L, -2, i + 1);
    }
    lua_setfield(L, -2, "steps");
}

static void push_diagnosis(lua_State *L, const Diagnosis *diagnosis)
{
    lua_newtable(L);
    host_set_integer(L, "time", diagnosis->time);
    set_boolean(L, "healthy", diagnosis_is_healthy(diagnosis));
    host_set_text(L, "impact", impact_id(diagnosis->impact));
    host_set_text(L, "clients", text_chars(&diagnosis->clients));
    set_causes(L, diagnosis);
    if (diagnosis->quorum.needed > 0) set_quorum(L, &diagnosis->quorum);
    host_set_text(L, "outlook", outlook_id(diagnosis->outlook));
    if (diagnosis->outlook == OUTLOOK_RECOVERS)
        host_set_integer(L, "recovers_in", diagnosis->recovers_in);
    host_set_text(L, "outlook_source", outlook_source_id(diagnosis->source));
    if (diagnosis->knows_keys) {
        host_set_integer(L, "lost_keys", diagnosis->lost_keys);
        host_set_integer(L, "keys_at_risk", diagnosis->keys_at_risk);
    }
    set_boolean(L, "needs_repair", diagnosis->needs_repair);
    host_set_text(L, "forecast", text_chars(&diagnosis->forecast));
    lua_newtable(L);
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++) {
        push_repair(L, &diagnosis->repairs.items[i]);
        lua_rawseti(L, -2, i + 1);
    }
    lua_setfield(L, -2, "repairs");
}

static void write_outline(const Sim *sim, const Diagnosis *diagnosis, Text *out)
{
    uint32_t count = sim_host_count(sim);
    const char **names = mem_alloc(NULL, (count + 1) * sizeof(*names));
    DiagnosisText layout = {0};
    for (uint32_t i = 0; i < count; i++) names[i] = sim_host_name(sim, (HostId)i);
    diagnosis_text_write_state(&layout, diagnosis, names);
    diagnosis_text_write_repairs(&layout, diagnosis, REPAIRS_FOR_MESSAGE);
    for (uint32_t i = 0; i < layout.count; i++) {
        const DiagnosisLine *line = &layout.items[i];
        text_append(out, "%s%s%s", i > 0 ? "\n" : "", line->margin, text_chars(&line->text));
    }
    diagnosis_text_deinit(&layout);
    mem_free(NULL, (void *)names, (count + 1) * sizeof(*names));
}

/* Adds suggested repairs to the diagnosis, after testing them on branches of the run. With real clients the run cannot
 * be branched, so they stay untested. */
static void add_repairs(Script *script, const uint64_t *hosts)
{
    const Trace *trace = sim_trace(script->sim);
    if (script->options.real_ip == 0)
        diagnosis_test_repairs(&script->diagnosis, script->sim, hosts);
    else diagnosis_suggest_repairs(&script->diagnosis, trace, trace_count(trace), hosts);
}

/* core.explain(hosts or nil, with repairs) -> the diagnosis as a table (host numbers, times in ns), and as text */
static int l_explain(lua_State *L)
{
    Script *script = host_of(L);
    uint64_t members[BITSET_WORDS_HOSTS];
    const uint64_t *hosts = host_check_cluster(L, 1, members) ? members : NULL;
    bool wants_repairs = lua_toboolean(L, 2);
    host_charge(L, DIAGNOSIS_STEPS);
    /* A run with real clients cannot be branched. */
    diagnose_ahead(&script->diagnosis, script->sim, hosts,
                   script->options.real_ip == 0 ? BRANCH_BUDGET : 0);
    if (script->diagnosis.source == SOURCE_BRANCH) host_charge(L, BRANCH_STEPS);
    if (wants_repairs && !diagnosis_is_healthy(&script->diagnosis)) {
        host_charge(L, REPAIR_STEPS);
        add_repairs(script, hosts);
    }
    push_diagnosis(L, &script->diagnosis);
    Text *text = host_scratch(L);
    write_outline(script->sim, &script->diagnosis, text);
    lua_pushlstring(L, text_chars(text), text->size);
    return 2;
}

/* core.defects() -> {{id, host, slot, time}, ...}: each occurrence so far of a known bug of Redis or Valkey */
static int l_defects(lua_State *L)
{
    const Trace *trace = sim_trace(host_of(L)->sim);
    DefectEvents events = defect_events_find(trace, trace_count(trace));
    lua_newtable(L);
    for (uint32_t i = 0; i < events.count; i++) {
        lua_newtable(L);
        host_set_text(L, "id", defect_id(events.items[i].defect));
        host_set_integer(L, "host", events.items[i].host);
        host_set_integer(L, "slot", events.items[i].slot);
        host_set_integer(L, "time", events.items[i].time);
        lua_rawseti(L, -2, i + 1);
    }
    defect_events_deinit(&events);
    return 1;
}

/* core.unserved() -> the slots that accept no writes; those without a running primary; the node at which the first of
 * them fails, or nil; and what that does, such as "replies OOM to writes" */
static int l_unserved(lua_State *L)
{
    Verdict verdict = {0};
    verdict_judge_slots(&verdict, host_of(L)->sim);
    lua_pushinteger(L, verdict.unwritable_slots);
    lua_pushinteger(L, verdict.vacant_slots);
    if (verdict.unwritable_slots == 0 || verdict.refusal.host == HOST_NONE) return 2;
    lua_pushinteger(L, verdict.refusal.host);
    lua_pushstring(L, service_predicate(verdict.refusal.result));
    return 4;
}

const luaL_Reg core_explain_functions[] = {
    {"explain", l_explain}, {"defects", l_defects}, {"unserved", l_unserved}, {NULL, NULL}};
