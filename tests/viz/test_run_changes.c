/* test_run_changes.c -- changing a run on the run screen: cuts, going back, Undo, the setup, and what a lab forbids. */
#include "tests/viz/live_bench.h"
#include "tests/viz/draw_expect.h"

#include "sim/world/slices.h"
#include "viz/screens/run/control/lab.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <string.h>

void test_run_changes_suite(void);

enum { N1, N2, N3, N4, N5, N6, SHOP };

#define BIT(host) (1U << (host))

static const char zoned[] =
    "local c = cluster { primaries = 3, replicas = 1, formed = true, zones = { 'a', 'b', 'c' } }\n"
    "c:client { name = 'shop', rate = 20 } wait '30s'";

static Bench bench;
static App *const app = &bench.app;
static RunScreen *const screen = &bench.app.run.screen;

static void open_free_play(void)
{
    live_bench_open(&bench, "scenarios/drills/free-play.lua");
    app_present(app, 0);
    frame(&bench);
}

/* --- cuts --- */

/* Checks for each pair of hosts that packets are dropped only between the side and the others. */
static void check_partition(uint32_t side, bool is_one_way)
{
    const TraceState *state = &app->model.state;
    finish_command(&bench);
    CU_ASSERT_FALSE(cut_is_active(&screen->cut));
    for (HostId from = 0; from <= (HostId)SHOP; from++) {
        for (HostId to = 0; to <= (HostId)SHOP; to++) {
            bool leaves = side & BIT(from) && !(side & BIT(to)),
                 enters = side & BIT(to) && !(side & BIT(from));
            CU_ASSERT_EQUAL(state_reachable(state, from, to), !(leaves || (enters && !is_one_way)));
        }
    }
}

static void the_preview_of_a_cut_counts_no_crashed_voter(void)
{
    open_free_play();
    bench_command(&bench, RUN_CRASH, N2);
    bench_play(&bench, 500);
    click_on(&bench, RUN_CUT_MODE, 0);
    click_on(&bench, RUN_SELECT, N3);
    CU_ASSERT(
        bench_says(&bench, "1 of 3 primaries, the other side 1. Neither side has a majority."));
    bench_close(&bench);
}

static void a_failure_is_not_announced_before_it_happens(void)
{
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, formed = true }\n"
                  "wait '20s' c.n2:kill()\n"
                  "c:reshard { slots = 9, from = c.n2, to = c.n1, background = true } wait '9s'",
                  SIM_SEC);
    bench_command(&bench, RUN_FREEZE, N3);
    bench_command(&bench, RUN_FREEZE, N3);
    app->ui.speed_permille = 1000;
    bench_play(&bench, 1000);
    frame(&bench);
    CU_ASSERT(app->time < 20 * SIM_SEC && source_end(&app->source) > 20 * SIM_SEC);
    CU_ASSERT_FALSE(bench_says(&bench, "Reshard failed"));

    while (app->time <= 20 * SIM_SEC + 100 * SIM_MS) bench_play(&bench, 100);
    frame(&bench);
    CU_ASSERT(bench_says(&bench, "Reshard failed"));
    bench_close(&bench);
}

static void a_preview_counts_only_the_voters_that_stay_connected(void)
{
    open_free_play();
    bench_command(&bench, RUN_ISOLATE, N1);
    bench_play(&bench, 500);

    act(&bench, RUN_CUT_MODE, 0);
    act(&bench, RUN_SELECT, N2);
    frame(&bench);
    CU_ASSERT(
        bench_says(&bench, "1 of 3 primaries, the other side 1. Neither side has a majority."));

    act(&bench, RUN_SELECT, N1);
    frame(&bench);
    CU_ASSERT(
        bench_says(&bench, "1 of 3 primaries, the other side 1. Neither side has a majority."));
    bench_close(&bench);
}

static void a_replaced_primary_is_no_voter_in_a_preview_or_a_meter(void)
{
    open_free_play();
    bench_command(&bench, RUN_ISOLATE, N1);
    bench_play(&bench, 30000);
    CU_ASSERT_FATAL(app->model.hosts.items[N4].is_primary && app->model.hosts.items[N1].is_primary);

    act(&bench, RUN_CUT_MODE, 0);
    act(&bench, RUN_SELECT, N2);
    frame(&bench);
    CU_ASSERT(bench_says(&bench, "This side has 1 of 3 primaries, the other side 2."));

    act(&bench, RUN_CUT_MODE, CUT_CANCEL);
    bench_command(&bench, RUN_CRASH, N3);
    bench_play(&bench, 1000);
    frame(&bench);
    CU_ASSERT(bench_says(&bench, "Failure reports: 0 of 2 needed."));
    bench_close(&bench);
}

static void a_line_cuts_off_the_hosts_of_its_preview(void)
{
    open_free_play();
    Rect stage = transform_rect(screen->to_window, screen->stage);
    float x = (place(&bench, N2).x + place(&bench, N3).x) / 2;
    Point line[] = {{x, rect_bottom(stage) - 4}, {x, place(&bench, N3).y}, {x, stage.y + 4}};

    drag_along(&bench, line, ARRAY_LENGTH(line));
    CU_ASSERT(bench_says(&bench, "Cut off n3 and n6."));
    CU_ASSERT(bench_says(&bench, "This side has 1 of 3 primaries, the other side 2."));
    CU_ASSERT_EQUAL(app->model.state.rules.count, 0);
    drop(&bench, line[0], line[2]);

    check_partition(BIT(N3) | BIT(N6), false);
    bench_close(&bench);
}

static void a_loop_cuts_off_the_hosts_of_its_preview(void)
{
    open_free_play();
    Rect first = find_hit(&bench, RUN_SELECT, N1)->rect,
         second = find_hit(&bench, RUN_SELECT, N2)->rect;
    float left = first.x - 8, right = rect_right(second) + 8, top = first.y - 4,
          bottom = rect_bottom(first) + 4;
    Point loop[] = {
        {left, bottom}, {right, bottom}, {right, top}, {left, top}, {left, bottom - 10}};

    drag_along(&bench, loop, ARRAY_LENGTH(loop));
    CU_ASSERT(bench_says(&bench, "Cut off n1 and n2.") &&
              bench_says(&bench, "This side has the majority."));
    drop(&bench, loop[0], loop[4]);

    check_partition(BIT(N1) | BIT(N2), false);
    bench_close(&bench);
}

static void clicks_cut_in_one_or_both_directions(void)
{
    for (int is_one_way = 0; is_one_way < 2; is_one_way++) {
        bench_open_at(&bench, zoned, SIM_SEC);
        type(&bench, "x");
        CU_ASSERT_PTR_NULL(find_hit(&bench, RUN_CUT, 0));
        click_on(&bench, RUN_SELECT, N1);
        click_on(&bench, RUN_SELECT, N2);
        click_on(&bench, RUN_SELECT, SHOP);
        click_on(&bench, RUN_SELECT, N1);
        if (is_one_way) click_on(&bench, RUN_CUT_ONE_WAY, 0);
        CU_ASSERT(bench_says(&bench, is_one_way ? "Drop all packets from n2 and shop to the others."
                                                : "Cut off n2 and shop."));

        click_on(&bench, RUN_CUT, 0);

        check_partition(BIT(N2) | BIT(SHOP), is_one_way);
        bench_close(&bench);
    }
}

/* The run has been simulated to its end, so this cut also has to survive a replay. */
static void a_zone_is_cut_off_as_a_whole(void)
{
    uint32_t zone = 0;
    bench_open_at(&bench, zoned, 30 * SIM_SEC);
    go(&bench, SIM_SEC);
    const HostState *hosts = app->model.state.hosts.items;
    for (HostId host = 0; host <= (HostId)SHOP; host++)
        zone |= strcmp(hosts[host].zone, "b") == 0 ? BIT(host) : 0;
    CU_ASSERT(zone & BIT(N2) && zone != BIT(N2));

    click_on(&bench, RUN_CUT_MODE, 0);
    click_on(&bench, RUN_MENU, MENU_ZONES);
    click_on(&bench, RUN_CUT_ZONE, N2);
    click_on(&bench, RUN_CUT, 0);

    check_partition(zone, false);
    bench_close(&bench);
}

static bool clock_runs(void)
{
    SimTime before = source_end(&app->source);
    bench_play(&bench, 300);
    return source_end(&app->source) > before;
}

static void the_clock_waits_for_a_menu_and_a_cut(void)
{
    open_free_play();
    CU_ASSERT_TRUE(clock_runs());
    click_on(&bench, RUN_SELECT, N1);
    CU_ASSERT_FALSE(clock_runs());
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_TRUE(clock_runs());

    Point line[] = {place(&bench, N4), place(&bench, N2)};
    drag_along(&bench, line, ARRAY_LENGTH(line));
    CU_ASSERT_FALSE(clock_runs());
    press(&bench, KEY_ESCAPE);
    drop(&bench, line[0], line[1]);
    CU_ASSERT_TRUE(clock_runs());

    type(&bench, "x");
    CU_ASSERT_FALSE(clock_runs());
    type(&bench, "x");
    CU_ASSERT_TRUE(clock_runs());
    CU_ASSERT_EQUAL(app->source.by_hand.count, 0);
    bench_close(&bench);
}

/* --- going back --- */

static void an_action_in_the_past_replaces_what_followed_until_it_is_undone(void)
{
    open_free_play();
    bench_play(&bench, 1000);
    SimTime early = app->time;
    bench_play(&bench, 1000);
    bench_command(&bench, RUN_CRASH, N1);
    bench_play(&bench, 2000);
    SimTime end = source_end(&app->source);
    uint64_t hash = trace_hash(app->source.trace);

    run_seek(app, early);
    bench_command(&bench, RUN_CRASH, N2);
    CU_ASSERT_EQUAL(source_end(&app->source), early);
    bench_play(&bench, 5000);
    CU_ASSERT(status(&bench, N1) == PROCESS_RUNNING && status(&bench, N2) == PROCESS_DEAD);

    bench_undo(&bench);
    CU_ASSERT(app->time == early && source_end(&app->source) == end);
    CU_ASSERT_EQUAL(trace_hash(app->source.trace), hash);
    run_seek(app, end);
    CU_ASSERT(status(&bench, N1) == PROCESS_DEAD && status(&bench, N2) == PROCESS_RUNNING);
    bench_close(&bench);
}

/* Some actions consist of several commands, and some print no shell command. */
static void undo_takes_back_exactly_one_action(void)
{
    static const RunCommand commands[] = {
        {RUN_FREEZE, N6, 0},      {RUN_FREEZE, N6, 0},
        {RUN_RESTART, N4, 0},     {RUN_ADD_UNJOINED, HOST_NONE, 0},
        {RUN_SLOW, N5, 0},        {RUN_GIVE_SLOTS, N1, N2},
        {RUN_ISOLATE, N3, 0},     {RUN_JOIN_SIDE, N6, N3},
        {RUN_HEAL, HOST_NONE, 0}, {RUN_CRASH, N5, 0}};
    for (uint32_t gap_ms = 0; gap_ms <= 100; gap_ms += 100) {
        uint32_t counts[ARRAY_LENGTH(commands)];
        uint64_t hashes[ARRAY_LENGTH(commands)];
        open_free_play();
        for (size_t i = 0; i < ARRAY_LENGTH(commands); i++) {
            bench_play(&bench, gap_ms);
            source_run(&app->source, run_action_time(app, source_end(&app->source)));
            counts[i] = app->source.by_hand.count;
            hashes[i] = trace_hash(app->source.trace);
            run_command(app, commands[i]);
            if (app->run.pending.action)
                finish_command(&bench); /* a restart first frees the keys */
            CU_ASSERT(app->source.by_hand.count > counts[i]);
        }
        for (size_t i = ARRAY_LENGTH(commands); i-- > 0;) {
            bench_undo(&bench);
            CU_ASSERT_EQUAL_FATAL(app->source.by_hand.count, counts[i]);
            CU_ASSERT_EQUAL(trace_hash(app->source.trace), hashes[i]);
        }
        bench_close(&bench);
    }
}

/* --- the setup --- */

static void click_row(const char *heading, const char *label)
{
    const Content *content = &app->menu.content;
    uint32_t i = 0;
    while (i < content->items.count &&
           strcmp(text_chars(&content->items.items[i].text), heading) != 0)
        i++;
    while (i < content->items.count &&
           strcmp(text_chars(&content->items.items[i].text), label) != 0)
        i++;
    CU_ASSERT_FATAL(i < content->items.count);
    click_on(&bench, RUN_SETUP_CHOICE, content->items.items[i].argument);
}

static void the_setup_starts_the_chosen_cluster(void)
{
    uint32_t primaries = 0, nodes = 0, in_first_zone = 0;
    open_free_play();
    bench_command(&bench, RUN_CRASH, N1);
    click_on(&bench, RUN_MENU, MENU_SETUP);
    click_row("Shards", "5");
    click_row("Replicas each", "2");
    click_row("Zones", "3");
    click_row("Valkey", "9.1");
    click_row("Node timeout", "1 s");

    click_on(&bench, RUN_SETUP_START, 0);
    bench_play(&bench, 100);

    const HostState *hosts = app->model.state.hosts.items;
    for (uint32_t host = 0; host < app->model.hosts.count; host++) {
        if (hosts[host].status == PROCESS_NEVER) continue;
        nodes++;
        primaries += app->model.hosts.items[host].slot_count > 0;
        in_first_zone += strcmp(hosts[host].zone, hosts[0].zone) == 0;
        CU_ASSERT(hosts[host].status == PROCESS_RUNNING && hosts[host].node_timeout_ms == 1000);
    }
    CU_ASSERT(primaries == 5 && nodes == 15 && in_first_zone == 5);
    CU_ASSERT_STRING_EQUAL(trace_header(app->source.trace)->profile, "valkey-9.1.5");
    CU_ASSERT(screen->is_endless && app->source.by_hand.count == 0 && clock_runs());
    bench_close(&bench);
}

/* Links and saved work hold only the user's actions, so they need the run that free play had before it had a setup. */
static void each_choice_of_the_setup_has_room_for_its_label(void)
{
    const Content *content = &app->menu.content;
    open_free_play();
    click_on(&bench, RUN_MENU, MENU_SETUP);
    frame(&bench);

    CU_ASSERT(content->items.count > PROFILE_COUNT);
    for (uint32_t i = 0; i < content->items.count; i++) {
        const ContentItem *item = &content->items.items[i];
        if (item->action != RUN_SETUP_CHOICE) continue;
        const Hit *hit = find_hit(&bench, RUN_SETUP_CHOICE, item->argument);
        CU_ASSERT(hit && hit->rect.w > content_button_width(&app->menu.surface, item) - 1);
    }
    bench_close(&bench);
}

static void the_default_setup_keeps_the_released_script(void)
{
    static const char released[] =
        "title 'Free play' profile 'redis-8.12'\n"
        "local c = cluster { primaries = 3, node_timeout = '5s', repl_diskless_sync_delay = 0, "
        "formed = true, keys = 20000 }\n"
        "c:scale { replicas = 1 }\n"
        "local data = { { 'cart:mia', 'tea' }, { 'stock:mug', 500 }, { 'user:zoe', 'Zoe' }, { "
        "'cart:zoe', 'mug' }, { 'stock:tea', 80 }, { 'user:mia', 'Mia' } }\n"
        "local shop = c:client { name = 'shop', rate = 20, keys = 'order:{1..100}', mix = { get = "
        "1, set = 1 } }\n"
        "local keys = {}\n"
        "for i, entry in ipairs(data) do\n"
        "  keys[i] = entry[1]\n"
        "  shop:set(entry[1], entry[2])\n"
        "end\n"
        "figure { 'cluster', keys = keys }\n"
        "wait '2s'\n"
        "expect(c:converged(), 'all nodes agree')\n";
    Source old;
    TraceDifference difference;
    Error err = {{0}};
    open_free_play();
    SimTime start = app->time;
    click_on(&bench, RUN_MENU, MENU_SETUP);
    click_row("Shards", "1");
    click_on(&bench, RUN_SETUP_START, 0);
    click_on(&bench, RUN_MENU, MENU_SETUP);
    click_row("Shards", "3");
    click_on(&bench, RUN_SETUP_START, 0);
    bench_play(&bench, 2000);

    CU_ASSERT_TRUE_FATAL(source_open_script(&old, "free-play.lua", released, strlen(released),
                                            &(SourceOptions){.seed = 1}, &err));
    CU_ASSERT_EQUAL(start, (source_reach(&old, SIM_TIME_MAX) + SIM_SEC - 1) / SIM_SEC * SIM_SEC);
    source_run(&old, app->time);
    CU_ASSERT_EQUAL(trace_count(old.trace), trace_count(app->source.trace));
    CU_ASSERT_FALSE(trace_difference(old.trace, app->source.trace, 2, &difference));
    source_close(&old);
    bench_close(&bench);
}

/* --- labs --- */

static void open_goal(uint32_t goal)
{
    bench_load(&bench,
               "local c = cluster { primaries = 3, formed = true, ip = '127.0.0.1', port = 7000 }\n"
               "lab { 'Open', 'Concealed' } wait '1s'\n"
               "goal { 'Store.', hints = { 'A.', 'B.' }, why = 'Stored.', solution = 'redis-cli -c "
               "-p 7000 set a 1',\n"
               "  check = function() return lab.value('a') == '1' end }\n"
               "c.n2:kill()\n"
               "goal { 'Repair.', concealed = true, hints = { 'A.', 'B.' }, why = 'It was down.',\n"
               "  solution = 'redis-server n2/redis.conf', check = function() return c.n2:status() "
               "== 'running' end }\n");
    app_present(app, goal);
    live_bench_pass(&bench, 300);
    CU_ASSERT_TRUE_FATAL(lab_is_shown(app));
}

static void check_goal_is_unchanged(uint32_t actions, SimTime time)
{
    live_bench_pass(&bench, 0);
    CU_ASSERT(app->source.by_hand.count == actions && app->time >= time && run_is_at_present(app));
    CU_ASSERT(lab_is_shown(app) && app->ui.dock != DOCK_SOURCE && !menu_is_open(app));
    CU_ASSERT(!cut_is_active(&screen->cut) && !app->branches);
}

static void a_lab_offers_no_fault_undo_going_back_or_script(void)
{
    open_goal(0);
    live_bench_enter(&bench, "redis-cli -p 7000 ping");
    uint32_t actions = app->source.by_hand.count;
    SimTime time = app->time;
    bench_undo(&bench);
    check_goal_is_unchanged(actions, time);

    for (size_t table = 0; run_screen_kind.keys[table]; table++) {
        for (const Binding *row = run_screen_kind.keys[table]; row->action; row++) {
            uint32_t key = row->keys[0];
            if (row->action == SHELL_BLANK) continue;
            app_terminal_focus(app, false);
            click(&bench, place(&bench, N1), BUTTON_RIGHT);
            app_terminal_focus(app, false);
            press_with(&bench, key & ~(KEY_CTRL | KEY_SHIFT),
                       (key & KEY_CTRL ? MODIFIER_CTRL : 0) |
                           (key & KEY_SHIFT ? MODIFIER_SHIFT : 0));
            check_goal_is_unchanged(actions, time);
        }
    }
    Point line[] = {place(&bench, N1), place(&bench, N3)};
    drag_along(&bench, line, ARRAY_LENGTH(line));
    drop(&bench, line[0], line[1]);
    check_goal_is_unchanged(actions, time);

    for (uint32_t tab = 0; details_tab_at(tab) != DOCK_COUNT; tab++) {
        act(&bench, DOCK_ACTION_TAB, details_tab_at(tab));
        const HitList *hits = app->shell->drawn.hits;
        for (uint32_t i = 0; i < hits->items.count; i++) {
            uint32_t action = hits->items.items[i].action;
            CU_ASSERT(action < RUN_CRASH || action > RUN_UNDO || action == RUN_INSPECT);
            CU_ASSERT(action != RUN_SCRUB && action != RUN_TOGGLE_SCRIPT);
        }
        for (int direction = -1; direction <= 1; direction += 2)
            act(&bench, DOCK_ACTION_SCROLL, direction);
        check_goal_is_unchanged(actions, time);
    }
    bench_close(&bench);
}

static void a_concealing_goal_opens_no_details(void)
{
    open_goal(0);
    press(&bench, KEY_ESCAPE);
    type(&bench, "d");
    CU_ASSERT(app->ui.has_panel && app->ui.dock == DOCK_INSPECTOR);

    act(&bench, LESSON_GO_TO, 1);
    live_bench_pass(&bench, 300);
    CU_ASSERT(lab_conceals(app) && status(&bench, N2) == PROCESS_DEAD);
    for (const char *key = "dvDsi"; *key; key++) {
        app_terminal_focus(app, false);
        click(&bench, place(&bench, N2), BUTTON_RIGHT);
        app_terminal_focus(app, false);
        type(&bench, (char[]){*key, '\0'});
        CU_ASSERT(app->ui.dock == DOCK_CONSOLE && app->ui.lens == LENS_TRUTH);
    }
    CU_ASSERT_FALSE(live_bench_offers(&bench, RUN_TOGGLE_DETAILS));
    CU_ASSERT_FALSE(live_bench_draws(&bench, "down") || live_bench_draws(&bench, "crash"));
    bench_close(&bench);
}

static void free_play_after_a_lab_keeps_its_past(void)
{
    open_goal(1);
    live_bench_enter(&bench, "redis-server n2/redis.conf");
    act(&bench, LESSON_GO_TO, 2);
    live_bench_pass(&bench, 0);
    click_on(&bench, LESSON_PLAY, 0);
    uint64_t hash = trace_hash(app->source.trace);
    CU_ASSERT_TRUE_FATAL(app_shows(app, &run_screen_kind));

    bench_undo(&bench);
    run_seek(app, SIM_SEC / 2);
    bench_command(&bench, RUN_CRASH, N1);

    CU_ASSERT(bench_says(&bench, "The past of a lab cannot be changed"));
    CU_ASSERT_EQUAL(trace_hash(app->source.trace), hash);
    click_on(&bench, LESSON_ALL_LESSONS, 0);
    CU_ASSERT(app_shows(app, &lesson_screen_kind));
    bench_close(&bench);
}

/* --- Esc --- */

static uint32_t open_levels(void)
{
    const bool levels[] = {
        app->shell->shows_keys,     menu_is_open(app),           cut_is_active(&screen->cut),
        app->ui.lens != LENS_TRUTH, app_terminal_has_focus(app), app->ui.has_panel,
        run_is_shown(app)};
    uint32_t open = 0;
    for (uint32_t i = 0; i < ARRAY_LENGTH(levels); i++) open |= levels[i] ? BIT(i) : 0;
    return open;
}

/* Each press must close the innermost level that is open, and no other. */
static void escape_to_the_lesson(uint32_t presses)
{
    for (; presses > 0; presses--) {
        uint32_t before = open_levels();
        CU_ASSERT_NOT_EQUAL(before, 0);
        press(&bench, KEY_ESCAPE);
        CU_ASSERT_EQUAL(open_levels(), before & (before - 1));
    }
    CU_ASSERT(app_shows(app, &lesson_screen_kind) && !app->pause.lesson);
}

static void pause_lesson(void)
{
    click_on(&bench, RUN_SELECT, N3);
    type(&bench, "k");
    live_bench_pass(&bench, 100);
}

static void escape_goes_back_one_level_each_time(void)
{
    bench_load(
        &bench,
        "cluster { primaries = 3, formed = true, zones = 3 } wait '1s' beat 'One.' wait '1s'");
    app_present(app, 0);
    lesson_finish_beat(app);

    pause_lesson();
    type(&bench, "x");
    act(&bench, RUN_MENU, MENU_ZONES);
    press(&bench, KEY_F1);
    escape_to_the_lesson(5);

    pause_lesson();
    click_on(&bench, RUN_SELECT, N1);
    type(&bench, "i");
    click_on(&bench, RUN_MENU, MENU_SPEED);
    escape_to_the_lesson(4);

    pause_lesson();
    type(&bench, "t");
    escape_to_the_lesson(3);

    press(&bench, KEY_ESCAPE);
    CU_ASSERT(app_shows(app, &lesson_screen_kind) && !app->shell->wants_quit);
    bench_close(&bench);
}

/* Started at once, it would fail: the new node refuses keys, or an owner has not heard of it yet. */
static void rebalance_waits_for_a_new_node(void)
{
    for (uint32_t ms = 0; ms <= 3000; ms += 750) {
        bench_open_at(
            &bench,
            "cluster { primaries = 6, formed = true, node_timeout = '15s', keys = 300 } wait '2s'",
            SIM_SEC);
        run_continue(&bench.app);
        type(&bench, "e");
        finish_command(&bench);
        bench_play(&bench, ms);
        type(&bench, "g");
        finish_command(&bench);
        source_run(&bench.app.source, source_end(&bench.app.source) + 20 * SIM_SEC);
        play_jump(&bench.app, SIM_TIME_MAX);
        const OperationModel *operation = &bench.app.model.operation;
        CU_ASSERT_TRUE(operation->planned > 2000 && operation->moved == operation->planned);
        bench_close(&bench);
    }
}

/* --- the picture stays long enough, and in its place --- */

static void each_caption_of_a_failover_stands_for_seconds(void)
{
    uint32_t step = 0, stood = 0, captions = 0;
    open_free_play();
    bench_play(&bench, 500);
    bench_command(&bench, RUN_CRASH, N1);
    for (uint32_t ms = 0; ms < 30000; ms += 50, stood += 50) {
        bench_play(&bench, 50);
        if (screen->step == step) continue;
        CU_ASSERT(captions == 0 || stood >= 3400);
        step = screen->step;
        stood = 0;
        captions++;
    }
    CU_ASSERT(captions >= 4);
    CU_ASSERT(run_is_at_present(app) && app->model.hosts.items[N4].is_primary);
    bench_close(&bench);
}

static void after_a_crash_of_the_target_the_nodes_stay_in_place(void)
{
    open_free_play();
    bench_command(&bench, RUN_ADD_NODE, HOST_NONE);
    bench_command(&bench, RUN_REBALANCE, HOST_NONE);
    bench_play(&bench, 2000);
    frame(&bench);
    bench_command(&bench, RUN_CRASH, SHOP + 1);
    frame(&bench);
    Point source = place(&bench, N2);
    bench_play(&bench, 2000);
    frame(&bench);

    CU_ASSERT(bench_says(&bench, "n7 crashes"));
    CU_ASSERT(draw_occurs(&screen->figure.still.list, "of 4,096 slots moved") == 1);
    go(&bench, app->time + 20 * SIM_SEC);
    CU_ASSERT(place(&bench, N2).x == source.x && place(&bench, N2).y == source.y);
    bench_close(&bench);
}

/* Restarts the target of a rebalance at a moment when the source has its mark. */
static void a_scale_out_is_not_offered_again_while_its_target_is_down(void)
{
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, formed = true, node_timeout = '2s' } "
                  "c:scale { primaries = 4, background = true } "
                  "while #c < 4 or c.n4:slots() == 0 do wait '10ms' end c.n4:kill() "
                  "wait(duration '20s' - now()) c.n4:restart() wait '10s'",
                  19 * SIM_SEC);
    CU_ASSERT_FALSE(user_action_is_enabled(RUN_KILL_STEPS, &app->model, &app->ui, HOST_NONE));
    go(&bench, 29 * SIM_SEC);
    CU_ASSERT(user_action_is_enabled(RUN_KILL_STEPS, &app->model, &app->ui, HOST_NONE));
    bench_close(&bench);
}

static void an_uninvolved_node_stays_in_place_through_a_failover(void)
{
    open_free_play();
    Point before = place(&bench, N3);
    bench_command(&bench, RUN_CRASH, N1);
    for (int second = 0; second < 30; second++) {
        bench_play(&bench, 1000);
        frame(&bench);
        CU_ASSERT(place(&bench, N3).x == before.x && place(&bench, N3).y == before.y);
    }
    CU_ASSERT(app->model.hosts.items[N4].is_primary);
    bench_close(&bench);
}

static void the_buttons_stay_in_place_beside_meters_and_panels(void)
{
    static const uint32_t panels[] = {RUN_TOGGLE_DETAILS, RUN_TOGGLE_TERMINAL, RUN_TOGGLE_SCRIPT,
                                      RUN_TOGGLE_SCRIPT},
                          buttons[] = {RUN_CUT_MODE, RUN_ADD_NODE, RUN_UNDO};
    Rect first[ARRAY_LENGTH(buttons)] = {{0}};
    open_free_play();
    bench_command(&bench, RUN_ISOLATE, N1);
    for (uint32_t second = 0; second < 30; second++) {
        frame(&bench);
        for (size_t i = 0; i < ARRAY_LENGTH(buttons); i++) {
            const Hit *hit = find_hit(&bench, buttons[i], 0);
            CU_ASSERT_PTR_NOT_NULL(hit);
            if (!hit) continue;
            if (second == 0) first[i] = hit->rect;
            CU_ASSERT(fabsf(hit->rect.x - first[i].x) + fabsf(hit->rect.y - first[i].y) < 0.01F);
        }
        CU_ASSERT_PTR_NOT_NULL(find_hit(&bench, RUN_HEAL, 0));
        act(&bench, panels[second % ARRAY_LENGTH(panels)], 0);
        bench_play(&bench, 1000);
    }
    bench_close(&bench);
}

static void the_plan_stays_until_the_migration_is_finished(void)
{
    for (int is_stopped = 0; is_stopped < 2; is_stopped++) {
        live_bench_open_key_by_key(&bench);
        app->ui.has_choice = true;
        app->ui.choice_from = 0;
        app->ui.choice_to = 199;
        bench_command(&bench, RUN_MOVE_SLOTS, N2);
        bench_play(&bench, 500);
        CU_ASSERT_PTR_NOT_NULL(find_hit(&bench, RUN_SELECT, N6));
        CU_ASSERT_PTR_NOT_NULL(diagram_find(app_still(app), OBJECT_SHAPE, HOST_NONE, "strip"));
        if (is_stopped) bench_command(&bench, RUN_CRASH, N2);
        for (int i = 0; i < 200 && !app->model.operation.ended; i++) bench_play(&bench, 100);
        CU_ASSERT_EQUAL(app->model.operation.moved < 200, is_stopped);
        go(&bench, app->model.operation.ended + 2500 * SIM_MS);
        CU_ASSERT_EQUAL(diagram_find(app_still(app), OBJECT_SHAPE, HOST_NONE, "strip") != NULL,
                        is_stopped);
        bench_close(&bench);
    }
}

static void the_terminal_changes_the_figure_only_with_its_first_command(void)
{
    open_free_play();
    press(&bench, 't');
    CU_ASSERT_FALSE(live_bench_draws(&bench, OPERATOR_NAME));
    live_bench_enter(&bench, "redis-cli -h 10.0.0.2 ping");
    bench_play(&bench, 3000);
    CU_ASSERT(live_bench_draws(&bench, OPERATOR_NAME));
    click_on(&bench, RUN_MENU, MENU_CLUSTER);
    click_on(&bench, RUN_TOGGLE_COMMANDS, 0);
    bench_play(&bench, 3000);
    CU_ASSERT_FALSE(live_bench_draws(&bench, OPERATOR_NAME));
    bench_close(&bench);
}

static void the_menu_has_only_what_the_header_lacks(void)
{
    open_free_play();
    click_on(&bench, RUN_MENU, MENU_CLUSTER);
    CU_ASSERT(find_hit(&bench, RUN_TOGGLE_MESSAGES, 0) && !find_hit(&bench, RUN_ADD_NODE, 0) &&
              !find_hit(&bench, RUN_CUT_MODE, 0));
    press(&bench, KEY_ESCAPE);
    app_resize(app, 400, 800, 1);
    frame(&bench);
    CU_ASSERT(!find_hit(&bench, RUN_ADD_NODE, 0));
    click_on(&bench, RUN_MENU, MENU_CLUSTER);
    CU_ASSERT(find_hit(&bench, RUN_ADD_NODE, 0) && !find_hit(&bench, RUN_CUT_MODE, 0));
    bench_close(&bench);
}

/* --- large keyspaces --- */

#define SHARD_KEYS 30000U

/* Plays one frame, and raises *most to the number of keys that it has visited. */
static void play_counting(uint64_t *most)
{
    const Sim *sim = script_sim(app->source.script);
    uint64_t before = sim_key_visits(sim);
    run_pass_time(app, 100, NULL);
    frame(&bench);
    if (sim_key_visits(sim) - before > *most) *most = sim_key_visits(sim) - before;
}

/* The replica is restarted and loads its keys; then it is killed, and that is undone, which replays the restart. */
static void check_keys_in_slices(bool is_endless)
{
    static const ViewAction actions[] = {RUN_RESTART, RUN_CRASH, RUN_UNDO};
    char script[200];
    uint64_t most = 0;
    snprintf(script, sizeof(script),
             "cluster { primaries = 3, replicas = 1, keys = { n1 = %u, n2 = 1, n3 = 1 } }\n"
             "wait '100ms'",
             SHARD_KEYS);
    bench_open_at(&bench, script, 100 * SIM_MS);
    HostId replica = N4;
    while (state_own_entry(&app->model.state, replica)->primary !=
           app->model.state.hosts.items[N1].node)
        replica++;
    if (is_endless) run_continue(app);
    for (size_t i = 0; i < ARRAY_LENGTH(actions); i++) {
        uint64_t before = sim_key_visits(script_sim(app->source.script));
        run_command(app, (RunCommand){actions[i], replica, 0});
        if (actions[i] != RUN_UNDO)
            CU_ASSERT(sim_key_visits(script_sim(app->source.script)) - before < SHARD_KEYS);
        while (app->run.pending.action) play_counting(&most);
        /* The node had its keys, also after the restart. */
        if (actions[i] != RUN_UNDO)
            CU_ASSERT(sim_key_visits(script_sim(app->source.script)) - before >= SHARD_KEYS);
        CU_ASSERT(actions[i] != RUN_CRASH || status(&bench, replica) == PROCESS_DEAD);
        while (source_end(&app->source) < (i + 1) * 2 * SIM_SEC && actions[i] != RUN_UNDO)
            play_counting(&most);
        source_run(&app->source, source_end(&app->source));
        go(&bench, source_end(&app->source));
    }
    CU_ASSERT(most >= SLICE_KEYS && most < SHARD_KEYS);
    CU_ASSERT_EQUAL(status(&bench, replica), PROCESS_RUNNING);
    CU_ASSERT_EQUAL(app->source.by_hand.count,
                    3); /* the kill, the start and their shell commands */
    CU_ASSERT_PTR_NOT_NULL(strstr(app->source.by_hand.items[2].text, "pkill -9"));

    uint64_t hash = trace_hash(app->source.trace);
    Source whole;
    uint32_t done = 0;
    CU_ASSERT_TRUE_FATAL(source_copy(&whole, &app->source, SIM_TIME_MAX, NULL));
    source_follow(&whole, source_end(&app->source), &done);
    source_run(&whole, source_end(&app->source));
    CU_ASSERT_EQUAL(trace_hash(whole.trace), hash);
    source_close(&whole);
    bench_close(&bench);
}

static void no_frame_visits_all_keys_of_a_node(void)
{
    check_keys_in_slices(false);
    check_keys_in_slices(true);
}

void test_run_changes_suite(void)
{
    CU_pSuite suite = CU_add_suite("changing a run", NULL, NULL);
    CU_ADD_TEST(suite, the_preview_of_a_cut_counts_no_crashed_voter);
    CU_ADD_TEST(suite, a_failure_is_not_announced_before_it_happens);
    CU_ADD_TEST(suite, a_preview_counts_only_the_voters_that_stay_connected);
    CU_ADD_TEST(suite, a_replaced_primary_is_no_voter_in_a_preview_or_a_meter);
    CU_ADD_TEST(suite, a_line_cuts_off_the_hosts_of_its_preview);
    CU_ADD_TEST(suite, a_loop_cuts_off_the_hosts_of_its_preview);
    CU_ADD_TEST(suite, clicks_cut_in_one_or_both_directions);
    CU_ADD_TEST(suite, a_zone_is_cut_off_as_a_whole);
    CU_ADD_TEST(suite, the_clock_waits_for_a_menu_and_a_cut);
    CU_ADD_TEST(suite, an_action_in_the_past_replaces_what_followed_until_it_is_undone);
    CU_ADD_TEST(suite, undo_takes_back_exactly_one_action);
    CU_ADD_TEST(suite, the_setup_starts_the_chosen_cluster);
    CU_ADD_TEST(suite, each_choice_of_the_setup_has_room_for_its_label);
    CU_ADD_TEST(suite, the_default_setup_keeps_the_released_script);
    CU_ADD_TEST(suite, a_lab_offers_no_fault_undo_going_back_or_script);
    CU_ADD_TEST(suite, a_concealing_goal_opens_no_details);
    CU_ADD_TEST(suite, escape_goes_back_one_level_each_time);
    CU_ADD_TEST(suite, free_play_after_a_lab_keeps_its_past);
    CU_ADD_TEST(suite, rebalance_waits_for_a_new_node);
    CU_ADD_TEST(suite, each_caption_of_a_failover_stands_for_seconds);
    CU_ADD_TEST(suite, after_a_crash_of_the_target_the_nodes_stay_in_place);
    CU_ADD_TEST(suite, a_scale_out_is_not_offered_again_while_its_target_is_down);
    CU_ADD_TEST(suite, an_uninvolved_node_stays_in_place_through_a_failover);
    CU_ADD_TEST(suite, the_buttons_stay_in_place_beside_meters_and_panels);
    CU_ADD_TEST(suite, the_plan_stays_until_the_migration_is_finished);
    CU_ADD_TEST(suite, the_terminal_changes_the_figure_only_with_its_first_command);
    CU_ADD_TEST(suite, the_menu_has_only_what_the_header_lacks);
    CU_ADD_TEST(suite, no_frame_visits_all_keys_of_a_node);
}
