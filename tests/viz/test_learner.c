/* test_learner.c -- work is recorded, survives a restart, and is handed in. */
#include "tests/support/script_run.h"
#include "tests/viz/live_bench.h"

#include "lua/classroom/work/hand_in.h"
#include "viz/app/learner.h"
#include "viz/app/live_run.h"
#include "viz/screens/run/control/terminal.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

void test_learner_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, formed = true, ip = '127.0.0.1', port = 7000 }\n"
#define LESSON                                                                                     \
    CLUSTER "beat 'Start.'\n"                                                                      \
            "predict { 'Which?', choices = { 'No', 'Yes' }, answer = 2 } wait '10ms'\n"            \
            "knob { 'size', 'Win.', choices = { 1, 2, 3 }, start = 1, solution = 3,\n"             \
            "  run = function(size) return 'Tried-' .. size, size == 3 end }\n"                    \
            "exercise { 'sum', question = 'How many?', answer = 42 }\n"

enum { PREDICTION = 1, KNOB, EXERCISE };

static const char lab[] =
    CLUSTER "lab { 'One', 'Two', 'Three' }\n"
            "for _, key in ipairs { 'a', 'b', 'c' } do\n"
            "  goal { 'Store-' .. key, hints = { 'Idea.', 'Command.' }, why = 'Explanation.',\n"
            "    solution = 'redis-cli -c -p 7000 set ' .. key .. ' 1',\n"
            "    check = function() return lab.value(key) == '1' end }\n"
            "end\n";

static Bench bench;
static App *const app = &bench.app;

/* --- a store in memory --- */

static struct {
    Text keys[16], values[16], file;
    bool is_full;
} memory;

static Text *value_of(const char *key)
{
    size_t i = 0;
    while (memory.keys[i].size > 0 && strcmp(memory.keys[i].chars, key) != 0) i++;
    SIM_ASSERT(i + 1 < ARRAY_LENGTH(memory.keys));
    if (memory.keys[i].size == 0) text_append(&memory.keys[i], "%s", key);
    return &memory.values[i];
}

static void load(void *state, const char *key, Text *out)
{
    (void)state;
    text_append(out, "%s", text_chars(value_of(key)));
}

static bool save(void *state, const char *key, const char *text)
{
    (void)state;
    if (memory.is_full) return false;
    text_clear(value_of(key));
    text_append(value_of(key), "%s", text);
    return true;
}

static bool deliver(void *state, const char *name, const char *text, Text *message)
{
    (void)state;
    text_clear(&memory.file);
    text_append(&memory.file, "%s", text);
    text_append(message, "%s", name);
    return true;
}

static void attach(App *to, const char *name, const char *script, uint64_t seed)
{
    AppOptions options = {.source.seed = seed};
    Error err = {{0}};
    if (to->learner) app_close(to);
    memset(to, 0, sizeof(*to));
    CU_ASSERT_TRUE_FATAL(
        source_open_script(&to->source, name, script, strlen(script), &options.source, &err));
    app_start(to, &options);
    app_resize(to, 1280, 720, 1);
    to->shell->is_still = true;
    learner_attach(to, &(LearnerStore){NULL, "saved in memory", load, save, deliver});
}

static void restart(const char *script, uint32_t beat)
{
    attach(app, "mine.lua", script, 1);
    CU_ASSERT_TRUE_FATAL(lesson_show(app, beat));
    live_bench_pass(&bench, 0);
    turn_complete(app);
    CU_ASSERT_PTR_NULL_FATAL(app->lesson.screen.failure);
}

static void end(void)
{
    app_close(app);
    for (size_t i = 0; i < ARRAY_LENGTH(memory.keys); i++) {
        text_deinit(&memory.keys[i]);
        text_deinit(&memory.values[i]);
    }
    text_deinit(&memory.file);
    memset(&memory, 0, sizeof(memory));
}

static bool draws(const char *words)
{
    return live_bench_draws(&bench, words);
}

static bool card_says(const char *words)
{
    learner_act(app, CARD_OPEN);
    return draws(words);
}

static void type_at(uint32_t beat, const char *keys)
{
    lesson_go_to(app, beat);
    type(&bench, keys);
    frame(&bench);
    if (beat == EXERCISE) press(&bench, KEY_RETURN);
}

static uint32_t handed_in_points(void)
{
    HandIn file;
    Error err = {{0}};
    live_bench_click(&bench, LESSON_WORK, CARD_SUBMIT);
    CU_ASSERT(draws("Enter your name") && memory.file.size == 0);
    type(&bench, "Mia Vqf");
    press(&bench, KEY_RETURN);
    CU_ASSERT(draws("Mia-Vqf-mine") && live_bench_is_legible(&bench));
    CU_ASSERT_EQUAL_FATAL(hand_in_read(&file, text_chars(&memory.file), &err), HAND_IN_OK);
    uint32_t points = file.records.items[0].summary.points;
    hand_in_deinit(&file);
    return points;
}

/* --- lessons --- */

static void answers_and_tries_survive_a_restart(void)
{
    restart(LESSON, 0);
    type_at(PREDICTION, "2");
    type_at(KNOB, "23");
    type_at(EXERCISE, "41");

    restart(LESSON, PREDICTION);
    CU_ASSERT(draws("your answer") && draws("answers are restored") &&
              live_bench_is_legible(&bench));
    restart(LESSON, KNOB);
    CU_ASSERT(draws("Tried-3"));
    restart(LESSON, EXERCISE);
    CU_ASSERT_STRING_EQUAL(app->lesson.screen.turn.field.chars, "41");
    CU_ASSERT(card_says("2 of 3 points") && draws("Won on try 2") && learner_is_done(app));
    CU_ASSERT_EQUAL(handed_in_points(), 2);
    restart(LESSON, 0);
    CU_ASSERT(card_says("Mia Vqf"));
    end();
}

static void the_end_key_marks_nothing_and_finish_leads_back(void)
{
    restart(LESSON, 0);
    press(&bench, KEY_END);
    CU_ASSERT(draws("0 of 3 points") && !learner_is_done(app) && value_of("mine")->size == 0);

    live_bench_click(&bench, LESSON_WORK, CARD_FINISH_ROW);
    type(&bench, "2");

    CU_ASSERT(card_says("1 of 3 points"));
    type(&bench, "o");
    CU_ASSERT_EQUAL(app->lesson.screen.beat, KNOB);
    end();
}

static void a_revealed_answer_gives_no_point(void)
{
    restart(LESSON, 0);
    type_at(PREDICTION, "");
    for (int i = 0; i < 2; i++) press_with(&bench, KEY_RIGHT, MODIFIER_SHIFT);
    type_at(KNOB, "ww");
    CU_ASSERT(card_says("Solution shown"));

    restart(LESSON, 0);
    type_at(PREDICTION, "2");
    type_at(KNOB, "3");

    CU_ASSERT(card_says("0 of 3 points") && draws("after the answer") &&
              live_bench_is_legible(&bench));
    end();
}

static void a_try_counts_if_the_learner_does_not_wait(void)
{
    static const char slow[] = CLUSTER
        "beat 'Start.' knob { 'size', 'Win.', choices = { 1, 2 }, start = 1, solution = 2,\n"
        "  run = function(size) if size == 2 then wait '200s' end return 'Done.', size == 2 end }\n"
        "beat 'End.'";
    for (int solves = 0; solves < 2; solves++) {
        restart(slow, 1);
        type(&bench, "2");
        CU_ASSERT(app->lesson.screen.turn.is_working);

        if (solves) type(&bench, "w");
        else lesson_go_to(app, 2);

        restart(slow, 0);
        CU_ASSERT(card_says("1 of 1 point"));
        end();
    }
}

static void the_run_screen_takes_and_reveals_answers_too(void)
{
    for (int skips = 0; skips < 2; skips++) {
        restart(LESSON, PREDICTION);
        type(&bench, skips ? "v  " : "v2");
        for (int i = 0; i < 200; i++) {
            run_pass_time(app, 100, NULL);
            frame(&bench);
        }

        restart(LESSON, PREDICTION);
        type(&bench, skips ? "2" : "1");

        CU_ASSERT(card_says(skips ? "after the answer" : "1 of 3 points"));
        end();
    }
}

static void cards_resume_at_the_first_open_one(void)
{
    static const char cards[] = CLUSTER
        "beat 'Start.' exercise { 'even', question = 'Even?', answer = 'nyn',\n"
        "  cards = { 'One', 'Two', 'Three' }, choices = { { 'y', 'Yes' }, { 'n', 'No' } } }";
    restart(cards, 1);
    type(&bench, "2");
    press(&bench, KEY_RETURN);
    type(&bench, "2");

    restart(cards, 1);

    CU_ASSERT(draws("Three") && card_says("1 card left") && draws("1 of 3 points"));
    end();
}

/* --- looking ahead --- */

#define WARNING "counts as skipped"

/* Each question is followed by a sentence that gives its answer. */
static const char explained[] =
    CLUSTER "beat 'Start.'\n"
            "predict { 'Which?', choices = { 'No', 'Yes' }, answer = 2 } beat 'It is yes.'\n"
            "knob { 'size', 'Win.', choices = { 1, 2 }, start = 1, solution = 2,\n"
            "  run = function(size) return 'Tried.', size == 2 end } beat 'Two wins.'\n"
            "exercise { 'even', question = 'Even?', answer = 'ny', cards = { 'One', 'Two' },\n"
            "  choices = { { 'y', 'Yes' }, { 'n', 'No' } } } beat 'Only two is even.'\n"
            "exercise { 'sum', question = 'How many?', answer = 42 } beat 'It is 42.'\n";

enum { ASKS_CHOICE = 1, ASKS_KNOB = 3, ASKS_CARDS = 5, ASKS_NUMBER = 7 };

static void answer_correctly(uint32_t beat)
{
    lesson_go_to(app, beat);
    type(&bench, beat == ASKS_NUMBER ? "42" : "2");
    frame(&bench);
    if (beat >= ASKS_CARDS) press(&bench, KEY_RETURN);
    if (beat == ASKS_CARDS) type(&bench, "1");
    turn_complete(app);
    frame(&bench);
}

static bool is_at(uint32_t beat)
{
    frame(&bench);
    return app->lesson.screen.beat == beat;
}

static void jump_to(uint32_t beat)
{
    live_bench_click(&bench, LESSON_GO_TO, beat);
}

/* The beat after the exercise marks the stale reads. */
static void next_and_back_earn_nothing_in_lesson_8(void)
{
    const LessonScreen *screen = &app->lesson.screen;
    size_t size;
    char *script = script_read_file("scenarios/lessons/08-primaries-and-replicas.lua", &size);
    for (int looks = 0; looks < 2; looks++) {
        restart(script, 0);
        while (!lesson_screen_has_turn(screen)) lesson_go_to(app, screen->beat + 1);
        uint32_t exercise = screen->beat;

        for (int i = 0; looks && i < 8 && is_at(exercise); i++) press(&bench, KEY_PAGE_DOWN);
        if (looks) press(&bench, KEY_PAGE_UP);
        for (uint32_t card = 0; card < 4; card++) {
            type(&bench, screen->turn.turn.cards.items[card].answer.chars[0] == 'f' ? "1" : "2");
            press(&bench, KEY_RETURN);
        }

        CU_ASSERT(card_says(looks ? "0 of 7 points" : "4 of 7 points"));
        CU_ASSERT_EQUAL(handed_in_points(), looks ? 0 : 4);
        end();
    }
    free(script);
}

static void next_goes_through_the_cards_and_warns_before_leaving(void)
{
    restart(explained, ASKS_CARDS);
    type(&bench, "2");

    press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT(draws("2 of 2") && !draws(WARNING));
    press(&bench, KEY_PAGE_UP);
    CU_ASSERT(draws("1 of 2"));
    press(&bench, KEY_PAGE_DOWN);
    press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT(is_at(ASKS_CARDS) && draws(WARNING) && live_bench_is_legible(&bench));
    press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT(is_at(ASKS_CARDS + 1) && !draws(WARNING));
    press(&bench, KEY_PAGE_UP);
    CU_ASSERT(draws("only for practice"));
    type(&bench, "1");

    CU_ASSERT(card_says("1 of 5 points"));
    end();
}

static void only_a_confirmed_jump_to_the_answer_costs_points(void)
{
    static const char *const all[] = {"1 of 5 points", "1 of 5 points", "2 of 5 points",
                                      "1 of 5 points"};
    for (uint32_t i = 0; i < 2 * ARRAY_LENGTH(all); i++) {
        uint32_t question = 1 + i / 2 * 2;
        bool confirms = i % 2;
        restart(explained, 0);

        jump_to(question + 1);
        CU_ASSERT(is_at(0) && draws(WARNING) && live_bench_is_legible(&bench));
        if (confirms) jump_to(question + 1);
        CU_ASSERT(is_at(confirms ? question + 1 : 0));
        restart(explained, 0);
        answer_correctly(question);

        CU_ASSERT(card_says(confirms ? "0 of 5 points" : all[i / 2]));
        end();
    }
}

static uint64_t read_clock(void *state)
{
    return *(uint64_t *)state;
}

static void only_a_slow_second_request_gives_up_a_point(void)
{
    static const struct {
        uint32_t beat;
        bool is_in_run;
        Hit request;
    } rows[] = {{ASKS_CHOICE, false, {.action = LESSON_SKIP}},
                {ASKS_CHOICE, true, {.action = LESSON_NEXT}},
                {ASKS_CHOICE, true, {.action = RUN_TOGGLE_SCRIPT}},
                {ASKS_KNOB, false, {.action = LESSON_NEXT}},
                {ASKS_KNOB, false, {.action = LESSON_TURN, .argument = TURN_SOLVE}},
                {ASKS_NUMBER, false, {.action = LESSON_TURN, .argument = TURN_SOLVE}}};
    for (uint32_t i = 0; i < 2 * ARRAY_LENGTH(rows); i++) {
        uint64_t now = 5000;
        bool confirms = i % 2;
        restart(explained, rows[i / 2].beat);
        app->shell->wall = (Wall){.milliseconds = read_clock, .state = &now};
        if (rows[i / 2].is_in_run) type(&bench, "v");

        for (int k = 0; k < 4; k++, now += 400) {
            shell_act(app->shell, rows[i / 2].request);
            CU_ASSERT(draws(" again to ") && live_bench_is_legible(&bench));
        }
        now += 400;
        if (confirms) shell_act(app->shell, rows[i / 2].request);
        for (int k = 0; run_is_shown(app) && k < 50; k++) run_pass_time(app, 100, NULL);
        turn_complete(app);
        CU_ASSERT_FALSE(draws("Goal reached"));
        restart(explained, 0);
        answer_correctly(rows[i / 2].beat);

        CU_ASSERT_FALSE(draws("Goal reached") && confirms);
        CU_ASSERT(card_says(confirms ? "0 of 5 points" : "1 of 5 points"));
        end();
    }
}

static void a_task_is_open_until_it_is_won(void)
{
    restart(explained, ASKS_KNOB);
    type(&bench, "1");
    press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT(is_at(ASKS_KNOB) && draws(WARNING));

    type(&bench, "2");

    CU_ASSERT(!draws(WARNING));
    press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT(is_at(ASKS_KNOB + 1) && card_says("1 of 5 points"));
    end();
}

static void the_end_card_is_free_but_the_way_back_warns(void)
{
    restart(explained, ASKS_CHOICE);

    press(&bench, KEY_END);
    press(&bench, KEY_PAGE_UP);

    CU_ASSERT(is_at(ASKS_NUMBER + 2) && draws(WARNING));
    for (uint32_t beat = ASKS_CHOICE; beat <= ASKS_NUMBER; beat += 2) answer_correctly(beat);
    CU_ASSERT(card_says("5 of 5 points"));
    end();
}

static void a_link_past_a_question_warns_and_costs_nothing_yet(void)
{
    restart(explained, ASKS_CARDS + 1);
    CU_ASSERT(is_at(ASKS_CARDS) && draws(WARNING) && value_of("mine")->size == 0);
    CU_ASSERT(live_bench_is_legible(&bench));

    answer_correctly(ASKS_CARDS);
    restart(explained, ASKS_CARDS + 1);

    CU_ASSERT(is_at(ASKS_CARDS + 1) && card_says("2 of 5 points"));
    end();
}

static void a_confirmed_link_shows_the_answer(void)
{
    restart(explained, ASKS_CHOICE + 1);

    press(&bench, KEY_PAGE_DOWN);

    CU_ASSERT(is_at(ASKS_CHOICE + 1));
    restart(explained, ASKS_CHOICE);
    CU_ASSERT(draws("only for practice"));
    type(&bench, "2");
    CU_ASSERT(card_says("0 of 5 points"));
    end();
}

static void playing_past_a_task_in_the_details_skips_it(void)
{
    static const char script[] =
        CLUSTER "beat 'Start.' wait '1s' exercise { 'sum', question = 'How many?', answer = 42 }\n"
                "beat 'Later.' wait '2s' beat 'It is 42.' wait '2s'\n";
    for (int plays = 0; plays < 2; plays++) {
        restart(script, 1);

        lesson_open_run(app);
        frame(&bench);
        CU_ASSERT(run_is_shown(app) && draws(WARNING));
        if (plays) run_complete(app);
        if (plays) run_seek(app, 4 * SIM_SEC);
        frame(&bench);
        restart(script, 1);
        type(&bench, "42");
        press(&bench, KEY_RETURN);
        turn_complete(app);
        frame(&bench);

        CU_ASSERT(card_says(plays ? "0 of 1 " : "1 of 1 "));
        end();
    }
}

static void asking_again_keeps_the_first_answer(void)
{
    restart(LESSON, 0);
    type_at(PREDICTION, "1");
    restart(LESSON, PREDICTION);

    live_bench_click(&bench, LESSON_WORK, CARD_START_AGAIN);

    CU_ASSERT(lesson_screen_shot(&app->lesson.screen).is_open);
    type(&bench, "2");
    CU_ASSERT(draws("Correct.") && card_says("0 of 3 points"));
    end();
}

static void other_editions_and_seeds_keep_their_own_work(void)
{
    restart(LESSON, 0);
    type_at(PREDICTION, "2");

    restart(LESSON "exercise { 'new', question = 'And now?', answer = 1 }", PREDICTION);
    CU_ASSERT(draws("another edition") && !draws("your answer"));
    type(&bench, "1");
    attach(app, "mine.lua", LESSON, 7);
    lesson_show(app, PREDICTION);
    CU_ASSERT(draws("another seed") && !draws("your answer") && live_bench_is_legible(&bench));
    type(&bench, "1");

    restart(LESSON, 0);
    CU_ASSERT(card_says("1 of 3 points"));
    restart(LESSON "exercise { 'new', question = 'And now?', answer = 1 }", 0);
    CU_ASSERT(card_says("0 of 1 correct"));
    end();
}

static void work_outlives_an_edit_that_keeps_the_questions(void)
{
    restart(LESSON, 0);
    type_at(PREDICTION, "2");

    restart(LESSON "beat 'A new sentence.'", PREDICTION);

    CU_ASSERT(draws("your answer") && card_says("1 of 3 points"));

    restart(LESSON "exercise { 'new', question = 'And now?', answer = 1 }", PREDICTION);
    type(&bench, "1");
    restart(LESSON "beat 'A new sentence.'", PREDICTION);

    CU_ASSERT(draws("your answer") && card_says("1 of 3 points"));
    end();
}

static void a_damaged_or_full_store_is_reported(void)
{
    save(NULL, "mine", "{damaged");
    restart(LESSON, PREDICTION);
    CU_ASSERT(draws("cannot be read"));
    type_at(PREDICTION, "2");
    bool is_kept = false;
    for (size_t i = 1; i < ARRAY_LENGTH(memory.keys); i++)
        is_kept |= strcmp(text_chars(&memory.values[i]), "{damaged") == 0;
    CU_ASSERT(is_kept);

    memory.is_full = true;
    type_at(KNOB, "3");

    CU_ASSERT(draws("cannot be saved") && card_says("not saved"));
    CU_ASSERT_EQUAL(handed_in_points(), 2);
    end();
}

static void two_windows_share_their_first_answers(void)
{
    static App other;
    restart(LESSON, 0);
    attach(&other, "mine.lua", LESSON, 1);
    lesson_show(&other, PREDICTION);
    lesson_answer(&other, 2);
    app_close(&other);

    type_at(PREDICTION, "1");
    type_at(EXERCISE, "42");

    CU_ASSERT(card_says("2 of 3 points"));
    end();
}

static void a_reset_elsewhere_is_not_undone(void)
{
    restart(LESSON, 0);
    type_at(PREDICTION, "2");
    save(NULL, "mine", "");

    type_at(EXERCISE, "42");

    CU_ASSERT(card_says("not saved") && value_of("mine")->size == 0);
    end();
}

/* --- labs and free play --- */

static bool has_output(const char *words)
{
    return live_bench_has_output(&bench, words);
}

static void meet_goal(const char *key)
{
    char line[64];
    snprintf(line, sizeof(line), "redis-cli -c -p 7001 set %s 1", key);
    live_bench_enter(&bench, line);
    live_bench_enter(&bench, "");
}

static void a_lab_resumes_with_the_learners_commands(void)
{
    restart(lab, 0);
    meet_goal("a");
    live_bench_enter(&bench, "redis-cli -c -p 7000 set n 500");
    live_bench_click(&bench, LAB_ACTION_RESTART_GOAL, 0);
    live_bench_pass(&bench, 0);
    live_bench_enter(&bench, "redis-cli -c -p 7000 incrby n 76");

    restart(lab, 0);

    CU_ASSERT(draws("Store-b") && has_output("7001 set a 1") && !has_output("set n 500"));
    live_bench_enter(&bench, "redis-cli -c -p 7000 incr n");
    CU_ASSERT(has_output("(integer) 77"));
    live_bench_click(&bench, LESSON_WORK, CARD_OPEN);
    CU_ASSERT(draws("2 goals left") && lesson_position(app) == 1);
    CU_ASSERT_EQUAL(handed_in_points(), 1);
    press(&bench, KEY_END);
    CU_ASSERT(draws("Store-b") && has_output("(integer) 77"));
    end();
}

static void an_edited_lab_resumes_only_if_its_goals_are_still_met(void)
{
    Text edited = {0};
    restart(lab, 0);
    meet_goal("a");

    text_append(&edited, "%s-- edited", lab);
    restart(edited.chars, 0);
    CU_ASSERT(draws("Store-b"));
    strstr(edited.chars, "'1' end")[1] = '2';
    restart(edited.chars, 0);
    CU_ASSERT(draws("Store-a") && draws("another edition"));
    text_deinit(&edited);
    end();
}

static void a_skipped_goal_can_be_finished_later(void)
{
    restart(lab, 1);
    CU_ASSERT(draws("Store-b") && value_of("mine")->size == 0);
    meet_goal("b");
    meet_goal("c");
    restart(lab, 0);
    CU_ASSERT(draws("2 of 3 points") && !learner_is_done(app));
    live_bench_click(&bench, LESSON_PLAY, 0);
    press(&bench, 't');
    live_bench_enter(&bench, "echo afterwards");
    live_bench_click(&bench, LESSON_ALL_LESSONS, 0);

    live_bench_click(&bench, LESSON_WORK, CARD_FINISH_ROW);
    live_bench_pass(&bench, 0);
    meet_goal("a");

    CU_ASSERT_PTR_NULL(strstr(text_chars(value_of("mine")), "afterwards"));
    CU_ASSERT(card_says("3 of 3 points") && learner_is_done(app));
    live_bench_click(&bench, LESSON_WORK, CARD_START_AGAIN);
    live_bench_pass(&bench, 0);
    restart(lab, 0);
    CU_ASSERT(draws("Store-a") && !has_output("set a") && learner_is_done(app));
    end();
}

/* Reopens free play, and returns how many passes of the window's loop the replay of the saved work takes. */
static uint32_t restart_free_play(const char *link)
{
    uint32_t turns = 0;
    size_t size;
    char *script = script_read_file("scenarios/drills/" FREE_PLAY_FILE, &size);
    SIM_ASSERT(script != NULL);
    attach(app, FREE_PLAY_FILE, script, 1);
    free(script);
    if (link) learner_read_link(app, link);
    app_present(app, 0);
    CU_ASSERT_TRUE_FATAL(app->run.screen.is_endless);
    for (; learner_is_replaying(app); turns++) run_pass_time(app, 16, NULL);
    return turns;
}

static void free_play_resumes_in_turns_and_starts_again(void)
{
    Text link = {0};
    restart_free_play(NULL);
    run_command(app, (RunCommand){RUN_ISOLATE, 0, 0});
    go(&bench, 120 * SIM_SEC);
    press(&bench, 't');
    live_bench_enter(&bench, "redis-cli -h 10.0.0.2 echo kept");
    run_command(app, (RunCommand){RUN_CRASH, 2, 0});
    finish_command(&bench);
    frame(&bench);
    act(&bench, RUN_UNDO, 0);
    finish_command(&bench);

    CU_ASSERT(restart_free_play(NULL) > 3);

    CU_ASSERT(has_output("echo kept") && !has_output("pkill") && live_bench_is_legible(&bench));
    run_command(app, (RunCommand){RUN_ISOLATE, 1, 0});
    CU_ASSERT_EQUAL(app->model.islands.count, 3);
    learner_write_link(app, &link);
    live_bench_click(&bench, RUN_MENU, MENU_SETUP);
    shell_act(app->shell, (Hit){.action = RUN_SETUP_START});
    CU_ASSERT(!has_output("echo kept") && app->model.state.rules.count == 0);
    restart_free_play(text_chars(&link));
    CU_ASSERT_EQUAL(app->model.islands.count, 3);
    CU_ASSERT_EQUAL(restart_free_play(NULL), 0);
    text_deinit(&link);
    end();
}

static bool runs_release(const char *name)
{
    const Rules *rules = sim_host_rules(script_sim(app->source.script), 0);
    return strcmp(release_label(rules->release).chars, name) == 0;
}

/* The links and the progress of Slotscope 1.4 name no release. */
static void older_actions_keep_their_release_until_a_new_start(void)
{
    Text link = {0};
    WorkRecord older;
    restart_free_play(NULL);
    CU_ASSERT(runs_release("redis-8.12"));
    run_command(app, (RunCommand){RUN_ISOLATE, 0, 0});
    learner_write_link(app, &link);
    CU_ASSERT_TRUE_FATAL(work_parse(&older, text_chars(&link), &(Error){{0}}));
    work_set_version(&older, "1.4");
    text_clear(&link);
    work_write(&older, &link);

    restart_free_play(text_chars(&link));
    run_command(app, (RunCommand){RUN_ISOLATE, 1, 0});
    text_clear(&link);
    learner_write_link(app, &link);

    for (int is_linked = 0; is_linked < 2; is_linked++) {
        restart_free_play(is_linked ? text_chars(&link) : NULL);
        CU_ASSERT(runs_release("redis-7.0") && draws("Redis 7.0"));
        CU_ASSERT_EQUAL(script_edition(app->source.script), RULES_EDITION_FIRST);
        CU_ASSERT_EQUAL(app->model.islands.count, 3);
    }
    live_bench_click(&bench, RUN_MENU, MENU_SETUP);
    shell_act(app->shell, (Hit){.action = RUN_SETUP_START});
    CU_ASSERT(runs_release("redis-8.12") && draws("Redis 8.12"));
    CU_ASSERT_EQUAL(script_edition(app->source.script), RULES_EDITION);
    work_deinit(&older);
    text_deinit(&link);
    end();
}

static void a_restored_action_is_undone_with_its_printed_command(void)
{
    restart_free_play(NULL);
    run_command(app, (RunCommand){RUN_CRASH, 2, 0});
    frame(&bench);
    restart_free_play(NULL);

    frame(&bench);
    CU_ASSERT(app->source.by_hand.count > 0);
    press_with(&bench, 'z', MODIFIER_CTRL);
    live_bench_pass(&bench, 0);
    CU_ASSERT_EQUAL(app->source.by_hand.count, 0);
    end();
}

static void start_over_discards_restored_actions(void)
{
    restart_free_play(NULL);
    run_command(app, (RunCommand){RUN_CRASH, 2, 0});
    frame(&bench);
    CU_ASSERT_PTR_NULL(find_hit(&bench, RUN_SETUP_START, SETUP_UNCHANGED));
    restart_free_play(NULL);
    frame(&bench);

    click_on(&bench, RUN_SETUP_START, SETUP_UNCHANGED);
    live_bench_pass(&bench, 100);
    frame(&bench);

    CU_ASSERT_EQUAL(status(&bench, 2), PROCESS_RUNNING);
    CU_ASSERT_PTR_NULL(find_hit(&bench, RUN_SETUP_START, SETUP_UNCHANGED));
    end();
}

void test_learner_suite(void)
{
    CU_pSuite suite = CU_add_suite("the learner's work", NULL, NULL);
    CU_ADD_TEST(suite, answers_and_tries_survive_a_restart);
    CU_ADD_TEST(suite, the_end_key_marks_nothing_and_finish_leads_back);
    CU_ADD_TEST(suite, a_revealed_answer_gives_no_point);
    CU_ADD_TEST(suite, a_try_counts_if_the_learner_does_not_wait);
    CU_ADD_TEST(suite, the_run_screen_takes_and_reveals_answers_too);
    CU_ADD_TEST(suite, cards_resume_at_the_first_open_one);
    CU_ADD_TEST(suite, next_and_back_earn_nothing_in_lesson_8);
    CU_ADD_TEST(suite, next_goes_through_the_cards_and_warns_before_leaving);
    CU_ADD_TEST(suite, only_a_confirmed_jump_to_the_answer_costs_points);
    CU_ADD_TEST(suite, only_a_slow_second_request_gives_up_a_point);
    CU_ADD_TEST(suite, a_task_is_open_until_it_is_won);
    CU_ADD_TEST(suite, the_end_card_is_free_but_the_way_back_warns);
    CU_ADD_TEST(suite, a_link_past_a_question_warns_and_costs_nothing_yet);
    CU_ADD_TEST(suite, a_confirmed_link_shows_the_answer);
    CU_ADD_TEST(suite, playing_past_a_task_in_the_details_skips_it);
    CU_ADD_TEST(suite, asking_again_keeps_the_first_answer);
    CU_ADD_TEST(suite, other_editions_and_seeds_keep_their_own_work);
    CU_ADD_TEST(suite, work_outlives_an_edit_that_keeps_the_questions);
    CU_ADD_TEST(suite, a_damaged_or_full_store_is_reported);
    CU_ADD_TEST(suite, two_windows_share_their_first_answers);
    CU_ADD_TEST(suite, a_lab_resumes_with_the_learners_commands);
    CU_ADD_TEST(suite, a_reset_elsewhere_is_not_undone);
    CU_ADD_TEST(suite, an_edited_lab_resumes_only_if_its_goals_are_still_met);
    CU_ADD_TEST(suite, a_skipped_goal_can_be_finished_later);
    CU_ADD_TEST(suite, free_play_resumes_in_turns_and_starts_again);
    CU_ADD_TEST(suite, older_actions_keep_their_release_until_a_new_start);
    CU_ADD_TEST(suite, start_over_discards_restored_actions);
    CU_ADD_TEST(suite, a_restored_action_is_undone_with_its_printed_command);
}
