/* test_branch_screen.c -- two futures side by side: F forks the run, both go on together, and what differs is told. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "viz/app/shell/bindings.h"
#include "viz/scene/panel.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

void test_branch_screen_suite(void);

/* n1 dies, and n5 takes over. Whoever kills a second primary before that leaves no majority. */
static const char one_dies[] =
    "local c = cluster { primaries = setting('primaries', 3), replicas = 1, node_timeout = '2s',\n"
    "                    formed = true }\n"
    "c:client { name = 'shop', rate = 20 }\n"
    "wait '4s'\n"
    "c.n1:kill()\n"
    "wait '6s'\n"
    "c.n1:restart()\n"
    "wait '30s'\n";

static void finish(Bench *bench)
{
    while (branch_works(&bench->app)) branch_work(&bench->app);
    frame(bench);
}

/* At 5 s, with n2 selected: what the list says first. */
static void fork_by_keys(Bench *bench, const char *keys)
{
    bench_open_at(bench, one_dies, 5 * SIM_SEC);
    bench->app.ui.selected = 1;
    press(bench, 'f');
    CU_ASSERT_TRUE(shell_top(bench->app.shell).kind == &what_if_screen_kind);
    CU_ASSERT_TRUE(draw_occurs(&bench->app.list, "n2 crashes") == 1);
    type(bench, keys);
    CU_ASSERT_PTR_NOT_NULL_FATAL(bench->app.branches);
    finish(bench);
}

static const char *value_of(const BranchScreen *picture, const char *name, uint32_t side)
{
    for (uint32_t i = 0; i < picture->rows.count; i++)
        if (strcmp(picture->rows.items[i].name, name) == 0)
            return picture->rows.items[i].values[side];
    return "";
}

static void one_past_has_two_futures(void)
{
    Bench bench;
    fork_by_keys(&bench, "1");
    const BranchScreen *picture = &bench.app.branches->picture;
    Text words = {0};
    CU_ASSERT_TRUE(picture->is_whole);
    CU_ASSERT_EQUAL(picture->fork, 5 * SIM_SEC);
    CU_ASSERT_TRUE_FATAL(picture->differences.count > 1);
    CU_ASSERT_EQUAL(picture->differences.items[0].time, 5 * SIM_SEC);
    CU_ASSERT_EQUAL(picture->differences.items[0].side, 1);
    branch_screen_difference_words(picture, 0, &words);
    CU_ASSERT_STRING_EQUAL(text_chars(&words), "n2 is killed (kill -9)");
    CU_ASSERT_STRING_EQUAL(value_of(picture, "Slots served at the end", 0), "100%");
    CU_ASSERT_STRING_EQUAL(value_of(picture, "Failovers", 0), "1");
    CU_ASSERT_STRING_EQUAL(value_of(picture, "Failovers", 1),
                           "1"); /* n1 comes back, and is a vote */
    /* The run of the app is as it was. */
    CU_ASSERT_EQUAL(source_end(&bench.app.source), 5 * SIM_SEC);
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_PTR_NULL(bench.app.branches);
    CU_ASSERT_EQUAL(bench.app.time, 5 * SIM_SEC);
    CU_ASSERT_EQUAL(status(&bench, 1), PROCESS_RUNNING);
    text_deinit(&words);
    bench_close(&bench);
}

/* A slot whose target dies is not served; one that migrates as planned is. */
static void the_picture_has_the_numbers_of_fork(void)
{
    static const char source[] =
        "local c = cluster { primaries = 3, node_timeout = '60s', formed = true }\n"
        "c:client { name = 'shop', rate = 20, keys = '{06S}:{1..9}', mix = { get = 1 } }\n"
        "wait '1s' c.n2:call('CLUSTER', 'SETSLOT', 0, 'IMPORTING', c.n1:id())\n"
        "c.n1:call('CLUSTER', 'SETSLOT', 0, 'MIGRATING', c.n2:id())\n"
        "wait(c.n2:status() == 'running' and '2s' or '1s')\n"
        "wait(c.n2:status() == 'running' and '1.03s' or '4.07s')\n";
    Bench bench;
    Error err = {{0}};
    FutureChange change = {.at = 2 * SIM_SEC, .lua = "c.n2:kill()", .ends_with_scripts = true};
    bench_open(&bench, source);
    CU_ASSERT_TRUE_FATAL(branch_open(&bench.app, &change, SIM_TIME_MAX, &err));
    finish(&bench);
    const BranchScreen *picture = &bench.app.branches->picture;
    const BranchDiff *parting = &bench.app.branches->parting;
    Text without = {0};
    number_append(numbers_find(&parting->second, "outage_s")->value, &without);
    text_append(&without, " s");
    CU_ASSERT_EQUAL(picture->end / (10 * SIM_MS), 707); /* where the later script ends */
    CU_ASSERT_STRING_EQUAL(value_of(picture, "Outage", 0), "0 s");
    CU_ASSERT_STRING_EQUAL(value_of(picture, "Outage", 1), text_chars(&without));
    CU_ASSERT_STRING_EQUAL(value_of(picture, "Time with unserved slots", 0), "0 s");
    CU_ASSERT_EQUAL(strncmp(value_of(picture, "Time with unserved slots", 1), "5.07", 4), 0);
    CU_ASSERT_EQUAL(picture->sides[0].states.count, 1);
    CU_ASSERT_TRUE(picture->sides[1].states.items[0].is_bad);
    text_deinit(&without);
    bench_close(&bench);
}

/* Said only because the state at the end leaves no other way. */
static void a_lost_majority_is_the_reason(void)
{
    Bench bench;
    bench_open_at(&bench, one_dies, 5 * SIM_SEC);
    type(&bench, "f6c.n2:kill() wait \"8s\" c.n1:kill()");
    press(&bench, KEY_RETURN);
    CU_ASSERT_PTR_NOT_NULL_FATAL(bench.app.branches);
    finish(&bench);
    const BranchScreen *picture = &bench.app.branches->picture;
    CU_ASSERT_TRUE(picture->is_reason);

    CU_ASSERT_PTR_NOT_NULL(strstr(picture->reason, "Two of the three primaries"));
    CU_ASSERT_PTR_NOT_NULL(strstr(picture->reason, "Only *n3* is left"));
    CU_ASSERT_STRING_EQUAL(value_of(picture, "Slots served at the end", 1), "0%");
    bench_close(&bench);
}

static void nothing_differs_when_nothing_is_changed(void)
{
    Bench bench;
    fork_by_keys(&bench, "1");
    FutureChange change = {.at = 5 * SIM_SEC, .lua = "say 'hello'"};
    branch_try(&bench.app, &change);
    finish(&bench);
    const BranchScreen *picture = &bench.app.branches->picture;
    CU_ASSERT_EQUAL(picture->differences.count, 0);
    for (uint32_t i = 0; i < picture->rows.count; i++)
        CU_ASSERT_FALSE(picture->rows.items[i].differs);
    CU_ASSERT_STRING_EQUAL(picture->reason, "The two branches are identical.");
    bench_close(&bench);
}

static void the_titles_say_which_branch_has_the_later_actions(void)
{
    Bench bench;
    bench_open_at(&bench, one_dies, 8 * SIM_SEC);
    bench.app.ui.selected = 2;
    press(&bench, 'k');
    run_seek(&bench.app, 5 * SIM_SEC);
    bench.app.ui.selected = 1;
    press(&bench, 'f');
    type(&bench, "1");
    CU_ASSERT_PTR_NOT_NULL_FATAL(bench.app.branches);
    finish(&bench);

    BranchScreen *picture = &bench.app.branches->picture;
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "your later actions"), 1);
    branch_screen_seek(picture, 9 * SIM_SEC);
    CU_ASSERT_EQUAL(picture->sides[0].model.state.hosts.items[2].status, PROCESS_DEAD);
    CU_ASSERT_EQUAL(picture->sides[1].model.state.hosts.items[2].status, PROCESS_RUNNING);
    bench_close(&bench);
}

/* Its time is that of the fault, and the script's own restart still works. */
static void a_fault_comes_later(void)
{
    Bench bench;
    fork_by_keys(&bench, "3");
    const BranchScreen *picture = &bench.app.branches->picture;
    CU_ASSERT_STRING_EQUAL(picture->sides[1].title, "n1 crashes 1 s later");
    CU_ASSERT_EQUAL(picture->fork, 4 * SIM_SEC);
    branch_screen_seek(&bench.app.branches->picture, 4500 * SIM_MS);
    CU_ASSERT_EQUAL(picture->sides[0].model.state.hosts.items[0].status, PROCESS_DEAD);
    CU_ASSERT_EQUAL(picture->sides[1].model.state.hosts.items[0].status, PROCESS_RUNNING);
    branch_screen_seek(&bench.app.branches->picture, 5500 * SIM_MS);
    CU_ASSERT_EQUAL(picture->sides[1].model.state.hosts.items[0].status, PROCESS_DEAD);
    branch_screen_seek(&bench.app.branches->picture, 11 * SIM_SEC);
    CU_ASSERT_EQUAL(picture->sides[1].model.state.hosts.items[0].status, PROCESS_RUNNING);
    CU_ASSERT_EQUAL(bench.app.branches->runs[1].source.status, SCRIPT_FINISHED);
    bench_close(&bench);
}

static void a_shutdown_comes_later(void)
{
    static const char *const ways[] = {"c.n1:terminate()", "c.n1:call('SHUTDOWN')",
                                       "terminal 'redis-cli -h n1 shutdown'"};
    for (size_t i = 0; i < ARRAY_LENGTH(ways); i++) {
        Bench bench;
        char script[200];
        snprintf(script, sizeof(script),
                 "local c = cluster { primaries = 3, formed = true } wait '4s' %s wait '6s'",
                 ways[i]);
        bench_open_at(&bench, script, 5 * SIM_SEC);
        bench.app.ui.selected = 1;

        type(&bench, "f3");
        CU_ASSERT_PTR_NOT_NULL_FATAL(bench.app.branches);
        finish(&bench);

        BranchScreen *picture = &bench.app.branches->picture;
        CU_ASSERT_EQUAL(picture->fork, 4 * SIM_SEC);
        branch_screen_seek(picture, 4500 * SIM_MS);
        CU_ASSERT_EQUAL(picture->sides[0].model.state.hosts.items[0].status, PROCESS_DEAD);
        CU_ASSERT_EQUAL(picture->sides[1].model.state.hosts.items[0].status, PROCESS_RUNNING);
        branch_screen_seek(picture, 5500 * SIM_MS);
        CU_ASSERT_EQUAL(picture->sides[1].model.state.hosts.items[0].status, PROCESS_DEAD);
        bench_close(&bench);
    }
}

static void a_restart_is_offered_after_any_exit(void)
{
    Bench bench;
    FutureChange change = {.at = 5 * SIM_SEC, .lua = "c.n3:call('SHUTDOWN')"};
    fork_by_keys(&bench, "2");

    branch_try(&bench.app, &change);
    finish(&bench);

    CU_ASSERT_STRING_EQUAL(bench.app.branches->picture.others[1], "n3 restarts after 10 s");
    bench_close(&bench);
}

static void other_pings_are_not_called_identical(void)
{
    Bench bench;
    FutureChange change = {.at = SIM_SEC, .lua = "reseed(3)"};
    Error err = {{0}};
    bench_open_at(&bench, "cluster { primaries = 3, replicas = 1, formed = true } wait '5s'",
                  SIM_SEC);

    CU_ASSERT_TRUE_FATAL(branch_open(&bench.app, &change, 5 * SIM_SEC, &err));
    finish(&bench);

    CU_ASSERT_STRING_EQUAL(bench.app.branches->picture.reason,
                           "Both branches end with the same slot owners.");
    bench_close(&bench);
}

static void keys_lead_through_both(void)
{
    Bench bench;
    fork_by_keys(&bench, "1");
    BranchScreen *picture = &bench.app.branches->picture;
    press(&bench, KEY_HOME);
    press(&bench, KEY_RIGHT);
    CU_ASSERT_TRUE(picture->time > picture->fork);
    CU_ASSERT_EQUAL(picture->difference, 1);
    CU_ASSERT_EQUAL(picture->sides[0].model.time, picture->sides[1].model.time);
    press(&bench, KEY_LEFT);
    CU_ASSERT_EQUAL(picture->time, picture->fork);
    SimTime before = picture->time;
    press_with(&bench, KEY_RIGHT, MODIFIER_SHIFT);
    CU_ASSERT_EQUAL(picture->time, before + 100 * SIM_MS);

    CU_ASSERT_STRING_EQUAL(picture->others[1], "n2 restarts after 10 s");
    type(&bench, "2");
    finish(&bench);
    CU_ASSERT_STRING_EQUAL(picture->sides[1].title, "n2 crashes and restarts after 10 s");
    CU_ASSERT_STRING_EQUAL(picture->others[0], "n2 crashes");
    press(&bench, KEY_END);
    CU_ASSERT_EQUAL(picture->sides[1].model.state.hosts.items[1].status, PROCESS_RUNNING);

    type(&bench, "1");
    finish(&bench);
    CU_ASSERT_STRING_EQUAL(picture->sides[1].title, "n2 crashes");

    press(&bench, KEY_HOME); /* another fork: its own others */
    press_with(&bench, KEY_RIGHT, MODIFIER_SHIFT);
    type(&bench, "f2");
    finish(&bench);
    CU_ASSERT_EQUAL(picture->fork, 5100 * SIM_MS);
    CU_ASSERT_STRING_EQUAL(picture->sides[1].title, "n2 is isolated");
    CU_ASSERT_STRING_EQUAL(picture->others[1], "with a new seed");
    bench_close(&bench);
}

/* The branch whose button is pressed becomes the run, and can be taken back. */
static void one_future_is_kept(void)
{
    Bench bench;
    fork_by_keys(&bench, "1");
    click_on(&bench, BRANCH_SCREEN_KEEP, 1);
    CU_ASSERT_PTR_NULL(bench.app.branches);
    CU_ASSERT_EQUAL(bench.app.time, 5 * SIM_SEC);
    CU_ASSERT_EQUAL(status(&bench, 1), PROCESS_DEAD);
    press_with(&bench, 'z', MODIFIER_CTRL);
    finish_command(&bench);
    CU_ASSERT_EQUAL(status(&bench, 1), PROCESS_RUNNING);
    bench_close(&bench);
}

/* `slotscope fork --view`: the run itself has not been played, and Esc shows it all the same. */
static void two_futures_can_come_first(void)
{
    Bench bench;
    Error err = {{0}};
    FutureChange change = {.at = 5 * SIM_SEC, .lua = "c.n2:kill()", .words = "n2 crashes"};
    bench_open(&bench, one_dies);
    CU_ASSERT_TRUE_FATAL(branch_open(&bench.app, &change, SIM_TIME_MAX, &err));
    finish(&bench);
    branch_screen_seek(&bench.app.branches->picture, 6 * SIM_SEC);
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_EQUAL(bench.app.time, 6 * SIM_SEC);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_DEAD);
    CU_ASSERT_EQUAL(status(&bench, 1), PROCESS_RUNNING);
    bench_close(&bench);
}

static void a_mistake_is_asked_again(void)
{
    Bench bench;
    bench_open_at(&bench, one_dies, 5 * SIM_SEC);
    type(&bench, "f6c.n22:kill()");
    press(&bench, KEY_RETURN);
    while (bench.app.branches) branch_work(&bench.app);
    frame(&bench);
    CU_ASSERT_TRUE(shell_top(bench.app.shell).kind == &what_if_screen_kind);
    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.what_if.ask.wrong, "n22"));
    CU_ASSERT_STRING_EQUAL(bench.app.what_if.ask.line.chars, "c.n22:kill()");
    press(&bench, KEY_ESCAPE);
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_FALSE(shell_top(bench.app.shell).kind == &what_if_screen_kind);
    bench_close(&bench);
}

/* What came into a recorded run is played again. */
static void a_trace_has_other_futures_too(void)
{
    Bench bench;
    char path[] = "/tmp/slotscope-futures-XXXXXX";
    static const AppOptions options = {.source.seed = 1};
    App app;
    Error err = {{0}};
    bench_open_at(&bench, one_dies, 20 * SIM_SEC);
    bench_save(&bench, path);
    uint64_t records = trace_count(bench.app.source.trace);
    bench_close(&bench);
    CU_ASSERT_TRUE_FATAL(app_open(&app, path, &options, &err));
    play_jump(&app, 5 * SIM_SEC);
    FutureChange change = {.at = 5 * SIM_SEC, .lua = "c.n2:kill()", .words = "n2 crashes"};
    CU_ASSERT_TRUE_FATAL(branch_open(&app, &change, 20 * SIM_SEC, &err));
    while (branch_works(&app)) branch_work(&app);
    const Branch *sides = app.branches->picture.sides;
    CU_ASSERT_EQUAL(trace_count(sides[0].trace), records);
    CU_ASSERT_EQUAL(sides[1].last.state.hosts.items[1].status, PROCESS_DEAD);
    app_close(&app);
    unlink(path);
}

/* ---- the picture ---- */

static const struct {
    int width, height;
} screens[] = {{1920, 1080}, {1280, 720}, {1600, 900}, {3840, 2160}};

static void look_at(App *app, const char *row)
{
    TextMetrics metrics = draw_metrics_plain();
    for (size_t i = 0; i < ARRAY_LENGTH(screens); i++) {
        int width = screens[i].width, height = screens[i].height;
        char name[160];
        app_resize(app, width, height, app_natural_scale(width, height));
        app_frame(app, &metrics);
        snprintf(name, sizeof(name), "%s, %dx%d", row, width, height);
        Legible frame = {
            .row = name, .list = &app->list, .metrics = &metrics, .size_least = type_least(true)};
        CU_ASSERT_EQUAL(legible_small(&frame), 0);
        CU_ASSERT_EQUAL(legible_cut(&frame), 0);
        CU_ASSERT_EQUAL(legible_covered(&frame), 0);
    }
}

static void expect_all_nodes(const BranchScreen *picture)
{
    for (uint32_t side = 0; side < 2; side++) {
        const Branch *branch = &picture->sides[side];
        for (uint32_t i = 0; i < branch->model.hosts.count; i++)
            CU_ASSERT(!state_in_cluster(&branch->model.state.hosts.items[i]) ||
                      hit_find(&picture->surface.hits, RUN_SELECT, i));
    }
}

static void look_at_futures(const char *primaries, const char *lua)
{
    AppOptions options = {.source.seed = 1, .source.setting_count = 1};
    options.source.settings[0] = (ScriptSetting){"primaries", primaries};
    App app = {0};
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(source_open_script(&app.source, "one-dies.lua", one_dies,
                                            sizeof(one_dies) - 1, &options.source, &err));
    app_start(&app, &options);
    run_open(&app);
    FutureChange change = {.at = 5 * SIM_SEC};
    snprintf(change.lua, sizeof(change.lua), "%s", lua);
    change_words(lua, change.words, sizeof(change.words));
    CU_ASSERT_TRUE_FATAL(branch_open(&app, &change, 20 * SIM_SEC, &err));
    look_at(&app, "before anything is known");
    while (branch_works(&app)) branch_work(&app);
    static const SimTime moments[] = {5000, 5400, 7000, 8000, 9000, 12000, 20000}; /* ms */
    for (size_t i = 0; i < ARRAY_LENGTH(moments); i++) {
        char row[80];
        snprintf(row, sizeof(row), "%s: %s at %.1f s", primaries, lua, (double)moments[i] / 1e3);
        branch_screen_seek(&app.branches->picture, moments[i] * SIM_MS);
        look_at(&app, row);
        if (strcmp(primaries, "3") != 0) expect_all_nodes(&app.branches->picture);
    }
    app_close(&app);
}

static void both_stages_can_be_read(void)
{
    look_at_futures("3", "c.n2:kill()");
    look_at_futures("3", "isolate(c.n2)");
    look_at_futures("3", "node {}");
    look_at_futures("3", "c.n3:freeze() wait '4s' c.n3:thaw()");
    look_at_futures("30", "c.n2:kill()");
    look_at_futures("100", "c.n2:kill()");
}

/* The dialog is laid out in the lessons' grid at every size of the window. */
static void look_at_question(App *app, const char *row)
{
    Surface surface = {0};
    TextMetrics metrics = draw_metrics_plain();
    diagram_begin(&surface.page, &metrics, &(ShardPalette){.theme = theme_get(app->ui.theme)});
    ask_draw(&surface, &app->what_if.ask, LESSON_GRID, 1);
    Legible frame = {
        .row = row, .list = &surface.page.list, .metrics = &metrics, .size_least = TEXT_SIZE_DENSE};
    CU_ASSERT_EQUAL(legible_small(&frame), 0);
    CU_ASSERT_EQUAL(legible_cut(&frame), 0);
    CU_ASSERT_EQUAL(legible_covered(&frame), 0);
    surface_deinit(&surface);
}

static void the_questions_can_be_read(void)
{
    Bench bench;
    bench_open_at(&bench, one_dies, 5 * SIM_SEC);
    type(&bench, "f");
    look_at_question(&bench.app, "what if");
    type(&bench, "5");
    look_at_question(&bench.app, "rules");
    press(&bench, KEY_ESCAPE);
    bench_close(&bench);
}

static void the_question_dims_the_whole_window(void)
{
    Bench bench;
    bool is_dimmed = false;
    bench_open_at(&bench, one_dies, 5 * SIM_SEC);
    app_resize(&bench.app, 1264, 656, 1);
    type(&bench, "f");
    frame(&bench);
    const DrawList *list = bench.app.shell->drawn.list;
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        is_dimmed |= item->kind == DRAW_RECT && (item->fill & 0xFF) < 0xFF &&
                     item->rect.w >= 1264 && item->rect.h >= 656;
    }
    CU_ASSERT(is_dimmed);
    bench_close(&bench);
}

static void lines_of_lua_have_words(void)
{
    static const struct {
        const char *lua, *words;
    } rows[] = {{"c.n3:kill()", "n3 crashes"},
                {"find(\"n4\"):kill()", "n4 crashes"},
                {"n3:freeze()", "n3 freezes"},
                {"isolate(c.n1)", "n1 is isolated"},
                {"reseed(7)", "the seed changes"},
                {"profile { rules = { [\"rank-delay\"] = false } }", "rank-delay is disabled"},
                {"profile { name = \"valkey-9.1\" }", "all nodes run valkey-9.1"},
                {"c.n3:kill() c.n2:kill()", "c.n3:kill() c.n2:kill()"},
                {"wait \"1s\" c.n3:kill()", "wait \"1s\" c.n3:kill()"},
                {"reseed(7) c.n3:kill()", "reseed(7) c.n3:kill()"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char words[120];
        change_words(rows[i].lua, words, sizeof(words));
        CU_ASSERT_STRING_EQUAL(words, rows[i].words);
    }
}

void test_branch_screen_suite(void)
{
    CU_pSuite suite = CU_add_suite("two futures", NULL, NULL);
    CU_add_test(suite, "the picture has the numbers of fork", the_picture_has_the_numbers_of_fork);
    CU_add_test(suite, "one past, two futures", one_past_has_two_futures);
    CU_add_test(suite, "a lost majority", a_lost_majority_is_the_reason);
    CU_add_test(suite, "no change", nothing_differs_when_nothing_is_changed);
    CU_add_test(suite, "the titles say which branch has the later actions",
                the_titles_say_which_branch_has_the_later_actions);
    CU_add_test(suite, "a fault comes later", a_fault_comes_later);
    CU_ADD_TEST(suite, a_shutdown_comes_later);
    CU_ADD_TEST(suite, a_restart_is_offered_after_any_exit);
    CU_ADD_TEST(suite, other_pings_are_not_called_identical);
    CU_add_test(suite, "keys", keys_lead_through_both);
    CU_add_test(suite, "keeping one", one_future_is_kept);
    CU_add_test(suite, "from the command line", two_futures_can_come_first);
    CU_add_test(suite, "a mistake", a_mistake_is_asked_again);
    CU_add_test(suite, "a trace", a_trace_has_other_futures_too);
    CU_add_test(suite, "readable", both_stages_can_be_read);
    CU_add_test(suite, "questions", the_questions_can_be_read);
    CU_add_test(suite, "changes in words", lines_of_lua_have_words);
    CU_ADD_TEST(suite, the_question_dims_the_whole_window);
}
