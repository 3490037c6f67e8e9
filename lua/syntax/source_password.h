/* source_password.h -- This function searches the source of a scenario for a password, including its comments and the
 * code that a run does not reach. */
#ifndef SYNTAX_SOURCE_PASSWORD_H
#define SYNTAX_SOURCE_PASSWORD_H

#include "sim/base/slice.h"

/* Returns the line at which the first statement, string or comment with a password begins, or 0 if there is none. The
 * bytes may have any encoding that source_text.h accepts. */
[[nodiscard]] int source_password_line(Slice bytes);

#endif
