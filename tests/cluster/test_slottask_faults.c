/* test_slottask_faults.c -- what becomes of a slot migration of Redis when one side dies, hangs, fails over, is
 * flushed or paused: the fates that Redis 8.6.2 had in tests/real/fidelity/oracle/redis8/task_faults.json.
 *
 * The phases are held as they were there. A target that is busy stands still here. */
#include "tests/real/replay/oracle.h"
#include "tests/support/fixture.h"
#include "tests/support/watch.h"

#include <CUnit/CUnit.h>
#include <cjson/cJSON.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_slottask_faults_suite(void);

enum { SOURCE, TARGET, THIRD, SOURCE_REPLICA, TARGET_REPLICA, THIRD_REPLICA, HOSTS };
static const char *const roles[HOSTS] = {"source",         "target",         "third",
                                         "source_replica", "target_replica", "third_replica"};

static bool is(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

static bool begins(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/* --- the cluster --- */

static Fixture open_cluster(void)
{
    Error err;
    FixtureConfig config = fixture_config(3, 3, 1, 2000);
    config.node.repl_timeout_s = 10;
    CU_ASSERT_TRUE_FATAL(rules_profile("redis-8.6", &config.sim.rules, &err));
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(fixture_create(&fixture, 60 * SIM_SEC));
    fixture_run(&fixture, 3 * SIM_SEC);
    return fixture;
}

static void write_to(Fixture *fixture, const char *name, const char *keys)
{
    WorkloadConfig work = workload_config_default();
    work.sets = 1;
    work.gets = 0;
    fixture_workload(fixture, fixture_client(fixture, name), keys, work);
}

/* A second later it is in the phase. In the hand-off, the target does not read what the source has sent last. */
static void begin(Fixture *fixture, const char *phase)
{
    if (is(phase, "snapshot")) fixture_call(fixture, SOURCE, "CONFIG SET rdb-key-save-delay 30000");
    else fixture_call(fixture, SOURCE, "DEBUG ASM-FAILPOINT migrate-main-channel handoff-prep");
    fixture_call(fixture, TARGET, "CLUSTER MIGRATION IMPORT 5000 5099");
    fixture_run(fixture, SIM_SEC);
    if (!is(phase, "handoff")) return;
    uint32_t slow =
        fixture_fault(fixture, 1u << SOURCE, 1u << TARGET, (NetRule){.latency = 300 * SIM_MS});
    fixture_call(fixture, SOURCE, "DEBUG ASM-FAILPOINT \"\" \"\"");
    fixture_run(fixture, 450 * SIM_MS);
    fixture_command(fixture, CMD_FREEZE, TARGET);
    fixture_run(fixture, 500 * SIM_MS);
    fixture_heal(fixture, slow);
}

/* --- faults --- */

static void strike(Fixture *fixture, const char *fault, HostId hit)
{
    HostId replica = hit == SOURCE ? SOURCE_REPLICA : TARGET_REPLICA;
    char third[41];
    snprintf(third, sizeof(third), "%s",
             sim_node_id(fixture->sim, sim_host_node(fixture->sim, THIRD)));
    if (begins(fault, "kill") || begins(fault, "restart")) fixture_kill(fixture, hit, false);
    if (begins(fault, "restart")) fixture_command(fixture, CMD_START, hit);
    if (begins(fault, "stop")) fixture_command(fixture, CMD_FREEZE, hit);
    if (begins(fault, "cancel")) fixture_call(fixture, hit, "CLUSTER MIGRATION CANCEL ALL");
    if (begins(fault, "failover")) fixture_call(fixture, replica, "CLUSTER FAILOVER");
    if (begins(fault, "takeover")) fixture_call(fixture, replica, "CLUSTER FAILOVER TAKEOVER");
    if (begins(fault, "flushall")) fixture_call(fixture, hit, "FLUSHALL");
    if (begins(fault, "pause")) fixture_call(fixture, hit, "CLIENT PAUSE 3000 WRITE");
    if (begins(fault, "bump")) fixture_call(fixture, THIRD, "CLUSTER BUMPEPOCH");
    if (begins(fault, "delslots")) fixture_call(fixture, hit, "CLUSTER DELSLOTS 5050");
    if (begins(fault, "setslot")) fixture_call(fixture, hit, "CLUSTER SETSLOT 5050 NODE %s", third);
    if (begins(fault, "setother"))
        fixture_call(fixture, hit, "CLUSTER SETSLOT %s MIGRATING %s",
                     hit == SOURCE ? "100" : "6000", third);
}

/* Sixteen seconds with the fault, and then all that can be repaired is. */
static void live_through(Fixture *fixture, const char *phase, const char *fault)
{
    HostId hit = strstr(fault, "source") ? SOURCE : TARGET;
    bool kills = begins(fault, "kill"), stops = begins(fault, "stop");
    strike(fixture, fault, hit);
    if (hit == TARGET || (!kills && !stops))
        fixture_call(fixture, SOURCE, "CONFIG SET rdb-key-save-delay 0");
    fixture_run(fixture, 1300 * SIM_MS);
    if (is(phase, "handoff") && !is(fault, "kill-target"))
        fixture_command(fixture, CMD_THAW, TARGET);
    fixture_run(fixture, 15 * SIM_SEC);
    if (kills) fixture_command(fixture, CMD_START, hit);
    if (stops) fixture_command(fixture, CMD_THAW, hit);
    fixture_run(fixture, SIM_SEC);
    fixture_call(fixture, SOURCE, "DEBUG ASM-FAILPOINT \"\" \"\"");
    fixture_call(fixture, SOURCE, "CONFIG SET rdb-key-save-delay 0");
    fixture_run(fixture, 11 * SIM_SEC);
}

/* --- fates --- */

static void expect_text(const char *run, const char *what, const char *got, const char *want)
{
    if (!is(got, want)) printf("\n    %s, %s: wanted \"%s\", got \"%s\"", run, what, want, got);
    CU_ASSERT_STRING_EQUAL(got, want);
}

static void expect_owner(Fixture *fixture, const char *run, const cJSON *owners, const char *field,
                         const char *key)
{
    char redirected[100];
    const char *reply = fixture_call(fixture, THIRD, "GET %s1", key), *owner = reply;
    for (HostId host = 0; host < HOSTS; host++) {
        snprintf(redirected, sizeof(redirected), "10.0.0.%u:6379", host + 1u);
        if (strstr(reply, redirected)) owner = roles[host];
    }
    expect_text(run, field, owner, cJSON_GetObjectItem(owners, field)->valuestring);
}

/* The text that follows a label in a reply; the reply goes on behind it. */
static char *after(char **at, const char *label)
{
    char *found = strstr(*at, label);
    if (!found) return NULL;
    found = strchr(found + 1, '$') + 1;
    *at = found + strcspn(found, "\n");
    if (**at) *(*at)++ = '\0';
    return found;
}

static void list_text(Fixture *fixture, HostId host, char *out, size_t size)
{
    static char reply[20000];
    char *at = reply, *operation;
    snprintf(reply, sizeof(reply), "%s",
             fixture_call(fixture, host, "CLUSTER MIGRATION STATUS ALL"));
    out[0] = '\0';
    while ((operation = after(&at, "$operation\n")) != NULL) {
        const char *state = after(&at, "$state\n"), *error = after(&at, "$last_error\n");
        size_t used = strlen(out);
        snprintf(out + used, size - used, "%s %s %s;", operation, state ? state : "",
                 error ? error : "");
    }
}

static void wanted_text(const cJSON *list, char *out, size_t size)
{
    const cJSON *task;
    out[0] = '\0';
    cJSON_ArrayForEach(task, list)
    {
        size_t used = strlen(out);
        snprintf(out + used, size - used, "%s %s %s;", cJSON_GetArrayItem(task, 0)->valuestring,
                 cJSON_GetArrayItem(task, 1)->valuestring,
                 cJSON_GetArrayItem(task, 2)->valuestring);
    }
}

static void forget(char *text, const char *from, char to)
{
    for (char *at = text, *end; (at = strstr(at, from)) != NULL; at = end) {
        end = strchr(at, to);
        memmove(at, end, strlen(end) + 1);
        end = at + 1;
    }
}

/* Which of two connections ends first is a matter of luck. So is what a process that has stood still looks at first:
 * the clock, or what has come meanwhile. */
static void forget_luck(char *text, const char *fault)
{
    forget(text, ", rdb_channel_state:", ')');
    if (!begins(fault, "stop")) return;
    forget(text, "Main ", ';');
    forget(text, "Server paused", ';');
    forget(text, "(state:", ';');
}

/* cluster_current_epoch of a node that no fault hits. */
static int epoch_of(Fixture *fixture)
{
    const char *info = fixture_call(fixture, THIRD, "CLUSTER INFO");
    const char *line = strstr(info, "cluster_current_epoch:");
    return line ? atoi(line + strlen("cluster_current_epoch:")) : 0;
}

static void play(const cJSON *row)
{
    const char *phase = cJSON_GetObjectItem(row, "phase")->valuestring,
               *fault = cJSON_GetObjectItem(row, "fault")->valuestring;
    const cJSON *owners = cJSON_GetObjectItem(row, "owners"),
                *lists = cJSON_GetObjectItem(row, "tasks_at_end");
    char run[100], got[4000], want[4000];
    snprintf(run, sizeof(run), "%s, %s", phase, fault);
    Fixture fixture = open_cluster();
    fixture_call(&fixture, SOURCE,
                 "EVAL \"for i = 1, 30 do redis.call('SET', KEYS[1] .. i, i) end\" 1 {bar}");
    write_to(&fixture, "c1", "{bar}:{1..900}");
    write_to(&fixture, "c2", "{hello}:{1..900}");
    write_to(&fixture, "c3", "{c}:{1..900}");
    fixture_run(&fixture, 3 * SIM_SEC);
    int epoch = epoch_of(&fixture);
    begin(&fixture, phase);
    list_text(&fixture, SOURCE, got, sizeof(got));
    snprintf(want, sizeof(want), "migrate %s ;",
             cJSON_GetObjectItem(row, "state_before")->valuestring);
    expect_text(run, "state before", got, want);
    live_through(&fixture, phase, fault);
    expect_owner(&fixture, run, owners, "moved", "{bar}");
    expect_owner(&fixture, run, owners, "stays", "{hello}");
    expect_owner(&fixture, run, owners, "beside", "{c}");
    for (HostId host = 0; host < HOSTS; host++) {
        const cJSON *list = cJSON_GetObjectItem(lists, roles[host]);
        list_text(&fixture, host, got, sizeof(got));
        wanted_text(list, want, sizeof(want));
        forget_luck(got, fault);
        forget_luck(want, fault);
        if (list) expect_text(run, roles[host], got, want);
    }
    snprintf(got, sizeof(got), "%d", epoch_of(&fixture) - epoch);
    snprintf(want, sizeof(want), "%d", cJSON_GetObjectItem(row, "epoch_increment")->valueint);
    expect_text(run, "new epochs", got, want);
    const cJSON *number = cJSON_GetObjectItem(row, "lost_acked");
    Ledger *ledger = fixture_ledger(&fixture);
    bool lost = ledger_lost_count(ledger) > 1, /* a race may lose one */
        wanted = number->valuedouble > 1;
    if (cJSON_IsNumber(number))
        expect_text(run, "writes", lost ? "lost" : "kept", wanted ? "lost" : "kept");
    ledger_destroy(ledger);
    fixture_close(&fixture);
}

static void a_fault_has_the_measured_fate(void)
{
    cJSON *oracle = oracle_read("redis8/task_faults");
    const cJSON *row;
    uint32_t rows = 0;
    cJSON_ArrayForEach(row, cJSON_GetObjectItem(oracle, "runs"))
    {
        play(row);
        rows++;
    }
    CU_ASSERT_EQUAL(rows, 44);
    cJSON_Delete(oracle);
}

void test_slottask_faults_suite(void)
{
    CU_pSuite suite = CU_add_suite("faults of atomic slot migration of Redis", NULL, NULL);
    CU_add_test(suite, "a_fault_has_the_measured_fate", a_fault_has_the_measured_fate);
}
