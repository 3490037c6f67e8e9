/* test_control.c -- each verb of SLOTSCOPE, and --chaos, in virtual time (docs/reference/slotscope-command.md).
 * tests/e2e/serve_control.py tests the same command on sockets. */
#include "lua/host/script_chaos.h"
#include "lua/host/script_control.h"
#include "sim/trace/record.h"
#include "sim/world/external/gate.h"
#include "tests/support/real_client.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_control_suite(void);

/* n1 owns the key "b", and n2 owns "c". */
#define CLUSTER_WITH(options)                                                                      \
    "local c = cluster { formed = true, node_timeout = '1s', " options                             \
    ", conf = 'repl-diskless-sync-delay 0' }"
#define CLUSTER    CLUSTER_WITH("primaries = 3, replicas = 1")
#define STANDALONE "node { name = 'one', conf = 'cluster-enabled no' }"

typedef struct Step {
    const char *request; /* without SLOTSCOPE */
    const char *reply;   /* a part of it, as RESP */
} Step;

static void run_for(Script *script, SimSpan span)
{
    Error err = {{0}};
    SimTime until = sim_now(script_sim(script)) + span;
    CU_ASSERT_NOT_EQUAL(script_run(script, until, &err), SCRIPT_FAILED);
    sim_run_until(script_sim(script), until);
}

static Script *start(const char *source, uint64_t seed)
{
    Error err = {{0}};
    ScriptOptions options = {.seed = seed,
                             .has_level = true,
                             .level = 1,
                             .real_ip = 0x7F000001,
                             .real_port = 7000,
                             .skips_keyframes = true};
    Script *script = script_create("test.lua", source, strlen(source), &options, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(script);
    run_for(script, 10 * SIM_MS);
    return script;
}

static void check_step(Script *script, const Step *step)
{
    Text line = {0}, scratch = {0};
    Slices words = {0};
    Reply reply = {.protocol = 2};
    int64_t ticket = 0;
    text_append(&line, "SLOTSCOPE %s", step->request);
    CU_ASSERT(resp_split_line((Slice){line.chars, line.size}, &words, &scratch, NULL));
    while (!script_control(script, &words, &ticket, &reply)) run_for(script, 10 * SIM_MS);
    bool fits = strstr(text_chars(&reply.out), step->reply) != NULL;
    if (!fits)
        printf("\n%s: got %s, expected %s\n", line.chars, text_chars(&reply.out), step->reply);
    CU_ASSERT(fits);
    reply_deinit(&reply);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    text_deinit(&line);
}

static void check_steps(const char *source, const Step *steps, size_t count)
{
    Script *script = start(source, 1);
    for (size_t i = 0; i < count; i++) check_step(script, &steps[i]);
    script_destroy(script);
}

static void nodes_are_selected(void)
{
    static const Step steps[] = {
        {"NODES", "*6\r\n$15\r\nn1 7000 running\r\n"},
        {"nodes n2 7001 127.0.0.1:7001", "*1\r\n$15\r\nn2 7001"},
        {"NODES PRIMARY OF c", "*1\r\n$15\r\nn2 "},
        {"NODES master of cart:{b} PRIMARY OF SLOT 16383",
         "*2\r\n$15\r\nn1 7000 running\r\n$15\r\nn3 "},
        {"NODES PRIMARY OF n1", "*1\r\n$15\r\nn1 "},
        {"NODES PRIMARY OF KEY n2", "*1\r\n$15\r\nn3 "},
        {"NODES REPLICA OF b REPLICAS OF n1", "*1\r\n$15\r\nn5 "},
        {"NODES PRIMARY OF n5", "*1\r\n$15\r\nn1 "},
        {"NODES PRIMARIES", "*3\r\n$15\r\nn1 "},
        {"NODES REPLICA", "*1\r\n$15\r\nn4 "},
        {"NODES DEAD FROZEN", "*0\r\n"},
        {"NODES ALL", "*6\r\n"},
        {"KILL n1 n22", "-ERR unknown node \"n22\"; did you mean \"n2\"?"},
        {"KILL n1 cart:mia", "give a name, port, role or key"},
        {"KILL 6379", "-ERR no node has the port of \"6379\""},
        {"KILL PRIMARY OF", "-ERR OF must be followed by a key"},
        {"KILL PRIMARY OF SLOT 16384", "-ERR a slot is a number from 0 to 16383"},
        {"NODES RUNNING", "*6\r\n"},
    };
    check_steps(CLUSTER, steps, ARRAY_LENGTH(steps));
}

static void processes_stop_and_start(void)
{
    static const Step steps[] = {
        {"KILL PRIMARY OF b", "+OK"},
        {"KILL n1", "-ERR n1 cannot be killed: it is down"},
        {"NODES PRIMARY OF b", "n1 7000 dead"},
        {"WAIT HEALED 500ms",
         "-ERR not healed after 500 ms: 5461 slots have no running primary (not running: n1)"},
        {"WAIT HEALED", "+OK"},
        {"NODES PRIMARY OF b", "n5 7004 running"},
        {"NODES REPLICA OF b", "-ERR n5 has no replica that is up"},
        {"RESTART DEAD", "+OK"},
        {"WAIT HEALED 0", "-ERR not healed after 0 s"},
        {"WAIT HEALED", "+OK"},
        {"NODES REPLICA OF b", "n1 7000 running"},
        {"FREEZE n2", "+OK"},
        {"NODES FROZEN", "n2 7001 frozen"},
        {"THAW n2", "+OK"},
        {"FREEZE n2", "+OK"},
        {"THAW ALL", "+OK"},
        {"THAW n2", "-ERR n2 cannot be thawed"},
        {"TERMINATE n2", "+OK"},
        {"WAIT HEALED", "+OK"},
        {"NODES n2", "n2 7001 dead"},
        {"POWERON n3", "-ERR n3 cannot be powered on: it is running"},
        {"POWER OFF n1", "did you mean POWEROFF?"},
        {"power on n1", "did you mean POWERON?"},
        {"POWEROFF n1", "+OK"},
        {"NODES DEAD", "*2\r\n"},
        {"POWERON DEAD", "+OK"},
        {"WAIT HEALED", "+OK"},
        {"NODES RUNNING", "*6\r\n"},
    };
    check_steps(CLUSTER, steps, ARRAY_LENGTH(steps));
}

static void a_primary_that_refuses_writes_has_not_healed(void)
{
    static const Step steps[] = {
        {"KILL REPLICA OF b", "+OK"},
        {"WAIT HEALED 20s", "-ERR not healed after 20 s: 5461 slots"},
        {"RESTART DEAD", "+OK"},
        {"WAIT HEALED", "+OK"},
    };
    check_steps(CLUSTER_WITH("primaries = 3, replicas = 1, min_replicas_to_write = 1"), steps,
                ARRAY_LENGTH(steps));
}

static void the_network_fails_and_heals(void)
{
    static const Step steps[] = {
        {"CUT PRIMARY OF b", "+OK"},
        {"WAIT HEALED 5s", "a partition is in effect"},
        {"HEAL", "+OK"},
        {"WAIT HEALED", "+OK"},
        {"NODES PRIMARY OF b", "n5 "},
        {"LATENCY PRIMARIES 200ms", "+OK"},
        {"LATENCY n2 0", "+OK"},
        {"LATENCY n2 200", "-ERR LATENCY: 200 has no unit; write 200ms or 200s"},
        {"LOSEREPLY n2 n3 COUNT 2", "+OK"},
        {"LOSEREPLY n2 COUNT many", "-ERR COUNT must be a number"},
        {"HEAL", "+OK"},
        {"LATENCY n3 1s", "+OK"},
    };
    check_steps(CLUSTER, steps, ARRAY_LENGTH(steps));
}

static void operations_reply_when_done(void)
{
    static const Step steps[] = {
        {"FAILOVER PRIMARY OF b", "+OK"},
        {"NODES PRIMARY OF b", "n5 "},
        {"WAIT HEALED", "+OK"},
        {"FAILOVER n1", "+OK"},
        {"WAIT HEALED", "+OK"},
        {"RESHARD b", "+OK"},
        {"NODES PRIMARY OF b", "n2 "},
        {"RESHARD SLOTS 10-19 TO n3", "+OK"},
        {"NODES PRIMARY OF SLOT 19 PRIMARY OF SLOT 20",
         "*2\r\n$15\r\nn3 7002 running\r\n$15\r\nn1 "},
        {"RESHARD b TO n2", "are already on n2"},
        {"RESHARD b TO n5", "-ERR n5 is a replica"},
        {"RESHARD SLOTS 9-1", "-ERR the range 9-1 is empty"},
        {"FAILOVER PRIMARIES", "-ERR FAILOVER takes one node, not 3"},
        {"FAILOVER n1 NOW", "-ERR unexpected argument \"NOW\""},
        {"FREEZE n1 n2", "+OK"},
        {"RESHARD b", "-ERR n2 is frozen"},
        {"FAILOVER n1 FORCE", "-ERR n5 was not promoted within 5 s"},
        {"FAILOVER n1 TAKEOVER", "+OK"},
        {"KILL REPLICA OF n3", "+OK"},
        {"FAILOVER n3", "-ERR n3 has no running replica"},
    };
    check_steps(CLUSTER, steps, ARRAY_LENGTH(steps));
}

static void nodes_are_added_and_read(void)
{
    static const Step steps[] = {
        {"NODES PRIMARY OF any", "one 7000 running"},
        {"RESHARD any", "it runs without cluster mode"},
        {"PID 4711", "+OK"},
        {"REPLACE PRIMARY 'cluster-enabled no'", "+OK"},
        {"WAIT HEALED", "+OK"},
        {"LOG one", "pid=4711"},
        {"PID 0", "one positive number"},
        {"ADDNODE", "+OK"},
        {"ADDNODE 7100 'appendonly yes' 'save 60 1'", "+OK"},
        {"ADDNODE 'no-such-directive 1'", "no-such-directive"},
        {"NODES n2 n3", "n2 7001 running\r\n$15\r\nn3 7100 running"},
        {"WAIT HEALED 1s", "no running node owns a slot"},
        {"NODESCONF 7100", "myself,master"},
        {"LOG n9", "name of one node"},
        {"SAY '\") error(\"%d'", "+OK"},
        {"SAY two words", "quote the text"},
        {"HELP", "+WAIT HEALED [<timeout>]\r\n"},
        {"", "-ERR expected SLOTSCOPE KILL, TERMINATE"},
        {"FREZE one", "did you mean FREEZE?"},
        {"KILL", "write SLOTSCOPE KILL <node>"},
        {"WAIT 5s", "expected SLOTSCOPE WAIT HEALED"},
    };
    check_steps(STANDALONE, steps, ARRAY_LENGTH(steps));
}

/* --- chaos --- */

/* `list` is that of --faults, or NULL. */
static void begin_chaos(Script *script, const char *list)
{
    Error err = {{0}};
    uint32_t kinds;
    CU_ASSERT(script_chaos_read_kinds(list, &kinds, &err));
    CU_ASSERT(script_chaos_begin(script, kinds, &err));
}

static ChaosOutcome end_chaos_after(Script *script, SimSpan span)
{
    ChaosOutcome outcome = {0};
    run_for(script, span);
    while (script_chaos_stop(script)) run_for(script, 50 * SIM_MS);
    script_chaos_outcome(script, &outcome);
    return outcome;
}

/* Appends what the run says, a line each. Afterwards the cluster must be whole. */
static void play_chaos(const char *source, uint64_t seed, SimSpan span, Text *said)
{
    static const Step whole[] = {{"WAIT HEALED 0", "+OK"}, {"NODES DEAD FROZEN", "*0\r\n"}};
    Script *script = start(source, seed);
    const Trace *trace = sim_trace(script_sim(script));
    begin_chaos(script, NULL);
    ChaosOutcome outcome = end_chaos_after(script, span);
    CU_ASSERT(outcome.faults > 0);
    CU_ASSERT(outcome.not_tried.count >= 3);
    script_chaos_outcome_deinit(&outcome);
    for (size_t i = 0; i < ARRAY_LENGTH(whole); i++) check_step(script, &whole[i]);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_SAY) continue;
        text_append(said, "%.*s\n", (int)record.u.SAY.text.size, record.u.SAY.text.chars);
    }
    script_destroy(script);
}

static void chaos_follows_the_seed(void)
{
    static const char *const kinds[] = {"chaos: kill", "power off", "fail over",
                                        "move slots",  "delay the", "lose the next"};
    Text first = {0}, again = {0}, other = {0};
    play_chaos(CLUSTER, 7, 45 * SIM_SEC, &first);
    /* The load changes the timing and every other random number of the run. */
    play_chaos(CLUSTER " c:client { rate = 20 }", 7, 25 * SIM_SEC, &again);
    play_chaos(CLUSTER, 8, SIM_SEC / 2, &other);

    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++)
        CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&first), kinds[i]));
    CU_ASSERT_EQUAL(strncmp(text_chars(&first), text_chars(&again), again.size), 0);
    CU_ASSERT_EQUAL(strncmp(text_chars(&other), "chaos: kill", 11), 0);
    CU_ASSERT_NOT_EQUAL(strncmp(text_chars(&first), text_chars(&other), other.size), 0);
    text_deinit(&first);
    text_deinit(&again);
    text_deinit(&other);
}

/* A crash would lose all data of the shard, which no application can prevent. */
static void chaos_spares_what_cannot_fail_over(void)
{
    static const char *const sources[] = {CLUSTER_WITH("primaries = 3"), STANDALONE};
    for (size_t i = 0; i < ARRAY_LENGTH(sources); i++) {
        Text said = {0};
        play_chaos(sources[i], 1, 25 * SIM_SEC, &said);
        CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&said), "chaos: freeze"));
        CU_ASSERT_PTR_NULL(strstr(text_chars(&said), "kill"));
        CU_ASSERT_PTR_NULL(strstr(text_chars(&said), "power off"));
        text_deinit(&said);
    }
}

static void bare_chaos_keeps_the_faults_of_a_seed(void)
{
    Text said = {0};
    play_chaos(CLUSTER, 7, 17 * SIM_SEC, &said);
    CU_ASSERT_PTR_NOT_NULL(
        strstr(text_chars(&said),
               "chaos: kill n1 (the primary of slot 3590)\n"
               "chaos: start n1 again\n"
               "chaos: lose the next reply of n2 (the primary of slot 7531)\n"
               "chaos: power off n3 (the primary of slot 13506)\n"
               "chaos: start n3 again\n"
               "chaos: kill n2 (the primary of slot 7196)\n"
               "chaos: start n2 again\n"
               "chaos: delay the replies of n5 (the primary of slot 13203) by 200 ms for 1 s\n"));
    text_deinit(&said);
}

static void a_minute_has_all_kinds(void)
{
    static const Step whole = {"WAIT HEALED 0", "+OK"};
    Script *script = start(CLUSTER_WITH("primaries = 3, replicas = 1, node_timeout = '2s'"), 1);
    begin_chaos(script, "all");
    ChaosOutcome outcome = end_chaos_after(script, 60 * SIM_SEC);

    CU_ASSERT_EQUAL(outcome.tried.count, 9);
    CU_ASSERT_EQUAL(outcome.failure.size, 0);
    check_step(script, &whole);
    script_chaos_outcome_deinit(&outcome);
    script_destroy(script);
}

static void lag_before_a_crash_discards_writes(void)
{
    static const char *const lists[] = {"lag", "kill"};
    for (size_t i = 0; i < ARRAY_LENGTH(lists); i++) {
        Script *script = start(CLUSTER " c:client { rate = 200 }", 1);
        const Trace *trace = sim_trace(script_sim(script));
        bool has_discarded = false;
        begin_chaos(script, lists[i]);
        ChaosOutcome outcome = end_chaos_after(script, 7 * SIM_SEC);
        run_for(script, SIM_SEC);
        for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
            TraceRecord record;
            trace_get(trace, seq, &record);
            has_discarded |= record.type == TRACE_WRITES_DISCARDED;
        }

        CU_ASSERT_EQUAL(outcome.faults, 1);
        CU_ASSERT_EQUAL(has_discarded, i == 0);
        script_chaos_outcome_deinit(&outcome);
        script_destroy(script);
    }
}

static void replaced_nodes_stay_down_except_the_first(void)
{
    static const Step steps[] = {{"RESTART DEAD", "+OK"},
                                 {"WAIT HEALED 0", "+OK"},
                                 {"NODES", "*6\r\n$15\r\nn1 7000 running"},
                                 {"NODES REPLICAS OF a", "*1"},
                                 {"NODES REPLICAS OF b", "*1"},
                                 {"NODES REPLICAS OF c", "*1"}};
    Script *script = start(CLUSTER, 1);
    begin_chaos(script, "replace");
    ChaosOutcome outcome = end_chaos_after(script, 40 * SIM_SEC);

    for (size_t i = 0; i < ARRAY_LENGTH(steps); i++) check_step(script, &steps[i]);
    CU_ASSERT_EQUAL(outcome.tried.count, 1);
    CU_ASSERT_EQUAL(sim_known(script_sim(script), 0), 6);
    CU_ASSERT_NOT_EQUAL(sim_host_status(script_sim(script), 1), PROCESS_RUNNING);
    script_chaos_outcome_deinit(&outcome);
    script_destroy(script);
}

static void impossible_kinds_are_not_tried(void)
{
    Error err = {{0}};
    uint32_t kinds;
    Script *script = start(STANDALONE, 1);
    begin_chaos(script, "all");
    ChaosOutcome outcome = end_chaos_after(script, 30 * SIM_SEC);

    CU_ASSERT_EQUAL_FATAL(outcome.tried.count, 2);
    CU_ASSERT_STRING_EQUAL(text_chars(&outcome.tried.items[0]), "latency");
    CU_ASSERT_FALSE(script_chaos_read_kinds("kill,partitions", &kinds, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(err.text, "did you mean partition?"));
    script_chaos_outcome_deinit(&outcome);
    script_destroy(script);
}

/* With some seeds, Redis 7.0 loses the slot of "b" in this history. */
#define LOSES_SLOT                                                                                 \
    " wait '1s' c:reshard { slots = '3281-3300', to = c.n2 } wait '2s' c.n2:kill() wait '4s' "     \
    "c.n2:restart()"

static void check_repair(const char *source, const char *failure)
{
    static const Step whole = {"WAIT HEALED 0", "+OK"};
    bool has_repaired = false;
    for (uint64_t seed = 1; seed <= 60 && !has_repaired; seed++) {
        Script *script = start(source, seed);
        begin_chaos(script, "lost-reply");
        ChaosOutcome outcome = end_chaos_after(script, 11 * SIM_SEC);
        has_repaired = outcome.repairs.count > 0;
        CU_ASSERT(has_repaired && failure ? strstr(text_chars(&outcome.failure), failure) != NULL
                                          : outcome.failure.size == 0);
        check_step(script, &whole);
        script_chaos_outcome_deinit(&outcome);
        script_destroy(script);
    }
    CU_ASSERT(has_repaired);
}

static void chaos_repairs_a_lost_slot(void)
{
    check_repair(CLUSTER LOSES_SLOT, NULL);
    check_repair(CLUSTER " c:set('b', '1')" LOSES_SLOT, "deleted the keys of slot 3300");
}

static void reshards_of_chaos_lose_no_slot(void)
{
    Script *script = start(CLUSTER, 1);
    begin_chaos(script, "reshard,failover");
    ChaosOutcome outcome = end_chaos_after(script, 120 * SIM_SEC);

    CU_ASSERT(outcome.faults > 60);
    CU_ASSERT_EQUAL(outcome.repairs.count, 0);
    script_chaos_outcome_deinit(&outcome);
    script_destroy(script);
}

/* A real client reads "b" twice and never again. Even a bare --chaos opens its slot, and then goes on without it. */
static void a_reshard_waits_for_a_client_within_a_bound(void)
{
    Script *script = start(CLUSTER, 1);
    Fixture fixture = {.sim = script_sim(script)};
    SimTime opened = 0, closed = 0;
    sim_audit_begin(fixture.sim);
    uint32_t conn = real_connect(&fixture, 0);
    for (int i = 0; i < 2; i++) {
        real_send(&fixture, conn, "GET b\n");
        run_for(script, 200 * SIM_MS);
    }
    begin_chaos(script, NULL);

    while (closed == 0 && sim_now(fixture.sim) < 60 * SIM_SEC) {
        run_for(script, 100 * SIM_MS);
        HostId owner = sim_owner(fixture.sim, 3300);
        bool is_open = owner != HOST_NONE && sim_gate_port(fixture.sim, owner) == GATE_PORT_OPEN &&
                       strstr(fixture_call(&fixture, owner, "CLUSTER NODES"), "[3300->-");
        if (is_open && opened == 0) opened = sim_now(fixture.sim);
        if (!is_open && opened > 0) closed = sim_now(fixture.sim);
    }

    ChaosOutcome outcome = end_chaos_after(script, 0);
    CU_ASSERT(closed - opened > 1800 * SIM_MS && closed - opened < 5200 * SIM_MS);
    CU_ASSERT(outcome.repairs.count == 0 && outcome.failure.size == 0);
    script_chaos_outcome_deinit(&outcome);
    script_destroy(script);
}

static void chaos_reports_the_faults_of_a_test_without_undoing_them(void)
{
    static const Step crash = {"KILL REPLICA OF b n1", "+OK"}, dead = {"NODES DEAD", "*2\r\n"};
    Script *script = start(CLUSTER, 1);
    begin_chaos(script, "latency");
    run_for(script, 6 * SIM_SEC);
    check_step(script, &crash);
    ChaosOutcome outcome = end_chaos_after(script, 5 * SIM_SEC);

    CU_ASSERT_EQUAL(outcome.repairs.count, 0);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&outcome.failure), "n1"));
    check_step(script, &dead);
    script_chaos_outcome_deinit(&outcome);
    script_destroy(script);
}

void test_control_suite(void)
{
    CU_pSuite suite = CU_add_suite("the verbs of SLOTSCOPE", NULL, NULL);
    CU_ADD_TEST(suite, nodes_are_selected);
    CU_ADD_TEST(suite, processes_stop_and_start);
    CU_ADD_TEST(suite, a_primary_that_refuses_writes_has_not_healed);
    CU_ADD_TEST(suite, the_network_fails_and_heals);
    CU_ADD_TEST(suite, operations_reply_when_done);
    CU_ADD_TEST(suite, nodes_are_added_and_read);
    CU_ADD_TEST(suite, chaos_follows_the_seed);
    CU_ADD_TEST(suite, chaos_spares_what_cannot_fail_over);
    CU_ADD_TEST(suite, bare_chaos_keeps_the_faults_of_a_seed);
    CU_ADD_TEST(suite, a_minute_has_all_kinds);
    CU_ADD_TEST(suite, lag_before_a_crash_discards_writes);
    CU_ADD_TEST(suite, replaced_nodes_stay_down_except_the_first);
    CU_ADD_TEST(suite, impossible_kinds_are_not_tried);
    CU_ADD_TEST(suite, chaos_repairs_a_lost_slot);
    CU_ADD_TEST(suite, reshards_of_chaos_lose_no_slot);
    CU_ADD_TEST(suite, a_reshard_waits_for_a_client_within_a_bound);
    CU_ADD_TEST(suite, chaos_reports_the_faults_of_a_test_without_undoing_them);
}
