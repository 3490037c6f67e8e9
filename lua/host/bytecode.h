/* bytecode.h -- This function inspects the bytecode of a Lua function for assignments. poll.h needs that to find
 * conditions without side effects. */
#ifndef HOST_BYTECODE_H
#define HOST_BYTECODE_H

#include <lua.h>

/* Returns true if the Lua function on top of the stack assigns to an upvalue, a global or a field of a table, or if its
 * bytecode is not that of Lua 5.4. The functions that it defines or calls are not examined. */
bool bytecode_may_assign(lua_State *L);

#endif
