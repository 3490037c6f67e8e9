/* test_live.c -- a fault by hand in a lesson, and free play, with the mouse. */
#include "tests/viz/app_bench.h"

#include "sim/trace/record.h"
#include "sim/analysis/diagnosis/diagnosis.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void test_live_suite(void);

enum { N1, N2, N3, N4, N5, N6 };

static const char script[] =
    "local c = cluster { primaries = 3, node_timeout = '1s', repl_diskless_sync_delay = 0,\n"
    "                    formed = true }\n"
    "c:scale { replicas = 1 }\n"
    "c:client { name = 'shop', rate = 20 }\n"
    "wait '2s'\n"
    "beat 'All is well.'\n"
    "  wait '1s'\n"
    "beat '*n3* crashes.'\n"
    "  c.n3:kill()\n"
    "  wait '5s'\n"
    "beat('*%s* has taken over.', c:owner(16383).name)\n";

static void pass(Bench *bench, uint32_t ms)
{
    App *app = &bench->app;
    for (uint32_t passed = 0; passed < ms; passed += 100) {
        if (run_is_shown(app)) run_pass_time(app, 100, NULL);
        else lesson_pass_time(app, 100);
        tab_why_work(app);
        frame(bench);
    }
}

static void finish_pausing(Bench *bench)
{
    while (bench->app.pause.pending.action) lesson_pass_time(&bench->app, 16);
    finish_command(bench);
}

static void use(Bench *bench, uint32_t action, int64_t argument)
{
    click_on(bench, action, argument);
    finish_pausing(bench);
}

/* Clicks on a row of a host's menu, or of its submenu "More". */
static void choose(Bench *bench, HostId host, ViewAction action, HostId argument)
{
    use(bench, RUN_SELECT, host);
    if (user_action_is_listed(action, IN_MORE, &bench->app.model, host))
        use(bench, RUN_NODE_MENU, 0);
    use(bench, action, argument == HOST_NONE ? 0 : argument);
}

/* Whether a text of the frame has these words. */
static bool draws(Bench *bench, const char *words)
{
    Text dump = {0};
    frame(bench);
    draw_dump(&bench->app.list, &dump);
    bool is_found = strstr(text_chars(&dump), words) != NULL;
    text_deinit(&dump);
    return is_found;
}

static const Diagnosis *diagnosis_of(const Bench *bench)
{
    CU_ASSERT_PTR_NOT_NULL_FATAL(bench->app.tabs.ui.why.diagnosis);
    return bench->app.tabs.ui.why.diagnosis;
}

static const HostModel *facts_of(const Bench *bench, HostId host)
{
    return &bench->app.model.hosts.items[host];
}

static void open_beat(Bench *bench, uint32_t beat)
{
    bench_open(bench, script);
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench->app, beat));
    lesson_finish_beat(&bench->app);
    frame(bench);
}

static void open_free_play(Bench *bench)
{
    Error err = {{0}};
    *bench = (Bench){0};
    CU_ASSERT_TRUE_FATAL(app_open(&bench->app, "scenarios/drills/free-play.lua",
                                  &(AppOptions){.source.seed = 1}, &err));
    app_resize(&bench->app, 1280, 720, 1);
    app_present(&bench->app, 0);
    CU_ASSERT_TRUE_FATAL(bench->app.run.screen.is_endless);
}

static bool frame_equals(Bench *bench, const Text *expected)
{
    Text dump = {0};
    frame(bench);
    draw_dump(&bench->app.list, &dump);
    bool is_equal = strcmp(text_chars(&dump), text_chars(expected)) == 0;
    text_deinit(&dump);
    return is_equal;
}

/* Scrolls the Why tab down to a repair. Returns false if it cannot be reached. */
static bool scroll_to_repair(Bench *bench, uint32_t index)
{
    for (int i = 0; i < 40 && !find_hit(bench, RUN_REPAIR, index); i++)
        press_with(bench, KEY_DOWN, MODIFIER_SHIFT);
    return find_hit(bench, RUN_REPAIR, index) != NULL;
}

static void repair(Bench *bench, uint32_t index)
{
    scroll_to_repair(bench, index);
    use(bench, RUN_REPAIR, index);
}

/* --- a paused lesson --- */

/* The next beat would crash n3 at this very moment. */
static void two_crashes_are_explained_and_repaired(void)
{
    Bench bench;
    open_beat(&bench, 0);
    SimTime paused = bench.app.time;
    bench.app.ui.speed_permille = 1000;

    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    choose(&bench, N2, RUN_CRASH, HOST_NONE);
    pass(&bench, 4000);

    CU_ASSERT_EQUAL(bench.app.time, paused + 4 * SIM_SEC);
    CU_ASSERT_EQUAL(status(&bench, N3), PROCESS_RUNNING);
    CU_ASSERT(status(&bench, N1) == PROCESS_DEAD && status(&bench, N2) == PROCESS_DEAD);
    CU_ASSERT(draws(&bench, "Lesson paused"));
    CU_ASSERT_EQUAL(diagnosis_of(&bench)->impact, IMPACT_DOWN);
    CU_ASSERT_EQUAL(diagnosis_of(&bench)->outlook, OUTLOOK_STAYS);
    CU_ASSERT(bench_says(&bench, "Able to vote: 1 (n3). Unable: 2 (n1, n2)."));
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c.n2:kill()"));

    repair(&bench, 0);
    pass(&bench, 12000);

    CU_ASSERT_EQUAL(diagnosis_of(&bench)->impact, IMPACT_NONE);
    bench_close(&bench);
}

static void scrolling_reaches_each_repair(void)
{
    Bench bench;
    open_beat(&bench, 0);
    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    choose(&bench, N2, RUN_CRASH, HOST_NONE);
    pass(&bench, 4000);
    uint32_t count = bench.app.tabs.ui.why.tested->repairs.count;

    CU_ASSERT(count > 1);
    for (uint32_t i = 0; i < count; i++) CU_ASSERT(scroll_to_repair(&bench, i));
    bench_close(&bench);
}

static void crash_n4_in(Bench *bench, const char *lesson, uint32_t beat)
{
    Error err = {{0}};
    *bench = (Bench){0};
    CU_ASSERT_TRUE_FATAL(app_open(&bench->app, lesson, &(AppOptions){.source.seed = 1}, &err));
    app_resize(&bench->app, 1280, 720, 1);
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench->app, beat - 1));
    lesson_finish_beat(&bench->app);
    choose(bench, sim_find_host(script_sim(bench->app.source.script), "n4"), RUN_CRASH, HOST_NONE);
    /* If lesson 11 is repaired sooner, a delayed heartbeat of n4 can make n1 ignore FAILOVER FORCE. */
    bench->app.ui.speed_permille = 1000;
    pass(bench, 12000);
}

static void a_repair_is_never_offered_without_its_warning(void)
{
    Bench bench;
    crash_n4_in(&bench, "scenarios/lessons/11-split-brain.lua", 8);
    uint32_t offers = 0;

    for (int i = 0; i < 40; i++) {
        offers += find_hit(&bench, RUN_REPAIR, 0) != NULL;
        if (find_hit(&bench, RUN_REPAIR, 0)) CU_ASSERT(draws(&bench, "lacks"));
        press_with(&bench, KEY_DOWN, MODIFIER_SHIFT);
    }

    CU_ASSERT(offers > 0);
    app_close(&bench.app);
}

/* Applies the restart of n4 to lesson 11, and returns how many writes of n1 the run then reports as discarded. */
static uint64_t writes_lost_by_restart(void)
{
    Bench bench;
    crash_n4_in(&bench, "scenarios/lessons/11-split-brain.lua", 8);
    repair(&bench, 1);
    pass(&bench, 30000);
    uint64_t discarded = bench.app.model.state.hosts.items[0].observed.discarded;
    app_close(&bench.app);
    return discarded;
}

/* A pending DECR creates the key again, which must not hide its loss. */
static void the_card_warns_of_a_restart_that_empties_a_shard(void)
{
    Bench bench;
    char loss[120];
    snprintf(loss, sizeof(loss),
             "This loses 1 key and %u acknowledged writes: n4 restarts empty, and n1 copies it.",
             (unsigned)writes_lost_by_restart());
    crash_n4_in(&bench, "scenarios/lessons/11-split-brain.lua", 8);

    CU_ASSERT(bench_says(&bench, loss));
    CU_ASSERT(bench_says(&bench, "n1 takes over, so any writes that it lacks are lost."));

    repair(&bench, 0);
    pass(&bench, 30000);

    Text stock = {0};
    uint16_t slot;
    CU_ASSERT(sim_value(script_sim(bench.app.source.script), "stock:mug", NULL, &slot, &stock));
    CU_ASSERT(strtol(text_chars(&stock), NULL, 10) > 0);
    text_deinit(&stock);
    app_close(&bench.app);
}

static void the_card_names_the_keys_of_a_crashed_target(void)
{
    Bench bench;
    crash_n4_in(&bench, "scenarios/lessons/13-a-slot-moves.lua", 9);

    CU_ASSERT(bench_says(&bench, "The keys that have moved were only on n4."));
    CU_ASSERT(bench_says(&bench, "This loses 2 keys"));
    CU_ASSERT_EQUAL(diagnosis_of(&bench)->causes.count, 2);
    app_close(&bench.app);
}

static void going_back_restores_a_frame_in_motion(void)
{
    Bench bench;
    Text before = {0};
    open_beat(&bench, 0);
    press(&bench, KEY_PAGE_DOWN);
    pass(&bench, 1500);
    draw_dump(&bench.app.list, &before);
    SimTime time = bench.app.time;

    choose(&bench, N1, RUN_ISOLATE, HOST_NONE);
    CU_ASSERT(bench.app.time == time && bench.app.model.islands.count == 2);
    pass(&bench, 1000);
    use(&bench, LESSON_ALL_LESSONS, 0);

    CU_ASSERT(frame_equals(&bench, &before));
    pass(&bench, 4000);
    CU_ASSERT(bench.app.time > time && bench.app.model.islands.count == 1);
    text_deinit(&before);
    bench_close(&bench);
}

static void a_menu_alone_changes_nothing(void)
{
    Bench bench;
    Text before = {0};
    open_beat(&bench, 0);
    draw_dump(&bench.app.list, &before);

    use(&bench, RUN_SELECT, N1);
    pass(&bench, 300);
    CU_ASSERT_FALSE(lesson_is_busy(&bench.app));
    click(&bench, (Point){5, 500}, BUTTON_LEFT);

    CU_ASSERT(!run_is_shown(&bench.app) && frame_equals(&bench, &before));
    text_deinit(&before);
    bench_close(&bench);
}

static void the_keys_work_as_the_menu_does(void)
{
    Bench bench;
    open_beat(&bench, 1);

    press(&bench, KEY_TAB);
    type(&bench, "c");
    finish_pausing(&bench);
    CU_ASSERT_FALSE(state_reachable(&bench.app.model.state, N1, N2));
    type(&bench, "u");
    CU_ASSERT_EQUAL(bench.app.model.state.rules.count, 0);
    while (bench.app.ui.selected != N3) press(&bench, KEY_TAB);
    do press(&bench, KEY_DOWN);
    while (bench.app.menu.content.items.items[bench.app.menu.row - 1].action != RUN_RESTART);
    press(&bench, KEY_RETURN);
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c.n3:restart()"));
    press(&bench, KEY_ESCAPE); /* closes the diagnosis */
    press(&bench, KEY_ESCAPE);

    CU_ASSERT(!run_is_shown(&bench.app) && bench.app.lesson.screen.beat == 1);
    CU_ASSERT_EQUAL(status(&bench, N3), PROCESS_DEAD);
    bench_close(&bench);
}

static void undo_in_a_paused_lesson_keeps_it_paused(void)
{
    Bench bench;
    Text before = {0};
    open_beat(&bench, 0);
    draw_dump(&bench.app.list, &before);
    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    pass(&bench, 500);

    bench_undo(&bench);
    press(&bench, ' ');
    pass(&bench, 500);

    CU_ASSERT(status(&bench, N1) == PROCESS_RUNNING && status(&bench, N3) == PROCESS_RUNNING);
    CU_ASSERT_EQUAL(bench.app.source.by_hand.count, 0);
    use(&bench, LESSON_ALL_LESSONS, 0);
    CU_ASSERT(frame_equals(&bench, &before));
    text_deinit(&before);
    bench_close(&bench);
}

static void the_end_card_leads_to_free_play(void)
{
    Bench bench;
    open_beat(&bench, 0);
    choose(&bench, N4, RUN_CRASH, HOST_NONE);
    use(&bench, LESSON_ALL_LESSONS, 0);

    use(&bench, LESSON_GO_TO, 3);
    use(&bench, LESSON_PLAY, 0);

    CU_ASSERT(run_is_shown(&bench.app) && find_hit(&bench, RUN_ADD_NODE, 0));
    CU_ASSERT(status(&bench, N3) == PROCESS_DEAD && status(&bench, N4) == PROCESS_RUNNING);
    use(&bench, LESSON_ALL_LESSONS, 0);
    CU_ASSERT_PTR_NOT_NULL(find_hit(&bench, LESSON_PLAY, 0));
    bench_close(&bench);
}

static void the_end_card_does_not_play_with_the_cluster_of_an_exercise(void)
{
    Bench bench;
    bench_open(&bench,
               "figure { 'cluster', cluster { primaries = 3, formed = true } }\n"
               "beat 'Ours.' wait '1s'\n"
               "figure { 'cluster', cluster { name = 'b', primaries = 3, formed = true } }\n"
               "exercise { 'e', question = 'How many?', answer = 3 }\n");
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench.app, 0));
    lesson_complete(&bench.app);
    use(&bench, LESSON_GO_TO, 2);

    use(&bench, LESSON_PLAY, 0);

    CU_ASSERT(run_is_shown(&bench.app) && find_hit(&bench, RUN_SELECT, N1));
    CU_ASSERT_PTR_NULL(find_hit(&bench, RUN_SELECT, N4));
    bench_close(&bench);
}

static void a_trace_with_beats_is_replayed(void)
{
    Bench live, stored = {0};
    Error err = {{0}};
    char path[] = "/tmp/slotscope-live-XXXXXX";
    open_beat(&live, UINT32_MAX);
    bench_save(&live, path);
    CU_ASSERT_TRUE_FATAL(app_open(&stored.app, path, &(AppOptions){0}, &err));
    app_resize(&stored.app, 1280, 720, 1);
    CU_ASSERT_TRUE_FATAL(lesson_show(&stored.app, 0));
    lesson_finish_beat(&stored.app);
    stored.app.ui.speed_permille = 1000;

    choose(&stored, N1, RUN_CRASH, HOST_NONE);
    pass(&stored, 4000);

    CU_ASSERT(facts_of(&stored, N4)->is_primary && status(&stored, N3) == PROCESS_RUNNING);
    use(&stored, LESSON_ALL_LESSONS, 0);
    CU_ASSERT(stored.app.source.file && status(&stored, N1) == PROCESS_RUNNING);
    unlink(path);
    app_close(&stored.app);
    bench_close(&live);
}

/* Without beats, the script goes on until it needs the crashed node. */
static void a_fault_in_a_scripted_run_is_no_error(void)
{
    static const char *const sources[] = {script,
                                          "local c = cluster { primaries = 3, formed = true }\n"
                                          "wait '2s' say(c.n1:role():upper())"};
    for (size_t i = 0; i < ARRAY_LENGTH(sources); i++) {
        Bench bench;
        TraceRecord said_last;
        bench_open_at(&bench, sources[i], SIM_SEC);
        press(&bench, KEY_TAB);
        press(&bench, 'k');
        finish_command(&bench);
        act(&bench, RUN_SPEED, 1000);

        while (bench.app.time < 3 * SIM_SEC && !bench.app.ui.paused) bench_play(&bench, 50);

        trace_get(bench.app.source.trace, bench.app.model.state.say_seq, &said_last);
        CU_ASSERT_PTR_NOT_NULL(strstr(figure_text(said_last.u.SAY.text).chars, "stops here"));
        CU_ASSERT_EQUAL(bench.app.source.status, SCRIPT_FINISHED);
        CU_ASSERT_STRING_EQUAL(said(&bench), "1.000  c.n1:kill()\n");
        CU_ASSERT(bench.app.time >= 3 * SIM_SEC);
        bench_close(&bench);
    }
}

/* --- free play --- */

static void free_play_starts_with_the_cluster_of_the_course(void)
{
    Bench bench;
    open_free_play(&bench);

    use(&bench, RUN_MENU, MENU_CLUSTER);
    use(&bench, RUN_TOGGLE_DATA, 0);
    pass(&bench, 500);

    const Diagram *still = app_still(&bench.app);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_CLIENT, HOST_NONE, "shop"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_KEY, N1, "cart:mia"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_KEY, N3, "user:mia"));
    CU_ASSERT_PTR_NULL(find_hit(&bench, LESSON_ALL_LESSONS, 0));
    use(&bench, RUN_TOGGLE_PAUSE, 0);
    act(&bench, DOCK_ACTION_TAB, DOCK_WHY);
    pass(&bench, 3000);
    CU_ASSERT(diagnosis_is_healthy(diagnosis_of(&bench)));
    CU_ASSERT_FALSE(play_is_busy(&bench.app));
    app_close(&bench.app);
}

static void a_new_node_becomes_a_replica_and_takes_over(void)
{
    Bench bench;
    open_free_play(&bench);

    use(&bench, RUN_ADD_NODE, 0);
    pass(&bench, 4000);
    HostId added = app_find_host(&bench.app, "n7");
    choose(&bench, added, RUN_REPLICATE, N2);
    pass(&bench, 2000);
    choose(&bench, added, RUN_FAIL_OVER, added);
    pass(&bench, 12000); /* its messages are shown in slow motion */

    CU_ASSERT(facts_of(&bench, added)->slot_count > 5000 && !facts_of(&bench, N2)->is_primary);
    CU_ASSERT_EQUAL(bench.app.model.state.hosts.items[added].node_timeout_ms, 5000);
    app_close(&bench.app);
}

static void a_restart_that_loses_keys_is_reported(void)
{
    Bench bench;
    open_free_play(&bench);

    choose(&bench, N4, RUN_RESTART, HOST_NONE);
    pass(&bench, 2000);
    CU_ASSERT_FALSE(bench_says(&bench, "lost"));
    choose(&bench, N2, RUN_RESTART, HOST_NONE);
    pass(&bench, 1500);
    CU_ASSERT(bench_says(&bench, " are lost") &&
              bench_says(&bench, "because its primary n2 restarted empty"));
    pass(&bench, 8000); /* the run is slow until that caption has been read */
    choose(&bench, N6, RUN_CRASH, HOST_NONE);
    choose(&bench, N3, RUN_RESTART, HOST_NONE);
    pass(&bench, 1000);
    CU_ASSERT(bench_says(&bench, "n3 restarts without its") && bench_says(&bench, " are lost"));
    app_close(&bench.app);
}

static void a_replica_migration_is_reported(void)
{
    Bench bench;
    open_free_play(&bench);
    choose(&bench, N4, RUN_REPLICATE, N2);
    choose(&bench, N6, RUN_CRASH, HOST_NONE);

    bool is_reported = false;
    for (int i = 0; i < 600 && !is_reported; i++) {
        run_pass_time(&bench.app, 100, NULL);
        is_reported = bench_says(&bench, "migrates to n3, for which it knew no working replica.");
    }

    CU_ASSERT(is_reported);
    app_close(&bench.app);
}

static void rebalancing_gives_slots_to_a_new_node(void)
{
    Bench bench;
    open_free_play(&bench);
    use(&bench, RUN_ADD_NODE, 0);
    pass(&bench, 4000);

    use(&bench, RUN_REBALANCE, 0);
    pass(&bench, 200);
    use(&bench, RUN_ADD_NODE, 0);
    CU_ASSERT(bench_says(&bench, "still running"));
    for (int i = 0; i < 2000 && bench.app.model.operation.ended == 0; i++)
        run_pass_time(&bench.app, 100, NULL);

    CU_ASSERT_EQUAL(facts_of(&bench, app_find_host(&bench.app, "n7"))->slot_count, 4096);
    app_close(&bench.app);
}

static void a_partition_is_built_host_by_host(void)
{
    Bench bench;
    open_free_play(&bench);
    HostId shop = app_find_host(&bench.app, "shop");

    choose(&bench, N1, RUN_ISOLATE, HOST_NONE);
    pass(&bench, 700);
    choose(&bench, shop, RUN_JOIN_SIDE, N1);

    const TraceState *state = &bench.app.model.state;
    CU_ASSERT(state_reachable(state, shop, N1) && !state_reachable(state, shop, N2));
    CU_ASSERT(state_reachable(state, N2, N4) && !state_reachable(state, N1, N4));
    use(&bench, RUN_ADD_NODE, 0);
    CU_ASSERT(bench_says(&bench, "Heal the network"));
    use(&bench, RUN_HEAL, 0);
    CU_ASSERT_EQUAL(state->rules.count, 0);
    app_close(&bench.app);
}

static void a_refused_command_is_reported(void)
{
    Bench bench;
    open_free_play(&bench);
    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    pass(&bench, 700);

    for (int attempt = 0; attempt < 2; attempt++) {
        choose(&bench, N4, RUN_FAIL_OVER, N4);
        pass(&bench, 200);

        CU_ASSERT(bench_says(&bench, "Failover of n4 failed: ERR Master is down"));
    }
    app_close(&bench.app);
}

void test_live_suite(void)
{
    CU_pSuite suite = CU_add_suite("a paused lesson and free play", NULL, NULL);
    CU_ADD_TEST(suite, two_crashes_are_explained_and_repaired);
    CU_ADD_TEST(suite, scrolling_reaches_each_repair);
    CU_ADD_TEST(suite, a_repair_is_never_offered_without_its_warning);
    CU_ADD_TEST(suite, the_card_warns_of_a_restart_that_empties_a_shard);
    CU_ADD_TEST(suite, the_card_names_the_keys_of_a_crashed_target);
    CU_ADD_TEST(suite, going_back_restores_a_frame_in_motion);
    CU_ADD_TEST(suite, a_menu_alone_changes_nothing);
    CU_ADD_TEST(suite, the_keys_work_as_the_menu_does);
    CU_ADD_TEST(suite, undo_in_a_paused_lesson_keeps_it_paused);
    CU_ADD_TEST(suite, the_end_card_leads_to_free_play);
    CU_ADD_TEST(suite, the_end_card_does_not_play_with_the_cluster_of_an_exercise);
    CU_ADD_TEST(suite, a_trace_with_beats_is_replayed);
    CU_ADD_TEST(suite, a_fault_in_a_scripted_run_is_no_error);
    CU_ADD_TEST(suite, free_play_starts_with_the_cluster_of_the_course);
    CU_ADD_TEST(suite, a_new_node_becomes_a_replica_and_takes_over);
    CU_ADD_TEST(suite, a_restart_that_loses_keys_is_reported);
    CU_ADD_TEST(suite, a_replica_migration_is_reported);
    CU_ADD_TEST(suite, rebalancing_gives_slots_to_a_new_node);
    CU_ADD_TEST(suite, a_partition_is_built_host_by_host);
    CU_ADD_TEST(suite, a_refused_command_is_reported);
}
