/* redis_library.c -- the functions of Lua's libraries that take or give something else in Lua 5.1,
 * which redis-server embeds, than in 5.4: numbers are cut to whole ones where these are wanted and
 * written without ".0", tables may be filled beyond their end, unpack knows a limit. */
#include "lua/eval/redis.h"
#include "lua/stdlib/elementary.h"
#include "sim/base/array.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define RESULTS_MAX  8000 /* LUAI_MAXCSTACK: values that a function of C may have */
#define OPTION_MAX   512  /* bytes that one option of a format gives, but for long texts */
#define OPTION_CHARS 10

/* --- functions that stay as they are, with arguments as 5.1 takes them --- */

/* Upvalues: the function, and a letter for each argument: 'i' a whole number, 's' a text, '.'
 * anything. It is called directly, so that its errors tell our name and place. */
static int call_adapted(lua_State *L)
{
    int top = lua_gettop(L);
    const char *kinds = lua_tostring(L, lua_upvalueindex(2));
    for (int i = 1; i <= top && kinds[i - 1]; i++) {
        if (kinds[i - 1] == '.' || !lua_isnumber(L, i)) continue;
        if (kinds[i - 1] == 's') {
            if (lua_type(L, i) == LUA_TNUMBER) redis_number_to_text(L, i);
            continue;
        }
        lua_pushinteger(L, redis_truncated(lua_tonumber(L, i)));
        lua_replace(L, i);
    }
    return lua_tocfunction(L, lua_upvalueindex(1))(L);
}

static void adapt(lua_State *L, const char *name, const char *kinds)
{
    lua_getfield(L, -1, name);
    lua_pushstring(L, kinds);
    lua_pushcclosure(L, call_adapted, 2);
    lua_setfield(L, -2, name);
}

/* --- the base library --- */

static int l_tostring(lua_State *L)
{
    luaL_checkany(L, 1);
    lua_settop(L, 1);
    if (luaL_callmeta(L, 1, "__tostring")) return 1;
    if (lua_type(L, 1) == LUA_TNUMBER) redis_number_to_text(L, 1);
    else if (lua_islightuserdata(L, 1)) lua_pushliteral(L, "userdata: (nil)"); /* cjson.null */
    else if (lua_type(L, 1) >= LUA_TTABLE)
        lua_pushfstring(L, "%s: 0x000000000000", luaL_typename(L, 1)); /* addresses differ */
    else luaL_tolstring(L, 1, NULL);
    return 1;
}

static int l_tonumber(lua_State *L)
{
    lua_Integer base = redis_optional_integer(L, 2, 10);
    char *end = NULL;
    if (base == 10) {
        lua_Number value;
        luaL_checkany(L, 1);
        if (redis_to_number(L, 1, &value)) lua_pushnumber(L, value);
        else lua_pushnil(L);
        return 1;
    }
    const char *text = redis_check_text(L, 1, NULL);
    luaL_argcheck(L, base >= 2 && base <= 36, 2, "base out of range");
    unsigned long long number = strtoull(text, &end, (int)base);
    if (end != text && redis_only_blanks(end)) lua_pushnumber(L, (lua_Number)number);
    else lua_pushnil(L);
    return 1;
}

static int l_error(lua_State *L)
{
    lua_Integer level = redis_optional_integer(L, 2, 1);
    lua_settop(L, 1);
    if (lua_type(L, 1) == LUA_TNUMBER) redis_number_to_text(L, 1);
    if (lua_type(L, 1) == LUA_TSTRING && level > 0) {
        luaL_where(L, (int)level);
        lua_insert(L, 1);
        lua_concat(L, 2);
    }
    return lua_error(L);
}

/* What is wrong is told by a text. */
static int l_assert(lua_State *L)
{
    luaL_checkany(L, 1);
    if (lua_toboolean(L, 1)) return lua_gettop(L);
    return luaL_error(L, "%s",
                      lua_isnoneornil(L, 2) ? "assertion failed!" : redis_check_text(L, 2, NULL));
}

static int l_unpack(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    lua_Integer first = redis_optional_integer(L, 2, 1);
    lua_Integer last =
        lua_isnoneornil(L, 3) ? (lua_Integer)lua_rawlen(L, 1) : redis_check_integer(L, 3);
    if (first > last) return 0;
    uint64_t count = (uint64_t)last - (uint64_t)first + 1;
    if (count > (uint64_t)(RESULTS_MAX - lua_gettop(L)) || !lua_checkstack(L, (int)count))
        return luaL_error(L, "too many results to unpack");
    for (lua_Integer i = first; i < last; i++) lua_rawgeti(L, 1, i);
    lua_rawgeti(L, 1, last);
    return (int)count;
}

/* --- strings --- */

static int l_rep(lua_State *L)
{
    size_t size;
    const char *text = redis_check_text(L, 1, &size);
    lua_Integer count = redis_check_integer(L, 2);
    luaL_Buffer out;
    if (count < 0 || size == 0) count = 0;
    if (size > 0 && (size_t)count > REDIS_MEMORY_MAX / size)
        return luaL_error(L, "resulting string too large");
    redis_charge(L, (uint64_t)size * (uint64_t)count / 64);
    char *to = luaL_buffinitsize(L, &out, size * (size_t)count);
    for (lua_Integer i = 0; i < count; i++) memcpy(to + (size_t)i * size, text, size);
    luaL_pushresultsize(&out, size * (size_t)count);
    return 1;
}

static int l_char(lua_State *L)
{
    int count = lua_gettop(L);
    luaL_Buffer out;
    char *to = luaL_buffinitsize(L, &out, (size_t)count);
    for (int i = 1; i <= count; i++) {
        lua_Integer code = redis_check_integer(L, i);
        luaL_argcheck(L, code >= 0 && code <= 255, i, "invalid value");
        to[i - 1] = (char)code;
    }
    luaL_pushresultsize(&out, (size_t)count);
    return 1;
}

static void add_quoted(lua_State *L, int arg, Text *out)
{
    size_t size;
    const char *at = redis_check_text(L, arg, &size), *end = at + size;
    text_append_bytes(out, "\"", 1);
    for (; at < end; at++) {
        if (*at == '"' || *at == '\\' || *at == '\n') text_append_bytes(out, "\\", 1);
        if (*at == '\r') text_append_bytes(out, "\\r", 2);
        else if (*at == '\0') text_append_bytes(out, "\\000", 4);
        else text_append_bytes(out, at, 1);
    }
    text_append_bytes(out, "\"", 1);
}

/* Copies "%-5.2" of `*at`, which moves on to the letter. */
static void take_option(lua_State *L, const char **at, char *option)
{
    const char *start = *at, *p = start;
    while (*p && strchr("-+ #0", *p)) p++;
    if (p - start >= 6) luaL_error(L, "invalid format (repeated flags)");
    for (int i = 0; i < 2 && *p >= '0' && *p <= '9'; i++) p++;
    if (*p == '.') {
        p++;
        for (int i = 0; i < 2 && *p >= '0' && *p <= '9'; i++) p++;
    }
    if (*p >= '0' && *p <= '9') luaL_error(L, "invalid format (width or precision too long)");
    snprintf(option, OPTION_CHARS + 4, "%%%.*s", (int)(p - start), start);
    *at = p;
}

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral" /* the option is checked by take_option */
static void add_number(lua_State *L, int arg, char letter, char *option, Text *out)
{
    char item[OPTION_MAX];
    lua_Number number = luaL_checknumber(L, arg);
    size_t size = strlen(option);
    int written;
    if (strchr("eEfgG", letter)) {
        snprintf(option + size, 4, "%c", letter);
        if (isnan(number)) number = copysign(number, -1.0); /* as redis_number_to_text */
        written = snprintf(item, sizeof(item), option, number);
    } else if (letter == 'd' || letter == 'i') {
        snprintf(option + size, 4, "ll%c", letter);
        written = snprintf(item, sizeof(item), option, (long long)redis_truncated(number));
    } else {
        snprintf(option + size, 4, "ll%c", letter);
        written = snprintf(item, sizeof(item), option, (unsigned long long)redis_unsigned(number));
    }
    text_append_bytes(out, item, (uint32_t)written);
}

static void add_text(lua_State *L, int arg, char *option, Text *out)
{
    char item[OPTION_MAX];
    size_t size;
    const char *text = redis_check_text(L, arg, &size);
    if (!strchr(option, '.') && size >= 100) { /* too long to be formatted */
        text_append_bytes(out, text, (uint32_t)size);
        return;
    }
    snprintf(option + strlen(option), 2, "s");
    int written = snprintf(item, sizeof(item), option, text);
    text_append_bytes(out, item, (uint32_t)written);
}

static void add_letter(lua_State *L, int arg, char *option, Text *out)
{
    char item[OPTION_MAX];
    snprintf(option + strlen(option), 2, "c");
    int written = snprintf(item, sizeof(item), option, (int)redis_check_integer(L, arg));
    text_append_bytes(out, item, (uint32_t)written);
}
#pragma GCC diagnostic pop

static int l_format(lua_State *L)
{
    size_t size;
    int arg = 1, top = lua_gettop(L);
    const char *at = redis_check_text(L, 1, &size), *end = at + size;
    Text *out = redis_scratch(L);
    while (at < end) {
        char option[OPTION_CHARS + 8];
        if (*at != '%' || at[1] == '%') {
            text_append_bytes(out, at, 1);
            at += *at == '%' ? 2 : 1;
            continue;
        }
        at++;
        if (++arg > top) luaL_argerror(L, arg, "no value");
        redis_check_size(L, out);
        take_option(L, &at, option);
        char letter = *at++;
        if (letter && strchr("dioxXueEfgG", letter)) add_number(L, arg, letter, option, out);
        else if (letter == 'c') add_letter(L, arg, option, out);
        else if (letter == 's') add_text(L, arg, option, out);
        else if (letter == 'q') add_quoted(L, arg, out);
        else return luaL_error(L, "invalid option '%%%c' to 'format'", letter);
    }
    lua_pushlstring(L, text_chars(out), out->size);
    return 1;
}

/* --- tables: 5.1 looks at the table itself, never at its metatable --- */

static lua_Integer check_table(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    return (lua_Integer)lua_rawlen(L, 1);
}

static int l_insert(lua_State *L)
{
    lua_Integer end = check_table(L) + 1, at = end;
    redis_refuse_readonly(L, 1);
    if (lua_gettop(L) == 3) {
        at = redis_check_integer(L, 2);
        if (at > end) end = at;
        redis_charge(L, ((uint64_t)end - (uint64_t)at) / 4);
        for (lua_Integer i = end; i > at; i--) {
            lua_rawgeti(L, 1, i - 1);
            lua_rawseti(L, 1, i);
        }
    } else if (lua_gettop(L) != 2) {
        return luaL_error(L, "wrong number of arguments to 'insert'");
    }
    lua_rawseti(L, 1, at);
    return 0;
}

static int l_remove(lua_State *L)
{
    lua_Integer end = check_table(L), at = redis_optional_integer(L, 2, end);
    redis_refuse_readonly(L, 1);
    if (at < 1 || at > end) return 0;
    lua_rawgeti(L, 1, at);
    redis_charge(L, (uint64_t)(end - at) / 4);
    for (; at < end; at++) {
        lua_rawgeti(L, 1, at + 1);
        lua_rawseti(L, 1, at);
    }
    lua_pushnil(L);
    lua_rawseti(L, 1, end);
    return 1;
}

static int l_setn(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TTABLE);
    return luaL_error(L, "'setn' is obsolete");
}

static int l_concat(lua_State *L)
{
    size_t between_size, size;
    lua_Integer last = check_table(L);
    lua_settop(L, 4);
    if (lua_isnil(L, 2)) lua_pushliteral(L, "");
    else lua_pushvalue(L, 2);
    const char *between = redis_check_text(L, 5, &between_size);
    lua_Integer first = redis_optional_integer(L, 3, 1);
    last = redis_optional_integer(L, 4, last);
    Text *out = redis_scratch(L);
    for (lua_Integer i = first; i <= last; i++) {
        lua_rawgeti(L, 1, i);
        if (lua_type(L, -1) == LUA_TNUMBER) redis_number_to_text(L, -1);
        if (lua_type(L, -1) != LUA_TSTRING)
            return luaL_error(L, "invalid value (%s) at index %d in table for 'concat'",
                              luaL_typename(L, -1), (int)i);
        const char *text = lua_tolstring(L, -1, &size);
        text_append_bytes(out, text, (uint32_t)size);
        if (i < last) text_append_bytes(out, between, (uint32_t)between_size);
        redis_charge(L, 1 + (size + between_size) / 64);
        redis_check_size(L, out);
        lua_pop(L, 1);
    }
    lua_pushlstring(L, text_chars(out), out->size);
    return 1;
}

/* --- mathematics --- */

#define DEGREE (3.14159265358979323846 / 180.0)

static double to_degrees(double x)
{
    return x / DEGREE;
}

static double to_radians(double x)
{
    return x * DEGREE;
}

static const struct {
    const char *name;
    double (*compute)(double);
} of_one[] = {{"abs", fabs},
              {"acos", elementary_acos},
              {"asin", elementary_asin},
              {"atan", elementary_atan},
              {"ceil", ceil},
              {"cos", elementary_cos},
              {"cosh", elementary_cosh},
              {"exp", elementary_exp},
              {"floor", floor},
              {"log", elementary_log},
              {"log10", elementary_log10},
              {"sin", elementary_sin},
              {"sinh", elementary_sinh},
              {"sqrt", sqrt},
              {"tan", elementary_tan},
              {"tanh", elementary_tanh},
              {"deg", to_degrees},
              {"rad", to_radians}};

/* The upvalue: which of them. */
static int l_of_one(lua_State *L)
{
    lua_Integer index = lua_tointeger(L, lua_upvalueindex(1));
    lua_pushnumber(L, of_one[index].compute(luaL_checknumber(L, 1)));
    return 1;
}

static int l_pow(lua_State *L)
{
    lua_pushnumber(L, elementary_pow(luaL_checknumber(L, 1), luaL_checknumber(L, 2)));
    return 1;
}

static int l_fmod(lua_State *L)
{
    lua_pushnumber(L, fmod(luaL_checknumber(L, 1), luaL_checknumber(L, 2)));
    return 1;
}

static int l_atan2(lua_State *L)
{
    lua_pushnumber(L, elementary_atan2(luaL_checknumber(L, 1), luaL_checknumber(L, 2)));
    return 1;
}

static int l_frexp(lua_State *L)
{
    int exponent;
    lua_pushnumber(L, frexp(luaL_checknumber(L, 1), &exponent));
    lua_pushinteger(L, exponent);
    return 2;
}

static int l_ldexp(lua_State *L)
{
    lua_pushnumber(L, ldexp(luaL_checknumber(L, 1), (int)redis_check_integer(L, 2)));
    return 1;
}

static int l_modf(lua_State *L)
{
    lua_Number whole, part = modf(luaL_checknumber(L, 1), &whole);
    lua_pushnumber(L, whole);
    lua_pushnumber(L, part);
    return 2;
}

static int extreme(lua_State *L, bool most)
{
    int count = lua_gettop(L);
    lua_Number best = luaL_checknumber(L, 1);
    for (int i = 2; i <= count; i++) {
        lua_Number x = luaL_checknumber(L, i);
        if (most ? x > best : x < best) best = x;
    }
    lua_pushnumber(L, best);
    return 1;
}

static int l_max(lua_State *L)
{
    return extreme(L, true);
}

static int l_min(lua_State *L)
{
    return extreme(L, false);
}

/* --- putting it together --- */

static void open_math(lua_State *L)
{
    static const luaL_Reg functions[] = {{"pow", l_pow},     {"fmod", l_fmod},   {"mod", l_fmod},
                                         {"atan2", l_atan2}, {"frexp", l_frexp}, {"ldexp", l_ldexp},
                                         {"modf", l_modf},   {"max", l_max},     {"min", l_min},
                                         {NULL, NULL}};
    lua_getfield(L, -1, "math");
    luaL_setfuncs(L, functions, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(of_one); i++) {
        lua_pushinteger(L, (lua_Integer)i);
        lua_pushcclosure(L, l_of_one, 1);
        lua_setfield(L, -2, of_one[i].name);
    }
    lua_pop(L, 1);
}

/* The globals are on top; pattern_open has been there. */
void redis_library_open(lua_State *L)
{
    static const luaL_Reg base[] = {{"tostring", l_tostring}, {"tonumber", l_tonumber},
                                    {"error", l_error},       {"assert", l_assert},
                                    {"unpack", l_unpack},     {NULL, NULL}};
    static const luaL_Reg strings[] = {
        {"rep", l_rep}, {"char", l_char}, {"format", l_format}, {NULL, NULL}};
    static const luaL_Reg tables[] = {{"insert", l_insert},
                                      {"remove", l_remove},
                                      {"concat", l_concat},
                                      {"setn", l_setn},
                                      {NULL, NULL}};
    static const char *const adapted[][2] = {
        {"sub", "sii"},   {"byte", "sii"}, {"len", "s"},     {"lower", "s"},   {"upper", "s"},
        {"reverse", "s"}, {"find", "ssi"}, {"match", "ssi"}, {"gmatch", "ss"}, {"gsub", "sssi"}};
    luaL_setfuncs(L, base, 0);
    adapt(L, "select", "i");
    lua_getfield(L, -1, "string");
    luaL_setfuncs(L, strings, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(adapted); i++) adapt(L, adapted[i][0], adapted[i][1]);
    lua_pop(L, 1);
    lua_getfield(L, -1, "table");
    luaL_setfuncs(L, tables, 0);
    lua_pop(L, 1);
    open_math(L);
}
