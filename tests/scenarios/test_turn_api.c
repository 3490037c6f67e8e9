/* test_turn_api.c -- knob, challenge and the cards of an exercise: their settings, branches and errors. */
#include "tests/support/script_run.h"

#include "sim/trace/narration/turn.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_turn_api_suite(void);

#define LESSON "local c = cluster { primaries = 3, formed = true } beat 'a'\n"
#define RUN    "run = function(v) return 'got ' .. tostring(v) end }"
#define CRASHES                                                                                    \
    "challenge { 'x', 'G', solution = 'a', limit = 2, moves = {\n"                                 \
    "  { 'A', function() c.n1:kill() end }, { 'B', function() c.n2:kill() end }, { 'C', now } "    \
    "},\n"                                                                                         \
    "  judge = function(letters) return letters .. #c:running(), #c:running() == 1 end }\n"

static ScriptRun run_with(const char *source, const char *value)
{
    static ScriptSetting setting;
    setting = (ScriptSetting){"x", value};
    ScriptOptions options = {.seed = 1, .settings = &setting, .setting_count = value != NULL};
    ScriptRun run = {.status = SCRIPT_FAILED};
    run.script = script_create("test.lua", source, strlen(source), &options, &run.err);
    if (run.script) run.status = script_run(run.script, 3600 * SIM_SEC, &run.err);
    return run;
}

/* `want` is a part of the first verdict, or else of the error. */
static void a_setting_gives_the_first_try(void)
{
    static const char slider[] =
        LESSON "knob { 'x', 'G', start = 2, from = 1, to = 9, unit = '%', solution = 3, " RUN;
    static const char menu[] =
        LESSON "knob { 'x', 'G', start = 'a', choices = { 'a', 'bee' }, solution = 'a', " RUN;
    static const char forecast[] =
        LESSON "knob { 'x', 'G', start = 'k', solution = 'k', forecast = { 'Q', choices = { 'A', "
               "'B' } },\n"
               "run = function(v) return v .. '.', true, { forecast = 2 } end }";
    static const struct {
        const char *source, *value, *want;
    } rows[] = {
        {slider, NULL, "got 2"},
        {slider, "7%", "got 7"},
        {slider, "10", "--set x=10: expected a number from 1 to 9"},
        {slider, "2.5", "expected a whole number"},
        {forecast, "k @B", "k. Your forecast was right"},
        {forecast, "k@a", "k. Your forecast was wrong"},
        {forecast, "k@shop", "k@shop."},
        {forecast, "k@c", "after @, from a to b"},
        {menu, "BEE", "got bee"},
        {menu, "c", "--set x=c: expected one of a, bee"},
        {LESSON "knob { 'x', 'G', start = '2s', from = '1s', to = '9s', solution = '3s', " RUN,
         "1,5 s", "got 1.5 s"},
        {LESSON "knob { 'x', 'G', start = 'k', solution = 'k', " RUN, "{a} b", "got {a} b"},
        {LESSON
         "knob { 'x', 'G', start = setting('x', 1) * 2, from = 1, to = 9, solution = 3, " RUN,
         "20", "got 40"},
        {LESSON CRASHES, "B, a", "ba1"},
        {LESSON
         "challenge { 'x', 'G', solution = 'a', moves = { { 'A', function() return false end },\n"
         "{ 'B', function() c.n1:kill() end } }, judge = function() return #c:running() .. '!' end "
         "}",
         "ab", "3!"},
        {LESSON CRASHES, "d", "each from a to c"},
        {LESSON CRASHES, "aa", "only once"},
        {LESSON CRASHES, "abc", "at most 2 moves"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptRun run = run_with(rows[i].source, rows[i].value);
        TraceRecord record;
        char got[sizeof(run.err.text)];
        if (script_find_record(&run, TRACE_VERDICT, 1, &record))
            snprintf(got, sizeof(got), "%.*s", (int)record.u.VERDICT.text.size,
                     record.u.VERDICT.text.chars);
        else snprintf(got, sizeof(got), "%s", run.err.text);
        if (!strstr(got, rows[i].want)) fprintf(stderr, "row %zu: %s\n", i + 1, got);
        CU_ASSERT_PTR_NOT_NULL(strstr(got, rows[i].want));
        script_run_close(&run);
    }
}

static void a_challenge_leaves_the_lesson_unchanged(void)
{
    static const char source[] =
        LESSON CRASHES "expect(#c:running() == 3 and now() < duration '1s')";
    ScriptRun won = run_with(source, "ab"), lost = run_with(source, "c"),
              none = run_with(source, NULL);

    CU_ASSERT(script_is_well(&won) && script_expects(&won, true) == 2);
    CU_ASSERT(lost.status == SCRIPT_FINISHED && script_expects(&lost, true) == 1);
    CU_ASSERT(script_is_well(&none) && script_expects(&none, true) == 1);
    script_run_close(&won);
    script_run_close(&lost);
    script_run_close(&none);
}

static void a_slider_offers_round_values_and_its_own(void)
{
    ScriptRun run = script_run_whole(
        LESSON
        "knob { 'x', 'G', start = '33ms', from = '1ms', to = '300ms', solution = '10ms', " RUN,
        1);
    TraceRecord record;
    Turn turn = {0};
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_TURN, 1, &record));

    turn_read(&turn, sim_trace(script_sim(run.script)), record.seq);

    CU_ASSERT(turn.kind == TURN_SLIDER && turn.choices.count == 62);
    CU_ASSERT_EQUAL(turn_find_choice(&turn, trace_text("1 ms")), 0);
    CU_ASSERT_EQUAL(turn_find_choice(&turn, turn.solution), 2);
    CU_ASSERT_EQUAL(turn_find_choice(&turn, trace_text("33 ms")), 7);
    turn_deinit(&turn);
    script_run_close(&run);
}

static void mistakes_are_named(void)
{
    static const char *const rows[][2] = {
        {"knob { 'x', 'G', start = 'k', solution = 'k', " RUN, "add a beat before it"},
        {LESSON "knob { 'x', start = 'k', solution = 'k', " RUN, "a name and a goal"},
        {LESSON "knob { 'x', 'G', start = 'k', " RUN, "expects start, solution and run"},
        {LESSON "knob { 'x', 'G', start = 1, solution = 1, from = 3, to = 1, " RUN, "less than to"},
        {LESSON "knob { 'x', 'G', start = 1, solution = 1, from = 0, to = 1e9, step = 1, " RUN,
         "at most 1000 values"},
        {LESSON "knob { 'x', 'G', start = 'k', solution = 'k', run = function() end }",
         "must return a sentence"},
        {LESSON "knob { 'x', 'G', start = 'k', solution = 'k', run = function()\n"
                "predict { 'q', choices = { 'a', 'b' }, answer = 1 } end }",
         "predict cannot be called inside a knob"},
        {LESSON
         "knob { 'x', 'G', start = 'k', solution = 'k', measures = { { 'M', max = 1 } }, " RUN,
         "add from and to"},
        {LESSON "knob { 'x', 'G', start = 1, solution = 1, from = 0, to = 3,\n"
                "measures = { { 'M', max = 1 } }, " RUN,
         "a value for each measure"},
        {LESSON "knob { 'x', 'G', start = 'k', solution = 'k',\n"
                "forecast = { 'Q', choices = { 'A', 'B' } }, " RUN,
         "the choice that came true"},
        {LESSON CRASHES CRASHES, "already that of a challenge"},
        {LESSON "challenge { 'x', 'G', solution = 'a', judge = now, moves = { 'A' } }",
         "move 1 must be a label and a function"},
        {LESSON "challenge { 'x', 'G', solution = 'b', judge = now, moves = { { 'A', now } } }",
         "solution=b"},
        {LESSON "exercise { 'x', question = 'q', answer = 'yn', cards = { 'A' }, choices = {} }",
         "one card for each letter"},
        {LESSON "exercise { 'x', question = 'q', answer = 'q', cards = { 'A' },\n"
                "choices = { { 'y', 'Y' }, { 'n', 'N' } } }",
         "which no choice has"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) script_run_refused(rows[i][0], rows[i][1]);
}

static void a_percentage_may_be_a_fraction_and_a_hint_hides_the_key(void)
{
    static const char source[] =
        "exercise { 'x', question = 'What percentage?', low = 32, high = 35, hint = 'H' }";
    ScriptRun right = run_with(source, "1/3"), wrong = run_with(source, "1 / 4");
    TraceRecord record;

    CU_ASSERT(script_is_well(&right) && script_expects(&right, true) == 1);
    CU_ASSERT_FATAL(script_find_record(&wrong, TRACE_EXPECT, 1, &record));
    CU_ASSERT(trace_text_equal(record.u.EXPECT.text,
                               trace_text("your answer x=1 / 4: it is not correct")));
    script_run_close(&right);
    script_run_close(&wrong);
}

static void a_scenario_may_keep_its_own_knob(void)
{
    ScriptRun run = script_run_whole("knob, challenge = 1, 2 expect(knob + challenge == 3)", 1);
    CU_ASSERT(script_is_well(&run));
    script_run_close(&run);
}

void test_turn_api_suite(void)
{
    CU_pSuite suite = CU_add_suite("turns of a lesson", NULL, NULL);
    CU_ADD_TEST(suite, a_setting_gives_the_first_try);
    CU_ADD_TEST(suite, a_challenge_leaves_the_lesson_unchanged);
    CU_ADD_TEST(suite, a_slider_offers_round_values_and_its_own);
    CU_ADD_TEST(suite, mistakes_are_named);
    CU_ADD_TEST(suite, a_percentage_may_be_a_fraction_and_a_hint_hides_the_key);
    CU_ADD_TEST(suite, a_scenario_may_keep_its_own_knob);
}
