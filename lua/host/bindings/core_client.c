/* core_client.c -- the part of `core` about clients that work (sim/client/workload.h). */
#include "lua/host/host.h"

#include <string.h>

/* --- a workload from a table of numbers --- */

static uint64_t number_of(lua_State *L, int table, const char *name)
{
    lua_getfield(L, table, name);
    lua_Integer value = lua_isboolean(L, -1) ? lua_toboolean(L, -1) : luaL_optinteger(L, -1, 0);
    lua_pop(L, 1);
    return value > 0 ? (uint64_t)value : 0;
}

/* lua/api has checked them all. */
static void read_config(lua_State *L, int table, WorkloadConfig *config)
{
#define READ(name, type) config->name = (type)number_of(L, table, #name)
    READ(rate, uint32_t);
    READ(loops, uint32_t);
    READ(limit, uint64_t);
    READ(sets, uint32_t);
    READ(gets, uint32_t);
    READ(in_order, bool);
    READ(refresh, bool);
    READ(timeout, SimSpan);
    READ(pause, SimSpan);
    READ(attempts, uint32_t);
    READ(policy, PolicyId);
    READ(refresh_every, SimSpan);
    READ(reads_replicas, bool);
    READ(msets, uint32_t);
    READ(mgets, uint32_t);
    READ(dels, uint32_t);
    READ(several, uint32_t);
    READ(pipeline, uint32_t);
    READ(value_least, uint32_t);
    READ(value_most, uint32_t);
    READ(hot_keys, uint32_t);
    READ(hot_ppm, uint32_t);
    READ(weight, uint32_t);
#undef READ
    config->refresh_every = host_varied_refresh(host_of(L), config->refresh_every);
}

/* core.workload_add(client, keys, {seeds}, {numbers}) -> its number; nil and a sentence */
static int l_workload_add(lua_State *L)
{
    Error err = {{0}};
    uint32_t number;
    Command command = {.kind = CMD_WORKLOAD_ADD, .host = host_check_host(L, 1)};
    command.text = host_text(L, 2);
    luaL_checktype(L, 4, LUA_TTABLE);
    read_config(L, 4, &command.u.workload.config);
    host_check_group(L, 3, command.u.workload.known);
    if (!host_try(L, &command, &number, &err)) {
        lua_pushnil(L);
        lua_pushstring(L, err.text);
        return 2;
    }
    lua_pushinteger(L, number);
    return 1;
}

/* core.policy_splits(number) -> whether the library splits an MGET or MSET by slot, and whether it splits a DEL */
static int l_policy_splits(lua_State *L)
{
    lua_Integer id = luaL_checkinteger(L, 1);
    luaL_argcheck(L, 0 <= id && id < POLICY_COUNT, 1, "no such policy");
    lua_pushboolean(L, policy_of((PolicyId)id)->several == APART_SPLIT);
    lua_pushboolean(L, policy_of((PolicyId)id)->dels == APART_SPLIT);
    return 2;
}

/* core.policies() -> {name = number}: the libraries whose habits are known */
static int l_policies(lua_State *L)
{
    lua_newtable(L);
    for (int id = 0; id < POLICY_COUNT; id++) {
        lua_pushinteger(L, id);
        lua_setfield(L, -2, policy_of((PolicyId)id)->name);
    }
    return 1;
}

/* --- a workload that works --- */

/* core.workload_go(workload, whether it goes on) */
static int l_workload_go(lua_State *L)
{
    Command command = {.kind = CMD_WORKLOAD_STOP, .host = HOST_NONE};
    command.u.number = (uint32_t)luaL_checkinteger(L, 1);
    if (lua_toboolean(L, 2)) command.kind = CMD_WORKLOAD_GO;
    host_submit(L, &command);
    return 0;
}

/* core.workload_counts(workload) -> table by the names of WORKLOAD_COUNTS, and under_way */
static int l_workload_counts(lua_State *L)
{
    const Sim *sim = host_of(L)->sim;
    uint32_t number = (uint32_t)luaL_checkinteger(L, 1);
    const WorkloadCounts *counts = sim_workload_counts(sim, number);
    lua_createtable(L, 0, 20);
#define COUNT(name)                                                                                \
    lua_pushinteger(L, (lua_Integer)counts->name);                                                 \
    lua_setfield(L, -2, #name);
    WORKLOAD_COUNTS(COUNT)
#undef COUNT
    lua_pushinteger(L, sim_workload_under_way(sim, number));
    lua_setfield(L, -2, "under_way");
    return 1;
}

/* core.workload_percentile(workload, thousandths) -> ns */
static int l_workload_percentile(lua_State *L)
{
    uint32_t number = (uint32_t)luaL_checkinteger(L, 1),
             permille = (uint32_t)luaL_checkinteger(L, 2);
    SimSpan span = sim_workload_percentile(host_of(L)->sim, number, permille);
    lua_pushinteger(L, (lua_Integer)span);
    return 1;
}

/* core.workload_owner(workload, slot) -> the host where its library looks for the slot, or nil */
static int l_workload_owner(lua_State *L)
{
    const Sim *sim = host_of(L)->sim;
    HostId host = sim_workload_owner(sim, (uint32_t)luaL_checkinteger(L, 1),
                                     (uint16_t)luaL_checkinteger(L, 2));
    if (host == HOST_NONE) return 0;
    lua_pushinteger(L, host);
    return 1;
}

const luaL_Reg core_client_functions[] = {
    {"workload_add", l_workload_add},       {"workload_go", l_workload_go},
    {"workload_counts", l_workload_counts}, {"workload_percentile", l_workload_percentile},
    {"workload_owner", l_workload_owner},   {"policies", l_policies},
    {"policy_splits", l_policy_splits},     {NULL, NULL}};
