/* cli.h -- the commands of `slotscope`, one file each; main.c has the table of their names and
 * options.
 *
 * A command gets what was said on its command line and returns the exit status. The order of its
 * options in main.c is the order of the enumerations here. */
#ifndef CLI_CLI_H
#define CLI_CLI_H

#include "lua/host/script.h"
#include "sim/base/text.h"
#include "viz/os/interrupt.h"
#include "viz/os/options.h"
#include "viz/os/progress.h"
#include "viz/os/report.h"

#define PROGRAM_VERSION "0.1"

/* Exit statuses. */
enum { EXIT_FINE = 0, EXIT_NOT_HELD = 1, EXIT_BAD_INPUT = 2, EXIT_INTERRUPTED = 130 };

enum {
    RUN_SEED,
    RUN_UNTIL,
    RUN_PROFILE,
    RUN_SET,
    RUN_TRACE,
    RUN_JSON,
    RUN_MEASURES,
    RUN_LEVEL,
    RUN_QUIET,
    RUN_STORY,
    RUN_LOG,
    RUN_LUA,
    RUN_RDB,
    RUN_OPTIONS
};

enum {
    SWEEP_SEEDS,
    SWEEP_JOBS,
    SWEEP_PROFILE,
    SWEEP_SET,
    SWEEP_VARY,
    SWEEP_UNTIL,
    SWEEP_FOLDER,
    SWEEP_RESUME,
    SWEEP_SHARD,
    SWEEP_MEASURE,
    SWEEP_PATIENCE,
    SWEEP_OPTIONS
};

enum {
    DRILL_OPTION_FAULTS,
    DRILL_OPTION_SEEDS,
    DRILL_OPTION_JOBS,
    DRILL_OPTION_PROFILE,
    DRILL_OPTION_SET,
    DRILL_OPTION_FOLDER,
    DRILL_OPTION_RESUME,
    DRILL_OPTION_PATIENCE,
    DRILL_OPTION_REPAIR,
    DRILL_OPTIONS
};

enum {
    FORK_AT,
    FORK_DO,
    FORK_RULE,
    FORK_PROFILE,
    FORK_BY_RULE,
    FORK_RESEED,
    FORK_SEED,
    FORK_SET,
    FORK_UNTIL,
    FORK_TRACE,
    FORK_VIEW,
    FORK_PICTURE,
    FORK_SHOW,
    FORK_SIZE,
    FORK_SCALE,
    FORK_THEME,
    FORK_OPTIONS
};

enum {
    ODDS_WHEN,
    ODDS_SEED,
    ODDS_PROFILE,
    ODDS_SET,
    ODDS_UNTIL,
    ODDS_RUNS,
    ODDS_JOBS,
    ODDS_PATIENCE,
    ODDS_FOLDER,
    ODDS_OPTIONS
};

enum {
    GRADE_ANSWERS,
    GRADE_OUTPUT,
    GRADE_ZIP,
    GRADE_HAND_IN,
    GRADE_SEED,
    GRADE_PROFILE,
    GRADE_SET,
    GRADE_UNTIL,
    GRADE_OPTIONS
};

enum { EXAM_SEED, EXAM_OUTPUT, EXAM_VIEW, EXAM_OPTIONS };

enum {
    SERVE_PORT,
    SERVE_BIND,
    SERVE_RECORD,
    SERVE_VIEW,
    SERVE_SEED,
    SERVE_PROFILE,
    SERVE_SET,
    SERVE_RDB,
    SERVE_OPTIONS
};

enum {
    SHRINK_WHEN,
    SHRINK_OUTPUT,
    SHRINK_SEED,
    SHRINK_SET,
    SHRINK_UNTIL,
    SHRINK_RUNS,
    SHRINK_JOBS,
    SHRINK_PATIENCE,
    SHRINK_OPTIONS
};

enum {
    PAGE_OUTPUT,
    PAGE_SEED,
    PAGE_PROFILE,
    PAGE_SET,
    PAGE_FROM,
    PAGE_PLAYER,
    PAGE_GUIDE,
    PAGE_OPTIONS
};

enum { TWIN_OUTPUT, TWIN_ANONYMOUS, TWIN_OPTIONS };

int cmd_run(const CommandLine *line);
int cmd_sweep(const CommandLine *line);
int cmd_drill(const CommandLine *line);
int cmd_fork(const CommandLine *line);
int cmd_odds(const CommandLine *line);
int cmd_exam(const CommandLine *line);
int cmd_grade(const CommandLine *line);
int cmd_shrink(const CommandLine *line);
int cmd_serve(const CommandLine *line);
int cmd_merge(const CommandLine *line);
int cmd_view(const CommandLine *line);
int cmd_render(const CommandLine *line);
/* `slotscope serve --view`: as cmd_view, with real ports. */
int view_serve(const CommandLine *line, const char *path);
int view_exam(const CommandLine *line); /* the same for `slotscope exam --view` */
/* `slotscope fork --view` and `-o`: both futures of the run as a picture; `change` is the line of Lua that makes the
 * second one. */
int view_fork(const CommandLine *line, const char *path, uint64_t seed, const char *change);
int cmd_plot(const CommandLine *line);
int cmd_page(const CommandLine *line);
int cmd_twin(const CommandLine *line);
int cmd_check(const CommandLine *line);
int cmd_list(const CommandLine *line);
int cmd_slot(const CommandLine *line);

/* The options of a command by its name: for view.c, which hands them on. */
const Option *cli_options(const char *command, uint32_t *count);
/* Prints "slotscope: ..." to standard error; returns EXIT_BAD_INPUT. */
int cli_refuse(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* What --set says, as a script takes it; false and *err when it is said too often. The texts stay with the
 * command line. */
#define CLI_SETTINGS_MAX (SCRIPT_SETTINGS_MAX / 2) /* a sweep adds as many of its own */
bool cli_settings(const CommandLine *line, ScriptSetting settings[CLI_SETTINGS_MAX], Error *err);
/* --rdb: the files' keys are there when the script waits for the first time. False and *err. */
bool cli_import(const CommandLine *line, Script *script, Error *err);
/* The file that the only operand means, put into `path` (viz/os/scenarios.h); false after telling
 * that `what` is wanted. */
bool cli_find_file(const CommandLine *line, const char *what, Text *path);

/* The value of --jobs; for 0, the number of cores that this process may use. */
uint32_t cli_jobs(uint32_t asked);
/* Appends "slotscope run my.lua --seed 7 --set T=5s", quoted for a shell. */
void cli_command(Text *out, const char *command, const char *path, uint64_t seed,
                 const ScriptSetting *settings, uint32_t count);

/* Colour is for terminals only, and not with NO_COLOR or TERM=dumb. */
bool cli_wants_colour(void);
/* Columns of the terminal on standard output, from 40 to 120; 80 when it is none. */
uint32_t cli_width(void);
/* Ends the output on standard output: EXIT_BAD_INPUT and a sentence if not all could be written
 * (a reader that has gone away is no mistake), else `status`. */
int cli_close_output(int status);

#endif
