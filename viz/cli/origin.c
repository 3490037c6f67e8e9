/* origin.c -- see origin.h. */
#include "viz/cli/origin.h"

#include "lua/codegen/codegen.h"
#include "lua/run/replay.h"
#include "viz/os/unused_options.h"

#include <string.h>

/* What came into a recorded run, as a scenario. */
static bool retell_trace(Origin *origin, Error *err)
{
    Text text = {0};
    Trace *recorded = trace_read(origin->source.bytes, origin->source.size, err);
    bool fine = recorded && replay_write_scenario(recorded, text_chars(&origin->path), &text, err);
    if (fine) origin->seed = trace_header(recorded)->seed;
    if (fine && (codegen_changes_batching(recorded) || codegen_changes_restarts(recorded) ||
                 !cli_reproduces(recorded)))
        report_print(stderr,
                     "slotscope: this version does not reproduce the run in %s exactly, so the "
                     "results are those of a new run with the same commands\n",
                     text_chars(&origin->path));
    trace_destroy(recorded);
    bytes_deinit(&origin->source);
    origin->source = (ByteWriter){0};
    bytes_put_raw(&origin->source, text_chars(&text), text.size + 1);
    origin->source.size--; /* the NUL is not counted */
    text_deinit(&text);
    return fine;
}

static bool read_source(Origin *origin, size_t text_size_max, Error *err)
{
    const char *path = text_chars(&origin->path);
    size_t most = file_holds_trace(path) ? TRACE_SIZE_MAX : text_size_max;
    if (!file_read(path, most, &origin->source, err)) return false;
    origin->is_retold = file_is_trace(&origin->source);
    if (origin->is_retold && !retell_trace(origin, err)) return false;
    if (origin->is_retold && origin->source.size > SCRIPT_SIZE_MAX)
        return error_set(
            err, "the run in %s is too long: as a scenario it exceeds the limit of 1 MiB", path);
    return true;
}

bool origin_read(Origin *origin, const CommandLine *line)
{
    return origin_read_up_to(origin, line, SCRIPT_SIZE_MAX);
}

bool origin_read_up_to(Origin *origin, const CommandLine *line, size_t text_size_max)
{
    Error err = {{0}};
    const OptionValue *until = &line->values[OPTION_UNTIL];
    *origin = (Origin){.settings = line->settings.items,
                       .setting_count = line->settings.count,
                       .goal = {.until = until->given ? until->number : SIM_TIME_MAX,
                                .limit = until->given ? RUN_LIMIT_NONE : RUN_LIMIT_ANALYSIS,
                                .remedy = RUN_REMEDY_UNTIL}};
    if (!cli_find_file(line, "a scenario (.lua) or a trace", &origin->path)) return false;
    if (!read_source(origin, text_size_max, &err)) {
        cli_refuse("%s", err.text);
        origin_deinit(origin);
        return false;
    }
    if (origin->is_retold && !cli_seed_is_change(line))
        unused_options_warn(line, UNUSED_BRANCHED_TRACE, text_chars(&origin->path));
    if (!origin->is_retold) origin->seed = cli_seed(line, &origin->source);
    run_command_line(&origin->reproduce, "run", text_chars(&origin->path), &origin->seed,
                     origin->settings, origin->setting_count);
    return true;
}

void origin_deinit(Origin *origin)
{
    text_deinit(&origin->path);
    text_deinit(&origin->reproduce);
    bytes_deinit(&origin->source);
}

static Script *begin(const Origin *origin, RunUse use, uint8_t level,
                     const ScriptVariation *variation, Error *err)
{
    ScriptOptions options = {.seed = origin->seed,
                             .has_level = level != ORIGIN_ALL,
                             .level = level,
                             .is_strict = origin->is_strict,
                             .settings = origin->settings,
                             .setting_count = origin->setting_count,
                             .reproduce = text_chars(&origin->reproduce)};
    options.variation = variation ? *variation : origin->variation;
    return cli_open_run(text_chars(&origin->path), &origin->source, use, options, err);
}

Script *origin_begin(const Origin *origin, uint8_t level, Error *err)
{
    return begin(origin, RUN_COMPARED, level, NULL, err);
}

Script *origin_begin_varied(const Origin *origin, const ScriptVariation *variation, Error *err)
{
    return begin(origin, RUN_STREAMED, ORIGIN_ALL, variation, err);
}

Script *origin_begin_search(const Origin *origin, Error *err)
{
    return begin(origin, RUN_MEASURED, 1, NULL, err);
}
