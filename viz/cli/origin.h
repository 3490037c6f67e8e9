/* origin.h -- An Origin is a scenario with the seed and settings of the command line, for commands that run it several
 * times. If the operand is a trace, the inputs of its run are converted into a scenario. */
#ifndef CLI_ORIGIN_H
#define CLI_ORIGIN_H

#include "viz/cli/cli.h"
#include "viz/os/files.h"

typedef struct Origin {
    Text path;
    Text reproduce;    /* the `slotscope run` command that reproduces one run */
    ByteWriter source; /* followed by a NUL */
    ScriptSetting settings[RUN_SETTINGS_MAX];
    uint32_t setting_count;
    uint64_t seed;
    RunGoal goal; /* run to --until, or else to the end, within a time limit */
    /* The source was generated from a trace. A trace has no conditions, so its expects hold or fail as they did. */
    bool is_retold;
} Origin;

/* Reads the file that the command line names. On failure it prints the error and returns false. */
bool origin_read(Origin *origin, const CommandLine *line);
/* Like origin_read, for a text that need not be a scenario. If it is one, the caller checks SCRIPT_SIZE_MAX. */
bool origin_read_up_to(Origin *origin, const CommandLine *line, size_t text_size_max);
void origin_set_seed(Origin *origin, uint64_t seed); /* overrides the seed of the command line */
void origin_deinit(Origin *origin);
/* origin_begin creates a run at time 0 with a trace of this level. It returns NULL and sets *err if the scenario has an
 * error. */
#define ORIGIN_ALL 3 /* the level that includes bus messages, unless the cluster is large */
Script *origin_begin(const Origin *origin, uint8_t level, Error *err);
/* Like origin_begin, for a run whose trace is neither written nor shown: level 1, without keyframes. */
Script *origin_begin_search(const Origin *origin, Error *err);

#endif
