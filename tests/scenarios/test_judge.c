/* test_judge.c -- the types of questions, and the forms in which the judge accepts their answers. */
#include "tests/support/script_run.h"

#include "lua/host/judge.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_judge_suite(void);

#define EXERCISE(options) "beat 'a' exercise { 'x', question = 'What?', " options " }"
#define PREDICT(choices)  "predict { 'What?', answer = 2, choices = { " choices " } }"

typedef struct Row {
    const char *source, *given;
    const char *want; /* the points and the readable answer, or a part of the error */
} Row;

static const char cards[] =
    EXERCISE("answer = 'vam', cards = { '1', '2', '3' }, choices = { { 'v', 'The value' },"
             "{ 'a', 'ASK' }, { 'm', 'MOVED' }, { 'e', 'No, an error' } }");
static const char moves[] =
    "beat 'a' local moves = {} for i = 1, 11 do moves[i] = { 'Crash n' .. i, now } end\n"
    "challenge { 'x', 'G', moves = moves, solution = 'ja', forecast = { 'Q', choices = { 'Up', "
    "'2,000 lost' } },\n"
    "  judge = function(letters) return 'Done.', letters == 'ja', { forecast = 2 } end }";

static void check_rows(const Row *rows, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        ScriptRun run = script_run_whole(rows[i].source, 1);
        AnswerGrade grade = {0};
        Error got = {{0}};
        CU_ASSERT_FATAL(run.status == SCRIPT_FINISHED);

        bool ok = script_judge(run.script, 0, rows[i].given, &grade, &got);

        if (ok)
            error_set(&got, "%u/%u %s", grade.points, script_question(run.script, 0).most,
                      text_chars(&grade.readable));
        bool agrees =
            ok ? strcmp(got.text, rows[i].want) == 0 : strstr(got.text, rows[i].want) != NULL;
        if (!agrees) fprintf(stderr, "%s\n  %s: %s\n", rows[i].source, rows[i].given, got.text);
        CU_ASSERT(agrees);
        CU_ASSERT(script_check_solvable(run.script, NULL));
        answer_grade_deinit(&grade);
        script_run_close(&run);
    }
}

static void a_choice_is_its_label_its_letter_or_its_number(void)
{
    static const char other[] = PREDICT("'n1', 'the `other`'"), right[] = "1/1 the `other`";
    static const Row rows[] = {
        {other, "B", right},
        {other, "b)", right},
        {other, "2", right},
        {other, "The Other.", right},
        {other, "b) the other", right},
        {other, "a) the other", "expected"},
        {other, "c", "expected"},
        {other, "n1", "0/1 n1"},
        {other, "?", "0/1 "},
        {PREDICT("'1', '3', '6'"), "3", "1/1 3"},
        {PREDICT("'1', '3', '6'"), "2", "expected the label of"},
        {PREDICT("'3', 'About 250', 'More'"), "2", "1/1 About 250"},
        {PREDICT("'3', 'About 250', 'More'"), "3", "0/1 3"},
        {PREDICT("'3 of 3', '3 of 5', '3 of 6'"), "3", "0/1 3 of 6"},
        {PREDICT("'2 nodes', 'All'"), "2", "expected"},
        {PREDICT("'340,000', '85,000'"), "2", "1/1 85,000"},
        {PREDICT("'< 5', '> 5'"), ">5", "1/1 > 5"},
        {PREDICT("'< 5', '> 5'"), "5", "expected"},
        {PREDICT("'Нет', 'Да'"), "да", "1/1 Да"},
    };
    check_rows(rows, ARRAY_LENGTH(rows));
}

static void a_card_costs_only_its_own_point(void)
{
    static const char right[] = "3/3 The value; ASK; MOVED", gap[] = "2/3 The value; -; MOVED";
    static const Row rows[] = {
        {cards, "v-a-m", right},
        {cards, "123", right},
        {cards, "1, 2, 3", right},
        {cards, "the value ask moved", right},
        {cards, "The value -> ASK -> MOVED.", right},
        {cards, "The value - ASK - MOVED", right},
        {cards, "1. The value 2. a 3. 3", right},
        {cards, "1) 1 2) 2 3) 3", right},
        {cards, "v-m", gap},
        {cards, "1?3", gap},
        {cards, "v,,m", gap},
        {cards, "The value\n-\nMOVED", gap},
        {cards, "The value, , MOVED", gap},
        {cards, "1. v 3. m", gap},
        {cards, "-, ASK", "1/3 -; ASK; -"},
        {cards, "-a-", "1/3 -; ASK; -"},
        {cards, "va", "2/3 The value; ASK; -"},
        {cards, "---", "0/3 "},
        {cards, "No, an error, ASK, MOVED", "2/3 No, an error; ASK; MOVED"},
        {cards, "vamm", "expected 3 answers"},
        {cards, "125", "expected 3 answers"},
        {EXERCISE("answer = 'nyn'"), "No\n-\nNo", "2/3 n-n"},
        {EXERCISE("answer = 'nyn'"), "-y", "1/3 -y-"},
        {EXERCISE("answer = 'fssf'"), "fssx", "3/4 fssx"},
    };
    check_rows(rows, ARRAY_LENGTH(rows));
}

static void a_type_is_given_or_inferred(void)
{
    static const Row rows[] = {
        {EXERCISE("answer = 'MOVED'"), "-moved", "1/1 MOVED"},
        {EXERCISE("answer = 'MOVED'"), "ooooo", "0/1 ooooo"},
        {EXERCISE("answer = 'no'"), "Yes", "0/1 yes"},
        {EXERCISE("answer = 'the replica'"), "The Replica.", "1/1 the replica"},
        {EXERCISE("answer = 'RDB'"), "AOF", "0/1 aof"},
        {EXERCISE("answer = 'BDCA'"), "bdac", "2/4 bdac"},
        {EXERCISE("answer = 'vamtma'"), "vamtmm", "5/6 vamtmm"},
        {EXERCISE("answer = '15s'"), "15 seconds", "1/1 15 s"},
        {EXERCISE("answer = duration '1234567891ns'"), "1s", "0/1 1 s"},
        {EXERCISE("answer = 0.1 + 0.2"), "0,3", "1/1 0.3"},
        {EXERCISE("low = 3, high = math.huge"), "4.0", "1/1 4"},
        {EXERCISE("type = 'word', answer = 'dead'"), "deaf", "0/1 deaf"},
        {EXERCISE("type = 'cards', answer = 'vam'"), "vat", "2/3 vat"},
        {EXERCISE("type = 'duration', low = '1s', high = '2s'"), "1500 ms", "1/1 1.5 s"},
        {EXERCISE("type = 'choice', answer = 'MOVED', choices = { 'ASK', 'MOVED' }"), "2",
         "1/1 MOVED"},
        {EXERCISE("type = 'choice', answer = 1, choices = { 'C', 'A' }"), "a", "0/1 A"},
        {EXERCISE("type = 'order', answer = 'ba', choices = { 'FAIL', 'PFAIL' }"), "pfail > fail",
         "2/2 PFAIL; FAIL"},
    };
    check_rows(rows, ARRAY_LENGTH(rows));
    script_run_refused(EXERCISE("type = 'wort', answer = 'a'"), "did you mean \"word\"");
    script_run_refused(EXERCISE("type = 'number', answer = 'a'"), "must be a number");
    script_run_refused(EXERCISE("type = 'order', answer = 'aa'"), "only once");
    script_run_refused(EXERCISE("type = 'choice', answer = 3, choices = { 'x', 'y' }"),
                       "label of a choice");
    script_run_refused(EXERCISE("type = 'word', answer = 'x', choices = { 'x', 'y' }"),
                       "has no cards or choices");
}

#define KNOB(options)                                                                              \
    "beat 'a' knob { 'x', 'G', " options ", run = function(v) return 'Done.', v == 2000 end }"

static void a_try_is_written_as_it_was_shown(void)
{
    static const char right[] = "1/1 Crash n10; Crash n1 @ 2,000 lost";
    static const char menu[] =
        KNOB("start = 7, solution = 2000, choices = { { 7, 'Few' }, { 2000, 'Many' } }");
    static const Row rows[] = {
        {moves, "ja@b", right},
        {moves, "10, 1 @ 2", right},
        {moves, "01@2", right},
        {moves, "Crash n10, Crash n1 @ 2,000 lost", right},
        {moves, "11@up", "0/1 Crash n11 @ Up"},
        {moves, "ja", "the forecast is missing"},
        {moves, "ja@down", "expected the label or number of a forecast"},
        {menu, "many", "1/1 Many"},
        {menu, "2", "1/1 Many"},
        {menu, "7", "0/1 Few"},
        {KNOB("start = 1, solution = 2000, from = 1, to = 5000, unit = 'ops/s'"), "2,000 ops/s",
         "1/1 2000 ops/s"},
        {KNOB("start = 1, solution = 2000, from = 1, to = 5000"), "2.000", "1/1 2000"},
        {KNOB("start = '1s', solution = '2s', from = '1s', to = '9s'"), "1h",
         "expected a value from 1 s to 9 s"},
    };
    check_rows(rows, ARRAY_LENGTH(rows));
}

static void append_feedback(const char *key, const char *given, Text *out)
{
    char source[100];
    AnswerGrade grade = {0};
    Error err = {{0}};
    snprintf(source, sizeof(source), EXERCISE("answer = %s"), key);
    ScriptRun run = script_run_whole(source, 1);
    (void)script_judge(run.script, 0, given, &grade, &err);
    text_append(out, "%s%s%s%s", err.text, text_chars(&grade.sentence), text_chars(&grade.why),
                text_chars(&grade.note));
    answer_grade_deinit(&grade);
    script_run_close(&run);
}

static void feedback_is_the_same_for_another_key(void)
{
    static const char *const keys[][2] = {{"'MOVED'", "'no'"},
                                          {"'fssf'", "'bdcb'"},
                                          {"3", "4"},
                                          {"'3s'", "'4ms'"},
                                          {"'3-12'", "'1-2'"}};
    static const char *const answers[] = {"zzzz", "z", "77", "77 s"};
    for (size_t i = 0; i < ARRAY_LENGTH(keys); i++) {
        Text first = {0}, second = {0};
        for (size_t k = 0; k < ARRAY_LENGTH(answers); k++) {
            append_feedback(keys[i][0], answers[k], &first);
            append_feedback(keys[i][1], answers[k], &second);
        }
        CU_ASSERT(first.size > 0 && strcmp(text_chars(&first), text_chars(&second)) == 0);
        text_deinit(&first);
        text_deinit(&second);
    }
}

static void an_unsolvable_exercise_runs_but_is_not_graded(void)
{
    static const char *const sources[] = {
        EXERCISE("low = 10, high = 1"), EXERCISE("low = duration '2s', high = duration '1s'"),
        EXERCISE("answer = 0 / 0"),     EXERCISE("answer = 1 / 0"),
        EXERCISE("answer = ''"),        EXERCISE("answer = '-'")};
    for (size_t i = 0; i < ARRAY_LENGTH(sources); i++) {
        ScriptRun run = script_run_whole(sources[i], 1);
        Error err = {{0}};
        CU_ASSERT(run.status == SCRIPT_FINISHED && !script_check_solvable(run.script, &err));
        CU_ASSERT_PTR_NOT_NULL(strstr(err.text, "no answer can solve the exercise \"x\""));
        script_run_close(&run);
    }
}

static void a_solution_that_loses_is_an_error(void)
{
    static const Row rows[] = {
        {moves, NULL, ""},
        {"beat 'a' challenge { 'x', 'G', solution = 'b', moves = { { 'A', now }, { 'B', now } },"
         " judge = function(letters) return 'Not A.', letters == 'a' end }",
         NULL, "challenge \"x\": its solution \"b\" loses (Not A.)"},
        {"beat 'a' knob { 'x', 'G', start = 3, from = 1, to = 3, solution = 1,"
         " run = function(x) return 'Too low.', x > 1 end }",
         NULL, "knob \"x\": its solution \"1\" loses (Too low.)"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptRun run = script_run_whole(rows[i].source, 1);
        Error err = {{0}};
        CU_ASSERT_FATAL(run.status == SCRIPT_FINISHED);
        CU_ASSERT_EQUAL(script_check_solutions(run.script, &err), rows[i].want[0] == '\0');
        CU_ASSERT_PTR_NOT_NULL(strstr(err.text, rows[i].want));
        script_run_close(&run);
    }
}

static void a_button_answers_one_card(void)
{
    ScriptRun run = script_run_whole(cards, 1);
    TraceRecord record;
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_TURN, 1, &record));
    CU_ASSERT_EQUAL(script_question_at(run.script, record.seq), 0);
    for (uint32_t card = 0; card < 4; card++) {
        for (uint32_t choice = 0; choice < 6; choice++) {
            AnswerGrade grade = {0};
            bool exists = card < 3 && choice >= 1 && choice <= 4;
            CU_ASSERT_EQUAL(script_judge_choice(run.script, 0, card, choice, &grade, NULL), exists);
            CU_ASSERT_EQUAL(grade.points, exists && choice == card + 1);
            answer_grade_deinit(&grade);
        }
    }
    script_run_close(&run);
}

void test_judge_suite(void)
{
    CU_pSuite suite = CU_add_suite("the judge of answers", NULL, NULL);
    CU_ADD_TEST(suite, a_choice_is_its_label_its_letter_or_its_number);
    CU_ADD_TEST(suite, a_card_costs_only_its_own_point);
    CU_ADD_TEST(suite, a_type_is_given_or_inferred);
    CU_ADD_TEST(suite, a_try_is_written_as_it_was_shown);
    CU_ADD_TEST(suite, feedback_is_the_same_for_another_key);
    CU_ADD_TEST(suite, an_unsolvable_exercise_runs_but_is_not_graded);
    CU_ADD_TEST(suite, a_solution_that_loses_is_an_error);
    CU_ADD_TEST(suite, a_button_answers_one_card);
}
