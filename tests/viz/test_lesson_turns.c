/* test_lesson_turns.c -- knobs, challenges and exercises in the window, with the mouse and the keys. */
#include "tests/viz/app_bench.h"

#include "tests/support/content_plain.h"
#include "tests/viz/figure_bench.h"
#include "viz/app/shell/bindings.h"
#include "viz/screens/lesson/settings_strip.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>
#include <unistd.h>

void test_lesson_turns_suite(void);

enum { SLIDER = 1, MENU, TEXT, CHALLENGE, EXERCISE, CASES, PLAYABLE, LAST };

static const char script[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
    "wait '1s' beat 'First.'\n"
    "knob { 'n', 'Find 7.', start = 2, from = 0, to = 10, solution = 7,\n"
    "  run = function(n) if n == 9 then error 'nine' end wait '1s' return 'It is ' .. n, n == 7 "
    "end "
    "}\n"
    "knob { 'm', 'Choose.', start = 'a', choices = { 'a', { 'b', 'Bee' } }, solution = 'b',\n"
    "  run = function(m) beat 'One.' wait '1s' beat 'Two.' wait '1s' return 'Took ' .. m, m == 'b' "
    "end }\n"
    "knob { 't', 'Type.', start = 'x', solution = 'xvq',\n"
    "  run = function(t) return 'Typed ' .. t .. '.', t == 'xvq' end }\n"
    "local function crash(n) return { 'Crash the node ' .. n.name .. ' now', function() n:kill() "
    "end } end\n"
    "challenge { 'stop', 'Stop it.', limit = 2, solution = 'ab', hint = 'Voters.',\n"
    "  moves = { crash(c.n1), crash(c.n2), crash(c.n4), crash(c.n5) }, judge = function(letters)\n"
    "    wait '20s' return letters .. ' ' .. c.n3:state(), c.n3:state() == 'fail' end }\n"
    "exercise { 'votes', question = 'How many?', answer = 2, why = 'A majority.', hint = 'Count.' "
    "}\n"
    "local choices = { { 'y', 'Yes' }, { 'n', 'No' } }\n"
    "exercise { 'e', question = 'Q', answer = 'yn', cards = { 'A', 'B' }, choices = choices,\n"
    "  why = { 'Since A.', 'Since B.' } }\n"
    "exercise { 'p', question = 'Q', answer = 'yn', cards = { 'A', 'B' }, choices = choices, why = "
    "'W',\n"
    "  play = function(card) c.nodes[card]:kill() wait '1s' return 'Played ' .. card end }\n"
    "beat 'Last.' expect(#c:running() == 6)\n";

static void settle(Bench *bench)
{
    while (lesson_is_busy(&bench->app)) lesson_pass_time(&bench->app, 100);
    frame(bench);
}

static LessonScreen *open_at(Bench *bench, uint32_t beat)
{
    bench_open(bench, script);
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench->app, beat));
    settle(bench);
    return &bench->app.lesson.screen;
}

static bool says(Bench *bench, const char *part)
{
    Text text = {0};
    Content content = {0};
    lesson_screen_content(&bench->app.lesson.screen, &content);
    content_append_plain(&content, &text);
    content_deinit(&content);
    bool does = strstr(text_chars(&text), part) != NULL;
    text_deinit(&text);
    return does;
}

static Rect place_of(const Bench *bench, TurnCommand command, uint32_t index)
{
    const Hit *hit = hit_find(&bench->app.lesson.screen.surface.hits, LESSON_TURN,
                              TURN_ARGUMENT(command, index));
    CU_ASSERT_PTR_NOT_NULL_FATAL(hit);
    return hit ? hit->rect : (Rect){0};
}

static void choose(Bench *bench, TurnCommand command, uint32_t index)
{
    click(bench, rect_center(place_of(bench, command, index)), BUTTON_LEFT);
    settle(bench);
}

static void drag_to(Bench *bench, float part)
{
    Rect rect = place_of(bench, TURN_SLIDE, 0);
    Rect track = rect_inset(rect, rect.w * TURN_TRACK_MARGIN, 0);
    app_input(&bench->app, &(Input){.kind = INPUT_MOUSE_MOVE,
                                    .buttons = BUTTON_LEFT,
                                    .from = rect_center(rect),
                                    .at = {track.x + track.w * part, 0}});
    frame(bench);
}

static void a_dragged_slider_shows_each_verdict_at_once(void)
{
    Bench bench;
    open_at(&bench, SLIDER);
    uint64_t hash = trace_hash(bench.app.source.trace);
    CU_ASSERT(says(&bench, "To begin with: It is 2"));

    drag_to(&bench, 0.7f);
    CU_ASSERT(says(&bench, "Goal reached. It is 7"));
    drag_to(&bench, 5);
    CU_ASSERT(says(&bench, "Not yet. It is 10"));
    drag_to(&bench, 0.9f);
    CU_ASSERT(says(&bench, "failed in this try") && says(&bench, "nine"));
    press(&bench, '-');
    settle(&bench);

    CU_ASSERT(says(&bench, "It is 8"));
    CU_ASSERT_EQUAL(trace_hash(bench.app.source.trace), hash);
    bench_close(&bench);
}

static void a_try_of_a_long_run_shows_that_it_is_working_before_any_work(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "local load = c:client { rate = 10000 } wait '6s' load:stop() beat 'a'\n"
                       "knob { 'n', 'G', start = 1, from = 0, to = 10, solution = 7,\n"
                       "  run = function(n) return 'It is ' .. n end }");
    lesson_show(&bench.app, 1);
    settle(&bench);

    turn_act(&bench.app, TURN_PICK, 3);
    lesson_pass_time(&bench.app, 16);
    CU_ASSERT(says(&bench, "Simulating"));
    settle(&bench);

    CU_ASSERT(says(&bench, "It is 3"));
    bench_close(&bench);
}

static void a_slow_try_shows_that_it_is_working(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 6, formed = true } wait '1s' beat 'a'\n"
                       "knob { 'n', 'G', start = 1, from = 0, to = 10, solution = 7,\n"
                       "  run = function(n) wait(duration '100s' * n) return 'It is ' .. n end }");
    lesson_show(&bench.app, 1);
    settle(&bench);

    drag_to(&bench, 1);
    CU_ASSERT(says(&bench, "Simulating"));
    drag_to(&bench, 0.5f);
    drag_to(&bench, 0.3f);
    settle(&bench);

    CU_ASSERT(says(&bench, "It is 3"));
    bench_close(&bench);
}

static void the_scenes_of_a_try_play_without_a_key(void)
{
    Bench bench;
    const LessonScreen *screen = open_at(&bench, MENU);

    click(&bench, rect_center(place_of(&bench, TURN_PICK, 1)), BUTTON_LEFT);
    turn_complete(&bench.app);
    CU_ASSERT(says(&bench, "One.") && !says(&bench, "Took"));
    while (!says(&bench, "Two.") && lesson_is_busy(&bench.app)) lesson_pass_time(&bench.app, 100);
    CU_ASSERT(says(&bench, "Two."));
    press(&bench, KEY_PAGE_DOWN);

    CU_ASSERT(screen->beat == MENU && says(&bench, "Goal reached. Took b"));
    bench_close(&bench);
}

static void a_field_takes_letters_but_not_page_down(void)
{
    Bench bench;
    const LessonScreen *screen = open_at(&bench, TEXT);

    type(&bench, "vq");
    settle(&bench);
    CU_ASSERT(app_shows(&bench.app, &lesson_screen_kind) && !bench.app.shell->wants_quit &&
              says(&bench, "reached. Typed xvq."));
    press(&bench, KEY_LEFT);
    press(&bench, KEY_BACKSPACE);
    app_input(&bench.app, &(Input){.kind = INPUT_KEY, .key = KEY_PASTE, .pasted = "é"});
    settle(&bench);
    CU_ASSERT(says(&bench, "Typed xéq."));
    press(&bench, KEY_PAGE_DOWN);

    CU_ASSERT_EQUAL(screen->beat, CHALLENGE);
    bench_close(&bench);
}

static void each_try_of_a_challenge_begins_at_the_call(void)
{
    Bench bench;
    const LessonScreen *screen = open_at(&bench, CHALLENGE);

    choose(&bench, TURN_PICK, 1);
    choose(&bench, TURN_PICK, 2);
    choose(&bench, TURN_PICK, 3); /* beyond the limit of moves */
    choose(&bench, TURN_PICK, 1); /* picking a move again takes it back */
    CU_ASSERT_STRING_EQUAL(screen->turn.moves, "c");
    choose(&bench, TURN_SUBMIT, 0);
    CU_ASSERT(says(&bench, "Not yet. c ok") && says(&bench, "Voters."));
    choose(&bench, TURN_RETRY, 0);
    type(&bench, "21");
    press(&bench, KEY_RETURN);
    settle(&bench);
    CU_ASSERT(says(&bench, "Goal reached. ba fail") && screen->turn.tries == 2);
    choose(&bench, TURN_RETRY, 0);
    choose(&bench, TURN_SOLVE, 0);
    CU_ASSERT(says(&bench, "A solution: ab fail"));

    lesson_go_to(&bench.app, UINT32_MAX);
    frame(&bench);
    CU_ASSERT(!screen->failure && bench.app.model.state.expect_failed == 0);
    bench_close(&bench);
}

static void a_label_replaces_the_heading_of_a_challenge(void)
{
    Bench bench;
    bench_open(&bench, "cluster { primaries = 3, formed = true } wait '1s' beat 'a'\n"
                       "local moves = { { 'A', now }, { 'B', now } }\n"
                       "challenge { 'c', 'G', solution = 'b', moves = moves, judge = now }\n"
                       "challenge { 'd', 'G', solution = 'b', moves = moves, judge = now,\n"
                       "  label = 'Both must hold' }\n");
    for (uint32_t beat = 1; beat <= 2; beat++) {
        lesson_show(&bench.app, beat);
        settle(&bench);
        CU_ASSERT_EQUAL(says(&bench, "Pick moves, in order"), beat == 1);
        CU_ASSERT_EQUAL(says(&bench, "Both must hold"), beat == 2);
    }
    bench_close(&bench);
}

static const char forecasts[] =
    "cluster { primaries = 3, formed = true } wait '1s' beat 'a'\n"
    "local forecast = { 'Parity?', choices = { 'Even', 'Odd' } }\n"
    "knob { 'n', 'G', start = 2, from = 0, to = 10, solution = 7, forecast = forecast,\n"
    "  measures = { { 'Up', max = 100, at_least = 60 }, { 'Cost', 'In dollars', max = 10, at_most "
    "= 7, rival = "
    "'a1' } },\n"
    "  run = function(n) return 'Ran.', true, { n * 10, n, forecast = n % 2 + 1 } end }\n"
    "challenge { 'c', 'G', solution = 'b', moves = { { 'A', now }, { 'B', now } },\n"
    "  forecast = forecast,\n"
    "  judge = function(moves) return 'Ran.', moves == 'b', { forecast = 'Odd' } end }\n";

static void a_try_waits_for_its_forecast_and_needs_it_to_win(void)
{
    Bench bench;
    bench_open(&bench, forecasts);
    for (uint32_t beat = 1; beat <= 2; beat++) {
        lesson_show(&bench.app, beat);
        settle(&bench);
        for (uint32_t forecast = 0; forecast < 2; forecast++) {
            if (beat == 1 && forecast == 0) {
                drag_to(&bench, 0.7f);
            } else if (beat == 1) {
                CU_ASSERT(says(&bench, "Your forecast was wrong.") && !says(&bench, "Odd"));
                choose(&bench, TURN_RETRY, 0);
            } else {
                if (forecast > 0) choose(&bench, TURN_RETRY, 0);
                choose(&bench, TURN_PICK, 1);
                choose(&bench, TURN_SUBMIT, 0);
            }
            CU_ASSERT(says(&bench, "Parity?") && !says(&bench, "Ran."));
            choose(&bench, TURN_FORECAST, forecast);
            CU_ASSERT(says(&bench, forecast == 0 ? "Try 1. Not yet." : "Try 2. Goal reached."));
        }
    }
    bench_close(&bench);
}

static Point mark_of(const LessonScreen *screen, uint32_t index)
{
    const Diagram *curve = lesson_screen_still(screen);
    for (uint32_t i = 0; i < curve->objects.count; i++) {
        const DiagramObject *object = &curve->objects.items[i];
        if (strcmp(object->name, "try") == 0 && index-- == 0) return rect_center(object->bounds);
    }
    CU_FAIL("the curve lacks a try");
    return (Point){0, 0};
}

static void tries_stay_on_a_fixed_scale(void)
{
    Bench bench;
    bench_open(&bench, forecasts);
    lesson_show(&bench.app, 1);
    settle(&bench);
    const LessonScreen *screen = &bench.app.lesson.screen;
    Point start = mark_of(screen, 0);
    CU_ASSERT(still_has_text(lesson_screen_still(screen), "a1: 7"));

    drag_to(&bench, 0.8f);
    choose(&bench, TURN_FORECAST, 0);
    CU_ASSERT(says(&bench, "Not yet. Ran. Your forecast was right."));
    turn_try_examples(&bench.app);
    settle(&bench);

    Point zero = mark_of(screen, 0), two = mark_of(screen, 1), eight = mark_of(screen, 2);
    CU_ASSERT_EQUAL(screen->turn.tried.count, 4);
    CU_ASSERT_DOUBLE_EQUAL(two.y, start.y, 0.1);
    CU_ASSERT(two.y < zero.y && two.x > zero.x);
    CU_ASSERT_DOUBLE_EQUAL(zero.y - eight.y, 4 * (zero.y - two.y), 3);
    CU_ASSERT_DOUBLE_EQUAL(eight.x - zero.x, 4 * (two.x - zero.x), 3);
    uint32_t segments = 0;
    for (uint32_t i = 0; i < screen->turn.curve.objects.count; i++)
        segments += strcmp(screen->turn.curve.objects.items[i].name, "segment") == 0;
    CU_ASSERT_EQUAL(segments, 4); /* of six: both curves cross their goals between 2 and 8 */
    Text description = {0};
    description_write(&lesson_screen_still(screen)->description, " ", &description);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&description),
                                  "\"Up\" for each try (goal: at least 60). With 0 it is 0,"));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&description), "Its note says: In dollars. With 0"));
    CU_ASSERT_PTR_NOT_NULL(
        strstr(text_chars(&description),
               "With 2 it is 20, which misses the goal. With 8 it is 80, which meets the goal."));
    text_deinit(&description);
    bench_close(&bench);
}

static void an_exercise_is_checked_in_the_window(void)
{
    Bench bench;
    open_at(&bench, EXERCISE);

    type(&bench, "x");
    press(&bench, KEY_RETURN);
    CU_ASSERT(says(&bench, "cannot be checked: expected a number"));
    press(&bench, KEY_BACKSPACE);
    type(&bench, "3");
    choose(&bench, TURN_SUBMIT, 0);
    CU_ASSERT(says(&bench, "Not quite. Count.") && !says(&bench, "majority"));
    choose(&bench, TURN_SUBMIT, 0);
    CU_ASSERT(says(&bench, "Not quite. A majority."));
    press(&bench, KEY_BACKSPACE);
    type(&bench, "about 2");
    press(&bench, KEY_RETURN);
    CU_ASSERT(says(&bench, "Correct. A majority."));
    choose(&bench, TURN_SOLVE, 0);

    CU_ASSERT(says(&bench, "The answer is 2. A majority."));
    bench_close(&bench);
}

static void a_range_of_durations_is_shown_with_round_ends_inside_it(void)
{
    Bench bench;
    bench_open(&bench, "beat 'First.' exercise { 'e', question = 'How long?',\n"
                       "  low = duration '656540us', high = duration '3189ms', why = 'W' }\n");
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench.app, 1));
    settle(&bench);

    choose(&bench, TURN_SOLVE, 0);
    choose(&bench, TURN_SOLVE, 0); /* confirms the warning */

    CU_ASSERT(says(&bench, "The answer is 660 ms to 3.1 s."));
    bench_close(&bench);
}

static void an_answer_in_words_is_not_shown_as_a_range(void)
{
    Bench bench;
    bench_open(&bench, "beat 'First.' exercise { 'e', question = 'What follows MOVED?',\n"
                       "  type = 'word', answer = 'go to n2', why = 'W' }\n");
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench.app, 1));
    settle(&bench);

    choose(&bench, TURN_SOLVE, 0);
    choose(&bench, TURN_SOLVE, 0); /* confirms the warning */

    CU_ASSERT(says(&bench, "The answer is go to n2."));
    bench_close(&bench);
}

static void cases_are_answered_one_by_one_and_then_played(void)
{
    Bench bench;
    const LessonScreen *screen = open_at(&bench, CASES);
    choose(&bench, TURN_PICK, 0);
    CU_ASSERT(says(&bench, "Correct: Yes. Since A."));
    press(&bench, KEY_PAGE_DOWN);
    settle(&bench);
    choose(&bench, TURN_PICK, 0);
    CU_ASSERT(says(&bench, "Not quite. The answer is: No. Since B."));

    lesson_go_to(&bench.app, PLAYABLE);
    settle(&bench);
    choose(&bench, TURN_GO_TO_CARD, 1);
    choose(&bench, TURN_PICK, 1);
    const Model *model = lesson_screen_source(screen)->model;
    CU_ASSERT(model->running == 6 && !says(&bench, "Played"));
    choose(&bench, TURN_REPLAY, 0);

    CU_ASSERT(model->running == 5 && says(&bench, "Played 2"));
    bench_close(&bench);
}

static void a_recording_shows_its_first_try_and_makes_no_other(void)
{
    Bench bench, recording = {.log = NULL};
    char path[] = "/tmp/slotscope-turns-XXXXXX";
    Error err = {{0}};
    open_at(&bench, LAST);
    bench_save(&bench, path);
    bench_close(&bench);
    CU_ASSERT_TRUE_FATAL(app_open(&recording.app, path, &(AppOptions){0}, &err));
    unlink(path);
    app_resize(&recording.app, 1280, 720, 1);
    lesson_show(&recording.app, SLIDER);
    settle(&recording);
    CU_ASSERT(says(&recording, "It is 2"));

    drag_to(&recording, 0.7f);

    CU_ASSERT(says(&recording, "This is a recording."));
    app_close(&recording.app);
}

static void unequal_stops_lie_at_their_values(void)
{
    Bench bench;
    bench_open(&bench,
               "cluster { primaries = 3, formed = true } wait '1s' beat 'a'\n"
               "knob { 't', 'G', start = '500ms', from = '0s', to = '10s', step = '10s',\n"
               "  solution = '2s', run = function(t) return 'Ran ' .. t:ms() // 1, true end }");
    lesson_show(&bench.app, 1);
    settle(&bench);
    drag_to(&bench, 0.2f);
    CU_ASSERT(says(&bench, "Ran 2000"));
    drag_to(&bench, 0.05f);
    CU_ASSERT(says(&bench, "Ran 500"));
    bench_close(&bench);
}

static void a_curve_shows_no_settings_until_its_try_has_run(void)
{
    Bench bench;
    StripChips chips = {0};
    bench_open(&bench, forecasts);
    lesson_show(&bench.app, 1);
    settle(&bench);
    drag_to(&bench, 0.7f);
    settings_strip_read(&bench.app.lesson.screen, &chips);
    CU_ASSERT_EQUAL(chips.count, 0);
    choose(&bench, TURN_FORECAST, 0);
    settings_strip_read(&bench.app.lesson.screen, &chips);
    CU_ASSERT(chips.count > 0);
    array_deinit(NULL, &chips);
    bench_close(&bench);
}

void test_lesson_turns_suite(void)
{
    CU_pSuite suite = CU_add_suite("turns in the window", NULL, NULL);
    CU_ADD_TEST(suite, a_dragged_slider_shows_each_verdict_at_once);
    CU_ADD_TEST(suite, a_try_of_a_long_run_shows_that_it_is_working_before_any_work);
    CU_ADD_TEST(suite, a_slow_try_shows_that_it_is_working);
    CU_ADD_TEST(suite, the_scenes_of_a_try_play_without_a_key);
    CU_ADD_TEST(suite, a_field_takes_letters_but_not_page_down);
    CU_ADD_TEST(suite, each_try_of_a_challenge_begins_at_the_call);
    CU_ADD_TEST(suite, a_label_replaces_the_heading_of_a_challenge);
    CU_ADD_TEST(suite, a_try_waits_for_its_forecast_and_needs_it_to_win);
    CU_ADD_TEST(suite, tries_stay_on_a_fixed_scale);
    CU_ADD_TEST(suite, an_exercise_is_checked_in_the_window);
    CU_ADD_TEST(suite, a_range_of_durations_is_shown_with_round_ends_inside_it);
    CU_ADD_TEST(suite, an_answer_in_words_is_not_shown_as_a_range);
    CU_ADD_TEST(suite, cases_are_answered_one_by_one_and_then_played);
    CU_ADD_TEST(suite, a_recording_shows_its_first_try_and_makes_no_other);
    CU_ADD_TEST(suite, unequal_stops_lie_at_their_values);
    CU_ADD_TEST(suite, a_curve_shows_no_settings_until_its_try_has_run);
}
