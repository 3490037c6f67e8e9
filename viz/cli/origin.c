/* origin.c -- see origin.h. */
#include "viz/cli/origin.h"

#include "lua/codegen/codegen.h"
#include "lua/eval/redis_script.h"
#include "viz/cli/replay.h"
#include "viz/os/spill_file.h"

#include <string.h>

#define LONGEST ((SimTime)3600 * SIM_SEC) /* of virtual time, when nothing is said */
#define SLICE                                                                                      \
    SIM_SEC /* a line given by hand may go on for ever; whether the script has ended is asked so often */

/* What came into a recorded run, as a scenario. */
static bool retell_trace(Origin *origin, Error *err)
{
    Text text = {0};
    Trace *recorded = trace_read(origin->source.bytes, origin->source.size, err);
    bool fine = recorded && codegen_scenario(recorded, text_file_name(text_chars(&origin->path)),
                                             redis_script_engine(), &text, err);
    if (fine) origin->seed = trace_header(recorded)->seed;
    if (fine && !replay_is_same(recorded))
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
    const OptionValue *seed = &line->values[OPTION_SEED], *until = &line->values[OPTION_UNTIL];
    *origin = (Origin){.seed = seed->given ? seed->number : 1,
                       .until = until->given ? until->number : LONGEST,
                       .has_until = until->given,
                       .until_option = "--until"};
    for (uint32_t i = 0; i < line->settings.count; i++)
        origin->settings[origin->setting_count++] = line->settings.items[i];
    if (!cli_find_file(line, "a scenario (.lua) or a trace", &origin->path)) return false;
    if (!read_source(origin, text_size_max, &err)) {
        cli_refuse("%s", err.text);
        return false;
    }
    origin_set_seed(origin, origin->seed);
    return true;
}

void origin_set_seed(Origin *origin, uint64_t seed)
{
    origin->seed = seed;
    text_clear(&origin->reproduce);
    run_command_line(&origin->reproduce, "run", text_chars(&origin->path), seed, origin->settings,
                     origin->setting_count);
}

void origin_deinit(Origin *origin)
{
    text_deinit(&origin->path);
    text_deinit(&origin->reproduce);
    bytes_deinit(&origin->source);
}

static ScriptOptions options_of(const Origin *origin, uint8_t level)
{
    return (ScriptOptions){.seed = origin->seed,
                           .has_level = level != ORIGIN_ALL,
                           .level = level,
                           .tells_lag = true,
                           .settings = origin->settings,
                           .setting_count = origin->setting_count,
                           .reproduce = text_chars(&origin->reproduce),
                           .spill = spill_file_device()};
}

static Script *begin(const Origin *origin, const ScriptOptions *options, Error *err)
{
    return script_create(text_chars(&origin->path), (const char *)origin->source.bytes,
                         origin->source.size, options, err);
}

Script *origin_begin(const Origin *origin, uint8_t level, Error *err)
{
    ScriptOptions options = options_of(origin, level);
    return begin(origin, &options, err);
}

Script *origin_begin_search(const Origin *origin, Error *err)
{
    ScriptOptions options = options_of(origin, 1);
    options.skips_keyframes = true;
    return begin(origin, &options, err);
}

bool origin_end(const Origin *origin, Script *script, Error *err)
{
    const Sim *sim = script_sim(script);
    for (;;) {
        SimTime now = sim_now(sim);
        if (now >= origin->until) break;
        ScriptStatus status =
            script_run(script, origin->until - now > SLICE ? now + SLICE : origin->until, err);
        if (status == SCRIPT_FAILED) return false;
        if (status == SCRIPT_FINISHED) return true;
    }
    return origin->has_until ||
           error_set(err, "the run did not end within an hour of virtual time; limit it with %s",
                     origin->until_option);
}
