/* core_state.c -- These Lua bindings read single values of the nodes' state. Conditions of wait_until call these
 * functions very often, so they create no tables that the caller did not ask for. */
#include "lua/host/host.h"

#define NODE_STEPS 4 /* the Lua instructions that reading one node of a list counts as */

/* --- what a process says of itself; nothing if the host has no process --- */

static const HostState *check_self(lua_State *L)
{
    return sim_self(host_of(L)->sim, host_check_host(L, 1));
}

static int push_integer(lua_State *L, uint64_t value)
{
    lua_pushinteger(L, (lua_Integer)value);
    return 1;
}

static int push_word(lua_State *L, const char *word)
{
    lua_pushstring(L, word);
    return 1;
}

static int push_nil(lua_State *L)
{
    lua_pushnil(L);
    return 1;
}

/* core.state(host) -> the node's cluster_state, "ok" or "fail"; nil if the host has no process */
static int l_state(lua_State *L)
{
    const HostState *self = check_self(L);
    return self ? push_word(L, state_word(self->state)) : push_nil(L);
}

/* core.node_reasons(host) -> {state = {id, peer = host, time = ns}, ...}, for each decision that has a reason */
static int l_node_reasons(lua_State *L)
{
    const HostState *self = check_self(L);
    lua_newtable(L);
    for (int decision = 0; self && decision < DECISION_COUNT; decision++) {
        Reason reason = self->observed.reasons[decision];
        if (reason.id == REASON_NONE) continue;
        lua_newtable(L);
        host_set_text(L, "id", reason_word((ReasonId)reason.id));
        if (reason.peer != NODE_NONE)
            host_set_integer(L, "peer", sim_node_host(host_of(L)->sim, reason.peer));
        if (reason.at > 0) host_set_integer(L, "time", reason.at);
        lua_setfield(L, -2, decision_word((Decision)decision));
    }
    return 1;
}

/* core.current_epoch(host) -> the node's currentEpoch; nil if the host has no process */
static int l_current_epoch(lua_State *L)
{
    const HostState *self = check_self(L);
    return self ? push_integer(L, self->current_epoch) : push_nil(L);
}

/* core.offset(host) -> the node's replication offset; nil if the host has no process */
static int l_offset(lua_State *L)
{
    const HostState *self = check_self(L);
    return self ? push_integer(L, self->repl_offset) : push_nil(L);
}

/* core.replication(host) -> the state of the link to its primary */
static int l_replication(lua_State *L)
{
    const HostState *self = check_self(L);
    return self ? push_word(L, repl_word(self->repl)) : push_nil(L);
}

/* --- its own entry in its node table --- */

static bool read_entry(const Sim *sim, HostId host, Belief *entry)
{
    return sim_belief(sim, host, sim_host_node(sim, host), entry);
}

static bool check_entry(lua_State *L, Belief *entry)
{
    return read_entry(host_of(L)->sim, host_check_host(L, 1), entry);
}

/* core.epoch(host) -> its config epoch */
static int l_epoch(lua_State *L)
{
    Belief entry;
    return check_entry(L, &entry) ? push_integer(L, entry.epoch) : push_nil(L);
}

/* core.role(host) -> "primary" or "replica" */
static int l_role(lua_State *L)
{
    Belief entry;
    if (!check_entry(L, &entry)) return push_nil(L);
    return push_word(L, entry.flags & FLAG_PRIMARY ? "primary" : "replica");
}

/* core.primary(host) -> the host that it replicates */
static int l_primary(lua_State *L)
{
    Belief entry;
    if (!check_entry(L, &entry) || entry.primary == NODE_NONE) return push_nil(L);
    return push_integer(L, sim_node_host(host_of(L)->sim, entry.primary));
}

static uint32_t count_slots(const Sim *sim, HostId host)
{
    Belief entry;
    if (!read_entry(sim, host, &entry) || !(entry.flags & FLAG_PRIMARY)) return 0;
    return sim_slot_count(sim, entry.slots);
}

/* core.slots(host) -> how many slots the node owns as a primary; 0 if the host has no process */
static int l_slots(lua_State *L)
{
    return push_integer(L, count_slots(host_of(L)->sim, host_check_host(L, 1)));
}

/* --- lists of nodes: argument 1 is the list, and argument 2 maps nodes to hosts --- */

static lua_Integer check_nodes(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    luaL_checktype(L, 2, LUA_TTABLE);
    uint64_t count = lua_rawlen(L, 1);
    host_charge(L, count * NODE_STEPS);
    return (lua_Integer)count;
}

static HostId host_at(lua_State *L, lua_Integer index)
{
    lua_rawgeti(L, 1, index);
    lua_rawget(L, 2);
    HostId host = host_check_host(L, -1);
    lua_pop(L, 1);
    return host;
}

/* core.hosts_of(nodes, hosts) -> the host numbers of a list of node objects; `hosts` maps each object to its number */
static int l_hosts_of(lua_State *L)
{
    lua_Integer count = check_nodes(L);
    lua_createtable(L, (int)count, 0);
    for (lua_Integer i = 1; i <= count; i++) {
        lua_pushinteger(L, host_at(L, i));
        lua_rawseti(L, -2, i);
    }
    return 1;
}

static bool owns_slots(const Sim *sim, HostId host)
{
    return count_slots(sim, host) > 0;
}

static bool is_replica(const Sim *sim, HostId host)
{
    Belief entry;
    return read_entry(sim, host, &entry) && !(entry.flags & FLAG_PRIMARY);
}

static bool is_running(const Sim *sim, HostId host)
{
    return sim_host_status(sim, host) == PROCESS_RUNNING;
}

/* core.nodes_that(nodes, hosts, "own slots" | "replicate" | "run") -> a list of those `nodes` that do so */
static int l_nodes_that(lua_State *L)
{
    static const char *const words[] = {"own slots", "replicate", "run", NULL};
    static bool (*const tests[])(const Sim *, HostId) = {owns_slots, is_replica, is_running};
    const Sim *sim = host_of(L)->sim;
    lua_Integer count = check_nodes(L), kept = 0;
    int which = luaL_checkoption(L, 3, NULL, words);
    lua_newtable(L);
    for (lua_Integer i = 1; i <= count; i++) {
        if (!tests[which](sim, host_at(L, i))) continue;
        lua_rawgeti(L, 1, i);
        lua_rawseti(L, -2, ++kept);
    }
    return 1;
}

/* core.states(nodes, hosts) -> how many running nodes report cluster_state:ok, and how many cluster_state:fail */
static int l_states(lua_State *L)
{
    Sim *sim = host_of(L)->sim;
    lua_Integer count = check_nodes(L), ok = 0, failed = 0;
    for (lua_Integer i = 1; i <= count; i++) {
        HostId host = host_at(L, i);
        if (!is_running(sim, host)) continue;
        if (sim_self(sim, host)->state == STATE_OK) ok++;
        else failed++;
    }
    lua_pushinteger(L, ok);
    lua_pushinteger(L, failed);
    return 2;
}

/* --- agreement: argument 1 has hosts of one cluster of several, or is nil --- */

static void charge_agreement(lua_State *L)
{
    uint64_t count = sim_host_count(host_of(L)->sim);
    host_charge_query(L, count * count / 8, STEPS_MAX / 4 / HOSTS_MAX);
}

/* core.converged([hosts]) -> whether the nodes agree on the state of the cluster */
static int l_converged(lua_State *L)
{
    Script *script = host_of(L);
    uint64_t hosts[BITSET_WORDS_HOSTS];
    bool is_one = host_check_cluster(L, 1, hosts);
    charge_agreement(L);
    lua_pushboolean(L, sim_converged_again(script->sim, is_one ? hosts : NULL, &script->agreement));
    return 1;
}

/* core.disagreement([hosts]) -> nil, or the first reason why the cluster has not converged. If a node is wrong
 * about another, the other's host follows, and whether the matter is its config epoch. */
static int l_disagreement(lua_State *L)
{
    Disagreement why = {.text = host_scratch(L)};
    uint64_t hosts[BITSET_WORDS_HOSTS];
    bool is_one = host_check_cluster(L, 1, hosts);
    charge_agreement(L);
    if (sim_nodes_agree(host_of(L)->sim, is_one ? hosts : NULL, &why)) return push_nil(L);
    push_word(L, text_chars(why.text));
    if (!why.is_about_host) return 1;
    lua_pushinteger(L, why.host);
    lua_pushboolean(L, why.is_about_epoch);
    return 3;
}

const luaL_Reg core_state_functions[] = {{"state", l_state},
                                         {"node_reasons", l_node_reasons},
                                         {"current_epoch", l_current_epoch},
                                         {"offset", l_offset},
                                         {"replication", l_replication},
                                         {"epoch", l_epoch},
                                         {"role", l_role},
                                         {"primary", l_primary},
                                         {"slots", l_slots},
                                         {"nodes_that", l_nodes_that},
                                         {"hosts_of", l_hosts_of},
                                         {"states", l_states},
                                         {"converged", l_converged},
                                         {"disagreement", l_disagreement},
                                         {NULL, NULL}};
