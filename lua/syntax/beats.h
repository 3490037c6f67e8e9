/* beats.h -- These functions recognise a lesson, a lab or an assignment from its source, because lua/host must know the
 * kind of a script before it runs. */
#ifndef SYNTAX_BEATS_H
#define SYNTAX_BEATS_H

#include "sim/base/slice.h"

/* Returns the number of calls of `beat` and `predict` in the text. Returns 0 if the script never calls `beat`, or may
 * define that name itself, which is assumed if the name occurs other than in a call or as a field. */
uint32_t beats_count(Slice source);
/* Returns true if the script calls `goal`, and does not seem to define that name itself. */
bool beats_has_goals(Slice source);
/* Returns true if the script calls `ask`, and does not seem to define that name itself. */
bool beats_has_asks(Slice source);

#endif
