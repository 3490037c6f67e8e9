/* bus.c -- the messages of the cluster bus as they were read from the wire: how many an idle node sends, and the size
 * of each kind. */
#include "sim/trace/record.h"
#include "tests/real/fidelity/fidelity.h"
#include "tests/support/watch.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define SEEDS_MAX 20
#define WINDOW    (20 * SIM_SEC)

typedef struct Traffic {
    Samples rate, size; /* of idle clusters: messages of a node in a second, and their bytes */
    uint32_t bytes_of[MSG_COUNT]; /* 0: none was sent */
} Traffic;

static void count_idle(Fixture *fixture, Traffic *traffic)
{
    TraceRecord record;
    double messages = 0, bytes = 0;
    uint64_t seq = watch_mark(fixture);
    fixture_run(fixture, WINDOW);
    for (; watch_first(fixture, seq, TRACE_MSG_SENT, HOST_NONE, &record); seq = record.seq) {
        if (record.u.MSG_SENT.kind != MSG_PING && record.u.MSG_SENT.kind != MSG_PONG) continue;
        messages++;
        bytes += record.u.MSG_SENT.bytes;
    }
    samples_add(&traffic->rate, messages / fixture->hosts / ((double)WINDOW / (double)SIM_SEC));
    samples_add(&traffic->size, bytes / messages);
}

/* What was done in the measurement, and an old primary that comes back: it gets an UPDATE. */
static void send_each_kind(Fixture *fixture, Traffic *traffic)
{
    TraceRecord record;
    uint64_t seq = watch_mark(fixture);
    fixture_call(fixture, 0, "PUBLISH ch hello");
    if (fixture->replicas > 0) {
        fixture_call(fixture, 0, "SPUBLISH {06S}abc hello");
        fixture_call(fixture, (HostId)fixture->primaries, "CLUSTER FAILOVER");
        fixture_run(fixture, SIM_SEC);
        fixture_kill(fixture, 1, false);
        fixture_run(fixture, 8 * SIM_SEC);
        fixture_command(fixture, CMD_START, 1);
    }
    fixture_run(fixture, SIM_SEC);
    for (; watch_first(fixture, seq, TRACE_MSG_SENT, HOST_NONE, &record); seq = record.seq)
        traffic->bytes_of[record.u.MSG_SENT.kind] = record.u.MSG_SENT.bytes;
}

/* A busy machine sends fewer pings. So where the field was measured again on a quiet one, that figure counts. */
static void compare_idle(FidelityReport *report, const char *what, const cJSON *row,
                         const char *field, Samples *ours, int percent)
{
    char left[64], right[32], wanted[32];
    const cJSON *again = cJSON_GetObjectItem(cJSON_GetObjectItem(row, "on_a_quiet_machine"), field);
    double first = oracle_number(row, field), real = again ? again->valuedouble : first;
    snprintf(left, sizeof(left), again ? "%.1f, on a quiet machine %.1f" : "%.1f", first, real);
    snprintf(right, sizeof(right), "%.1f (n=%u)", samples_median(ours), ours->values.count);
    snprintf(wanted, sizeof(wanted), "within %d%%", percent);
    report_row(report, what, left, right, fabs(samples_median(ours) - real) <= real * percent / 100,
               wanted);
}

static void compare_sizes(FidelityReport *report, const char *what, const cJSON *sizes,
                          const Traffic *traffic)
{
    char left[32], right[32];
    int equal = 0, count = cJSON_GetArraySize(sizes);
    for (MsgKind kind = 0; kind < MSG_COUNT; kind++) {
        const cJSON *size = cJSON_GetObjectItem(sizes, msg_word(kind));
        if (!size) continue;
        if (size->valueint == (int)traffic->bytes_of[kind]) equal++;
        else
            printf("    %s: %d bytes, ours %u\n", msg_word(kind), size->valueint,
                   traffic->bytes_of[kind]);
    }
    snprintf(left, sizeof(left), "%d kinds", count);
    snprintf(right, sizeof(right), "%d of %d equal", equal, count);
    report_row(report, what, left, right, equal == count, "every size equal");
}

static void compare_cluster(FidelityReport *report, const cJSON *file, const cJSON *row,
                            uint32_t seeds)
{
    char what[64];
    Traffic traffic = {.rate = {{0}}};
    uint32_t nodes = (uint32_t)oracle_number(row, "n"),
             replicas = (uint32_t)oracle_number(row, "replicas_per_master"),
             timeout_ms =
                 (uint32_t)oracle_number(cJSON_GetObjectItem(file, "meta"), "node_timeout_ms");
    for (uint32_t seed = 0; seed < seeds && seed < SEEDS_MAX; seed++) {
        FixtureConfig config =
            fixture_config(3000 + seed, nodes / (replicas + 1), replicas, timeout_ms);
        fixture_choose_profile(&config, oracle_profile(file));
        config.sim.trace_level = 2;
        config.start = seed * 317 % 1000 * SIM_MS; /* pongs are told in whole seconds */
        Fixture fixture = fixture_open(&config);
        fixture_create(&fixture, 60 * SIM_SEC);
        fixture_run(&fixture, 2 * timeout_ms * SIM_MS);
        count_idle(&fixture, &traffic);
        send_each_kind(&fixture, &traffic);
        fixture_close(&fixture);
    }
    snprintf(what, sizeof(what), "N=%u heartbeats of a node a second", nodes);
    compare_idle(report, what, row, "idle_sent_per_s_per_node", &traffic.rate, 10);
    snprintf(what, sizeof(what), "N=%u bytes per heartbeat", nodes);
    compare_idle(report, what, row, "idle_bytes_per_message", &traffic.size, 2);
    snprintf(what, sizeof(what), "N=%u bytes of other messages", nodes);
    compare_sizes(report, what, cJSON_GetObjectItem(row, "sizes"), &traffic);
    samples_deinit(&traffic.rate);
    samples_deinit(&traffic.size);
}

void fidelity_bus(FidelityReport *report, const char *name, uint32_t seeds)
{
    cJSON *file = oracle_read(name);
    const cJSON *row;
    report_heading(name);
    cJSON_ArrayForEach(row, cJSON_GetObjectItem(file, "results"))
        compare_cluster(report, file, row, seeds);
    cJSON_Delete(file);
}
