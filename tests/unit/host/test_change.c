/* test_change.c -- a script after the user has changed its cluster, and a lesson that is paused. */
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_change_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"

static const char fragile[] = CLUSTER "wait '2s' say(c.n2:role():upper()) wait '1s' say 'the end'";
static const char lesson[] = CLUSTER "beat 'first' wait '2s'\n"
                                     "beat 'second' c.n1:kill() wait '1s'\n"
                                     "report('running', #c:running())";

static ScriptRun start(const char *source, ScriptPause pause, SimTime until)
{
    ScriptRun run = {0};
    ScriptOptions options = {.seed = 1, .pause = pause};
    run.script = script_create("test.lua", source, strlen(source), &options, &run.err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(run.script);
    run.status = script_run(run.script, until, &run.err);
    return run;
}

static bool says_last(const ScriptRun *run, uint32_t number, const char *words)
{
    TraceRecord record;
    if (script_find_record(run, TRACE_SAY, number + 1, &record) ||
        !script_find_record(run, TRACE_SAY, number, &record))
        return false;
    Text text = {0};
    text_append_bytes(&text, record.u.SAY.text.chars, record.u.SAY.text.size);
    bool has_words = strstr(text_chars(&text), words) != NULL;
    text_deinit(&text);
    return has_words;
}

static void a_failure_after_a_change_stops_the_narration(void)
{
    ScriptRun run = start(fragile, (ScriptPause){0}, SIM_SEC);
    Command kill = {.kind = CMD_KILL, .host = 1};

    CU_ASSERT_TRUE(script_submit(run.script, &kill, NULL, &run.err));

    CU_ASSERT_EQUAL(script_run(run.script, 9 * SIM_SEC, &run.err), SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(script_stopped_at(run.script), 2 * SIM_SEC);
    CU_ASSERT_TRUE(says_last(&run, 1, "narration stops"));
    script_run_close(&run);
}

static void a_script_that_survives_a_change_goes_on(void)
{
    ScriptRun run = start(fragile, (ScriptPause){0}, SIM_SEC);

    CU_ASSERT_TRUE(script_do(run.script, "c.n3:kill()", &run.err));

    CU_ASSERT_EQUAL(script_run(run.script, 9 * SIM_SEC, &run.err), SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(script_stopped_at(run.script), SIM_TIME_NEVER);
    CU_ASSERT_TRUE(says_last(&run, 2, "the end"));
    script_run_close(&run);
}

static void only_changes_excuse_a_failure(void)
{
    static const struct {
        const char *line;
        bool is_change;
    } rows[] = {{"say 'hello'", false},
                {"reseed(2)", false},
                {"c.n1:call 'CLUSTER NODES'", false},
                {"c.n1:call 'GET a'", false},
                {"c:set('a', 1)", true},
                {"c.n1:call 'config set maxmemory 1gb'", true},
                {"isolate(c.n1)", true}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptRun run = start(CLUSTER "wait '1s' c.n1:kil()", (ScriptPause){0}, SIM_MS);

        CU_ASSERT_TRUE(script_diverge(run.script, rows[i].line, &run.err));

        CU_ASSERT_EQUAL(script_run(run.script, 2 * SIM_SEC, &run.err),
                        rows[i].is_change ? SCRIPT_FINISHED : SCRIPT_FAILED);
        CU_ASSERT_FALSE(script_has_failed_by_hand(run.script));
        script_run_close(&run);
    }
}

static void a_mistake_in_the_change_is_an_error(void)
{
    ScriptRun run = start(fragile, (ScriptPause){0}, SIM_SEC);

    CU_ASSERT_TRUE(script_diverge(run.script, "c.n3:kill() wait '10ms' c.n3:restrat()", &run.err));

    CU_ASSERT_EQUAL(script_run(run.script, 9 * SIM_SEC, &run.err), SCRIPT_FAILED);
    CU_ASSERT_TRUE(script_has_failed_by_hand(run.script));
    script_run_close(&run);
}

static void a_change_by_hand_pauses_a_lesson(void)
{
    ScriptRun run = start(lesson, (ScriptPause){0}, SIM_SEC);

    CU_ASSERT_TRUE(script_do(run.script, "c.n3:kill()", &run.err));

    CU_ASSERT_EQUAL(script_run(run.script, 9 * SIM_SEC, &run.err), SCRIPT_FINISHED);
    CU_ASSERT_TRUE(says_last(&run, 2, "the lesson stops"));
    CU_ASSERT_EQUAL(sim_host_status(script_sim(run.script), 0), PROCESS_RUNNING);
    script_run_close(&run);
}

static void a_branch_of_a_lesson_is_silent_and_still_reports(void)
{
    TraceRecord record;
    ScriptRun run = start(lesson, (ScriptPause){0}, SIM_SEC);

    CU_ASSERT_TRUE(script_diverge(run.script, "c.n3:kill()", &run.err));

    CU_ASSERT_EQUAL(script_run(run.script, 9 * SIM_SEC, &run.err), SCRIPT_FINISHED);
    CU_ASSERT_TRUE(says_last(&run, 2, "narration stops"));
    CU_ASSERT_TRUE_FATAL(script_find_record(&run, TRACE_REPORT, 1, &record));
    CU_ASSERT_EQUAL(record.u.REPORT.value.chars[0], '4');
    script_run_close(&run);
}

/* The next beat crashes n1 at the same virtual time at which this one ends. */
static void a_lesson_pauses_between_two_records(void)
{
    TraceRecord second;
    ScriptRun whole = script_run_whole(lesson, 1);
    CU_ASSERT_TRUE_FATAL(script_find_record(&whole, TRACE_BEAT, 2, &second));

    ScriptRun run = start(lesson, (ScriptPause){true, second.seq - 1, second.time}, 9 * SIM_SEC);

    CU_ASSERT_EQUAL(run.status, SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(sim_now(script_sim(run.script)), second.time);
    CU_ASSERT_TRUE(says_last(&run, 2, "paused"));
    CU_ASSERT_EQUAL(sim_host_status(script_sim(run.script), 0), PROCESS_RUNNING);
    script_run_close(&run);
    script_run_close(&whole);
}

static void operations_and_periodic_tasks_outlive_the_pause(void)
{
    static const char moving[] =
        CLUSTER "every('100ms', function() c:call('INCR', 'n') say 'tick' end)\n"
                "beat 'A slot moves.'\n"
                "c:move_slot(0, c.n2, { pace = '100ms' }) c.n1:kill()";
    Text value = {0};
    uint16_t slot;

    ScriptRun run = start(moving, (ScriptPause){true, 0, 50 * SIM_MS}, 5 * SIM_SEC);

    Sim *sim = script_sim(run.script);
    CU_ASSERT_EQUAL(sim_owner(sim, 0), 1);
    CU_ASSERT_EQUAL(sim_host_status(sim, 0), PROCESS_RUNNING);
    CU_ASSERT_TRUE(sim_value(sim, "n", NULL, &slot, &value) && value.size == 2);
    CU_ASSERT_TRUE(says_last(&run, 2, "paused"));
    text_deinit(&value);
    script_run_close(&run);
}

void test_change_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_change", NULL, NULL);
    CU_ADD_TEST(suite, a_failure_after_a_change_stops_the_narration);
    CU_ADD_TEST(suite, a_script_that_survives_a_change_goes_on);
    CU_ADD_TEST(suite, only_changes_excuse_a_failure);
    CU_ADD_TEST(suite, a_mistake_in_the_change_is_an_error);
    CU_ADD_TEST(suite, a_change_by_hand_pauses_a_lesson);
    CU_ADD_TEST(suite, a_branch_of_a_lesson_is_silent_and_still_reports);
    CU_ADD_TEST(suite, a_lesson_pauses_between_two_records);
    CU_ADD_TEST(suite, operations_and_periodic_tasks_outlive_the_pause);
}
