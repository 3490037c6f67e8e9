/* pattern.h -- This module replaces string.find, match, gmatch and gsub by versions that count their work, so that a
 * pattern cannot evade the limit on Lua instructions. Scenarios and Redis scripts both use it. */
#ifndef STDLIB_PATTERN_H
#define STDLIB_PATTERN_H

#include <lua.h>
#include <stdint.h>

typedef struct PatternHost {
    /* Counts `steps` Lua instructions against the script's limit; may raise a Lua error. */
    void (*charge)(lua_State *L, uint64_t steps);
    int (*fail)(lua_State *L, const char *sentence); /* raises a Lua error */
} PatternHost;

/* Sets find, match, gmatch and gsub in the table `string`, which is on top of the Lua stack. */
void pattern_open(lua_State *L, const PatternHost *host);

#endif
