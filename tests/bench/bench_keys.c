/* bench_keys.c -- times the longest slice of a run that saves, loads and frees large keyspaces, and compares it with
 * the longest call of the same run without slices.
 *
 *     build/bench_keys [KEYS] */
#include "lua/host/script_slice.h"
#include "tests/bench/measure.h"

/* A replica is killed, restarts from its file, and needs a full synchronization. Then its primary is killed. */
static const char scenario[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', keys = setting('keys', "
    "3000000) }\n"
    "local primary = c.n1\n"
    "local replica = c:replicas_of(primary)[1]\n"
    "c:client { rate = 100 }\n"
    "wait '1s'\n"
    "replica:kill()\n"
    "primary:call('DEBUG', 'CHANGE-REPL-ID')\n"
    "replica:restart()\n"
    "wait '10s'\n"
    "assert(primary:call('INFO', 'stats'):find('sync_full:1'), 'no full synchronization')\n"
    "replica:wait_ready()\n"
    "primary:kill()\n"
    "wait '5s'\n";

typedef ScriptStatus Runner(Script *script, SimTime until, Error *err);

/* Advances by at most a millisecond of virtual time in each call. The calls that form the cluster count only if
 * `counts_start`. */
static double longest_call_ms(Runner *runner, const ScriptSetting *keys, bool counts_start)
{
    ScriptOptions options = {.seed = 1, .settings = keys, .setting_count = keys->value != NULL};
    Error err = {{0}};
    Script *script = script_create("bench.lua", scenario, strlen(scenario), &options, &err);
    ScriptStatus status = script ? SCRIPT_RUNNING : SCRIPT_FAILED;
    double longest = 0;
    while (status == SCRIPT_RUNNING) {
        SimTime now = sim_now(script_sim(script));
        double start = cpu_seconds();
        status = runner(script, now + SIM_MS, &err);
        double took = cpu_seconds() - start;
        if (took > longest && (now > 0 || counts_start)) longest = took;
    }
    if (status == SCRIPT_FAILED) {
        fprintf(stderr, "bench_keys: %s\n", err.text);
        exit(2);
    }
    script_destroy(script);
    return longest * 1e3;
}

int main(int argc, char **argv)
{
    ScriptSetting keys = {"keys", argc > 1 ? argv[1] : NULL};
    double whole = longest_call_ms(script_run, &keys, false);
    double sliced = longest_call_ms(script_run_slice, &keys, true);
    figure("ms of the longest call after the start, unsliced", whole, 0);
    figure("ms of the longest slice", sliced, 0);
    figure("ratio", whole / sliced, 0);
    return 0;
}
