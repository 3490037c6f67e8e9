/* hooks.h -- Lua 5.1 and lua-cjson call these hooks in place of their usual functions. The hooks add the limits, the
 * read-only tables and the determinism that scripts need.
 *
 * Redis patches the sources of Lua. Slotscope uses them unchanged, and eval.mk instead redirects
 * some calls between their object files: a call of NAME goes to hook_NAME. Lua 5.1.5 is the last
 * release of its series, so its internal functions below will not change. */
#ifndef EVAL_HOOKS_H
#define EVAL_HOOKS_H

#include <lua.h>

/* The first fields of Lua's TValue. */
typedef struct LuaValue {
    double contents;
    int type;
} LuaValue;

/* Internal functions of Lua 5.1, and the hook_ functions that Lua is linked to call in their place. */
void luaD_call(lua_State *L, void *function, int results);
void *luaH_set(lua_State *L, void *table, const LuaValue *key);
void *luaH_setnum(lua_State *L, void *table, int key);
int luaO_str2d(const char *text, lua_Number *number);
void *luaS_newlstr(lua_State *L, const char *chars, size_t size);
char *luaZ_openspace(lua_State *L, void *buffer, size_t size);

void hook_luaC_step(lua_State *L);
void hook_luaD_call(lua_State *L, void *function, int results);
void *hook_luaH_set(lua_State *L, void *table, const LuaValue *key);
void *hook_luaH_setnum(lua_State *L, void *table, int key);
int hook_luaO_str2d(const char *text, lua_Number *number);
void *hook_luaS_newlstr(lua_State *L, const char *chars, size_t size);
char *hook_luaZ_openspace(lua_State *L, void *buffer, size_t size);

/* Lua's libraries and cjson are linked to call these in place of the functions of Lua's public API. */
void hook_lua_rawgeti(lua_State *L, int table, int key);
int hook_lua_setmetatable(lua_State *L, int index);
lua_Integer hook_lua_tointeger(lua_State *L, int index);
int hook_lua_type(lua_State *L, int index);

/* Lua is linked to call these in place of the functions of the C library. */
double hook_frexp(double x, int *exponent);
int hook_sprintf(char *out, const char *format, ...);
int hook_sprintf_chk(char *out, int flag, size_t size, const char *format, ...);
int hook_strcoll(const char *left, const char *right);
unsigned long hook_strtoul(const char *text, char **end, int base);

#endif
