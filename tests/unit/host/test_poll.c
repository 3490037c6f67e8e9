/* test_poll.c -- wait_until skips calls of its condition only where that changes nothing (lua/host/poll.h): each script
 * must give the same trace as without this optimization, when every call is made and no answer is cached. */
#include "lua/host/bytecode.h"
#include "lua/host/host.h"
#include "sim/world/world.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_poll_suite(void);

typedef struct Played {
    uint64_t hash;
    lua_Integer calls; /* of probe() */
} Played;

/* probe() returns false and counts its calls. It is declared read-only, so that wait_until may skip calls. */
static int l_probe(lua_State *L)
{
    ++*(lua_Integer *)lua_touserdata(L, lua_upvalueindex(1));
    lua_pushboolean(L, false);
    return 1;
}

static void add_probe(const Script *script, lua_Integer *calls)
{
    lua_State *L = script->L;
    lua_pushglobaltable(L);
    lua_pushliteral(L, "probe");
    lua_pushlightuserdata(L, calls);
    lua_pushcclosure(L, l_probe, 1);
    lua_rawgeti(L, LUA_REGISTRYINDEX, script->readers);
    lua_pushvalue(L, -2);
    lua_pushinteger(L, REVISION_NOTHING);
    lua_rawset(L, -3);
    lua_pop(L, 1);
    lua_rawset(L, -3);
    lua_pop(L, 1);
}

static Script *open_script(const char *source, const ScriptOptions *options)
{
    Error err = {{0}};
    Script *script = script_create("poll.lua", source, strlen(source), options, &err);
    if (!script) fprintf(stderr, "%s\n", err.text);
    SIM_ASSERT(script != NULL);
    return script;
}

static Played play(const char *source, ScriptOptions options, bool long_way)
{
    Error err = {{0}};
    Played played = {0};
    Script *script = open_script(source, &options);
    script->sim->long_way = long_way;
    add_probe(script, &played.calls);
    ScriptStatus status = script_run(script, SIM_TIME_NEVER, &err);
    if (status != SCRIPT_FINISHED) fprintf(stderr, "%s\n%s\n", source, err.text);
    CU_ASSERT_EQUAL(status, SCRIPT_FINISHED);
    played.hash = trace_hash(sim_trace(script->sim));
    script_destroy(script);
    return played;
}

static void expect_same(const char *source, ScriptOptions options, bool skips)
{
    Played plain = play(source, options, true), fast = play(source, options, false);
    bool is_right =
        skips ? fast.calls > 0 && fast.calls < plain.calls / 2 : fast.calls == plain.calls;
    if (fast.hash != plain.hash || !is_right)
        fprintf(stderr, "%s\n%lld calls, and %lld by the long way\n", source, fast.calls,
                plain.calls);
    CU_ASSERT_EQUAL(fast.hash, plain.hash);
    CU_ASSERT(is_right);
}

/* The script reports every change of the query's answer for one node. */
static void every_change_of_a_query_is_seen_at_once(void)
{
    static const char *const queries[] = {
        "n:status()",   "n:state()",         "n:role()",       "n:slots()",       "n:epoch()",
        "n:primary()",  "n:current_epoch()", "n:id()",         "n:replication()", "n:owner(0)",
        "c:owner(0)",   "c:converged()",     "#c:primaries()", "#c:replicas()",   "#c:running()",
        "(c:states())", "c:disagreement()",  "c:links()"};
    static const char format[] =
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "local n = c:owner(0)\n"
        "local function query() return %s end\n"
        "spawn(function()\n"
        "  wait '1s' n:kill() wait '4s' n:restart() wait '3s' n:call 'CLUSTER FAILOVER' wait '1s'\n"
        "  spawn(function() n:call('DEBUG', 'SLEEP', 3) end) wait '5s'\n"
        "  spawn(function() n:call 'DEBUG RESTART' end) wait '3s'\n"
        "  n:call 'CLUSTER RESET HARD' wait '2s'\n"
        "  nemesis { kinds = { 'kill', 'power_off', 'freeze', 'isolate' }, every = '2s', heal = "
        "'3s' }\n"
        "end)\n"
        "local changes = 0\n"
        "while now() < '30s' do\n"
        "  local old = query()\n"
        "  if wait_until(function() return probe() or query() ~= old end, '5s') then\n"
        "    changes = changes + 1\n"
        "    say('%%s', query())\n"
        "  end\n"
        "end\n"
        "assert(changes > 0)\n";
    for (size_t i = 0; i < ARRAY_LENGTH(queries); i++) {
        Text source = {0};
        text_append(&source, format, queries[i]);
        ScriptOptions options = {.seed = i + 1, .has_level = true, .level = (uint8_t)(1 + i % 2)};
        expect_same(text_chars(&source), options, true);
        options.level = 0;
        if (i == 1) expect_same(text_chars(&source), options, false);
        text_deinit(&source);
    }
}

static void only_calls_without_effects_are_skipped(void)
{
    static const struct {
        const char *before, *condition;
        bool skips;
    } rows[] = {
        {"", "count = count + 1 return count > 150", false},
        {"total = 0", "total = total + 1 return total > 150", false},
        {"", "t.n = t.n + 1 return t.n > 150", false},
        {"", "t[1] = t[1] + 1 return t[1] > 150", false},
        {"local k = 'n'", "t[k] = t[k] + 1 return t[k] > 150", false},
        {"", "table.insert(t, 1) return #t > 150", false},
        {"local function tail() count = count + 1 return count > 150 end", "return tail()", false},
        {"local function any(...) count = count + 1 return ... end", "return any(count > 150)",
         false},
        {"setmetatable(t, { __index = function() count = count + 1 return count end })",
         "return t.next > 150", false},
        {"local letter = ('x'):rep(150):gmatch '.'", "return not letter()", false},
        {"", "return now() > '1234ms'", false},
        {"", "return math.random(200) == 1", false},
        {"", "return c.n2:call 'PING' and c.n2:sees(c.n1).fail", false},
        {"", "wait '3ms' return c.n2:state() == 'fail'", false},
        {"local shop = c:client { rate = 100 }", "return shop.acked > 50", false},
        {"c:client { rate = 100 }", "return c.n2:offset() > 2000", false},
        {"at('1234ms', function() count = 1 end)", "return count > 0", true},
        {"on('failed', function() t.n = 1 end)", "return t.n > 0", true},
        {"spawn(function() wait_until(function() return c.n2:state() == 'fail' end) count = 1 end)",
         "return count > 0", true},
        {"spawn(function() wait_until(function() return c:owner(0) end) say 'first' end)",
         "return c:owner(0)", true},
        {"", "return (function() return c:owner(0) end)()", true},
        {"local function bump() count = count + 1 return count > 20 end",
         "return c.n2:state() == 'fail' and bump()", true},
        {"", "return wait_until(function() return probe() or c:owner(0) end, '700ms')", true},
        {"cluster { name = 'b', formed = true }", "return c:owner(0) and c:converged()", true},
        {"", "return false", true},
    };
    static const char format[] =
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "local count, t = 0, { 0, n = 0 }\n"
        "c.n1:kill()\n"
        "%s\n"
        "local took = wait_until(function() probe() %s end, '4567ms')\n"
        "say('%%s %%d %%d', took, count, math.random(1000))\n";
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text source = {0};
        text_append(&source, format, rows[i].before, rows[i].condition);
        expect_same(text_chars(&source), (ScriptOptions){.seed = 1}, rows[i].skips);
        text_deinit(&source);
    }
}

static void a_line_of_the_user_is_seen_by_a_waiting_condition(void)
{
    static const char source[] = "done = false\nwait_until(function() return done end, '5s')\n";
    Error err = {{0}};
    Script *script = open_script(source, &(ScriptOptions){0});
    CU_ASSERT_EQUAL(script_run(script, SIM_SEC, &err), SCRIPT_RUNNING);

    CU_ASSERT(script_do(script, "done = true", &err));

    CU_ASSERT_EQUAL(script_run(script, SIM_TIME_NEVER, &err), SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(sim_now(script->sim), SIM_SEC + 10 * SIM_MS);
    script_destroy(script);
}

/* Runs the shared warm-up and then the fault, as slotscope drill does. Returns the hash of the trace. */
static uint64_t play_after_warm_up(const char *source, const char *fault)
{
    Error err = {{0}};
    ScriptSetting setting = {.name = "fault"};
    ScriptOptions options = {.seed = 1, .settings = &setting, .setting_count = 1};
    Script *script = open_script(source, &options);
    CU_ASSERT_EQUAL(script_run(script, SIM_TIME_NEVER, &err), SCRIPT_FINISHED);
    script_warm_up_drill(script);
    CU_ASSERT(sim_now(script->sim) > SIM_SEC);
    setting.value = fault;
    CU_ASSERT_EQUAL(script_run(script, SIM_TIME_NEVER, &err), SCRIPT_FINISHED);
    uint64_t hash = trace_hash(sim_trace(script->sim));
    script_destroy(script);
    return hash;
}

/* A drill caches its last result until the simulator's state changes (sim/world/query/revision.h). */
static void a_drill_gives_the_same_result(void)
{
    static const char *const faults[] = {"n1", "n1 n2", "zone a", "restart", "rolling", "power"};
    static const char source[] =
        "cluster { primaries = 3, replicas = 1, zones = { 'a', 'b', 'c' },\n"
        "          node_timeout = '1s', formed = true }\n";
    for (size_t i = 0; i < ARRAY_LENGTH(faults); i++) {
        ScriptSetting setting = {.name = "fault", .value = faults[i]};
        ScriptOptions options = {.seed = 1, .settings = &setting, .setting_count = 1};
        uint64_t plain = play(source, options, true).hash;
        CU_ASSERT_EQUAL(play(source, options, false).hash, plain);
        CU_ASSERT_EQUAL(play_after_warm_up(source, faults[i]), plain);
    }
}

static void a_ledger_is_kept_only_for_one_moment(void)
{
    static const char source[] = "local c = cluster { formed = true }\n"
                                 "local shop = c:client { rate = 100 }\n"
                                 "for i = 1, 4 do\n"
                                 "  wait '100ms'\n"
                                 "  say('%d %d', c:ledger().acked, shop:ledger().lost)\n"
                                 "  if i == 3 then c.n1:kill() end\n"
                                 "  say('%d', c:ledger().lost)\n"
                                 "end\n"
                                 "assert(c:ledger().lost > 0)\n";
    ScriptOptions options = {.seed = 1};
    CU_ASSERT_EQUAL(play(source, options, false).hash, play(source, options, true).hash);
}

static bool may_assign(lua_State *L, const char *source)
{
    CU_ASSERT_EQUAL_FATAL(luaL_loadstring(L, source), LUA_OK);
    bool verdict = bytecode_may_assign(L);
    lua_pop(L, 1);
    return verdict;
}

static void code_that_is_too_long_to_examine_counts_as_assigning(void)
{
    lua_State *L = luaL_newstate();
    Text source = {0};
    for (int i = 0; i < 100; i++) text_append(&source, "f(x) ");
    CU_ASSERT_FALSE(may_assign(L, text_chars(&source)));
    for (int i = 0; i < 1000; i++) text_append(&source, "f(x) ");
    CU_ASSERT_TRUE(may_assign(L, text_chars(&source)));
    text_deinit(&source);
    lua_close(L);
}

void test_poll_suite(void)
{
    CU_pSuite suite = CU_add_suite("poll: calls that wait_until skips", NULL, NULL);
    CU_add_test(suite, "every change of a query is seen at once",
                every_change_of_a_query_is_seen_at_once);
    CU_add_test(suite, "only calls without effects are skipped",
                only_calls_without_effects_are_skipped);
    CU_add_test(suite, "a line of the user is seen by a waiting condition",
                a_line_of_the_user_is_seen_by_a_waiting_condition);
    CU_add_test(suite, "a ledger is kept only for one moment",
                a_ledger_is_kept_only_for_one_moment);
    CU_add_test(suite, "a drill gives the same result", a_drill_gives_the_same_result);
    CU_add_test(suite, "code that is too long to examine counts as assigning",
                code_that_is_too_long_to_examine_counts_as_assigning);
}
