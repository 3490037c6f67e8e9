/* strings.c -- This file creates the strings of Lua 5.1 with the hash function of redis-server, and compares them.
 *
 * Lua hashes only a sample of the bytes of a string that has 32 or more; Redis 7 hashes all of them.
 * The hash decides the order of a table. With the sample, creating n strings that differ only in a
 * counter also takes time in proportion to n * n. So a long string is moved to the bucket of its
 * full hash. Every file of Lua that can create a long string must call the hook. */
#include "lua/eval/hooks.h"
#include "lua/eval/interpreter.h"
#include "sim/base/assert.h"

#include <string.h>

#define SAMPLED_FROM 32
#define STRING_BYTES 32 /* the assumed size of a string's header, for estimating garbage */
#define PART_BYTES   8  /* what Lua's step from one part of a string to the next counts as */

/* The layout of Lua's TString; the bytes follow it. */
typedef struct LuaString {
    struct LuaString *next;
    uint8_t unused[3];
    uint32_t hash;
    size_t size;
} LuaString;

/* The first fields of Lua's global_State. */
typedef struct LuaStringTable {
    LuaString **buckets;
    uint32_t count, bucket_count; /* bucket_count is a power of 2 */
} LuaStringTable;

/* The first fields of lua_State. */
typedef struct LuaThread {
    void *unused[4];
    LuaStringTable *strings;
} LuaThread;

static LuaString **bucket_of(lua_State *L, uint32_t hash)
{
    const LuaStringTable *table = ((const LuaThread *)L)->strings;
    return &table->buckets[hash & (table->bucket_count - 1)];
}

/* Interns a Lua string, hashing all its bytes as Redis does. An existing string is reused without Lua's check that it
 * is not dead, because garbage collections here always run to completion. */
void *hook_luaS_newlstr(lua_State *L, const char *chars, size_t size)
{
    ScriptState *state = redis_state(L);
    state->garbage += STRING_BYTES + size;
    if (size > 1024) state->steps += size / 256; /* a long string is never free */
    redis_charge_bytes(state, size);
    if (size < SAMPLED_FROM) return luaS_newlstr(L, chars, size);

    uint32_t hash = (uint32_t)size;
    for (size_t i = size; i > 0; i--) hash ^= (hash << 5) + (hash >> 2) + (uint8_t)chars[i - 1];
    for (LuaString *old = *bucket_of(L, hash); old; old = old->next) {
        if (old->hash == hash && old->size == size && memcmp(old + 1, chars, size) == 0) return old;
    }

    LuaString *string = luaS_newlstr(L, chars, size), **link = bucket_of(L, string->hash);
    SIM_ASSERT(string->size == size);
    while (*link != string) link = &(*link)->next;
    *link = string->next;
    string->hash = hash;
    string->next = *bucket_of(L, hash);
    *bucket_of(L, hash) = string;
    return string;
}

/* Compares as in the locale "C", and counts the bytes that it reads. Lua calls it for each part between two NULs. */
int hook_strcoll(const char *left, const char *right)
{
    size_t same = 0;
    while (left[same] == right[same] && left[same] != '\0') same++;
    int order = (uint8_t)left[same] - (uint8_t)right[same];
    redis_charge_running(order == 0 ? same + PART_BYTES : same);
    return order;
}
