/* tables.c -- This file implements read-only tables, and an iteration order that does not depend on addresses.
 *
 * Lua 5.1 hashes numbers, strings and booleans without a random seed, so a table with such keys is traversed in the
 * order of redis-server. Other keys (objects: tables, functions, coroutines) are hashed by address, and they displace
 * their neighbours even after they are removed. A table that ever had one is traversed in sorted order, and may then
 * hold at most one object key. */
#include "lua/eval/hooks.h"
#include "lua/eval/interpreter.h"

#include <string.h>

/* --- slots --- */

#define SLOT_BYTES   2  /* what skipping an empty slot counts as */
#define REHASH_BYTES 16 /* what moving a slot to a new hash part counts as */

/* The layouts of Lua's Node and Table. */
typedef struct LuaNode {
    LuaValue value;
    struct {
        double contents;
        int type;
        void *next;
    } key;
} LuaNode;

typedef struct LuaTable {
    void *next;
    uint8_t unused[3], node_count_log2;
    void *metatable;
    LuaValue *array;
    LuaNode *nodes;
    void *unused_pointers[2];
    int array_count;
} LuaTable;

/* Returns the number of slots that count as work. With object keys, their number depends on addresses, so none do. */
static uint64_t count_slots(const LuaTable *table)
{
    if (*redis_table_flags(table) & TABLE_HAS_OBJECT_KEYS) return 0;
    return (uint64_t)table->array_count + (UINT64_C(1) << table->node_count_log2);
}

/* Returns how many slots precede the first element, or 0 if there is none. */
static uint64_t count_leading_slots(const LuaTable *table)
{
    uint64_t in_array = (uint64_t)table->array_count, count = count_slots(table);
    for (uint64_t i = 0; i < count; i++) {
        const LuaValue *value = i < in_array ? &table->array[i] : &table->nodes[i - in_array].value;
        if (value->type != LUA_TNIL) return i;
    }
    return 0;
}

void redis_charge_slots(lua_State *L, int table)
{
    redis_charge_bytes(redis_state(L), SLOT_BYTES * count_slots(lua_topointer(L, table)));
}

/* --- writes --- */

void redis_set_readonly(lua_State *L, int index)
{
    *redis_table_flags(lua_topointer(L, index)) |= TABLE_READONLY;
}

static void check_writable(lua_State *L, const void *table)
{
    if (!(*redis_table_flags(table) & TABLE_READONLY) || !redis_state(L)->is_inside) return;
    luaL_where(L, 0); /* the error's position; empty inside a library function, as in Redis */
    lua_pushliteral(L, "Attempt to modify a readonly table");
    lua_concat(L, 2);
    lua_error(L);
}

void *hook_luaH_set(lua_State *L, void *table, const LuaValue *key)
{
    check_writable(L, table);
    if (key->type >= LUA_TTABLE) *redis_table_flags(table) |= TABLE_HAS_OBJECT_KEYS;
    const LuaTable *layout = table;
    uintptr_t nodes = (uintptr_t)layout->nodes;
    void *value = luaH_set(L, table, key);
    /* If a full table loses one key and gains another, Lua rebuilds it each time. */
    if ((uintptr_t)layout->nodes != nodes)
        redis_charge_bytes(redis_state(L), REHASH_BYTES * count_slots(layout));
    return value;
}

void *hook_luaH_setnum(lua_State *L, void *table, int key)
{
    check_writable(L, table);
    return luaH_setnum(L, table, key);
}

int hook_lua_setmetatable(lua_State *L, int index)
{
    if (lua_istable(L, index)) check_writable(L, lua_topointer(L, index));
    return lua_setmetatable(L, index);
}

/* --- iteration --- */

/* Returns the rank of a key's type, by which table keys are sorted first. Tables and other objects share one rank. */
static int rank_of(lua_State *L, int index)
{
    int type = lua_type(L, index);
    return type < LUA_TTABLE ? type : LUA_TTABLE;
}

static bool is_before(lua_State *L, int a, int b)
{
    int rank = rank_of(L, a);
    if (rank != rank_of(L, b)) return rank < rank_of(L, b);
    if (rank == LUA_TNUMBER) return lua_lessthan(L, a, b);
    if (rank != LUA_TSTRING) return lua_toboolean(L, a) < lua_toboolean(L, b);
    /* lua_lessthan would count work, and which keys are compared depends on addresses. */
    size_t a_size, b_size;
    const char *a_chars = lua_tolstring(L, a, &a_size), *b_chars = lua_tolstring(L, b, &b_size);
    int order = memcmp(a_chars, b_chars, a_size < b_size ? a_size : b_size);
    return order < 0 || (order == 0 && a_size < b_size);
}

/* Like lua_next, but pushes the smallest key after the one on top of the stack. The work that it counts, and whether it
 * fails, must not depend on the order in which lua_next visits the keys. */
static int next_sorted(lua_State *L, int table)
{
    int previous = lua_gettop(L), best = previous + 1, objects = 0;
    uint64_t count = 0, bytes = 0;
    luaL_checkstack(L, 4, "too many nested tables");
    lua_pushnil(L);
    for (lua_pushnil(L); lua_next(L, table); count++) {
        lua_pop(L, 1);
        objects += rank_of(L, -1) == LUA_TTABLE;
        if (lua_type(L, -1) == LUA_TSTRING) bytes += lua_objlen(L, -1);
        if (!is_before(L, previous, -1)) continue; /* skips the keys already returned */
        if (!lua_isnil(L, best) && !is_before(L, -1, best)) continue;
        lua_pushvalue(L, -1);
        lua_replace(L, best);
    }
    redis_charge_bytes(redis_state(L), bytes);
    redis_charge(L, count);
    if (objects > 1)
        luaL_error(L, "a table with several tables or functions as keys has no order here");
    lua_remove(L, previous);
    if (lua_isnil(L, -1)) {
        lua_pop(L, 1);
        return 0;
    }
    lua_pushvalue(L, -1);
    lua_rawget(L, table);
    return 1;
}

int redis_next(lua_State *L, int table)
{
    const LuaTable *layout = lua_topointer(L, table);
    if (table < 0) table += lua_gettop(L) + 1;
    redis_charge(L, 1);
    if (*redis_table_flags(layout) & TABLE_HAS_OBJECT_KEYS) return next_sorted(L, table);
    /* A table keeps the slots of removed keys. They are counted where a traversal starts and where it ends. */
    if (lua_isnil(L, -1))
        redis_charge_bytes(redis_state(L), SLOT_BYTES * count_leading_slots(layout));
    if (lua_next(L, table)) return 1;
    redis_charge_slots(L, table);
    return 0;
}

uint32_t redis_count_pairs(lua_State *L)
{
    uint32_t count = 0;
    for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) count++;
    return count;
}

/* Counts the elements that the table library reads as work, so that sort, concat, insert and remove obey the limits. */
void hook_lua_rawgeti(lua_State *L, int table, int key)
{
    if (++redis_state(L)->table_reads % 2 == 0) redis_charge(L, 1);
    lua_rawgeti(L, table, key);
}
