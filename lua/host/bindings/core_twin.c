/* core_twin.c -- the part of `core` that reads the text of a real cluster (sim/twin), for
 * cluster { like = ... }. */
#include "lua/host/host.h"
#include "sim/trace/state/state.h"
#include "sim/twin/twin.h"
#include "sim/twin/zones.h"

#include <string.h>

/* Ranges of slots as a list of numbers: first, last, first, last, ... */
static void push_ranges(lua_State *L, const uint64_t *slots)
{
    lua_Integer count = 0;
    lua_newtable(L);
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        lua_pushinteger(L, first);
        lua_rawseti(L, -2, ++count);
        lua_pushinteger(L, end - 1);
        lua_rawseti(L, -2, ++count);
        first = end < SLOT_COUNT ? bitset_next(slots, SLOT_COUNT, end) : end;
    }
}

static void push_node(lua_State *L, const TwinNode *node)
{
    uint16_t marks = FLAG_PFAIL | FLAG_FAIL | FLAG_NOADDR | FLAG_NOFAILOVER;
    if (node->follows == TWIN_NO_NODE) marks |= FLAG_REPLICA;
    lua_createtable(L, 0, 12);
    host_set_text(L, "id", node->id);
    host_set_text(L, "host_name", node->host_name);
    host_set_text(L, "place", node->place);
    host_set_text(L, "ip", node->ip);
    host_set_integer(L, "other_port", node->other_port);
    lua_pushboolean(L, node->is_tls);
    lua_setfield(L, -2, "is_tls");
    host_set_integer(L, "port", node->port);
    host_set_integer(L, "bus_port", node->bus_port);
    host_set_integer(L, "epoch", node->epoch);
    host_set_integer(L, "marks", node->flags & marks);
    if (node->follows != TWIN_NO_NODE) host_set_integer(L, "follows", node->follows + 1);
    lua_pushboolean(L, twin_is_dead(node));
    lua_setfield(L, -2, "is_dead");
    lua_pushboolean(L, (node->flags & FLAG_NOFAILOVER) != 0);
    lua_setfield(L, -2, "never_fails_over");
    push_ranges(L, node->slots);
    lua_setfield(L, -2, "slots");
}

static void push_twin(lua_State *L, const Twin *twin)
{
    lua_newtable(L);
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        push_node(L, &twin->nodes.items[i]);
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    lua_newtable(L);
    for (uint32_t i = 0; i < twin->moves.count; i++) {
        const TwinMove *move = &twin->moves.items[i];
        lua_createtable(L, 0, 4);
        host_set_integer(L, "node", move->node + 1);
        host_set_integer(L, "other", move->to + 1);
        host_set_integer(L, "slot", move->slot);
        host_set_text(L, "what", move->importing ? "takes" : "gives");
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    lua_setfield(L, -2, "moves");
    host_set_integer(L, "epoch", twin->epoch);
}

static int push_protected(lua_State *L)
{
    push_twin(L, lua_touserdata(L, 1));
    return 1;
}

/* core.like(text) -> the nodes, in order; nil and a sentence */
static int l_like(lua_State *L)
{
    Error err = {{0}};
    size_t size;
    const char *chars = luaL_checklstring(L, 1, &size);
    Twin *twin = mem_alloc(NULL, sizeof(*twin));
    bool fine =
        twin_read(twin, "like", (Slice){chars, (uint32_t)size}, &err) && twin_finish(twin, &err);
    int status = LUA_OK;
    if (fine) { /* a script without memory left is told after the twin is freed */
        lua_pushcfunction(L, push_protected);
        lua_pushlightuserdata(L, twin);
        status = lua_pcall(L, 1, 1, 0);
    }
    twin_deinit(twin);
    mem_free(NULL, twin, sizeof(*twin));
    if (status != LUA_OK) return lua_error(L);
    if (fine) return 1;
    lua_pushnil(L);
    lua_pushstring(L, err.text);
    return 2;
}

/* core.matches(pattern, text): * stands for any letters */
static int l_matches(lua_State *L)
{
    lua_pushboolean(L, zones_match(luaL_checkstring(L, 1), luaL_checkstring(L, 2)));
    return 1;
}

const luaL_Reg core_twin_functions[] = {{"like", l_like}, {"matches", l_matches}, {NULL, NULL}};
