/* try.h -- a learner's try at a knob, a challenge or a card (docs/reference/lua.md#your-turn).
 *
 * A try branches from the call. The state of Lua cannot be copied, so the branch is a second run of
 * the script with ScriptOptions.attempt, which is the same run up to that call and ends with the
 * VERDICT record. */
#ifndef HOST_TRY_H
#define HOST_TRY_H

#include "lua/host/script.h"

#define TRY_TIME_MAX ((SimSpan)8 * 3600 * SIM_SEC) /* of a branch, the lesson included */
#define TRY_TEXT_MAX 200u                          /* bytes of a value */

ScriptTry script_try_of(uint32_t turn, const char *value);
/* A branch of the script that has not run yet; NULL and *err if it cannot be created. */
Script *script_branch(const Script *script, ScriptTry attempt, Error *err);
/* Chooses the try of a branch that has not reached its turn yet. */
void script_set_try(Script *branch, ScriptTry attempt);
/* The VERDICT record with which a branch has ended; 0 while it runs, or if it has none. */
uint64_t script_verdict(const Script *branch);
/* Runs a branch to its verdict and appends the sentence. False and *err if it has none. */
bool script_try(const Script *script, ScriptTry attempt, bool *has_won, Text *sentence, Error *err);

#endif
