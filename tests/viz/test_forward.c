/* test_forward.c -- a reader who only presses the forward key gives up no point unwarned, in any lesson of the
 * course. */
#include "tests/viz/live_bench.h"

#include "tests/support/depth.h"
#include "viz/app/learner_state.h"

#include <CUnit/CUnit.h>

#include <glob.h>

void test_forward_suite(void);

#define PRESSES_MAX 2U /* the first ends the motion, and the second shows the next beat */

static Bench bench;
static App *const app = &bench.app;
static LessonScreen *const screen = &bench.app.lesson.screen;

static void press_forward(void)
{
    press(&bench, KEY_PAGE_DOWN);
    learner_update(app);
}

/* The key stops at each question. It is answered here, because the following beats reveal its answer. */
static uint32_t read_lesson(const char *path)
{
    uint32_t answered = 0;
    live_bench_open(&bench, path);
    CU_ASSERT_FATAL(lesson_show(app, 0));
    lesson_screen_finish(screen);
    while (screen->beat < screen->beats.count) {
        uint32_t beat = screen->beat;
        if (lesson_screen_shot(screen).is_open) {
            for (uint32_t i = 0; i < 2 * PRESSES_MAX; i++) press_forward();
            CU_ASSERT_FATAL(screen->beat == beat && lesson_screen_shot(screen).is_open);
            lesson_answer(app, 1);
            answered++;
        }
        uint32_t cards = screen->turn.turn.cards.count, last_card = 0;
        uint32_t presses = PRESSES_MAX + (lesson_screen_has_turn(screen) ? cards + 1 : 0);
        uint32_t entries = app->learner->record.entries.count;
        bool is_turn = lesson_screen_has_turn(screen), is_warned = false;
        for (uint32_t i = 0; i < presses && screen->beat == beat; i++) {
            is_warned = screen->warning.chars[0] != '\0';
            last_card = screen->turn.card;
            press_forward();
        }
        CU_ASSERT_FATAL(screen->beat == beat + 1);
        CU_ASSERT(cards == 0 || last_card == cards - 1);
        CU_ASSERT_EQUAL(is_warned, is_turn && app->learner->record.entries.count > entries);
    }
    const Learner *learner = app->learner;
    CU_ASSERT(learner->questions.list.count >= answered);
    for (uint32_t i = 0; i < learner->questions.list.count; i++) {
        const WorkQuestion *question = &learner->questions.list.items[i];
        WorkMark mark = work_mark(&learner->record, question);
        CU_ASSERT(question->kind == WORK_ASKS_PREDICTION ? mark.state > WORK_LATE
                                                         : mark.state == WORK_OPEN);
    }
    bench_close(&bench);
    return answered;
}

static void the_forward_key_forfeits_nothing_unwarned(void)
{
    glob_t lessons;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/lessons/*.lua", 0, NULL, &lessons), 0);
    for (size_t i = 0; i < lessons.gl_pathc; i++) {
        if (!test_skips_scenario(lessons.gl_pathv[i]))
            CU_ASSERT(read_lesson(lessons.gl_pathv[i]) > 0);
    }
    globfree(&lessons);
}

void test_forward_suite(void)
{
    CU_pSuite suite = CU_add_suite("forward key", NULL, NULL);
    CU_ADD_TEST(suite, the_forward_key_forfeits_nothing_unwarned);
}
