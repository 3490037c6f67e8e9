/* test_question.c -- predictions as a class meets them: after an answer time goes on, a fault by
 * hand may void the question, hands are counted. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_question_suite(void);

static const char script[] = "cluster { primaries = 3, formed = true }\n"
                             "wait '1s'\n"
                             "predict { 'What?', choices = { 'this', 'that' }, answer = 2 }\n"
                             "wait '1s'\n";

/* Plays on until the question, at most a minute. */
static void play_to_question(Bench *bench)
{
    for (int i = 0; i < 600 && !bench->app.ui.question_open; i++) bench_play(bench, 100);
}

/* Thinking about a question is time for reading, too: after the answer time goes on at once. */
static void nothing_stands_still_after_an_answer(void)
{
    Bench bench;
    bench_open(&bench,
               "cluster {}\n"
               "say 'A sentence that takes nearly three seconds: of seventy letters or so.'\n"
               "predict { 'What?', choices = { 'a', 'b' }, answer = 1 }\n"
               "wait '100ms'\n"
               "say 'Next.'\n"
               "wait '5s'\n");
    play_to_question(&bench);
    bench_play(&bench, 5000);
    press(&bench, '1');
    bench_play(&bench, 500);

    CU_ASSERT(bench.app.time > 0);
    bench_close(&bench);
}

/* What is asked about often happens at the moment of the question. The Events tab tells nothing of it
 * while the last sentence is read, nor when somebody goes back from the open question. */
static void the_event_list_does_not_give_the_answer_away(void)
{
    Bench bench;
    bench_open(&bench,
               "local c = cluster { primaries = 3, formed = true }\n"
               "say 'A sentence that takes three seconds and some more: eighty letters or more.'\n"
               "wait '1s'\n"
               "predict { 'Who will die?', choices = { 'n1', 'n2' }, answer = 1 }\n"
               "c.n1:kill()\n"
               "wait '5s'\n");
    run_show_panel(&bench.app, DOCK_EVENTS);
    bool has_read = false;
    for (int i = 0; i < 200 && !bench.app.ui.question_open; i++) {
        bench_play(&bench, 100);
        has_read = has_read || bench_says(&bench, "A sentence that");
        CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "killed"), 0);
    }
    CU_ASSERT_TRUE(has_read);
    CU_ASSERT_TRUE_FATAL(bench.app.ui.question_open);
    press(&bench, KEY_LEFT);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "killed"), 0);

    press(&bench, ' ');
    play_to_question(&bench);
    press(&bench, '1');
    go(&bench, 5 * SIM_SEC);
    CU_ASSERT_TRUE(draw_occurs(&bench.app.list, "killed") > 0);
    bench_close(&bench);
}

/* Who only wants to play on presses Space; the answer comes all the same, and whoever goes back is
 * asked again. */
static void a_question_can_be_passed_over(void)
{
    Bench bench;
    bench_open(&bench, "cluster { primaries = 3, formed = true }\n"
                       "wait '1s'\n"
                       "local q = predict { 'What?', choices = { 'this', 'that' }, answer = 2 }\n"
                       "wait '1s'\n"
                       "q:reveal()\n"
                       "wait '5s'\n");
    play_to_question(&bench);
    CU_ASSERT_TRUE_FATAL(bench.app.ui.question_open);
    act(&bench, RUN_SPEED, 1000);
    press(&bench, ' ');
    CU_ASSERT_FALSE(bench.app.ui.question_open);
    bench_play(&bench, 500);
    CU_ASSERT(bench.app.time > 1450 * SIM_MS && bench.app.time <= 1500 * SIM_MS);
    CU_ASSERT_FALSE(bench_says(&bench, "The answer: that"));

    bench_play(&bench, 1000);
    CU_ASSERT(bench_says(&bench, "The answer: that"));

    go(&bench, 500 * SIM_MS);
    play_to_question(&bench);
    CU_ASSERT_TRUE(bench.app.ui.question_open);
    bench_close(&bench);
}

static const char judged[] =
    "local c = cluster { primaries = 3, node_timeout = '2s', formed = true }\n"
    "local q = predict { 'Who?', choices = { 'n1', 'n2' }, answer = %s }\n"
    "wait '3s'\n"
    "q:reveal()\n"
    "wait '3s'\n";

/* A fault by hand between question and answer: what the script thought is worth nothing, what the
 * run judges holds. */
static void fault_by_hand_voids_what_the_script_thought(void)
{
    static const struct {
        const char *answer;
        ViewAction fault; /* 0: none */
        bool is_void;
        int right;
    } rows[] = {
        {"1", RUN_CRASH, true, 1},
        {"1", RUN_FILL_DISK, true, 1},
        {"1", 0, false, 1},
        {"function() return c.n1:status() == 'running' and 1 or 2 end", RUN_CRASH, false, 2},
        {"function() return c.n1:status() == 'running' and 1 or 2 end", 0, false, 1},
        {"function() return nil end", 0, false, 0}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        Text source = {0};
        text_append(&source, judged, rows[i].answer);
        bench_open(&bench, text_chars(&source));
        play_to_question(&bench);
        CU_ASSERT_TRUE_FATAL(bench.app.ui.question_open);
        press(&bench, '1');
        go(&bench, 100 * SIM_MS);
        if (rows[i].fault) bench_command(&bench, rows[i].fault, 0);
        CU_ASSERT_EQUAL(bench.app.ui.question_void, rows[i].is_void);
        go(&bench, 4100 * SIM_MS);

        const IndexQuestion *question =
            run_index_question(&bench.app.index, bench.app.model.state.seq);
        CU_ASSERT_PTR_NOT_NULL_FATAL(question);
        CU_ASSERT_NOT_EQUAL(question->told, 0);
        CU_ASSERT_EQUAL(question->answer, rows[i].right);
        CU_ASSERT_EQUAL(bench.app.ui.question_void, rows[i].is_void);
        text_deinit(&source);
        bench_close(&bench);
    }
}

static void hands_are_counted_for_each_choice(void)
{
    Bench bench;
    bench_open(&bench, script);
    press(&bench, 'a');
    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.ui.message, "needs a question"));
    play_to_question(&bench);

    press(&bench, 'a');
    press(&bench, '1');
    press(&bench, '2');
    press(&bench, '3');
    press(&bench, KEY_RETURN);
    press(&bench, '7');
    press(&bench, KEY_BACKSPACE);
    press(&bench, '9');
    CU_ASSERT_TRUE(bench.app.ui.question_open);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"123\""), 1);
    press(&bench, KEY_RETURN);

    CU_ASSERT_FALSE(bench.app.ui.question_open);
    CU_ASSERT_EQUAL(bench.app.ui.prediction, 1); /* what most of them say */
    CU_ASSERT_PTR_NOT_NULL_FATAL(bench.app.ui.hands);
    CU_ASSERT_EQUAL(bench.app.ui.hands[0], 123);
    CU_ASSERT_EQUAL(bench.app.ui.hands[1], 9);
    bench_close(&bench);
}

/* The crash happens at the moment of the question, so every tab could name it. */
static void no_tab_shows_what_follows_an_open_question(void)
{
    static const char *const hints[] = {"kill", "crash",  "Crash",     "down",
                                        "FAIL", "promot", "takes over"};
    Bench bench;
    bench_open(
        &bench,
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "wait '1s' predict { 'Who?', choices = { 'n1', 'n2' }, answer = 1 }\n"
        "c.n1:kill() wait '5s'\n");
    play_to_question(&bench);
    CU_ASSERT_TRUE_FATAL(bench.app.ui.question_open);
    for (uint32_t tab = 0; details_tab_at(tab) != DOCK_COUNT; tab++) {
        app_select(&bench.app, 1);
        act(&bench, DOCK_ACTION_TAB, details_tab_at(tab));
        while (tabs_are_busy(&bench.app)) frame(&bench);
        tab_why_work(&bench.app);
        frame(&bench);
        for (size_t i = 0; i < ARRAY_LENGTH(hints); i++)
            CU_assertImplementation(draw_occurs(&bench.app.list, hints[i]) == 0, __LINE__,
                                    details_tab_name(details_tab_at(tab)), __FILE__, "", CU_FALSE);
    }
    press(&bench, ']');
    CU_ASSERT(bench.app.ui.question_open && status(&bench, 0) == PROCESS_RUNNING);
    bench_close(&bench);
}

void test_question_suite(void)
{
    CU_pSuite suite = CU_add_suite("questions", NULL, NULL);
    CU_add_test(suite, "no standstill after an answer", nothing_stands_still_after_an_answer);
    CU_add_test(suite, "fault by hand voids", fault_by_hand_voids_what_the_script_thought);
    CU_add_test(suite, "the timeline keeps silent", the_event_list_does_not_give_the_answer_away);
    CU_add_test(suite, "a question passed over", a_question_can_be_passed_over);
    CU_add_test(suite, "hands are counted", hands_are_counted_for_each_choice);
    CU_ADD_TEST(suite, no_tab_shows_what_follows_an_open_question);
}
