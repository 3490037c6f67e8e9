/* test_lessons_played.c -- every lesson and incident played in the view from start to end, without a window, by
 * a class that answers all questions rightly and by one that answers them wrongly: nothing stands
 * still, no answer is told before its time, and every choice can be read whole. */
#include "sim/trace/record.h"
#include "tests/support/depth.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

#include <ctype.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>

void test_lessons_played_suite(void);

#define TURN_MS   50
#define STAND_MS  16000 /* longer than the longest sentence takes to read */
#define TURNS_MAX 60000

typedef struct Player {
    App app;
    const char *lesson;
    bool wrongly;
    uint32_t asked, told;
} Player;

static void complain(const Player *player, const char *what, const char *detail)
{
    printf("\n  %s, %.3f s: %s (%s)\n", player->lesson, (double)player->app.time / 1e9, what,
           detail);
    CU_FAIL("a lesson played in the view");
}

static void draw(Player *player, float width, float height, float scale)
{
    TextMetrics metrics = draw_metrics_plain();
    app_resize(&player->app, (int)width, (int)height, scale);
    question_settle(&player->app);
    app_frame(&player->app, &metrics);
}

/* The last word of each choice is drawn, in each of the usual sizes. */
static void look_at_choices(Player *player)
{
    static const struct {
        float width, height, scale;
    } sizes[] = {{1280, 720, 1.5f}, {1024, 768, 1.5f}, {3840, 2160, 2}, {1920, 1080, 1}};
    LessonQuestion question = lesson_question(player->app.lesson.screen.source.index,
                                              player->app.model.state.predict_seq);
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        draw(player, sizes[i].width, sizes[i].height, sizes[i].scale);
        for (uint32_t choice = 0; choice < question.count; choice++) {
            char last[64];
            TraceText text = question.choices[choice];
            while (text.size > 1 && !isalnum((unsigned char)text.chars[text.size - 1])) text.size--;
            uint32_t from = text.size;
            while (from > 0 && isalnum((unsigned char)text.chars[from - 1])) from--;
            snprintf(last, sizeof(last), "%.*s", (int)(text.size - from), text.chars + from);
            if (draw_occurs(&player->app.list, last) == 0)
                complain(player, "a choice is cut off", last);
        }
    }
}

static void answer(Player *player)
{
    App *app = &player->app;
    TraceRecord record;
    look_at_choices(player);
    trace_get(app->source.trace, app->model.state.predict_seq, &record);
    /* Of some questions only the run knows the answer, later. */
    int right = record.u.PREDICT.answer ? record.u.PREDICT.answer : 1;
    play_answer(app, !player->wrongly ? right : right == 1 ? 2 : 1);
    player->asked++;
    if (app->ui.question_open || app->ui.paused)
        complain(player, "it stands still after an answer", "");
}

/* An answer in the caption was told by the trace, and not later than now. */
static void look_at_answer(Player *player)
{
    App *app = &player->app;
    const IndexQuestion *question = run_caption_answered(&app->run.screen);
    TraceRecord record = {0};
    if (!question) return;
    if (question->told > 0 && question->told <= app->model.state.seq)
        trace_get(app->source.trace, question->told, &record);
    if (record.type != TRACE_OUTCOME || !record.u.OUTCOME.known)
        complain(player, "an answer is told before its time", "");
}

static bool has_ended(const App *app)
{
    return run_screen_episode(&app->run.screen)->kind == EPISODE_END;
}

static void play(const char *path, bool wrongly)
{
    static const AppOptions options = {.source.seed = 1};
    Player player = {.lesson = path, .wrongly = wrongly};
    App *app = &player.app;
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(app_open(app, path, &options, &err));
    app_resize(app, 1920, 1080, 1);
    run_open(app);
    run_complete(app);
    uint32_t stood = 0, turns = 0;
    for (; !has_ended(app) && turns < TURNS_MAX; turns++) {
        SimTime time = app->time;
        uint64_t seq = app->model.state.seq;
        run_pass_time(app, TURN_MS, NULL);
        if (app->ui.question_open) answer(&player);
        look_at_answer(&player);
        stood = app->time == time && app->model.state.seq == seq ? stood + TURN_MS : 0;
        if (stood > STAND_MS) {
            complain(&player, "it stands still", "");
            break;
        }
    }
    if (!has_ended(app)) complain(&player, "it does not end", "");
    if (app->source.status != SCRIPT_FINISHED) complain(&player, "it fails", err.text);
    for (uint32_t i = 0; i < app->index.questions.count; i++)
        player.told += app->index.questions.items[i].told != 0;
    CU_ASSERT_EQUAL(player.asked, app->index.questions.count);
    CU_ASSERT_EQUAL(player.told, player.asked);
    CU_ASSERT_EQUAL(player.asked > 0, strstr(path, "/drills/") == NULL); /* drills ask nothing */
    app_close(app);
}

static void play_all(const char *pattern, bool wrongly)
{
    glob_t lessons;
    CU_ASSERT_EQUAL_FATAL(glob(pattern, 0, NULL, &lessons), 0);
    for (size_t i = 0; i < lessons.gl_pathc; i++) {
        /* Right and wrong answers alternate between scenarios; THOROUGH=1 gives each both. */
        bool is_due = test_depth(i % 2 == wrongly, true) || strstr(pattern, "/drills/");
        if (is_due && !test_skips_scenario(lessons.gl_pathv[i])) play(lessons.gl_pathv[i], wrongly);
    }
    globfree(&lessons);
}

static void lessons_answered_rightly(void)
{
    play_all("scenarios/lessons/*.lua", false);
}

static void lessons_answered_wrongly(void)
{
    play_all("scenarios/lessons/*.lua", true);
}

static void incidents_answered_rightly(void)
{
    play_all("scenarios/incidents/*.lua", false);
}

static void incidents_answered_wrongly(void)
{
    play_all("scenarios/incidents/*.lua", true);
}

static void drills(void)
{
    play_all("scenarios/drills/*.lua", false);
}

void test_lessons_played_suite(void)
{
    CU_pSuite suite = CU_add_suite("lessons played", NULL, NULL);
    CU_add_test(suite, "answered rightly", lessons_answered_rightly);
    CU_add_test(suite, "answered wrongly", lessons_answered_wrongly);
    CU_add_test(suite, "incidents answered rightly", incidents_answered_rightly);
    CU_add_test(suite, "incidents answered wrongly", incidents_answered_wrongly);
    CU_add_test(suite, "drills", drills);
}
