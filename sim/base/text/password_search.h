/* password_search.h -- These functions decide whether a text has a password, so that it is not published unasked
 * (docs/reference/cli.md, "Passwords").
 *
 * Unlike redaction (redact.h), which may hide too much, a search must pass a lesson that only speaks of passwords. So
 * any value counts in a complete directive or command, but elsewhere only one that is unlike an ordinary word. */
#ifndef BASE_PASSWORD_SEARCH_H
#define BASE_PASSWORD_SEARCH_H

#include "sim/base/slice.h"

/* Whether a variable, option or setting of this name holds a password if it has this value. */
[[nodiscard]] bool password_in_assignment(Slice name, Slice value);
/* Searches the arguments of a Redis request. */
[[nodiscard]] bool password_in_arguments(const Slice *argv, uint32_t argc);
/* Searches lines that are known to be Redis requests or shell commands. */
[[nodiscard]] bool password_in_commands(Slice text);
/* Searches lines of any kind: prose, commands, or a redis.conf with its comments. */
[[nodiscard]] bool password_in_text(Slice text);

#endif
