/* pattern.h -- This module replaces string.find, match, gmatch and gsub by versions that count their work, so that a
 * pattern cannot evade the step limit. Scenarios and Redis scripts both use it. */
#ifndef STDLIB_PATTERN_H
#define STDLIB_PATTERN_H

#include <lua.h>
#include <stdint.h>

typedef struct PatternHost {
    void (*charge)(lua_State *L, uint64_t steps);    /* may raise a Lua error */
    int (*fail)(lua_State *L, const char *sentence); /* raises a Lua error */
} PatternHost;

/* Adds the functions to the table `string` on top. */
void pattern_open(lua_State *L, const PatternHost *host);

#endif
