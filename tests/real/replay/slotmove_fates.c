/* slotmove_fates.c -- what becomes of an atomic slot migration when the source or the target dies, hangs, is cut off or
 * fails over (slotmove.h).
 *
 * A phase is held as it was in the measurement, with DEBUG SLOTMIGRATION; that of the snapshot by a slow network. */
#include "sim/base/assert.h"
#include "tests/real/replay/oracle.h"
#include "tests/real/replay/slotmove.h"
#include "tests/support/fixture.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LONG_WAIT_MS 9000 /* a pause ends after 10 s; a failover takes 3 */

enum { SOURCE, TARGET, THIRD, SOURCE_REPLICA, TARGET_REPLICA, THIRD_REPLICA, HOSTS };
static const char *const roles[HOSTS] = {"source",         "target",         "third",
                                         "source_replica", "target_replica", "third_replica"};

#define MOVED  "{bar}"   /* slot 5061 of the source, which moves */
#define STAYS  "{hello}" /* slot 866 of the source */
#define BESIDE "{c}"     /* slot 7365 of the target */

/* --- the cluster --- */

static Fixture open_cluster(uint64_t seed)
{
    FixtureConfig config = fixture_config(seed, 3, 1, 2000);
    config.node.repl_timeout_s = 10;
    fixture_choose_profile(&config, "valkey-9.1.0");
    Fixture fixture = fixture_open(&config);
    bool created = fixture_create(&fixture, 60 * SIM_SEC);
    SIM_ASSERT(created);
    fixture_run(&fixture, 3 * SIM_SEC);
    return fixture;
}

static void hold(Fixture *fixture, HostId host, const char *what, int on)
{
    fixture_call(fixture, host, "DEBUG SLOTMIGRATION PREVENT-%s %d", what, on);
}

/* It tries for as long as it takes. */
static uint32_t write_to(Fixture *fixture, const char *name, const char *keys)
{
    WorkloadConfig work = workload_config_default();
    work.sets = 1;
    work.gets = 0;
    work.in_order = true;
    work.attempts = 1000;
    return fixture_workload(fixture, fixture_client(fixture, name), keys, work);
}

/* --- faults --- */

static bool is(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

/* Everybody but this one, as bits. */
static uint64_t others(HostId host)
{
    return ((1u << HOSTS) - 1) & ~(1u << host);
}

/* Sixteen seconds with the fault, and then all that can be repaired is. */
static void live_through(Fixture *fixture, const char *phase, const char *fault)
{
    uint32_t rule = 0;
    HostId hit = strstr(fault, "source") ? SOURCE : TARGET;
    bool kills = strncmp(fault, "kill", 4) == 0, stops = strncmp(fault, "stop", 4) == 0,
         cuts = strncmp(fault, "cut", 3) == 0;
    if (kills) fixture_kill(fixture, hit, false);
    if (stops) fixture_command(fixture, CMD_FREEZE, hit);
    if (cuts)
        rule = fixture_fault(fixture, 1u << hit, is(fault, "cut") ? 1u << SOURCE : others(hit),
                             (NetRule){.cut = true});
    if (is(fault, "cancel")) fixture_call(fixture, SOURCE, "CLUSTER CANCELSLOTMIGRATIONS");
    if (strncmp(fault, "failover", 8) == 0)
        fixture_call(fixture, hit == SOURCE ? SOURCE_REPLICA : TARGET_REPLICA, "CLUSTER FAILOVER");
    fixture_run(fixture, 200 * SIM_MS);
    if (cuts && is(phase, "granted")) hold(fixture, TARGET, "FAILOVER", 0);
    fixture_run(fixture, 16 * SIM_SEC);
    if (kills) fixture_command(fixture, CMD_START, hit);
    if (stops) fixture_command(fixture, CMD_THAW, hit);
    if (cuts) fixture_heal(fixture, rule);
    fixture_run(fixture, 12 * SIM_SEC);
}

static void begin(Fixture *fixture, const char *phase)
{
    const char *target = sim_node_id(fixture->sim, sim_host_node(fixture->sim, TARGET));
    if (is(phase, "stream")) hold(fixture, SOURCE, "PAUSE", 1);
    if (is(phase, "granted")) hold(fixture, TARGET, "FAILOVER", 1);
    if (is(phase, "snapshot"))
        fixture_fault(fixture, 1u << SOURCE, 1u << TARGET, (NetRule){.latency = 300 * SIM_MS});
    fixture_call(fixture, SOURCE, "CLUSTER MIGRATESLOTS SLOTSRANGE 5000 5099 NODE %s", target);
    fixture_run(fixture, is(phase, "snapshot") ? 1500 * SIM_MS : 700 * SIM_MS);
}

/* --- fates --- */

static HostId owner_of(Fixture *fixture, const char *key)
{
    char redirected[100];
    const char *reply = fixture_call(fixture, THIRD, "GET %s1", key);
    for (HostId host = 0; host < HOSTS; host++) {
        snprintf(redirected, sizeof(redirected), "10.0.0.%u:6379", host + 1u);
        if (strstr(reply, redirected)) return host;
    }
    return HOST_NONE;
}

/* A list of migrations: "EXPORT failed Data was flushed;". */
static void append_list(Fixture *fixture, HostId host, Text *out)
{
    const char *state, *message, *at = fixture_call(fixture, host, "CLUSTER GETSLOTMIGRATIONS");
    for (; (state = strstr(at, "$state\n")) != NULL; at = message) {
        const char *import = strstr(at, "$IMPORT");
        message = strstr(state, "$message\n");
        if (!message) return;
        state = strchr(state + 1, '$') + 1;
        message = strchr(message + 1, '$') + 1;
        text_append(out, "%s %.*s %.*s;", import && import < state ? "IMPORT" : "EXPORT",
                    (int)strcspn(state, "\n"), state, (int)strcspn(message, "\n"), message);
    }
}

/* cluster_current_epoch of a node that no fault hits. */
static int epoch_of(Fixture *fixture)
{
    const char *info = fixture_call(fixture, THIRD, "CLUSTER INFO");
    const char *line = strstr(info, "cluster_current_epoch:");
    return line ? atoi(line + strlen("cluster_current_epoch:")) : 0;
}

static const struct {
    const char *field, *key;
} watched[] = {
    {"owner_of_slot_0", MOVED}, {"owner_of_slot_5400", STAYS}, {"owner_of_slot_6000", BESIDE}};

static void append_outcome(int epochs, double longest_ms, bool is_lost, Text *fate)
{
    text_append(fate, "\n%d new epochs; writes at the source wait %s, and are %s", epochs,
                longest_ms > LONG_WAIT_MS ? "for the end of the pause" : "less",
                is_lost ? "lost" : "kept");
}

void slotmove_measured_fate(const cJSON *run, Text *fate)
{
    const cJSON *move, *lists = cJSON_GetObjectItem(run, "migrations_after_heal");
    text_append(fate, "before: EXPORT %s ;\nowners:", oracle_text(run, "state_when_it_happened"));
    for (uint32_t i = 0; i < ARRAY_LENGTH(watched); i++)
        text_append(fate, " %s", oracle_text(run, watched[i].field));
    for (HostId host = 0; host < HOSTS; host++) {
        text_append(fate, "\n%s: ", roles[host]);
        cJSON_ArrayForEach(move, cJSON_GetObjectItem(lists, roles[host])) text_append(
            fate, "%s %s %s;", cJSON_GetArrayItem(move, 0)->valuestring,
            cJSON_GetArrayItem(move, 1)->valuestring, cJSON_GetArrayItem(move, 2)->valuestring);
    }
    append_outcome((int)oracle_number(run, "epoch_increment"),
                   oracle_number(run, "stay_longest_ms"), oracle_number(run, "lost_acked") > 0,
                   fate);
}

void slotmove_play_fate(const cJSON *run, uint64_t seed, Text *fate)
{
    const char *phase = oracle_text(run, "phase");
    Fixture fixture = open_cluster(seed);
    write_to(&fixture, "c1", MOVED ":{1..100000}");
    uint32_t stays = write_to(&fixture, "c2", STAYS ":{1..100000}");
    write_to(&fixture, "c3", BESIDE ":{1..100000}");
    fixture_run(&fixture, 3 * SIM_SEC);
    int epoch = epoch_of(&fixture);
    begin(&fixture, phase);
    text_append(fate, "before: ");
    append_list(&fixture, SOURCE, fate);

    live_through(&fixture, phase, oracle_text(run, "fault"));

    text_append(fate, "\nowners:");
    for (uint32_t i = 0; i < ARRAY_LENGTH(watched); i++) {
        HostId owner = owner_of(&fixture, watched[i].key);
        text_append(fate, " %s", owner == HOST_NONE ? "nobody" : roles[owner]);
    }
    for (HostId host = 0; host < HOSTS; host++) {
        text_append(fate, "\n%s: ", roles[host]);
        append_list(&fixture, host, fate);
    }
    int epochs = epoch_of(&fixture) - epoch;
    Ledger *ledger = fixture_ledger(&fixture);
    append_outcome(epochs, (double)sim_workload_counts(fixture.sim, stays)->slowest_us / 1000,
                   ledger_lost_count(ledger) > 0, fate);
    ledger_destroy(ledger);
    fixture_close(&fixture);
}
