/* lua_text.h -- These functions distinguish a Lua scenario from pasted server output when the file name does not. */
#ifndef TWIN_LUA_TEXT_H
#define TWIN_LUA_TEXT_H

#include "sim/base/slice.h"

/* Whether the text uses the option `like` or calls write_nodes, the only places for a node list in a scenario. */
bool lua_text_embeds_nodes(Slice text);
/* Whether the text begins with a Lua statement, or creates a cluster. It may still have syntax errors. */
bool lua_text_resembles_scenario(Slice text);

#endif
