/* library.c -- This file replaces some functions of the standard library of Lua 5.1.
 *
 * A function is here if Lua's own shows an address, gives other results on other machines, does
 * unbounded work, or is replaced by redis-server. Most of them check or adjust their arguments and
 * then call the original. The inexact functions of `math` come from elementary.c (see eval.mk). */
#include "lua/eval/hooks.h"
#include "lua/eval/interpreter.h"

#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define KIBIBYTES_REPORTED 64 /* the heap size that scripts see; the real one varies by machine */
#define DIGITS             "0123456789"
#define DIGIT_BYTES        2 /* parsing one character of a number counts as this many bytes */

/* Calls the standard function that a wrapper replaces, directly as C, so that errors name the script's call. */
static int call_original(lua_State *L)
{
    return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

/* --- numbers --- */

/* Gives a NaN the sign that it has on x86-64, because the sign depends on the processor. */
static lua_Number with_fixed_nan(lua_Number number)
{
    return isnan(number) ? copysign(number, -1.0) : number;
}

/* Replaces sprintf in Lua's virtual machine, which only formats numbers with it, so that NaN always prints alike. */
int hook_sprintf(char *out, [[maybe_unused]] const char *format, ...)
{
    va_list args;
    va_start(args, format);
    lua_Number number = with_fixed_nan(va_arg(args, double));
    va_end(args);
    return snprintf(out, LUAI_MAXNUMBER2STR, LUA_NUMBER_FMT, number);
}

/* Replaces __sprintf_chk, which a Lua that was compiled with _FORTIFY_SOURCE calls in place of sprintf. */
int hook_sprintf_chk(char *out, int flag, size_t size, const char *format, ...)
{
    (void)flag;
    (void)size;
    va_list args;
    va_start(args, format);
    lua_Number number = va_arg(args, double);
    va_end(args);
    return hook_sprintf(out, format, number);
}

/* Counts the work of converting a string to a number, which arithmetic and library functions do implicitly. */
int hook_luaO_str2d(const char *text, lua_Number *number)
{
    redis_charge_running(DIGIT_BYTES * (uint64_t)strlen(text));
    return luaO_str2d(text, number);
}

lua_Integer hook_lua_tointeger(lua_State *L, int index)
{
    return redis_truncated(lua_tonumber(L, index));
}

/* Replaces strtoul in Lua, because Emscripten's version accepts "0x" without digits as a number. */
unsigned long hook_strtoul(const char *text, char **end, int base)
{
    unsigned long number = strtoul(text, end, base);
    if (base == 16 && *end > text && strchr("xX", (*end)[-1])) --*end;
    return number;
}

/* Replaces frexp in Lua, to give infinities and NaN the exponent 0, which C leaves unspecified. */
double hook_frexp(double x, int *exponent)
{
    *exponent = 0;
    return isfinite(x) ? frexp(x, exponent) : x;
}

/* Implements math.random with 31 bits of the drand48 generator, as redisLrand48 does. Simplified: EVAL and FCALL each
 * have their own generator; in redis-server they share one. */
static int l_random(lua_State *L)
{
    ScriptState *state = redis_state(L);
    state->random = (state->random * UINT64_C(0x5DEECE66D) + 0xB) & UINT64_C(0xFFFFFFFFFFFF);
    lua_Number fraction = (lua_Number)((state->random >> 17) % INT32_MAX) / INT32_MAX;
    int count = lua_gettop(L);
    if (count == 0) {
        lua_pushnumber(L, fraction);
        return 1;
    }
    if (count > 2) return luaL_error(L, "wrong number of arguments");
    int low = count == 1 ? 1 : luaL_checkint(L, 1), high = luaL_checkint(L, count);
    luaL_argcheck(L, low <= high, count, "interval is empty");
    lua_pushnumber(L, floor(fraction * ((lua_Number)high - low + 1)) + low);
    return 1;
}

static int l_randomseed(lua_State *L)
{
    redis_state(L)->random = (uint64_t)(uint32_t)luaL_checkinteger(L, 1) << 16 | 0x330E;
    return 0;
}

/* --- the base library --- */

static int l_tostring(lua_State *L)
{
    int type = lua_type(L, 1);
    if (type < LUA_TTABLE && type != LUA_TLIGHTUSERDATA) return call_original(L);
    if (luaL_callmeta(L, 1, "__tostring")) return 1;
    /* Prints a fixed address, so that runs are deterministic. The only light userdata is cjson.null. */
    const char *address = type == LUA_TLIGHTUSERDATA ? "(nil)" : "0x000000000000";
    lua_pushfstring(L, "%s: %s", luaL_typename(L, 1), address);
    return 1;
}

/* Wraps tonumber, because Lua reads a number with a base into a `long`, which has only 32 bits in WebAssembly. */
static int l_tonumber(lua_State *L)
{
    if (luaL_optint(L, 2, 10) == 10) return call_original(L);
    int results = call_original(L);
    redis_charge_bytes(redis_state(L), DIGIT_BYTES * (uint64_t)lua_objlen(L, 1));
    if (lua_isnil(L, -1)) return results;
    lua_pushnumber(L, (lua_Number)strtoull(lua_tostring(L, 1), NULL, luaL_checkint(L, 2)));
    return 1;
}

/* Wraps unpack, because Lua 5.1.5 overflows an `int` when it counts the results. */
static int l_unpack(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    int64_t first = luaL_optint(L, 2, 1), last = luaL_optint(L, 3, (int)lua_objlen(L, 1));
    if (last - first >= LUAI_MAXCSTACK) return luaL_error(L, "too many results to unpack");
    return call_original(L);
}

static int l_loadstring(lua_State *L)
{
    size_t size;
    const char *source = luaL_checklstring(L, 1, &size);
    const char *name = luaL_optstring(L, 2, source);
    redis_charge(L, size / 4);
    if (luaL_loadbuffer(L, source, size, name) == 0) return 1;
    lua_pushnil(L);
    lua_insert(L, -2);
    return 2;
}

/* Replaces load, and reads the whole source first: Lua 5.1.5 uses freed memory if a GC runs in the reader function. */
static int l_load(lua_State *L)
{
    luaL_Buffer source;
    luaL_checktype(L, 1, LUA_TFUNCTION);
    lua_pushstring(L, luaL_optstring(L, 2, "=(load)"));
    lua_insert(L, 2);
    luaL_buffinit(L, &source);
    for (;;) {
        redis_charge(L, 1);
        lua_pushvalue(L, 1);
        lua_call(L, 0, 1);
        if (lua_isnil(L, -1)) break;
        if (!lua_tostring(L, -1)) return luaL_error(L, "reader function must return a string");
        if (lua_objlen(L, -1) == 0) break;
        luaL_addvalue(&source);
    }
    lua_pop(L, 1);
    luaL_pushresult(&source);
    lua_replace(L, 1);
    return l_loadstring(L);
}

static int l_gcinfo(lua_State *L)
{
    lua_pushinteger(L, KIBIBYTES_REPORTED);
    return 1;
}

/* Replaces collectgarbage. A script can request a collection, but cannot change when automatic ones happen. */
static int l_collectgarbage(lua_State *L)
{
    static const char *const options[] = {"collect", "count",    "step",       "stop",
                                          "restart", "setpause", "setstepmul", NULL};
    int option = luaL_checkoption(L, 1, "collect", options);
    if (option == 0) redis_collect(L);
    lua_pushinteger(L, option == 1 ? KIBIBYTES_REPORTED : 0);
    return 1;
}

/* --- strings --- */

/* Replaces string.rep, which loops once for each repetition, even of "", and needs three times the memory. */
static int l_rep(lua_State *L)
{
    size_t size;
    const char *text = luaL_checklstring(L, 1, &size);
    int count = luaL_checkint(L, 2);
    uint64_t total = count > 0 ? (uint64_t)size * (uint64_t)count : 0;
    redis_check_size(L, total < SIZE_MAX ? (size_t)total : SIZE_MAX);
    redis_charge(L, total / 64);
    char *bytes = lua_newuserdata(L, (size_t)total);
    for (size_t at = 0; at < total; at += size) memcpy(bytes + at, text, size);
    lua_pushlstring(L, bytes, (size_t)total);
    return 1;
}

/* Returns where the letter of the format conversion at `at` is (the d of "%5d"); NULL if string.format refuses it. */
static const char *find_letter(const char *at)
{
    size_t flags = strspn(++at, "-+ #0"), width = strspn(at + flags, DIGITS);
    at += flags + width;
    size_t precision = *at == '.' ? strspn(++at, DIGITS) : 0;
    return flags > 5 || width > 2 || precision > 2 || !at[precision] ? NULL : at + precision;
}

/* Replaces the number at stack index `arg` by its text, in the printf conversion from `start` to `letter` ("%5d"). */
static void format_integer(lua_State *L, int arg, const char *start, const char *letter)
{
    char conversion[16], digits[128];
    lua_Number number = lua_tonumber(L, arg);
    bool is_signed = *letter == 'd' || *letter == 'i';
    unsigned long long bits =
        is_signed ? (uint64_t)redis_truncated(number) : redis_unsigned(number);
    snprintf(conversion, sizeof(conversion), "%.*sll%c", (int)(letter - start), start, *letter);
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral" /* find_letter has checked the format */
    snprintf(digits, sizeof(digits), conversion, bits);
#pragma GCC diagnostic pop
    lua_pushstring(L, digits);
    lua_replace(L, arg);
}

/* Lua casts numbers to `long` with results that depend on the machine, as in ("%x"):format(-1). So
 * integers are formatted here, and Lua gets them as strings. */
static int l_format(lua_State *L)
{
    size_t size;
    const char *at = luaL_checklstring(L, 1, &size), *end = at + size;
    Text *format = redis_scratch(L);
    for (int arg = 2; arg <= lua_gettop(L);) {
        const char *start = memchr(at, '%', (size_t)(end - at));
        const char *letter = start ? find_letter(start) : NULL;
        if (!letter) break;
        bool is_integer = strchr("diouxX", *letter) && lua_isnumber(L, arg);
        text_append_bytes(format, at, (uint32_t)((is_integer ? start : letter + 1) - at));
        if (is_integer) {
            text_append_bytes(format, "%s", 2);
            format_integer(L, arg, start, letter);
        } else if (strchr("eEfgG", *letter) && lua_isnumber(L, arg)) {
            lua_pushnumber(L, with_fixed_nan(lua_tonumber(L, arg)));
            lua_replace(L, arg);
        }
        arg += *letter != '%';
        at = letter + 1;
    }
    text_append_bytes(format, at, (uint32_t)(end - at));
    lua_pushlstring(L, text_chars(format), format->size);
    lua_replace(L, 1);
    return call_original(L);
}

/* --- tables: hook_lua_rawgeti would end these too, but only after seconds --- */

/* Guards a function of `table` against a sparse table, whose length can be far more than its number of elements. */
static int l_checked_length(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    if (lua_objlen(L, 1) > REDIS_MEMORY_MAX / 16) return luaL_error(L, "too many elements");
    return call_original(L);
}

static int l_insert(lua_State *L)
{
    if (lua_gettop(L) != 3 || !lua_istable(L, 1)) return call_original(L);
    int64_t position = luaL_checkint(L, 2);
    if (position < 0) redis_charge(L, (uint64_t)-position / 2);
    return l_checked_length(L);
}

void redis_library_open(lua_State *L)
{
    static const struct {
        const char *library, *name;
        lua_CFunction function;
    } replacements[] = {{"_G", "tostring", l_tostring},
                        {"_G", "tonumber", l_tonumber},
                        {"_G", "unpack", l_unpack},
                        {"_G", "loadstring", l_loadstring},
                        {"_G", "load", l_load},
                        {"_G", "gcinfo", l_gcinfo},
                        {"_G", "collectgarbage", l_collectgarbage},
                        {"math", "random", l_random},
                        {"math", "randomseed", l_randomseed},
                        {"string", "rep", l_rep},
                        {"string", "format", l_format},
                        {"table", "insert", l_insert},
                        {"table", "foreachi", l_checked_length},
                        {"table", "remove", l_checked_length},
                        {"table", "sort", l_checked_length}};
    for (size_t i = 0; i < ARRAY_LENGTH(replacements); i++) {
        lua_getfield(L, -1, replacements[i].library);
        lua_getfield(L, -1, replacements[i].name);
        lua_pushcclosure(L, replacements[i].function, 1);
        lua_setfield(L, -2, replacements[i].name);
        lua_pop(L, 1);
    }
}
