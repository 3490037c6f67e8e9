/* timeout.h -- This module parses the timeout that all blocking commands, such as BLPOP, take in seconds with an
 * optional fraction. */
#ifndef COMMANDS_TIMEOUT_H
#define COMMANDS_TIMEOUT_H

#include "sim/commands/command.h"

/* Converts argument `at` to the Unix time in ms at which the wait ends, or to 0 for no timeout. Returns false after an
 * error reply if the argument is not a number, is negative or is too large. */
bool timeout_read(Cmd *cmd, uint32_t at, uint64_t *until_ms);

#endif
