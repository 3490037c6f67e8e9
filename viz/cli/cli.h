/* cli.h -- This header declares the commands of `slotscope` and the helpers that they share. viz/os/commands.def lists
 * their names and options. A command takes its parsed command line and returns the exit status. */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "lua/run/runner.h"
#include "sim/base/bytes.h"
#include "viz/os/commands.h"
#include "viz/os/interrupt.h"
#include "viz/os/progress.h"
#include "viz/os/rdb_files.h"
#include "viz/os/report.h"

/* The exit statuses of `slotscope`. EXIT_NOT_HELD means that an expectation or another check has failed. */
enum { EXIT_FINE = 0, EXIT_NOT_HELD = 1, EXIT_BAD_INPUT = 2, EXIT_INTERRUPTED = 130 };

#define COMMAND(name, ...) int cmd_##name(const CommandLine *line);
#include "viz/os/commands.def"
#undef COMMAND

/* Warns of each output whose name has the ending of another format. */
void cli_warn_of_output_names(const CommandLine *line);
/* How `view` shows a run. The static program lacks slotscope-view, and the npm package opens a browser. */
typedef enum ViewKind { VIEW_MISSING, VIEW_WINDOW, VIEW_BROWSER } ViewKind;
ViewKind cli_view_kind(void);
/* Replaces this process with slotscope-view, for the same command line. Returns only on failure. */
int cli_start_view(const CommandLine *line);
/* Prints "slotscope: ..." to standard error; returns EXIT_BAD_INPUT. */
int cli_refuse(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Returns the options for a script that the command line gives: its seed, the trace's level of detail, and settings. */
ScriptOptions cli_run_options(const CommandLine *line);
/* Returns the `status` of a run, or RUN_FAILED for a user's finished lesson in which a task's solution loses. */
RunStatus cli_check_solutions(Script *script, const char *path, RunStatus status, Error *err);
/* Sets *seed to the value of --seed, or else to the seed with which the scenario was saved. Returns false, and leaves
 * *seed unchanged, if there is neither. cli_seed then returns 1. */
bool cli_find_seed(const CommandLine *line, const ByteWriter *source, uint64_t *seed);
uint64_t cli_seed(const CommandLine *line, const ByteWriter *source);
/* Compiles a scenario for a run whose trace spills its old records to a temporary file. */
Script *cli_open_run(const char *path, const ByteWriter *source, RunUse use, ScriptOptions options,
                     Error *err);
/* Like cli_open_run, but the trace of a lesson is paged, so that its figures can be described. */
Script *cli_open_narrated(const char *path, const ByteWriter *source, RunUse use,
                          ScriptOptions options, Error *err);
/* Returns whether this version of Slotscope reproduces the recorded trace when it replays the run. */
bool cli_reproduces(const Trace *recorded);
/* Warns of each setting that has had no effect. This is for a command that only shows the run. */
void cli_warn_of_settings(Script *script, RunStatus status);
/* Warns if an error has stopped the script of a saved scenario, whose run is shown nevertheless. */
void cli_warn_of_stop(const Script *script);
/* Fails with *err if a setting has had no effect. If the run was stopped before its scenario could read the setting,
 * that is only a warning. */
[[nodiscard]] bool cli_check_settings(Script *script, RunStatus status, Error *err);
/* Loads the files of --rdb into the nodes when the script first waits. Returns false and sets *err on failure. */
[[nodiscard]] bool cli_import(RdbFiles *files, Script *script, Error *err);
/* Sets `path` to the file or shipped scenario that the only operand names. On failure, prints an error in which `what`
 * describes the expected file. */
bool cli_find_file(const CommandLine *line, const char *what, Text *path);

/* Returns the number of processes to run: `asked` (from --jobs), or for 0 the number of usable cores. */
uint32_t cli_jobs(uint32_t asked);

/* Returns whether to colour the output: only on a terminal, and not with NO_COLOR or TERM=dumb. */
bool cli_wants_colour(void);
/* Returns the width of the terminal on standard output, clamped to 40 to 120 columns; 80 if it is not a terminal. */
uint32_t cli_width(void);
/* Flushes standard output and returns `status`. After a write error other than a broken pipe, it prints the error and
 * returns EXIT_BAD_INPUT. */
int cli_close_output(int status);

int cli_run_course(const CommandLine *line, const char *path); /* returns the exit status */

#endif
