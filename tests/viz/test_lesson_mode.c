/* test_lesson_mode.c -- the lesson player: beats, keys, questions, and the way to the run screen. */
#include "tests/viz/app_bench.h"

#include "viz/screens/lesson/settings_strip.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>
#include <unistd.h>

void test_lesson_mode_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"

static const char script[] =
    CLUSTER "title 'Try'\n"
            "wait '1s'\n"
            "beat 'First.'\n"
            "backstage(function() wait '5s' end)\n"
            "beat '*n1* crashes.'\n"
            "  c.n1:kill()\n"
            "  wait '1s'\n"
            "predict { 'What then?', choices = { 'Nothing', 'A failover' }, answer = 2,\n"
            "  why = { 'It has a replica.', 'The replica is elected.' } }\n"
            "  wait '10s'\n"
            "beat 'Last.'\n"
            "takeaway { 'Replicas help.', 'One takes over.', c.n1 }\n";

static bool shows(const Bench *bench, const char *part)
{
    Text all = {0};
    const DrawList *list = &bench->app.list;
    for (uint32_t i = 0; i < list->items.count; i++) {
        if (list->items.items[i].kind == DRAW_TEXT)
            text_append(&all, "%s", list->chars.items + list->items.items[i].first);
    }
    bool found = strstr(text_chars(&all), part) != NULL;
    text_deinit(&all);
    return found;
}

/* Plays the beat's motion to its end, and returns how many ms that took. */
static uint32_t play(Bench *bench)
{
    const LessonScreen *screen = &bench->app.lesson.screen;
    uint32_t ms = 0;
    for (; screen->elapsed < lesson_screen_duration(&bench->app.lesson.screen); ms += 50)
        lesson_pass_time(&bench->app, 50);
    frame(bench);
    return ms;
}

static LessonScreen *open_at_beat(Bench *bench, const char *source, uint32_t beat)
{
    bench_open(bench, source);
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench->app, beat));
    play(bench);
    return &bench->app.lesson.screen;
}

static void a_beat_waits_and_the_backstage_is_no_part_of_it(void)
{
    Bench bench;
    LessonScreen *screen = open_at_beat(&bench, script, 0);
    CU_ASSERT_FALSE(screen->is_complete); /* the first picture does not wait for the whole run */

    for (int i = 0; i < 100 && lesson_is_busy(&bench.app); i++) lesson_pass_time(&bench.app, 50);
    frame(&bench);

    CU_ASSERT_FALSE(lesson_is_busy(&bench.app));
    CU_ASSERT_EQUAL(screen->beat, 0);
    CU_ASSERT_EQUAL_FATAL(screen->beats.count, 4);
    CU_ASSERT_EQUAL(screen->beats.items[0].end.time, SIM_SEC);
    CU_ASSERT_EQUAL(screen->beats.items[1].begin.time, 6 * SIM_SEC);
    CU_ASSERT(shows(&bench, "First."));
    bench_close(&bench);
}

static void next_finishes_the_motion_before_it_goes_on(void)
{
    Bench bench;
    const LessonScreen *screen = open_at_beat(&bench, script, 0);

    press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT(screen->beat == 1 && status(&bench, 0) == PROCESS_RUNNING);
    press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT(screen->beat == 1 && status(&bench, 0) == PROCESS_DEAD);
    press(&bench, KEY_RETURN);
    uint32_t normal = play(&bench);
    type(&bench, "s");
    uint32_t slow = play(&bench);

    CU_ASSERT(normal >= 1000 && normal <= MOTION_MS_MAX);
    CU_ASSERT(slow > 4 * normal - 250 && slow <= 4 * normal);
    bench_close(&bench);
}

static void use_button(Bench *bench, ViewAction action)
{
    const HitList *hits = &bench->app.lesson.screen.surface.hits;
    uint32_t at = 0;
    frame(bench);
    while (at < hits->items.count && (ViewAction)hits->items.items[at].action != action) at++;
    CU_ASSERT_FATAL(at < hits->items.count);
    shell_act(bench->app.shell, hits->items.items[at]);
    frame(bench);
}

static void pass(Bench *bench, uint32_t ms)
{
    for (; ms > 0; ms -= 50) lesson_pass_time(&bench->app, 50);
    frame(bench);
}

static void motion_waits_for_the_reader_and_obeys_its_button(void)
{
    Bench bench;
    LessonScreen *screen =
        open_at_beat(&bench, CLUSTER "beat(('Read this. '):rep(10)) c.n1:kill() wait '1s'", 0);
    lesson_go_to(&bench.app, 0);
    pass(&bench, 3000);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_RUNNING);
    use_button(&bench, LESSON_NEXT); /* starts the motion, and does not skip it */
    CU_ASSERT(lesson_screen_reading_ms(screen) == 0 && !lesson_screen_has_ended(screen));

    use_button(&bench, LESSON_MOTION);
    pass(&bench, 10000);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_RUNNING);
    use_button(&bench, LESSON_MOTION);
    pass(&bench, MOTION_MS_MAX);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_DEAD);

    use_button(&bench, LESSON_MOTION);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_RUNNING);
    CU_ASSERT(play(&bench) < screen->motion.ms + 50); /* a replay does not wait */
    bench_close(&bench);
}

static void a_question_has_a_back_button(void)
{
    Bench bench;
    const LessonScreen *screen = open_at_beat(&bench, script, 2);
    use_button(&bench, LESSON_BACK);
    CU_ASSERT_EQUAL(screen->beat, 1);
    bench_close(&bench);
}

static void the_strip_has_what_differs_from_the_defaults(void)
{
    static const char source[] =
        "profile 'valkey-9.1'\n" CLUSTER "title 'Premises of a lesson' beat 'One.'\n"
        "predict { 'Two?', choices = { 'a', 'b' }, answer = 1 }\n"
        "  c.n1:call 'CONFIG SET min-replicas-max-lag 1 repl-diskless-load swapdb'\n"
        "beat 'Three.' c.n2:call 'CONFIG SET masterauth secret'\n"
        "figure { 'cluster', c.n3, c.n6 }\n"
        "beat 'Four.' link(c.n3, c.n6, { latency = '80ms' })\n"
        "local left = branch 'Left' c.n3:call 'CONFIG SET appendonly yes'\n"
        "figure { 'branches', left, 'Right' } beat 'Five.'\n";
    static const char *const want[] = {
        /* ! marks what is new */
        "Valkey 9.1|node timeout 2 s|", "Valkey 9.1|node timeout 2 s|",
        "Valkey 9.1|!primaryauth set on n2|min-replicas-max-lag 1 on n1|node timeout 2 s|",
        "Valkey 9.1|!n3–n6: 80 ms|node timeout 2 s|",
        "Valkey 9.1|!right: appendonly yes on n3|n3–n6: 80 ms|node timeout 2 s|"};
    Bench bench;
    const LessonScreen *screen = open_at_beat(&bench, source, 2);
    CU_ASSERT(shows(&bench, "+1") && !shows(&bench, "node timeout"));
    use_button(&bench, LESSON_MORE_SETTINGS);
    CU_ASSERT(shows(&bench, "node timeout"));
    for (uint32_t beat = 0; beat < ARRAY_LENGTH(want); beat++) {
        StripChips chips = {0};
        Text got = {0};
        lesson_go_to(&bench.app, beat);
        play(&bench);
        settings_strip_read(screen, &chips);
        for (uint32_t i = 0; i < chips.count; i++)
            text_append(&got, "%s%s|", chips.items[i].is_new ? "!" : "", chips.items[i].text.chars);
        CU_ASSERT_STRING_EQUAL(text_chars(&got), want[beat]);
        text_deinit(&got);
        array_deinit(NULL, &chips);
    }
    bench_close(&bench);
}

static void the_verdict_follows_the_motion_with_the_reason_for_the_choice(void)
{
    static const struct {
        const char *key, *verdict, *score;
    } rows[] = {{"1", "Not quite. It has a replica.", "0 of 1"},
                {"2", "Correct. The replica is elected.", "1 of 1"},
                {NULL, "The replica is elected.", "1 question left"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        open_at_beat(&bench, script, 2);
        CU_ASSERT(shows(&bench, "crashes.") && shows(&bench, "What then?"));

        type(&bench, "3"); /* there is no such choice */
        if (rows[i].key) type(&bench, rows[i].key);
        for (int k = 0; !rows[i].key && k < 2; k++) click_on(&bench, LESSON_SKIP, 0);
        CU_ASSERT_FALSE(shows(&bench, rows[i].verdict));
        play(&bench);
        CU_ASSERT(shows(&bench, rows[i].verdict));
        press(&bench, KEY_END);

        CU_ASSERT(shows(&bench, "Replicas help."));
        CU_ASSERT(shows(&bench, rows[i].score));
        CU_ASSERT_FALSE(bench.app.lesson.has_reached_end);
        bench_close(&bench);
    }
}

static void a_later_reveal_is_a_beat_of_its_own(void)
{
    Bench bench;
    const LessonScreen *screen =
        open_at_beat(&bench,
                     CLUSTER "beat 'First.'\n"
                             "local q = predict { 'Which?', choices = { 'a', 'b' }, answer = 2 }\n"
                             "beat 'Meanwhile.'\n"
                             "q:reveal()\n",
                     1);

    type(&bench, "1");
    play(&bench);
    CU_ASSERT_FALSE(shows(&bench, "Not quite"));
    lesson_go_to(&bench.app, 3);
    play(&bench);

    CU_ASSERT_EQUAL(screen->beats.items[3].kind, BEAT_VERDICT);
    CU_ASSERT(shows(&bench, "Not quite. The answer is number 2."));
    bench_close(&bench);
}

static void hands_are_counted_and_the_question_stays_open(void)
{
    Bench bench;
    const LessonScreen *screen = open_at_beat(&bench, script, 2);

    type(&bench, "a12");
    press(&bench, KEY_RETURN);
    type(&bench, "1");
    press(&bench, KEY_RETURN);

    CU_ASSERT(shows(&bench, "12 hands") && shows(&bench, "1 hand"));
    CU_ASSERT(lesson_screen_shot(screen).is_open);
    bench_close(&bench);
}

static void the_mouse_answers_and_goes_on(void)
{
    Bench bench;
    const LessonScreen *screen = open_at_beat(&bench, script, 2);

    click(&bench, rect_center(hit_find(&screen->surface.hits, LESSON_CHOOSE, 2)->rect),
          BUTTON_LEFT);
    play(&bench);
    CU_ASSERT(shows(&bench, "Correct."));
    click(&bench, rect_center(hit_find(&screen->surface.hits, LESSON_NEXT, 0)->rect), BUTTON_LEFT);
    CU_ASSERT_EQUAL(screen->beat, 3);
    bench_close(&bench);
}

static void a_key_after_a_blank_screen_only_restores_it(void)
{
    Bench bench;
    const LessonScreen *screen = open_at_beat(&bench, script, 0);

    type(&bench, ".");
    CU_ASSERT_FALSE(shows(&bench, "First."));
    press(&bench, KEY_PAGE_DOWN);
    press(&bench, KEY_ESCAPE);

    CU_ASSERT(shows(&bench, "First.") && screen->beat == 0 && !bench.app.shell->wants_quit);
    bench_close(&bench);
}

static void the_run_screen_shows_the_same_moment_and_its_faults_are_discarded(void)
{
    Bench bench;
    const LessonScreen *screen = open_at_beat(&bench, script, 1);

    type(&bench, "v");
    CU_ASSERT(run_is_shown(&bench.app) && bench.app.time == 7 * SIM_SEC);
    bench.app.ui.selected = 1;
    go(&bench, 6500 * SIM_MS);
    type(&bench, "k");
    finish_command(&bench);
    CU_ASSERT_EQUAL(status(&bench, 1), PROCESS_DEAD);
    press(&bench, KEY_ESCAPE); /* closes Details */
    press(&bench, KEY_ESCAPE);
    CU_ASSERT(app_shows(&bench.app, &lesson_screen_kind) && screen->beat == 1 &&
              bench.app.time == 7 * SIM_SEC);
    CU_ASSERT_EQUAL(status(&bench, 1), PROCESS_RUNNING);
    bench_close(&bench);
}

static void a_trace_plays_like_its_script(void)
{
    Bench bench;
    static App stored;
    Error err = {{0}};
    Text live = {0}, replayed = {0};
    TextMetrics metrics = draw_metrics_plain();
    char path[] = "/tmp/lesson-XXXXXX";
    open_at_beat(&bench, script, 1);
    lesson_complete(&bench.app);
    frame(&bench);
    bench_save(&bench, path);

    CU_ASSERT_TRUE_FATAL(app_open(&stored, path, &(AppOptions){0}, &err));
    app_resize(&stored, 1920, 1080, 1);
    CU_ASSERT_TRUE_FATAL(lesson_show(&stored, 1));
    lesson_finish_beat(&stored);
    app_frame(&stored, &metrics);

    draw_dump(&bench.app.list, &live);
    draw_dump(&stored.list, &replayed);
    CU_ASSERT_STRING_EQUAL(text_chars(&live), text_chars(&replayed));
    text_deinit(&live);
    text_deinit(&replayed);
    unlink(path);
    app_close(&stored);
    bench_close(&bench);
}

static void errors_and_failed_checks_are_shown(void)
{
    Bench bench;
    open_at_beat(&bench,
                 CLUSTER "beat 'First.'\nexpect(false, 'it holds')\nwait '1s'\nerror 'no *way*'\n",
                 0);

    CU_ASSERT(shows(&bench, "Check failed: it holds"));
    press(&bench, KEY_PAGE_DOWN);

    CU_ASSERT(shows(&bench, "try.lua:5: no *way*"));
    CU_ASSERT_FALSE(bench.app.lesson.has_reached_end);
    bench_close(&bench);
}

static void an_endless_task_does_not_keep_a_lesson_from_ending(void)
{
    Bench bench;
    const LessonScreen *screen = open_at_beat(
        &bench, "beat 'Only.'\nspawn(function() while true do wait '1s' end end)\nwait '90s'\n", 0);

    CU_ASSERT(screen->is_complete && screen->beats.count == 1);
    CU_ASSERT(source_end(&bench.app.source) > 90 * SIM_SEC &&
              source_end(&bench.app.source) < 160 * SIM_SEC);
    bench_close(&bench);
}

static void a_cluster_in_a_figure_includes_nodes_that_join_later(void)
{
    Bench bench;
    const LessonScreen *screen =
        open_at_beat(&bench,
                     CLUSTER "local new, other = node { name = 'n7' }, node { name = 'n8' }\n"
                             "figure { 'cluster', c }\n"
                             "beat 'One joins.'\nc:add_node(new)\nwait '2s'\n",
                     0);

    CU_ASSERT_PTR_NOT_NULL(diagram_find(&screen->motion.to, OBJECT_NODE, HOST_NONE, "n7"));
    CU_ASSERT_PTR_NULL(diagram_find(&screen->motion.to, OBJECT_NODE, HOST_NONE, "n8"));
    bench_close(&bench);
}

static void a_long_sentence_takes_room_from_the_figure(void)
{
    Bench bench;
    const LessonScreen *screen =
        open_at_beat(&bench, CLUSTER "beat(('word '):rep(60) .. 'end.')\n", 0);

    CU_ASSERT(shows(&bench, "end.") && screen->surface.to_room.scale < 1);
    bench_close(&bench);
}

static void a_script_without_beats_stays_on_the_run_screen(void)
{
    static const char *const scripts[] = {CLUSTER "wait '9s'\n",
                                          CLUSTER "if false then beat 'Never.' end\nwait '9s'\n"};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        Bench bench;
        bench_open(&bench, scripts[i]);

        CU_ASSERT_FALSE(lesson_show(&bench.app, 0));

        CU_ASSERT(run_is_shown(&bench.app) && source_end(&bench.app.source) == 0);
        bench_close(&bench);
    }
}

static void a_staged_question_has_no_earlier_premise(void)
{
    static const char source[] =
        CLUSTER "beat 'Kept.' step 'A' predict { 'One?', choices = { 'a', 'b' }, answer = 1 }\n"
                "beat 'Outdated.' backstage(function() wait '1s' end) step 'B'\n"
                "predict { 'Two?', choices = { 'a', 'b' }, answer = 1 }";
    Bench bench;
    open_at_beat(&bench, source, 1);
    CU_ASSERT(shows(&bench, "One?") && shows(&bench, "Kept."));
    bench_close(&bench);
    open_at_beat(&bench, source, 3);
    CU_ASSERT(shows(&bench, "Two?") && !shows(&bench, "Outdated."));
    bench_close(&bench);
}

static void the_wildcards_of_a_pattern_are_shown(void)
{
    Bench bench;
    open_at_beat(&bench, CLUSTER "beat 'Scan user:*:cart:*:items, logs/*/a/* and *.lua on n1.'", 0);
    CU_ASSERT(shows(&bench, "user:*:cart:*:items,") && shows(&bench, "logs/*/a/*"));
    CU_ASSERT(shows(&bench, "*.lua") && !shows(&bench, "*n1"));
    bench_close(&bench);
}

void test_lesson_mode_suite(void)
{
    CU_pSuite suite = CU_add_suite("lesson mode", NULL, NULL);
    CU_ADD_TEST(suite, a_beat_waits_and_the_backstage_is_no_part_of_it);
    CU_ADD_TEST(suite, next_finishes_the_motion_before_it_goes_on);
    CU_ADD_TEST(suite, the_verdict_follows_the_motion_with_the_reason_for_the_choice);
    CU_ADD_TEST(suite, a_later_reveal_is_a_beat_of_its_own);
    CU_ADD_TEST(suite, hands_are_counted_and_the_question_stays_open);
    CU_ADD_TEST(suite, the_mouse_answers_and_goes_on);
    CU_ADD_TEST(suite, a_key_after_a_blank_screen_only_restores_it);
    CU_ADD_TEST(suite, the_run_screen_shows_the_same_moment_and_its_faults_are_discarded);
    CU_ADD_TEST(suite, a_trace_plays_like_its_script);
    CU_ADD_TEST(suite, errors_and_failed_checks_are_shown);
    CU_ADD_TEST(suite, an_endless_task_does_not_keep_a_lesson_from_ending);
    CU_ADD_TEST(suite, a_cluster_in_a_figure_includes_nodes_that_join_later);
    CU_ADD_TEST(suite, a_long_sentence_takes_room_from_the_figure);
    CU_ADD_TEST(suite, a_script_without_beats_stays_on_the_run_screen);
    CU_ADD_TEST(suite, motion_waits_for_the_reader_and_obeys_its_button);
    CU_ADD_TEST(suite, a_question_has_a_back_button);
    CU_ADD_TEST(suite, the_strip_has_what_differs_from_the_defaults);
    CU_ADD_TEST(suite, a_staged_question_has_no_earlier_premise);
    CU_ADD_TEST(suite, the_wildcards_of_a_pattern_are_shown);
}
