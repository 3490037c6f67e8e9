/* redis_order.c -- tables in a fixed order: next, pairs, table.sort.
 *
 * Lua 5.4 draws the seed of its hash anew in every process, so that the order of its own `next`
 * differs in every run; its table.sort asks the clock. Here keys come as numbers, then texts by
 * their bytes, then booleans. redis-server's own order is that of the hash of Lua 5.1. */
#include "lua/eval/redis.h"

#include <string.h>

/* --- the order of keys --- */

static int rank_of(lua_State *L, int index)
{
    switch (lua_type(L, index)) {
    case LUA_TNUMBER: return 0;
    case LUA_TSTRING: return 1;
    case LUA_TBOOLEAN: return 2;
    default: return 3;
    }
}

/* Is the key at `a` before that at `b`? Tables and functions as keys have only addresses. */
static bool is_before(lua_State *L, int a, int b)
{
    int rank = rank_of(L, a);
    if (rank != rank_of(L, b)) return rank < rank_of(L, b);
    if (rank == 0) return lua_compare(L, a, b, LUA_OPLT);
    if (rank == 1) {
        size_t size_a, size_b;
        const char *x = lua_tolstring(L, a, &size_a), *y = lua_tolstring(L, b, &size_b);
        return slice_compare((Slice){x, (uint32_t)size_a}, (Slice){y, (uint32_t)size_b}) < 0;
    }
    if (rank == 2) return !lua_toboolean(L, a) && lua_toboolean(L, b);
    luaL_error(L, "a table with several tables or functions as keys has no order here");
    return false;
}

/* --- heap sort of an array of keys --- */

/* Lets element `root` of the first `count` sink to its place in the heap. */
static void sink(lua_State *L, int array, lua_Integer root, lua_Integer count)
{
    for (;;) {
        lua_Integer child = 2 * root;
        if (child > count) return;
        lua_geti(L, array, child);
        if (child < count) {
            lua_geti(L, array, child + 1);
            if (is_before(L, -2, -1)) {
                lua_remove(L, -2);
                child++;
            } else {
                lua_pop(L, 1);
            }
        }
        lua_geti(L, array, root);
        if (!is_before(L, -1, -2)) {
            lua_pop(L, 2);
            return;
        }
        lua_seti(L, array, child);
        lua_seti(L, array, root);
        root = child;
    }
}

/* By the size alone: how often keys are compared depends on the order they come in. */
static void charge_sort(lua_State *L, lua_Integer count)
{
    uint64_t depth = 1;
    while (count >> depth) depth++;
    redis_charge_bounded(L, (uint64_t)count * depth * 2);
}

static void sort(lua_State *L, int array, lua_Integer count)
{
    charge_sort(L, count);
    for (lua_Integer root = count / 2; root >= 1; root--) sink(L, array, root, count);
    for (lua_Integer last = count; last > 1; last--) {
        lua_geti(L, array, 1);
        lua_geti(L, array, last);
        lua_seti(L, array, 1);
        lua_seti(L, array, last);
        sink(L, array, 1, last - 1);
    }
}

int redis_sorted_keys(lua_State *L, int table)
{
    lua_Integer count = 0;
    luaL_checkstack(L, 8, "a table is nested too deeply");
    lua_newtable(L);
    int keys = lua_gettop(L);
    lua_pushnil(L);
    while (lua_next(L, table)) {
        lua_pop(L, 1);
        lua_pushvalue(L, -1);
        lua_rawseti(L, keys, ++count);
    }
    sort(L, keys, count);
    return (int)count;
}

/* --- table.sort: the steps of Lua 5.1, so that equal elements end where they do there --- */

/* The comparison is at index 2 of the running function; nil: "<". */
static bool is_less(lua_State *L, int a, int b)
{
    if (lua_type(L, a) == LUA_TSTRING) redis_charge(L, lua_rawlen(L, a) / 1024);
    if (lua_isnil(L, 2)) return lua_compare(L, a, b, LUA_OPLT);
    a = lua_absindex(L, a);
    b = lua_absindex(L, b);
    lua_pushvalue(L, 2);
    lua_pushvalue(L, a);
    lua_pushvalue(L, b);
    lua_call(L, 2, 1);
    bool less = lua_toboolean(L, -1);
    lua_pop(L, 1);
    return less;
}

static void exchange(lua_State *L, lua_Integer i, lua_Integer j)
{
    lua_rawgeti(L, 1, i);
    lua_rawgeti(L, 1, j);
    lua_rawseti(L, 1, i);
    lua_rawseti(L, 1, j);
}

/* Exchanges elements i < j if j belongs before i. */
static bool put_in_order(lua_State *L, lua_Integer i, lua_Integer j)
{
    lua_rawgeti(L, 1, j);
    lua_rawgeti(L, 1, i);
    bool wrong = is_less(L, -2, -1);
    lua_pop(L, 2);
    if (wrong) exchange(L, i, j);
    return wrong;
}

/* Divides low to high by the pivot on top, which is element high - 1; returns where it belongs. */
static lua_Integer divide(lua_State *L, lua_Integer low, lua_Integer high)
{
    lua_Integer i = low, j = high - 1;
    for (;;) {
        while (lua_rawgeti(L, 1, ++i), is_less(L, -1, -2)) {
            if (i > high) luaL_error(L, "invalid order function for sorting");
            lua_pop(L, 1);
        }
        while (lua_rawgeti(L, 1, --j), is_less(L, -3, -1)) {
            if (j < low) luaL_error(L, "invalid order function for sorting");
            lua_pop(L, 1);
        }
        lua_pop(L, 2);
        if (j < i) break;
        exchange(L, i, j);
    }
    exchange(L, high - 1, i);
    return i;
}

/* `depth`: the divisions so far. charge_sort has counted the usual ones, but not those of bad pivots. */
static void quicksort(lua_State *L, lua_Integer low, lua_Integer high, int depth)
{
    luaL_checkstack(L, 8, "too many elements to sort");
    while (low < high) {
        if (++depth > 64) redis_charge(L, (uint64_t)(high - low));
        put_in_order(L, low, high);
        if (high - low == 1) return;
        lua_Integer middle = (low + high) / 2;
        if (!put_in_order(L, low, middle)) put_in_order(L, middle, high);
        if (high - low == 2) return;
        lua_rawgeti(L, 1, middle); /* the pivot */
        exchange(L, middle, high - 1);
        middle = divide(L, low, high);
        lua_pop(L, 1);
        if (middle - low < high - middle) { /* the smaller part by a call */
            quicksort(L, low, middle - 1, depth);
            low = middle + 1;
        } else {
            quicksort(L, middle + 1, high, depth);
            high = middle - 1;
        }
    }
}

static int l_sort(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    if (!lua_isnoneornil(L, 2)) luaL_checktype(L, 2, LUA_TFUNCTION);
    lua_settop(L, 2);
    lua_Integer count = (lua_Integer)lua_rawlen(L, 1);
    /* The length of a table with holes can be far more than its elements. */
    if ((uint64_t)count > REDIS_MEMORY_MAX / 16) return luaL_error(L, "too many elements to sort");
    charge_sort(L, count);
    quicksort(L, 1, count, 0);
    return 0;
}

/* --- next and pairs --- */

/* The table that a readonly one stands for. */
static void see_through(lua_State *L, int index)
{
    if (redis_push_real(L, index)) lua_replace(L, index);
}

/* next(table, key): the smallest key behind `key`. */
static int l_next(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_settop(L, 2);
    see_through(L, 1);
    bool first = lua_isnil(L, 2);
    if (!first) {
        lua_pushvalue(L, 2);
        if (lua_rawget(L, 1) == LUA_TNIL && rank_of(L, 2) == 3)
            return luaL_error(L, "invalid key to 'next'");
        lua_pop(L, 1);
    }
    lua_pushnil(L); /* 3: the best so far */
    lua_pushnil(L);
    while (lua_next(L, 1)) {
        redis_charge(L, 1);
        lua_pop(L, 1);
        bool behind = first || is_before(L, 2, -1);
        if (behind && (lua_isnil(L, 3) || is_before(L, -1, 3))) {
            lua_pushvalue(L, -1);
            lua_replace(L, 3);
        }
    }
    if (lua_isnil(L, 3)) return 1;
    lua_pushvalue(L, 3);
    lua_pushvalue(L, 3);
    lua_rawget(L, 1);
    return 2;
}

/* The iterator of pairs; upvalues: the table, its keys, the index of the last one. */
static int next_pair(lua_State *L)
{
    lua_Integer at = lua_tointeger(L, lua_upvalueindex(3));
    for (;;) {
        if (lua_rawgeti(L, lua_upvalueindex(2), ++at) == LUA_TNIL) return 1;
        lua_pushvalue(L, -1);
        if (lua_rawget(L, lua_upvalueindex(1)) != LUA_TNIL) break;
        lua_pop(L, 2); /* gone meanwhile */
    }
    lua_pushinteger(L, at);
    lua_replace(L, lua_upvalueindex(3));
    return 2;
}

static int l_pairs(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_settop(L, 1);
    see_through(L, 1);
    redis_sorted_keys(L, 1);
    lua_pushinteger(L, 0);
    lua_pushcclosure(L, next_pair, 3);
    return 1;
}

void redis_order_open(lua_State *L)
{
    lua_pushcfunction(L, l_next);
    lua_setfield(L, -2, "next");
    lua_pushcfunction(L, l_pairs);
    lua_setfield(L, -2, "pairs");
    lua_getfield(L, -1, "table");
    lua_pushcfunction(L, l_sort);
    lua_setfield(L, -2, "sort");
    lua_pop(L, 1);
}
