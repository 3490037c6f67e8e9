/* memory.c -- This file manages the memory of an interpreter: its allocator, its limit, and garbage collection.
 *
 * A script can observe a collection: through weak tables, and through the order of a table from which keys were
 * removed. Lua schedules collections by the size of its objects, which depends on the machine. Here each collection is
 * a full one, and is scheduled by an estimate that is the same everywhere: a fixed number of bytes for each Lua
 * instruction, string and thread. */
#include "lua/eval/hooks.h"
#include "lua/eval/interpreter.h"
#include "sim/base/assert.h"

#include <stdio.h>

#define HEADER_SIZE   sizeof(uint64_t) /* before every block; holds a table's TableFlag bits */
#define THREAD_BYTES  1024
#define THRESHOLD_MIN (UINT64_C(256) << 10)
#define THRESHOLD_MAX (UINT64_C(16) << 20)
#define COLLECT_STEPS 10000 /* the Lua instructions that collectgarbage() counts as */

ScriptState *redis_state(lua_State *L)
{
    void *state;
    lua_getallocf(L, &state);
    return state;
}

uint64_t *redis_table_flags(const void *table)
{
    return (uint64_t *)(uintptr_t)table - 1;
}

/* Lua's allocator. It fails only while a script runs, because elsewhere nothing would catch the error. Since it cannot
 * collect garbage, it allows twice the memory limit, unless the last collection found the live data over the limit. */
static void *allocate(void *owner, void *block, size_t old_size, size_t new_size)
{
    ScriptState *state = owner;
    char *start = block ? (char *)block - HEADER_SIZE : NULL;
    size_t memory = state->memory - old_size + new_size;
    bool is_too_much = state->is_full || memory > 2 * REDIS_MEMORY_MAX || memory < new_size;
    if (state->is_inside && new_size > old_size && is_too_much) {
        state->is_full = false; /* fail only once: the error can free the script's data */
        return NULL;
    }
    state->memory = memory;
    if (new_size == 0) {
        mem_free(state->mem, start, old_size + HEADER_SIZE);
        return NULL;
    }
    start = mem_resize(state->mem, start, old_size + HEADER_SIZE, new_size + HEADER_SIZE);
    return start + HEADER_SIZE;
}

static int panic(lua_State *L)
{
    fprintf(stderr, "slotscope: Lua failed outside a script: %s\n", lua_tostring(L, -1));
    SIM_ASSERT(false);
    return 0;
}

void redis_memory_open(ScriptState *state)
{
    redis_memory_begin(state);
    state->L = lua_newstate(allocate, state);
    SIM_ASSERT(state->L);
    lua_atpanic(state->L, panic);
    /* A GC pause of 0 makes Lua call hook_luaC_step wherever it could collect, so that this hook decides when to. */
    lua_gc(state->L, LUA_GCSETPAUSE, 0);
    lua_gc(state->L, LUA_GCCOLLECT, 0);
}

void redis_memory_begin(ScriptState *state)
{
    state->threshold = THRESHOLD_MIN;
    state->is_full = false;
}

/* Replaces Lua's incremental GC: collects fully when estimated garbage reaches a threshold, which it then doubles. */
void hook_luaC_step(lua_State *L)
{
    ScriptState *state = redis_state(L);
    bool is_due = state->garbage >= state->threshold, is_inside = state->is_inside;
    if (!is_due && !(is_inside && state->memory > REDIS_MEMORY_MAX)) return;
    state->is_inside = false; /* the collector allocates, too */
    lua_gc(L, LUA_GCCOLLECT, 0);
    state->is_inside = is_inside;
    state->is_full = state->memory > REDIS_MEMORY_MAX;
    if (is_due) {
        state->garbage = 0;
        if (state->threshold < THRESHOLD_MAX) state->threshold *= 2;
    } else if (state->memory > REDIS_MEMORY_MAX / 4 * 3) {
        redis_charge_bytes(state, REDIS_MEMORY_MAX); /* the next collection can follow at once */
    }
}

/* The size of the heap depends on the machine, so it cannot set the cost. Code that goes on collecting because it
 * cannot be suspended pays for a full heap. */
void redis_collect(lua_State *L)
{
    ScriptState *state = redis_state(L);
    if (redis_is_overdue(state)) redis_charge_bytes(state, REDIS_MEMORY_MAX);
    redis_charge(L, COLLECT_STEPS);
    lua_gc(L, LUA_GCCOLLECT, 0);
}

/* Reserves Lua's buffer for a string concatenation, or raises an error if the result would exceed the memory limit. */
char *hook_luaZ_openspace(lua_State *L, void *buffer, size_t size)
{
    redis_check_size(L, size);
    return luaZ_openspace(L, buffer, size);
}

lua_State *redis_new_thread(lua_State *L)
{
    redis_state(L)->garbage += THREAD_BYTES;
    return lua_newthread(L);
}

Text *redis_scratch(lua_State *L)
{
    Text *scratch = &redis_state(L)->scratch;
    text_clear(scratch);
    return scratch;
}

void redis_check_size(lua_State *L, size_t size)
{
    if (size > REDIS_MEMORY_MAX) luaL_error(L, "resulting string too large");
}
