/* cli.h -- the commands of `slotscope`, one file each; viz/os/commands.def has their names and
 * options. A command gets its parsed command line and returns the exit status. */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "lua/run/runner.h"
#include "sim/base/bytes.h"
#include "viz/os/commands.h"
#include "viz/os/interrupt.h"
#include "viz/os/progress.h"
#include "viz/os/report.h"

/* Exit statuses. */
enum { EXIT_FINE = 0, EXIT_NOT_HELD = 1, EXIT_BAD_INPUT = 2, EXIT_INTERRUPTED = 130 };

#define COMMAND(name, ...) int cmd_##name(const CommandLine *line);
#include "viz/os/commands.def"
#undef COMMAND

/* Replaces this process with slotscope-view, for the same command line. Returns only on failure. */
int cli_start_view(const CommandLine *line);
/* Prints "slotscope: ..." to standard error; returns EXIT_BAD_INPUT. */
int cli_refuse(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The seed, the level and the settings of the command line. */
ScriptOptions cli_run_options(const CommandLine *line);
/* runner_open and replay_is_same, with a temporary file for the old parts of the trace. */
Script *cli_open_run(const char *path, const ByteWriter *source, RunUse use, ScriptOptions options,
                     Error *err);
bool cli_reproduces(const Trace *recorded);
/* Warns of each --set and --profile that has had no effect. */
void cli_warn_of_settings(Script *script, RunStatus status);
/* The same, but false and *err if a scenario that has ended has not read a setting. */
bool cli_check_settings(Script *script, RunStatus status, Error *err);
/* --rdb: the files' keys are there when the script waits for the first time. False and *err. */
bool cli_import(const CommandLine *line, Script *script, Error *err);
/* Resolves the only operand into `path` (viz/os/scenarios.h). On failure it prints the error;
 * `what` describes the expected file. */
bool cli_find_file(const CommandLine *line, const char *what, Text *path);

/* The value of --jobs; for 0, the number of cores that this process may use. */
uint32_t cli_jobs(uint32_t asked);

/* Colour is for terminals only, and not with NO_COLOR or TERM=dumb. */
bool cli_wants_colour(void);
/* Columns of the terminal on standard output, from 40 to 120; 80 when it is none. */
uint32_t cli_width(void);
/* Ends the output on standard output: EXIT_BAD_INPUT and a sentence if not all could be written
 * (a reader that has gone away is no mistake), else `status`. */
int cli_close_output(int status);

#endif
