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
    desktop_give((Input){.kind = INPUT_TEXT, .text = "1", .is_repeat = true});
    CU_ASSERT_EQUAL(app->lesson.screen.predictions.count, 0);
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
    CU_ASSERT_PTR_NOT_NULL(diagram_find(&app->lesson.screen.surface.page, OBJECT_SHAPE, HOST_NONE,
                                        "failed expectation"));

    shell_act(&desktop.shell, (Hit){.action = DOCK_ACTION_MOMENT,
                                    .argument = (int64_t)app->lesson.screen.surface.banner.moment});

    CU_ASSERT(app->time == 6 * SIM_SEC && !run_screen_is_end(&app->run.screen));
    CU_ASSERT(desktop_shows("aardvark"));
    desktop_end();
}

static void the_end_card_gives_values_warnings_and_results(void)
{
    App *app = open_file(CLUSTER "wait '1s' expect(c:owner(0) == 'n1') report('okapi', 4242)");
    pause_at(app, SIM_TIME_MAX);
    const Banner *banner = &app->lesson.screen.surface.banner;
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

static void a_fault_that_stops_an_operation_is_no_script_error(void)
{
    static const char *const faults[] = {"c.n1:kill()", "c.n2:kill()", "isolate(c.n2)"};
    for (size_t i = 0; i < ARRAY_LENGTH(faults); i++) {
        char script[400];
        snprintf(script, sizeof(script),
                 "local c = cluster { primaries = 3, keys = 3000, formed = true } wait '1s'\n"
                 "spawn(function() wait '100ms' %s wait '70s' end)\n"
                 "c:reshard { slots = 900, from = c.n1, to = c.n2 } wait '1s'\n",
                 faults[i]);
        App *app = open_file(script);
        const Banner *banner = &app->lesson.screen.surface.banner;
        uint32_t count;
        run_complete(app);
        script_warnings(app->source.script, &count);
        pause_at(app, SIM_SEC / 2);
        CU_ASSERT(count > 0 && !banner->title.text[0]);
        pause_at(app, SIM_TIME_MAX);
        CU_ASSERT(!banner->title.text[0] && desktop_shows("stop"));
        desktop_end();
    }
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
    desktop_give((Input){.kind = INPUT_KEY, .key = KEY_RETURN, .is_repeat = true});
    desktop_give(
        (Input){.kind = INPUT_KEY, .key = 's', .modifiers = MODIFIER_CTRL, .is_repeat = true});
    CU_ASSERT(file_has("old.lua", "-- old"));
    desktop_key(KEY_RETURN);

    CU_ASSERT(file_has("old.lua", "find(\"n3\"):freeze()") && !panel->is_naming);
    CU_ASSERT(shell_may_leave(&desktop.shell));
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

/* --- no action is lost unasked --- */

static void perform(App *app, ViewAction action, HostId host, int64_t argument)
{
    run_command(app, (RunCommand){action, host, argument});
    for (int i = 0; i < 3 || app->run.pending.action || learner_is_replaying(app); i++) {
        run_pass_time(app, 0, NULL);
        shell_frame(app->shell);
    }
}

/* Returns a bit for each host that the user has crashed in this run. */
static uint32_t crashed(const App *app)
{
    uint32_t hosts = 0;
    for (uint32_t i = 0; i < app->source.by_hand.count; i++) {
        const HandCommand *entry = &app->source.by_hand.items[i];
        if (!entry->is_line &&
            sim_host_status(script_sim(app->source.script), entry->command.host) == PROCESS_DEAD)
            hosts |= 1U << entry->command.host;
    }
    return hosts;
}

static void every_way_of_leaving_asks_first(void)
{
    static const Input ways[] = {{.kind = INPUT_TEXT, .text = "q"},
                                 {.kind = INPUT_QUIT},
                                 {.kind = INPUT_KEY, .key = 'c', .modifiers = MODIFIER_CTRL},
                                 {.kind = INPUT_KEY, .key = KEY_ESCAPE},
                                 {.kind = INPUT_DROP, .pasted = "missing.lua"}};
    for (size_t i = 0; i < ARRAY_LENGTH(ways); i++) {
        Input held = ways[i];
        held.is_repeat = true;
        perform(open_file(CRASH("Mine")), RUN_CRASH, 2, 0);
        desktop_give(ways[i]);
        desktop_pass(100); /* an old warning is no consent */
        desktop_give(ways[i]);
        if (binding_key(&held) != KEY_NONE) desktop_give(held);
        CU_ASSERT(desktop.start.run && !desktop.shell.wants_quit && desktop_shows("not saved"));

        desktop_give(ways[i]);

        CU_ASSERT(!desktop.start.run || desktop.shell.wants_quit);
        desktop_end();
    }
}

static void undo_restores_the_actions_from_before_a_reload(void)
{
    App *app = open_file(CRASH("First"));
    pause_at(app, SIM_SEC);
    perform(app, RUN_CRASH, 2, 0);
    save(CRASH("Second"));
    CU_ASSERT(crashed(app) == 0 && desktop_shows("Undo restores"));
    desktop_give((Input){.kind = INPUT_TEXT, .text = "q"});
    CU_ASSERT(!desktop.shell.wants_quit && desktop_shows("not saved"));
    desktop_key(KEY_ESCAPE);
    CU_ASSERT_FATAL(desktop.start.run == app && !desktop_shows("not saved"));
    save(CRASH("Third"));
    perform(app, RUN_CRASH, 3, 0);

    perform(app, RUN_UNDO, HOST_NONE, 0);
    CU_ASSERT(crashed(app) == 0 && desktop_shows("Third"));
    perform(app, RUN_UNDO, HOST_NONE, 0);

    CU_ASSERT_EQUAL(crashed(app), 1U << 2);
    CU_ASSERT(desktop_shows("First"));
    desktop_end();
}

static App *open_free_play(void)
{
    if (desktop.start.run) desktop_close_run();
    CU_ASSERT_FATAL(start_choose_free_play(&desktop.start, FREE_PLAY_FILE));
    return desktop.start.run;
}

static void new_runs_of_free_play_keep_the_earlier_ones(void)
{
    desktop_begin();
    for (HostId host = 0; host < 3; host++) {
        free_play_introduce(open_free_play()); /* as a click on the start screen does */
        perform(desktop.start.run, RUN_CRASH, host, 0);
        CU_ASSERT(crashed(desktop.start.run) == 1U << host && shell_may_leave(&desktop.shell));
    }
    App *app = open_free_play();
    desktop_pass(20);

    for (uint32_t host = 4; host >= 2; host--) {
        perform(app, RUN_UNDO, HOST_NONE, UNDO_TO_BACKUP);
        CU_ASSERT_EQUAL(crashed(app), 1U << host % 3);
    }
    free_play_start(app, true);
    perform(app, RUN_UNDO, HOST_NONE, 0);

    CU_ASSERT_EQUAL(crashed(app), 1U << 2);
    desktop_end();
}

static void two_windows_keep_the_actions_of_both(void)
{
    desktop_begin();
    App *first = open_free_play();
    App *second =
        app_create(first->source.name, &(AppOptions){.source.seed = first->source.options.seed},
                   &(Error){{0}});
    LearnerStore store = learner_store(first);
    learner_attach(second, &store);
    app_resize(second, 1280, 720, 1);
    app_present(second, 0);
    app_frame(second, &desktop.shell.metrics);
    for (HostId host = 0; host < 4; host++) perform(host % 2 ? second : first, RUN_CRASH, host, 0);
    app_destroy(&second);

    App *app = open_free_play();
    desktop_pass(20);
    CU_ASSERT_EQUAL(crashed(app), 0xA);
    perform(app, RUN_UNDO, HOST_NONE, UNDO_TO_BACKUP);
    CU_ASSERT_EQUAL(crashed(app), 0x5);
    desktop_end();
}

static void a_name_does_not_make_a_file_a_built_in_one(void)
{
    const char *names[] = {FREE_PLAY_FILE, EMPTY_NODES_FILE, course_get()->lessons[0].file};
    desktop_begin();
    perform(open_free_play(), RUN_CRASH, 1, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        desktop_close_run();
        CU_ASSERT_FATAL(start_choose_file(&desktop.start, desktop_put(names[i], CRASH("Mine"))));
        const App *app = desktop.start.run;
        desktop_pass(5);
        CU_ASSERT(app->file.is_watched && !app->run.screen.is_endless && crashed(app) == 0);
        CU_ASSERT_EQUAL(app->lesson.screen.course.number, 0);
    }
    desktop_end();
}

static void a_note_stays_text(void)
{
    App *app = open_file(CRASH("Mine"));
    pause_at(app, SIM_SEC);
    edit_set(&app->remark, "2*n1*3");
    perform(app, RUN_ADD_NOTE, HOST_NONE, 0);
    desktop_pass(2);
    CU_ASSERT(desktop_shows("2*n1*3"));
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
    CU_ADD_TEST(suite, a_fault_that_stops_an_operation_is_no_script_error);
    CU_ADD_TEST(suite, a_save_gives_its_verdict_at_any_moment);
    CU_ADD_TEST(suite, a_version_with_an_error_does_not_lose_the_moment);
    CU_ADD_TEST(suite, saving_a_run_overwrites_nothing_unasked);
    CU_ADD_TEST(suite, going_back_warns_before_it_discards_actions);
    CU_ADD_TEST(suite, every_way_of_leaving_asks_first);
    CU_ADD_TEST(suite, undo_restores_the_actions_from_before_a_reload);
    CU_ADD_TEST(suite, new_runs_of_free_play_keep_the_earlier_ones);
    CU_ADD_TEST(suite, two_windows_keep_the_actions_of_both);
    CU_ADD_TEST(suite, a_name_does_not_make_a_file_a_built_in_one);
    CU_ADD_TEST(suite, a_note_stays_text);
    CU_ADD_TEST(suite, the_start_screen_creates_a_scenario);
}
