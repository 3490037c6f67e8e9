/* origin.h -- An Origin is a scenario with the seed and settings of the command line, for commands that run it several
 * times. If the operand is a trace, the inputs of its run are converted into a scenario. */
#ifndef CLI_ORIGIN_H
#define CLI_ORIGIN_H

#include "viz/cli/cli.h"
#include "viz/os/files.h"

typedef struct Origin {
    Text path;
    Text reproduce;    /* the `slotscope run` command that reproduces one run */
    ByteWriter source; /* the scenario's Lua source, followed by a NUL */
    /* Borrowed from the command line, so a run may outlive the copy of an Origin from which it was created. */
    const ScriptSetting *settings;
    uint32_t setting_count;
    uint64_t seed;
    RunGoal goal; /* how far to run: to --until, or else to the end within a time limit */
    /* The scenario was generated from a trace, so its expectations are not evaluated, but pass or fail as recorded. */
    bool is_retold;
    bool is_strict;            /* as in ScriptOptions */
    ScriptVariation variation; /* applies to every run, unless origin_begin_varied replaces it */
} Origin;

/* Reads the file that the command line names. On failure it prints the error and returns false. */
bool origin_read(Origin *origin, const CommandLine *line);
/* Reads the operand, up to `text_size_max` bytes of text. For a scenario, the caller must enforce SCRIPT_SIZE_MAX. */
bool origin_read_up_to(Origin *origin, const CommandLine *line, size_t text_size_max);
void origin_deinit(Origin *origin);
#define ORIGIN_ALL 3 /* the trace level that includes bus messages, unless the cluster is large */
/* Creates a run at time 0, whose trace has this level of detail. Returns NULL and sets *err on a script error. */
Script *origin_begin(const Origin *origin, uint8_t level, Error *err);
/* Creates a run at time 0 as ORIGIN_ALL does, but with a variation, and without keyframes. */
Script *origin_begin_varied(const Origin *origin, const ScriptVariation *variation, Error *err);
/* Creates a run at time 0 whose trace is neither written nor shown, and so has detail level 1 and no keyframes. */
Script *origin_begin_search(const Origin *origin, Error *err);

#endif
