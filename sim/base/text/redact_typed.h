/* redact_typed.h -- redaction of a line of the terminal (redact.c). */
#ifndef BASE_REDACT_TYPED_H
#define BASE_REDACT_TYPED_H

#include "sim/base/text/redact.h"

/* Appends a line for the shell or for the prompt of redis-cli. `before` has the lines that it continues.
 * True if it had a password. */
bool redact_typed(Text *out, Slice before, Slice line);

#endif
