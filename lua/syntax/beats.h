/* beats.h -- recognises a lesson or a lab from its source, before it runs. */
#ifndef SYNTAX_BEATS_H
#define SYNTAX_BEATS_H

#include "sim/base/slice.h"

/* The number of calls of `beat` and `predict` in the text. It is 0 if the script never calls `beat`, or
 * may have its own: that is so if the name occurs other than in a call or as a field. */
uint32_t beats_count(Slice source);
/* Whether it calls `goal`, by the same rule. */
bool beats_has_goals(Slice source);

#endif
