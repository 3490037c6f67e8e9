/* lua_pow.h -- This header redirects the calls of pow in Lua 5.4, where Lua is compiled from source, so that `^` gives
 * the same result on every machine.
 *
 * Lua's interpreter and its constant folding compute `^` with pow. .packaging/libraries.mk includes
 * this before each of Lua's files. tests/scenarios/scripts/good/arithmetic.lua checks the result. */
#ifndef HOST_LUA_POW_H
#define HOST_LUA_POW_H

#include "sim/base/elementary.h"

#include <math.h>

#define pow elementary_pow

#endif
