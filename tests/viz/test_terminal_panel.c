/* test_terminal_panel.c -- the terminal beside the figure, in free play and in a walkthrough. */
#include "tests/viz/terminal_bench.h"

#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_terminal_panel_suite(void);

#define CLUSTER "local c = cluster { primaries = 3, replicas = 1, formed = true } wait '3s'\n"

static Bench bench;
static App *const app = &bench.app;

/* Opens free play with a stopped clock, and starts redis-cli in its terminal. */
static void open_free_play(void)
{
    bench_open_at(&bench, CLUSTER, 3 * SIM_SEC);
    run_continue(app);
    app->ui.paused = true;
    type(&bench, "t");
    enter_line(&bench, "redis-cli -c -h 10.0.0.1");
}

static void give(Input input)
{
    app_input(app, &input);
    frame(&bench);
}

/* The left end of a visible line. */
static Point line_start(uint32_t index)
{
    Rect box = app->terminal->panel.lines.items[index].box;
    return transform_point(app->terminal->to_window, (Point){box.x + 1, rect_center(box).y});
}

static void click_node(HostId host, uint32_t button)
{
    const Hit *hit = hit_find(&app->lesson.screen.surface.hits, RUN_SELECT, host);
    CU_ASSERT_PTR_NOT_NULL(hit);
    if (hit) click(&bench, rect_center(hit->rect), button);
}

static void append_transcript(App *of, Text *text)
{
    terminal_copy(app_terminal_model(of), (TerminalPosition){0}, (TerminalPosition){UINT32_MAX, 0},
                  text);
}

static void the_line_has_history_completion_and_node_ids(void)
{
    open_free_play();
    enter_line(&bench, "PING one");
    enter_line(&bench, "PING two");
    type(&bench, "cluster fo");
    for (int i = 0; i < 3; i++) press(&bench, KEY_UP);
    CU_ASSERT_STRING_EQUAL(typed_line(&bench), "PING one");
    for (int i = 0; i < 3; i++) press(&bench, KEY_DOWN);
    press(&bench, KEY_TAB);
    CU_ASSERT_STRING_EQUAL(typed_line(&bench), "cluster forget ");
    click_node(4, BUTTON_LEFT);
    CU_ASSERT_TRUE(strstr(typed_line(&bench), node_id_of(&bench, 4)) && !menu_is_open(app));
    click_node(4, BUTTON_RIGHT);
    CU_ASSERT_TRUE(menu_is_open(app));
    type(&bench, "k");
    CU_ASSERT_EQUAL(status(&bench, 4), PROCESS_DEAD);

    type(&bench, "t");
    press_control(&bench, 'u');
    type(&bench, "cluster s");
    press(&bench, KEY_TAB);
    CU_ASSERT_TRUE(panel_count(&bench, "\"setslot\"") == 1 &&
                   panel_count(&bench, "\"shards\"") == 1);
    press_control(&bench, 'c');
    click_node(3, BUTTON_LEFT);
    CU_ASSERT_TRUE(menu_is_open(app));
    bench_close(&bench);
}

static void a_row_is_explained_and_copied_in_full(void)
{
    Text copied = {0};
    open_free_play();
    enter_line(&bench, "cluster nodes");
    Point row = line_start(2);
    give((Input){.kind = INPUT_MOUSE_MOVE, .at = row});
    HostId host = app_terminal_pointed_host(app);
    CU_ASSERT_FATAL(host < 6);
    CU_ASSERT_EQUAL(panel_count(&bench, host < 3 ? "primary" : "replica"), 1);
    give((Input){.kind = INPUT_MOUSE_MOVE});
    CU_ASSERT_EQUAL(app_terminal_pointed_host(app), HOST_NONE);
    for (int i = 0; i < 6; i++) press_with(&bench, KEY_UP, MODIFIER_SHIFT);
    CU_ASSERT_EQUAL(app_terminal_pointed_host(app), host);

    give((Input){.kind = INPUT_MOUSE_DOWN, .button = BUTTON_LEFT, .clicks = 2, .at = row});
    give((Input){.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = row});
    press_control(&bench, 'c');
    app_terminal_take_copied(app, &copied);
    CU_ASSERT_STRING_EQUAL(text_chars(&copied), node_id_of(&bench, host));

    Input drag = {
        .kind = INPUT_MOUSE_MOVE, .buttons = BUTTON_LEFT, .is_drag = true, .at = line_start(1)};
    give((Input){.kind = INPUT_MOUSE_DOWN, .button = BUTTON_LEFT, .at = line_start(3)});
    give(drag);
    give((Input){.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .is_drag = true, .at = drag.at});
    press_control(&bench, 'c');
    text_clear(&copied);
    app_terminal_take_copied(app, &copied);
    CU_ASSERT_NSTRING_EQUAL(text_chars(&copied), "10.0.0.1:6379> cluster nodes\n", 29);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&copied), node_id_of(&bench, host)));
    CU_ASSERT_EQUAL(app->source.by_hand.count, 2); /* copying has not interrupted redis-cli */

    CU_ASSERT_EQUAL(panel_count(&bench, node_id_of(&bench, host)), 0);
    click(&bench, panel_text_at(&bench, "Show full"), BUTTON_LEFT);
    press_control(&bench, KEY_HOME);
    CU_ASSERT_TRUE(panel_count(&bench, node_id_of(&bench, host)) > 0);
    text_deinit(&copied);
    bench_close(&bench);
}

static void long_output_scrolls_and_unfolds(void)
{
    open_free_play();
    const TerminalPanel *panel = &app->terminal->panel;
    enter_line(&bench, "eval \"local t = {} for i = 1, 999 do t[i] = i end return t\" 0");
    CU_ASSERT_TRUE(panel_count(&bench, "(integer) 1\"") == 1 &&
                   panel_count(&bench, "More below") == 1);
    give((Input){.kind = INPUT_WHEEL, .by = {0, -1}, .at = line_start(0)});
    CU_ASSERT_EQUAL(panel_count(&bench, "(integer) 1\""), 0);
    for (int i = 0; i < 2; i++) press(&bench, KEY_PAGE_UP);
    CU_ASSERT_EQUAL(panel_count(&bench, "redis-cli -c"), 1);

    uint32_t folded = app_terminal_status(app).row_count;
    uint32_t fold = 2;
    while (fold < folded && !app_terminal_can_point(app, fold)) fold++;
    while (panel->is_scrolled && panel->lines.items[panel->lines.count - 1].row < fold)
        press(&bench, KEY_PAGE_DOWN);
    uint32_t top = panel->top.row;
    uint32_t line = 0;
    while (line + 1 < panel->lines.count && panel->lines.items[line].row != fold) line++;
    click(&bench, line_start(line), BUTTON_LEFT);
    CU_ASSERT_TRUE(folded < 999 && app_terminal_status(app).row_count > 999 &&
                   panel->top.row == top);
    type(&bench, "p");
    CU_ASSERT_TRUE(panel_count(&bench, "(integer) 999") == 1 &&
                   panel_count(&bench, "More below") == 0);
    press_control(&bench, 'l');
    enter_line(&bench, "ing");
    CU_ASSERT_TRUE(panel->lines.count == 2 && panel_count(&bench, "PONG") == 1);
    bench_close(&bench);
}

static void pasting_enters_only_several_lines(void)
{
    static char megabyte[1 << 20];
    open_free_play();
    bench_paste(&bench, "set a \n");
    CU_ASSERT_STRING_EQUAL(typed_line(&bench), "set a ");
    bench_paste(&bench, "40\r\nincr a\r\nincr ");
    enter_line(&bench, "a");
    bench_paste(&bench, "incr a\nincr a\n");
    frame(&bench);
    CU_ASSERT_EQUAL(panel_count(&bench, "(integer) 44"), 1);

    memset(megabyte, 'x', sizeof(megabyte) - 1);
    bench_paste(&bench, megabyte);
    frame(&bench);
    CU_ASSERT_EQUAL(panel_count(&bench, "at most 64 KiB"), 1);
    bench_paste(&bench, megabyte + sizeof(megabyte) - 2000);
    frame(&bench);
    CU_ASSERT_EQUAL(panel_count(&bench, "Nothing was pasted"), 1);
    CU_ASSERT_TRUE(app->source.by_hand.count == 4 && typed_line(&bench)[0] == '\0');
    bench_close(&bench);
}

static void typed_work_is_reproduced_by_its_scenario(void)
{
    Text scenario = {0};
    Text typed = {0};
    Text replayed = {0};
    Error err = {{0}};
    open_free_play();
    enter_line(&bench, "set a \"]] \\\" tea\"");
    enter_line(&bench, "del a");
    bench_undo(&bench);
    enter_line(&bench, "strlen a");
    enter_line(&bench, "blpop list 0");
    press_control(&bench, 'c');
    enter_line(&bench, "redis-cli -h n2 shutdown nosave");
    CU_ASSERT_TRUE(panel_count(&bench, "(integer) 8") == 1 && panel_count(&bench, "del a") == 0);
    append_transcript(app, &typed);
    CU_ASSERT_TRUE_FATAL(replay_write_scenario(app->source.trace, "typed.trace", &scenario, &err));

    static Bench again;
    bench_open_at(&again, text_chars(&scenario), app->time);
    CU_ASSERT_EQUAL(replay_divergence(app->source.trace, script_sim(again.app.source.script), 1),
                    SIM_TIME_NEVER);
    append_transcript(&again.app, &replayed);
    CU_ASSERT_STRING_EQUAL(text_chars(&replayed), text_chars(&typed));
    text_deinit(&scenario);
    text_deinit(&typed);
    text_deinit(&replayed);
    bench_close(&again);
    bench_close(&bench);
}

static void finish_work(void)
{
    while (run_has_work(app)) run_pass_time(app, 0, NULL);
    frame(&bench);
}

static void a_walkthrough_echoes_before_its_replay(void)
{
    bench_open(&bench, CLUSTER "wait '5s'");
    finish_work();
    run_seek(app, 4 * SIM_SEC);
    app->ui.paused = true;
    type(&bench, "t");
    enter_line(&bench, "redis-cli -h n1");
    CU_ASSERT_EQUAL(app->source.by_hand.count, 0);
    CU_ASSERT_TRUE(panel_count(&bench, "redis-cli -h n1") == 1 && typed_line(&bench)[0] == '\0');
    enter_line(&bench, "ping");
    finish_work();
    CU_ASSERT_TRUE(panel_count(&bench, "redis-cli -h n1") == 1 && panel_count(&bench, "PONG") == 1);
    CU_ASSERT_EQUAL(app->source.by_hand.items[0].time, 4 * SIM_SEC);
    press_control(&bench, 'z');
    finish_work();
    CU_ASSERT_TRUE(app->source.by_hand.count == 0 && panel_count(&bench, "PONG") == 0);
    bench_close(&bench);
}

static void typing_waits_while_a_lesson_is_paused(void)
{
    bench_open(&bench, CLUSTER "wait '30s' beat 'All is well.' wait '1s'");
    CU_ASSERT_TRUE_FATAL(lesson_show(app, 0));
    frame(&bench);
    type(&bench, "t");
    enter_line(&bench, "redis-cli -h n1 ping");
    type(&bench, "q");
    CU_ASSERT_FALSE(run_is_shown(app) || app->shell->wants_quit);
    while (app->pause.pending.action) lesson_pass_time(app, 16);
    bench_play(&bench, 100);
    CU_ASSERT_EQUAL(panel_count(&bench, "PONG"), 1);
    CU_ASSERT_STRING_EQUAL(typed_line(&bench), "q");
    bench_close(&bench);
}

void test_terminal_panel_suite(void)
{
    CU_pSuite suite = CU_add_suite("terminal panel", NULL, NULL);
    CU_ADD_TEST(suite, the_line_has_history_completion_and_node_ids);
    CU_ADD_TEST(suite, a_row_is_explained_and_copied_in_full);
    CU_ADD_TEST(suite, long_output_scrolls_and_unfolds);
    CU_ADD_TEST(suite, pasting_enters_only_several_lines);
    CU_ADD_TEST(suite, typed_work_is_reproduced_by_its_scenario);
    CU_ADD_TEST(suite, a_walkthrough_echoes_before_its_replay);
    CU_ADD_TEST(suite, typing_waits_while_a_lesson_is_paused);
}
