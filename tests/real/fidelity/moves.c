/* moves.c -- atomic slot migrations of Redis and of Valkey: the states of both sides, and how long the parts take.
 *
 * As measured: slots of one primary go to another one while clients write to both, again and again in one cluster. */
#include "sim/base/rng.h"
#include "sim/trace/record.h"
#include "tests/real/fidelity/fidelity.h"
#include "tests/real/fidelity/series.h"
#include "tests/support/watch.h"

#include <stdio.h>
#include <string.h>

#define RUNS_MAX 20 /* one with 100,000 keys takes long */

/* A moment of a migration: when one side reaches a state. */
typedef struct Part {
    const char *key, *state;
    bool at_target;
} Part;

static const Part parts_of_redis[] = {
    {"snapshot_done", "ready-to-stream", true},
    {"paused", "handoff", false},
    {"import_completed", "completed", true},
    {"migrate_completed", "completed", false},
};
static const Part parts_of_valkey[] = {
    {"snapshot_start_log", "snapshotting", false},
    {"pause_start_log", "failover-paused", false},
    {"target_owner_log", "success", true},
    {"source_done_log", "success", false},
};
static_assert(sizeof(parts_of_redis) == sizeof(parts_of_valkey), "one loop for both");

static const Figure figures[] = {
    {"all keys are there", "snapshot_done", VERDICT_MEDIAN},
    {"writes are paused", "paused", VERDICT_MEDIAN},
    {"the target has the slots", "import_completed", VERDICT_MEDIAN},
    {"the source knows it", "migrate_completed", VERDICT_MEDIAN},
    {"the snapshot begins", "snapshot_start_log", VERDICT_MEDIAN},
    {"writes are paused", "pause_start_log", VERDICT_MEDIAN},
    {"the target has the slots", "target_owner_log", VERDICT_MEDIAN},
    {"the source knows it", "source_done_log", VERDICT_MEDIAN},
    {"the slowest write at the source", "stay_longest_ms", VERDICT_MEDIAN},
};

/* --- our runs --- */

typedef struct Moves {
    Series series;
    bool has_clients;
    char ranges[64]; /* "5000 5099 10 20" */
    uint32_t keys;
    Fixture fixture;
    HostId source, target;
    Text states[2][RUNS_MAX]; /* of the source, of the target: " connecting auth-reply ..." */
    uint32_t runs;
} Moves;

static uint32_t write_to(Moves *moves, const char *keys)
{
    char name[16];
    WorkloadConfig work = workload_config_default();
    work.sets = 1;
    work.gets = 0;
    work.rate = 150;
    snprintf(name, sizeof(name), "c%u", sim_workload_count(moves->fixture.sim));
    return fixture_workload(&moves->fixture, fixture_client(&moves->fixture, name), keys, work);
}

static void open_cluster(Moves *moves)
{
    const char *script = "for i = 1, 1000 do redis.call('SET', KEYS[1] .. i, ('x'):rep(100)) end";
    FixtureConfig config = fixture_config(1, 3, 1, moves->series.timeout_ms);
    fixture_choose_profile(&config, moves->series.profile);
    moves->fixture = fixture_open(&config);
    fixture_create(&moves->fixture, 60 * SIM_SEC);
    for (uint32_t made = 0; made < moves->keys; made += 1000)
        fixture_call(&moves->fixture, 0, "EVAL \"%s\" 1 {bar}%u:", script, made);
    if (moves->has_clients && moves->keys > 0) write_to(moves, "{bar}:{1..900}");
    fixture_run(&moves->fixture, 3 * SIM_SEC);
}

/* The states in their order, as the log tells them. */
static void note_states(Moves *moves, uint64_t mark)
{
    TraceRecord record;
    HostId hosts[2] = {moves->source, moves->target};
    for (uint32_t side = 0; side < 2; side++) {
        for (uint64_t seq = mark;
             watch_first(&moves->fixture, seq, TRACE_LOGGED, hosts[side], &record);
             seq = record.seq) {
            Slice text = {record.u.LOGGED.text.chars, record.u.LOGGED.text.size};
            uint32_t at = text.size;
            while (at > 0 && text.chars[at - 1] != ' ') at--;
            text_append(&moves->states[side][moves->runs], " %.*s", (int)(text.size - at),
                        text.chars + at);
        }
    }
}

static void begin_move(Moves *moves)
{
    Fixture *fixture = &moves->fixture;
    if (moves->series.is_valkey)
        fixture_call(fixture, moves->source, "CLUSTER MIGRATESLOTS SLOTSRANGE %s NODE %s",
                     moves->ranges,
                     sim_node_id(fixture->sim, sim_host_node(fixture->sim, moves->target)));
    else fixture_call(fixture, moves->target, "CLUSTER MIGRATION IMPORT %s", moves->ranges);
}

static void run_once(Moves *moves, Rng *rng)
{
    static const char *const staying[2] = {"{hello}:{1..900}",
                                           "{c}:{1..900}"}; /* of hosts 0 and 1 */
    Fixture *fixture = &moves->fixture;
    const Part *parts = moves->series.is_valkey ? parts_of_valkey : parts_of_redis;
    uint32_t writers[2] = {0};
    for (uint32_t i = 0; i < 2 && moves->has_clients; i++) writers[i] = write_to(moves, staying[i]);
    fixture_run(fixture, SIM_SEC + rng_below64(rng, SIM_SEC));
    uint64_t mark = watch_mark(fixture);
    SimTime start = sim_now(fixture->sim);
    begin_move(moves);
    fixture_run(fixture, 2 * SIM_SEC);

    series_add_run(&moves->series);
    for (uint32_t i = 0; i < ARRAY_LENGTH(parts_of_redis); i++) {
        SimTime at = watch_migration(
            fixture, mark, parts[i].at_target ? moves->target : moves->source, parts[i].state);
        series_note(&moves->series, parts[i].key,
                    at > 0 ? (double)(at - start) / (double)SIM_MS : 1e9);
    }
    if (moves->has_clients)
        series_note(&moves->series, "stay_longest_ms",
                    (double)sim_workload_counts(fixture->sim, writers[moves->source])->slowest_us /
                        1000);
    for (uint32_t i = 0; i < 2 && moves->has_clients; i++) fixture_stop(fixture, writers[i]);
    note_states(moves, mark);
    moves->runs++;
    moves->target = moves->source;
    moves->source = !moves->source;
}

/* --- beside the measured ones --- */

static bool has_states(const Text *ours, const cJSON *seen)
{
    const cJSON *state;
    const char *at = text_chars(ours);
    cJSON_ArrayForEach(state, seen)
    {
        char word[40];
        snprintf(word, sizeof(word), " %s", state->valuestring);
        at = strstr(at, word);
        if (!at) return false;
    }
    return true;
}

/* The states that were seen are in one of our runs, in the same order. */
static bool is_known(const Moves *moves, uint32_t side, const cJSON *seen)
{
    bool known = false;
    for (uint32_t i = 0; i < moves->runs; i++) known |= has_states(&moves->states[side][i], seen);
    return known;
}

static void compare_states(FidelityReport *report, const Moves *moves)
{
    const cJSON *run;
    uint32_t count = 0, equal = 0;
    char left[64], right[64];
    cJSON_ArrayForEach(run, moves->series.runs)
    {
        const cJSON *source = cJSON_GetObjectItem(run, "states_source"),
                    *target = cJSON_GetObjectItem(run, "states_target");
        if (!source || !target) continue;
        count++;
        equal += is_known(moves, 0, source) && is_known(moves, 1, target);
    }
    if (count == 0) return;
    snprintf(left, sizeof(left), "%u runs", count);
    snprintf(right, sizeof(right), "%u of %u have ours", equal, count);
    report_row(report, "states of both sides", left, right, equal == count, "every run");
}

void fidelity_moves(FidelityReport *report, const char *file, uint32_t seeds)
{
    Moves moves = {.series = series_open(file, "runs"), .source = 0, .target = 1};
    const cJSON *meta = cJSON_GetObjectItem(moves.series.file, "meta");
    moves.has_clients = !cJSON_IsFalse(cJSON_GetObjectItem(meta, "clients"));
    moves.keys = (uint32_t)oracle_number(meta, "keys");
    snprintf(moves.ranges, sizeof(moves.ranges), "%s", oracle_text(meta, "ranges"));
    Rng rng = rng_derive(moves.keys, moves.ranges, 0);
    open_cluster(&moves);
    while (moves.runs < seeds && moves.runs < RUNS_MAX) run_once(&moves, &rng);
    series_compare(&moves.series, figures, ARRAY_LENGTH(figures), report);
    compare_states(report, &moves);
    for (uint32_t i = 0; i < moves.runs; i++) {
        text_deinit(&moves.states[0][i]);
        text_deinit(&moves.states[1][i]);
    }
    fixture_close(&moves.fixture);
    series_close(&moves.series);
}
