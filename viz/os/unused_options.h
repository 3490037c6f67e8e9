/* unused_options.h -- This module reports options that a command accepts, but that have no effect with the given input
 * or with other options, so that none is silently ignored. unused_options.def lists the cases. */
#ifndef OS_UNUSED_OPTIONS_H
#define OS_UNUSED_OPTIONS_H

#include "viz/os/options.h"

typedef enum UnusedReason {
#define UNUSED(name, ...) UNUSED_##name,
#include "viz/os/unused_options.def"
#undef UNUSED
} UnusedReason;

/* Warns of each option on the command line that has no effect in the situation `reason`. `path` is the file that the
 * warning should name, or NULL. */
void unused_options_warn(const CommandLine *line, UnusedReason reason, const char *path);
/* Returns false and sets *err if an option on the command line has no effect in the situation `reason`. */
[[nodiscard]] bool unused_options_check(const CommandLine *line, UnusedReason reason,
                                        const char *path, Error *err);

#endif
