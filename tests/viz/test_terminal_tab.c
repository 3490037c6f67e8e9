/* test_terminal_tab.c -- the terminal in the side panel of a scripted run. */
#include "tests/viz/terminal_bench.h"

#include "tests/viz/draw_expect.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_terminal_tab_suite(void);

#define ERROR_INK "FF8A45FF "
#define REPLY_INK "AAB3BFFF "

static Bench bench;
static App *const app = &bench.app;

/* Opens the terminal, paused at 4 s, with n1 selected. n1 owns user:1000. */
static void open_tab(void)
{
    bench_open(&bench, "local c = cluster { primaries = 3, node_timeout = '2s' } c:create()\n"
                       "function terminal() error 'its own' end wait '30s'");
    app->ui.paused = true;
    go(&bench, 4 * SIM_SEC);
    app_select(app, 0);
    press(&bench, 't');
}

static void press_shortcut(uint32_t key)
{
    press(&bench, KEY_ESCAPE);
    press(&bench, key);
    finish_command(&bench);
    press(&bench, 't');
}

static void enter(const char *line)
{
    enter_line(&bench, line);
    finish_command(&bench);
}

static Rect panel_rect(void)
{
    return transform_rect(app->run.screen.to_window, app->run.screen.panel);
}

static void an_empty_line_in_the_past_keeps_later_commands(void)
{
    open_tab();
    enter("PING");
    go(&bench, 3 * SIM_SEC);

    press(&bench, KEY_RETURN);

    CU_ASSERT(app->source.by_hand.count == 1 && app->source.by_hand.items[0].time == 4 * SIM_SEC);
    bench_close(&bench);
}

static void bare_commands_go_to_the_selected_node(void)
{
    static const struct {
        const char *line, *reply;
    } rows[] = {
        {"SET user:1000 \"a b\"", "\"OK\""},
        {"GET user:1000", REPLY_INK "\"\"a b\"\""},
        {"GET {user:1000}none", "\"(nil)\""},
        {"STRLEN user:1000", "\"(integer) 3\""},
        {"MGET user:1000 {user:1000}none", "\"2) (nil)\""},
        {"GET a", ERROR_INK "\"(error) MOVED 15495 "},
        {"NONSENSE", ERROR_INK "\"(error) ERR unknown command"},
        {"GET \"open", "Invalid argument(s)"},
        {"CLUSTER INFO", "\"cluster_known_nodes:3\""},
    };
    open_tab();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        enter(rows[i].line);
        if (panel_count(&bench, rows[i].reply) == 1) continue;
        printf("\n  %s: no %s", rows[i].line, rows[i].reply);
        CU_FAIL("the reply");
    }
    CU_ASSERT_EQUAL(app->source.by_hand.count, ARRAY_LENGTH(rows));
    CU_ASSERT_PTR_NOT_NULL(
        strstr(said(&bench), "terminal(\"GET a\", { background = true, node = \"n1\" })\n"));
    CU_ASSERT_TRUE(app->ui.paused && app->time > 4 * SIM_SEC &&
                   app->time < 4 * SIM_SEC + 20 * SIM_MS);

    press_shortcut(KEY_TAB);
    enter("GET user:1000");
    CU_ASSERT_EQUAL(panel_count(&bench, "MOVED 1649"), 1);
    CU_ASSERT_STRING_EQUAL(shown_prompt(&bench), "10.0.0.2:6379> ");
    bench_close(&bench);
}

static void bare_commands_share_a_connection(void)
{
    open_tab();
    enter("multi");
    CU_ASSERT_STRING_EQUAL(shown_prompt(&bench), "10.0.0.1:6379(TX)> ");
    enter("SET user:1000 x");
    CU_ASSERT_EQUAL(panel_count(&bench, "\"QUEUED\""), 1);
    enter("EXEC");
    CU_ASSERT_STRING_EQUAL(shown_prompt(&bench), "10.0.0.1:6379> ");
    CU_ASSERT_EQUAL(panel_count(&bench, "\"10.0.0.1:6379(TX)> \""), 2);
    press_control(&bench, 'd');
    CU_ASSERT_STRING_EQUAL(shown_prompt(&bench), "$ ");
    press_control(&bench, 'd');
    CU_ASSERT_FALSE(app_terminal_has_focus(app));
    bench_close(&bench);
}

static void keys_are_text_while_it_has_the_focus(void)
{
    open_tab();
    type(&bench, "k q1n.p");
    press(&bench, KEY_HOME);
    CU_ASSERT_TRUE(!app->shell->wants_quit && app->ui.paused && app->time == 4 * SIM_SEC);
    CU_ASSERT_EQUAL(app->source.by_hand.count, 0);
    press(&bench, KEY_ESCAPE);
    type(&bench, "k");
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_DEAD);
    CU_ASSERT_STRING_EQUAL(typed_line(&bench), "k q1n.p");
    press_control(&bench, 'c');
    CU_ASSERT_TRUE(!app->shell->wants_quit && typed_line(&bench)[0] == '\0');

    click(&bench, rect_center(panel_rect()), BUTTON_LEFT);
    CU_ASSERT_TRUE(app_terminal_has_focus(app));
    click(&bench, place(&bench, 1), BUTTON_LEFT);
    CU_ASSERT_TRUE(!app_terminal_has_focus(app) && app->ui.selected == 1);
    type(&bench, "tcluster forget "); /* T gives the focus; no frame is drawn before the text */
    click(&bench, place(&bench, 2), BUTTON_LEFT);
    CU_ASSERT_PTR_NOT_NULL(strstr(typed_line(&bench), node_id_of(&bench, 2)));
    CU_ASSERT_EQUAL(app->ui.selected, 1);
    bench_close(&bench);
}

static void a_blocked_command_waits_for_time_or_an_interrupt(void)
{
    open_tab();
    run_continue(app);
    app->ui.paused = true;
    enter("BLPOP user:1000 0");
    CU_ASSERT_EQUAL(panel_count(&bench, "Space starts the clock"), 1);
    press_control(&bench, 'c');
    CU_ASSERT_EQUAL(panel_count(&bench, "^C"), 1);
    enter("BLPOP user:1000 2");
    type(&bench, " ");
    bench_play(&bench, 3000);
    CU_ASSERT_EQUAL(panel_count(&bench, "\"(nil)\""), 1);
    bench_close(&bench);
}

static void it_connects_again_after_a_restart(void)
{
    open_tab();
    enter("MULTI");
    press_shortcut('k');
    enter("PING");
    CU_ASSERT_EQUAL(panel_count(&bench, ERROR_INK "\"Error: Server closed the connection"), 1);
    enter("PING");
    CU_ASSERT_EQUAL(panel_count(&bench, ERROR_INK "\"Could not connect to Redis at 10.0.0.1:6379"),
                    1);
    CU_ASSERT_STRING_EQUAL(shown_prompt(&bench), "not connected> ");
    press_shortcut('r');
    go(&bench, app->time + SIM_SEC);
    enter("PING");
    CU_ASSERT_EQUAL(panel_count(&bench, "\"PONG\""), 1);
    CU_ASSERT_STRING_EQUAL(shown_prompt(&bench), "10.0.0.1:6379> ");
    bench_close(&bench);
}

static void the_past_branches_and_undo_takes_a_line_back(void)
{
    open_tab();
    run_continue(app);
    app->ui.paused = true;
    enter("SET user:1000 first");
    enter("SET user:1000 second");
    bench_undo(&bench);
    enter("GET user:1000");
    CU_ASSERT_TRUE(panel_count(&bench, "\"\"first\"\"") == 1 && panel_count(&bench, "second") == 0);

    SimTime end = app->time;
    go(&bench, 3 * SIM_SEC);
    CU_ASSERT_TRUE(panel_count(&bench, "replaces") == 1 && panel_count(&bench, "first") == 0);
    press(&bench, KEY_END);
    CU_ASSERT_EQUAL(app->time, end);
    go(&bench, 3 * SIM_SEC);
    app->ui.is_served = true;
    enter("GET user:1000");
    CU_ASSERT_EQUAL(panel_count(&bench, "The past cannot be changed"), 1);
    app->ui.is_served = false;
    app->ui.paused = true;
    enter("");
    CU_ASSERT_EQUAL(app->source.by_hand.count, 1);
    CU_ASSERT_EQUAL(panel_count(&bench, "\"(nil)\""), 1);
    bench_close(&bench);
}

static void reopen_as_trace(void)
{
    ByteWriter file = {0};
    Error err = {{0}};
    trace_write(app->source.trace, &file);
    app_close(app);
    *app = (App){0};
    CU_ASSERT_TRUE_FATAL(
        source_open_trace(&app->source, "a.trace", (const char *)file.bytes, file.size, &err));
    app_start(app, &(AppOptions){0});
    app_resize(app, 1920, 1080, 1);
    run_open(app);
    go(&bench, source_end(&app->source));
    bytes_deinit(&file);
}

static void a_trace_shows_its_terminal_and_its_requests(void)
{
    open_tab();
    enter("CLUSTER KEYSLOT x");
    reopen_as_trace();
    CU_ASSERT(app_terminal_is_open(app) && !app_terminal_has_focus(app));
    CU_ASSERT_EQUAL(panel_count(&bench, "\"(integer) 16287\""), 1);
    click_on(&bench, RUN_TOGGLE_DETAILS, 0);
    click_on(&bench, DOCK_ACTION_TAB, DOCK_COMMANDS);
    CU_ASSERT_EQUAL(draw_occurs(&app->list, "\"16287\""), 1);
    click_on(&bench, RUN_TOGGLE_TERMINAL, 0);
    CU_ASSERT_EQUAL(app->ui.dock, DOCK_CONSOLE);
    bench_close(&bench);

    open_tab();
    reopen_as_trace();
    CU_ASSERT_FALSE(app->ui.has_panel);
    bench_close(&bench);
}

static void it_never_covers_the_stage_and_keeps_the_cursor_in_view(void)
{
    static const int sizes[][2] = {{1920, 1080}, {1600, 900}, {1280, 720}};
    open_tab();
    for (int i = 0; i < 8; i++) enter("CLUSTER NODES");
    for (int i = 0; i < 20; i++) type(&bench, "01234567890123456789012345678901234567890123456789");
    for (size_t i = 0; i < 2 * ARRAY_LENGTH(sizes); i++) {
        const int *size = sizes[i / 2];
        app_resize(app, size[0], size[1], app_natural_scale(size[0], size[1]));
        press(&bench, i % 2 ? KEY_HOME : KEY_END);
        Rect dock = panel_rect(),
             stage = transform_rect(app->run.screen.to_window, app->run.screen.stage);
        CU_ASSERT_FALSE(rect_meets(dock, stage));
        CU_ASSERT_TRUE(rect_contains(stage, place(&bench, 2)));
        CU_ASSERT_TRUE(rect_contains(dock, rect_center(app->list.caret)));
        CU_ASSERT_TRUE(panel_count(&bench, "0123456789") >= 25 &&
                       panel_count(&bench, "connected") > 0);
    }
    click_on(&bench, RUN_TOGGLE_TERMINAL, 0);
    CU_ASSERT_TRUE(!app->ui.has_panel && !app_terminal_has_focus(app));
    bench_close(&bench);
}

void test_terminal_tab_suite(void)
{
    CU_pSuite suite = CU_add_suite("terminal tab", NULL, NULL);
    CU_ADD_TEST(suite, bare_commands_go_to_the_selected_node);
    CU_ADD_TEST(suite, bare_commands_share_a_connection);
    CU_ADD_TEST(suite, keys_are_text_while_it_has_the_focus);
    CU_ADD_TEST(suite, a_blocked_command_waits_for_time_or_an_interrupt);
    CU_ADD_TEST(suite, it_connects_again_after_a_restart);
    CU_ADD_TEST(suite, the_past_branches_and_undo_takes_a_line_back);
    CU_ADD_TEST(suite, a_trace_shows_its_terminal_and_its_requests);
    CU_ADD_TEST(suite, it_never_covers_the_stage_and_keeps_the_cursor_in_view);
    CU_ADD_TEST(suite, an_empty_line_in_the_past_keeps_later_commands);
}
