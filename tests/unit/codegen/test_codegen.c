/* test_codegen.c -- a recorded run as a scenario: what a script did comes again bit for bit, and what clients outside
 * did leads to the same cluster. */
#include "tests/support/script_run.h"

#include "lua/codegen/codegen.h"
#include "lua/eval/redis_script.h"
#include "sim/trace/record.h"
#include "sim/world/external/gate.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_codegen_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s' }\n"                     \
    "c:create()\n"                                                                                 \
    "wait '10s'\n"

static void retell_run(const ScriptRun *run, Text *text)
{
    Error err = {{0}};
    const Trace *trace = sim_trace(script_sim(run->script));
    bool is_told = codegen_scenario(trace, "test.trace", redis_script_engine(), text, &err);
    if (!is_told) fprintf(stderr, "%s\n", err.text);
    CU_ASSERT_TRUE(is_told);
}

/* --- scripts --- */

static const struct {
    const char *row, *source;
} scripts[] = {
    {"faults of the network", CLUSTER
     "local wall = cut({ c.n1, c.n4 }, { c.n2, c.n3 }) one_way(c.n5) wait '1s' wall:heal()\n"
     "link(c.n1, { c.n2, c.n3 }, { latency = '80ms', loss = '1%', bandwidth = '1MB', one_way = "
     "true })\n"
     "firewall(c.n1, { port = 'bus' }) firewall(c.n2, { port = 'client', from = c.n1, new_only = "
     "true })\n"
     "wait '2s' heal() wait '1500ms' isolate(c.n3) wait '5s' heal() wait '3s'"},
    {"messages", CLUSTER
     "drop_message { from = c.n1, to = c.n2, kind = 'PING', skip = 1 } wait '1s'\n"
     "delay_message { from = c.n2, to = c.n1, kind = 'PONG', after = '2s', by = '1s' } wait '8s'"},
    {"processes", CLUSTER
     "c.n1:kill() c.n2:freeze() wait '300ms' c.n2:thaw() c.n1:restart() wait '1s'\n"
     "c.n1:restart { wipe = true } c.n3:power_off() c.n3:restart { ip = '10.0.9.1' }\n"
     "c.n4:restart { port = 7000, bus_port = 9000 } wait '4s' c.n5:slow(2.5)\n"
     "c.n5:set_clock { behind = '20s' } c.n2:fill_disk() c.n2:call 'BGSAVE' wait '1s'\n"
     "c.n6:slow_disk(300) wait '1s' c.n6:slow_disk(1)\n"
     "c.n2:free_disk() c.n2:feed(4096) c.n1:kill() c.n1:machine { core_speed = 2, cores = 8 }\n"
     "c.n1:restart { delete_data = true } wait '2s'"},
    {"keys with a size", "local c = cluster { keys = { count = 600000, memory = '1GB', expiring = "
                         "9, overhead = 5e6 } }\n"
                         "c.n1:call 'INFO memory' wait '1s'"},
    {"keys",
     "local c = cluster { primaries = 3, replicas = 1, keys = 100 } c.n4:call 'DBSIZE' wait '1s'"},
    {"files", CLUSTER
     "local file = c.n1:conf() c.n1:kill() c.n1:write_nodes 'no' c.n1:restart() wait '100ms'\n"
     "c.n1:write_nodes(file) c.n1:write_conf 'cluster-node-timeout 3000\\nport 7001'\n"
     "c.n1:restart() wait '3s'"},
    {"commands", CLUSTER
     "c.n1:call('SET', '{06S}', 'two \"words\" \\n and \\\\ a byte \\200') c.n2:cli 'GET bar'\n"
     "local late = node { name = 'late', zone = 'x' } late:meet(c.n1) wait '2s'\n"
     "late:replicate(c.n1) c.n4:failover() wait '2s' c.n1:failover { takeover = true }\n"
     "local conn = c.n1:connect() conn:call 'MULTI' conn:cli 'SET bar 2\\nEXEC' conn:close()\n"
     "c.n2:freeze() spawn(function() c.n2:call 'PING' end) wait '1s' c.n1:call 'PING' wait "
     "'70s'"},
    {"typed lines", CLUSTER
     "terminal 'redis-cli -c -h n1\\nset foo \"a b\"\\n^D\\nredis-server n7/redis.conf\\npkill -9 "
     "n6'\n"
     "terminal('redis-server n6/redis.conf\\nsleep 2', { background = true }) wait '1s' c.n1:call "
     "'PING'\n"
     "terminal 'redis-cli --cluster add-node n7:6379 n1:6379' node {} wait '3s'\n"
     "local n5 = c.n5 terminal('redis-cli --cluster del-node n1:6379 ' .. n5:id()) n5:kill()\n"
     "terminal('redis-cli --cluster rebalance n1:6379 --cluster-use-empty-masters', { background = "
     "true })\n"
     "wait '10ms' terminal '^C' terminal('pkill n2', { action = true }) wait '1s'"},
    {"clients", CLUSTER
     "local shop = c:client { name = 'shop', rate = 50, mix = { set = 1, get = 4, mget = 1 } }\n"
     "c:client { loops = 5, in_order = true, value_size = { 50, 200 }, policy = 'ioredis',\n"
     "  hot = { keys = 10, share = '20%' }, limit = 300 }\n"
     "local lone = client { name = 'lone', zone = 'moon' } local conn = lone:connect(c.n1)\n"
     "conn:call 'PING' c:set('foo', 1) shop:stop() wait '1s' shop:go() shop:call 'GET order:1'\n"
     "c.n1:kill() wait '6s'"},
    {"branches", CLUSTER
     "figure { 'cluster', disk = c.n1 } beat 'a' local a = branch { 'A', note = '1', harm = 'x' }\n"
     "figure { 'branches', a, 'B' } beat 'b' wait '1s'\n"
     "figure { 'branches', a, branch { 'B', result = 'y' } } beat 'c'"},
    {"a lesson", CLUSTER
     "figure { 'migration', c.n1, c.n2, slot = 866, keys = { 'bar', '12' }, title = 'true' }\n"
     "beat('*n1* has %d%% of `bar`', 100) c.n1:call 'SET bar 1' takeaway { 'A.', 'B.', c.n1, 'bar' "
     "}\n"
     "predict { 'Who?', choices = { 'a', 'b' }, answer = 2, why = { 'no', '\"yes\"' } } wait '1s'\n"
     "figure { 'gossip', c } beat 'b' wait '1s' backstage(function() c.n1:kill() wait '1s' end)\n"
     "figure { 'queue', c.n2 } step 's' beat 'c' exercise { 'n', question = '?', answer = 3 }\n"
     "exercise { 'r', question = '?', low = 30, high = 35.5, why = 'A third.' }\n"
     "exercise { 'l', question = '?', answer = 'yn' }\n"
     "predict { 'Now?', choices = { 'a', 'b' }, answer = function() return 1 end } wait '1s'"},
    {"a lesson that reveals",
     CLUSTER "local q = predict { 'Who?', choices = { 'a', 'b' }, answer = 2 } beat 'a' wait '1s'\n"
             "q:reveal() beat 'b' wait '1s'"},
    {"rules that are switched",
     "profile { rules = { ['rank-delay'] = false, ['election-jitter'] = false } }\n" CLUSTER
     "c.n1:kill() wait '8s'"},
    {"another future", CLUSTER
     "reseed(7) c:client { rate = 50 } c.n1:kill() wait '1s'\n"
     "profile { rules = { ['election-jitter'] = false } } wait '8s' reseed(8) profile {} wait "
     "'5s'"},
    {"versions that differ",
     "profile 'redis-8.6' local c = cluster { replicas = 1, profile = "
     "'valkey-9.1', machine = { cores = 2 } }\n"
     "local n7 = node { profile = 'redis-7.0' } local n8 = node {} "
     "c:create() wait '8s' c:add_node(n7, { replica_of = c.n2 })\n"
     "c.n4:restart { profile = 'redis-7.0', delete_data = true } profile { node = n8, rules = "
     "{ ['vote-spacing'] = false } }\n"
     "c.n1:kill() wait '5s'"},
    {"the story",
     "title 'A \"title\"' say '*n1* `so`.\\nTwo lines.' step 'One'\n"
     "predict { 'Who?', choices = { 'a', 'b' }, answer = 2 } wait '1s' expect(true, 'held')\n"
     "report('took', duration '1.5s')\n"
     "predict { 'What?', choices = { 'a', 'b' }, answer = function() return 2 end } wait '1s'\n"
     "step 'Two' pace(5) picture.key { 'foo', upto = 'number' }\n"
     "picture.bars { title = 'Slots', unit = 'slots', { 'n1', 5461 }, { 'n2', 2.5 } }\n"
     "picture.boxes { keys = 'user:{1..1000}', servers = { 'a', 'b' }, misses = true }\n"
     "picture.none()"},
    {"clusters of all kinds",
     "local w = cluster { name = 'w', replicas = 1, zones = { 'paris', 'rome', 'oslo' },\n"
     "  formed = true, appendonly = true, zone_link = { latency = '10ms' } }\n"
     "cluster { primaries = 2, prefix = 'b', conf = 'cluster-node-timeout 3000',\n"
     "  machine = { cores = 4, fsync_time = '3ms' } }\n"
     "zone_link('paris', 'oslo', { latency = '25ms', jitter = '2ms' })\n"
     "cluster { name = 'd', formed = true, ip = '127.0.0.1', port = 7000 }\n"
     "w.w1:kill() isolate 'paris' wait '15s'"},
    {"operators", CLUSTER
     "local n7 = node {} c:add_node(n7) c:reshard { slots = '100-120', to = n7 }\n"
     "c:move_slot(5, c.n3, { pace = '5ms' }) local n8 = node {} c:add_node(n8, { replica_of = "
     "n7 })\n"
     "wait '3s' c:del_node(n8) wait '1s'"},
    {"operations that overlap",
     "local c = cluster { replicas = 1, node_timeout = '1s', formed = true }\n"
     "c:reshard { slots = '0-19', to = c.n2, background = true, pace = '50ms' } wait '1s'\n"
     "local d = cluster { name = 'd', formed = true } d:move_slot(0, d.d2) wait '7s'"},
    {"a slot moves step by step, with a password",
     "local c = cluster { formed = true, requirepass = 'secret', masterauth = 'secret' }\n"
     "c:set('{06S}a', 1) c.n2:setslot(0, 'importing', c.n1) c.n1:setslot(0, 'migrating', c.n2)\n"
     "c.n1:migrate(c.n2, '{06S}a') c.n2:setslot(0, 'node', c.n2) c.n1:setslot(0, 'stable')"},
    {"a cluster like a real one",
     "local c = cluster { zones = { paris = 'n1', rome = { 'n2', 'n3' } }, keys = { n1 = 100 },\n"
     "  like = [[\n"
     "07c37dfeb235213a872192d90877d0cd55635b91 10.0.1.1:6379@16379 master - 0 0 1 connected "
     "0-5460\n"
     "67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 10.0.2.1:6379@16379 master,fail - 0 0 2 "
     "disconnected 5461-10922\n"
     "292f8b365bb7edb5e285caf0b7e6ddc7265d2f4f 10.0.3.1:6379@16379 master - 0 0 3 connected "
     "10923-16383\n"
     "]] }\n"
     "wait '5s' c.n2:restart() wait '5s'"},
    {"a real cluster whose nodes differ",
     "local c = cluster { save = '60 1', node_options = { n2 = { profile = 'redis-8.6', save = '' "
     "} },\n"
     "  like = [[\n"
     "07c37dfeb235213a872192d90877d0cd55635b91 10.0.1.1:6379@16379 master - 0 0 1 connected 0-99\n"
     "67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 10.0.2.1:6379@16379 master - 0 0 2 connected "
     "100-16383\n"
     "]] }\n"
     "wait '1s' c.n2:restart() wait '1s'"},
};

static void what_a_script_did_comes_again_bit_for_bit(void)
{
    for (size_t i = 0; i < sizeof(scripts) / sizeof(scripts[0]); i++) {
        Text text = {0};
        ScriptRun first = script_run_whole(scripts[i].source, 5);
        retell_run(&first, &text);
        ScriptRun second = script_run_text(text_chars(&text), 5);
        bool is_same =
            second.status == SCRIPT_FINISHED && script_hash(&second) == script_hash(&first);
        if (!is_same)
            fprintf(stderr, "%s: another run %s\n%s", scripts[i].row, second.err.text,
                    text_chars(&text));
        CU_ASSERT_TRUE(is_same);
        script_run_close(&first);
        script_run_close(&second);
        text_deinit(&text);
    }
}

static Trace *with_header(const Trace *trace, TraceHeader header)
{
    Trace *copy = trace_create(NULL, &header);
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        trace_append(copy, &record);
    }
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        uint32_t size;
        const uint8_t *bytes = trace_command(trace, i, &size);
        trace_append_command(copy, bytes, size);
    }
    trace_set_end(copy, trace_end(trace));
    return copy;
}

/* With another seed in its header, a trace is one that this simulator does not reproduce. */
static Trace *with_other_seed(const Trace *trace)
{
    TraceHeader header = *trace_header(trace);
    header.seed++;
    return with_header(trace, header);
}

/* Without the comments at its head. */
static void retell_body(const Trace *trace, Text *text, const char **body)
{
    CU_ASSERT_TRUE_FATAL(codegen_scenario(trace, "test.trace", redis_script_engine(), text, NULL));
    *body = strstr(text_chars(text), "\n\n");
    CU_ASSERT_PTR_NOT_NULL_FATAL(*body);
}

static void the_scenario_does_not_depend_on_the_simulator(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        Text same = {0}, other = {0};
        const char *want, *got;
        ScriptRun run = script_run_whole(scripts[i].source, 5);
        Trace *copy = with_other_seed(sim_trace(script_sim(run.script)));

        retell_body(sim_trace(script_sim(run.script)), &same, &want);
        retell_body(copy, &other, &got);

        CU_ASSERT_STRING_EQUAL(got, want);
        trace_destroy(copy);
        script_run_close(&run);
        text_deinit(&same);
        text_deinit(&other);
    }
}

static bool reports_batching(const char *source, bool is_old)
{
    Text text = {0};
    const char *body;
    ScriptRun run = script_run_whole(source, 5);
    const Trace *trace = sim_trace(script_sim(run.script));
    TraceHeader header = *trace_header(trace);
    header.lacks_observations = is_old;
    Trace *copy = with_header(trace, header);
    retell_body(copy, &text, &body);
    bool is_reported = strstr(text_chars(&text), "batches packets") != NULL;
    trace_destroy(copy);
    script_run_close(&run);
    text_deinit(&text);
    return is_reported;
}

static void batching_is_reported_for_a_large_old_trace(void)
{
    CU_ASSERT_TRUE(reports_batching("cluster { primaries = 513 } wait '100ms'", true));
    CU_ASSERT_FALSE(reports_batching("cluster { primaries = 513 } wait '100ms'", false));
    CU_ASSERT_FALSE(reports_batching("cluster { primaries = 512 } wait '100ms'", true));
}

/* Level 0 does not store when calls end, so it is simulated again. */
static void a_divergence_at_level_0_is_reported(void)
{
    static const char source[] = CLUSTER "c:client { rate = 50 } wait '1s'\n"
                                         "c:move_slot(5, c.n3) c.n1:kill() wait '1s'";
    Text text = {0};
    const char *body;
    ScriptOptions options = {.seed = 5, .has_level = true, .level = 0};
    Script *script = script_create("test.lua", source, strlen(source), &options, NULL);
    CU_ASSERT_EQUAL_FATAL(script_run(script, SIM_TIME_MAX, &(Error){{0}}), SCRIPT_FINISHED);
    retell_body(sim_trace(script_sim(script)), &text, &body);
    CU_ASSERT_PTR_NULL(strstr(text_chars(&text), "does not reproduce"));
    Trace *copy = with_other_seed(sim_trace(script_sim(script)));
    text_clear(&text);

    retell_body(copy, &text, &body);

    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&text), "does not reproduce"));
    CU_ASSERT_PTR_NOT_NULL(strstr(body, "c:create()\n"));
    CU_ASSERT_PTR_NOT_NULL(strstr(body, "c:move_slot(5, c.n3"));
    ScriptRun again = script_run_whole(text_chars(&text), 5);
    script_run_close(&again);
    trace_destroy(copy);
    script_destroy(script);
    text_deinit(&text);
}

/* --- clients outside --- */

typedef struct Outside {
    Script *script;
    Sim *sim;
    uint32_t conn;
} Outside;

static void wait_ms(Outside *outside, uint64_t ms)
{
    Error err = {{0}};
    script_run(outside->script, sim_now(outside->sim) + ms * SIM_MS, &err);
}

static Outside outside_begin(const char *source, HostId host)
{
    Error err = {{0}};
    ScriptOptions options = {.seed = 3};
    Outside outside = {.script = script_create("test.lua", source, strlen(source), &options, &err)};
    CU_ASSERT_PTR_NOT_NULL_FATAL(outside.script);
    outside.sim = script_sim(outside.script);
    wait_ms(&outside, 15000);
    Command open = {.kind = CMD_GATE_OPEN, .host = host, .u.number = 40000};
    CU_ASSERT_TRUE(sim_submit(outside.sim, &open, &outside.conn, &err));
    return outside;
}

static void outside_send(Outside *outside, const char *chars, size_t size)
{
    Error err = {{0}};
    Command send = {.kind = CMD_GATE_SEND, .host = HOST_NONE, .u.number = outside->conn};
    send.text = (Slice){chars, (uint32_t)size};
    CU_ASSERT_TRUE(sim_submit(outside->sim, &send, NULL, &err));
}

static void outside_end(Outside *outside, Text *text)
{
    Error err = {{0}};
    const Trace *trace = sim_trace(outside->sim);
    script_run(outside->script, SIM_TIME_MAX, &err);
    CU_ASSERT_TRUE(codegen_scenario(trace, "test.trace", redis_script_engine(), text, &err));
    script_destroy(outside->script);
}

static void check_has(const Text *text, const char *wanted)
{
    bool has = strstr(text_chars(text), wanted) != NULL;
    if (!has) fprintf(stderr, "no \"%s\" in\n%s", wanted, text_chars(text));
    CU_ASSERT_TRUE(has);
}

/* Bytes may be cut anywhere; lines and arrays are mixed; MULTI needs its own connection. */
static void requests_of_clients_are_calls(void)
{
    static const char bytes[] = "*3\r\n$3\r\nSET\r\n$5\r\n{06S}\r\n$7\r\na  b\r\nc\r\nPING\r\n"
                                "SET {06S}2 plain\r\n*1\r\n$5\r\nMULTI\r\nDEL {06S}\r\nEXEC\r\n";
    Text text = {0};
    Outside outside = outside_begin(CLUSTER "wait '10s'", 0);
    for (size_t at = 0; at < sizeof(bytes) - 1; at += 5) {
        size_t rest = sizeof(bytes) - 1 - at;
        outside_send(&outside, bytes + at, rest < 5 ? rest : 5);
        wait_ms(&outside, 1);
    }
    outside_end(&outside, &text);

    check_has(&text, "= c.n1:connect()\n");
    check_has(&text, ":call(\"SET\", \"{06S}\", \"a  b\\013\\nc\")\n");
    check_has(&text, ":call \"SET {06S}2 plain\"\n");
    check_has(&text, ":call \"MULTI\"\n");
    check_has(&text, "queries such as PING and CLUSTER NODES (1)");
    text_append(&text, "expect(c.n1:call 'GET {06S}2' == 'plain', 'written')\n"
                       "expect(c.n1:call 'GET {06S}' == nil, 'deleted')");
    ScriptRun again = script_run_whole(text_chars(&text), 3);
    CU_ASSERT_EQUAL(script_expects(&again, true), 2);
    script_run_close(&again);
    text_deinit(&text);
}

static void an_application_is_one_workload(void)
{
    char line[64];
    Text text = {0};
    Outside outside = outside_begin(CLUSTER "wait '30s'", 0);
    for (int i = 0; i < 400; i++) {
        int size = snprintf(line, sizeof(line), i % 4 ? "GET {06S}:%d\r\n" : "SET {06S}:%d x\r\n",
                            1 + i % 50);
        outside_send(&outside, line, (size_t)size);
        wait_ms(&outside, 20);
    }
    outside_end(&outside, &text);

    check_has(&text, "An application sent 400 requests, 300 of them reads.");
    check_has(&text, "rate = 50, mix = { set = 25, get = 75 }");
    check_has(&text, "find(\"application\"):stop()\n");
    ScriptRun again = script_run_whole(text_chars(&text), 3);
    script_run_close(&again);
    text_deinit(&text);
}

/* Faults that somebody makes in the view have numbers of their own. */
static void faults_by_mouse_are_lines_of_the_script(void)
{
    Error err = {{0}};
    Text text = {0};
    Outside outside = outside_begin(CLUSTER "wait '30s'", 0);
    Command add = {.kind = CMD_RULE_ADD, .host = HOST_NONE};
    add.u.rule = (NetRule){.id = SCRIPT_INTERACTIVE_FAULTS, .cut = true, .from = {1}, .to = {62}};
    Command heal = {.kind = CMD_RULE_REMOVE, .host = HOST_NONE, .u.rule = {.id = add.u.rule.id}};
    CU_ASSERT_TRUE(sim_submit(outside.sim, &add, NULL, &err));
    wait_ms(&outside, 5000);
    CU_ASSERT_TRUE(sim_submit(outside.sim, &heal, NULL, &err));
    outside_end(&outside, &text);

    check_has(&text, "till \"15s\"\ncut(c.n1)\ntill \"20s\"\nheal()\n");
    text_deinit(&text);
}

static void a_run_without_commands_is_refused(void)
{
    Error err = {{0}};
    Text text = {0};
    Trace *trace = trace_create(NULL, &(TraceHeader){.level = 1});
    CU_ASSERT_FALSE(codegen_scenario(trace, "x.trace", redis_script_engine(), &text, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(err.text, "x.trace does not contain the inputs of its run"));
    CU_ASSERT_EQUAL(text.size, 0);
    trace_destroy(trace);
}

void test_codegen_suite(void)
{
    CU_pSuite suite = CU_add_suite("recorded runs as scenarios", NULL, NULL);
    CU_add_test(suite, "what_a_script_did_comes_again_bit_for_bit",
                what_a_script_did_comes_again_bit_for_bit);
    CU_ADD_TEST(suite, the_scenario_does_not_depend_on_the_simulator);
    CU_ADD_TEST(suite, batching_is_reported_for_a_large_old_trace);
    CU_ADD_TEST(suite, a_divergence_at_level_0_is_reported);
    CU_add_test(suite, "requests_of_clients_are_calls", requests_of_clients_are_calls);
    CU_add_test(suite, "an_application_is_one_workload", an_application_is_one_workload);
    CU_add_test(suite, "faults_by_mouse_are_lines_of_the_script",
                faults_by_mouse_are_lines_of_the_script);
    CU_add_test(suite, "a_run_without_commands_is_refused", a_run_without_commands_is_refused);
}
