/* arithmetic.h -- Lua's inexact functions with the same bits everywhere (docs/internals/determinism.md). */
#ifndef HOST_ARITHMETIC_H
#define HOST_ARITHMETIC_H

#include <lua.h>

/* Replaces exp, log and the trigonometric functions in the table `math` on top. */
void arithmetic_open(lua_State *L);

#endif
