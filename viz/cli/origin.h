/* origin.h -- a scenario as the command line asks for it, ready to be run any number of times: for commands that look
 * at several futures of one run. A trace is read, too: what came into its run becomes the scenario. */
#ifndef CLI_ORIGIN_H
#define CLI_ORIGIN_H

#include "viz/cli/cli.h"
#include "viz/os/files.h"

typedef struct Origin {
    Text path;
    Text reproduce;    /* the command line that does the same once */
    ByteWriter source; /* followed by a NUL */
    ScriptSetting settings[RUN_SETTINGS_MAX];
    uint32_t setting_count;
    uint64_t seed;
    RunGoal goal; /* --until, or else the end within a limit */
    bool
        is_retold; /* from a trace, which has no conditions: its expects hold or fail as they did */
} Origin;

/* False after telling why. */
bool origin_read(Origin *origin, const CommandLine *line);
/* The same for a text that need not be a scenario. If it is one, the caller checks SCRIPT_SIZE_MAX. */
bool origin_read_up_to(Origin *origin, const CommandLine *line, size_t text_size_max);
void origin_set_seed(Origin *origin, uint64_t seed); /* another one than the command line says */
void origin_deinit(Origin *origin);
/* At time 0, with a trace of that level. NULL and *err for a mistake in it. */
#define ORIGIN_ALL 3 /* messages, too, unless the cluster is so large that nobody wants them */
Script *origin_begin(const Origin *origin, uint8_t level, Error *err);
/* The same for a run whose trace is neither written nor shown: level 1, without keyframes. */
Script *origin_begin_search(const Origin *origin, Error *err);

#endif
