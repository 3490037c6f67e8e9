/* classic.c -- how long redis-cli --cluster reshard takes, which moves one slot after the other.
 *
 * Each SETSLOT writes nodes.conf, so the real time depends on the disk: runs with the files in memory were three times
 * as fast as those on a busy disk. Ours must lie between them. */
#include "lua/host/script.h"
#include "sim/world/sim.h"
#include "tests/real/fidelity/fidelity.h"
#include "tests/real/fidelity/series.h"

#include <stdio.h>
#include <string.h>

#define SCENARIO                                                                                   \
    "profile '%s'\n"                                                                               \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"      \
    "c:client { rate = 1000, keys = 'key:{1..3000}' }\n"                                           \
    "wait '3s'\n"                                                                                  \
    "c:reshard { slots = %u, from = c.n1, to = c.n2 }\n"
#define BEGINS (3 * SIM_SEC)

void fidelity_classic(FidelityReport *report, const char *file, uint32_t seeds)
{
    static const Figure took = {"the tool is done", "total_ms", VERDICT_RANGE};
    char source[400];
    Series series = series_open(file, "runs");
    snprintf(source, sizeof(source), SCENARIO, series.profile,
             (uint32_t)oracle_number(cJSON_GetObjectItem(series.file, "meta"), "slots"));
    for (uint32_t seed = 1; seed <= seeds && seed <= 3; seed++) {
        Error err;
        ScriptOptions options = {.seed = seed, .reproduce = file};
        Script *script = script_create(file, source, strlen(source), &options, &err);
        if (script && script_run(script, SIM_TIME_MAX, &err) == SCRIPT_FINISHED) {
            series_add_run(&series);
            series_note(&series, took.key,
                        (double)(sim_now(script_sim(script)) - BEGINS) / (double)SIM_MS);
        }
        script_destroy(script);
    }
    series_compare(&series, &took, 1, report);
    series_close(&series);
}
