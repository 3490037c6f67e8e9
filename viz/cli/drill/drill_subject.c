/* drill_subject.c -- see drill_subject.h. */
#include "viz/cli/drill/drill_subject.h"

#include "sim/base/text/quote.h"
#include "viz/cli/cli.h"
#include "viz/cli/twin/twin_input.h"
#include "viz/os/files.h"
#include "viz/os/wrong_file.h"

#include <string.h>

#define TWIN_NAME "scenario.lua" /* the name of a twin's scenario, as saved in the output folder */

static void locate_twin(DrillSubject *subject, const CommandLine *line)
{
    const char *folder = line->values[OPTION_OUTPUT].text;
    text_clear(&subject->name);
    text_append(&subject->name, TWIN_NAME);
    if (folder) {
        text_append(&subject->path, "%s/" TWIN_NAME, folder);
        return;
    }
    text_append(&subject->path, "-");
    text_append(&subject->pipe, "slotscope twin ");
    for (uint32_t i = 0; i < line->operands.count; i++) {
        const char *operand = line->operands.items[i];
        if (strcmp(operand, "-") == 0) text_append(&subject->pipe, "-");
        else quote_shell_path(&subject->pipe, operand);
        text_append(&subject->pipe, " ");
    }
    text_append(&subject->pipe, "| ");
}

/* Replaces `source` with the scenario of the twin. `input` may point into `source`. */
static bool make_twin(DrillSubject *subject, const CommandLine *line, const TwinInput *input,
                      ByteWriter *source, Error *err)
{
    Twin *twin = twin_input_read(input, err);
    if (!twin) return false;
    Text script = {0};
    twin_script(twin, &script);
    twin_account(twin, &subject->account);
    subject->is_release_assumed = twin->is_release_assumed;
    twin_destroy(twin);
    source->size = 0;
    bytes_put_raw(source, text_chars(&script), script.size + 1);
    source->size--; /* keep the terminating NUL, but do not count it */
    text_deinit(&script);
    locate_twin(subject, line);
    return output_check_stdout(err);
}

/* Reads the only operand, and then decides whether it is a scenario: a pipe cannot be examined before it is read. */
static bool read_one(DrillSubject *subject, const CommandLine *line, ByteWriter *source, Error *err)
{
    const char *name = text_chars(&subject->name);
    if (!file_read_scenario(name, source, err)) return false;
    TwinInput input = {.name = strcmp(name, "-") == 0 ? "standard input" : line->operands.items[0],
                       .text = {(const char *)source->bytes, (uint32_t)source->size}};
    if (twin_input_is_pasted(name, &input)) return make_twin(subject, line, &input, source, err);
    text_append(&subject->path, "%s", name);
    return true;
}

bool drill_subject_read(DrillSubject *subject, const CommandLine *line, ByteWriter *source)
{
    Error err = {{0}};
    TwinInput input = {.paths = line->operands.items, .path_count = line->operands.count};
    bool ok;
    *subject = (DrillSubject){0};
    if (twin_input_recognise(input.paths, input.path_count) ||
        (input.path_count > 1 && !file_is_named_lua(input.paths[0])))
        ok = make_twin(subject, line, &input, source, &err);
    else if (cli_find_file(line, "a scenario (.lua) or the output of CLUSTER NODES",
                           &subject->name))
        ok = read_one(subject, line, source, &err);
    else return false;
    if (!ok) cli_refuse("%s", err.text);
    return ok;
}

void drill_subject_deinit(DrillSubject *subject)
{
    text_deinit(&subject->name);
    text_deinit(&subject->path);
    text_deinit(&subject->pipe);
    text_deinit(&subject->account);
}

void drill_subject_command(const DrillSubject *subject, const DrillCluster *cluster,
                           const SweepPlan *plan, uint32_t fault, const DrillExample *example,
                           Text *out)
{
    const char *path = text_chars(&subject->path);
    text_append(out, "%s", text_chars(&subject->pipe));
    bool has_rdb = cluster->rdb.count > 0;
    if (fault == DRILL_NONE)
        run_command_line(out, has_rdb ? "run" : "explain", path, &plan->first, plan->fixed.items,
                         plan->fixed.count);
    else drill_example_command(plan, fault, example, has_rdb ? "run" : "view", path, out);
    for (uint32_t i = 0; i < cluster->rdb.count; i++) {
        text_append(out, " --rdb ");
        quote_shell_path(out, cluster->rdb.items[i].text);
    }
    if (has_rdb) text_append(out, " --trace run.trace");
}
