/* runs.c -- see runs.h. */
#include "viz/cli/sweep/runs.h"

#include "sim/analysis/sweep/line.h"
#include "sim/config/profile.h"
#include "viz/cli/cli.h"
#include "viz/cli/sweep/sweep_folder.h"
#include "viz/os/pool.h"

#include "sim/base/hash/hash.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static uint64_t seed_count(const Runs *runs)
{
    return runs->plan.last - runs->plan.first + 1;
}

uint64_t runs_count(const Runs *runs)
{
    return seed_count(runs) * runs->plan.groups.count;
}

static const SweepGroup *group_and_seed(const Runs *runs, uint32_t task, uint64_t *seed)
{
    uint64_t number = runs->todo.items[task];
    *seed = runs->plan.first + number % seed_count(runs);
    return &runs->plan.groups.items[number / seed_count(runs)];
}

/* --- one run, in a process of its own --- */

static void run_one(void *state, uint32_t task, Text *result)
{
    const Runs *runs = state;
    uint64_t seed;
    const SweepGroup *group = group_and_seed(runs, task, &seed);
    runs->run(runs->state, group, seed, result);
}

void runs_protect_folder(const Runs *runs, const Trace *trace)
{
    if (runs->folder && folder_access(runs->folder) != OUTPUT_PRIVATE &&
        file_access_of_trace(trace) == OUTPUT_PRIVATE)
        folder_restrict(runs->folder);
}

/* --- what comes back --- */

static void take(void *state, uint32_t task, PoolEnd end, int signal_number, const char *result)
{
    Runs *runs = state;
    uint64_t seed;
    Text line = {0}, why = {0};
    const SweepGroup *group = group_and_seed(runs, task, &seed);
    if (end == POOL_DONE) text_append(&line, "%s", result);
    if (end == POOL_CRASHED) text_append(&why, "signal %d", signal_number);
    if (end == POOL_TOO_SLOW) text_append(&why, "no end within %.0f s", runs->timeout);
    if (end != POOL_DONE)
        line_write_end(group, seed, end == POOL_CRASHED ? "crashed" : "endless", text_chars(&why),
                       &line);
    if (runs->journal) {
        fprintf(runs->journal, "%s\n", text_chars(&line));
        fflush(runs->journal);
    }
    if (results_add(&runs->results, text_chars(&line), runs->plan.groups.items,
                    runs->plan.groups.count) &&
        runs->ended)
        runs->ended(runs->state, &runs->results.lines.items[runs->results.lines.count - 1]);
    runs->done++;
    runs->bad += strstr(text_chars(&line), "\"end\":\"held\"") == NULL;
    text_deinit(&line);
    text_deinit(&why);
}

static void show_progress(void *state)
{
    Runs *runs = state;
    char failed[32];
    snprintf(failed, sizeof(failed), "%u failed", runs->bad);
    progress_count(&runs->progress, runs->done, runs->total, "runs", runs->bad ? failed : "");
}

/* --- what is asked for --- */

static bool read_seeds(Runs *runs, const char *text, Error *err)
{
    char first[32];
    const char *dots = strstr(text, "..");
    size_t size = dots ? (size_t)(dots - text) : 0;
    bool fine = size < sizeof(first);
    if (fine) memcpy(first, text, size);
    if (fine) first[size] = '\0';
    runs->plan.first = 1;
    fine = fine && (!dots || options_number(first, UINT64_MAX, &runs->plan.first)) &&
           options_number(dots ? dots + 2 : text, UINT64_MAX, &runs->plan.last);
    if (fine && runs->plan.first <= runs->plan.last &&
        runs->plan.last - runs->plan.first < RUNS_MAX)
        return true;
    return error_set(err, "--seeds %s: expected a range, as in 1..1000", text);
}

static bool read_shard(Runs *runs, const char *text, Error *err)
{
    char part[16];
    const char *slash = strchr(text, '/');
    size_t size = slash ? (size_t)(slash - text) : sizeof(part);
    if (size < sizeof(part)) snprintf(part, sizeof(part), "%.*s", (int)size, text);
    if (size >= sizeof(part) || !options_number(part, PARTS_MAX, &runs->part) ||
        !options_number(slash + 1, PARTS_MAX, &runs->parts) || runs->parts == 0)
        return error_set(err, "--shard %s: expected K/N for part K of N, as in 2/4", text);
    if (runs->part >= 1 && runs->part <= runs->parts) return true;
    return error_set(err,
                     "--shard %s: the parts are numbered from 1 to %" PRIu64
                     "; a job array needs the same range, as in --array=1-%" PRIu64,
                     text, runs->parts, runs->parts);
}

bool runs_init(Runs *runs, const CommandLine *line, Error *err)
{
    const OptionValue *values = line->values;
    runs->folder = values[OPTION_OUTPUT].text;
    runs->jobs = (uint32_t)values[OPTION_JOBS].number;
    runs->timeout = (double)values[OPTION_TIMEOUT].number;
    plan_init(&runs->plan, text_file_name(runs->path));
    for (uint32_t i = 0; i < line->settings.count; i++) {
        const RunSetting *setting = &line->settings.items[i];
        plan_set(&runs->plan.fixed, setting->name, setting->value, strlen(setting->value));
    }
    if (!read_seeds(runs, values[OPTION_SEEDS].text, err) ||
        (values[OPTION_SHARD].given && !read_shard(runs, values[OPTION_SHARD].text, err)) ||
        (runs->source.size == 0 && !file_read_scenario(runs->path, &runs->source, err)))
        return false;
    runs->plan.hash = hash_bytes(HASH_START, runs->source.bytes, (uint32_t)runs->source.size);
    return true;
}

/* --- the whole --- */

uint64_t runs_part_of(const Runs *runs, uint32_t group, uint64_t seed)
{
    if (runs->parts == 0) return 0;
    return (group * seed_count(runs) + (seed - runs->plan.first)) % runs->parts + 1;
}

static bool is_missing(const Runs *runs, uint32_t group, uint64_t seed)
{
    return (runs->part == 0 || runs_part_of(runs, group, seed) == runs->part) &&
           (!runs->wants || runs->wants(runs->state, group, seed)) &&
           !results_have(&runs->results, group, seed);
}

uint64_t runs_count_missing(const Runs *runs)
{
    uint64_t count = 0;
    for (uint32_t group = 0; group < runs->plan.groups.count; group++)
        for (uint64_t i = 0; i < seed_count(runs); i++)
            count += is_missing(runs, group, runs->plan.first + i);
    return count;
}

static void list_runs(Runs *runs)
{
    uint64_t seeds = seed_count(runs), groups = runs->plan.groups.count;
    results_sort(&runs->results);
    array_clear(&runs->todo);
    for (uint64_t i = 0; i < seeds * groups; i++) {
        uint64_t group = runs->by_seed ? i % groups : i / seeds;
        uint64_t seed = runs->by_seed ? i / groups : i % seeds;
        if (is_missing(runs, (uint32_t)group, runs->plan.first + seed))
            array_push(NULL, &runs->todo, group * seeds + seed);
    }
}

static bool open_folder(Runs *runs, bool resume, Error *err)
{
    const char *remedy = runs->parts > 1 ? "give each part its own folder with -o, or continue an "
                                           "interrupted part with --resume"
                                         : "--resume continues it";
    return folder_lock(runs->folder, &runs->lock, err) &&
           folder_open(runs->folder, &runs->plan, &runs->source, resume ? NULL : remedy, err) &&
           folder_write_parts(runs->folder, runs->parts, &runs->twin, err) &&
           folder_read_results(runs->folder, &runs->plan, &runs->results, err) &&
           (runs->journal = folder_journal(runs->folder, err)) != NULL;
}

static bool repeats_seed(void *state, uint32_t task)
{
    const Runs *runs = state;
    const uint64_t *todo = runs->todo.items;
    return task > 0 && todo[task] % seed_count(runs) == todo[task - 1] % seed_count(runs);
}

bool runs_play(Runs *runs, Error *err)
{
    uint32_t seeds = 0;
    list_runs(runs);
    for (uint32_t i = 0; runs->shares_seed && i < runs->todo.count; i++)
        seeds += !repeats_seed(runs, i);
    Pool pool = {.jobs = cli_jobs(runs->jobs),
                 .count = runs->todo.count,
                 .limit = runs->timeout,
                 .state = runs,
                 .work = run_one,
                 .take = take,
                 .tick = show_progress,
                 .stop = &interrupt_signal};
    if (seeds >= pool.jobs) pool.follows = repeats_seed;
    interrupt_catch();
    if (runs->done == 0) runs->progress = progress_begin();
    if (runs->total < runs->done + runs->todo.count) runs->total = runs->done + runs->todo.count;
    bool ok = runs->todo.count == 0 || pool_run(&pool, err);
    progress_clear(&runs->progress);
    results_sort(&runs->results);
    return ok;
}

static void warn_of_patch(const SweepGroup *group)
{
    Error note;
    for (uint32_t i = 0; i < group->count; i++) {
        if (strcmp(group->items[i].name, "profile") == 0 &&
            release_is_unknown_patch(group->items[i].value, &note))
            report_warning(note.text);
    }
}

bool runs_open(Runs *runs, bool resume, Error *err)
{
    if (resume && !runs->folder)
        return error_set(err, "--resume requires the folder of the earlier results: -o DIR");
    if (runs_count(runs) > RUNS_MAX)
        return error_set(err, "%" PRIu64 " runs are too many; the limit is %u", runs_count(runs),
                         RUNS_MAX);
    warn_of_patch(&runs->plan.fixed);
    for (uint32_t i = 0; i < runs->plan.groups.count; i++)
        warn_of_patch(&runs->plan.groups.items[i]);
    return !runs->folder || open_folder(runs, resume, err);
}

void runs_warn_of_releases(const Runs *runs)
{
    if (!results_are_mixed(&runs->results)) return;
    Text names = {0};
    Error warning;
    for (const char *name = ""; (name = results_next_release(&runs->results, name)) != NULL;)
        text_append(&names, "%s\"%s\"", names.size > 0 ? " and " : "", name);
    error_set(&warning,
              "these results mix runs of the releases %s, which may simulate and measure "
              "differently; for comparable results, repeat all runs in a new folder",
              text_chars(&names));
    report_warning(warning.text);
    text_deinit(&names);
}

bool runs_close(Runs *runs, Error *err)
{
    runs_warn_of_releases(runs);
    if (runs->journal) fclose(runs->journal);
    runs->journal = NULL;
    return !runs->folder || folder_write_results(runs->folder, &runs->plan, &runs->results,
                                                 runs_count_missing(runs), err);
}

bool runs_carry_out(Runs *runs, bool resume, Error *err)
{
    return runs_open(runs, resume, err) && runs_play(runs, err) && runs_close(runs, err);
}

void runs_deinit(Runs *runs)
{
    if (runs->journal) fclose(runs->journal);
    file_lock_release(&runs->lock);
    text_deinit(&runs->twin);
    plan_deinit(&runs->plan);
    array_deinit(NULL, &runs->todo);
    results_deinit(&runs->results);
    bytes_deinit(&runs->source);
}
