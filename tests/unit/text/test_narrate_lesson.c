/* test_narrate_lesson.c -- a lesson on a terminal: its prose, and the verdict on a reader's choice. */
#include "tests/support/script_run.h"
#include "viz/text/narrate.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_narrate_lesson_suite(void);

#define QUESTION                                                                                   \
    "predict { 'Who?', choices = { '*n1*', 'n2' }, answer = 2, why = { 'Not `n1`.', 'It is "       \
    "alive.' } }\n"

static const char lesson[] =
    "title 'Tea' local c = cluster { primaries = 3, formed = true } c.n1:cli 'PING'\n"
    "step 'One' beat '*n1* has `cart:*`. It is the **owner**, and 2 ** 3 is 8.'\n"
    "takeaway { 'Keys stay.', 'Ask *n1*.', c.n1 } exercise { 'n', question = 'How many?', answer = "
    "3 }\n"
    "expect(true, 'fine') report('x', 1)\n" QUESTION
    "c.n1:kill() wait '1s' expect(false, 'wrong')\n"
    "beat 'The end.'";

typedef struct Reader {
    const Printer *printer;
    uint32_t choice;
} Reader;

static uint32_t choose(void *context, uint32_t count)
{
    const Reader *reader = context;
    const char *text = text_chars(&reader->printer->out);
    CU_ASSERT(count == 2 && strstr(text, "2. n2\n") && !strstr(text, "alive") &&
              !strstr(text, "Answer"));
    return reader->choice;
}

static void narrate(const char *source, bool is_story, uint32_t choice, Printer *printer)
{
    ScriptRun run = script_run_whole(source, 1);
    *printer = (Printer){.width = 60};
    Reader reader = {printer, choice};
    Narrator *narrator = narrator_create(sim_trace(script_sim(run.script)), printer);
    if (is_story) narrator_leave_out_events(narrator);
    narrator_ask_with(narrator, choose, &reader);
    narrator_finish(narrator);
    narrator_destroy(narrator);
    script_run_close(&run);
}

static void expect_part(const char *source, bool is_story, uint32_t choice, const char *part)
{
    Printer printer;
    narrate(source, is_story, choice, &printer);
    if (!strstr(text_chars(&printer.out), part)) fprintf(stderr, "%s", text_chars(&printer.out));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&printer.out), part));
    text_deinit(&printer.out);
}

static void a_lesson_reads_as_prose(void)
{
    expect_part(lesson, true, 0,
                "Tea\n===\n\n"
                "--- One ----------------------------------------------------\n\n"
                "n1 has cart:*. It is the owner, and 2 ** 3 is 8.\n\n"
                "Exercise: How many?\nTo answer, run the lesson again with --set n=ANSWER.\n\n"
                "Predict: Who?\n    1. n1\n    2. n2\n\n"
                "FAILED: wrong\n\n"
                "Answer: 2. n2\n        It is alive.\n\n"
                "The end.\n\n"
                "--- Remember -----------------------------------------------\n\n"
                "1. Keys stay.\n   Ask n1.\n");
}

static void the_verdict_gives_the_reason_for_the_choice(void)
{
    expect_part(lesson, true, 2, "\n\nCorrect. It is alive.\n\nThe end.");
    expect_part(lesson, true, 1, "\n\nNot quite. Not n1.\nAnswer: 2. n2\n\nThe end.");
    expect_part("local q = " QUESTION "beat 'Later.' q:reveal()", true, 2,
                "2. n2\n\nLater.\n\nBack to the question: Who?\nCorrect. It is alive.\n");
}

static void the_log_of_a_lesson_has_events_and_checks(void)
{
    expect_part(lesson, false, 0, "passed: fine");
    expect_part(lesson, false, 0, "is killed");
    expect_part(lesson, false, 0, "PONG");
}

static void a_scenario_without_beats_keeps_its_form(void)
{
    expect_part("say '`a` **b**' " QUESTION, true, 1,
                "`a` b\n\nPredict: Who?\n    a) n1\n    b) n2\n\nAnswer: Who?\n    b) n2\n       "
                "It is alive.\n");
}

static void a_node_that_is_down_receives_no_command(void)
{
    const char *script = "local n = node {} n:admin 'SAVE' n:kill() pcall(n.admin, n, 'BGSAVE')";
    expect_part(script, false, 0, "n1 receives SAVE");
    expect_part(script, false, 0, "BGSAVE is sent to n1, which is down");
}

void test_narrate_lesson_suite(void)
{
    CU_pSuite suite = CU_add_suite("narrate_lesson", NULL, NULL);
    CU_ADD_TEST(suite, a_node_that_is_down_receives_no_command);
    CU_ADD_TEST(suite, a_lesson_reads_as_prose);
    CU_ADD_TEST(suite, the_verdict_gives_the_reason_for_the_choice);
    CU_ADD_TEST(suite, the_log_of_a_lesson_has_events_and_checks);
    CU_ADD_TEST(suite, a_scenario_without_beats_keeps_its_form);
}
