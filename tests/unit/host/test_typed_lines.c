/* test_typed_lines.c -- the terminal as the view drives it: its records, its task, and its narration. */
#include "tests/support/script_run.h"

#include "sim/base/text/quote.h"
#include "sim/world/query/recorded_credentials.h"
#include "viz/text/narrate.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_typed_lines_suite(void);

#define CLUSTER "local c = cluster { formed = true, ip = '127.0.0.1', port = 7000 } "

static ScriptRun begin(const char *source)
{
    ScriptRun run = {0};
    run.script =
        script_create("test.lua", source, strlen(source), &(ScriptOptions){.seed = 1}, &run.err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run.script);
    run.status = script_run(run.script, SIM_SEC, &run.err);
    return run;
}

static void type(ScriptRun *run, const char *lines, SimSpan span)
{
    Text lua = {0};
    text_append(&lua, "terminal(");
    quote_lua(&lua, slice_of(lines));
    text_append(&lua, ", { background = true })");
    CU_ASSERT_TRUE(script_do(run->script, text_chars(&lua), &run->err));
    run->status = script_run(run->script, sim_now(script_sim(run->script)) + span, &run->err);
    CU_ASSERT_NOT_EQUAL(run->status, SCRIPT_FAILED);
    text_deinit(&lua);
}

/* Returns whether the run's TERMINAL records, each written as "kind:text|", end with `records`. */
static bool ends_with(const ScriptRun *run, const char *records)
{
    Text all = {0};
    TraceRecord record;
    for (uint32_t i = 1; script_find_record(run, TRACE_TERMINAL, i, &record); i++) {
        const TraceTERMINAL *each = &record.u.TERMINAL;
        text_append(&all, "%.*s:%.*s|", (int)each->kind.size, each->kind.chars,
                    (int)each->text.size, each->text.chars);
    }
    bool ends = all.size >= strlen(records) &&
                strcmp(text_chars(&all) + all.size - strlen(records), records) == 0;
    if (!ends) (void)fprintf(stderr, "records: %s\n", text_chars(&all));
    text_deinit(&all);
    return ends;
}

static void records_have_every_hop_and_section(void)
{
    ScriptRun run = begin(CLUSTER "function terminal() error 'its own' end");
    type(&run, "redis-cli -c -p 7000", 0);
    CU_ASSERT_TRUE(ends_with(&run, "input:redis-cli -c -p 7000|"));
    type(&run, "set foo 1", SIM_SEC);
    CU_ASSERT_TRUE(ends_with(&run,
                             "request:0\tSET\t12182\tfoo|reply:0\tmoved\t2\tMOVED|section:redirect|"
                             "output:-> Redirected to slot [12182] located at 127.0.0.1:7002\n|"
                             "request:2\tSET\t12182\tfoo|reply:2\tok\t\tOK|section:plain|output:"
                             "OK\n|prompt:127.0.0.1:7002> |"));
    type(&run, "exit\nredis-cli -p 7001 cluster info | grep state | head -1", SIM_SEC);
    CU_ASSERT_TRUE(
        ends_with(&run, "section:cluster-info\t1|output:cluster_state:ok\r\n|prompt:$ |"));
    script_run_close(&run);
}

static void a_prompt_outlives_the_script_without_prolonging_it(void)
{
    ScriptRun run = begin("profile 'valkey-9.1' cluster { formed = true, cluster_databases = 4 }\n"
                          "terminal 'valkey-cli -h n1 -n 2\\nmulti'");
    CU_ASSERT_EQUAL(run.status, SCRIPT_FINISHED);
    CU_ASSERT(sim_now(script_sim(run.script)) < 10 * SIM_MS);
    type(&run, "ping", SIM_SEC);
    CU_ASSERT_TRUE(ends_with(&run, "output:QUEUED\n|prompt:n1:6379[2](TX)> |"));
    script_run_close(&run);
}

static void only_a_write_of_the_user_changes_the_run(void)
{
    ScriptRun run = begin(CLUSTER "beat 'a' terminal 'redis-cli -c -p 7000 set foo 1' wait '1min'");
    type(&run,
         "redis-cli -c -p 7000 get foo\nredis-cli -p 7000 cluster nodes\ntail n1/redis.log\nps\n"
         "redis-cli --cluster check 127.0.0.1:7000",
         SIM_SEC);
    CU_ASSERT_FALSE(script_is_changed(run.script));
    type(&run, "redis-cli -c -p 7000 incr foo", SIM_SEC);
    CU_ASSERT_TRUE(script_is_changed(run.script));
    CU_ASSERT_TRUE(ends_with(&run, "output:(integer) 2\n|prompt:$ |"));
    script_run_close(&run);
}

static void a_command_of_the_user_blocks_until_it_is_interrupted(void)
{
    ScriptRun run = begin(CLUSTER);
    type(&run, "redis-cli -p 7002 blpop foo 0\nhelp", 100 * SIM_SEC);
    CU_ASSERT_TRUE(ends_with(&run, "request:2\tBLPOP\t12182\tfoo|"));
    type(&run, "^C", SIM_MS);
    CU_ASSERT_TRUE(ends_with(&run, "interrupt:|reply:2\tclosed\t\t|prompt:$ |"));
    script_run_close(&run);
}

static void narration_has_no_password_and_no_escape_code(void)
{
    ScriptRun run = begin(CLUSTER "terminal 'redis-cli -p 7000 --raw echo \\27[2J'");
    const Trace *trace = sim_trace(script_sim(run.script));
    CU_ASSERT_FALSE(recorded_credentials_exist(trace));
    type(&run, "redis-cli -p 1 -a hunter2 ping", SIM_SEC);
    CU_ASSERT_TRUE(recorded_credentials_exist(trace));
    type(&run,
         "redis-cli -u redis://a:hunter2@n1 auth hunter2\nredis-server --port 7009 --requirepass "
         "hunter2\n"
         "redis-cli -p 7000 \\\nconfig set masterauth hunter2\n"
         "redis-cli --cluster call n1:7000 config set masterauth hunter2\n"
         "redis-cli -p 7000 -a \\\nhunter2\nauth hunter2\n2 auth hunter2\nauth "
         "\"hunter2\nredis-cli -a hunter2",
         SIM_SEC);
    Printer printer = {.width = PRINTER_WIDTH};
    Narrator *narrator = narrator_create(trace, &printer);

    narrator_finish(narrator);

    const char *text = text_chars(&printer.out);
    CU_ASSERT_PTR_NOT_NULL(strstr(text, "$ redis-cli -p 7000 --raw echo \\x1b[2J\n\\x1b[2J\n"));
    CU_ASSERT_PTR_NOT_NULL(strstr(text, "127.0.0.1:7000> auth (redacted)\n"));
    CU_ASSERT_PTR_NOT_NULL(strstr(text, "Calling config set masterauth (redacted)\n"));
    CU_ASSERT_PTR_NULL(strstr(text, "hunter2"));
    CU_ASSERT_PTR_NULL(strchr(text, '\x1b'));
    narrator_destroy(narrator);
    text_deinit(&printer.out);
    script_run_close(&run);
}

void test_typed_lines_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_typed_lines", NULL, NULL);
    CU_ADD_TEST(suite, records_have_every_hop_and_section);
    CU_ADD_TEST(suite, a_prompt_outlives_the_script_without_prolonging_it);
    CU_ADD_TEST(suite, only_a_write_of_the_user_changes_the_run);
    CU_ADD_TEST(suite, a_command_of_the_user_blocks_until_it_is_interrupted);
    CU_ADD_TEST(suite, narration_has_no_password_and_no_escape_code);
}
