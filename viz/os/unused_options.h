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

/* Prints a warning for each given option that has no effect for this reason. `path` is the subject of a
 * reason that is about a file, and otherwise NULL. */
void unused_options_warn(const CommandLine *line, UnusedReason reason, const char *path);
/* Like unused_options_warn, but returns false and puts the first warning into *err instead of printing it. */
bool unused_options_check(const CommandLine *line, UnusedReason reason, const char *path,
                          Error *err);

#endif
