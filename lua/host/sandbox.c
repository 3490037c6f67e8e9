/* sandbox.c -- what a script may see of Lua: no files, no clock, no code from text, no addresses,
 * no order by hash, and nothing that runs for long out of reach of the limit on steps.
 *
 * What is replaced, and why:
 *   tostring, string.format   would show addresses, which differ in every run
 *   math.random               draws from the run's seed
 *   find, match, gmatch, gsub  could search for ever (pattern.c)
 *   setmetatable              refuses __gc, which runs at the collector's pleasure and past all
 *                             limits, and __mode, which makes entries vanish at its pleasure
 *   table.*, pairs            are in lua/api: table.sort of Lua asks the clock, and pairs visits
 *                             keys in an order that differs in every run
 *   math.exp, math.sin, ...   give the same bits on every machine (arithmetic.c)
 * All functions written in C count their work as steps (meter.c).
 * xpcall is gone because its handler runs where no limit holds; pcall cannot hide a limit. */
#include "lua/host/arithmetic.h"
#include "lua/host/host.h"
#include "lua/stdlib/meter.h"
#include "lua/stdlib/pattern.h"

#include <math.h>
#include <string.h>

static const char *const removed[] = {"dofile",         "load",   "loadfile", "require",
                                      "collectgarbage", "rawlen", "rawequal", "warn",
                                      "print",          "xpcall", "_VERSION"};
static const char *const removed_strings[] = {"dump", "pack", "unpack", "packsize"};

static const Meter meter = {.charge = host_charge, .values_per_step = 4, .bytes_per_step = 16};

/* The sign of a NaN depends on the processor; 0/0 has it set on x86. */
static void normalize_nan(lua_State *L, int arg)
{
    if (lua_type(L, arg) != LUA_TNUMBER || !isnan(lua_tonumber(L, arg))) return;
    lua_pushnumber(L, copysign(lua_tonumber(L, arg), -1.0));
    lua_replace(L, arg);
}

static int l_tostring(lua_State *L)
{
    luaL_checkany(L, 1);
    normalize_nan(L, 1);
    int type = lua_type(L, 1);
    if (luaL_callmeta(L, 1, "__tostring")) {
        if (!lua_isstring(L, -1)) return host_error(L, "__tostring must return a string");
        return 1;
    }
    if (type == LUA_TNUMBER || type == LUA_TSTRING || type == LUA_TBOOLEAN || type == LUA_TNIL) {
        luaL_tolstring(L, 1, NULL);
    } else if (type == LUA_TTABLE) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, host_of(L)->table_text);
        lua_pushvalue(L, 1);
        lua_call(L, 1, 1);
    } else {
        lua_pushstring(L, luaL_typename(L, 1));
    }
    return 1;
}

/* math.random with Lua's own meanings of its arguments, from the run's seed. */
static int l_random(lua_State *L)
{
    Rng *rng = &host_of(L)->rng;
    int count = lua_gettop(L);
    if (count == 0) {
        lua_pushnumber(L, (lua_Number)(rng_next(rng) >> 11) * (1.0 / 9007199254740992.0));
        return 1;
    }
    lua_Integer low = count == 1 ? 1 : luaL_checkinteger(L, 1);
    lua_Integer high = luaL_checkinteger(L, count == 1 ? 1 : 2);
    if (count > 2) return host_error(L, "math.random takes at most two arguments");
    if (low > high)
        return host_error(L, "math.random(%lld, %lld): the interval is empty", (long long)low,
                          (long long)high);
    uint64_t width = (uint64_t)high - (uint64_t)low + 1;
    uint64_t value = width == 0 ? rng_next(rng) : rng_below64(rng, width);
    lua_pushinteger(L, (lua_Integer)((uint64_t)low + value));
    return 1;
}

/* Calls Lua's own function, the first upvalue, with all arguments. It does not know its name when
 * called from C: a message gets name and place here. */
static int call_wrapped(lua_State *L, const char *name)
{
    lua_pushvalue(L, lua_upvalueindex(1));
    lua_insert(L, 1);
    int status = lua_pcall(L, lua_gettop(L) - 1, 1, 0);
    if (status == LUA_OK) return 1;
    if (status == LUA_ERRMEM)
        return host_error(L, "the scenario exceeds the memory limit of %d MiB",
                          (int)(MEMORY_MAX >> 20));
    const char *text = lua_tostring(L, -1);
    if (!text) return lua_error(L);
    luaL_gsub(L, text, "'?'", lua_pushfstring(L, "'%s'", name));
    return host_error(L, "%s", lua_tostring(L, -1));
}

/* string.rep is bounded by the limit on memory, but must not come near it by one call. */
static int l_rep(lua_State *L)
{
    size_t size = 0, between = 0;
    luaL_checklstring(L, 1, &size);
    lua_Integer count = luaL_checkinteger(L, 2);
    luaL_optlstring(L, 3, "", &between);
    if (count > 0 && size + between > 0 && (size_t)count > MEMORY_MAX / 8 / (size + between)) {
        return host_error(L, "string.rep: the result would exceed %d MiB", (int)(MEMORY_MAX >> 23));
    }
    if (size + between == 0) { /* Lua would copy nothing, `count` times */
        lua_pushliteral(L, "");
        return 1;
    }
    return call_wrapped(L, "rep");
}

/* table.concat may read any number of empty texts through __index, without using memory. */
static int l_concat(lua_State *L)
{
    luaL_Buffer out;
    size_t between_size;
    luaL_checktype(L, 1, LUA_TTABLE);
    const char *between = luaL_optlstring(L, 2, "", &between_size);
    lua_Integer first = luaL_optinteger(L, 3, 1);
    lua_Integer last = lua_isnoneornil(L, 4) ? luaL_len(L, 1) : luaL_checkinteger(L, 4);
    bool has_metatable = lua_getmetatable(L, 1);
    luaL_buffinit(L, &out);
    for (lua_Integer i = first; i <= last; i++) {
        int type = lua_geti(L, 1, i);
        host_charge(L, type == LUA_TNUMBER || has_metatable ? 8 : 1);
        if (!lua_isstring(L, -1))
            return luaL_error(L, "invalid value (%s) at index %I in table for 'concat'",
                              luaL_typename(L, -1), i);
        luaL_addvalue(&out);
        if (i == last) break;
        luaL_addlstring(&out, between, between_size);
    }
    luaL_pushresult(&out);
    return 1;
}

/* The functions of utf8 take time for the bytes that they pass over. Upvalue: Lua's own function. */
static int call_for_range(lua_State *L, lua_Integer first, lua_Integer last)
{
    lua_Integer size = (lua_Integer)host_text(L, 1).size;
    if (first < 0) first += size + 1;
    if (last < 0) last += size + 1;
    if (first > 0 && first < last && last <= size) host_charge(L, (uint64_t)(last - first) / 8);
    return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

static int l_utf8_len(lua_State *L)
{
    return call_for_range(L, luaL_optinteger(L, 2, 1), luaL_optinteger(L, 3, -1));
}

static int l_utf8_codepoint(lua_State *L)
{
    return call_for_range(L, luaL_optinteger(L, 2, 1), luaL_optinteger(L, 3, 0));
}

static int l_utf8_offset(lua_State *L)
{
    lua_Integer size = (lua_Integer)host_text(L, 1).size;
    lua_Integer from = luaL_optinteger(L, 3, luaL_checkinteger(L, 2) >= 0 ? 1 : size + 1);
    int results = lua_tocfunction(L, lua_upvalueindex(1))(L);
    if (from < 0) from += size + 1;
    lua_Integer passed = lua_isinteger(L, -results) ? lua_tointeger(L, -results) - from : size;
    host_charge(L, (uint64_t)(passed < 0 ? -passed : passed) / 8);
    return results;
}

static int next_code(lua_State *L)
{
    Slice text = host_text(L, 1);
    uint64_t from = (uint64_t)lua_tointeger(L, 2), at = from;
    while (at < text.size && (text.chars[at] & 0xC0) == 0x80) at++;
    host_charge(L, (at - from + lua_rawlen(L, 2)) / 8);
    return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

static int l_utf8_codes(lua_State *L)
{
    int results = lua_tocfunction(L, lua_upvalueindex(1))(L);
    lua_pushvalue(L, -results);
    lua_pushcclosure(L, next_code, 1);
    lua_replace(L, -results - 1);
    return results;
}

/* The letter of the next conversion in a format from `*at` on; 0 when there is none. */
static char next_conversion(const char **at, const char *end)
{
    for (; *at < end; (*at)++) {
        if (**at != '%') continue;
        (*at)++;
        if (*at < end && **at == '%') continue;
        while (*at < end && strchr("-+ #0.123456789", **at)) (*at)++;
        if (*at < end) return *(*at)++;
    }
    return '\0';
}

/* string.format without %p; tables and functions show as tostring has them, never with an address. */
static int l_format(lua_State *L)
{
    size_t size;
    const char *at = luaL_checklstring(L, 1, &size), *end = at + size;
    int arguments = lua_gettop(L);
    for (int arg = 2; arg <= arguments; arg++) {
        char letter = next_conversion(&at, end);
        if (letter == 'p')
            return host_error(
                L, "string.format: %%p is not supported, because addresses are not deterministic");
        if (letter && strchr("eEfFgG", letter))
            host_charge(L, fabs(lua_tonumber(L, arg)) < 1e20 ? 20 : 400); /* for its digits */
        normalize_nan(L, arg);
        if (letter != 's' || lua_type(L, arg) <= LUA_TSTRING) continue;
        lua_pushcfunction(L, l_tostring);
        lua_pushvalue(L, arg);
        lua_call(L, 1, 1);
        lua_replace(L, arg);
    }
    return call_wrapped(L, "format");
}

int sandbox_count_places(const char *format, size_t size)
{
    int count = 0;
    const char *at = format;
    while (next_conversion(&at, format + size)) count++;
    return count;
}

static bool has_raw(lua_State *L, int arg, const char *name)
{
    lua_pushstring(L, name);
    lua_rawget(L, arg);
    bool has = !lua_isnil(L, -1);
    lua_pop(L, 1);
    return has;
}

static int l_setmetatable(lua_State *L)
{
    static const char *const refused[] = {"__gc", "__mode"};
    for (size_t i = 0; lua_istable(L, 2) && i < ARRAY_LENGTH(refused); i++) {
        if (has_raw(L, 2, refused[i])) {
            return host_error(L, "setmetatable: \"%s\" is not supported in a scenario", refused[i]);
        }
    }
    lua_settop(L, 2);
    return call_wrapped(L, "setmetatable");
}

/* Replaces field `name` of the table on top by a function that knows the old one. */
static void wrap(lua_State *L, const char *name, lua_CFunction function)
{
    lua_getfield(L, -1, name);
    lua_pushcclosure(L, function, 1);
    lua_setfield(L, -2, name);
}

static void remove_fields(lua_State *L, const char *const *names, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        lua_pushnil(L);
        lua_setfield(L, -2, names[i]);
    }
}

static int fail_pattern(lua_State *L, const char *sentence)
{
    return host_error(L, "%s", sentence);
}

/* Pushes a shallow copy of the table at the absolute index `from`. */
static void push_copy(lua_State *L, int from)
{
    lua_newtable(L);
    for (lua_pushnil(L); lua_next(L, from) != 0; lua_rawset(L, -4)) {
        lua_pushvalue(L, -2);
        lua_insert(L, -2);
    }
}

static void open_strings(lua_State *L)
{
    static const PatternHost patterns = {.charge = host_charge, .fail = fail_pattern};
    luaL_requiref(L, LUA_STRLIBNAME, luaopen_string, 1);
    remove_fields(L, removed_strings, ARRAY_LENGTH(removed_strings));
    pattern_open(L, &patterns);
    wrap(L, "rep", l_rep);
    wrap(L, "format", l_format);
    meter_functions(L, &meter);
    /* Methods of texts, ("x"):rep(3), come from a copy: whatever a script does to its table
     * `string`, the calls in lua/api stay what they are. */
    lua_pushliteral(L, "");
    lua_getmetatable(L, -1);
    meter_functions(L, &meter); /* arithmetic reads a text as a number */
    push_copy(L, lua_gettop(L) - 2);
    lua_setfield(L, -2, "__index");
    lua_pushboolean(L, 0);
    lua_setfield(L, -2, "__metatable");
    lua_pop(L, 3);
}

static void open_math(lua_State *L)
{
    static const char *const seeds[] = {"randomseed"};
    luaL_requiref(L, LUA_MATHLIBNAME, luaopen_math, 1);
    lua_pushcfunction(L, l_random);
    lua_setfield(L, -2, "random");
    remove_fields(L, seeds, ARRAY_LENGTH(seeds));
    arithmetic_open(L);
    meter_functions(L, &meter);
    lua_pop(L, 1);
}

static void open_utf8(lua_State *L)
{
    luaL_requiref(L, LUA_UTF8LIBNAME, luaopen_utf8, 1);
    wrap(L, "len", l_utf8_len);
    wrap(L, "codepoint", l_utf8_codepoint);
    wrap(L, "offset", l_utf8_offset);
    wrap(L, "codes", l_utf8_codes);
    meter_functions(L, &meter);
    lua_pop(L, 1);
}

/* A script can add __mode to a metatable after setmetatable, and Lua has no way to intercept that. But
 * the collector looks the field up by the address of one interned string, which lives as long as the
 * state. With its bytes changed, every "__mode" that a script makes is another string, and no table
 * becomes weak. tests/scenarios/scripts/good/sandbox.lua checks this with the Lua that is linked. */
static void disable_weak_tables(lua_State *L)
{
    char *name = (char *)(uintptr_t)lua_pushliteral(L, "__mode");
    memcpy(name, "\xff\x01\xfe\x02\xfd\x03", 6);
    lua_pop(L, 1);
}

void sandbox_open(lua_State *L)
{
    static const char *const api_only[] = {"next", "rawset", "rawget", "_G"};
    static const char *const libraries[] = {"math", "string", "table", "utf8"};
    disable_weak_tables(L);
    luaL_requiref(L, LUA_GNAME, luaopen_base, 1);
    remove_fields(L, removed, ARRAY_LENGTH(removed));
    lua_pushcfunction(L, l_tostring);
    lua_setfield(L, -2, "tostring");
    wrap(L, "setmetatable", l_setmetatable);
    meter_functions(L, &meter);
    lua_pop(L, 1);
    luaL_requiref(L, LUA_TABLIBNAME, luaopen_table, 1);
    lua_pushcfunction(L, l_concat);
    lua_setfield(L, -2, "concat");
    meter_functions(L, &meter);
    lua_pop(L, 1);
    open_utf8(L);
    open_strings(L);
    open_math(L);
    lua_pushglobaltable(L);
    push_copy(L, lua_gettop(L));
    for (size_t i = 0; i < ARRAY_LENGTH(libraries); i++) {
        lua_getfield(L, -1, libraries[i]);
        push_copy(L, lua_gettop(L));
        lua_setfield(L, -3, libraries[i]);
        lua_pop(L, 1);
    }
    lua_insert(L, -2);
    remove_fields(L, api_only, ARRAY_LENGTH(api_only));
    lua_pop(L, 1);
}

void sandbox_meter_core(lua_State *L)
{
    static const Meter of_core = {.charge = host_charge, .values_per_step = 4, .bytes_per_step = 8};
    meter_functions(L, &of_core);
}
