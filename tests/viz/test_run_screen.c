/* test_run_screen.c -- the caption's pace, the places of the buttons, and the shapes of the run screen. */
#include "tests/viz/live_bench.h"

#include "viz/screens/run/parts.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_run_screen_suite(void);

enum { N1, N2, N3, N7 = 7 };

static Bench bench;
static App *const app = &bench.app;
static RunScreen *const screen = &bench.app.run.screen;

static void open_free_play(void)
{
    live_bench_open(&bench, "scenarios/drills/free-play.lua");
    app_present(app, 0);
    app_resize(app, 1280, 720, 1);
    bench_play(&bench, 1000);
}

/* Returns the size of a drawn text that contains these words, or 0. */
static float size_of(const char *words)
{
    for (uint32_t i = 0; i < app->list.items.count; i++) {
        const DrawItem *item = &app->list.items.items[i];
        if (item->kind == DRAW_TEXT && strstr(app->list.chars.items + item->first, words))
            return (item->fill & 0xFF) > 0 ? item->size : 0;
    }
    return 0;
}

static uint32_t reading_ms(const char *text)
{
    uint32_t ms = 0;
    for (const char *at = text; *at; at++) ms += at[0] == ' ' && at[1] != '\0' ? 250 : 0;
    return ms;
}

/* Plays for a minute, checks that each caption stays for 250 ms a word, and returns the number of captions. A first
 * sentence that stays while the second one changes need not be read twice. */
static uint32_t check_reading_times(void)
{
    char shown[512] = "", first[512], next[1024];
    uint32_t count = 0, stood = 0;
    for (uint32_t ms = 0; ms < 60000; ms += 100) {
        bench_play(&bench, 100);
        stood += 100;
        snprintf(first, sizeof(first), " %s ", text_chars(&screen->caption.event));
        snprintf(next, sizeof(next), "%s%s", first, text_chars(&screen->caption.effect));
        if (strcmp(shown, next) == 0) continue;
        bool is_continued = strncmp(shown, next, strlen(shown)) == 0; /* by its second sentence */
        CU_assertImplementation(is_continued || stood + 100 >= reading_ms(shown), __LINE__, shown,
                                __FILE__, "", CU_FALSE);
        uint32_t read = strncmp(shown, first, strlen(first)) == 0 ? reading_ms(first) : 0;
        stood = stood < read ? stood : read;
        snprintf(shown, sizeof(shown), "%.511s", next);
        count++;
    }
    return count;
}

static void a_caption_stays_until_it_can_be_read(void)
{
    static const uint32_t faults[] = {RUN_CRASH, RUN_ISOLATE, RUN_FREEZE};
    for (size_t i = 0; i < ARRAY_LENGTH(faults); i++) {
        open_free_play();
        bench_command(&bench, faults[i], N1);
        CU_ASSERT(check_reading_times() >= 4);
        bench_close(&bench);
    }
    bench_open(&bench, "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', "
                       "formed = true } c:client { rate = 20 } wait '1s' c.n1:kill() wait '5s'");
    run_complete(app);
    CU_ASSERT(check_reading_times() >= 5);
    bench_close(&bench);
}

static bool shows_ended_cause(void)
{
    const Episode *episode = run_screen_episode(screen);
    if (episode->kind == EPISODE_FAULT && app->time <= episode->begin.time + EPISODES_DELAY)
        return false; /* the fault has not been assessed yet */
    Caption now = {.has_picture = true};
    CauseForm shown = screen->step_caption.words.cause.form;
    episodes_caption_at(screen->episodes, &app->model.state, app->time, &now);
    bool has_ended =
        shown != RECORDED_NONE && now.cause.form != shown && !run_screen_is_end(screen);
    caption_deinit(&now);
    return has_ended;
}

/* A cause may change within a step, as when a client loads the new slot map. */
static void free_play_shows_no_cause_that_has_passed(void)
{
    uint32_t causes = 0;
    open_free_play();
    bench_command(&bench, RUN_CRASH, N1);
    for (uint32_t ms = 0; ms < 45000; ms += 100) {
        bench_play(&bench, 100);
        causes += screen->step_caption.words.cause.form != RECORDED_NONE;
        CU_ASSERT_FALSE(shows_ended_cause());
    }
    CU_ASSERT(causes > 0 && bench_says(&bench, "served again"));
    bench_close(&bench);
}

/* Plays frame by frame. The clock must advance unless the controls say that the run is paused or shows stills. */
static void check_motion(uint32_t wall_ms)
{
    uint32_t stood = 0, outdated = 0, crawled_ms = 0;
    for (uint32_t ms = 0; ms < wall_ms && !app->ui.paused; ms += 20) {
        SimTime before = app->time;
        bool shows_stills = strcmp(controls_speed(screen).chars, "Step by step") == 0;
        float share = screen->still_share;
        while (run_has_work(app)) run_pass_time(app, 0, NULL);
        run_pass_time(app, 20, NULL);
        run_caption_read(screen);
        stood += app->time <= before && !(shows_stills && screen->still_share != share) &&
                 !app->ui.paused;
        outdated += shows_ended_cause();
        bool is_crawling = screen->is_endless && app->time - before < 20 * SIM_MS / 40 &&
                           !decisive_is_in_wave(&app->index.decisive, before) &&
                           !run_is_moving_slots(app);
        crawled_ms += is_crawling ? 20 : 0;
    }
    CU_ASSERT_EQUAL(stood, 0);
    CU_ASSERT_EQUAL(outdated, 0);
    CU_ASSERT(crawled_ms < 500); /* below 1/40 of real time, a heartbeat seems to hang in the air */
}

static void free_play_never_stands_still(void)
{
    open_free_play();
    bench_command(&bench, RUN_CRASH, N1);
    check_motion(50000);
    CU_ASSERT(bench_says(&bench, "served again"));
    bench_close(&bench);

    open_free_play();
    bench_command(&bench, RUN_ISOLATE, N1);
    check_motion(50000);
    bench_command(&bench, RUN_HEAL, HOST_NONE);
    check_motion(20000);
    bench_close(&bench);

    open_free_play();
    bench_command(&bench, RUN_ADD_NODE, HOST_NONE);
    bench_command(&bench, RUN_REBALANCE, HOST_NONE);
    check_motion(3000);
    CU_ASSERT(app->model.operation.moved > 0 && app->model.operation.ended == 0);
    bench_command(&bench, RUN_CRASH, N2);
    check_motion(50000);
    bench_close(&bench);
}

static void a_scripted_run_never_stands_still(void)
{
    static const char *const faults[] = {"c.n1:kill()", "isolate(c.n1) wait '4s' heal()",
                                         ("c:reshard { slots = 900, from = c.n1, to = c.n2, "
                                          "background = true } wait '200ms' c.n1:kill()")};
    for (size_t i = 0; i < ARRAY_LENGTH(faults); i++) {
        char script[400];
        snprintf(
            script, sizeof(script),
            "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', keys = 3000, "
            "formed = true } c:client { rate = 50 } wait '1s' %s wait '6s'",
            faults[i]);
        bench_open(&bench, script);
        run_complete(app);
        frame(&bench);
        check_motion(i == 0 ? 6000 : 0);
        CU_ASSERT(i > 0 || bench_says(&bench, "must wait for the node timeout"));
        check_motion(200000);
        CU_ASSERT(run_screen_is_end(screen));
        bench_close(&bench);
    }
}

static void a_crash_takes_effect_at_the_slot_that_is_shown(void)
{
    open_free_play();
    bench_command(&bench, RUN_ADD_NODE, HOST_NONE);
    bench_command(&bench, RUN_REBALANCE, HOST_NONE);
    bench_play(&bench, 4000);
    app->ui.paused = true;
    run_seek(app, app->time / RUN_ACTION_GRAIN * RUN_ACTION_GRAIN - 290 * SIM_MS);
    uint32_t shown = app->model.operation.moved;

    bench_command(&bench, RUN_CRASH, N2);

    CU_ASSERT(shown > 0 && app->model.operation.moved == shown);
    bench_close(&bench);
}

static void the_time_bar_names_both_ends_of_an_operation(void)
{
    static const char *const operations[] = {"c:scale { primaries = 4, replicas = 1 }",
                                             "c:rolling_restart { pause = '2s' }"};
    for (size_t i = 0; i < ARRAY_LENGTH(operations); i++) {
        char script[200];
        uint32_t first = 0, last = 0, count;
        snprintf(script, sizeof(script),
                 "local c = cluster { primaries = 3, replicas = 1, formed = true } "
                 "wait '9s' %s wait '30s'",
                 operations[i]);
        bench_open(&bench, script);
        app_resize(app, 1280, 720, 1);
        run_complete(app);
        const Episode *episodes = episodes_list(screen->episodes, &count);
        for (uint32_t step = 1; step < screen->steps.count; step++) {
            uint32_t episode = screen->steps.items[step].episode;
            if (episodes[episode].kind != (i == 0 ? EPISODE_MIGRATION : EPISODE_HANDOVER) ||
                episode == screen->steps.items[step - 1].episode)
                continue;
            first = first > 0 ? first : step;
            last = step;
        }
        CU_ASSERT(first > 0 && last > first);
        for (uint32_t step = 0; step + 1 < screen->steps.count; step++) {
            run_go_to(app, step, true);
            frame(&bench);
            CU_ASSERT(find_hit(&bench, LESSON_GO_TO, first) &&
                      find_hit(&bench, LESSON_GO_TO, last));
        }
        bench_close(&bench);
    }
}

static void a_growing_count_is_left_to_the_meter(void)
{
    bench_open(&bench, "local c = cluster { primaries = 15, replicas = 1, node_timeout = '1s', "
                       "formed = true } for i = 1, 6 do c[i]:kill() end wait '9s'");
    for (SimTime time = 0; app->index.facts->failovers.failures.count < 6; time += 10 * SIM_MS) {
        source_run(&app->source, time);
        play_jump(app, time);
        frame(&bench);
    }
    CU_ASSERT(bench_says(&bench, "Several primaries"));
    run_complete(app);
    CU_ASSERT(bench_says(&bench, "6 primaries") && !bench_says(&bench, "Several"));
    bench_close(&bench);
}

static void a_refusal_is_as_large_as_the_caption(void)
{
    open_free_play();
    bench_command(&bench, RUN_ISOLATE, N1);
    press(&bench, ' ');
    click_on(&bench, RUN_ADD_NODE, 0);
    finish_command(&bench);
    frame(&bench);
    CU_ASSERT(app->ui.paused);
    CU_ASSERT(size_of("before") == 28);
    CU_ASSERT(bench_says(&bench, "Heal the network before you add a node."));
    bench_close(&bench);
}

static void an_action_stands_on_its_object(void)
{
    open_free_play();
    CU_ASSERT(!find_hit(&bench, RUN_HEAL, 0) && !find_hit(&bench, RUN_REBALANCE, 0));
    bench_command(&bench, RUN_ISOLATE, N1);
    bench_play(&bench, 1000);
    const DiagramObject *wall = diagram_find(app_still(app), OBJECT_PARTITION, HOST_NONE, NULL);
    const Hit *button = find_hit(&bench, RUN_HEAL, 0);
    CU_ASSERT(wall && button && rect_contains(wall->bounds, rect_center(button->rect)));
    click_on(&bench, RUN_HEAL, 0);
    finish_command(&bench);
    CU_ASSERT_EQUAL(app->model.state.rules.count, 0);

    click_on(&bench, RUN_ADD_NODE, 0);
    bench_play(&bench, 12000);
    button = find_hit(&bench, RUN_REBALANCE, 0);
    CU_ASSERT(button && point_distance(rect_center(button->rect), place(&bench, N7)) < 130);
    bench_close(&bench);
}

static bool offers_rebalance(void)
{
    frame(&bench);
    return find_hit(&bench, RUN_REBALANCE, 0) != NULL;
}

static void rebalance_is_offered_only_when_it_can_work(void)
{
    bench_open_at(
        &bench,
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true } "
        "c:add_node() wait(duration '10s' - now()) c.n1:kill() wait '10s'",
        9 * SIM_SEC);
    CU_ASSERT(offers_rebalance());
    go(&bench, 11 * SIM_SEC);
    CU_ASSERT_FALSE(offers_rebalance());
    go(&bench, 19 * SIM_SEC);
    CU_ASSERT(offers_rebalance());
    bench_close(&bench);

    bench_open_at(&bench,
                  "cluster { primaries = 3, replicas = 1, formed = true }:scale { primaries = 4, "
                  "replicas = 1 }",
                  6 * SIM_SEC);
    CU_ASSERT(app->model.operation.planned == 0 && !offers_rebalance());
    bench_close(&bench);
}

static void a_cut_by_keyboard_names_the_key_that_ends_it(void)
{
    open_free_play();
    press(&bench, 'x');
    press(&bench, KEY_TAB);
    press(&bench, KEY_RETURN);
    CU_ASSERT(bench_says(&bench, "Press X to cut now."));
    press(&bench, 'x');
    finish_command(&bench);
    CU_ASSERT_FALSE(state_reachable(&app->model.state, N1, N2));

    press(&bench, 'x');
    click_on(&bench, RUN_SELECT, N2);
    click_on(&bench, RUN_CUT_MODE, CUT_CANCEL);
    finish_command(&bench);
    CU_ASSERT(!cut_is_active(&screen->cut) && state_reachable(&app->model.state, N2, N3));
    bench_close(&bench);
}

static void the_label_of_a_zone_chooses_it(void)
{
    static const char *const scripts[] = {
        "cluster { primaries = 3, replicas = 1, formed = true, zones = 3 } wait '1s'",
        "cluster { primaries = 30, replicas = 1, formed = true, zones = { 'a', 'b' } } wait '1s'"};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        bench_open_at(&bench, scripts[i], 10 * SIM_MS);
        press(&bench, 'x');
        const DiagramObject *label = diagram_find(app_still(app), OBJECT_LABEL, HOST_NONE, "zone");
        Point at = label ? rect_center(label->bounds) : (Point){0};
        click(&bench, transform_point(run_screen_figure_transform(screen), at), BUTTON_LEFT);
        CU_ASSERT(bench_says(&bench, "Cut off zone "));
        const HostState *hosts = app->model.state.hosts.items;
        for (uint32_t host = 0; host < app->model.hosts.count; host++)
            CU_ASSERT_EQUAL(bitset_has(screen->cut.side, host),
                            strcmp(hosts[host].zone, hosts[N1].zone) == 0);
        bench_close(&bench);
    }
}

static void every_shape_of_window_is_filled(void)
{
    static const int sizes[][2] = {{1024, 768}, {640, 400}, {2560, 1080}, {390, 844}, {768, 1024}};
    open_free_play();
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        float width = (float)sizes[i][0], height = (float)sizes[i][1];
        app_resize(app, sizes[i][0], sizes[i][1], 1);
        frame(&bench);
        const Hit *play = find_hit(&bench, RUN_TOGGLE_PAUSE, 0);
        Rect stage = transform_rect(screen->to_window, screen->stage);
        CU_ASSERT(stage.w > 0.94F * width && stage.h > 0.6F * height && stage.y < 0.12F * height);
        CU_ASSERT(play && rect_bottom(play->rect) > 0.97F * height);
    }
    bench_close(&bench);
}

/* Without a wall clock, a frame does a fixed amount of work. */
static void the_speed_button_says_that_the_machine_is_too_slow(void)
{
    open_free_play();
    for (int i = 0; i < 20; i++) run_pass_time(app, 100, NULL);
    CU_ASSERT_FALSE(bench_says(&bench, "CPU limit"));
    act(&bench, RUN_SPEED, 1000000);
    for (int i = 0; i < 20; i++) run_pass_time(app, 100, NULL);
    CU_ASSERT(bench_says(&bench, "CPU limit"));
    bench_close(&bench);

    bench_open(&bench, "cluster { primaries = 30, replicas = 1, formed = true } wait '20s'");
    for (int i = 0; i < 20; i++) run_pass_time(app, 100, NULL);
    CU_ASSERT(app->time < SIM_SEC && bench_says(&bench, "CPU limit: 1/"));
    bench_close(&bench);
}

static void only_the_buttons_fade(void)
{
    open_free_play();
    CU_ASSERT(size_of("Add a node") > 0);
    app->shell->fading = 1;
    frame(&bench);
    CU_ASSERT(size_of("Add a node") == 0 && size_of("Free play") > 0 && size_of("share") > 0);
    bench_close(&bench);
}

void test_run_screen_suite(void)
{
    CU_pSuite suite = CU_add_suite("the run screen", NULL, NULL);
    CU_ADD_TEST(suite, a_caption_stays_until_it_can_be_read);
    CU_ADD_TEST(suite, free_play_shows_no_cause_that_has_passed);
    CU_ADD_TEST(suite, free_play_never_stands_still);
    CU_ADD_TEST(suite, a_scripted_run_never_stands_still);
    CU_ADD_TEST(suite, a_crash_takes_effect_at_the_slot_that_is_shown);
    CU_ADD_TEST(suite, the_time_bar_names_both_ends_of_an_operation);
    CU_ADD_TEST(suite, a_growing_count_is_left_to_the_meter);
    CU_ADD_TEST(suite, a_refusal_is_as_large_as_the_caption);
    CU_ADD_TEST(suite, an_action_stands_on_its_object);
    CU_ADD_TEST(suite, rebalance_is_offered_only_when_it_can_work);
    CU_ADD_TEST(suite, a_cut_by_keyboard_names_the_key_that_ends_it);
    CU_ADD_TEST(suite, the_label_of_a_zone_chooses_it);
    CU_ADD_TEST(suite, every_shape_of_window_is_filled);
    CU_ADD_TEST(suite, the_speed_button_says_that_the_machine_is_too_slow);
    CU_ADD_TEST(suite, only_the_buttons_fade);
}
