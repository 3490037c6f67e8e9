/* try.h -- This module plays a learner's try at a knob, a challenge or a card, and returns the verdict
 * (docs/reference/lua-lessons.md#your-turn).
 *
 * A try branches from the call. The state of Lua cannot be copied, so the branch is a second run of
 * the script with ScriptOptions.attempt, which is the same run up to that call and ends with the
 * VERDICT record. */
#ifndef HOST_TRY_H
#define HOST_TRY_H

#include "lua/host/script.h"

/* The limit on the virtual time of the branch that plays a try, including the part of the lesson before the try. */
#define TRY_TIME_MAX ((SimSpan)8 * 3600 * SIM_SEC)
#define TRY_TEXT_MAX 200u /* the longest value that a learner can choose in a try, in bytes */

ScriptTry script_try_of(uint32_t turn, const char *value);
/* Creates an unstarted second run of the script to play `attempt`. Returns NULL and sets *err on failure. */
Script *script_branch(const Script *script, ScriptTry attempt, Error *err);
/* Sets the try that a branch will play. The branch must not have reached the learner's turn yet. */
void script_set_try(Script *branch, ScriptTry attempt);
/* Returns the number of the record that says whether the branch's try has won or lost; 0 if there is none so far. */
uint64_t script_verdict(const Script *branch);
/* Plays a try on a branch, and gives whether it has won and why. Returns false and sets *err if there is no verdict. */
[[nodiscard]] bool script_try(const Script *script, ScriptTry attempt, bool *has_won,
                              Text *sentence, Error *err);

#endif
