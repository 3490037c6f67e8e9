/* arithmetic.h -- This module replaces Lua's inexact mathematical functions by ones that give the same bits on every
 * machine, so that a scenario is deterministic (docs/internals/architecture.md). */
#ifndef HOST_ARITHMETIC_H
#define HOST_ARITHMETIC_H

#include <lua.h>

/* Replaces exp, log and the trigonometric functions in the table `math`, which is on top of the Lua stack. */
void arithmetic_open(lua_State *L);

#endif
