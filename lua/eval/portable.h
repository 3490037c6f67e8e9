/* portable.h -- This header makes Lua 5.1 behave as on 64-bit Linux, on the platforms where it is compiled from source.
 * eval.mk includes it before Lua's files and before those of lua/eval. */
#ifndef EVAL_PORTABLE_H
#define EVAL_PORTABLE_H

/* These headers must precede the macros that redirect some of their functions. */
#include <math.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The type of lua_Integer and of positions in strings. */
#if PTRDIFF_MAX < INT64_MAX
#define ptrdiff_t long long
#endif

/* The size of a luaL_Buffer decides which strings are created, and so how many steps it costs. */
#undef BUFSIZ
#define BUFSIZ 8192

#endif
