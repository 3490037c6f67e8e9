/* try.h -- This module plays a learner's try at a knob, a challenge or a card, and returns the verdict
 * (docs/reference/lua.md#your-turn).
 *
 * A try branches from the call. The state of Lua cannot be copied, so the branch is a second run of
 * the script with ScriptOptions.attempt, which is the same run up to that call and ends with the
 * VERDICT record. */
#ifndef HOST_TRY_H
#define HOST_TRY_H

#include "lua/host/script.h"

/* The limit on the virtual time of a branch, including the lesson before it. */
#define TRY_TIME_MAX ((SimSpan)8 * 3600 * SIM_SEC)
#define TRY_TEXT_MAX 200u /* bytes of a value */

ScriptTry script_try_of(uint32_t turn, const char *value);
/* Returns a branch of the script that has not run yet. Returns NULL and sets *err if it cannot be created. */
Script *script_branch(const Script *script, ScriptTry attempt, Error *err);
/* Chooses the try of a branch that has not reached its turn yet. */
void script_set_try(Script *branch, ScriptTry attempt);
/* The VERDICT record with which a branch has ended; 0 while it runs, or if it has none. */
uint64_t script_verdict(const Script *branch);
/* Runs a branch to its verdict, and appends the verdict's text. Returns false and sets *err if there is no verdict. */
bool script_try(const Script *script, ScriptTry attempt, bool *has_won, Text *sentence, Error *err);

#endif
