/* merge.c -- `slotscope merge`: combines the parts of a sweep or of a drill into the files of a single process. */
#include "viz/cli/cli.h"
#include "viz/cli/drill/drill_print.h"
#include "viz/cli/drill/drill_scope.h"
#include "viz/cli/drill/drill_verdict.h"
#include "viz/cli/sweep/parts.h"
#include "viz/cli/sweep/sweep_folder.h"
#include "viz/cli/sweep/sweep_print.h"
#include "viz/cli/sweep/sweep_settings.h"

typedef struct Merge {
    Runs runs;
    DrillSubject subject; /* for a sweep, only its path is used */
    DrillCluster cluster; /* has no nodes unless the parts are those of a drill */
    DrillScope scope;
    DrillOutputs outputs;
    bool needs_all; /* some parts of the drill grouped failures, which others found to be wrong */
} Merge;

static bool is_drill(const Merge *merge)
{
    return merge->cluster.nodes.count > 0;
}

static bool wants_run(void *state, uint32_t group, uint64_t seed)
{
    const Merge *merge = state;
    return drill_scope_has(&merge->scope, &merge->runs.plan, group, seed);
}

/* Reads the cluster of a drill, and infers the failures that no part has played. A drill of version 1.1 or older has no
 * traits to infer from; it has no parts either, and is merged like a sweep. */
static bool read_drill(Merge *merge, const CommandLine *line, Error *err)
{
    Runs *runs = &merge->runs;
    bool has_grouped = false, has_ungrouped = drill_layouts_differ(&runs->results);
    for (uint32_t i = 0; i < line->operands.count; i++) {
        DrillCluster cluster;
        if (!folder_read_cluster(line->operands.items[i], &cluster, NULL)) continue;
        *(cluster.runs > 0 ? &has_grouped : &has_ungrouped) = true;
        bool is_same = !is_drill(merge) || cluster_has_same_data(&cluster, &merge->cluster);
        if (!is_drill(merge) && cluster.nodes.items[0].traits != 0) merge->cluster = cluster;
        else cluster_deinit(&cluster);
        if (!is_same)
            return error_set(err,
                             "%s was played with other files of --rdb; play it again with the same",
                             line->operands.items[i]);
    }
    if (!is_drill(merge)) return true;
    drill_scope_restore(&merge->scope, &merge->cluster, &runs->plan);
    if (has_ungrouped) drill_scope_widen(&merge->scope, &merge->cluster);
    merge->needs_all = has_grouped && has_ungrouped;
    runs->wants = wants_run;
    results_remove(&runs->results, drill_line_is_inferred);
    if (merge->scope.is_grouped)
        drill_infer(&merge->cluster, &runs->plan, &merge->scope.models, &runs->results);
    text_append(&merge->subject.account, "%s", text_chars(&runs->twin));
    return true;
}

/* Writes the merged folder, prints the results, and returns the exit status. */
static int conclude(Merge *merge, const OptionValue *values)
{
    Runs *runs = &merge->runs;
    Error err = {{0}};
    if (!drill_outputs_open(&merge->outputs, values, &err) || !parts_write(runs, &err) ||
        (is_drill(merge) && !folder_write_cluster(runs->folder, &merge->cluster, &err)))
        return cli_refuse("%s", err.text);
    text_append(&merge->subject.path, "%s/scenario.lua", runs->folder);
    if (is_drill(merge)) {
        if (!merge->outputs.is_quiet) drill_print_subject(&merge->subject, &merge->cluster);
        return drill_conclude(&merge->outputs, &merge->subject, &merge->cluster, runs);
    }
    if (!sweep_settings_check(runs)) return EXIT_BAD_INPUT;
    const char *scenario = text_chars(&merge->subject.path);
    return sweep_print(runs, scenario, NULL) > 0 ? EXIT_NOT_HELD : EXIT_FINE;
}

static int merge_parts(Merge *merge, const CommandLine *line)
{
    const OptionValue *values = line->values;
    Error err = {{0}};
    Text missing = {0};
    if (!parts_read(&merge->runs, line, &err) || !read_drill(merge, line, &err))
        return cli_refuse("%s", err.text);
    if (!is_drill(merge) && (values[OPTION_JSON].given || values[OPTION_JUNIT].given))
        return cli_refuse("%s writes the verdict of a drill, but %s is not a part of one",
                          values[OPTION_JSON].given ? "--json" : "--junit",
                          line->operands.items[0]);
    bool is_incomplete = parts_are_missing(&merge->runs, &missing);
    if (merge->needs_all)
        text_append(&missing, " --all, because no failure of this drill can be inferred");
    bool is_refused = is_incomplete && values[OPTION_COMPLETE].given;
    int status = is_refused ? EXIT_NOT_HELD : conclude(merge, values);
    if (is_incomplete && status != EXIT_BAD_INPUT) report_error("slotscope", text_chars(&missing));
    text_deinit(&missing);
    return status;
}

int cmd_merge(const CommandLine *line)
{
    if (line->operands.count == 0)
        return cli_refuse("missing folders; expected the parts of a sweep or a drill, as in merge "
                          "a b -o all");
    Merge merge = {.runs = {.folder = line->values[OPTION_OUTPUT].text, .state = &merge}};
    int status = merge_parts(&merge, line);
    drill_outputs_abandon(&merge.outputs);
    drill_scope_deinit(&merge.scope);
    cluster_deinit(&merge.cluster);
    drill_subject_deinit(&merge.subject);
    runs_deinit(&merge.runs);
    return status;
}
