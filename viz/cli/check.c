/* check.c -- `slotscope check TRACE`: reads a trace and says what it holds and whether it is sound.
 *
 * Reading folds the records from the first to the last and compares with every keyframe on the way;
 * the checkers of sim/analysis/check watch over the rules that a cluster must never break. */
#include "sim/analysis/check/check.h"

#include "sim/base/text/quote.h"
#include "sim/trace/record.h"
#include "viz/cli/cli.h"
#include "viz/os/files.h"
#include "viz/os/wrong_file.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

static void print_contents(const Trace *trace)
{
    const TraceHeader *header = trace_header(trace);
    uint64_t held = 0, failed = 0, hosts = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        hosts += record.type == TRACE_HOST_ADDED;
        held += record.type == TRACE_EXPECT && record.u.EXPECT.held;
        failed += record.type == TRACE_EXPECT && !record.u.EXPECT.held;
    }
    Text end = {0};
    text_append_time(&end, trace_end(trace));
    report_print(stdout, "scenario   %s\n", header->scenario);
    report_print(stdout, "written by %s, profile %s\n", header->program, header->profile);
    printf("seed       %" PRIu64 ", level %u\n", header->seed, header->level);
    printf("length     %s s, %" PRIu64 " hosts\n", text_chars(&end), hosts);
    printf("contents   %" PRIu64 " records, %" PRIu32 " keyframes, %" PRIu32 " commands\n",
           trace_count(trace), trace_keyframe_count(trace), trace_command_count(trace));
    printf("expect     %" PRIu64 " passed, %" PRIu64 " failed\n", held, failed);
    printf("hash       %016" PRIx64 "\n", trace_hash(trace));
    text_deinit(&end);
}

static int judge(const Trace *trace)
{
    Check *check = check_create();
    uint32_t violations = check_trace(check, trace);
    printf("integrity  all records and keyframes are consistent\n"); /* trace_read saw to it */
    if (violations == 0) printf("rules      no violations\n");
    else
        report_print(stdout, "rules      %" PRIu32 " violation%s:\n%s", violations,
                     violations == 1 ? "" : "s", check_text(check));
    check_destroy(check);
    return violations == 0 ? EXIT_FINE : EXIT_NOT_HELD;
}

static void refuse_scenario(const char *name)
{
    Text word = {0};
    quote_shell_path(&word, name);
    cli_refuse("%s is a scenario, and check verifies a trace; `slotscope run %s` checks its "
               "expectations, and with --trace FILE it writes a trace",
               name, text_chars(&word));
    text_deinit(&word);
}

int cmd_check(const CommandLine *line)
{
    Error err = {{0}};
    Text path = {0};
    Trace *trace = NULL;
    int status = EXIT_BAD_INPUT;
    if (cli_find_file(line, "a trace", &path)) {
        trace = file_read_trace(text_chars(&path), &err);
        if (!trace && file_is_named_lua(text_chars(&path)) && access(path.chars, R_OK) == 0)
            refuse_scenario(line->operands.items[0]);
        else if (!trace) cli_refuse("%s", err.text);
    }
    text_deinit(&path);
    if (!trace) return status;
    print_contents(trace);
    status = judge(trace);
    trace_destroy(trace);
    return status;
}
