/* bytecode.h -- what the instructions of a Lua function can do. */
#ifndef HOST_BYTECODE_H
#define HOST_BYTECODE_H

#include <lua.h>

#include <stdbool.h>

/* Has the Lua function on top of the stack an instruction that assigns to an upvalue, a global or a field of a table?
 * The functions that it defines or calls are not examined. True also if the bytecode is not that of Lua 5.4. */
bool bytecode_may_assign(lua_State *L);

#endif
