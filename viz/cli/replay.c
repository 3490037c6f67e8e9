/* replay.c -- see replay.h. */
#include "viz/cli/replay.h"

#include "lua/codegen/codegen.h"
#include "sim/trace/file.h"
#include "viz/cli/cli.h"
#include "viz/os/child.h"
#include "viz/os/files.h"
#include "viz/os/spill_file.h"

#include "lua/eval/redis_script.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define REPLAY_TIMEOUT_S 3600

/* The same run may have another hash: it covers the version of the program, and format 1 encodes failure reports
 * differently, in records and in keyframes. */
static bool is_same_run(const Trace *simulated, const Trace *recorded)
{
    TraceDifference found;
    if (trace_hash(simulated) == trace_hash(recorded)) return true;
    bool is_same_version =
        strcmp(trace_header(simulated)->program, trace_header(recorded)->program) == 0;
    if (is_same_version && trace_format(recorded) != 1) return false;
    return !trace_difference(simulated, recorded, 2, &found);
}

/* What real clients have sent is among the commands (sim/world/gate.h). */
static void simulate(void *state, Text *result)
{
    const Trace *recorded = *(const Trace **)state;
    SimConfig config = sim_config_of(recorded);
    config.scripts = redis_script_engine();
    config.spill = spill_file_device();
    close(STDERR_FILENO); /* commands of another version may fail an assertion: not the same run */
    Sim *sim = sim_replay(&config, recorded, trace_end(recorded), NULL);
    if (sim && is_same_run(sim_trace(sim), recorded)) text_append(result, "same");
    sim_destroy(sim);
}

bool replay_is_same(const Trace *recorded)
{
    Text result = {0};
    int signal_number;
    run_in_child(simulate, &recorded, REPLAY_TIMEOUT_S, &result, &signal_number);
    bool is_same = result.size > 0;
    text_deinit(&result);
    return is_same;
}

int replay_print_lua(const char *path)
{
    Error err = {{0}};
    Text text = {0};
    Trace *recorded = file_read_trace(path, &err);
    bool fine = recorded && codegen_scenario(recorded, text_file_name(path), redis_script_engine(),
                                             &text, &err);
    if (fine) fwrite(text_chars(&text), 1, text.size, stdout);
    if (text.size > SCRIPT_SIZE_MAX)
        fprintf(stderr,
                "slotscope: this scenario has %u MiB, but the limit is 1 MiB; shorten it before "
                "you run it\n",
                (text.size >> 20) + 1);
    text_deinit(&text);
    trace_destroy(recorded);
    return fine ? EXIT_FINE : cli_refuse("%s", err.text);
}
