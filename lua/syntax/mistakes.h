/* mistakes.h -- This module finds calls of the scenario API that Lua accepts, but that cannot do what they seem to, so
 * that the user can be warned.
 *
 * They are found in the source: a running function cannot tell a surplus argument from the second result of a call,
 * and never sees a comparison. lua/api/mistakes.lua has the warnings that depend on values. */
#ifndef SYNTAX_MISTAKES_H
#define SYNTAX_MISTAKES_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/slice.h"

typedef struct Mistake {
    int line;
    Error summary;
    const char *remedy;
} Mistake;

typedef ARRAY_OF(Mistake) Mistakes;

/* Appends at most `limit` mistakes, in the order of the source, which must compile. Names that the script may define
 * itself are skipped. */
void mistakes_find(Slice source, uint32_t limit, Mistakes *found);

#endif
