/* parts.c -- see parts.h. */
#include "viz/cli/sweep/parts.h"

#include "sim/base/bitset.h"
#include "viz/cli/sweep/sweep_folder.h"

#include <inttypes.h>
#include <string.h>

static bool add_results(Runs *runs, const char *folder, const char *first, Error *err)
{
    SweepPlan plan;
    if (!folder_read_plan(folder, &plan, err)) return false;
    bool is_same = plan_equals(&plan, &runs->plan);
    plan_deinit(&plan);
    runs->has_private_part |= folder_access(folder) == OUTPUT_PRIVATE;
    if (is_same) return folder_read_results(folder, &runs->plan, &runs->results, err);
    return error_set(err,
                     "%s belongs to a different sweep than %s; all parts need the same scenario, "
                     "seeds and settings, and may differ only in --shard",
                     folder, first);
}

static void read_division(Runs *runs, const CommandLine *line)
{
    bool agree = true;
    for (uint32_t i = 0; i < line->operands.count; i++) {
        uint64_t parts = folder_read_parts(line->operands.items[i], &runs->twin);
        if (runs->parts == 0) runs->parts = parts;
        agree = agree && (parts == 0 || parts == runs->parts);
    }
    if (!agree) runs->parts = 0;
}

bool parts_read(Runs *runs, const CommandLine *line, Error *err)
{
    const char *first = line->operands.items[0];
    Text path = {0};
    bool ok = folder_read_plan(first, &runs->plan, err);
    if (ok && runs->plan.last - runs->plan.first >= RUNS_MAX)
        ok = error_set(err, "%s/sweep.json has an invalid range of seeds", first);
    for (uint32_t i = 0; ok && i < line->operands.count; i++)
        ok = add_results(runs, line->operands.items[i], first, err);
    if (ok) runs_warn_of_releases(runs); /* before the duplicates of runs are dropped */
    results_sort(&runs->results);
    read_division(runs, line);
    text_append(&path, "%s/scenario.lua", first);
    ok = ok && file_read(text_chars(&path), SCRIPT_SIZE_MAX, &runs->source, err);
    text_deinit(&path);
    return ok;
}

bool parts_are_missing(const Runs *runs, Text *missing)
{
    const SweepPlan *plan = &runs->plan;
    uint32_t bit_count = (uint32_t)runs->parts + 1, part_count = 0;
    size_t size = (bit_count / 64 + 1) * sizeof(uint64_t);
    uint64_t *parts = memset(mem_alloc(NULL, size), 0, size), wanted = 0, count = 0;
    for (uint32_t group = 0; group < plan->groups.count; group++) {
        for (uint64_t i = 0; i <= plan->last - plan->first; i++) {
            uint64_t seed = plan->first + i;
            if (runs->wants && !runs->wants(runs->state, group, seed)) continue;
            wanted++;
            if (results_have(&runs->results, group, seed)) continue;
            count++;
            uint32_t part = (uint32_t)runs_part_of(runs, group, seed);
            part_count += !bitset_has(parts, part);
            bitset_add(parts, part);
        }
    }
    text_clear(missing);
    text_append(missing, "%" PRIu64 " of %" PRIu64 " runs are missing", count, wanted);
    if (runs->parts > 0) {
        text_append(missing, ", from part%s ", part_count == 1 ? "" : "s");
        text_append_ranges(missing, parts, bit_count, ',');
        text_append(missing, " of %" PRIu64, runs->parts);
    }
    text_append(missing, "; specify the folders of all parts, and finish any interrupted part "
                         "with --resume");
    mem_free(NULL, parts, size);
    return count > 0;
}

bool parts_write(Runs *runs, Error *err)
{
    uint64_t missing = runs_count_missing(runs), parts = missing > 0 ? runs->parts : 0;
    if (!folder_open(runs->folder, &runs->plan, &runs->source,
                     "choose a new folder for the merged results", err))
        return false;
    if (runs->has_private_part) folder_restrict(runs->folder);
    return folder_write_parts(runs->folder, parts, &runs->twin, err) &&
           folder_write_results(runs->folder, &runs->plan, &runs->results, missing, err);
}
