/* test_author.c -- an author in the window: a new scenario, reloading, the banner with an error, and saving a run. */
#include "tests/viz/desktop.h"

#include "tests/support/script_run.h"
#include "viz/app/learner.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void test_author_suite(void);

#define CLUSTER      "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
#define CRASH(title) "title '" title "'\n" CLUSTER "wait '2s'\nc.n1:kill()\nwait '4s'\n"
#define LESSON(second)                                                                             \
    CLUSTER "beat 'One.' wait '10ms'\npredict { 'Which?', choices = { 'a', 'b' }, answer = 1 }\n"  \
            "wait '10ms' " second "\nwait '10ms' beat 'Last.' wait '10ms'\n"

static App *open_file(const char *text)
{
    desktop_begin();
    CU_ASSERT_FATAL(start_choose_file(&desktop.start, desktop_put("my.lua", text)));
    shell_frame(&desktop.shell);
    return desktop.start.run;
}

static void pause_at(App *app, SimTime time)
{
    app->ui.paused = true;
    run_return_to(app, time);
    desktop_pass(30);
}

static void save(const char *text)
{
    desktop_put("my.lua", text);
    desktop_pass(4);
}

static void type_text(const char *text)
{
    for (; *text; text++) desktop_give((Input){.kind = INPUT_TEXT, .text = {*text}});
}

static void press_ctrl(uint32_t key)
{
    desktop_give((Input){.kind = INPUT_KEY, .key = key, .modifiers = MODIFIER_CTRL});
    shell_frame(&desktop.shell);
}

static bool file_has(const char *name, const char *part)
{
    size_t size;
    char *text = script_read_file(desktop_path(name), &size);
    bool has = text && strstr(text, part);
    free(text);
    return has;
}

/* --- reloading --- */

static void every_way_of_saving_reloads_at_the_same_moment(void)
{
    char other[sizeof(desktop.path)];
    App *app = open_file(CRASH("First"));
    pause_at(app, 3500 * SIM_MS);
    type_text("s");

    save(CRASH("In place"));
    CU_ASSERT(desktop_shows("In place") && desktop_shows("Reloaded just now"));
    snprintf(other, sizeof(other), "%s", desktop_put("my.lua~", CRASH("Renamed!")));
    CU_ASSERT_EQUAL(rename(other, desktop_path("my.lua")), 0);
    desktop_pass(4);
    CU_ASSERT(desktop_shows("Renamed!"));
    save("");
    CU_ASSERT(desktop_shows("Renamed!") && !desktop_shows("missing"));
    save(CRASH("After empty"));
    CU_ASSERT(desktop_shows("After empty"));
    unlink(desktop_path("my.lua"));
    desktop_pass(30);
    CU_ASSERT(desktop_shows("After empty") && desktop_shows("my.lua is missing or empty"));
    save(CRASH("Back"));

    CU_ASSERT(desktop_shows("\"Back\"") && !desktop_shows("missing"));
    CU_ASSERT(app->time == 3500 * SIM_MS && app->ui.paused && app->ui.has_panel);
    desktop_end();
}

static void a_shorter_script_ends_at_its_own_end(void)
{
    App *app = open_file(CRASH("Long"));
    pause_at(app, 5 * SIM_SEC);
    save(CLUSTER "wait '1s'\n");
    CU_ASSERT(app->time == SIM_SEC && source_end(&app->source) == SIM_SEC && !run_is_busy(app));

    CU_ASSERT_FALSE(run_screen_is_end(&app->run.screen));
    save(CRASH("Long"));
    CU_ASSERT_EQUAL(app->time, 5 * SIM_SEC);
    pause_at(app, SIM_TIME_MAX);

    save(CRASH("Long") "wait '1s'");

    CU_ASSERT(app->time == 7 * SIM_SEC && run_screen_is_end(&app->run.screen));
    desktop_end();
}

static void a_syntax_error_keeps_the_last_run(void)
{
    App *app = open_file(CRASH("Good"));
    pause_at(app, SIM_SEC);
    save(CLUSTER "local = 3\n");
    CU_ASSERT(desktop_shows("my.lua:2:") && desktop_shows("local = 3") && desktop_shows("Good"));

    save(CRASH("Good"));

    CU_ASSERT(!desktop_shows("my.lua:2:") && app->time == SIM_SEC && !app->file.is_edited);
    desktop_end();
}

/* The desktop's clock advances with each reading, so a slice of work is a fixed number of steps. */
static void an_endless_loop_does_not_block(void)
{
    App *app = open_file(CRASH("Good"));
    save(CLUSTER "while true do end\n");
    CU_ASSERT(desktop_shows("my.lua:2:") && desktop_shows("steps"));
    save(CLUSTER "while true do wait '1s' end\n");
    CU_ASSERT(app->source.status == SCRIPT_RUNNING && source_end(&app->source) < 600 * SIM_SEC);
    save(LESSON("beat 'Two.'"));
    lesson_go_to(app, 3);

    save(LESSON("while true do wait '1s' end"));

    CU_ASSERT(desktop_shows("Last.") && source_end(&desktop.start.reload.next) < 60 * SIM_SEC);
    desktop_pass(700);
    CU_ASSERT(desktop_shows("my.lua:4:") && desktop_shows("minutes"));
    save(LESSON("beat 'Zwei.'"));
    CU_ASSERT(desktop_shows("Last.") && !desktop_shows("my.lua:4:"));
    desktop_end();
}

static void a_lesson_returns_to_its_beat_and_records_no_work(void)
{
    glob_t found;
    App *app = open_file(LESSON("beat 'Two.'"));
    save(LESSON("beat 'Zwei.'"));
    lesson_go_to(app, 1);
    shell_frame(&desktop.shell);
    type_text("1");
    CU_ASSERT_EQUAL(app->lesson.screen.predictions.count, 1);
    lesson_go_to(app, 2);
    while (!desktop_shows("Zwei.")) desktop_key(KEY_RIGHT);
    uint32_t beat = app->lesson.screen.beat;

    save(LESSON("beat 'Deux.'"));

    CU_ASSERT(desktop_shows("Deux.") && app->lesson.screen.beat == beat);
    desktop_close_run();
    CU_ASSERT_EQUAL(glob(desktop_path("state/work/*"), 0, NULL, &found), GLOB_NOMATCH);
    desktop_end();
}

/* --- the banner --- */

static void an_error_is_shown_before_playback_reaches_it(void)
{
    App *app = open_file(CLUSTER "wait '9s'\nc.n1:restrat()\n");
    app->ui.paused = true;
    desktop_pass(100);
    CU_ASSERT(app->time < SIM_SEC && desktop_shows("my.lua:3:") && desktop_shows("c.n1:restrat()"));
    CU_ASSERT(desktop_shows("at 9.0"));

    save(CLUSTER "beat 'One.' wait '1s' beat 'Two.'\nwait '9s'\nc.n1:restrat()\n");
    desktop_pass(8);

    CU_ASSERT(desktop_shows("One.") && desktop_shows("my.lua:4:"));
    desktop_end();
}

static void the_end_card_names_a_failed_expectation(void)
{
    App *app = open_file(CRASH("x") "expect(false, 'aardvark') expect(true, 'zebra')");
    CU_ASSERT_FALSE(desktop_shows("aardvark"));
    pause_at(app, SIM_TIME_MAX);
    CU_ASSERT(run_screen_episode(&app->run.screen)->kind == EPISODE_END);
    CU_ASSERT(desktop_shows("aardvark") && !desktop_shows("zebra"));
    CU_ASSERT_PTR_NOT_NULL(
        diagram_find(&app->lesson.screen.page, OBJECT_SHAPE, HOST_NONE, "failed expectation"));

    shell_act(&desktop.shell, (Hit){.action = DOCK_ACTION_MOMENT,
                                    .argument = (int64_t)app->lesson.screen.banner.moment});

    CU_ASSERT(app->time == 6 * SIM_SEC && !run_screen_is_end(&app->run.screen));
    CU_ASSERT(desktop_shows("aardvark"));
    desktop_end();
}

static void the_end_card_gives_values_warnings_and_results(void)
{
    App *app = open_file(CLUSTER "wait '1s' expect(c:owner(0) == 'n1') report('okapi', 4242)");
    pause_at(app, SIM_TIME_MAX);
    const Banner *banner = &app->lesson.screen.banner;
    CU_ASSERT(desktop_shows("4242"));
    CU_ASSERT(strstr(banner->detail.text, "never equals a string") && !banner->is_neutral);
    CU_ASSERT_PTR_NOT_NULL(strstr(banner->detail.text, "at 1 s: c:owner(0) is n1"));

    save(CLUSTER "wait '1s' expect(c:owner(0) == c.n1) report('okapi', 4243)");
    desktop_pass(30);

    CU_ASSERT(desktop_shows("1 of 1") && desktop_shows("4243") && banner->is_neutral);
    CU_ASSERT_PTR_NOT_NULL(strstr(banner->detail.text, "Before your edit: okapi = 4242"));

    save(CLUSTER "c.n1:kill() c:reshard { slots = 1, from = c.n1, to = c.n2 } wait '1s'");
    desktop_pass(30);
    pause_at(app, SIM_TIME_MAX);

    CU_ASSERT(desktop_shows("has ended with warnings") && desktop_shows("reshard failed"));
    desktop_end();
}

static void a_save_gives_its_verdict_at_any_moment(void)
{
    App *app = open_file(CRASH("x"));
    const ScriptPanel *panel = &app->run.screen.script;
    pause_at(app, SIM_SEC);
    run_show_panel(app, DOCK_SOURCE);
    save(CRASH("x") "expect(true)");
    for (int i = 0; i < 1000; i++) shell_work(&desktop.shell);
    CU_ASSERT(desktop_shows("1 of 1 passed"));

    save(CLUSTER "local = 'gnu'\n");
    CU_ASSERT(desktop_shows("my.lua:2:") && panel->lines.count == 2);
    CU_ASSERT(panel->lines.items[1].has_failed && strstr(panel->text.chars, "gnu"));

    pause_at(app, SIM_TIME_MAX);
    save("wait '1s'\nwhile true do wait '10s' end");
    for (int i = 0; i < 5000 && !app->file.refusal.is_overdue; i++) desktop_pass(1);
    CU_ASSERT(app->file.refusal.is_overdue);
    CU_ASSERT(desktop_shows("my.lua:2:") && desktop_shows("wait_until"));
    desktop_end();
}

static void a_version_with_an_error_does_not_lose_the_moment(void)
{
    App *app = open_file(CRASH("x"));
    pause_at(app, 3 * SIM_SEC);

    save("cluster { node_timout = '1s' }");
    desktop_pass(10);
    save(CRASH("y"));
    desktop_pass(10);

    CU_ASSERT(app->time >= 3 * SIM_SEC);
    desktop_end();
}

/* --- files --- */

static void saving_a_run_overwrites_nothing_unasked(void)
{
    App *app = open_file(CRASH("Mine"));
    ScriptPanel *panel = &app->run.screen.script;
    pause_at(app, SIM_SEC);
    run_command(app, (RunCommand){RUN_FREEZE, 2, 0});
    desktop_pass(10);
    desktop_put("old.lua", "-- old");

    press_ctrl('s');
    edit_set(&panel->name, desktop_path("my.lua"));
    desktop_key(KEY_RETURN);
    desktop_key(KEY_RETURN);
    CU_ASSERT(panel->is_naming && !file_has("my.lua", "freeze"));
    edit_set(&panel->name, desktop_path("ol"));
    type_text("d");
    desktop_key(KEY_RETURN);
    CU_ASSERT(file_has("old.lua", "-- old") && strstr(panel->notice.chars, "exists"));
    desktop_key(KEY_RETURN);

    CU_ASSERT(file_has("old.lua", "c.n3:freeze()") && !panel->is_naming);
    shell_act(&desktop.shell, (Hit){.action = RUN_COPY_SCRIPT});
    CU_ASSERT(file_has("old.lua", text_chars(&desktop.shell.copied)) &&
              desktop.shell.copied.size > 0);

    shell_act(&desktop.shell, (Hit){.action = RUN_OPEN_SAVED});
    desktop_pass(4);
    CU_ASSERT(strstr(app->source.name, "old.lua") && app->source.by_hand.count == 0);
    desktop_put("old.lua", CRASH("Edited"));
    desktop_pass(4);
    CU_ASSERT(desktop_shows("Edited"));
    desktop_end();
}

static void going_back_warns_before_it_discards_actions(void)
{
    App *app = open_file(CRASH("Mine"));
    pause_at(app, SIM_SEC);
    run_command(app, (RunCommand){RUN_FREEZE, 2, 0});
    desktop_pass(10);

    desktop_key(KEY_ESCAPE);
    CU_ASSERT(desktop.start.run == app && desktop_shows("actions are not saved"));
    desktop_key(KEY_ESCAPE);

    CU_ASSERT_PTR_NULL(desktop.start.run);
    desktop_end();
}

static void the_start_screen_creates_a_scenario(void)
{
    char before[4096];
    desktop_begin();
    start_show_shipped(&desktop.start, START_NEW);
    CU_ASSERT_FATAL(getcwd(before, sizeof(before)) && chdir(desktop.folder) == 0);
    desktop_put("my-crash.lua", "-- old");

    CU_ASSERT(desktop_key(KEY_RETURN));

    CU_ASSERT(file_has("my-crash.lua", "-- old") && file_has("my-crash-2.lua", "kill()"));
    CU_ASSERT(desktop_shows("Open in editor") && desktop.start.run->file.is_watched);
    CU_ASSERT_EQUAL(chdir(before), 0);
    desktop_end();
}

void test_author_suite(void)
{
    CU_pSuite suite = CU_add_suite("author", NULL, NULL);
    CU_ADD_TEST(suite, every_way_of_saving_reloads_at_the_same_moment);
    CU_ADD_TEST(suite, a_shorter_script_ends_at_its_own_end);
    CU_ADD_TEST(suite, a_syntax_error_keeps_the_last_run);
    CU_ADD_TEST(suite, an_endless_loop_does_not_block);
    CU_ADD_TEST(suite, a_lesson_returns_to_its_beat_and_records_no_work);
    CU_ADD_TEST(suite, an_error_is_shown_before_playback_reaches_it);
    CU_ADD_TEST(suite, the_end_card_names_a_failed_expectation);
    CU_ADD_TEST(suite, the_end_card_gives_values_warnings_and_results);
    CU_ADD_TEST(suite, a_save_gives_its_verdict_at_any_moment);
    CU_ADD_TEST(suite, a_version_with_an_error_does_not_lose_the_moment);
    CU_ADD_TEST(suite, saving_a_run_overwrites_nothing_unasked);
    CU_ADD_TEST(suite, going_back_warns_before_it_discards_actions);
    CU_ADD_TEST(suite, the_start_screen_creates_a_scenario);
}
