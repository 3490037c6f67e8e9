/* compiles.h -- This function checks whether a file is a scenario without syntax errors, for callers that do not want
 * to create a Script. */
#ifndef SYNTAX_COMPILES_H
#define SYNTAX_COMPILES_H

#include "sim/base/slice.h"

/* Returns whether the bytes compile as Lua after conversion to UTF-8. Nothing is run. */
bool scenario_compiles(Slice bytes);

#endif
