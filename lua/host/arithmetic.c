/* arithmetic.c -- see arithmetic.h; sandbox.c calls it. */
#include "lua/host/arithmetic.h"

#include "lua/host/host.h"
#include "sim/base/elementary.h"

#include <math.h>

#define FUNCTION_STEPS 10 /* the Lua instructions that one call of a math function counts as */

static const struct {
    const char *name;
    double (*compute)(double);
} unary[] = {{"exp", elementary_exp},
             {"sin", elementary_sin},
             {"cos", elementary_cos},
             {"tan", elementary_tan},
             {"asin", elementary_asin},
             {"acos", elementary_acos},
             /* Lua itself has the next four only with LUA_COMPAT_5_3, as on Debian. */
             {"sinh", elementary_sinh},
             {"cosh", elementary_cosh},
             {"tanh", elementary_tanh},
             {"log10", elementary_log10}};

static int push_result(lua_State *L, double result)
{
    host_charge(L, FUNCTION_STEPS);
    lua_pushnumber(L, result);
    return 1;
}

/* Implements the math functions of one argument, such as math.sin. The upvalue is the function's index in `unary`. */
static int l_unary(lua_State *L)
{
    return push_result(
        L, unary[lua_tointeger(L, lua_upvalueindex(1))].compute(luaL_checknumber(L, 1)));
}

static int l_log(lua_State *L)
{
    lua_Number x = luaL_checknumber(L, 1);
    if (lua_isnoneornil(L, 2)) return push_result(L, elementary_log(x));
    lua_Number base = luaL_checknumber(L, 2);
    if (base == 2) return push_result(L, elementary_log2(x));
    if (base == 10) return push_result(L, elementary_log10(x));
    return push_result(L, elementary_log(x) / elementary_log(base));
}

static int l_atan(lua_State *L)
{
    lua_Number y = luaL_checknumber(L, 1);
    return push_result(L, elementary_atan2(y, luaL_optnumber(L, 2, 1)));
}

static int l_pow(lua_State *L)
{
    lua_Number x = luaL_checknumber(L, 1);
    return push_result(L, elementary_pow(x, luaL_checknumber(L, 2)));
}

static int l_frexp(lua_State *L)
{
    int exponent = 0;
    lua_Number x = luaL_checknumber(L, 1);
    lua_pushnumber(L, isfinite(x) ? frexp(x, &exponent) : x);
    lua_pushinteger(L, exponent);
    return 2;
}

static int l_ldexp(lua_State *L)
{
    lua_Number x = luaL_checknumber(L, 1);
    lua_pushnumber(L, ldexp(x, (int)luaL_checkinteger(L, 2)));
    return 1;
}

void arithmetic_open(lua_State *L)
{
    static const luaL_Reg functions[] = {{"log", l_log}, {"atan", l_atan},   {"atan2", l_atan},
                                         {"pow", l_pow}, {"frexp", l_frexp}, {"ldexp", l_ldexp},
                                         {NULL, NULL}};
    luaL_setfuncs(L, functions, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(unary); i++) {
        lua_pushinteger(L, (lua_Integer)i);
        lua_pushcclosure(L, l_unary, 1);
        lua_setfield(L, -2, unary[i].name);
    }
}
