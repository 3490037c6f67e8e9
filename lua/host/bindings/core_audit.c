/* core_audit.c -- These Lua bindings report on the writes of real clients (sim/world/audit/audit.h). */
#include "lua/host/host.h"

#include "sim/analysis/branch/losses.h"

static int free_losses(lua_State *L)
{
    losses_deinit_real(lua_touserdata(L, 1));
    return 0;
}

/* Pushes an empty list of real clients' lost writes, which Lua frees when the calling function returns or fails. */
static RealLosses *push_losses(lua_State *L)
{
    RealLosses *losses = lua_newuserdatauv(L, sizeof(*losses), 0);
    *losses = (RealLosses){0};
    lua_createtable(L, 0, 1);
    lua_pushcfunction(L, free_losses);
    lua_setfield(L, -2, "__close");
    lua_setmetatable(L, -2);
    lua_toclose(L, -1);
    return losses;
}

static void push_write(lua_State *L, const AuditLoss *write, const LostWrite *step)
{
    lua_createtable(L, 0, 10);
    lua_pushlstring(L, write->key.chars, write->key.size);
    lua_setfield(L, -2, "key");
    lua_pushstring(L, write->program);
    lua_setfield(L, -2, "program");
    lua_pushstring(L, step ? loss_word(step->window) : "undecided");
    lua_setfield(L, -2, "word");
    lua_pushboolean(L, losses_is_missing(write));
    lua_setfield(L, -2, "is_missing");
    lua_pushboolean(L, !step);
    lua_setfield(L, -2, "is_undecided");
    host_set_integer(L, "number", write->number);
    host_set_integer(L, "count", write->count);
    host_set_integer(L, "by", write->by);
    host_set_integer(L, "acked", write->last);
    host_set_integer(L, "window", step ? step->window : LOSS_FINDING);
}

/* core.real_ledger(margin, hosts or nil, program or nil) -> the number of acknowledged writes of that real client
 * program (nil: of all), and a list of the writes of all programs that are lost, superseded or still undecided */
static int l_real_ledger(lua_State *L)
{
    const Sim *sim = host_of(L)->sim;
    uint64_t group[BITSET_WORDS_HOSTS];
    SimSpan margin = host_check_span(L, 1);
    const uint64_t *hosts = host_check_cluster(L, 2, group) ? group : NULL;
    uint64_t acked = sim_audit_acked(sim, hosts, luaL_optstring(L, 3, NULL));
    RealLosses *losses = push_losses(L);
    if (acked > 0) losses_judge_real(losses, sim, hosts, margin);
    lua_pushinteger(L, (lua_Integer)acked);
    lua_createtable(L, (int)losses->writes.count, 0);
    for (uint32_t i = 0; i < losses->writes.count; i++) {
        push_write(L, &losses->writes.items[i], losses_step(losses, i));
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    return 2;
}

const luaL_Reg core_audit_functions[] = {{"real_ledger", l_real_ledger}, {NULL, NULL}};
