/* cli.h -- the commands of `slotscope`, one file each; viz/os/commands.def has their names and
 * options. A command gets its parsed command line and returns the exit status. */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "lua/host/script.h"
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
/* Warns that a finished scenario has not read this setting. NULL: no warning. */
void cli_warn_unread(const char *setting);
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
