/* twin.c -- `slotscope twin FILE...`: the texts of a real cluster become a scenario (docs/howto/twin.md). */
#include "sim/base/quote.h"
#include "viz/cli/cli.h"
#include "viz/cli/twin_input.h"
#include "viz/os/files.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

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

static void print_account(const Twin *twin, FILE *stream)
{
    Text account = {0};
    twin_account(twin, &account);
    report_print(stream, "%s", text_chars(&account));
    text_deinit(&account);
}

int cmd_twin(const CommandLine *line)
{
    Error err = {{0}};
    const char *output = line->values[OPTION_OUTPUT].given ? line->values[OPTION_OUTPUT].text : "-";
    if (line->operands.count == 0)
        return cli_refuse("missing file; save the output of CLUSTER NODES, then run slotscope "
                          "twin nodes.txt -o twin.lua");
    TwinInput input = {.paths = line->operands.items,
                       .path_count = line->operands.count,
                       .is_anonymous = line->values[OPTION_ANONYMOUS].given};
    Twin *twin = twin_input_read(&input, &err);
    bool fine = twin && write_script(twin, output, &err);
    if (fine) print_account(twin, strcmp(output, "-") == 0 ? stderr : stdout);
    if (fine && strcmp(output, "-") != 0) {
        Text word = {0};
        quote_shell_path(&word, output);
        report_print(stdout, "%s: %" PRIu32 " nodes; slotscope run %s\n", output, twin->nodes.count,
                     text_chars(&word));
        text_deinit(&word);
    }
    twin_destroy(twin);
    return fine ? EXIT_FINE : cli_refuse("%s", err.text);
}
