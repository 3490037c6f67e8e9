/* common.c -- what all commands share: refusing, the terminal, the program's own place. */
#include "viz/cli/cli.h"

#include "lua/host/judge.h"
#include "lua/host/replay_block.h"
#include "lua/syntax/beats.h"
#include "lua/run/replay.h"
#include "lua/run/unused_settings.h"
#include "viz/os/child.h"
#include "viz/os/cores.h"
#include "viz/os/spill_file.h"
#include "viz/os/wrong_file.h"
#include "viz/os/files.h"
#include "viz/os/run_progress.h"
#include "viz/os/scenarios.h"
#include "viz/os/report.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

int cli_refuse(const char *format, ...)
{
    va_list args;
    Error err = {{0}};
    va_start(args, format);
    error_vset(&err, format, args);
    va_end(args);
    report_error("slotscope", err.text);
    return EXIT_BAD_INPUT;
}

ScriptOptions cli_run_options(const CommandLine *line)
{
    return (ScriptOptions){.seed = line->values[OPTION_SEED].number,
                           .has_level = line->values[OPTION_LEVEL].given,
                           .level = (uint8_t)line->values[OPTION_LEVEL].number,
                           .settings = line->settings.items,
                           .setting_count = line->settings.count};
}

RunStatus cli_check_solutions(Script *script, const char *path, RunStatus status, Error *err)
{
    bool is_own_lesson =
        status == RUN_FINISHED && script_has_beats(script) && scenario_origin(path) == SCENARIO_OWN;
    return is_own_lesson && !script_check_solutions(script, err) ? RUN_FAILED : status;
}

bool cli_find_seed(const CommandLine *line, const ByteWriter *source, uint64_t *seed)
{
    if (!cli_gives_seed(line))
        return replay_block_seed((Slice){(const char *)source->bytes, (uint32_t)source->size},
                                 line->settings.items, line->settings.count, seed);
    *seed = line->values[OPTION_SEED].number;
    return true;
}

uint64_t cli_seed(const CommandLine *line, const ByteWriter *source)
{
    uint64_t seed;
    return cli_find_seed(line, source, &seed) ? seed : 1;
}

Script *cli_open_run(const char *path, const ByteWriter *source, RunUse use, ScriptOptions options,
                     Error *err)
{
    options.spill = spill_file_device();
    return runner_open(path, (Slice){(const char *)source->bytes, (uint32_t)source->size}, use,
                       options, err);
}

Script *cli_open_narrated(const char *path, const ByteWriter *source, RunUse use,
                          ScriptOptions options, Error *err)
{
    if (beats_count((Slice){(const char *)source->bytes, (uint32_t)source->size}) > 0)
        options.pager = spill_file_pager();
    return cli_open_run(path, source, use, options, err);
}

bool cli_reproduces(const Trace *recorded)
{
    Progress progress = progress_announce("repeating the recorded run");
    bool is_same = replay_is_same(recorded, spill_file_device(), child_try);
    progress_clear(&progress);
    return is_same;
}

void cli_warn_of_settings(Script *script, RunStatus status)
{
    Error warning;
    for (uint32_t i = 0; script_setting(script, i); i++)
        if (unused_settings_has(script, status, i, &warning)) report_warning(warning.text);
}

void cli_warn_of_stop(const Script *script)
{
    const char *warning = script_stop_warning(script);
    if (warning) report_warning(warning);
}

bool cli_check_settings(Script *script, RunStatus status, Error *err)
{
    Error problem;
    for (uint32_t i = 0; script_setting(script, i); i++)
        if (unused_settings_has(script, status, i, &problem) &&
            !unused_settings_is_pending(script, status, i))
            return error_set(err, "%s", problem.text);
    cli_warn_of_settings(script, status);
    return true;
}

bool cli_import(RdbFiles *files, Script *script, Error *err)
{
    if (files->contents.count == 0) return true;
    script_expect_import(script, files->slots);
    return runner_advance_to(script, 1, err) != RUN_FAILED &&
           rdb_files_load(files, script_sim(script), err);
}

bool cli_find_file(const CommandLine *line, const char *what, Text *path)
{
    Error err = {{0}};
    if (line->operands.count == 1) {
        bool found = scenario_find(line->operands.items[0], path, &err);
        if (found) output_protect(text_chars(path));
        found = found && output_check_stdout(&err) && wrong_file_check(text_chars(path), &err);
        if (found) return true;
        cli_refuse("%s", err.text);
        text_deinit(path);
        return false;
    }
    if (line->operands.count == 0) cli_refuse("missing file; expected %s", what);
    else cli_refuse("unexpected argument \"%s\"; expected one file", line->operands.items[1]);
    return false;
}

uint32_t cli_jobs(uint32_t asked)
{
    return asked > 0 ? asked : cores_available();
}

bool cli_wants_colour(void)
{
    const char *none = getenv("NO_COLOR"), *term = getenv("TERM");
    if (none && *none != '\0') return false;
    if (!term || strcmp(term, "dumb") == 0) return false;
    return isatty(STDOUT_FILENO);
}

uint32_t cli_width(void)
{
    struct winsize size;
    if (!isatty(STDOUT_FILENO) || ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col == 0)
        return 80;
    return size.ws_col < 40 ? 40 : size.ws_col > 120 ? 120 : size.ws_col;
}

int cli_close_output(int status)
{
    errno = 0;
    bool failed = fflush(stdout) != 0 || ferror(stdout);
    if (failed && errno != EPIPE && errno != 0)
        return cli_refuse("standard output cannot be written: %s", strerror(errno));
    return status;
}
