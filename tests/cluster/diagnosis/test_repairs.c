/* test_repairs.c -- the repairs that a diagnosis offers, for chosen states. */
#include "sim/analysis/branch/losses.h"
#include "sim/analysis/diagnosis/repair/repair.h"
#include "sim/analysis/metrics/impact.h"
#include "tests/support/lone_node.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_repairs_suite(void);

#define CLUSTER(options)                                                                           \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = \"2s\", formed = "            \
    "true, " options " }\n"
#define KEYS "for i = 1, 5 do c.n1:admin(\"SET\", \"{06S}\" .. i, i) end wait \"1s\"\n" /* slot 0 */
#define SHOP                                                                                       \
    "local shop = c:client { name = \"shop\", rate = 20, keys = \"order:{1..9999}\", in_order = "  \
    "true } wait "                                                                                 \
    "\"2s\"\n"

#define LOST_TARGET(options, fault)                                                                \
    "local t = c:add_node(node { name = 't', node_timeout = '2s', " options " }) wait '10s' "      \
    "t:setslot(0, 'importing', c.n1) c.n1:setslot(0, 'migrating', t) c.n1:migrate(t, '{06S}1') "   \
    "wait '3s' " fault " wait '8s'"
#define EMPTY_RESTART(primary, replica)                                                            \
    "Restart *" primary "*. Without an AOF, *" primary                                             \
    "* restarts empty or from its last snapshot. That erases the data on *" replica "* too."
#define REMOVALS "c.n5:admin 'DEL {06S}1' c.n5:admin 'PEXPIRE {06S}2 1' wait '1s' "

static void run_for(Script *script, SimSpan span)
{
    Error err;
    SimTime end = sim_now(script_sim(script)) + span;
    CU_ASSERT_NOT_EQUAL(script_run(script, end, &err), SCRIPT_FAILED);
    sim_run_until(script_sim(script), end);
}

static Diagnosis repairs_of(Script *script)
{
    Diagnosis diagnosis = {0};
    diagnose_sim(&diagnosis, script_sim(script), NULL);
    diagnosis_test_repairs(&diagnosis, script_sim(script), NULL);
    return diagnosis;
}

static void apply(Script *script, const Repair *repair)
{
    Error err;
    for (uint32_t i = 0; i < repair->steps.count; i++)
        CU_ASSERT(script_do(script, text_chars(&repair->steps.items[i].lua), &err));
    run_for(script, repair->takes + 10 * SIM_SEC);
}

/* Appends the title and loss of each repair, as in "Restart *n1*. This loses 5 keys. | ...". */
static void describe(const Diagnosis *diagnosis, Text *out)
{
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++) {
        const Repair *repair = &diagnosis->repairs.items[i];
        text_append(out, "%s%s%s%s%s", i > 0 ? " | " : "", text_chars(&repair->title),
                    repair->loss.size > 0 ? ". " : "", text_chars(&repair->loss),
                    repair->is_tested ? "" : " (untested)");
    }
}

static void each_state_gets_its_repairs(void)
{
    static const struct {
        const char *name, *script, *repairs;
    } rows[] = {
        {"healthy", CLUSTER(""), ""},
        {"two primaries", CLUSTER("appendonly = true") KEYS "c.n1:kill() c.n2:kill() wait \"6s\"",
         "Restart *n1* | Restart *n2* | Promote *n5* without a vote"},
        {"two primaries without files", CLUSTER("") KEYS "c.n1:kill() c.n2:kill() wait \"6s\"",
         "Promote *n5* without a vote | Promote *n6* without a vote | " EMPTY_RESTART("n2", "n6")},
        {"a failover is coming", CLUSTER("") KEYS "c.n1:kill() wait \"100ms\"",
         "Wait for the recovery, then restart *n1* | Force a failover to *n5*, then restart *n1* | "
         "Restart *n1*. This loses 5 keys and 5 acknowledged writes: *n1* restarts empty, and *n5* "
         "copies it."},
        {"a failover is over", CLUSTER("") KEYS "c.n1:kill() wait \"10s\"", "Restart *n1*"},
        {"a shard", CLUSTER("appendonly = true") KEYS "c.n1:kill() c.n5:kill() wait \"6s\"",
         "Restart *n1* | Restart *n5*, then force a failover to *n5* | Give the slots of *n1* to "
         "*n3*. This loses 5 keys and 5 acknowledged writes."},
        {"a closed port",
         CLUSTER("") "firewall(c.n5, { port = \"bus\" }) c.n1:power_off() wait \"2min\"",
         "Open the bus port of *n5*, then force a failover to *n5* | " EMPTY_RESTART("n1", "n5")},
        {"too few replicas after a failover",
         CLUSTER("min_replicas_to_write = 1") "wait \"1s\" c.n1:kill() wait \"10s\"",
         "Restart *n1* | Lift `min-replicas-to-write` on *n5*"},
        {"two causes",
         CLUSTER("appendonly = true") "c.n1:fill_disk() c.n2:admin \"CONFIG SET maxmemory 1mb\" "
                                      "wait \"1s\"",
         "Free the disk of *n1*, then raise `maxmemory` on *n2*"},
        {"an open slot",
         CLUSTER("") KEYS
         "c.n2:setslot(0, \"importing\", c.n1) c.n1:setslot(0, \"migrating\", c.n2) "
         "c.n1:migrate(c.n2, \"{06S}1\", \"{06S}2\")",
         "Finish migrating slot 0"},
        {"an open slot whose keys have not moved",
         CLUSTER("") KEYS "c.n2:setslot(0, 'importing', c.n1) c.n1:setslot(0, 'migrating', c.n2)",
         "Finish migrating slot 0 | Cancel migrating slot 0"},
        {"an open slot without keys, as in a twin",
         CLUSTER("") "c.n2:setslot(0, 'importing', c.n1) c.n1:setslot(0, 'migrating', c.n2)",
         "Finish migrating slot 0"},
        {"a crashed target", CLUSTER("") KEYS LOST_TARGET("appendonly = true", "t:kill()"),
         "Restart *t*, then finish migrating slot 0"},
        {"a crashed target without files", CLUSTER("") KEYS LOST_TARGET("", "t:kill()"),
         "Restart *t*, then finish migrating slot 0. This loses 1 key: *t* restarts without the "
         "keys. | Cancel migrating slot 0. This loses 1 key."},
        {"an isolated target", CLUSTER("") KEYS LOST_TARGET("", "isolate(t)"),
         "Heal the partition, then finish migrating slot 0"},
        {"keys that only a replica has",
         CLUSTER("") KEYS "isolate(c.n5) c.n1:kill() c.n1:restart() wait '8s'",
         "Promote *n5* without a vote, then heal the partition | Heal the partition. This loses 5 "
         "keys and 5 acknowledged writes."},
        {"keys that only a snapshot has",
         CLUSTER("") KEYS "c.n5:admin 'SAVE' c.n5:kill() c.n1:kill() c.n1:restart() wait '8s'",
         "Restart *n5*. This loses 5 keys and 5 acknowledged writes."},
        {"the last copy is behind a cut link",
         CLUSTER("") KEYS "cut(c.n1, c.n5) c.n1:kill() c.n1:restart() wait '4s'",
         "Force a failover to *n5*, then heal the partition | Heal the partition. This loses 5 "
         "keys and 5 acknowledged writes."},
        {"removed keys on an old primary", CLUSTER("") KEYS "isolate(c.n1) wait '10s' " REMOVALS,
         "Heal the partition"},
        {"removed keys on a disk",
         CLUSTER("appendonly = true") KEYS "c.n1:kill() wait '10s' " REMOVALS, "Restart *n1*"},
        {"flushed keys on a replica",
         CLUSTER("") KEYS "isolate(c.n5) c.n1:admin 'FLUSHALL' wait '8s'", "Heal the partition"},
        {"a deleted key that is written again",
         CLUSTER("") KEYS "isolate(c.n1) c.n1:admin 'SET {06S}9 1' c.n1:admin 'DEL {06S}9' "
                          "c.n1:admin 'SET {06S}9 1' wait '10s'",
         "Heal the partition. This loses 1 key and 1 acknowledged write."},
        {"the successor crashes", CLUSTER("") KEYS "isolate(c.n1) wait '10s' c.n5:kill() wait '6s'",
         "Heal the partition, then force a failover to *n1* | Restart *n5*. This loses 5 keys: "
         "*n5* restarts empty."},
        {"two primaries without keys", CLUSTER("") "wait '1s' c.n1:kill() c.n2:kill() wait '6s'",
         "Promote *n5* without a vote | Promote *n6* without a vote | " EMPTY_RESTART("n1", "n5")},
        {"a slot that its owner has given up", CLUSTER("") KEYS "c.n1:delslots(0) wait \"3s\"",
         "Assign the uncovered slot to *n1*"},
        {"a claim behind a partition",
         CLUSTER("") KEYS "isolate(c.n2) c.n2:delslots(0) c.n2:addslots(0) c.n2:admin \"CLUSTER "
                          "BUMPEPOCH\" wait \"8s\"",
         "Power off *n2* | Heal the partition. This loses 5 keys."},
        {"a wrong clock",
         CLUSTER("") "wait \"3s\" c.n2:set_clock { behind = \"4h\" } c.n1:power_off() wait \"10s\"",
         "Set the clock of *n2* | Force a failover to *n5* | " EMPTY_RESTART("n1", "n5")},
        {"a lost nodes.conf", CLUSTER("") "c.n5:restart { wipe = true } wait \"10s\"",
         "Add *n5* again"},
        {"a forgotten node",
         CLUSTER("") "for _, n in ipairs(c.nodes) do if n ~= c.n5 then n:forget(c.n5) end end wait "
                     "\"1s\"",
         "Add *n5* again | Remove *n5*"},
        {"new addresses",
         CLUSTER("appendonly = true") "c:restart_all { new_addresses = true } wait \"10s\"",
         "Let the nodes meet"},
        {"containers", CLUSTER("") "publish(c, { ip = \"192.0.2.10\" }) " SHOP,
         "Correct the address of *n1*, *n2* and *n3*"},
        {"no cluster yet", "for i = 1, 3 do node { node_timeout = \"2s\" } end wait \"1s\"",
         "Let the nodes meet, then assign the slots"},
        {"all down",
         CLUSTER("appendonly = true") KEYS "for _, n in ipairs(c.nodes) do n:kill() end",
         "Restart the 6 nodes"},
        {"a long script",
         CLUSTER(
             "cluster_replica_no_failover = true, busy_reply_threshold = 50") "spawn(function() "
                                                                              "c.n1:call \"EVAL "
                                                                              "'while true do end' "
                                                                              "0\" end) wait "
                                                                              "\"100ms\"",
         "Stop the script on *n1*"},
        {"too large for a branch",
         "local c = cluster { primaries = 130, node_timeout = \"2s\", formed = true } c.n1:kill()",
         "Restart *n1*. This can lose keys. A restart of *n1* loses the writes that are not on its "
         "disk. (untested) | Give the slots of *n1* to *n2*. This can lose keys. Clients lose all "
         "keys of *n1*, also those on any disk. A primary that also claims a slot of *n2* loses "
         "its keys in that slot. (untested)"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text text = {0};
        ScriptRun run = script_run_whole(rows[i].script, 1);
        Diagnosis diagnosis = repairs_of(run.script);
        describe(&diagnosis, &text);
        EXPECT_TEXT_IN(rows[i].name, text_chars(&text), rows[i].repairs);
        text_deinit(&text);
        diagnosis_deinit(&diagnosis);
        script_run_close(&run);
    }
}

#define CLOSED_PORT                                                                                \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '5s', formed = true } "       \
    "c:client { rate = 50 } wait '3s' firewall(c.n5, { port = 'bus' }) wait '20s' c.n1:kill() "    \
    "wait '90s' "
#define TAKEOVER "c.n5:call \"CLUSTER FAILOVER TAKEOVER\" "

/* TAKEOVER alone serves for a while. Then late pings get n5 marked FAIL, which nothing clears. */
static void a_repair_leaves_no_cause_that_stops_the_cluster_later(void)
{
    ScriptRun run = script_run_whole(CLOSED_PORT, 1);
    Diagnosis offered = repairs_of(run.script), later = {0};
    CU_ASSERT(offered.repairs.count > 0);
    script_run_close(&run);
    for (uint32_t i = 0; i < offered.repairs.count; i++) {
        run = script_run_whole(CLOSED_PORT, 1);
        apply(run.script, &offered.repairs.items[i]);
        run_for(run.script, 300 * SIM_SEC);
        diagnose_sim(&later, script_sim(run.script), NULL);
        CU_ASSERT(later.impact == IMPACT_NONE && !later.is_at_risk);
        script_run_close(&run);
    }

    run = script_run_whole(CLOSED_PORT TAKEOVER "wait \"1s\"", 1);
    diagnose_sim(&later, script_sim(run.script), NULL);
    CU_ASSERT(later.impact == IMPACT_NONE && later.is_at_risk);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&later.forecast), "can start to fail at any time"));
    CU_ASSERT(diagnosis_has(&later, CAUSE_LOST_REPLICA));
    run_for(run.script, 300 * SIM_SEC);
    diagnose_sim(&later, script_sim(run.script), NULL);
    CU_ASSERT_FATAL(later.outlook == OUTLOOK_STAYS && later.causes.count > 1);
    EXPECT_TEXT_IN("cause", text_chars(&later.causes.items[1].text),
                   "*n5* is marked FAIL and has no replica. The other primaries stop too "
                   "(`cluster-require-full-coverage yes`).");
    diagnosis_deinit(&offered);
    diagnosis_deinit(&later);
    script_run_close(&run);
}

/* Like the twin of a real cluster, this cluster has no keys to lose. */
static void abandoning_a_shard_without_keys_has_a_warning(void)
{
    ScriptRun run = script_run_whole(CLUSTER("") "c.n1:kill() c.n5:kill() wait \"6s\"", 1);
    Diagnosis diagnosis = repairs_of(run.script);
    CU_ASSERT_FATAL(diagnosis.repairs.count >= 2);
    for (uint32_t i = 0; i < diagnosis.repairs.count; i++) {
        const Repair *repair = &diagnosis.repairs.items[i];
        CU_ASSERT_EQUAL(strstr(text_chars(&repair->loss), "abandons any keys") != NULL,
                        strstr(text_chars(&repair->title), "Give the slots") != NULL);
    }
    CU_ASSERT(diagnosis.repairs.items[diagnosis.repairs.count - 1].loss.size > 0);
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

static void a_takeover_warns_of_the_old_primary(void)
{
    ScriptRun run = script_run_whole(CLUSTER("") "c.n1:kill() c.n2:kill() wait \"6s\"", 1);
    Diagnosis diagnosis = repairs_of(run.script);
    uint32_t warnings = 0;
    for (uint32_t i = 0; i < diagnosis.repairs.count; i++) {
        const Repair *repair = &diagnosis.repairs.items[i];
        bool warns = strstr(text_chars(&repair->warning), "is really down") != NULL;
        CU_ASSERT_EQUAL(warns, strstr(text_chars(&repair->title), "without a vote") != NULL);
        warnings += warns;
    }
    CU_ASSERT(warnings > 0 && warnings < diagnosis.repairs.count);
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

/* Each script also checks that n1 replies with this error. */
static void the_impact_names_the_error_that_clients_get(void)
{
    static const char *const rows[][2] = {
        {"CLUSTERDOWN", "c.n2:kill() c.n3:kill() wait '6s'"},
        {"NOREPLICAS", "c.n1:admin 'CONFIG SET min-replicas-to-write 2' wait '2s'"},
        {"OOM", "c.n1:admin 'CONFIG SET maxmemory 1' wait '1s'"},
        {"MISCONF", "c.n1:admin('CONFIG', 'SET', 'save', '1 1') c.n1:fill_disk() "
                    "c.n1:admin 'BGSAVE' wait '3s'"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char source[512], error[32];
        snprintf(
            source, sizeof(source),
            CLUSTER("") "%s local _, err = c.n1:call('SET', '{06S}', 1) assert(err:find '^%s')",
            rows[i][1], rows[i][0]);
        snprintf(error, sizeof(error), "(`%s`)", rows[i][0]);
        ScriptRun run = script_run_whole(source, 1);
        Diagnosis diagnosis = {0};
        diagnose_sim(&diagnosis, script_sim(run.script), NULL);
        CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&diagnosis.clients), error));
        diagnosis_deinit(&diagnosis);
        script_run_close(&run);
    }
}

static void write_trace(Script *script, ByteWriter *out)
{
    trace_write(sim_trace(script_sim(script)), out);
}

/* The repairs are tried while a client runs, the script waits, and a call has no reply yet. */
static void the_run_goes_on_as_if_nothing_had_been_tried(void)
{
    static const char source[] =
        CLUSTER("") SHOP "c.n1:freeze() c.n2:kill() spawn(function() c.n1:call \"PING\" end) wait "
                         "\"20s\" c.n1:thaw() wait \"40s\"";
    ByteWriter before = {0}, after = {0}, ends[2] = {{0}, {0}};
    for (int tries = 0; tries < 2; tries++) {
        Error err;
        Script *script =
            script_create("test.lua", source, strlen(source), &(ScriptOptions){.seed = 1}, &err);
        run_for(script, 10 * SIM_SEC);
        if (tries) {
            write_trace(script, &before);
            Diagnosis diagnosis = repairs_of(script);
            CU_ASSERT(diagnosis.repairs.count > 1);
            diagnosis_deinit(&diagnosis);
            write_trace(script, &after);
        }
        CU_ASSERT_EQUAL(script_run(script, SIM_TIME_MAX, &err), SCRIPT_FINISHED);
        write_trace(script, &ends[tries]);
        script_destroy(script);
    }
    CU_ASSERT(before.size == after.size && memcmp(before.bytes, after.bytes, before.size) == 0);
    CU_ASSERT(ends[0].size == ends[1].size &&
              memcmp(ends[0].bytes, ends[1].bytes, ends[0].size) == 0);
    bytes_deinit(&before);
    bytes_deinit(&after);
    bytes_deinit(&ends[0]);
    bytes_deinit(&ends[1]);
}

/* Covers every kind of action, on nodes with a password, and with a fault that was made in the window. */
static void the_lines_of_lua_give_the_same_run_as_the_tested_steps(void)
{
    static const char source[] = CLUSTER("requirepass = \"secret\"") SHOP
        "for i = 1, 150 do c.n1:admin(\"SET\", \"{06S} \" .. i, i) end\n"
        "c.n2:setslot(0, \"importing\", c.n1) c.n1:setslot(0, \"migrating\", c.n2)\n"
        "cut(c.n3, c.n4) c.n4:kill() c.n6:freeze() c.n3:fill_disk() c.n3:slow(9) c.n3:set_clock { "
        "ahead = \"5s\" }";
    static const Action actions[] = {
        {.kind = ACTION_START, .host = 3},
        {.kind = ACTION_THAW, .host = 5},
        {.kind = ACTION_HEAL, .host = HOST_NONE, .number = 1},
        {.kind = ACTION_HEAL, .host = HOST_NONE, .number = SCRIPT_INTERACTIVE_FAULTS},
        {.kind = ACTION_CALL, .host = 0, .line = "CONFIG SET maxmemory 9mb"},
        {.kind = ACTION_FREE_DISK, .host = 2, .after = 100 * SIM_MS},
        {.kind = ACTION_FULL_SPEED, .host = 2, .after = 100 * SIM_MS},
        {.kind = ACTION_SET_CLOCK, .host = 2, .after = 100 * SIM_MS},
        {.kind = ACTION_MIGRATE_KEYS, .host = 0, .other = 1, .after = 100 * SIM_MS},
        {.kind = ACTION_SET_MASTERAUTH, .host = 4, .other = 0, .after = 1200 * SIM_MS},
        {.kind = ACTION_POWER_OFF, .host = 1, .after = 2 * SIM_SEC},
    };
    ScriptRun runs[2] = {script_run_whole(source, 1), script_run_whole(source, 1)};
    Sim *by_lua = script_sim(runs[0].script), *tested = script_sim(runs[1].script);
    Command cut = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
    cut.u.rule = (NetRule){.id = SCRIPT_INTERACTIVE_FAULTS, .cut = true, .from = {1}, .to = {4}};
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0x3F};
    Error err;
    DiagnosisInput input;
    Trial trial;
    CU_ASSERT(sim_submit(by_lua, &cut, NULL, &err) && sim_submit(tested, &cut, NULL, &err));
    input_of_sim(&input, by_lua);
    CU_ASSERT_FATAL(trial_open(&trial, tested, hosts, BRANCH_BUDGET));
    for (size_t i = 0; i < ARRAY_LENGTH(actions); i++) {
        RepairStep step = action_step(&actions[i], &input);
        CU_ASSERT(script_do(runs[0].script, text_chars(&step.lua), &err));
        CU_ASSERT(!strstr(text_chars(&step.lua), "cret") &&
                  !strstr(text_chars(&step.command), "cret"));
        CU_ASSERT(trial_run_until(&trial, trial.start + actions[i].after));
        CU_ASSERT(action_perform(&trial, &actions[i]));
        text_deinit(&step.lua);
        text_deinit(&step.command);
    }
    run_for(runs[0].script, 5 * SIM_SEC);
    trial_run_until(&trial, sim_now(by_lua));
    CU_ASSERT_FALSE(
        trace_difference(sim_trace(by_lua), sim_trace(tested), 2, &(TraceDifference){0}));
    input_deinit(&input);
    trial_close(&trial);
    script_run_close(&runs[0]);
    script_run_close(&runs[1]);
}

/* The client wrote to the old primary until that noticed the loss of the majority. What the same node had lost in an
 * earlier partition does not count. */
static void the_loss_is_what_the_ledger_finds_afterwards(void)
{
    ScriptRun run =
        script_run_whole(CLUSTER("") SHOP "isolate { c.n1, shop } wait \"6s\" heal() wait \"10s\" "
                                          "c.n1:failover() wait \"3s\"",
                         1);
    uint64_t earlier = 0;
    Error err;
    CU_ASSERT(losses_count(script_sim(run.script), &earlier) && earlier > 0);
    CU_ASSERT(script_do(
        run.script,
        "spawn(function() isolate { c.n1, find \"shop\" } wait \"8s\" find(\"shop\"):stop() end)",
        &err));
    run_for(run.script, 20 * SIM_SEC);
    Diagnosis diagnosis = repairs_of(run.script);
    char sentence[80];
    uint64_t lost = 0;
    CU_ASSERT_FATAL(diagnosis.repairs.count > 0);
    apply(run.script, &diagnosis.repairs.items[0]);
    CU_ASSERT(losses_count(script_sim(run.script), &lost) && lost > earlier + 1);
    lost -= earlier;
    snprintf(sentence, sizeof(sentence), "This loses %d keys and %d acknowledged writes.",
             (int)lost, (int)lost);
    EXPECT_TEXT_IN("title", text_chars(&diagnosis.repairs.items[0].title), "Heal the partition");
    EXPECT_TEXT_IN("loss", text_chars(&diagnosis.repairs.items[0].loss), sentence);
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

static void a_single_command_counts_as_a_lost_write(void)
{
    ScriptRun run = script_run_whole(
        CLUSTER("") KEYS "isolate(c.n1) c.n1:admin('SET', '{06S}1', 'new') wait '20s'", 1);
    Diagnosis diagnosis = repairs_of(run.script);
    CU_ASSERT_FATAL(diagnosis.repairs.count > 0);
    EXPECT_TEXT_IN("title", text_chars(&diagnosis.repairs.items[0].title), "Heal the partition");
    EXPECT_TEXT_IN("loss", text_chars(&diagnosis.repairs.items[0].loss),
                   "This loses 1 acknowledged write.");
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

/* The second run has more than 500,000 records. One of the writes is a single call. */
static void a_promotion_loses_the_writes_that_the_summary_counts(void)
{
    static const char *const lengths[] = {"5s", "600s"};
    for (size_t i = 0; i < ARRAY_LENGTH(lengths); i++) {
        char source[512];
        uint32_t promotions = 0;
        snprintf(source, sizeof(source),
                 CLUSTER("") "local shop = c:client { rate = 200, keys = '{b}:1' } wait '%s' "
                             "cut(c.n1, c.n5) wait '1s' "
                             "shop:set('{b}:1', 'new') c.n1:kill() c.n2:kill() wait '10s'",
                 lengths[i]);
        ScriptRun run = script_run_whole(source, 1);
        const Trace *trace = sim_trace(script_sim(run.script));
        ClientImpact impact = impact_of_trace(trace, trace_end(trace));
        Diagnosis diagnosis = repairs_of(run.script);
        snprintf(source, sizeof(source), "This loses %u acknowledged writes.",
                 (unsigned)impact.at_risk);
        CU_ASSERT(impact.at_risk > 200);
        for (EACH_ITEM(Repair, repair, &diagnosis.repairs)) {
            if (!strstr(text_chars(&repair->title), "*n5*")) continue;
            EXPECT_TEXT_IN(lengths[i], text_chars(&repair->loss), source);
            promotions++;
        }
        CU_ASSERT(promotions > 0);
        diagnosis_deinit(&diagnosis);
        script_run_close(&run);
    }
}

static void an_earlier_empty_restart_is_no_loss_of_the_repair(void)
{
    ScriptRun run =
        script_run_whole(CLUSTER("") SHOP "c.n2:kill() c.n2:restart() wait \"10s\" shop:stop() "
                                          "wait \"1s\" c.n1:kill() c.n3:kill() wait \"8s\"",
                         1);
    uint64_t earlier = 0;
    CU_ASSERT(losses_count(script_sim(run.script), &earlier) && earlier > 0);
    Diagnosis diagnosis = repairs_of(run.script);
    CU_ASSERT_FATAL(diagnosis.repairs.count > 0);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&diagnosis.repairs.items[0].title), "without a vote"));
    CU_ASSERT_PTR_NULL(strstr(text_chars(&diagnosis.repairs.items[0].loss), "loses"));
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

static void a_trace_gets_untested_repairs_with_real_commands(void)
{
    ScriptRun run =
        script_run_whole(CLUSTER("") "c.n5:admin \"CONFIG SET cluster-replica-no-failover yes\" "
                                     "c.n1:kill() wait \"8s\"",
                         1);
    const Trace *trace = sim_trace(script_sim(run.script));
    Diagnosis diagnosis = {0};
    Text text = {0};
    diagnose_trace(&diagnosis, trace, trace_count(trace), trace_end(trace), NULL);
    diagnosis_suggest_repairs(&diagnosis, trace, trace_count(trace), NULL);
    for (uint32_t i = 0; i < diagnosis.repairs.count; i++) {
        const Repair *repair = &diagnosis.repairs.items[i];
        CU_ASSERT_FALSE(repair->is_tested);
        for (uint32_t k = 0; k < repair->steps.count; k++)
            text_append(&text, "%s%s", text_chars(&repair->steps.items[k].command),
                        k + 1 < repair->steps.count ? "; " : "\n");
    }
    EXPECT_TEXT_IN("commands", text_chars(&text),
                   "redis-cli -h 10.0.0.5 CONFIG SET cluster-replica-no-failover no\n"
                   "redis-cli -h 10.0.0.5 CLUSTER FAILOVER FORCE\n"
                   "ssh 10.0.0.1 systemctl start redis-server\n");
    CU_ASSERT_FATAL(diagnosis.repairs.count == 3);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&diagnosis.repairs.items[2].loss),
                                  "its replica *n5* copies it and loses"));
    text_deinit(&text);
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

static void a_machine_without_power_is_not_reached_by_ssh(void)
{
    ScriptRun run = script_run_whole(CLUSTER("") "c.n5:power_off() wait '8s'", 1);
    const Trace *trace = sim_trace(script_sim(run.script));
    Diagnosis diagnosis = {0};
    diagnose_trace(&diagnosis, trace, trace_count(trace), trace_end(trace), NULL);
    diagnosis_suggest_repairs(&diagnosis, trace, trace_count(trace), NULL);
    CU_ASSERT_FATAL(diagnosis.repairs.count > 0);
    CU_ASSERT_STRING_EQUAL(text_chars(&diagnosis.repairs.items[0].steps.items[0].command),
                           "# power on n5, and start its server");
    diagnosis_deinit(&diagnosis);
    script_run_close(&run);
}

void test_repairs_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_repairs", NULL, NULL);
    CU_ADD_TEST(suite, each_state_gets_its_repairs);
    CU_ADD_TEST(suite, a_repair_leaves_no_cause_that_stops_the_cluster_later);
    CU_ADD_TEST(suite, abandoning_a_shard_without_keys_has_a_warning);
    CU_ADD_TEST(suite, a_takeover_warns_of_the_old_primary);
    CU_ADD_TEST(suite, the_impact_names_the_error_that_clients_get);
    CU_ADD_TEST(suite, the_run_goes_on_as_if_nothing_had_been_tried);
    CU_ADD_TEST(suite, the_lines_of_lua_give_the_same_run_as_the_tested_steps);
    CU_ADD_TEST(suite, the_loss_is_what_the_ledger_finds_afterwards);
    CU_ADD_TEST(suite, a_single_command_counts_as_a_lost_write);
    CU_ADD_TEST(suite, a_promotion_loses_the_writes_that_the_summary_counts);
    CU_ADD_TEST(suite, an_earlier_empty_restart_is_no_loss_of_the_repair);
    CU_ADD_TEST(suite, a_trace_gets_untested_repairs_with_real_commands);
    CU_ADD_TEST(suite, a_machine_without_power_is_not_reached_by_ssh);
}
