/* twin.c -- `slotscope twin FILE...`: the texts of a real cluster become a scenario (docs/howto/twin.md). */
#include "sim/twin/twin.h"

#include "lua/syntax/source_text.h"
#include "sim/base/quote.h"
#include "viz/cli/cli.h"
#include "viz/os/files.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define TEXT_SIZE_MAX ((size_t)64 << 20)

static bool read_one(Twin *twin, const char *path, Error *err)
{
    ByteWriter bytes = {0};
    Text text = {0};
    SourceProblem problem = {0};
    const char *name = strcmp(path, "-") == 0 ? "standard input" : path;
    bool fine = file_read(path, TEXT_SIZE_MAX, &bytes, err);
    if (fine) {
        Slice raw = {(const char *)bytes.bytes, (uint32_t)bytes.size};
        fine = source_text_read(raw, &text, &problem) ||
               error_set(err, "%s: %s", name, problem.what.text);
    }
    if (fine) fine = twin_read(twin, name, (Slice){text_chars(&text), text.size}, err);
    text_deinit(&text);
    bytes_deinit(&bytes);
    return fine;
}

static bool write_script(const Twin *twin, const char *path, Error *err)
{
    Text script = {0};
    twin_script(twin, &script);
    OutFile file;
    bool fine = outfile_open_scenario(&file, path, err) &&
                outfile_write(&file, text_chars(&script), script.size, err);
    text_deinit(&script);
    return fine;
}

int cmd_twin(const CommandLine *line)
{
    Error err = {{0}};
    const char *output = line->values[OPTION_OUTPUT].given ? line->values[OPTION_OUTPUT].text : "-";
    if (line->operands.count == 0)
        return cli_refuse("missing file; save the output of CLUSTER NODES, then run slotscope "
                          "twin nodes.txt -o twin.lua");
    Twin *twin = mem_alloc(NULL, sizeof(*twin));
    bool fine = true;
    for (uint32_t i = 0; fine && i < line->operands.count; i++)
        fine = read_one(twin, line->operands.items[i], &err);
    fine = fine && twin_finish(twin, &err);
    if (fine && line->values[OPTION_ANONYMOUS].given) twin_hide(twin);
    fine = fine && write_script(twin, output, &err);
    if (fine && strcmp(output, "-") != 0) {
        Text word = {0};
        quote_shell_path(&word, output);
        report_print(stdout, "%s: %" PRIu32 " nodes; slotscope run %s\n", output, twin->nodes.count,
                     text_chars(&word));
        text_deinit(&word);
    }
    twin_deinit(twin);
    mem_free(NULL, twin, sizeof(*twin));
    return fine ? EXIT_FINE : cli_refuse("%s", err.text);
}
