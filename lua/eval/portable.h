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

/* Lua uses ptrdiff_t for lua_Integer and for positions in strings, so it must have 64 bits everywhere. */
#if PTRDIFF_MAX < INT64_MAX
#define ptrdiff_t long long
#endif

/* BUFSIZ sizes Lua's string buffers, which affects the work counted for a script, so it must be equal everywhere. */
#undef BUFSIZ
#define BUFSIZ 8192

#endif
