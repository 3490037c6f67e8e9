/* twin.c -- `slotscope twin FILE...`: the texts of a real cluster become a scenario (docs/howto/twin.md). */
#include "sim/base/text/quote.h"
#include "viz/cli/cli.h"
#include "viz/cli/twin/twin_input.h"
#include "viz/cli/twin/twin_measure.h"
#include "viz/os/files.h"
#include "viz/os/interrupt.h"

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

/* With --connect, the operands after `--` are options of redis-cli. */
static Twin *read_live(const CommandLine *line, TwinInput *input, Error *err)
{
    Text transcript = {0};
    TwinContacts contacts = {0};
    input->path_count -= line->trailing;
    RedisCli cli = {.program = line->values[OPTION_CLI].text,
                    .options = line->trailing > 0 ? input->paths + input->path_count : NULL,
                    .option_count = line->trailing,
                    .timeout_s = (uint32_t)line->values[OPTION_TIMEOUT].number};
    bool fine = twin_connect(&cli, line->values[OPTION_CONNECT].text, &transcript, &contacts, err);
    input->name = "the live cluster";
    input->is_collected = true;
    input->text = (Slice){text_chars(&transcript), transcript.size};
    Twin *twin = fine ? twin_input_read(input, err) : NULL;
    if (twin) twin_measure(&cli, &contacts, twin);
    array_deinit(NULL, &contacts);
    text_deinit(&transcript);
    return twin;
}

static Twin *read_twin(const CommandLine *line, Error *err)
{
    const OptionValue *values = line->values;
    TwinInput input = {.paths = line->operands.items, .path_count = line->operands.count};
    if (values[OPTION_CONNECT].given) return read_live(line, &input, err);
    if (values[OPTION_CLI].given || values[OPTION_TIMEOUT].given)
        error_set(err, "--cli and --timeout require --connect HOST:PORT");
    else if (line->operands.count == 0)
        error_set(err, "missing file; give the output of CLUSTER NODES, or --connect HOST:PORT");
    else return twin_input_read(&input, err);
    return NULL;
}

int cmd_twin(const CommandLine *line)
{
    Error err = {{0}};
    const char *output = line->values[OPTION_OUTPUT].given ? line->values[OPTION_OUTPUT].text : "-";
    Twin *twin = read_twin(line, &err);
    if (interrupt_signal) {
        twin_destroy(twin);
        return 128 + interrupt_signal;
    }
    if (twin && line->values[OPTION_ANONYMOUS].given) twin_hide(twin);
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
