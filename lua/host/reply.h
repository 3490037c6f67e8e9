/* reply.h -- what Redis replied, as a script shows it. */
#ifndef HOST_REPLY_H
#define HOST_REPLY_H

#include <lua.h>

/* Adds to the table `core` on top of the stack. */
void reply_open(lua_State *L);

#endif
