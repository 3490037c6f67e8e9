/* core_drill.c -- the part of `core` for drills: what clients found before a fault, and what they find now. */
#include "lua/host/host.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/bitset.h"
#include "sim/base/runs.h"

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

static Service *services_of(Script *script)
{
    if (!script->served) script->served = mem_alloc(NULL, SERVICES * sizeof(*script->served));
    return script->served;
}

void script_warm_up_drill(Script *script)
{
    Error err; /* the next script_run reports it again */
    if (script->is_warming_up) return;
    script->is_warming_up = true;
    script_run(script, sim_now(script->sim) + WARM_UP - 1, &err);
    /* The forked failures then share the pages that they do not change. */
    for (uint32_t i = 0; i < SERVICES; i++) sim_service(script->sim, NULL, &services_of(script)[i]);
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

/* core.drilled() -> the hosts of script_drilled_hosts; whether the run has other cluster nodes */
static int l_drilled(lua_State *L)
{
    const Script *script = host_of(L);
    uint64_t hosts[BITSET_WORDS_HOSTS];
    lua_Integer count = 0;
    bool has_others = false;
    script_drilled_hosts(script, hosts);
    lua_newtable(L);
    for (uint32_t i = 0; i < sim_host_count(script->sim); i++) {
        if (bitset_has(hosts, i)) {
            lua_pushinteger(L, i);
            lua_rawseti(L, -2, ++count);
        } else if (is_cluster_node(script->sim, (HostId)i)) has_others = true;
    }
    lua_pushboolean(L, has_others);
    return 2;
}

/* core.warm_up(): waits while the load of a drill starts */
static int l_warm_up(lua_State *L)
{
    return host_wait(L, WAIT_TIME, host_time_after(L, WARM_UP), 0);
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

/* Argument 1 has the hosts of one cluster of several, or is nil. */
static const Service *read_service(lua_State *L, bool is_later)
{
    Script *script = host_of(L);
    uint64_t hosts[BITSET_WORDS_HOSTS];
    bool is_one = host_check_cluster(L, 1, hosts);
    Service *service = &services_of(script)[is_later];
    sim_service(script->sim, is_one ? hosts : NULL, service);
    return service;
}

/* core.served([hosts]) -> how many slots are served. What is so now is compared with later. */
static int l_served(lua_State *L)
{
    Script *script = host_of(L);
    script->outage = (Outage){0};
    lua_pushinteger(L, read_service(L, false)->slots);
    return 1;
}

static bool is_served(const Service *service, uint32_t slot)
{
    HostId owner = service->owner[slot];
    return owner != HOST_NONE && !bitset_has(service->refusing, owner);
}

static void count_missing(const Service *before, const Service *now, Outage *outage)
{
    outage->missing = outage->vacant = 0;
    for (uint32_t first = 0, end; first < SLOT_COUNT; first = end) {
        end = runs_end(now->owner, runs_end(before->owner, SLOT_COUNT, first), first);
        if (!is_served(before, first) || is_served(now, first)) continue;
        outage->missing += end - first;
        if (now->owner[first] == HOST_NONE) outage->vacant += end - first;
    }
    outage->has_settled = now->has_settled;
}

/* core.missing([hosts]) -> how many slots were served and are not; how many of these have no owner; whether all know
 * who has died. The hosts are those that core.served was given. */
static int l_missing(lua_State *L)
{
    Script *script = host_of(L);
    Outage *outage = &script->outage;
    if (!sim_is_unchanged(script->sim, REVISION_BELIEFS, outage->beliefs)) {
        if (lua_isnoneornil(L, 1) && sim_is_unchanged(script->sim, REVISION_OWN, outage->own))
            outage->has_settled = sim_has_settled(script->sim, NULL);
        else count_missing(script->served, read_service(L, true), outage);
        outage->own = sim_revision(script->sim, REVISION_OWN);
        outage->beliefs = sim_revision(script->sim, REVISION_BELIEFS);
    }
    lua_pushinteger(L, outage->missing);
    lua_pushinteger(L, outage->vacant);
    lua_pushboolean(L, outage->has_settled);
    return 3;
}

typedef struct Loss { /* of the slots that one host owned */
    uint32_t slots, refused, keys;
} Loss;

static void push_loss(lua_State *L, HostId host, const Loss *loss)
{
    lua_createtable(L, 0, 4);
    host_set_integer(L, "host", host);
    host_set_integer(L, "slots", loss->slots);
    host_set_integer(L, "refused", loss->refused);
    host_set_integer(L, "keys", loss->keys);
}

/* A slot of which `keys` keys are not found any more; `target` when it was half-moved. */
static void push_slot(lua_State *L, const Service *before, uint32_t slot, uint32_t keys)
{
    lua_createtable(L, 0, 4);
    host_set_integer(L, "slot", slot);
    host_set_integer(L, "host", before->owner[slot]);
    host_set_integer(L, "keys", keys);
    if (before->target[slot] != HOST_NONE) host_set_integer(L, "target", before->target[slot]);
}

/* The next slot from `first` on that may be a loss. */
static uint32_t skip_intact(const Service *before, const Service *now, uint32_t first)
{
    enum { STEP = 256 };
    while (first % STEP == 0 && first < SLOT_COUNT && is_served(now, first) &&
           runs_end(now->owner, first + STEP, first) == first + STEP &&
           memcmp(before->keys + first, now->keys + first, STEP * sizeof(*now->keys)) == 0)
        first += STEP;
    return first;
}

/* core.losses([hosts]) -> { host, slots, refused, keys } for each owner of slots that are not served any more:
 * `slots` have no owner, `refused` one that answers CLUSTERDOWN; { slot, host, target, keys } for each slot that is
 * served without some of its keys */
static int l_losses(lua_State *L)
{
    const Service *before = host_of(L)->served, *now = read_service(L, true);
    uint32_t host_count = sim_host_count(host_of(L)->sim);
    Loss *losses = lua_newuserdatauv(L, host_count * sizeof(*losses), 0);
    memset(losses, 0, host_count * sizeof(*losses));
    lua_Integer owners = 0, holes = 0;
    lua_newtable(L);
    lua_newtable(L);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot = skip_intact(before, now, slot + 1)) {
        uint32_t had = before->keys[slot], has = now->keys[slot];
        if (!is_served(before, slot)) continue;
        Loss *loss = &losses[before->owner[slot]];
        if (!is_served(now, slot)) {
            if (now->owner[slot] == HOST_NONE) loss->slots++, loss->keys += had;
            else loss->refused++;
        } else if (has < had) {
            push_slot(L, before, slot, had - has);
            lua_rawseti(L, -2, ++holes);
        }
    }
    for (uint32_t host = 0; host < host_count; host++) {
        if (losses[host].slots + losses[host].refused == 0) continue;
        push_loss(L, (HostId)host, &losses[host]);
        lua_rawseti(L, -3, ++owners);
    }
    return 2;
}

/* core.damage([hosts]) -> { host, lost, at_risk, has_evicted } with the numbers of keys for each host that has any of
 * these; the slots that a running node marks as migrating or importing */
static int l_damage(lua_State *L)
{
    uint64_t hosts[BITSET_WORDS_HOSTS], open[BITSET_WORDS(SLOT_COUNT)] = {0};
    bool is_one = host_check_cluster(L, 1, hosts);
    lua_Integer count = 0;
    TraceState state;
    state_init(&state, NULL);
    sim_truth(host_of(L)->sim, &state);
    lua_newtable(L);
    for (uint32_t i = 0; i < state.hosts.count; i++) {
        const HostState *host = &state.hosts.items[i];
        bool has_evicted = host->observed.condition & CONDITION_HAS_EVICTED;
        if (is_one && !bitset_has(hosts, i)) continue;
        for (uint32_t k = 0; k < host->open_slots.count; k++)
            bitset_add(open, host->open_slots.items[k].slot);
        if (host->observed.lost_keys + host->observed.keys_at_risk == 0 && !has_evicted) continue;
        lua_createtable(L, 0, 4);
        host_set_integer(L, "host", i);
        host_set_integer(L, "lost", host->observed.lost_keys);
        host_set_integer(L, "at_risk", host->observed.keys_at_risk);
        lua_pushboolean(L, has_evicted);
        lua_setfield(L, -2, "has_evicted");
        lua_rawseti(L, -2, ++count);
    }
    state_deinit(&state);
    lua_newtable(L);
    count = 0;
    for (uint32_t slot = 0; (slot = bitset_next(open, SLOT_COUNT, slot)) < SLOT_COUNT; slot++) {
        lua_pushinteger(L, slot);
        lua_rawseti(L, -2, ++count);
    }
    return 2;
}

/* core.memory_percent(host): see sim_memory_percent */
static int l_memory_percent(lua_State *L)
{
    lua_pushinteger(L, sim_memory_percent(host_of(L)->sim, host_check_host(L, 1)));
    return 1;
}

static void push_reason(lua_State *L, const Cause *cause)
{
    Text text = {0};
    cause_append_plain(cause, &text);
    lua_createtable(L, (int)cause->hosts.count, 3);
    host_set_text(L, "id", cause_id(cause->kind));
    host_set_text(L, "text", text_chars(&text));
    host_set_integer(L, "slot", cause->slot);
    for (uint32_t i = 0; i < cause->hosts.count; i++) {
        lua_pushinteger(L, cause->hosts.items[i]);
        lua_rawseti(L, -2, i + 1);
    }
    text_deinit(&text);
}

/* core.reasons([hosts]) -> { id, text, slot, host, host... } for each decisive cause of the diagnosis */
static int l_reasons(lua_State *L)
{
    uint64_t hosts[BITSET_WORDS_HOSTS];
    bool is_one = host_check_cluster(L, 1, hosts);
    Diagnosis diagnosis = {0};
    diagnose_sim_in_full(&diagnosis, host_of(L)->sim, is_one ? hosts : NULL);
    lua_newtable(L);
    for (uint32_t i = 0; i < diagnosis.causes.count && diagnosis.causes.items[i].is_decisive; i++) {
        push_reason(L, &diagnosis.causes.items[i]);
        lua_rawseti(L, -2, i + 1);
    }
    diagnosis_deinit(&diagnosis);
    return 1;
}

const luaL_Reg core_drill_functions[] = {{"after", l_after},
                                         {"served", l_served},
                                         {"missing", l_missing},
                                         {"losses", l_losses},
                                         {"reasons", l_reasons},
                                         {"warm_up", l_warm_up},
                                         {"drilled", l_drilled},
                                         {"damage", l_damage},
                                         {"memory_percent", l_memory_percent},
                                         {"note_operation", l_note_operation},
                                         {"skip_scenario", l_skip_scenario},
                                         {NULL, NULL}};
