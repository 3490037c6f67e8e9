/* redact_typed.h -- This function (in redact.c) removes passwords from a line that a user types into the simulated
 * terminal, where it may be a shell command or a Redis command. */
#ifndef BASE_REDACT_TYPED_H
#define BASE_REDACT_TYPED_H

#include "sim/base/text/redact.h"

/* Appends a line for the shell or for the prompt of redis-cli, with passwords redacted. `before` has the earlier lines
 * of the same command. Returns true if the line contained a password other than a dummy. */
bool redact_typed(Text *out, Slice before, Slice line);

#endif
