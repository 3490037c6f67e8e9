/* redis_operators.c -- operators that Lua 5.1 computes in another way than 5.4: `..`, `%`, and
 * arithmetic with texts; with the errors of 5.1. redis_parser.c puts calls of the function
 * REDIS_JOIN into the script for the first two. */
#include "lua/eval/redis.h"
#include "sim/base/array.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* The part that cannot be used, with its name of the list "name|name|...". */
static int refuse_part(lua_State *L, int part, const char *what)
{
    const char *name = lua_tostring(L, 1);
    if (*name == '%') name++;
    for (int i = 2; i < part; i++) name = strchr(name, '|') + 1;
    int size = (int)(strchr(name, '|') - name);
    const char *type = luaL_typename(L, part);
    if (size == 0) return luaL_error(L, "attempt to %s a %s value", what, type);
    lua_pushlstring(L, name, (size_t)size);
    return luaL_error(L, "attempt to %s %s (a %s value)", what, lua_tostring(L, -1), type);
}

/* a % b as 5.1 computes it; the list of names begins with '%'. */
static int remainder_of(lua_State *L)
{
    lua_Number a, b;
    lua_settop(L, 3);
    bool first = redis_to_number(L, 2, &a);
    if (first && redis_to_number(L, 3, &b)) {
        lua_pushnumber(L, a - floor(a / b) * b);
        return 1;
    }
    for (int i = 2; i <= 3; i++) {
        if (luaL_getmetafield(L, i, "__mod") == LUA_TNIL) continue;
        lua_pushvalue(L, 2);
        lua_pushvalue(L, 3);
        lua_call(L, 2, 1);
        return 1;
    }
    return refuse_part(L, first ? 3 : 2, "perform arithmetic on");
}

/* Joins from the right, as ".." does; other values than texts and numbers may know how
 * (__concat). */
static int l_join(lua_State *L)
{
    int count = lua_gettop(L);
    bool plain = true;
    if (*lua_tostring(L, 1) == '%') return remainder_of(L);
    for (int i = 2; i <= count; i++) {
        if (lua_type(L, i) == LUA_TNUMBER) redis_number_to_text(L, i);
        else plain &= lua_type(L, i) == LUA_TSTRING;
    }
    if (plain) {
        lua_concat(L, count - 1);
        return 1;
    }
    for (int i = count; i > 2; i--) {
        bool left = lua_type(L, i - 1) == LUA_TSTRING, right = lua_type(L, i) == LUA_TSTRING;
        bool known = left && right;
        for (int j = i - 1; j <= i && !known; j++) {
            known = luaL_getmetafield(L, j, "__concat") != LUA_TNIL;
            if (known) lua_pop(L, 1);
        }
        if (!known) return refuse_part(L, left ? i : i - 1, "concatenate");
        lua_concat(L, 2);
        if (lua_type(L, -1) == LUA_TNUMBER) redis_number_to_text(L, i - 1);
    }
    return 1;
}

void redis_push_join(lua_State *L)
{
    lua_pushcclosure(L, l_join, 1);
}

/* --- arithmetic with texts: 5.4 leaves it to their metatable --- */

/* What the parser noted about this operator in the line that runs; "" if it has no name. */
static const char *operand_name(lua_State *L, char sign, int side)
{
    lua_Debug where;
    const char *name, *list = NULL;
    if (!lua_getstack(L, 1, &where) || !lua_getinfo(L, "fl", &where) || lua_iscfunction(L, -1))
        return "";
    for (int i = 1; !list && (name = lua_getupvalue(L, -1, i)) != NULL; i++) {
        if (strcmp(name, REDIS_JOIN) == 0 && lua_getupvalue(L, -1, 1)) list = lua_tostring(L, -1);
        else lua_pop(L, 1);
    }
    for (; list && *list; list = strchr(list, '\n') + 1) {
        char *rest;
        if (strtol(list, &rest, 10) != where.currentline || *rest != sign) continue;
        const char *at = side == 1 ? rest + 1 : strchr(rest, '|') + 1;
        if (*at == '|') continue;
        lua_pushlstring(L, at, (size_t)(strchr(at, '|') - at));
        return lua_tostring(L, -1);
    }
    return "";
}

static int refuse_operand(lua_State *L, char sign, int side)
{
    const char *type = luaL_typename(L, side), *name = operand_name(L, sign, side);
    if (!*name) return luaL_error(L, "attempt to perform arithmetic on a %s value", type);
    return luaL_error(L, "attempt to perform arithmetic on %s (a %s value)", name, type);
}

/* The upvalues: the operator, and its event for a value on the right that knows it. */
static int l_arithmetic(lua_State *L)
{
    lua_Number numbers[2] = {0, 0};
    char sign = *lua_tostring(L, lua_upvalueindex(1));
    for (int i = 1; i <= 2; i++) {
        if (redis_to_number(L, i, &numbers[i - 1])) continue;
        const char *event = lua_tostring(L, lua_upvalueindex(2));
        if (lua_type(L, 2) != LUA_TSTRING && luaL_getmetafield(L, 2, event) != LUA_TNIL) {
            lua_insert(L, 1);
            lua_call(L, 2, 1);
            return 1;
        }
        return refuse_operand(L, sign, i);
    }
    lua_Number a = numbers[0], b = numbers[1];
    lua_settop(L, 0);
    lua_pushnumber(L, a);
    if (lua_tostring(L, lua_upvalueindex(2))[2] == 'u') {
        lua_arith(L, LUA_OPUNM);
        return 1;
    }
    lua_pushnumber(L, b);
    lua_arith(L, sign == '+'   ? LUA_OPADD
                 : sign == '-' ? LUA_OPSUB
                 : sign == '*' ? LUA_OPMUL
                 : sign == '/' ? LUA_OPDIV
                               : LUA_OPPOW);
    return 1;
}

void redis_arithmetic_open(lua_State *L)
{
    static const char *const events[][2] = {{"+", "__add"}, {"-", "__sub"}, {"*", "__mul"},
                                            {"/", "__div"}, {"^", "__pow"}, {"-", "__unm"}};
    lua_pushliteral(L, "");
    lua_getmetatable(L, -1);
    for (size_t i = 0; i < ARRAY_LENGTH(events); i++) {
        lua_pushstring(L, events[i][0]);
        lua_pushstring(L, events[i][1]);
        lua_pushcclosure(L, l_arithmetic, 2);
        lua_setfield(L, -2, events[i][1]);
    }
    lua_pushnil(L);
    lua_setfield(L, -2, "__mod"); /* remainder_of does it */
    lua_pop(L, 2);
}
